import { expect, it } from 'vitest'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Rolldown } from 'vite'
import { licencesOf, packagesOf } from './licences.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const installed = (name: string) => join(ROOT, 'node_modules', name)

it('finds the packages of code, fonts and icons in a bundle, each once', () => {
  const bundle = {
    'a.js': {
      type: 'chunk',
      moduleIds: [
        join(ROOT, 'sim/cli.ts'),
        `${installed('vue')}/index.js?x`,
        `\0${installed('vue')}/dist/vue.js`,
        '~icons/carbon/pause',
        '\0rolldown/runtime.js',
      ],
    },
    'b.woff2': {
      type: 'asset',
      originalFileNames: ['node_modules/@fontsource-variable/atkinson-hyperlegible-next/files/b.woff2'],
    },
    'c.css': { type: 'asset', originalFileNames: [] },
  } as unknown as Rolldown.OutputBundle
  expect(packagesOf(bundle, ROOT)).toEqual(
    ['@fontsource-variable/atkinson-hyperlegible-next', '@iconify-json/carbon', 'vue'].map(installed),
  )
})

it('includes each licence text, or refers to a package with the same licence', () => {
  const [vue, font, icons, search] = licencesOf(
    ['vue', '@fontsource-variable/atkinson-hyperlegible-next', '@iconify-json/carbon', 'fuse.js'].map(installed),
  )
  expect(vue).toMatch(/^vue [\d.]+ \(MIT\)\n\n[\s\S]*Permission is hereby granted/)
  expect(font).toContain('SIL OPEN FONT LICENSE')
  expect(icons).toMatch(/\(Apache-2\.0\)\n\n\S.*\n.* fuse\.js\b.*$/)
  expect(search).toContain('Apache License')
})
