/**
 * Leadership transfer (Ongaro's thesis, §3.10; raft.go MsgTransferLeader, MsgTimeoutNow). The leader brings the target
 * up to date, then tells it to campaign at once. Proposals are dropped meanwhile, and the transfer is aborted after one
 * election timeout.
 *
 * `emitNote` records a trace event; `Note` in types.ts lists the fields of each kind.
 */
import { lastIndex } from './log.ts'
import { createMessage, emitNote, send, type RaftNode } from './node.ts'
import { sendAppend } from './replicate.ts'
import { progressOf } from './tracker.ts'
import { MsgType, NONE, Note, Role, type NodeId } from './types.ts'

/**
 * Requests that `to` become leader. A follower forwards the request with `to` as its sender, as etcd does (rawnode.go
 * TransferLeader). Without a leader, the request is dropped.
 */
export function transferLeader(node: RaftNode, to: NodeId): void {
  if (node.role === Role.Leader) beginTransfer(node, to)
  else if (node.lead !== NONE) send(node, { ...createMessage(node, MsgType.TransferLeader, node.lead), from: to })
}

function beginTransfer(node: RaftNode, to: NodeId): void {
  const progress = progressOf(node, to)
  if (progress === undefined || progress.isLearner || to === node.leadTransferee) return
  if (node.leadTransferee !== NONE) abortTransfer(node)
  if (to === node.config.id) return
  // The attempt has one election timeout.
  node.electionElapsed = 0
  node.leadTransferee = to
  emitNote(node, Note.TransferBegan, to, node.term)
  if (progress.match === lastIndex(node.log)) sendTimeoutNow(node, to)
  else sendAppend(node, progress, true)
}

export function sendTimeoutNow(node: RaftNode, to: NodeId): void {
  send(node, createMessage(node, MsgType.TimeoutNow, to))
}

export function abortTransfer(node: RaftNode): void {
  emitNote(node, Note.TransferAborted, node.leadTransferee, node.term)
  node.leadTransferee = NONE
}
