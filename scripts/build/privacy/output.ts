/** The last check of a public build: searches its files for the text of each cue that was removed. */
import { isNoteTag } from '../../../core/notes/markdown.ts'
import { groupPassages, parseNote } from '../../../core/notes/parse.ts'
import { withoutPrivateNotes } from '../../../core/notes/private-cues.ts'
import { sourceOfSlide, type AllSlides } from '../../editorial/all-slides.ts'
import { placeOf } from '../../editorial/source-lines.ts'
import type { Problem } from '../deck.ts'
import { fillMarkdown } from '../scenarios/slide-durations.ts'

/** Anything shorter, such as « Respirer », could be in the site by chance. */
const MIN_LETTERS = { cue: 16, line: 40 }

/** @param files the text of each file, by its name */
export function findPublishedCues({ shown }: AllSlides, files: ReadonlyMap<string, string>, root: string): Problem[] {
  const outputs = [...files].map(([name, text]) => ({ name, letters: lettersOf(text) }))
  const publicLetters = lettersOf(shown.map(({ raw }) => withoutPrivateNotes(raw)).join(''))
  return shown.flatMap(slide =>
    cuesOf(slide.note ?? '').flatMap(cue => {
      // One line of a longer cue may quote the talk.
      const isOwnLine = (line: string) =>
        lettersOf(line).length >= MIN_LETTERS.line && !publicLetters.includes(lettersOf(line))
      const texts = [cue, ...cue.split('\n').filter(isOwnLine)].flatMap(text => [text, fillMarkdown(text, root)])
      const sought = [...new Set(texts.map(lettersOf))].filter(({ length }) => length >= MIN_LETTERS.cue)
      const output = outputs.find(({ letters }) => sought.some(each => letters.includes(each)))
      if (!output) return []
      return {
        ...placeOf(sourceOfSlide(slide, root), slide.raw.lastIndexOf(cue.split('\n')[0])),
        message: `le texte de cette note privée serait publié dans ${output.name} : supprimez sa copie ou, s’il n’a rien de privé, reformulez la note`,
        fatal: true,
      }
    }),
  )
}

/** A mark inside a cue starts a new line. */
function cuesOf(note: string): string[] {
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
