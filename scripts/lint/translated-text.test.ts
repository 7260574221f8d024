import { Linter } from 'eslint'
import vue from 'eslint-plugin-vue'
import parser from 'vue-eslint-parser'
import { expect, it } from 'vitest'
import { untranslatableText } from './translated-text.ts'

it.each([
  ['<p><Icon /> {{ result }}</p>', 1],
  ['<p><template v-if="result">{{ result }}</template></p>', 1],
  ['<Card>{{ result }}</Card>', 1],
  ['<p>Result: {{ result }}</p>', 0],
  [`<p :title="title"><Icon />{{ ' ' }}<span>{{ result }}</span></p>`, 0],
])('%s has %i text that a translator would detach', (template, count) => {
  const config: Linter.Config = {
    files: ['*.vue'],
    plugins: { vue },
    languageOptions: { parser },
    rules: { 'vue/no-restricted-syntax': ['error', untranslatableText] },
  }
  expect(new Linter().verify(`<template>${template}</template>`, config, 'A.vue')).toHaveLength(count)
})
