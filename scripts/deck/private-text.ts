/**
 * Gathers what the withheld slides and the private cues write, so that a build can keep back the files that they name.
 * Nothing compiles this text, and a cue may name a file in a mere sentence, so it is searched rather than parsed.
 */
import { statSync } from 'node:fs'
import { join, parse, posix } from 'node:path'
import type { SourceSlideInfo } from '@slidev/types'
import { omit } from 'es-toolkit'
import { SLIDE_KEYS } from '../../core/frontmatter.ts'
import { parseNote } from '../../core/notes/parse.ts'
import { readAllSlides, sourceOfSlide } from './all-slides.ts'
import { countUnwritten, templatesOf } from './computed-names.ts'
import { readPublishedSlides } from './deck.ts'
import { textsOf } from './figures.ts'
import { COMPONENTS } from './modules/known-code.ts'
import { STOCK_CHECKSUMS } from './modules/stock-files.ts'
import { oncePerBuild } from './once-per-build.ts'
import { readSource, type Source } from './source-lines.ts'
import { codeOfSlide, findUsedComponents, isInDeckFolder } from './used-components.ts'

type Slide = Pick<SourceSlideInfo, 'content' | 'frontmatter'>

const RELATIVE_IMPORT = /(?<=\bfrom\s*['"])\.\.?\/[^'"]+/g

/**
 * What computed names make of a file. It is `private` if only withheld slides may compute its name, and `disputed` if a
 * published slide may too, but writes less of it. Undefined if no withheld slide may, or if a published one writes
 * as much.
 */
export type Claim = 'private' | 'disputed' | undefined

/** @param spellings the ways to write the name of one file */
export type ClaimFinder = (spellings: readonly string[]) => Claim

export const readPrivateText = async (root: string): Promise<string> =>
  (await readPrivateTexts(root)).flat().join('\n').normalize()

export const readClaims = oncePerBuild(async (root: string): Promise<ClaimFinder> => {
  const inPrivate = (await readPrivateTexts(root)).flatMap(templatesOf)
  if (inPrivate.length === 0) return () => undefined
  const inPublished = (await readPublishedSlides(root)).flatMap(slide => {
    const source = { file: slide.file, raw: slide.content }
    return templatesOf(textsOfSlide(slide, source, root))
  })
  return spellings => {
    const privateCount = countUnwritten(inPrivate, spellings)
    if (privateCount === Infinity) return undefined
    const publishedCount = countUnwritten(inPublished, spellings)
    if (publishedCount <= privateCount) return undefined
    return publishedCount === Infinity ? 'private' : 'disputed'
  }
})

/** One list for each withheld slide, and for each private cue. */
const readPrivateTexts = oncePerBuild(async (root: string): Promise<string[][]> => {
  const { shown, hidden, withheld } = await readAllSlides(root)
  const cues = shown.flatMap(({ note = '' }) => parseNote(note).filter(({ isPrivate }) => isPrivate))
  return [
    ...[...hidden, ...withheld].map(slide => textsOfSlide(slide, sourceOfSlide(slide, root), root)),
    ...cues.map(({ text }) => [text]),
  ]
})

/** With the speakers' layouts and components that it uses, and the data that these import. */
function textsOfSlide(slide: Slide, source: Pick<Source, 'file' | 'raw'>, root: string): string[] {
  const components = findUsedComponents([codeOfSlide(slide)], root, isDeckComponent)
  const sources = [source, ...[...components].map(([file, { text }]) => ({ file, raw: text }))]
  return [
    ...sources.flatMap(each => [each.raw, ...importedBy(each, root)]),
    ...namesInHeader(slide).map(name => `"${name}"`),
  ]
}

/** The name of a drawing or of a scenario is a common word, so it counts only as a whole value. */
export const quotesName = (text: string, name: string): boolean =>
  ['"', "'", '`'].some(quote => text.includes(quote + name + quote))

function isDeckComponent(file: string): boolean {
  const name = file.replace(/\.vue$/, '')
  return COMPONENTS.includes(name) || name in STOCK_CHECKSUMS
}

/** The scenarios that it plays, and the values of the speakers' own keys. */
function namesInHeader({ frontmatter }: Slide): string[] {
  const played = textsOf([frontmatter.scenario, frontmatter.beside]).map(scenario => parse(scenario).name)
  return [...played, ...textsOf(omit(frontmatter, SLIDE_KEYS))]
}

/** The text of the scripts and the JSON files that it imports, outside the deck's own folders. */
function importedBy({ file, raw }: Pick<Source, 'file' | 'raw'>, root: string): string[] {
  const paths = (raw.match(RELATIVE_IMPORT) ?? []).map(path => posix.join(posix.dirname(file), path))
  return paths
    .filter(path => !isInDeckFolder(path))
    .flatMap(path => [path, `${path}.ts`, `${path}.js`])
    .filter(path => /\.(?:[cm]?[jt]s|json)$/.test(path))
    .filter(path => statSync(join(root, path), { throwIfNoEntry: false })?.isFile())
    .map(path => readSource(root, path).raw)
}
