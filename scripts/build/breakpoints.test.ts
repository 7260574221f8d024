import postcss from 'postcss'
import { expect, it } from 'vitest'
import { BREAKPOINTS } from '../../core/breakpoints.ts'
import { namedBreakpoints } from './breakpoints.ts'

const expand = (query: string) => postcss(namedBreakpoints).process(`@media ${query} {}`, { from: undefined }).css

it('expands each name of a query and keeps the rest', () => {
  expect(expand('screen and (--wide) and (--short), print')).toBe(
    `@media screen and ${BREAKPOINTS.wide} and ${BREAKPOINTS.short}, print {}`,
  )
})

it('refuses an unknown name, which a browser would silently never match', () => {
  expect(() => expand('(--narow)')).toThrow(/narow.*narrow/)
})
