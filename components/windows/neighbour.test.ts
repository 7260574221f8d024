import { expect, it } from 'vitest'
import { hasRenumbered, neighbourNo } from './neighbour.ts'

/** One letter per slide; `_` is a slide without an alias. */
const aliasesOf = (letters: string) => [...letters].map(letter => (letter === '_' ? null : letter))

it.each([
  ['the next slide, for a hidden one', 'abXcd', 'abcd', 3],
  ['the same slide, for a renamed one', 'abXcd', 'abYcd', 3],
  ['the slide after a hidden chapter', 'abcXde', 'ae', 2],
  ['the next slide, after slides without an alias', 'a__Xb', 'a__b', 4],
  ['the first slide, for the first', 'Xab', 'ab', 1],
  ['the last slide, for the last', 'abX', 'ab', 2],
  ['nothing for a slide that has only moved', 'aXb', 'Xb', undefined],
  ['nothing for a mistyped address', 'abc', 'ab', undefined],
])('gives %s', (_, before, after, no) => {
  expect(neighbourNo('X', aliasesOf(before), aliasesOf(after))).toBe(no)
})

it.each([
  ['abXc', 'abYc', false],
  ['a_X', 'a__', false],
  ['abX', 'ab', true],
  ['abXc', 'aYbc', true],
])('tells whether %s to %s renumbers a slide', (before, after, isRenumbered) => {
  expect(hasRenumbered(aliasesOf(before), aliasesOf(after))).toBe(isRenumbered)
})
