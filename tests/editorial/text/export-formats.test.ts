/** The formats that depend on the recovery guide, which a speaker may delete. */
import { expect, it } from 'vitest'
import { parseFormats } from '../../../scripts/build/export.ts'

it('writes the recovery guide with the summary, which once held it, or alone', () => {
  expect(parseFormats(['summary'])).toEqual(['summary', 'recovery'])
  expect(parseFormats(['recovery'])).toEqual(['recovery'])
  expect(parseFormats(['handout'])).toEqual(['handout'])
  expect(parseFormats(undefined)).toContain('recovery')
})
