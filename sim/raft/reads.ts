/**
 * Linearizable reads that do not write to the log (paper §8; raft.go MsgReadIndex, read_only.go). The leader records
 * its commit index, confirms its leadership with a round of heartbeats, and returns that index. The requester may read
 * once it has applied that far.
 *
 * Reads get sequence numbers, and acknowledging one confirms all earlier ones (etcd-io/raft since v3.7). Lease-based
 * mode skips the heartbeats and relies on the followers' leases, which is safe only with bounded clock drift.
 *
 * `emitNote` records a trace event; `Note` in types.ts lists the fields of each kind.
 */
import { termAt } from './log.ts'
import { createMessage, emitNote, send, type RaftNode } from './node.ts'
import type { Progress } from './progress.ts'
import { isSingleton, progressOf, quorumReadAck } from './tracker.ts'
import { MsgType, NONE, Note, Role, type Message, type NodeId } from './types.ts'

/**
 * Requests an index at which a read is linearizable; the result arrives in a `Ready`. Returns false if no leader is
 * known.
 *
 * @param context the caller's id for the read, a positive number
 */
export function readIndex(node: RaftNode, context: number): boolean {
  if (node.role === Role.Leader)
    handleReadAsLeader(node, { ...createMessage(node, MsgType.ReadIndex, node.config.id), context })
  else if (node.lead === NONE) return false
  else send(node, { ...createMessage(node, MsgType.ReadIndex, node.lead), term: 0, context })
  return true
}

/**
 * A leader knows the true commit index only after committing an entry of its own term, so reads wait until then. A sole
 * voter answers at once anyway (raft.go IsSingleton), unless `loneReadsWait` is set. That read is stale if a removed
 * leader had committed more than the remaining voter knows.
 */
export function handleReadAsLeader(node: RaftNode, m: Message): void {
  const { committed } = node.log
  if (isSingleton(node) && !node.config.loneReadsWait) {
    answerRead(node, m.from, m.context, committed)
  } else if (termAt(node.log, committed) !== node.term) {
    node.waitingReads.push(m)
  } else if (isSingleton(node) || node.config.readOnly === 'lease-based') {
    answerRead(node, m.from, m.context, committed)
  } else {
    node.reads.push({ from: m.from, context: m.context, index: committed })
    const ownProgress = progressOf(node, node.config.id)
    if (ownProgress !== undefined) ownProgress.readAck = lastReadSequence(node)
    for (const progress of node.progress) if (progress.id !== node.config.id) sendHeartbeat(node, progress)
  }
}

function lastReadSequence(node: RaftNode): number {
  return node.reads.length === 0 ? 0 : node.readsConfirmed + node.reads.length
}

/** A heartbeat carries the sequence number of the latest pending read, so that its response confirms that read. */
export function sendHeartbeat(node: RaftNode, progress: Progress): void {
  // Capped at the follower's match index, because a heartbeat does not check that the logs match.
  const commit = Math.min(progress.match, node.log.committed)
  send(node, createMessage(node, MsgType.Heartbeat, progress.id, { commit, context: lastReadSequence(node) }))
  progress.sentCommit = commit
}

export function confirmReads(node: RaftNode, progress: Progress, sequence: number): void {
  if (node.config.readOnly !== 'safe') return
  progress.readAck = Math.max(progress.readAck, sequence)
  if (node.reads.length === 0) return
  const confirmedCount = Math.min(quorumReadAck(node) - node.readsConfirmed, node.reads.length)
  if (confirmedCount <= 0) return
  node.readsConfirmed += confirmedCount
  for (const read of node.reads.splice(0, confirmedCount)) answerRead(node, read.from, read.context, read.index)
}

export function releaseWaitingReads(node: RaftNode): void {
  if (node.waitingReads.length === 0 || termAt(node.log, node.log.committed) !== node.term) return
  const waiting = node.waitingReads
  node.waitingReads = []
  for (const m of waiting) handleReadAsLeader(node, m)
}

function answerRead(node: RaftNode, to: NodeId, context: number, index: number): void {
  emitNote(node, Note.ReadConfirmed, to, index, node.term)
  if (to === node.config.id) node.readStates = [...node.readStates, { index, context }]
  else send(node, createMessage(node, MsgType.ReadIndexResp, to, { index, context }))
}
