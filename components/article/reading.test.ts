/** Reads the short article of `tests/support/deck-reading.ts`: 595 words, then 190, then an appendix of 1,003. */
import { expect, it } from 'vitest'
import { remainingFrom, resolveAnchor } from './reading.ts'

it.each([
  ['diapositive-salles', 'diapositive-sites'],
  ['salles', 'diapositive-sites'],
  ['diapositive-inconnue', 'diapositive-inconnue'],
  ['terme-quorum', 'terme-quorum'],
  ['terme-disparu', 'glossaire'],
])('leads the anchor %s to %s', (anchor, id) => {
  expect(resolveAnchor(anchor)).toBe(id)
})

it('counts what is left to read from a section, without the appendix', () => {
  expect(remainingFrom(1)).toEqual({ minutes: 4, share: 1 })
  expect(remainingFrom(2)).toEqual({ minutes: 1, share: expect.closeTo(0.24) })
  expect(remainingFrom(4)).toEqual({ minutes: 0, share: 0 })
})
