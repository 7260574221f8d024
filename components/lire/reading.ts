/** Anchors, search and reading time of the talk's article version (`/lire`). */
import reading, { type Section } from 'virtual:deck-reading'
import { aliasOfReleasedSlide } from '../../composables/released-slides.ts'
import { textOf } from './markup.ts'
import { normalizeForSearch } from './normalize.ts'

export const { article, glossary } = reading
export const sections = article.chapters.flatMap(chapter => chapter.sections)

export const anchorOf = ({ aliases }: Section): string => `diapositive-${aliases[0]}`

/** The element id for a URL anchor. Numeric anchors use the slide numbers of the first release. */
export function resolveAnchor(anchor: string): string {
  // The term has been removed from the glossary.
  if (anchor.startsWith('terme-') && !glossary.some(({ terms }) => terms.some(({ id }) => id === anchor)))
    return 'glossaire'
  const name = /^diapositive-(.+)$/.exec(anchor)?.[1] ?? ''
  const section = sections.find(({ aliases }) => aliases.includes(aliasOfReleasedSlide(Number(name)) ?? name))
  return section ? anchorOf(section) : anchor
}

function blockText(block: Section['blocks'][number]): string {
  if (block.kind === 'frame') return textOf(block.captionHtml)
  if (block.kind === 'text') return textOf(block.html)
  return block.kind === 'code' ? block.code : ''
}

const searchTexts = new Map(
  sections.map(section => [
    section,
    section.role === 'omitted' ? '' : normalizeForSearch([section.title, ...section.blocks.map(blockText)].join('\n')),
  ]),
)

/** An unhurried reading speed. */
const WORDS_PER_MINUTE = 200

export function readingMinutesOf(unread: readonly Section[]): number {
  const wordCount = unread.reduce((sum, section) => sum + searchTexts.get(section)!.split(/\s+/).length, 0)
  return Math.ceil(wordCount / WORDS_PER_MINUTE)
}

/** Whether a section contains every search term, in any order. */
export function matchesQuery(section: Section, searchTerms: readonly string[]): boolean {
  return searchTerms.every(word => searchTexts.get(section)!.includes(word))
}
