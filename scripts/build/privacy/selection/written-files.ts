/** Searches any text for files. It finds more than `mentions.ts`, so it may keep a file back, but never publish one. */
import { posix } from 'node:path'
import { unescapeHtml } from '../../../../core/article/markup.ts'
import { decoded, endingsOf } from './addresses.ts'

const NOT_AFTER_NAME = String.raw`(?<![\p{L}\d.\-])`
const NOT_BEFORE_NAME = String.raw`(?![\p{L}\d\/\-]|\.[\p{L}\d])`
const MARKDOWN_ESCAPE = /\\(?=[^\p{L}\d])/gu

/**
 * The files of which a text writes the path, or the name without any folder, as in `<Photo nom="client.png" />`.
 *
 * @param files relative to the project's folder
 * @param sharedNames names that count only after their folder
 */
export function findWrittenFiles(
  source: string,
  files: readonly string[],
  sharedNames: ReadonlySet<string | null> = new Set(),
): string[] {
  const text = simplified(decoded(unescapeHtml(source)).replaceAll(MARKDOWN_ESCAPE, '').replaceAll('\\', '/'))
  const spellings = files
    .flatMap(file => [
      ...addressesOf(file).map(address => ({ file, spelling: simplified(address), isBareName: false })),
      ...bareNamesOf(file, sharedNames).map(name => ({ file, spelling: simplified(name), isBareName: true })),
    ])
    .filter(({ spelling }) => text.includes(spelling))
  if (spellings.length === 0) return []
  const bySpelling = Map.groupBy(spellings, ({ spelling }) => spelling)
  const found = [...text.matchAll(patternOf([...bySpelling.keys()]))].flatMap(({ 0: spelling, index }) => {
    const isInFolder = text[index - 1] === '/'
    return bySpelling.get(spelling)!.filter(({ isBareName }) => !(isBareName && isInFolder))
  })
  return [...new Set(found.map(({ file }) => file))]
}

/** macOS and Windows ignore case, and an accent has two encodings. */
const simplified = (text: string) => text.normalize().toLowerCase()

/** Whatever precedes them: a base, a site's URL or `../`. */
function addressesOf(file: string): string[] {
  // Outside `public/`, a path starts from a page, which may be in any of its folders.
  if (!file.startsWith('public/')) return posix.extname(file) === '' ? [] : endingsOf(file)
  const path = file.replace('public/', '')
  // Without its slash, it would be a mere word.
  if (posix.extname(path) === '') return [`/${path}`]
  const folder = posix.dirname(path)
  if (path.endsWith('/index.html')) return [path, `${folder}/`, `/${folder}`]
  return path.endsWith('.html') ? [path, `/${path.replace(/\.html$/, '')}`] : [path]
}

function bareNamesOf(file: string, sharedNames: ReadonlySet<string | null>): string[] {
  const name = posix.basename(file).normalize()
  return posix.extname(name) === '' || sharedNames.has(name) ? [] : [name]
}

/** The longest spelling wins, so that `/photos/1.png` is not also `/1.png`, nor `le plan.pdf` also `plan.pdf`. */
function patternOf(spellings: readonly string[]): RegExp {
  const choices = spellings
    .toSorted((a, b) => b.length - a.length)
    .map(spelling => (spelling.startsWith('/') ? '' : NOT_AFTER_NAME) + RegExp.escape(spelling))
  return new RegExp(`(?:${choices.join('|')})${NOT_BEFORE_NAME}`, 'gu')
}
