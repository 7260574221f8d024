/** Searches the talk's text, the summary and the glossary. */
import type { Section } from 'virtual:deck-reading'
import { textOf } from '../../core/article/markup.ts'
import { findMatches, normalizeForSearch, spansOf } from '../../core/article/normalize.ts'
import { blockText } from '../../core/article/reading-time.ts'
import { anchorOf, sections, terms } from './reading.ts'
import { sectionAnchorOf, summarySheets } from './summary/parts.ts'

export interface SearchResult {
  /** The anchor to go to. */
  readonly id: string
  readonly title: string
  /** Plain text: a whole definition, or the words around the first match. */
  readonly excerpt: string
}

const EXCERPT_LENGTH = 130
const LENGTH_BEFORE_MATCH = 40

/** The entries that hold every search term, in any order. Definitions come first, then matching headings. */
export function search(searchTerms: readonly string[]): SearchResult[] {
  if (searchTerms.length === 0) return []
  const matches = (text: string) => {
    const normalized = normalizeForSearch(text)
    return searchTerms.every(word => spansOf(word, normalized).length > 0)
  }
  const definitions = terms
    .filter(({ term, english }) => matches(`${term} ${english}`))
    .map(({ id, term, english, definition }) => ({
      id,
      title: `Glossaire · ${term}${matches(term) ? '' : ` (${english})`}`,
      excerpt: textOf(definition),
    }))
  const passages = [
    ...sections
      .filter(({ role }) => role !== 'omitted')
      .map(section => ({ id: anchorOf(section), title: section.title, blocks: section.blocks })),
    ...summarySheets.flatMap(({ page, label }) =>
      page.map(({ titleHtml, blocks }, i) => ({
        id: sectionAnchorOf(page, i),
        title: titleHtml ? `${label} · ${textOf(titleHtml)}` : label,
        blocks,
      })),
    ),
  ].flatMap(({ id, title, blocks }) => {
    const text = blocks.map(blockText).join(' ')
    if (!matches(`${title} ${text}`)) return []
    const heading = [title, ...blocks.flatMap(subheadingsOf)].find(matches)
    return [{ id, title: heading ?? title, excerpt: excerptOf(text, searchTerms), isInHeading: heading !== undefined }]
  })
  return [...definitions, ...passages.sort((a, b) => Number(b.isInHeading) - Number(a.isInHeading))]
}

const subheadingsOf = (block: Section['blocks'][number]): string[] =>
  block.kind === 'text' && block.html.startsWith('<h4>') ? [blockText(block).trim()] : []

function excerptOf(text: string, searchTerms: readonly string[]): string {
  const matchAt = findMatches(text, searchTerms)[0]?.from ?? 0
  const from = matchAt > LENGTH_BEFORE_MATCH ? text.lastIndexOf(' ', matchAt - LENGTH_BEFORE_MATCH) + 1 : 0
  const to = text.indexOf(' ', from + EXCERPT_LENGTH)
  return `${from > 0 ? '… ' : ''}${to < 0 ? text.slice(from) : `${text.slice(from, to)}…`}`
}
