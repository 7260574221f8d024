/** The rows of the comparison tables: each architecture's measured outcomes, and the French words for them. */
import { architectures } from '../../../sim/ui/catalogue.ts'
import { MINUTE, spanText } from '../../../sim/ui/numbers.ts'

export interface Architecture {
  /** Its key in the comparison's results. */
  readonly id: string
  readonly name: string
  /** Control planes on A, B and C. A third site without any holds the storage's witness. */
  readonly voters: readonly number[]
}

export const ARCHITECTURES: readonly Architecture[] = [
  { id: 'single', name: 'Mono-CP', voters: [1, 0] },
  { id: 'threeZero', name: '3/0', voters: [3, 0] },
  { id: 'twoOne', name: '2/1', voters: [2, 1] },
  { id: 'vmFailover', name: '2/1 + bascule VM', voters: [2, 1, 0] },
  { id: 'thirdZone', name: 'Trois zones', voters: [1, 1, 1] },
  { id: 'twoClusters', name: 'Deux clusters', voters: [3, 3] },
]

/** The key of an architecture with the settings that it needs for every failure; its own if it has no such file. */
export const withConditions = (id: string) => (`${id}Conditions` in architectures.results ? `${id}Conditions` : id)

export function durationText(micros: number | null): string {
  if (micros === null) return 'sans fin'
  if (micros === 0) return 'aucun'
  return spanText(micros < 10 * MINUTE ? micros : Math.round(micros / MINUTE) * MINUTE)
}
