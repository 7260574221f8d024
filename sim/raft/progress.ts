/**
 * A leader's replication state for one member (etcd's tracker/progress.go). In `Probe`, the leader does not know where
 * the logs match and sends one append at a time. In `Replicate`, it pipelines appends up to the in-flight limit. In
 * `Snapshot`, it has sent a snapshot and waits for the result.
 */
import { addInflight, clearInflights, createInflights, isFull, type Inflights } from './inflights.ts'
import type { NodeId } from './types.ts'

export const ProgressState = { Probe: 0, Replicate: 1, Snapshot: 2 } as const
export type ProgressState = (typeof ProgressState)[keyof typeof ProgressState]

export interface Progress {
  readonly id: NodeId
  /** Highest index known to be on the follower's disk. */
  match: number
  /** Next index to send. Greater than `match`, except with `probesBelowMatch`. */
  next: number
  /** The replication state, etcd's `Progress.State`. */
  flow: ProgressState
  /** No append is sent until an append or heartbeat response arrives (MsgAppFlowPaused). */
  paused: boolean
  /** Index of the in-flight snapshot, or 0. */
  pendingSnapshot: number
  sentCommit: number
  /** The member has responded since the last quorum check. */
  recentActive: boolean
  isLearner: boolean
  /** Sequence number of the last read that the member acknowledged. */
  readAck: number
  readonly inflights: Inflights
}

export interface InflightLimits {
  readonly maxInflightMsgs: number
  readonly maxInflightBytes: number
}

export function createProgress(id: NodeId, next: number, isLearner: boolean, limits: InflightLimits): Progress {
  return {
    id,
    match: 0,
    next,
    flow: ProgressState.Probe,
    paused: false,
    pendingSnapshot: 0,
    sentCommit: 0,
    recentActive: false,
    isLearner,
    readAck: 0,
    inflights: createInflights(limits.maxInflightMsgs, limits.maxInflightBytes),
  }
}

function resetState(progress: Progress, flow: ProgressState): void {
  progress.flow = flow
  progress.paused = false
  progress.pendingSnapshot = 0
  clearInflights(progress.inflights)
}

/** Resumes probing after the match index, or after a delivered snapshot. */
export function becomeProbe(progress: Progress): void {
  const lastKnownIndex =
    progress.flow === ProgressState.Snapshot ? Math.max(progress.match, progress.pendingSnapshot) : progress.match
  resetState(progress, ProgressState.Probe)
  progress.next = lastKnownIndex + 1
  progress.sentCommit = Math.min(progress.sentCommit, progress.next - 1)
}

export function becomeReplicate(progress: Progress): void {
  resetState(progress, ProgressState.Replicate)
  progress.next = progress.match + 1
}

export function becomeSnapshot(progress: Progress, index: number): void {
  resetState(progress, ProgressState.Snapshot)
  progress.pendingSnapshot = index
  progress.next = index + 1
  progress.sentCommit = index
}

export function isPaused(progress: Progress): boolean {
  return progress.paused || progress.flow === ProgressState.Snapshot
}

export function recordSentAppend(progress: Progress, entryCount: number, bytes: number, commit: number): void {
  if (progress.flow === ProgressState.Replicate) {
    if (entryCount > 0) {
      progress.next += entryCount
      addInflight(progress.inflights, progress.next - 1, bytes)
    }
    // With a full window, the leader waits for a response before sending again.
    progress.paused = isFull(progress.inflights)
  } else if (entryCount > 0) {
    progress.paused = true
  }
  progress.sentCommit = commit
}

/** Would the follower learn of a higher commit index from one more append? */
export function canBumpCommit(progress: Progress, commit: number): boolean {
  return commit > progress.sentCommit && progress.sentCommit < progress.next - 1
}

/** Records that the follower has every entry up to `index`. Returns true if the match index advanced. */
export function maybeUpdate(progress: Progress, index: number): boolean {
  progress.next = Math.max(progress.next, index + 1)
  if (index <= progress.match) return false
  progress.match = index
  progress.paused = false
  return true
}

/**
 * Lowers `next` after the follower rejected the append following `rejectedIndex`. Returns false if the rejection is
 * stale (MaybeDecrTo).
 *
 * If the next probe would be identical, it waits for a heartbeat response. That only happens when a follower has lost
 * acknowledged entries or has a divergent history. Since 3.6, etcd retries at once and adds one retry loop per
 * heartbeat, limited only by CPU. Processing takes no time in the simulator, so those loops would never end.
 *
 * @param minNext lower bound for `next`: `match` + 1, or 1
 */
export function maybeDecreaseTo(
  progress: Progress,
  rejectedIndex: number,
  hint: number,
  minNext = progress.match + 1,
): boolean {
  if (progress.flow === ProgressState.Replicate) {
    if (rejectedIndex <= progress.match) return false
    progress.next = progress.match + 1
  } else {
    if (progress.next - 1 !== rejectedIndex) return false
    progress.next = Math.max(Math.min(rejectedIndex, hint + 1), minNext)
    progress.paused = progress.next - 1 === rejectedIndex
  }
  progress.sentCommit = Math.min(progress.sentCommit, progress.next - 1)
  return true
}
