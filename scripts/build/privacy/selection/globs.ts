/** `import.meta.glob` bundles whole folders, so it must follow the rule too. */
import { basename } from 'node:path'
import { listOf } from '../../../deck/file-lists.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { importsOf, isAuthored, type Module } from './graph.ts'
import type { Mention } from './mentions.ts'
import type { Decision } from './rule.ts'
import type { Survey } from './survey.ts'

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
 * The files that the speakers' code imports without writing their path.
 *
 * @param published those of `public/` that are
 */
export function decideGlobbed(published: readonly string[], { modules, mentions, lists, root }: Survey): Decision[] {
  function decide(file: string, module: Module): Decision {
    const [path] = module.id.split('?')
    const isWritten = mentions.some(({ id, text }) => id === path && text?.endsWith(`/${basename(file)}`))
    const isListed = listOf(file, lists) === 'publish'
    const doubt: Mention = { role: 'source', text: file, id: module.id }
    return { file, doubt, mentions: [doubt], isPublished: isWritten || isListed || published.includes(file) }
  }
  const authored = modules.filter(({ id }) => isAuthored(id, root))
  return authored.flatMap(module => globbedFilesOf(module, root).map(file => decide(file, module)))
}

/** Vite compiles a glob, and an import of a computed path, to an object that has their paths as keys. */
function globbedFilesOf(module: Module, root: string): string[] {
  const imported = importsOf(module).map(id => fileOf(id, root))
  return imported.filter(file => module.code?.includes(`/${basename(file)}":`))
}
