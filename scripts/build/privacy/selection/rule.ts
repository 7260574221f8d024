/**
 * The rule of `docs/orateurs/publier.md`: a file is published if a published page writes its whole path or name, or if
 * `publish` lists it.
 */
import { join, parse, posix } from 'node:path'
import { unescape as decodePercent } from 'node:querystring'
import { normalizePath } from 'vite'
import { cataloguePaths } from '../../../../sim/catalogue/files.ts'
import { isPublic } from '../../../deck/audience.ts'
import { drawingFiles } from '../../../deck/drawings/files.ts'
import { listOf, type Lists } from '../../../deck/file-lists.ts'
import { isHostFile, isStrayFile } from '../../../deck/files.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { readText } from '../../../deck/read-text.ts'
import { isReleasedDrawing, isReleasedName } from '../../../deck/scenarios/published.ts'
import { isSettingsFile, SHIPPED_SETTINGS } from '../../downloads.ts'
import { mentionsInFile, type Mention } from './mentions.ts'

export interface Site {
  root: string
  /** With its final slash. */
  base: string
  /** The public URL, or an empty string. */
  url: string
  lists: Lists
}

export interface Decision {
  /** Relative to the project's folder. */
  file: string
  isPublished: boolean
  /** Those that write its whole path or name. */
  mentions: Mention[]
  /** Where a page may compute its name. */
  doubt?: Mention
}

const FIGURE_KINDS = ['picture', 'diagram', 'scenario']
/** The site's own pages offer these, whatever the slides. */
const SITE_FILES = ['favicon.svg', 'apercu.png', 'reprise.sh', ...SHIPPED_SETTINGS]
const SCHEME = /^(?:https?:)?\/\//i

/** The speakers' build has every file of `public/` but stray ones, and unknown settings, which its PDFs would carry. */
export const isKeptUnasked = (file: string): boolean =>
  !isStrayFile(file) && (SITE_FILES.includes(file) || isHostFile(file) || !(isPublic() || isSettingsFile(file)))

export const hasShippedName = (file: string): boolean =>
  SITE_FILES.includes(file.replace('public/', '')) ||
  isReleasedName(file.startsWith('scenarios/') ? nameOf(file) : file)

/** A drawing whose words have changed is the speakers'. */
export const isShipped = (file: string, root: string): boolean =>
  file.startsWith('drawings/') ? isReleasedDrawing(file, readText(join(root, file))) : hasShippedName(file)

export const nameOf = (file: string): string => parse(file).name.normalize()

export function figureFilesOf(kind: string, root: string): string[] {
  if (kind === 'scenario') return cataloguePaths({ root }).map(path => fileOf(normalizePath(path), root))
  return drawingFiles(root).filter(file => file.endsWith('.mmd') === (kind === 'diagram'))
}

/** `publishedScenarioTest` adds the scenarios that a header plays, and those that the project ships. */
export function decideFigures(all: readonly Mention[], { root, lists }: Site): Decision[] {
  return FIGURE_KINDS.flatMap(kind => {
    const doubt = all.find(({ role, text }) => role === kind && text === null)
    // A name is a common word, so a mere value counts only if a page could pass it on.
    const names = all.filter(({ role }) => role === kind || (role === 'value' && doubt))
    return figureFilesOf(kind, root).map(file => {
      const mentions = names.filter(({ text }) => text?.normalize() === nameOf(file))
      const list = listOf(file, lists) ?? (doubt && kind !== 'scenario' && isShipped(file, root) && 'publish')
      return { file, mentions, doubt, isPublished: mentions.length > 0 || list === 'publish' }
    })
  })
}

/** @param files relative to `public/` */
export function decideFiles(files: readonly string[], inPages: readonly Mention[], site: Site): Decision[] {
  const published = new Set(
    files.filter(file => isKeptUnasked(file) || listOf(`public/${file}`, site.lists) === 'publish'),
  )
  // macOS and Windows ignore case, and an accent has two encodings.
  const byPath = new Map([
    ...files.map(file => [file.normalize().toLowerCase(), file] as const),
    ...files.map(file => [file.normalize(), file] as const),
  ])
  const found: { mention: Mention; file?: string }[] = []
  function follow(mention: Mention, folder?: string): void {
    const file = pathsOf(mention, site, folder)
      .map(path => byPath.get(path) ?? byPath.get(path.toLowerCase()))
      .find(Boolean)
    if (file) published.add(file)
    if (file || mention.text === null || SCHEME.test(mention.text)) found.push({ mention, file })
  }
  for (const mention of inPages) if (!FIGURE_KINDS.includes(mention.role)) follow(mention)
  // The loop also visits the files that it adds.
  for (const file of published) {
    const id = join(site.root, 'public', file)
    for (const mention of mentionsInFile(id)) follow({ ...mention, id }, posix.dirname(file))
  }
  // Without the site's URL, a full address may or may not be on the site.
  const mayMean = (file: string, { text }: Mention) =>
    text === null || (!site.url && pathOf(text).endsWith(`/${file.normalize()}`))
  return files.map(file => ({
    file: `public/${file}`,
    isPublished: published.has(file),
    mentions: found.filter(each => each.file === file).map(({ mention }) => mention),
    doubt:
      published.has(file) || isStrayFile(file)
        ? undefined
        : found.find(({ mention }) => mayMean(file, mention))?.mention,
  }))
}

/** Without its query and fragment. A bare `%` would corrupt the decoder's accents. */
export const pathOf = (address: string): string =>
  address
    .trim()
    .replace(/[?#].*/s, '')
    .replaceAll(/(?:%[\da-f]{2})+/gi, run => decodePercent(run))
    .normalize()

/**
 * The files that a mention may mean, from the site's root, the likeliest first.
 *
 * @param folder that of the published file which has it. A script's paths start from its page, there or just above
 */
export function pathsOf({ role, text }: Mention, { base, url }: Site, folder = '.'): string[] {
  const address = pathOf(text ?? '').replace(SCHEME, '//')
  const starts = address.startsWith('//')
    ? [`${pathOf(url).replace(SCHEME, '//')}/`].filter(() => url)
    : ['/', base, '/public/']
  const paths = address.startsWith('/')
    ? starts
        .filter(start => address.toLowerCase().startsWith(start.toLowerCase()))
        .map(start => address.slice(start.length))
    : [
        posix.join(folder, address),
        posix.join(folder, '..', address),
        address.replace(/^(?:\.\.?\/)*(?:public\/)?/, ''),
      ]
  // A host serves `/demo` too, but a mere word must not publish that page.
  const endingsOf = (path: string) =>
    path.endsWith('/') ? ['index.html'] : role === 'value' ? [''] : ['', '.html', '/index.html']
  return address === '' ? [] : paths.flatMap(path => endingsOf(path).map(ending => path + ending))
}
