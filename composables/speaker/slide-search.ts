/** The slide search of the G key. It is not fuzzy: during a talk, no match is better than the wrong slide. */

interface Slide {
  readonly no: number
  readonly meta: { readonly slide: { readonly title?: string; readonly frontmatter: Record<string, unknown> } }
}

/**
 * The slides in which every word of the query starts a word of the title, question, alias or chapter title, best
 * match first. Case, accents and punctuation are ignored. A bare number is a slide number.
 */
export function searchSlides<S extends Slide>(slides: readonly S[], query: string): S[] {
  const terms = splitWords(query)
  if (terms.length === 0) return []
  if (/^\d+$/.test(terms.join(' '))) return slides.filter(({ no }) => no === Number(terms[0]))
  return slides
    .map(slide => ({ slide, score: scoreSlide(slide, terms) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ slide }) => slide)
}

export function plainTitle({ no, meta }: Slide): string {
  return String(meta.slide.title ?? `Diapositive ${no}`).replace(/<\/?[a-z][^>]*>|[*`]/gi, '')
}

/** 4: the query is a whole field. 3: a phrase of one field. 2: whole words. 1: prefixes. 0: no match. */
function scoreSlide(slide: Slide, terms: readonly string[]): number {
  const { question, routeAlias, chapterTitle } = slide.meta.slide.frontmatter
  const fields = [plainTitle(slide), question, routeAlias, chapterTitle].map(field => splitWords(String(field ?? '')))
  const words = fields.flat()
  const phrase = terms.join(' ')
  if (fields.some(field => field.join(' ') === phrase)) return 4
  if (fields.some(field => ` ${field.join(' ')} `.includes(` ${phrase} `))) return 3
  if (terms.every(term => words.includes(term))) return 2
  return terms.every(term => words.some(word => word.startsWith(term))) ? 1 : 0
}

function splitWords(text: string): string[] {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('œ', 'oe').replaceAll('æ', 'ae')
  return plain.match(/[\p{L}\p{N}]+/gu) ?? []
}
