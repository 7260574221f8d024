import { expect, it } from 'vitest'
import { percentText } from './number-formats.ts'

it('writes a share as a whole percentage, with a no-break space', () => {
  expect([0.1, 0.666].map(percentText)).toEqual(['10\u00A0%', '67\u00A0%'])
})
