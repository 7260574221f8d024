/** The written version of a slide: the Markdown between a `::texte::` line and the notes. */
import { withoutPrivateNotes } from '../../../core/notes/notes.ts'

const FENCED_CODE = /^[ \t]*(`{3,}|~{3,})[\s\S]*?^[ \t]*\1/gm
const MARKER = /^::[ \t]*texte[ \t]*::[ \t]*$/gim

/**
 * `[image 2] Caption` on a line of its own. Without a number, it is the slide's key frame. On paper, `[image 0 2]` is
 * before and after, and `[image choix]` the outcomes of the run's choices.
 */
export const FRAME_LINE = /^\[image(?:\s+(\d+(?:\s+\d+)?|choix))?\](?![(:])[ \t]*(.*)$/gim

export interface FrameLine {
  click?: number
  /** The click to print first. */
  before?: number
  showsChoices?: boolean
  caption?: string
}

/** `[suite alias]` as the first line: the text goes on under the heading of that slide, or of the previous one. */
export const CONTINUATION_LINE = /^\[suite(?:[ \t]+([^\]\s]+))?\][ \t]*(?=\r?\n|$)/i

/** A paragraph that is wholly in italics or in parentheses. */
const STAGE_DIRECTION = /^(?:\*[^*]+\*|_[^_]+_|\([^()]+\))\.?$/

const BULLET = String.raw`^[ \t]*(?:[-*+]|\d{1,2}[.)])`
/** `- [click] …`: the bullet belongs to the text after the click, and so does a speaker's mark before it. */
const ITEM_AT_CLICK = new RegExp(String.raw`(${BULLET}[ \t]+(?:\[[AB]\][ \t]*)?)((?:\[click(?::\d+)?\][ \t]*)+)`, 'gim')
/** In a list, a new speaker does not start a paragraph. */
const SPEAKER_IN_ITEM = new RegExp(String.raw`(${BULLET}[ \t]+)\[[AB]\][ \t]*`, 'gm')
/** What remains of an item that held only a private cue or a click. */
const EMPTY_ITEM = new RegExp(String.raw`${BULLET}[ \t]*(?:\r?\n|$)`, 'gm')

/** Separates what the projector shows from the written version, which is undefined if the slide has none. */
export function splitWritten(content: string): { shown: string; written?: string } {
  const [marker] = matchOutsideCode(content, MARKER)
  if (!marker) return { shown: content }
  return {
    shown: content.slice(0, marker.index).trimEnd(),
    written: content.slice(marker.index + marker[0].length).trim(),
  }
}

/** Splits a written version into Markdown and the frames that it places. */
export function splitAtFrames(written: string): (string | FrameLine)[] {
  let end = 0
  const parts = matchOutsideCode(written, FRAME_LINE).flatMap(({ index, 0: line, 1: argument = '', 2: caption }) => {
    const before = written.slice(end, index)
    end = index + line.length
    const [click, earlier] = (argument.match(/\d+/g) ?? []).map(Number).reverse()
    return [before, { click, before: earlier, showsChoices: /choix/i.test(argument), caption: caption.trim() }]
  })
  return [...parts, written.slice(end)]
}

/** The public part of a note, as the Markdown that follows each click. A click that `[click:2]` skips has none. */
export function notesByClick(note: string): string[] {
  const [opening, ...rest] = withoutPrivateNotes(note)
    .replaceAll(ITEM_AT_CLICK, '$2\n$1')
    .replaceAll(EMPTY_ITEM, '')
    .split(/\[click(?::(\d+))?\]/i)
  const notes = [opening]
  // `rest` alternates the count of a `[click:N]` marker and the text that follows it.
  for (let i = 0; i < rest.length; i += 2) notes[notes.length - 1 + Number(rest[i] ?? 1)] = rest[i + 1]
  return Array.from(notes, text => text ?? '')
}

/** Like `notesByClick`, for a reader: one paragraph per turn, without speakers or stage directions. */
export function speechByClick(note: string): string[] {
  return notesByClick(note).map(text =>
    text
      .trimStart()
      .replaceAll(SPEAKER_IN_ITEM, '$1')
      .split(/ *\[[AB]\] *|\n\n/)
      .filter(paragraph => !STAGE_DIRECTION.test(paragraph.trim()))
      .join('\n\n'),
  )
}

function matchOutsideCode(markdown: string, pattern: RegExp): RegExpExecArray[] {
  const code = [...markdown.matchAll(FENCED_CODE)]
  return [...markdown.matchAll(pattern)].filter(
    ({ index }) => !code.some(fence => fence.index < index && index < fence.index + fence[0].length),
  )
}
