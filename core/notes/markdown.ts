/** Reads the Markdown of speaker notes, apart from its marks. */
import { FENCED_CODE, INLINE_CODE } from '../markdown-code.ts'
import { withoutPrivateNotes } from './private-cues.ts'

/** A list item, possibly after the marks of a click or a speaker. */
const LIST_ITEM = /^\s*(?:\[[^\]]*\]\s*)*(?:[-*+•]|\d+[.)])\s/

/** Whether most of a note's text is in lists. Such a note is a reminder: its length says nothing of the speech's. */
export function isBulletNote(note: string): boolean {
  let [listedLetters, otherLetters] = [0, 0]
  for (const paragraph of withoutPrivateNotes(note).split(/\n\s*\n/)) {
    // The lines that follow an item continue it.
    let isInList = false
    for (const line of paragraph.split('\n')) {
      isInList ||= LIST_ITEM.test(line)
      const letters = line.replaceAll(/\[[^\]]*\]|\P{L}/gu, '').length
      if (isInList) listedLetters += letters
      else otherLetters += letters
    }
  }
  return listedLetters > otherLetters
}

/** The HTML that makes sense in a note. `<node>` or `<source>` is more likely a placeholder in a command. */
const NOTE_TAGS =
  'a abbr b big blockquote br code del details div em font h[1-6] hr i img ins kbd li mark ol p pre q rt ruby s small span strike strong sub summary sup table tbody td th thead tr u ul'
const TAG_NAME = new RegExp(`^(?:${NOTE_TAGS.replaceAll(' ', '|')})$`)
export const NOTE_CODE = String.raw`${FENCED_CODE}|${INLINE_CODE}|\n\n(?:(?: {4}|\t).*\n?)+`
/** An allowed tag, or a link such as `<https://etcd.io>` or `<nom@example.org>`. */
const MARKUP = String.raw`<\/?(?:${NOTE_TAGS.replaceAll(' ', '|')})[\s/>]|<(?:https?:|mailto:|[\w.+-]+@)[^\s<>]+>`
/** Starts an import of code, unless its last bracket opens a tag. */
const IMPORT_MARK = String.raw`<<<(?![\w/!?].*>)`
const ANGLE_BRACKET = new RegExp(String.raw`${NOTE_CODE}|${MARKUP}|${IMPORT_MARK}|\\?<`, 'gm')

export const isNoteTag = (name: string): boolean => TAG_NAME.test(name)

/** Escapes placeholders such as `<ID>` in a Markdown note, which a browser would read as an element and hide. */
export function escapePlaceholders(note: string): string {
  return note.replaceAll(ANGLE_BRACKET, match => (match === '<' ? '&lt;' : match))
}
