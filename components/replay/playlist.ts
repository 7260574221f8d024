/**
 * Builds the playlist of the self-guided talk: each slide's chapter, and the spoken text and duration of each click.
 */
import type { SlideRoute } from '../../composables/slidev.ts'
import { noteForChoice } from '../../core/notes/choices.ts'
import { noteForSlides } from '../../core/notes/conditions.ts'
import type { Chapter } from '../../core/chapters.ts'
import { parseNote, wordsOf } from '../../core/notes/parse.ts'
import { SHORT_MINUTES, splitSteps, type Step } from '../../core/notes/steps.ts'
import { slidesCutFrom } from '../../core/speaker/cut.ts'
import { planOf } from '../speaker/plan.ts'

export interface ReplaySlide {
  readonly no: number
  readonly alias: string
  readonly chapter: Chapter
  readonly isInShortVersion: boolean
  /** One per click, from click 0. */
  readonly steps: readonly Step[]
}

/**
 * @param isShort whether the speech is that of the short version
 * @param choice the choice that the visitor is playing; otherwise the speech is that of the default one
 */
export function buildPlaylist(routes: readonly SlideRoute[], isShort = false, choice = ''): ReplaySlide[] {
  const plan = planOf(routes)
  const cutSlides = slidesCutFrom(plan, SHORT_MINUTES)
  const shownAliases = new Set(plan.filter(slide => !isShort || !cutSlides.includes(slide)).map(({ alias }) => alias))
  return plan.map((slide, index) => {
    const { frontmatter, noteHTML } = routes[index].meta.slide
    const notes = noteForChoice(noteHTML ?? '', choice || frontmatter.defaultChoice)
    return {
      no: slide.no,
      alias: slide.alias,
      chapter: slide.chapter,
      isInShortVersion: !cutSlides.includes(slide),
      steps: splitSteps(noteForSlides(notes, shownAliases), frontmatter),
    }
  })
}

/** Duration of these slides from the start of a click of slide `no`; by default, all of it. */
export function secondsFrom(slides: readonly ReplaySlide[], no = 0, click = 0): number {
  return slides
    .flatMap(slide => (slide.no < no ? [] : slide.steps.slice(slide.no === no ? click : 0)))
    .reduce((sum, step) => sum + step.seconds, 0)
}

/** The closest slide after (1) or before (-1) slide `no`, which need not be in the list. */
export function neighbourOf(slides: readonly ReplaySlide[], no: number, direction: number): ReplaySlide | undefined {
  return direction > 0 ? slides.find(slide => slide.no > no) : slides.findLast(slide => slide.no < no)
}

export function spokenText(html: string): string {
  const { body } = new DOMParser().parseFromString(parseNote(html).map(wordsOf).join(''), 'text/html')
  return (body.textContent ?? '').trim()
}
