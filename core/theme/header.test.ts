import { expect, it } from 'vitest'
import { needsHeader } from './header.ts'

it.each([
  ['an ordinary slide', { source: 'simulation' }, [], false],
  ['one logo', {}, '/logo.svg', true],
  ['a list of logos', {}, ['/logo.svg'], true],
  ['a template', { background: '/fond.png' }, undefined, true],
  ['a draft', { draft: true }, [], true],
  ['a source that would reach the chapter', { source: 'simulation '.repeat(9) }, [], true],
])('decides on a header for %s', (_, frontmatter, logos, expected) => {
  expect(needsHeader(frontmatter, { no: 7, title: 'La troisième voix' }, logos)).toBe(expected)
})
