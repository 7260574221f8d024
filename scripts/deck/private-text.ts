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
import { textsOf } from './figures.ts'
import { COMPONENTS } from './modules/known-code.ts'
import { STOCK_CHECKSUMS } from './modules/stock-files.ts'
import { oncePerBuild } from './once-per-build.ts'
import { readSource, type Source } from './source-lines.ts'
import { codeOfSlide, findUsedComponents, isInDeckFolder } from './used-components.ts'

const RELATIVE_IMPORT = /(?<=\bfrom\s*['"])\.\.?\/[^'"]+/g

/** With the speakers' layouts and components that those slides use, and the data that these import. */
export const readPrivateText = oncePerBuild(async (root: string): Promise<string> => {
  const { shown, hidden, withheld } = await readAllSlides(root)
  const slides = [...hidden, ...withheld]
  const components = findUsedComponents(slides.map(codeOfSlide), root, isDeckComponent)
  const sources = [
    ...slides.map(slide => sourceOfSlide(slide, root)),
    ...[...components].map(([file, { text }]) => ({ file, raw: text })),
  ]
  const cues = shown.flatMap(({ note = '' }) => parseNote(note).filter(({ isPrivate }) => isPrivate))
  return [
    ...sources.flatMap(source => [source.raw, ...importedBy(source, root)]),
    ...slides.flatMap(namesInHeader).map(name => `"${name}"`),
    ...cues.map(({ text }) => text),
  ]
    .join('\n')
    .normalize()
})

/** The name of a drawing or of a scenario is a common word, so it counts only as a whole value. */
export const quotesName = (text: string, name: string): boolean =>
  ['"', "'", '`'].some(quote => text.includes(quote + name + quote))

function isDeckComponent(file: string): boolean {
  const name = file.replace(/\.vue$/, '')
  return COMPONENTS.includes(name) || name in STOCK_CHECKSUMS
}

/** The scenarios that it plays, and the values of the speakers' own keys. */
function namesInHeader({ frontmatter }: SourceSlideInfo): string[] {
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
