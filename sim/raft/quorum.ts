/**
 * Quorum arithmetic (etcd's quorum/majority.go and joint.go): pure functions of what each voter
 * reported. A joint configuration decides when both of its halves do; an empty half agrees with
 * everything, so that it behaves like the other one alone.
 */

/** Votes needed among `voterCount` members, whether or not they are reachable: ⌊N/2⌋ + 1. */
export function majorityOf(voterCount: number): number {
  return (voterCount >> 1) + 1
}

/** Scratch array, reused because `committedIndex` may run for every append response. */
const sorted: number[] = []

/**
 * The highest index that a majority has reached, given each voter's match index (0 if unknown). With no voters it is ∞,
 * so that the other half of a joint configuration decides.
 */
export function committedIndex(matches: readonly number[]): number {
  const n = matches.length
  if (n === 0) return Infinity
  // Insertion sort, highest first: groups are small and nearly sorted.
  for (let i = 0; i < n; i++) {
    const match = matches[i]
    let slot = i
    for (; slot > 0 && sorted[slot - 1] < match; slot--) sorted[slot] = sorted[slot - 1]
    sorted[slot] = match
  }
  return sorted[majorityOf(n) - 1]
}

/** The highest index committed in both halves of a joint configuration. */
export function jointCommittedIndex(incoming: readonly number[], outgoing: readonly number[]): number {
  return Math.min(committedIndex(incoming), committedIndex(outgoing))
}

export const VoteResult = { Pending: 0, Won: 1, Lost: 2 } as const
export type VoteResult = (typeof VoteResult)[keyof typeof VoteResult]

/** The result of a vote so far. A vote with no voters is won. */
export function voteResult(voterCount: number, grantedCount: number, rejectedCount: number): VoteResult {
  if (voterCount === 0) return VoteResult.Won
  const needed = majorityOf(voterCount)
  if (grantedCount >= needed) return VoteResult.Won
  return voterCount - rejectedCount < needed ? VoteResult.Lost : VoteResult.Pending
}

/** Won when both halves are won, lost as soon as one is. */
export function jointVoteResult(incoming: VoteResult, outgoing: VoteResult): VoteResult {
  if (incoming === outgoing) return incoming
  return incoming === VoteResult.Lost || outgoing === VoteResult.Lost ? VoteResult.Lost : VoteResult.Pending
}
