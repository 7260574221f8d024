/**
 * Prepares speaker notes for publication. Private notes are reminders meant only for the speakers, and `[A]` or `[B]`
 * marks who is speaking. A click mark shows where the speaker advances the slide.
 */

/**
 * Removes the text between `[privé]` and `[/privé]`, whatever their case or accent. Without a closing tag, it removes
 * the rest of the note.
 */
export function withoutPrivateNotes(note: string): string {
  return note.replace(/\[priv(?:é|e\u0301?)\][\s\S]*?(?:\[\/priv(?:é|e\u0301?)\]|$)/gi, '').trimEnd()
}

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
const CODE = String.raw`^[ \t]*(\`{3,}|~{3,})[\s\S]*?^[ \t]*\1|(\`+)[^\n]+?\2|\n\n(?:(?: {4}|\t).*\n?)+`
/** An allowed tag, or a link such as `<https://etcd.io>` or `<nom@example.org>`. */
const MARKUP = String.raw`<\/?(?:${NOTE_TAGS.replaceAll(' ', '|')})[\s/>]|<(?:https?:|mailto:|[\w.+-]+@)[^\s<>]+>`
const ANGLE_BRACKET = new RegExp(String.raw`${CODE}|${MARKUP}|\\?<`, 'gm')

/** Escapes placeholders such as `<ID>` in a Markdown note, which a browser would read as an element and hide. */
export function escapePlaceholders(note: string): string {
  return note.replaceAll(ANGLE_BRACKET, match => (match === '<' ? '&lt;' : match))
}

/**
 * The spoken text: no click marks, no private notes.
 *
 * @param html notes as Slidev renders them, from this deck's own Markdown
 */
export function spokenHtml(html: string): string {
  return (
    withoutPrivateNotes(html.replace(/<span class="slidev-note-click-mark"[^>]*><\/span>/g, ''))
      // Removing a private note can leave an empty paragraph.
      .replace(/<p>\s*(?:<br\s*\/?>)?\s*<\/p>/g, '')
  )
}

const CLICK_MARK = /<span class="slidev-note-click-mark"[^>]*data-clicks="(\d+)"[^>]*><\/span>/
const SPEAKER_MARK = /\[[AB]\]/g
/** The tags and spaces before the first word. */
const LEADING_MARKUP = /^(?:<[^>]+>|\s)*/

/**
 * Splits notes at their click marks and removes private notes. The parts are printed separately, so each repeats the
 * current speaker's label.
 *
 * @param html notes as Slidev renders them
 * @returns `clickCount + 1` HTML strings, empty for a click without notes
 */
export function splitNotesByClick(html: string, clickCount: number): string[] {
  const htmlByClick = Array.from({ length: clickCount + 1 }, () => '')
  // Alternates text and the number of the click that follows it.
  const pieces = withoutPrivateNotes(html).split(CLICK_MARK)
  let openTags: string[] = []
  let currentSpeaker = ''
  for (let i = 0; i < pieces.length; i += 2) {
    const text = openTags.join('') + pieces[i]
    openTags = unclosedTags(text)
    const balancedHtml = spokenHtml(
      text +
        openTags
          .map(tag => `</${tagNameOf(tag)}>`)
          .reverse()
          .join(''),
    )
    const click = i === 0 ? 0 : Math.min(Number(pieces[i - 1]), clickCount)
    if (balancedHtml.replace(/<[^>]+>/g, '').trim() === '') continue
    const startsWithSpeaker =
      balancedHtml.slice(LEADING_MARKUP.exec(balancedHtml)?.[0].length).search(SPEAKER_MARK) === 0
    htmlByClick[click] +=
      startsWithSpeaker || currentSpeaker === ''
        ? balancedHtml
        : balancedHtml.replace(LEADING_MARKUP, start => `${start}${currentSpeaker} `)
    currentSpeaker = balancedHtml.match(SPEAKER_MARK)?.at(-1) ?? currentSpeaker
  }
  return htmlByClick
}

const tagNameOf = (tag: string): string => /\w+/.exec(tag)?.[0] ?? ''

function unclosedTags(html: string): string[] {
  const openTags: string[] = []
  for (const [tag] of html.matchAll(/<[^>]+>/g)) {
    if (tag.startsWith('</')) openTags.pop()
    else if (!/^<(?:br|hr|img)\b|\/>$/.test(tag)) openTags.push(tag)
  }
  return openTags
}
