/** Turns the sources of a section into numbered notes. */
import type { Section } from 'virtual:deck-reading'
import { upperFirst } from 'es-toolkit/string'
import { escapeHtml } from '../../../core/html.ts'

type Block = Section['blocks'][number]

const SOURCE_PARAGRAPH = /^<p>Sources?\s*:\s*(.*)<\/p>\s*$/s
/** The end of a block's last paragraph or list item. */
const END_OF_TEXT = /(?=<\/(?:p|li)>(?:\s*<\/\w+>)*\s*$)/

/**
 * Replaces each `Sources : …` paragraph by a call to its note, at the end of the text before it. Equal notes share a
 * number.
 *
 * @param shortSource the slide's `source:`, which serves if there is no such paragraph
 * @param notes the notes so far; updated by this call
 */
export function withSourceCalls(blocks: readonly Block[], shortSource: string, notes: string[]): Block[] {
  const result: Block[] = []
  const addCall = (html: string): void => {
    if (html === '') return
    const note = html.replace(/^\p{Ll}+(?=[\s,.]|$)/u, capitalize)
    if (!notes.includes(note)) notes.push(note)
    const no = notes.indexOf(note) + 1
    const call = `<sup><a class="source-call" href="#source-${no}" aria-label="Source ${no}">${no}</a></sup>`
    const index = result.findLastIndex(canEndWithCall)
    const block = result[index]
    if (block?.kind === 'text') result[index] = { ...block, html: block.html.replace(END_OF_TEXT, call) }
    else result.push({ kind: 'text', html: `<p>Source${call}</p>` })
  }
  for (const block of blocks) {
    const note = noteOf(block)
    if (note === undefined) result.push(block)
    else addCall(note)
  }
  if (blocks.length > 0 && blocks.every(block => noteOf(block) === undefined))
    addCall(escapeHtml(withFullStop(shortSource)))
  return result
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
