/** Turns the sources and the footnotes of a section into numbered notes. */
import type { Section } from 'virtual:deck-reading'
import { upperFirst } from 'es-toolkit/string'
import { escapeHtml } from '../../../core/html.ts'
import { FOOTNOTE } from './footnotes.ts'

type Block = Section['blocks'][number]

const SOURCE_PARAGRAPH = /^<p>Sources?\s*:\s*(.*)<\/p>\s*$/s
/** The end of a block's last paragraph or list item. */
const END_OF_TEXT = /(?=<\/(?:p|li)>(?:\s*<\/\w+>)*\s*$)/
const BETWEEN_CALLS = /(?<=\d<\/a>)<\/sup><sup>(?=<a class="source-call")/g

/**
 * Replaces each footnote by a call to its note, and each `Sources : …` paragraph by one at the end of the text before
 * it. Equal notes share a number.
 *
 * @param shortSource the slide's `source:`, which serves if there is no such paragraph
 * @param notes the notes so far; updated by this call
 */
export function withSourceCalls(blocks: readonly Block[], shortSource: string, notes: string[]): Block[] {
  const result: Block[] = []
  const addCall = (html: string): void => {
    if (html === '') return
    const call = callOf(html.replace(/^\p{Ll}+(?=[\s,.]|$)/u, capitalize), notes)
    const index = result.findLastIndex(canEndWithCall)
    const block = result[index]
    if (block?.kind === 'text') result[index] = { ...block, html: block.html.replace(END_OF_TEXT, call) }
    else result.push({ kind: 'text', html: `<p>Source${call}</p>` })
  }
  const withCalls = (html: string) => html.replaceAll(FOOTNOTE, (_, note: string) => note && callOf(note, notes))
  for (const block of blocks) {
    const note = noteOf(block)
    if (note === undefined) result.push(mapHtmlAndCaptions(block, withCalls))
    else addCall(note.replaceAll(FOOTNOTE, ' ($1)'))
  }
  if (blocks.length > 0 && blocks.every(block => noteOf(block) === undefined))
    addCall(escapeHtml(withFullStop(shortSource)))
  // Side by side, the calls 1 and 2 would read as 12.
  return result.map(block => mapHtmlAndCaptions(block, html => html.replaceAll(BETWEEN_CALLS, ',&nbsp;')))
}

/** Adds the note to `notes`, unless it is there. */
function callOf(note: string, notes: string[]): string {
  if (!notes.includes(note)) notes.push(note)
  const no = notes.indexOf(note) + 1
  return `<sup><a class="source-call" href="#source-${no}" aria-label="Source ${no}">${no}</a></sup>`
}

export function mapHtmlAndCaptions(block: Block, transform: (html: string) => string): Block {
  if (block.kind === 'text') return { ...block, html: transform(block.html) }
  if (block.kind !== 'frame') return block
  const panels = block.panels.map(panel => ({ ...panel, captionHtml: transform(panel.captionHtml) }))
  return { ...block, captionHtml: transform(block.captionHtml), panels }
}

const noteOf = (block: Block) => (block.kind === 'text' ? SOURCE_PARAGRAPH.exec(block.html)?.[1] : undefined)

const withFullStop = (text: string): string => text.trim().replace(/[^.!?…]$/, '$&.')

/** A gold box is the speakers' own advice, and what is only on screen would leave a printed note without its call. */
const canEndWithCall = (block: Block): boolean =>
  block.kind === 'text' &&
  END_OF_TEXT.test(block.html) &&
  !/^<(?:blockquote|p class="[^"]*screen-only)/.test(block.html)

/** These names keep their lower case at the start of a sentence. */
const capitalize = (word: string): string => (/^(?:etcd|kube\w+|keepalived)$/.test(word) ? word : upperFirst(word))
