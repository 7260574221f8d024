/**
 * Answers the quiz that viewers bet on: does a layout of control planes keep its quorum whichever site is lost?
 */
import { votesWithout } from '../../sim/study/layout.ts'
import { SITES, type Site } from '../board.ts'

export const LAYOUT_ANSWERS = ['Oui', 'Non', 'Ça dépend du site']
const [YES, NO, DEPENDS] = LAYOUT_ANSWERS.keys()

export interface LayoutResult {
  /** Indices in `LAYOUT_ANSWERS`. If only some sites are fatal, both « Non » and « Ça dépend du site » are right. */
  readonly rightAnswers: readonly number[]
  readonly fatalSites: readonly Site[]
  readonly explanation: string
}

/** @param name control planes per site, such as "2/1" */
export function settleLayoutBet(name: string): LayoutResult {
  const layout = name.split('/').map(Number)
  const losses = layout.map((_, index) => ({ site: SITES[index], ...votesWithout(layout, [index]) }))
  const fatalSites = losses.filter(loss => !loss.hasQuorum).map(loss => loss.site)
  const outcomes = losses.map(
    ({ site, present, configured, hasQuorum }) =>
      `${hasQuorum ? 'tient' : 's’arrête'} sans ${site} (${present}\u00A0voix sur ${configured})`,
  )
  return {
    rightAnswers: fatalSites.length === 0 ? [YES] : fatalSites.length === layout.length ? [NO] : [NO, DEPENDS],
    fatalSites,
    explanation: `${name} ${outcomes.join(', ')}.`,
  }
}
