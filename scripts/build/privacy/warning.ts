/** Warns that what a command has just built holds the speakers' private cues, or text that was meant as one. */
import process from 'node:process'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { readAllSlides } from '../../editorial/all-slides.ts'
import { checkNoteMarks } from '../../editorial/note-marks.ts'
import { formatProblem, readDeck, ROOT } from '../deck.ts'

/**
 * The last lines of a build, if any. A public build has no private cue, but publishes what follows a mistyped mark.
 *
 * @param output what was written, such as `dist/`
 * @param remedy the command that builds it without them
 * @param args options of the build
 */
export async function privateCueWarning(
  output: string,
  remedy: string,
  args: string[] = [],
  root = ROOT,
): Promise<string> {
  if (args.some(arg => /^--without-notes(?:=true)?$/.test(arg))) return ''
  if (process.env.DECK_PUBLIC) {
    const lines = checkNoteMarks(await readAllSlides(root), root).map(formatProblem)
    return lines.length > 0 ? ['Avant de publier, corrigez ces notes :', ...lines].join('\n') : ''
  }
  const { slides } = await readDeck(root)
  // A build keeps the passages of both sides of a condition, since slides can be skipped on stage.
  const hasCues = slides.some(({ uncutNote = '' }) => withoutPrivateNotes(uncutNote) !== uncutNote.trimEnd())
  return hasCues ? `Vos notes privées sont dans ${output}. Pour publier sans elles : ${remedy}` : ''
}
