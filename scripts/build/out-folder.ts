/** Writes a build into a folder that may hold earlier builds, and also somebody's own files. */
import { createHash, hash } from 'node:crypto'
import fs from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { ROOT, type SourceSlide } from '../deck/deck.ts'
import { isOversized, listFiles } from '../deck/files.ts'
import { findUnrecordedSite } from './unrecorded-site.ts'

type NamedSlide = Pick<SourceSlide, 'title' | 'frontmatter'>

/** One checksum per file that a build wrote, and per slide of its site. It is published, so it names none. */
const RECORD_FILE = '.build-checksums'

/**
 * Deletes the `earlier` files of `folder`, and copies there the `files` of `built`.
 *
 * @throws Error, before any change, naming the other files that would be overwritten
 */
export function replaceFiles(built: string, files: string[], folder: string, earlier: string[]): void {
  const others = files.filter(file => !earlier.includes(file))
  refuseOverwriting(others.map(file => [join(built, file), join(folder, file)]))
  removeFiles(folder, earlier)
  fs.mkdirSync(folder, { recursive: true })
  // First, so that the files of an interrupted copy are not taken for somebody's own.
  fs.appendFileSync(join(folder, RECORD_FILE), files.map(file => `${checksumsOf(built, file)[0]}\n`).join(''))
  for (const file of files) fs.cpSync(join(built, file), join(folder, file))
}

/** @throws Error naming the targets that exist, differ from their source, and are not a single-file build */
export function refuseOverwriting(copies: [source: string, target: string][]): void {
  // GitHub rewrites `CNAME` without its line ending.
  const isSame = (source: string, target: string) => readBytes(source).trim() === readBytes(target).trim()
  const names = copies
    .filter(([source, target]) => fs.existsSync(target) && !isSame(source, target) && !isSingleFile(target))
    .map(([, target]) => `\n  ${relative(ROOT, target)}`)
  if (names.length > 0)
    throw new Error(
      `Ces fichiers sont à vous, ou ont été modifiés, et seraient écrasés. Déplacez-les, puis recommencez :${names.join('')}`,
    )
}

const isSingleFile = (path: string): boolean => readBytes(path).includes('id="deck-script"')

/** Those of `files` that a build wrote in `folder`. A file that somebody has since edited or copied is theirs. */
export function findRecorded(folder: string, files = listFiles(folder)): string[] {
  const record = readRecord(folder)
  const isRecorded = (file: string) => checksumsOf(folder, file).some(checksum => record.includes(checksum))
  return files.filter(file => fs.existsSync(join(folder, file)) && (file === RECORD_FILE || isRecorded(file)))
}

/** Of a folder known to hold a site, with or without a record. */
export const findSiteFiles = (folder: string, root = ROOT): string[] =>
  fs.existsSync(join(folder, RECORD_FILE)) ? findRecorded(folder) : findUnrecordedSite(folder, root)

/** Call it after `replaceFiles`, which starts a new record. */
export function recordSlides(folder: string, slides: readonly NamedSlide[]): void {
  fs.appendFileSync(join(folder, RECORD_FILE), slides.map(slide => `${recordLineOf(slide)}\n`).join(''))
}

/** Those of `slides` that the site in `folder` lacks. Null if it has no record of its slides. */
export function findMissingSlides<Slide extends NamedSlide>(folder: string, slides: readonly Slide[]): Slide[] | null {
  const unmatched = readRecord(folder).match(/^slide \w+/gm)
  if (!unmatched) return null
  // Several slides may have the same title, or none.
  return slides.filter(slide => {
    const index = unmatched.indexOf(recordLineOf(slide))
    if (index >= 0) unmatched.splice(index, 1)
    return index < 0
  })
}

const recordLineOf = ({ frontmatter, title }: NamedSlide) =>
  `slide ${hash('sha256', String(frontmatter.routeAlias ?? title)).slice(0, 12)}`

const readRecord = (folder: string) =>
  fs.existsSync(join(folder, RECORD_FILE)) ? fs.readFileSync(join(folder, RECORD_FILE), 'utf8') : ''

/** Also removes the subfolders that this empties. */
function removeFiles(folder: string, files: readonly string[]): void {
  for (const file of files) {
    fs.rmSync(join(folder, file))
    for (let parent = dirname(file); parent !== '.'; parent = dirname(parent))
      if (fs.readdirSync(join(folder, parent)).length === 0) fs.rmdirSync(join(folder, parent))
  }
}

/** Of the path and the content: as it is, then without the line endings that Git adds to a checkout on Windows. */
function checksumsOf(folder: string, file: string): string[] {
  const bytes = readBytes(join(folder, file))
  return [bytes, bytes.replaceAll('\r\n', '\n')].map(content =>
    createHash('sha256').update(file.normalize()).update(content, 'latin1').digest('hex').slice(0, 16),
  )
}

/** One character per byte. Its size stands for an oversized file. */
const readBytes = (path: string) =>
  isOversized(path) ? String(fs.statSync(path).size) : fs.readFileSync(path, 'latin1')
