/** Reads `publish` and `withhold`, the lists of files and folders in the header of `slides.md`. */
import { isStrayFile } from './files.ts'

export type List = 'publish' | 'withhold'
export type Lists = Record<List, string[]>

export function listsOf({ publish, withhold }: Record<string, unknown>): Lists {
  return { publish: [publish ?? []].flat().map(String), withhold: [withhold ?? []].flat().map(String) }
}

/** macOS and Windows ignore case, and an accent has two encodings. */
const simplified = (path: string) =>
  path
    .replaceAll('\\', '/')
    .replaceAll(/^\.\/|\/$/g, '')
    .normalize()
    .toLowerCase()

/**
 * What follows an entry in a file's path: nothing if it is the file, undefined if it is not its folder either. An entry
 * starts from the project's folder or, if it starts with `/` as an address does, from `public/`.
 */
export function restAfter(entry: string, file: string): string | undefined {
  const [start, path] = [entry.replace(/^\/(?:public\/)?/, 'public/'), file].map(simplified)
  return `${path}/`.startsWith(`${start}/`) ? path.slice(start.length) : undefined
}

/** The list that has the file, or else its nearest folder. A folder does not publish its backups and hidden files. */
export function listOf(file: string, lists: Lists): List | undefined {
  const distanceTo = (list: List) => Math.min(...lists[list].map(entry => restAfter(entry, file)?.length ?? Infinity))
  const [publish, withhold] = [distanceTo('publish'), distanceTo('withhold')]
  if (publish < withhold) return publish === 0 || !isStrayFile(file.replace(/^public\//, '')) ? 'publish' : undefined
  return withhold < Infinity ? 'withhold' : undefined
}

/** Whether a list has that very file, rather than one of its folders. */
export const listsItself = (file: string, entries: readonly string[]): boolean =>
  entries.some(entry => restAfter(entry, file) === '')

/** @param isPrivate whether a withheld slide or a private cue names it: no folder takes such a file */
export function isListedToPublish(file: string, lists: Lists, { isPrivate }: { isPrivate: boolean }): boolean {
  if (listOf(file, lists) !== 'publish') return false
  return !isPrivate || listsItself(file, lists.publish)
}
