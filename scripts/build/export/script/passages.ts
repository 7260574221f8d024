/** Splits a slide's notes into passages, each with one click, one speaker and well-formed HTML. */
import { createMarkdownExit } from 'markdown-exit'
import { escapePlaceholders } from '../../../../core/notes/notes.ts'
import { asSectionText } from '../../reading/slide-html.ts'

export interface Passage {
  /** The number of clicks made before it is said. */
  click: number
  /** 0 for `[A]`, 1 for `[B]`; undefined until the notes name a speaker. */
  voice?: number
  isPrivate: boolean
  html: string
}

interface OpenElement {
  name: string
  tag: string
  /** The last passage in which its tag was written. */
  writtenIn?: Passage
}

const MARK = String.raw`\[(?:[AB]|click(?::\d+)?|\/?priv[ée])\]`
const MARK_OR_TAG = new RegExp(String.raw`(${MARK}|<!--[\s\S]*?-->|<[^>]+>)`, 'i')
/** Markdown would read `[A](rires)` as a link, and `[A]: Bonjour` as the definition of one. */
const MARK_AS_LINK = new RegExp(String.raw`(${MARK})(?=[(:])`, 'gi')
/** A speaker's letter is a capital, whereas the other marks may be written in any case. */
const NOT_A_MARK = /^\[[ab]\]$/
const VOID_TAG = /^<(?:br|hr|img)\b|\/>$/

const markdown = createMarkdownExit({ html: true })
// A numbered list that is split between passages keeps its numbers.
markdown.renderer.rules.list_item_open = (tokens, index) =>
  tokens[index].info ? `<li value="${tokens[index].info}">` : '<li>'

/**
 * The notes are rendered before they are split, because a mark may be inside a list or an emphasis. A tag is written
 * only when text follows it, so `- [click] …` leaves no empty bullet in the previous passage.
 */
export function passagesOf(note: string): Passage[] {
  const source = escapePlaceholders(note.normalize()).replaceAll(MARK_AS_LINK, '$1 ')
  const passages: Passage[] = [{ click: 0, isPrivate: false, html: '' }]
  const openElements: OpenElement[] = []

  function write(content: string): void {
    const passage = passages.at(-1)!
    for (const element of openElements.filter(({ writtenIn }) => writtenIn !== passage)) {
      // An item that began in an earlier passage already has its bullet.
      passage.html += element.name === 'li' && element.writtenIn ? '<li class="continued">' : element.tag
      element.writtenIn = passage
    }
    passage.html += content
  }

  function writeEndTags(elements: OpenElement[]): void {
    const passage = passages.at(-1)!
    for (const { name, writtenIn } of elements.toReversed()) if (writtenIn === passage) passage.html += `</${name}>`
  }

  function readTag(tag: string): void {
    const name = /^<\/?(\w+)/.exec(tag)?.[1]
    if (name === undefined) return
    if (tag.startsWith('</')) {
      const index = openElements.findLastIndex(element => element.name === name)
      if (index >= 0) writeEndTags(openElements.splice(index))
    } else if (VOID_TAG.test(tag)) {
      if (passages.at(-1)!.html !== '') write(tag)
    } else {
      openElements.push({ name, tag })
      // Without its empty cells, a row would lose its columns.
      if (name === 'td' || name === 'th') write('')
    }
  }

  // `split` puts the marks and tags at the odd indexes.
  for (const [index, token] of asSectionText(markdown.render(source)).split(MARK_OR_TAG).entries()) {
    const passage = passages.at(-1)!
    if (index % 2 === 0 || NOT_A_MARK.test(token)) {
      if (token.trim() !== '') write(token)
      else if (passage.html !== '') passage.html += token
    } else if (token.startsWith('<')) {
      readTag(token)
    } else {
      const next = { ...passage, ...changeAt(token, passage), html: '' }
      if (next.click === passage.click && next.voice === passage.voice && next.isPrivate === passage.isPrivate) continue
      writeEndTags(openElements)
      passages.push(next)
    }
  }
  writeEndTags(openElements)
  return passages.filter(({ html }) => html !== '').map(passage => ({ ...passage, html: passage.html.trim() }))
}

function changeAt(mark: string, { click }: Passage): Partial<Passage> {
  if (mark === '[A]' || mark === '[B]') return { voice: mark === '[A]' ? 0 : 1 }
  if (/^\[click/i.test(mark)) return { click: click + Number(/\d+/.exec(mark)?.[0] ?? 1) }
  return { isPrivate: !mark.startsWith('[/') }
}
