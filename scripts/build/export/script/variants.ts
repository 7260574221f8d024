/** The clicks whose words change when « Raccourcir » skips slides. */
import { isSaidWith } from '../../../../core/notes/conditions.ts'
import { groupPassages, type Condition } from '../../../../core/notes/parse.ts'
import { withDependants, type TimedSlide } from '../../../../core/speaker/cut.ts'
import { passagesOf, type Passage } from './passages.ts'

export interface ShownSlide extends TimedSlide {
  no: number
  isSkippable: boolean
}

/** A condition of the notes that holds or not, depending on what is skipped during the talk. */
export interface SkipCondition {
  /** `si` needs one of the slides to be shown, and `sans` needs all of them to be skipped. */
  keyword: 'si' | 'sans'
  slideNos: number[]
}

/** Everything that one click may say, in order. */
export interface Variant {
  click: number
  passages: (Passage & { saidIf: SkipCondition[] })[]
}

/** @param slide the one that has these notes, among `slides` */
export function variantsOf(note: string, slide: ShownSlide, slides: readonly ShownSlide[]): Variant[] {
  const shownAliases = new Set(slides.map(({ alias }) => alias))
  const asSkipCondition = (condition: Condition) => skipConditionOf(condition, slide, slides)
  const passages = passagesOf(note).flatMap(passage => {
    const settled = passage.conditions.filter(condition => !asSkipCondition(condition))
    const saidIf = passage.conditions.flatMap(condition => asSkipCondition(condition) ?? [])
    const isPossible = isSaidWith({ conditions: settled }, shownAliases)
    // The planned speech already has the cues that hold in every case.
    return isPossible && (saidIf.length > 0 || !passage.isPrivate) ? { ...passage, saidIf } : []
  })
  return groupPassages(passages, (a, b) => a.click === b.click)
    .filter(group => group.some(({ saidIf }) => saidIf.length > 0))
    .map(group => ({ click: group[0].click, passages: group }))
}

/** Undefined unless every slide that the condition names can be skipped while `slide` stays. */
function skipConditionOf(
  condition: Condition,
  slide: ShownSlide,
  slides: readonly ShownSlide[],
): SkipCondition | undefined {
  if (!('aliases' in condition)) return undefined
  const named = slides.filter(({ alias }) => condition.aliases.includes(alias))
  const canBeSkipped = named.length > 0 && named.every(({ isSkippable }) => isSkippable)
  if (!canBeSkipped || withDependants(named, slides).includes(slide)) return undefined
  return { keyword: condition.keyword, slideNos: named.map(({ no }) => no) }
}
