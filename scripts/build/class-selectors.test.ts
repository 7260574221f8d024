import postcss from 'postcss'
import { expect, it } from 'vitest'
import { plainClassSelectors } from './class-selectors.ts'

it.each([
  ['p:not([class~="not-prose"], [class~=not-prose] *)', 'p:not(.not-prose, .not-prose *)'],
  ['[class*="h-"], [class~="w-1/2"], [flex~=col]', '[class*="h-"], [class~="w-1/2"], [flex~=col]'],
])('writes %s as %s', (selector, expected) => {
  expect(postcss(plainClassSelectors).process(`${selector} {}`).css).toBe(`${expected} {}`)
})
