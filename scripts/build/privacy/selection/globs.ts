/** `import.meta.glob` bundles whole folders, so it must follow the rule too. */
import { basename } from 'node:path'
import { difference, omit, union } from 'es-toolkit'
import { withoutPrivateNotes } from '../../../../core/notes/private-cues.ts'
import { readDeck } from '../../../deck/deck.ts'
import { textsOf } from '../../../deck/figures.ts'
import { isListedToPublish, listsItself, listsOf } from '../../../deck/file-lists.ts'
import { listFiles } from '../../../deck/files.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { readClaims, readPrivateText } from '../../../deck/private-text.ts'
import { BUILD_KEYS } from '../slide-data.ts'
import { spellingsOf } from './addresses.ts'
import { importsOf, isAuthored, type Module } from './graph.ts'
import type { Mention } from './mentions.ts'
import type { Decision } from './rule.ts'
import type { Survey } from './survey.ts'
import { findWrittenFiles } from './written-files.ts'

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
 * The files that only withheld slides or private cues name, and that `publish` does not list themselves. A glob is
 * compiled before the published pages are known, so the text of their slides stands for them.
 *
 * @param code what else the published pages write
 */
export async function findPrivateOnly(code: string, root: string): Promise<string[]> {
  // Earlier builds have copies of the same files.
  const files = listFiles(root, { ignore: ['node_modules', 'dist', 'exports', 'private'] })
  const { slides, headmatter } = await readDeck(root)
  const texts = slides.map(({ content, written, note = '', frontmatter }) => [
    [content, written, withoutPrivateNotes(note)],
    omit(frontmatter, BUILD_KEYS),
  ])
  const inPages = findWrittenFiles(textsOf([code, texts]).join('\n'), files)
  const inPrivate = findWrittenFiles(await readPrivateText(root), files)
  const claimOf = await readClaims(root)
  const computed = files.filter(file => claimOf(spellingsOf(file)) === 'private')
  return difference(union(inPrivate, computed), inPages).filter(file => !listsItself(file, listsOf(headmatter).publish))
}

/**
 * The files that the speakers' code imports without writing their path.
 *
 * @param published those of `public/` that are
 */
export async function decideGlobbed(published: readonly string[], survey: Survey): Promise<Decision[]> {
  const { mentions, lists, root } = survey
  const globbed = findGlobbed(survey)
  if (globbed.length === 0) return []
  const privateFiles = await findPrivateOnly(mentions.map(({ text }) => text).join('\n'), root)
  const claimOf = await readClaims(root)
  return globbed.map(({ file, id }) => {
    const [path] = id.split('?')
    const isWritten = mentions.some(each => each.id === path && each.text?.endsWith(`/${basename(file)}`))
    const isDisputed = claimOf(spellingsOf(file)) === 'disputed'
    const isPrivate = isDisputed || privateFiles.includes(file)
    const isPublished = isWritten || published.includes(file) || isListedToPublish(file, lists, { isPrivate })
    const doubt: Mention = { role: 'source', text: file, id }
    return { file, isPublished, isPrivate, isDisputed, mentions: [doubt], doubt }
  })
}

/** Each with the id of the module that imports it. */
export function findGlobbed({ modules, root }: Survey): { file: string; id: string }[] {
  const authored = modules.filter(({ id }) => isAuthored(id, root))
  return authored.flatMap(module => globbedFilesOf(module, root).map(file => ({ file, id: module.id })))
}

/** Vite compiles a glob, and an import of a computed path, to an object that has their paths as keys. */
function globbedFilesOf(module: Module, root: string): string[] {
  const imported = importsOf(module).map(id => fileOf(id, root))
  return imported.filter(file => module.code?.includes(`/${basename(file)}":`))
}
