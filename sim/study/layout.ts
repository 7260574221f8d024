/**
 * Quorum and availability formulas for members spread over sites. Quorum is a majority of all configured members,
 * including those that are down (Raft paper §5.2; etcd FAQ, “What is failure tolerance?”).
 *
 * Only whole sites fail, independently. A link cut counts as the loss of the smaller side.
 */
import { majorityOf } from '../raft/quorum.ts'

/** Number of members on sites A, B, C… */
export type Layout = readonly number[]

export const MINUTES_PER_YEAR = 365 * 24 * 60

/** Such as "2/2/1". */
export const nameOf = (layout: Layout): string => layout.join('/')

export const memberCountOf = (layout: Layout): number => layout.reduce((a, b) => a + b, 0)

/** `present` members are up and connected, out of the `configured` ones. A quorum takes `needed` votes. */
export interface VoteCount {
  readonly present: number
  readonly needed: number
  readonly configured: number
  readonly hasQuorum: boolean
}

export function countVotes(configured: number, present: number): VoteCount {
  const needed = configured === 0 ? 0 : majorityOf(configured)
  return { present, needed, configured, hasQuorum: configured > 0 && present >= needed }
}

export function votesWithout(layout: Layout, lost: readonly number[]): VoteCount {
  return countVotes(memberCountOf(layout), memberCountOf(layout.filter((_, site) => !lost.includes(site))))
}

export function availabilityOf(layout: Layout, siteAvailability: number): number {
  let total = 0
  for (let lostMask = 0; lostMask < 1 << layout.length; lostMask++) {
    const lost = sitesInMask(lostMask, layout.length)
    if (!votesWithout(layout, lost).hasQuorum) continue
    let probability = 1
    for (let index = 0; index < layout.length; index++)
      probability *= lost.includes(index) ? 1 - siteAvailability : siteAvailability
    total += probability
  }
  return total
}

export function sitesInMask(lostMask: number, siteCount: number): readonly number[] {
  return Array.from({ length: siteCount }, (_, index) => index).filter(index => ((lostMask >> index) & 1) === 1)
}
