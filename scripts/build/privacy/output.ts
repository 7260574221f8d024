/** The last check of a public build: searches the files to upload for private cues. */
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { lookup } from 'mrmime'
import { isNoteTag } from '../../../core/notes/markdown.ts'
import { groupPassages, parseNote } from '../../../core/notes/parse.ts'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { readAllSlides, sourceOfSlide, type AllSlides } from '../../deck/all-slides.ts'
import { placeOf } from '../../deck/source-lines.ts'
import type { Problem } from '../../deck/deck.ts'
import { textsOf } from '../export/print.ts'
import { fillMarkdown } from '../../deck/scenarios/slide-durations.ts'
import { isOversized } from '../../deck/files.ts'

/** Anything shorter, such as « Respirer », could be in the site by chance. */
const MIN_LETTERS = { cue: 16, line: 40 }

const CUE_MARK = /\[\/?priv(?:é|e\u0301?)\]/i

interface PrivateFile {
  file: string
  /** Where the first cue that it holds is written. Undefined if it only has the marks of some other cue. */
  cue?: Pick<Problem, 'file' | 'line'>
}

/** @param files relative to `folder` */
export async function findPrivateFiles(folder: string, files: readonly string[], root: string): Promise<PrivateFile[]> {
  const cues = soughtCues(await readAllSlides(root), root)
  const found: PrivateFile[] = []
  for (const file of files) {
    const text = await readText(join(folder, file))
    const letters = lettersOf(text)
    const cue = cues.find(({ sought }) => sought.some(each => letters.includes(each)))?.place
    if (cue || CUE_MARK.test(text)) found.push({ file, cue })
  }
  return found
}

/** @throws Error naming those of these files, which would stay beside a public build, that hold a cue */
export async function refusePrivateFiles(folder: string, files: readonly string[], root: string): Promise<void> {
  const found = files.length > 0 ? await findPrivateFiles(folder, files, root) : []
  const names = found.map(({ file }) => `\n  ${relative(root, join(folder, file))}`)
  if (names.length > 0)
    throw new Error(`Ces fichiers contiennent des notes privées. Sortez-les du dossier à publier :${names.join('')}`)
}

function soughtCues({ shown }: AllSlides, root: string) {
  const publicLetters = lettersOf(shown.map(({ raw }) => withoutPrivateNotes(raw)).join(''))
  // One line of a longer cue may quote the talk.
  const isOwnLine = (line: string) =>
    lettersOf(line).length >= MIN_LETTERS.line && !publicLetters.includes(lettersOf(line))
  return shown.flatMap(slide =>
    cuesOf(slide.note ?? '').map(cue => {
      const texts = [cue, ...cue.split('\n').filter(isOwnLine)].flatMap(text => [text, fillMarkdown(text, root)])
      return {
        place: placeOf(sourceOfSlide(slide, root), slide.raw.lastIndexOf(cue.split('\n')[0])),
        sought: [...new Set(texts.map(lettersOf))].filter(({ length }) => length >= MIN_LETTERS.cue),
      }
    }),
  )
}

/** Empty for pixels, sound, fonts and oversized files, and for a PDF that is damaged or encrypted. */
async function readText(path: string): Promise<string> {
  const type = lookup(path) ?? ''
  if (/^(?:image\/(?!svg)|video|audio|font)/.test(type) || isOversized(path)) return ''
  if (type !== 'application/pdf') return readFileSync(path, 'utf8')
  return (await textsOf(readFileSync(path)).catch(() => [])).join(' ')
}

/** A mark inside a cue starts a new line. */
export function cuesOf(note: string): string[] {
  return groupPassages(parseNote(note), (a, b) => a.isPrivate === b.isPrivate)
    .filter(([{ isPrivate }]) => isPrivate)
    .map(passages =>
      passages
        .map(({ text }) => text)
        .join('\n')
        .trim(),
    )
}

/** The same for a text in Markdown, in HTML and in a script's string, however its accents are encoded. */
function lettersOf(text: string): string {
  return text
    .replaceAll(/<\/?([a-z]+)(?: [a-z-]+=[^<>]*)?>/g, (tag, name: string) => (isNoteTag(name) ? '' : tag))
    .replaceAll(/\\(?:u[\da-f]{4}|x[\da-f]{2}|[nrt])|&#?\w+;|[^a-z\d]/gi, '')
    .toLowerCase()
}
