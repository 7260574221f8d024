/**
 * Finds the terms that the room hears before their explanation.
 *
 * One slide explains each term, and says so with `introduces:`. Where that slide is cut, another can explain the term
 * in a sentence that is, or that holds, a `[sans]` passage for it: « [sans ecriture] Voici son journal, la liste de ses
 * écritures. [/sans] ».
 */
import { uniqBy } from 'es-toolkit/array'
import { createTermFinder, type TermFinder } from '../../core/article/markup.ts'
import { parseFrontmatter } from '../../core/frontmatter.ts'
import { isSaidWith, noteForCut, noteForSpeakers } from '../../core/notes/conditions.ts'
import { groupPassages, parseNote, wordsOf, type Passage } from '../../core/notes/parse.ts'
import { isSoloTalk } from '../../core/speaker-names.ts'
import { sourceOfSlide, type AllSlides } from '../deck/all-slides.ts'
import type { Problem, SourceDeck } from '../deck/deck.ts'

export interface SpokenSlide {
  alias: string
  introduces: readonly string[]
  isShown: boolean
  /** For this length and these speakers, with its `[si]` and `[sans]` marks. Empty for an appendix. */
  note: string
}

export interface UnexplainedTerm<Slide> {
  term: string
  saidBy: Slide
  introducedBy: Slide
}

interface Sentence {
  text: string
  /** The aliases of its `[sans]` passages. */
  replacedAliases: string[]
  /** Said only if the room makes one choice, so that what it explains may not be heard. */
  isChoice: boolean
}

const SENTENCE = /\S.*?(?:[.?!…](?=\s)|$)/gs

/**
 * Advice about what `--cut` has left unexplained. A term that comes before its slide does so in the full talk too,
 * where speakers may use any word they like.
 */
export function checkCutTerms(deck: SourceDeck, { shown }: AllSlides, root: string, cut: number): Problem[] {
  const isSolo = isSoloTalk(deck.headmatter)
  const slides = shown.map(source => {
    const { file, line } = sourceOfSlide(source, root)
    const { routeAlias = '', introduces = [] } = parseFrontmatter(source.frontmatter)
    const kept = deck.slides.find(slide => slide.file === file && slide.line === line)
    const note = kept?.frontmatter.appendix ? '' : noteForSpeakers(noteForCut(kept?.uncutNote ?? '', cut), isSolo)
    return { file, line, alias: routeAlias, introduces, isShown: kept !== undefined, note }
  })
  const unexplained = findUnexplainedTerms(slides).filter(
    ({ saidBy, introducedBy }) => slides.indexOf(introducedBy) < slides.indexOf(saidBy),
  )
  return uniqBy(unexplained, ({ term }) => term).map(({ term, saidBy: { file, line }, introducedBy: { alias } }) => ({
    file,
    line,
    advisory: true,
    message: `« ${term} » est dit ici, mais cette version retire « ${alias} », qui l’explique : expliquez-le avant, sur une ligne [sans ${alias}] … [/sans]`,
  }))
}

/** @param slides those of the full talk, in order, whether this version shows them or not */
export function findUnexplainedTerms<Slide extends SpokenSlide>(slides: readonly Slide[]): UnexplainedTerm<Slide>[] {
  // If two slides introduce a term, the first counts.
  const slideByTerm = new Map(
    slides.toReversed().flatMap(slide => slide.introduces.map(term => [term, slide] as const)),
  )
  if (slideByTerm.size === 0) return []
  const finder = createTermFinder([...slideByTerm.keys()].map(term => ({ id: term, forms: [term] })))
  const shown = slides.filter(({ isShown }) => isShown)
  const shownAliases = new Set(shown.map(({ alias }) => alias))
  const explained = new Set<string>()
  const unexplained: UnexplainedTerm<Slide>[] = []
  for (const slide of shown) {
    for (const term of slide.introduces) explained.add(term)
    for (const { text, replacedAliases, isChoice } of sentencesOf(slide.note, shownAliases)) {
      for (const term of termsIn(text, finder).filter(each => !explained.has(each))) {
        const introducedBy = slideByTerm.get(term)!
        if (!replacedAliases.includes(introducedBy.alias)) unexplained.push({ term, saidBy: slide, introducedBy })
        else if (!isChoice) explained.add(term)
      }
    }
  }
  return unexplained
}

export function termsIn(text: string, { pattern, ids }: TermFinder): string[] {
  return [...text.matchAll(pattern)].map(([, ...groups]) => ids[groups.findIndex(group => group !== undefined)])
}

function sentencesOf(note: string, shownAliases: ReadonlySet<string>): Sentence[] {
  const said = parseNote(note).filter(passage => !passage.isPrivate && isSaidWith(passage, shownAliases))
  return groupPassages(said, (a, b) => a.choice === b.choice).flatMap(passages => {
    let text = ''
    const spans = passages.map(passage => {
      const start = text.length
      text += wordsOf(passage).replaceAll('*', '')
      return { start, end: text.length, aliases: replacedAliasesOf(passage) }
    })
    return [...text.matchAll(SENTENCE)].map(({ 0: sentence, index }) => ({
      text: sentence,
      replacedAliases: spans
        .filter(({ start, end }) => start < index + sentence.length && end > index)
        .flatMap(({ aliases }) => aliases),
      isChoice: passages[0].choice !== undefined,
    }))
  })
}

const replacedAliasesOf = ({ conditions }: Passage): string[] =>
  conditions.flatMap(condition => (condition.keyword === 'sans' ? condition.aliases : []))
