/**
 * Answers the quiz that viewers bet on: does a layout of control planes keep its quorum (`decides`) when one site is
 * lost?
 */
import { votesWithout } from '../../sim/study/layout.ts'
import { SITES } from '../board.ts'
import type { Site } from '../board.ts'

export const LAYOUT_ANSWERS = ['Oui', 'Non', 'Ça dépend du site']

export interface LayoutResult {
  /** Index in `LAYOUT_ANSWERS`. */
  readonly answer: number
  /** The sites whose loss stops the cluster. */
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
    answer: fatalSites.length === 0 ? 0 : fatalSites.length === layout.length ? 1 : 2,
    fatalSites,
    explanation: `${name} ${outcomes.join(', ')}.`,
  }
}
