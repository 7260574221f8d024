/** `import.meta.glob` bundles whole folders, so it must follow the rule too. */
import { basename } from 'node:path'
import { listOf } from '../../../deck/file-lists.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import type { Survey } from './checks.ts'
import { importsOf, isAuthored } from './graph.ts'
import type { Decision } from './rule.ts'

/** Captures the start of the call, then its list of patterns or its only pattern. */
const GLOB_CALL = /(import\.meta\.glob(?:<[^(]*>)?\(\s*)(?:\[([^\]]*?),?\s*\]|('[^']*'|"[^"]*"|`[^`]*`))/g

/**
 * Emptying a file instead would still publish its name.
 *
 * @param files relative to the project's folder
 */
export function excludeFromGlobs(source: string, files: readonly string[]): { code: string; map: null } {
  const exclusions = files.map(file => JSON.stringify(`!/${file.replaceAll(/[()[\]{}*?!]/g, '\\$&')}`))
  const code = source.replaceAll(
    GLOB_CALL,
    (_, call: string, list?: string, only?: string) => `${call}[${[list ?? only, ...exclusions].join()}]`,
  )
  return { code, map: null }
}

/**
 * The files that the speakers' code imports without writing their path. Vite compiles a glob, and an import of a
 * computed path, to an object that has their paths as keys.
 */
export function decideGlobbed(published: readonly string[], { modules, mentions, lists, root }: Survey): Decision[] {
  return modules
    .filter(({ id }) => isAuthored(id, root))
    .flatMap(module =>
      importsOf(module)
        .map(id => fileOf(id, root))
        .filter(file => module.code?.includes(`/${basename(file)}":`))
        .map(file => {
          const isWritten = mentions.some(
            ({ id, text }) => id === module.id.split('?')[0] && text?.endsWith(`/${basename(file)}`),
          )
          const doubt = { role: 'source', text: file, id: module.id } as const
          return {
            file,
            doubt,
            mentions: [doubt],
            isPublished: isWritten || published.includes(file) || listOf(file, lists) === 'publish',
          }
        }),
    )
}
