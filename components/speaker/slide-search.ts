/** The slide search of the G key and the replay player. It is not fuzzy: no match beats the wrong slide. */
import { plainTitle, type SlideInfo } from '../../composables/place.ts'

/**
 * The slides in which every word of the query starts a word of the title, question, alias or chapter title, best
 * match first. Case, accents and punctuation are ignored. A bare number is a slide number.
 *
 * @param textOf more text to search, whose matches come last
 */
export function searchSlides<S extends SlideInfo>(slides: readonly S[], query: string, textOf = (_: S) => ''): S[] {
  const terms = splitWords(query)
  if (terms.length === 0) return []
  if (/^\d+$/.test(terms.join(' '))) return slides.filter(({ no }) => no === Number(terms[0]))
  return slides
    .map(slide => ({ slide, score: scoreSlide(slide, terms, textOf(slide)) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ slide }) => slide)
}

/** Whether every word of the query starts a word of the text. */
export function hasWords(text: string, query: string): boolean {
  const words = splitWords(text)
  return splitWords(query).every(term => words.some(word => word.startsWith(term)))
}

/** 5: the query is a whole field. 4: a phrase of one field. 3: whole words. 2: prefixes. 1: in `text`. 0: no match. */
function scoreSlide(slide: SlideInfo, terms: readonly string[], text: string): number {
  const { question, routeAlias } = slide.meta.slide.frontmatter
  const fields = [plainTitle(slide), question, routeAlias].map(field => splitWords(String(field ?? '')))
  const words = fields.flat()
  const phrase = terms.join(' ')
  if (fields.some(field => field.join(' ') === phrase)) return 5
  if (fields.some(field => ` ${field.join(' ')} `.includes(` ${phrase} `))) return 4
  if (terms.every(term => words.includes(term))) return 3
  const startWords = (among: readonly string[]) => terms.every(term => among.some(word => word.startsWith(term)))
  return startWords(words) ? 2 : Number(startWords([...words, ...splitWords(text)]))
}

function splitWords(text: string): string[] {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('œ', 'oe').replaceAll('æ', 'ae')
  return plain.match(/[\p{L}\p{N}]+/gu) ?? []
}
