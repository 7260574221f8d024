/** Builds a few Vue templates with the plugin that selects the published files, much faster than Slidev. */
import { readFileSync, realpathSync } from 'node:fs'
import { join, parse } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { build, type Plugin } from 'vite'
import { vi } from 'vitest'
import { emptyReport, type BuildReport } from '../../scripts/build/privacy/build-report.ts'
import { publishedFiles } from '../../scripts/build/privacy/selection/plugin.ts'
import { readDeck } from '../../scripts/deck/deck.ts'
import { listFiles } from '../../scripts/deck/files.ts'
import { createDeck, write, type Files } from './deck-files.ts'

/** As in Slidev, a compiled template imports the file of `components/` for each `<Name>` that it has. */
const automaticImports = (files: Files, root: string): Plugin => ({
  name: 'test:components',
  transform(code) {
    const used = Object.keys(files).filter(file => code.includes(`resolveComponent("${parse(file).name}")`))
    return (
      code +
      used.map((file, i) => `\nimport used${i} from ${JSON.stringify(join(root, file))}\nalert(used${i})`).join('')
    )
  },
})

/** Each slide of `slides.md` is a template, not Markdown. The entry also imports `imported`. */
export async function buildSlides(
  files: Files,
  { base = '/', imported = [] as string[] } = {},
): Promise<{ root: string; scripts: string; copied: string[]; report: BuildReport }> {
  const root = write(join(realpathSync(createDeck({})), 'Ma conférence (été)'), files)
  const slides = (await readDeck(root)).slides.map(({ content }, i) => [
    `slides.md__slidev_${i + 1}.md`,
    `<template><div>${content}</div></template>`,
  ])
  const entry = [...slides.map(([file]) => file), ...imported].map(file => `import('./${file}').then(alert)`)
  write(root, {
    ...Object.fromEntries(slides),
    'node_modules/slidev/main.js': entry.join('\n').replaceAll('./', '../../'),
  })
  // Vue compiles a template differently for development.
  vi.stubEnv('NODE_ENV', 'production')
  const report = emptyReport()
  await build({
    root,
    base,
    configFile: false,
    logLevel: 'silent',
    plugins: [publishedFiles(root, report), vue({ include: /\.(?:vue|md)$/ }), automaticImports(files, root)],
    resolve: { alias: { vue: 'https://vue.invalid' } },
    build: { assetsDir: 'built', rolldownOptions: { input: join(root, 'node_modules/slidev/main.js') } },
  })
  const output = listFiles(join(root, 'dist'))
  const scripts = output.filter(file => file.startsWith('built/'))
  return {
    root,
    report,
    scripts: scripts.map(file => readFileSync(join(root, 'dist', file), 'utf8')).join(),
    copied: output.filter(file => !scripts.includes(file)),
  }
}
