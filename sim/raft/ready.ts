/**
 * A node's outputs (rawnode.go Ready, MustSync, Advance). The host handles one `Ready` at a time: it persists
 * `hardState`, `entries` and `snapshot`, sends `messages`, applies `snapshot` and `committed`, then calls `advance`. A
 * leader's host may send while it writes (Ongaro's thesis, §10.2.1), because the leader's own acknowledgement waits in
 * `toSelf` until `advance`.
 */
import { appliedTo, entriesBetween, lastIndex, type RaftLog } from './log.ts'
import { maybeLeaveJoint } from './membership.ts'
import { EMPTY_LIST, type RaftNode } from './node.ts'
import { reduceUncommitted } from './propose.ts'
import { stepOwn } from './step.ts'
import type { Ready } from './types.ts'

export function hasReady(node: RaftNode): boolean {
  const { log, lastHardState: lastHard, lastSoftState: lastSoft } = node
  return (
    node.messages.length > 0 ||
    node.afterAppend.length > 0 ||
    node.toSelf.length > 0 ||
    node.readStates.length > 0 ||
    log.lastSentToStorage < lastIndex(log) ||
    lastAppliableIndex(log) > log.applying ||
    lastHard.term !== node.term ||
    lastHard.vote !== node.vote ||
    lastHard.commit !== log.committed ||
    lastSoft.lead !== node.lead ||
    lastSoft.role !== node.role ||
    (log.pendingSnapshot !== null && !log.isSnapshotSentToStorage)
  )
}

/** No entry is applied while a snapshot is pending. */
function lastAppliableIndex(log: RaftLog): number {
  return log.pendingSnapshot === null ? log.committed : log.applying
}

/** Returns the pending work. The host must call `advance` before calling this again. */
export function ready(node: RaftNode): Ready {
  const batch = takeReady(node)
  return { ...batch, messages: batch.messages.slice(), toSelf: batch.toSelf.slice() }
}

/** Like `ready`, but reuses the same object and message arrays. The host must not keep them after `advance`. */
export function takeReady(node: RaftNode): Ready {
  const { log, lastHardState: lastHard, lastSoftState: lastSoft, batch, messages, afterAppend, toSelf } = node
  const termOrVoteChanged = lastHard.term !== node.term || lastHard.vote !== node.vote
  batch.hardState =
    termOrVoteChanged || lastHard.commit !== log.committed
      ? (node.lastHardState = { term: node.term, vote: node.vote, commit: log.committed })
      : null
  batch.softState =
    lastSoft.lead !== node.lead || lastSoft.role !== node.role
      ? (node.lastSoftState = { lead: node.lead, role: node.role })
      : null
  batch.snapshot = log.isSnapshotSentToStorage ? null : log.pendingSnapshot
  if (batch.snapshot !== null) log.isSnapshotSentToStorage = true
  const entries = entriesBetween(log, log.lastSentToStorage + 1, lastIndex(log))
  batch.entries = entries
  log.lastSentToStorage = lastIndex(log)
  const committed = entriesBetween(log, log.applying + 1, lastAppliableIndex(log), node.config.maxCommittedSizePerReady)
  batch.committed = committed
  log.applying += committed.length
  batch.readStates = node.readStates
  if (node.readStates.length > 0) node.readStates = EMPTY_LIST
  // Swaps the node's arrays with those that the host has finished with.
  node.messages = clearInPlace(batch.messages)
  batch.messages = messages
  for (let i = 0; i < afterAppend.length; i++) messages.push(afterAppend[i])
  clearInPlace(afterAppend)
  node.toSelf = clearInPlace(batch.toSelf)
  batch.toSelf = toSelf
  batch.mustSync = entries.length > 0 || termOrVoteChanged
  return batch
}

/** Empties an array with `pop`, which keeps its capacity; setting `length` would release it. */
function clearInPlace<T>(list: T[]): T[] {
  while (list.length > 0) list.pop()
  return list
}

/** The host has persisted and applied the last `ready`: the node's own acknowledgements take effect. */
export function advance(node: RaftNode, batch: Ready): void {
  const { log } = node
  for (let i = 0; i < batch.toSelf.length; i++) stepOwn(node, batch.toSelf[i])
  if (batch.snapshot !== null) {
    // A newer snapshot may have arrived since the `ready`.
    if (log.pendingSnapshot === batch.snapshot) log.pendingSnapshot = null
    appliedTo(log, Math.max(log.applied, batch.snapshot.index))
    maybeLeaveJoint(node)
  }
  if (batch.committed.length > 0) {
    appliedTo(log, Math.max(log.applied, batch.committed[batch.committed.length - 1].index))
    maybeLeaveJoint(node)
    reduceUncommitted(node, batch.committed)
  }
}
