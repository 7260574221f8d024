/**
 * The rule of `docs/orateurs/publier.md`: a file is published if a published page writes its whole path or name, or if
 * `publish` lists it. If only withheld slides or private cues name it, or compute its name, `publish` must list that
 * very file.
 */
import { join, posix } from 'node:path'
import { normalizePath } from 'vite'
import { cataloguePaths } from '../../../../sim/catalogue/files.ts'
import { drawingFiles } from '../../../deck/drawings/files.ts'
import { isListedToPublish, listOf } from '../../../deck/file-lists.ts'
import { isStrayFile } from '../../../deck/files.ts'
import { fileOf } from '../../../deck/modules/known-code.ts'
import { quotesName } from '../../../deck/private-text.ts'
import { isFullAddress, pathOf, pathsOf, spellingsOf, type Site } from './addresses.ts'
import { FIGURE_KINDS, isFigureKind, type FigureKind } from './loaders.ts'
import { mentionsInFile, type Mention } from './mentions.ts'
import { isKeptUnasked, isShipped, nameOf } from './shipped.ts'
import { findWrittenFiles } from './written-files.ts'

export interface Decision {
  /** Relative to the project's folder. */
  file: string
  isPublished: boolean
  /** A withheld slide or a private cue names it. A published page may name it too. */
  isPrivate: boolean
  /** It is private only by a computed name, which a published page may compute too. */
  isDisputed?: boolean
  /** Those that write its whole path or name. */
  mentions: Mention[]
  /** Where a page may compute its name. */
  doubt?: Mention
}

/** A mention, with the file of `public/` that it names, if any. */
interface Reference {
  mention: Mention
  file?: string
}

export const publishedOf = (decisions: readonly Decision[]): string[] =>
  decisions.filter(({ isPublished }) => isPublished).map(({ file }) => file)

export const leftOutOf = (decisions: readonly Decision[]): string[] =>
  decisions.filter(({ isPublished }) => !isPublished).map(({ file }) => file)

export const isScenario = ({ file }: Decision): boolean => file.startsWith('scenarios/')

/** Of the published ones. */
export const scenarioIdsOf = (decisions: readonly Decision[]): string[] =>
  publishedOf(decisions.filter(isScenario)).map(nameOf)

export function figureFilesOf(kind: FigureKind, root: string): string[] {
  if (kind === 'scenario') return cataloguePaths({ root }).map(path => fileOf(normalizePath(path), root))
  return drawingFiles(root).filter(file => file.endsWith('.mmd') === (kind === 'diagram'))
}

/** `publishedScenarioTest` adds the scenarios that a header plays, and those that the project ships. */
export const decideFigures = (inPages: readonly Mention[], site: Site): Decision[] =>
  FIGURE_KINDS.flatMap(kind => decideFiguresOf(kind, inPages, site))

function decideFiguresOf(kind: FigureKind, inPages: readonly Mention[], site: Site): Decision[] {
  const { root, lists, privateText } = site
  const doubt = inPages.find(({ role, text }) => role === kind && text === null)
  // A name is a common word, so a mere value counts only if a page could pass it on.
  const roles = doubt ? [kind, 'value'] : [kind]
  const names = inPages.filter(({ role }) => roles.includes(role))

  function isPublishedUnnamed(file: string, isPrivate: boolean): boolean {
    if (listOf(file, lists)) return isListedToPublish(file, lists, { isPrivate })
    // The project's own drawings are not worth a question.
    return doubt !== undefined && isShippedDrawing(file)
  }

  const isShippedDrawing = (file: string) => kind !== 'scenario' && isShipped(file, root)

  return figureFilesOf(kind, root).map(file => {
    const mentions = names.filter(({ text }) => text?.normalize() === nameOf(file))
    const isNamedPrivately = quotesName(privateText, nameOf(file))
    const claim = isNamedPrivately ? 'private' : site.claimOf?.([nameOf(file)])
    const isPrivate = claim !== undefined && !isShippedDrawing(file)
    const isPublished = mentions.length > 0 || isPublishedUnnamed(file, isPrivate)
    return { file, isPublished, isPrivate, isDisputed: claim === 'disputed', mentions, doubt }
  })
}

/** @param files relative to `public/` */
export function decideFiles(files: readonly string[], inPages: readonly Mention[], site: Site): Decision[] {
  const filesByClaim = Map.groupBy(files, file => site.claimOf?.(spellingsOf(`public/${file}`, site)))
  const surelyPrivate = findPrivateFiles(filesByClaim.get('private') ?? [], files, inPages, site)
  const disputed = new Set(filesByClaim.get('disputed')).difference(surelyPrivate)
  const privateFiles = surelyPrivate.union(disputed)
  const isListed = (file: string) =>
    isListedToPublish(`public/${file}`, site.lists, { isPrivate: privateFiles.has(file) })
  const unnamed = files.filter(file => isKeptUnasked(file) || isListed(file))
  const addresses = inPages.filter(({ role }) => !isFigureKind(role))
  const { reached: published, references } = followMentions(addresses, unnamed, files, site)
  const referencesByFile = Map.groupBy(references, ({ file }) => file)
  const vague = references.map(({ mention }) => mention).filter(({ text }) => text === null || isFullAddress(text))

  function mayMean(file: string, { text }: Mention): boolean {
    if (text === null) return true
    // Without the site's URL, a full address may or may not be on the site.
    return !site.url && pathOf(text).endsWith(`/${file.normalize()}`)
  }

  return files.map(file => {
    const isPublished = published.has(file)
    const mentions = (referencesByFile.get(file) ?? []).map(({ mention }) => mention)
    const isSettled = isPublished || isStrayFile(file)
    const doubt = isSettled ? undefined : vague.find(mention => mayMean(file, mention))
    const [isPrivate, isDisputed] = [privateFiles.has(file), disputed.has(file)]
    return { file: `public/${file}`, isPublished, isPrivate, isDisputed, mentions, doubt }
  })
}

/**
 * Those that the withheld slides and the private cues name, and what these files load in turn.
 *
 * @param computed those whose name only they may compute
 */
function findPrivateFiles(
  computed: readonly string[],
  files: readonly string[],
  inPages: readonly Mention[],
  site: Site,
): Set<string> {
  const paths = files.map(file => `public/${file}`)
  const written = findWrittenFiles(site.privateText, paths, new Set(inPages.map(({ text }) => text)))
  const starts = written.map(path => path.replace('public/', ''))
  return followMentions([], [...starts, ...computed], files, site).reached
}

/** Reaches the files of `starts`, those that `mentions` name, then those that a reached file names in turn. */
function followMentions(mentions: readonly Mention[], starts: readonly string[], files: readonly string[], site: Site) {
  // macOS and Windows ignore case, and an accent has two encodings.
  const byPath = new Map([
    ...files.map(file => [file.normalize().toLowerCase(), file] as const),
    ...files.map(file => [file.normalize(), file] as const),
  ])
  const reached = new Set(starts)
  const references: Reference[] = []

  function follow(mention: Mention, folder?: string): void {
    const candidates = pathsOf(mention, site, folder).map(path => byPath.get(path) ?? byPath.get(path.toLowerCase()))
    const file = candidates.find(Boolean)
    if (file) reached.add(file)
    references.push({ mention, file })
  }

  for (const mention of mentions) follow(mention)
  // The loop also visits the files that it adds.
  for (const file of reached) {
    const id = join(site.root, 'public', file)
    for (const mention of mentionsInFile(id)) follow({ ...mention, id }, posix.dirname(file))
  }
  return { reached, references }
}
