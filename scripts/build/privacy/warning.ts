/** Warns that what a command has just built holds the speakers' private cues. */
import process from 'node:process'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { readDeck, ROOT } from '../deck.ts'

/**
 * The last line of a build, or an empty string if the build has no private cue.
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
  if (process.env.DECK_PUBLIC || args.some(arg => /^--without-notes(?:=true)?$/.test(arg))) return ''
  const { slides } = await readDeck(root)
  // A build keeps the passages of both sides of a condition, since slides can be skipped on stage.
  const hasCues = slides.some(({ uncutNote = '' }) => withoutPrivateNotes(uncutNote) !== uncutNote.trimEnd())
  return hasCues ? `Vos notes privées sont dans ${output}. Pour publier sans elles : ${remedy}` : ''
}
