/**
 * Tracks the current configuration and each member's progress, and evaluates quorums (etcd's tracker/tracker.go).
 *
 * `progress` is sorted by id. The voters of each half of a joint configuration are stored as indexes into it, so
 * counting a quorum needs no lookups.
 */
import { committedIndex, jointCommittedIndex, jointVoteResult, majorityOf, VoteResult, voteResult } from './quorum.ts'
import type { Progress } from './progress.ts'
import type { ConfState, NodeId } from './types.ts'

export interface Tracker {
  conf: ConfState
  /** By ascending id: voters of both halves and learners. */
  progress: Progress[]
  /** Indexes of the voters in `progress`. `outgoing` is empty unless the configuration is joint. */
  incoming: readonly number[]
  outgoing: readonly number[]
}

export const EMPTY_CONF: ConfState = Object.freeze({
  voters: Object.freeze([]),
  votersOutgoing: Object.freeze([]),
  learners: Object.freeze([]),
  learnersNext: Object.freeze([]),
  autoLeave: false,
}) as ConfState

export function isJoint(conf: ConfState): boolean {
  return conf.votersOutgoing.length > 0
}

/** A member's index in `progress`, or -1. Ids are usually 1, 2, …, which avoids the search. */
export function positionOf({ progress }: Tracker, id: NodeId): number {
  return id > 0 && id <= progress.length && progress[id - 1].id === id ? id - 1 : binarySearch(progress, id)
}

function binarySearch(progress: readonly Progress[], id: NodeId): number {
  let low = 0
  let high = progress.length - 1
  while (low <= high) {
    const middle = (low + high) >> 1
    const found = progress[middle].id
    if (found === id) return middle
    if (found < id) low = middle + 1
    else high = middle - 1
  }
  return -1
}

export function progressOf(tracker: Tracker, id: NodeId): Progress | undefined {
  const position = positionOf(tracker, id)
  return position < 0 ? undefined : tracker.progress[position]
}

export function setMembership(tracker: Tracker, conf: ConfState, progress: Progress[]): void {
  tracker.conf = conf
  tracker.progress = progress
  tracker.incoming = conf.voters.map(id => positionOf(tracker, id))
  tracker.outgoing = conf.votersOutgoing.map(id => positionOf(tracker, id))
}

export function isVoter({ conf }: Tracker, id: NodeId): boolean {
  return conf.voters.includes(id) || conf.votersOutgoing.includes(id)
}

export function isSingleton({ conf }: Tracker): boolean {
  return conf.voters.length === 1 && conf.votersOutgoing.length === 0
}

const incomingMatches: number[] = []
const outgoingMatches: number[] = []

/** The highest index that a quorum has matched, or `floor` if that is higher. */
export function quorumMatch({ progress, incoming, outgoing }: Tracker, floor: number): number {
  // Most responses commit nothing, which one pass detects without sorting.
  if (!hasMajorityAbove(progress, incoming, floor) || !hasMajorityAbove(progress, outgoing, floor)) return floor
  if (incomingMatches.length !== incoming.length) incomingMatches.length = incoming.length
  for (let i = 0; i < incoming.length; i++) incomingMatches[i] = progress[incoming[i]].match
  if (outgoing.length === 0) return committedIndex(incomingMatches)
  if (outgoingMatches.length !== outgoing.length) outgoingMatches.length = outgoing.length
  for (let i = 0; i < outgoing.length; i++) outgoingMatches[i] = progress[outgoing[i]].match
  return jointCommittedIndex(incomingMatches, outgoingMatches)
}

function hasMajorityAbove(progress: readonly Progress[], half: readonly number[], floor: number): boolean {
  if (half.length === 0) return true
  const needed = majorityOf(half.length)
  let aboveCount = 0
  for (let i = 0; i < half.length; i++) {
    if (progress[half[i]].match > floor && ++aboveCount === needed) return true
  }
  return false
}

/** Sequence number of the last read that a quorum has acknowledged. */
export function quorumReadAck({ progress, incoming, outgoing }: Tracker): number {
  const acks = (half: readonly number[]) => half.map(i => progress[i].readAck)
  return jointCommittedIndex(acks(incoming), acks(outgoing))
}

/** The election result so far. `votes` is indexed like `progress`: 1 granted, -1 rejected, 0 none yet. */
export function tally({ incoming, outgoing }: Tracker, votes: readonly number[]): VoteResult {
  const half = (positions: readonly number[]) => {
    let granted = 0
    let rejected = 0
    for (const position of positions) {
      if (votes[position] > 0) granted++
      else if (votes[position] < 0) rejected++
    }
    return voteResult(positions.length, granted, rejected)
  }
  return jointVoteResult(half(incoming), half(outgoing))
}

/** True if a quorum has responded since the last check. The leader always counts as active. */
export function quorumActive({ progress, incoming, outgoing }: Tracker): boolean {
  return jointVoteResult(tallyActive(progress, incoming), tallyActive(progress, outgoing)) === VoteResult.Won
}

function tallyActive(progress: readonly Progress[], half: readonly number[]): VoteResult {
  let activeCount = 0
  for (let i = 0; i < half.length; i++) if (progress[half[i]].recentActive) activeCount++
  return voteResult(half.length, activeCount, half.length - activeCount)
}
