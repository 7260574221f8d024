/**
 * Snapshots and compaction (paper §7; raft.go handleSnapshot and restore, storage.go CreateSnapshot and Compact). A
 * snapshot of the host's state at an applied index replaces the entries up to that index, which can then be discarded.
 * A follower that needs a discarded entry receives the snapshot instead.
 *
 * The host is the code that embeds the node. `emitNote` records a trace event (see `Note` in types.ts).
 */
import { restore } from './confchange.ts'
import { commitTo, compactTo, lastIndex, matchesTerm, restoreTo, termAt } from './log.ts'
import { createMessage, emitNote, sendAfterAppend, type RaftNode } from './node.ts'
import { switchToConfig } from './membership.ts'
import { MsgType, Note, Reason, type ConfState, type Message, type Snapshot } from './types.ts'

/**
 * Stores the host's state at `index`, to be sent to members that fall behind.
 *
 * @param index already handed to the host to apply, and not below the previous snapshot
 * @param confState the configuration at that index, if it differs from the current one
 */
export function createSnapshot(
  node: RaftNode,
  index: number,
  data: unknown,
  confState: ConfState = node.conf,
): Snapshot {
  const { log } = node
  if (index < log.offset || index > log.applying || index < (log.snapshot?.index ?? 0)) {
    throw new Error(
      `invariant snapshot/applied: a snapshot at ${index}, with entries after ${log.offset}, applied up to ${log.applying}`,
    )
  }
  const snapshot: Snapshot = { index, term: termAt(log, index), confState, data }
  log.snapshot = snapshot
  return snapshot
}

/** Discards the entries up to `index`, which a snapshot must cover. Does nothing if they are already compacted. */
export function compact(node: RaftNode, index: number): void {
  const { log } = node
  if (index <= log.offset) return
  if (index > log.applying || log.snapshot === null || log.snapshot.index < index) {
    throw new Error(
      `invariant log/compacted-is-kept: compaction at ${index}, applied up to ${log.applying}, snapshot at ${log.snapshot?.index ?? 'none'}`,
    )
  }
  compactTo(log, index)
  emitNote(node, Note.LogCompacted, index, log.offsetTerm)
}

export function handleSnapshot(node: RaftNode, m: Message): void {
  const { log } = node
  if (m.snapshot === null) throw new Error('invariant snapshot/sent: a MsgSnap without a snapshot')
  const reason = checkSnapshot(node, m.snapshot)
  if (reason === Reason.None) {
    restoreSnapshot(node, m.snapshot)
    emitNote(node, Note.SnapshotRestored, m.snapshot.index, m.snapshot.term, m.from)
    sendAfterAppend(node, createMessage(node, MsgType.AppResp, m.from, { index: lastIndex(log) }))
  } else {
    emitNote(node, Note.SnapshotIgnored, m.snapshot.index, m.snapshot.term, log.committed, reason)
    sendAfterAppend(node, createMessage(node, MsgType.AppResp, m.from, { index: log.committed }))
  }
}

/** Returns the reason to ignore a snapshot, or `None`. If the log already matches it, advances the commit index. */
function checkSnapshot(node: RaftNode, { index, term, confState }: Snapshot): Reason {
  const { log } = node
  if (index <= log.committed) return Reason.Obsolete
  const { voters, learners, votersOutgoing } = confState
  if (![voters, learners, votersOutgoing].some(ids => ids.includes(node.config.id))) return Reason.NotMember
  if (!matchesTerm(log, index, term)) return Reason.None
  const previousCommit = log.committed
  commitTo(log, index)
  emitNote(node, Note.Committed, previousCommit, index, node.term)
  return Reason.FastForward
}

function restoreSnapshot(node: RaftNode, snapshot: Snapshot): void {
  const previousCommit = node.log.committed
  restoreTo(node.log, snapshot)
  emitNote(node, Note.Committed, previousCommit, snapshot.index, node.term)
  const restored = restore(snapshot.confState, { lastIndex: lastIndex(node.log), inflightLimits: node.config })
  if (restored.error !== undefined) throw new Error(`invariant snapshot/configuration: ${restored.error}`)
  switchToConfig(node, restored)
}
