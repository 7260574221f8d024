import { ESLint } from 'eslint'
import stylelint from 'stylelint'
import { expect, it } from 'vitest'

const eslint = new ESLint()

it.each([
  ['URL.canParse("x")', true],
  ['document.body.checkVisibility()', true],
  ['document.body.showPopover()', true],
  ['requestIdleCallback(() => {})', true],
  ['document.body.getClientRects()', false],
])('reports a DOM API only if a supported browser lacks it: %s → %s', async (code, reported) => {
  const [{ errorCount }] = await eslint.lintText(code, { filePath: 'composables/example.ts' })
  expect(errorCount > 0).toBe(reported)
})

it.each([
  ['html:has(p)', true],
  ['html:focus-within', false],
])('reports a selector only if a supported browser lacks it: %s → %s', async (selector, reported) => {
  const { errored } = await stylelint.lint({ code: `<style>${selector} { color: red }</style>`, codeFilename: 'A.vue' })
  expect(errored).toBe(reported)
})
