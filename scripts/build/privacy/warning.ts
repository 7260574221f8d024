/**
 * The last lines of a build: the files that it leaves out, then that it holds the private cues or, if it is public,
 * what it holds besides the talk.
 */
import { readAllSlides } from '../../editorial/all-slides.ts'
import { checkDisplacedNotes } from '../../editorial/displaced-notes.ts'
import { checkNoteMarks } from '../../editorial/note-marks.ts'
import { formatProblem, readDeck, ROOT, type SourceSlide } from '../deck.ts'
import { hasFlag } from '../options.ts'
import { isPublic } from './audience.ts'
import { isStrayFile, isSystemFile } from './files.ts'
import { cuesOf } from './output.ts'
import { findUnshown } from './unshown.ts'
import { findUnnamedFiles } from './usage.ts'

export async function closingLines(root = ROOT): Promise<string[]> {
  const hasNotes = !hasFlag('without-notes')
  const { slides } = await readDeck(root)
  const lines = describeLeftOutFiles(slides, root)
  if (!isPublic()) return lines

  const all = await readAllSlides(root)
  const shown = all.shown.filter(slide => slides.some(({ raw }) => raw === slide.raw))
  const cutSlides = all.shown.filter(slide => !shown.includes(slide))
  const built = { ...all, shown, hidden: [...all.hidden, ...cutSlides] }
  const inNotes = hasNotes ? [...checkDisplacedNotes(built, root), ...checkNoteMarks(built, root)] : []
  const published = hasNotes ? slides : slides.map(slide => ({ ...slide, note: undefined }))
  const problems = [...inNotes, ...(await findUnshown(published, root))]
  return [
    ...lines,
    `Passages privés retirés : ${shown.flatMap(({ note = '' }) => cuesOf(note)).length}.`,
    ...(problems.length > 0 ? ['Ceci serait publié aussi. Vérifiez-le avant d’envoyer :'] : []),
    ...new Set(problems.map(formatProblem)),
  ]
}

function describeLeftOutFiles(slides: readonly SourceSlide[], root: string): string[] {
  const files = findUnnamedFiles(slides, root).filter(file => isStrayFile(file) && !isSystemFile(file))
  if (files.length === 0) return []
  const names = files.map(file => `public/${file}`).join(', ')
  return [`Fichiers écartés du site : ${names}. Pour en publier un, ajoutez un lien vers lui dans une diapositive.`]
}
