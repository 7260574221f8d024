/** Finds the header keys that the speakers' own components read, which are therefore meant to be public. */
import { globSync } from 'node:fs'
import type { SourceSlide } from '../../deck/deck.ts'
import { codeOfFile, codeOfSlide, findUsedComponents } from '../../deck/used-components.ts'

/** Slidev loads these whatever the slides. */
const GLOBAL_FILES = ['*.{vue,css,html}', 'styles/**/*.css', 'layouts/default.vue', 'setup/{main,routes}.ts']
const READ_KEY = /(?<=(?:frontmatter|configs|themeConfigs?)\??\.)\w+/g

export function findReadKeys(slides: readonly SourceSlide[], root: string): string[] {
  const globals = globSync(GLOBAL_FILES, { cwd: root }).map(file => codeOfFile(file, root))
  const users = [...slides.map(codeOfSlide), ...globals]
  return [...users, ...findUsedComponents(users, root).values()].flatMap(({ text }) => text.match(READ_KEY) ?? [])
}
