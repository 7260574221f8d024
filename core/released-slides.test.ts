/** Old links identify slides by number. Checks that each number still leads to a slide's `routeAlias`. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { aliasOfReleasedSlide } from './released-slides.ts'

it('maps every slide of the first release to a published alias', () => {
  const published = JSON.parse(readFileSync('tests/stored/links/aliases.json', 'utf8')) as string[]
  for (let no = 1; no <= 52; no++) expect(published).toContain(aliasOfReleasedSlide(no))
  expect([aliasOfReleasedSlide(0), aliasOfReleasedSlide(53), aliasOfReleasedSlide(Number.NaN)]).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})
