/**
 * The leader's side of replication (raft.go maybeSendAppend, sendHeartbeat, stepLeader). It probes until the logs match
 * and then pipelines appends, sends a snapshot when the needed entries are compacted, and advances the commit index on
 * acknowledgements.
 *
 * The host is the code that embeds the node. `emitNote` records a trace event (see `Note` in types.ts).
 */
import { maybeCommit } from './commit.ts'
import { isFull, freeUpTo } from './inflights.ts'
import { entriesBetween, findConflictByTerm, firstIndex, knowsTerm, lastIndex, NO_ENTRIES, termAt } from './log.ts'
import { createMessage, emitNote, send, type RaftNode } from './node.ts'
import {
  becomeProbe,
  becomeReplicate,
  becomeSnapshot,
  canBumpCommit,
  ProgressState,
  isPaused,
  maybeDecreaseTo,
  maybeUpdate,
  recordSentAppend,
  type Progress,
} from './progress.ts'
import { quorumActive, progressOf } from './tracker.ts'
import { confirmReads, releaseWaitingReads, sendHeartbeat } from './reads.ts'
import { payloadsSize } from './size.ts'
import { MsgType, Note, Role, type Message, type NodeId } from './types.ts'

export function broadcastAppend(node: RaftNode): void {
  const { progress } = node
  for (let i = 0; i < progress.length; i++) if (progress[i].id !== node.config.id) sendAppend(node, progress[i], true)
}

/** Sends one append or snapshot to a member. Returns false if there is nothing to send or replication is paused. */
export function sendAppend(node: RaftNode, progress: Progress, sendIfEmpty: boolean): boolean {
  const { log, config } = node
  const last = lastIndex(log)
  // Fast path: everything has been sent already.
  if ((progress.next > last && !sendIfEmpty) || isPaused(progress)) return false
  const previousIndex = progress.next - 1
  if (!knowsTerm(log, previousIndex)) return sendSnapshot(node, progress)
  // With a full window, an empty append is still sent; otherwise lost appends would never be detected.
  const isWindowFull = progress.flow === ProgressState.Replicate && isFull(progress.inflights)
  const entries = isWindowFull ? NO_ENTRIES : entriesBetween(log, progress.next, last, config.maxSizePerMsg)
  if (entries.length === 0 && !sendIfEmpty) return false
  const commit = log.committed
  // Same field order as `createMessage`: a single object shape keeps property access fast.
  send(node, {
    type: MsgType.App,
    from: config.id,
    to: progress.id,
    term: node.term,
    logTerm: termAt(log, previousIndex),
    index: previousIndex,
    entries,
    commit,
    reject: false,
    rejectHint: 0,
    context: 0,
    snapshot: null,
  })
  recordSentAppend(progress, entries.length, config.maxInflightBytes === Infinity ? 0 : payloadsSize(entries), commit)
  if (progress.paused && entries.length > 0 && progress.flow === ProgressState.Replicate) {
    emitNote(node, Note.FlowPaused, progress.id, progress.inflights.count)
  }
  return true
}

/** Used when a member's next entry is compacted. Inactive members are skipped, as the snapshot would be wasted. */
function sendSnapshot(node: RaftNode, progress: Progress): boolean {
  const { snapshot } = node.log
  if (!progress.recentActive || snapshot === null) return false
  becomeSnapshot(progress, snapshot.index)
  send(node, { ...createMessage(node, MsgType.Snap, progress.id), snapshot })
  emitNote(node, Note.SnapshotSent, progress.id, snapshot.index, snapshot.term)
  return true
}

export function broadcastHeartbeat(node: RaftNode): void {
  const { progress } = node
  for (let i = 0; i < progress.length; i++) if (progress[i].id !== node.config.id) sendHeartbeat(node, progress[i])
}

/** Handles the response to an append or snapshot. Returns true if the match index advanced or probing ended. */
export function handleAppendResponse(node: RaftNode, progress: Progress, m: Message): boolean {
  progress.recentActive = true
  if (m.reject) {
    // The leader also skips its own entries with a term above the hint's, so it probes at most once per term.
    const hint = m.logTerm > 0 ? findConflictByTerm(node.log, m.rejectHint, m.logTerm) : m.rejectHint
    if (maybeDecreaseTo(progress, m.index, hint, node.config.probesBelowMatch ? 1 : progress.match + 1)) {
      if (progress.flow === ProgressState.Replicate) becomeProbe(progress)
      sendAppend(node, progress, true)
    }
    return false
  }
  // An acknowledgement that does not advance `match` is stale, with one exception: at `match` itself, it ends a probe.
  // That exception does not apply to a probe below `match`, which only `probesBelowMatch` allows.
  const wasProbingBelowMatch = progress.next <= progress.match
  const hasMatchAdvanced = maybeUpdate(progress, m.index)
  if (
    !hasMatchAdvanced &&
    (wasProbingBelowMatch || progress.match !== m.index || progress.flow !== ProgressState.Probe)
  )
    return false
  if (progress.flow === ProgressState.Replicate) {
    freeUpTo(progress.inflights, m.index)
  } else if (progress.flow === ProgressState.Probe) {
    becomeReplicate(progress)
  } else if (progress.match + 1 >= firstIndex(node.log)) {
    // The log can continue from the follower's position, whichever snapshot took it there.
    becomeProbe(progress)
    becomeReplicate(progress)
  }
  // Only a match index above the commit index can advance it.
  if (progress.match > node.log.committed && maybeCommit(node)) {
    releaseWaitingReads(node)
    broadcastAppend(node)
  } else if (m.from !== node.config.id && canBumpCommit(progress, node.log.committed)) {
    sendAppend(node, progress, true)
  }
  // Sends the remaining entries until none is left or the window is full.
  if (m.from !== node.config.id) while (sendAppend(node, progress, false));
  return true
}

export function handleHeartbeatResponse(node: RaftNode, progress: Progress, m: Message): void {
  progress.recentActive = true
  progress.paused = false
  if (progress.match < lastIndex(node.log) || progress.flow === ProgressState.Probe) sendAppend(node, progress, true)
  // `context` is the sequence number of the latest read that the heartbeat carried, or 0.
  if (m.context > 0) confirmReads(node, progress, m.context)
}

/** Called by the host when a message could not be delivered. The leader goes back to probing that member. */
export function reportUnreachable(node: RaftNode, to: NodeId): void {
  const progress = progressIfLeader(node, to)
  if (progress?.flow === ProgressState.Replicate) becomeProbe(progress)
}

/**
 * Called by the host with the result of sending a snapshot (raft.go MsgSnapStatus). The leader continues after a
 * delivered snapshot and resends a failed one, in both cases after the next append or heartbeat response.
 */
export function reportSnapshot(node: RaftNode, to: NodeId, delivered: boolean): void {
  const progress = progressIfLeader(node, to)
  if (progress?.flow !== ProgressState.Snapshot) return
  if (!delivered) progress.pendingSnapshot = 0
  becomeProbe(progress)
  progress.paused = true
}

const progressIfLeader = (node: RaftNode, to: NodeId) => (node.role === Role.Leader ? progressOf(node, to) : undefined)

/** Returns whether a quorum has responded since the last check, and resets the followers' activity flags. */
export function checkQuorum(node: RaftNode): boolean {
  const { progress, config } = node
  const isQuorumActive = quorumActive(node)
  for (let i = 0; i < progress.length; i++) if (progress[i].id !== config.id) progress[i].recentActive = false
  return isQuorumActive
}
