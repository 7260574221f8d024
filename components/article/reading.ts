/** Anchors and reading time of the talk's article version (`/lire`). */
import reading, { type Section } from 'virtual:deck-reading'
import { aliasOfReleasedSlide } from '../../core/released-slides.ts'
import { OTHER_ANCHOR } from '../../core/article/markup.ts'
import { mainSectionsOf, readingMinutesOf, wordCountOf } from '../../core/article/reading-time.ts'

export const { article, glossary: terms } = reading
export const sections = article.chapters.flatMap(chapter => chapter.sections)
export const mainSections = mainSectionsOf(article)
/** What the booklet leaves out. */
export const screenOnlySections = article.chapters.flatMap(chapter => (chapter.isScreenOnly ? chapter.sections : []))
export const firstFrame = sections.flatMap(({ blocks }) => blocks).find(({ kind }) => kind === 'frame')

/** The place of a slide's section in the text, from 1. Infinity for what is not a slide. */
export const positionOf = (slideNo: number): number => sections.findIndex(({ no }) => no === slideNo) + 1 || Infinity

export const anchorOf = ({ aliases }: Section): string => `diapositive-${aliases[0]}`

/** The element id for a URL anchor. Numeric anchors use the slide numbers of the first release. */
export function resolveAnchor(anchor: string): string {
  // The term has been removed from the glossary.
  if (anchor.startsWith('terme-') && !terms.some(({ id }) => id === anchor)) return 'glossaire'
  if (OTHER_ANCHOR.test(anchor)) return anchor
  const name = anchor.replace(/^diapositive-/, '')
  const section = sections.find(({ aliases }) => aliases.includes(aliasOfReleasedSlide(Number(name)) ?? name))
  return section ? anchorOf(section) : anchor
}

/** Of the main text, from the section of this slide to its end. `share` is between 0 and 1. */
export function remainingFrom(slideNo: number): { minutes: number; share: number } {
  const rest = mainSections.slice(positionOf(slideNo) - 1)
  return { minutes: readingMinutesOf(rest), share: wordCountOf(rest) / wordCountOf(mainSections) }
}
