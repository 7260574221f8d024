/**
 * The follower's side of replication (Raft paper §5.3; etcd's raft.go handleAppendEntries and handleHeartbeat). It
 * accepts entries that extend a matching prefix, removes only conflicting entries, and otherwise rejects with a hint.
 * In an append, `index` and `logTerm` identify the entry just before the new ones.
 */
import {
  append,
  commitTo,
  findConflict,
  findConflictByTerm,
  lastIndex,
  matchesTerm,
  termAt,
  truncateFrom,
} from './log.ts'
import { createMessage, emitNote, createRejection, send, sendAfterAppend, type RaftNode } from './node.ts'
import { MsgType, Note, type Message } from './types.ts'

export function handleAppend(node: RaftNode, m: Message): void {
  const { log } = node
  // Committed entries are never replaced, so tell the leader to continue after them.
  if (m.index < log.committed) {
    sendAfterAppend(node, createMessage(node, MsgType.AppResp, m.from, { index: log.committed }))
    return
  }
  if (acceptAppend(node, m)) {
    sendAfterAppend(node, createMessage(node, MsgType.AppResp, m.from, { index: m.index + m.entries.length }))
    return
  }
  // The hint is the last index at which this log may still match the leader's.
  const hint = findConflictByTerm(log, Math.min(m.index, lastIndex(log)), m.logTerm)
  emitNote(node, Note.AppendRefused, m.from, m.index, hint)
  const rejected = { index: m.index, logTerm: termAt(log, hint), rejectHint: hint }
  sendAfterAppend(node, createRejection(node, MsgType.AppResp, m.from, rejected))
}

/** Appends the entries if the log matches just before them (log.go maybeAppend). */
export function acceptAppend(node: RaftNode, m: Message): boolean {
  const { log } = node
  if (!matchesTerm(log, m.index, m.logTerm)) return false
  const conflictIndex = findConflict(log, m.entries)
  // 0 means that every entry is already stored. Otherwise it is the first one that is missing or has another term.
  if (conflictIndex > 0) {
    const alreadyStoredCount = conflictIndex - m.index - 1
    const newEntries = alreadyStoredCount === 0 ? m.entries : m.entries.slice(alreadyStoredCount)
    if (conflictIndex <= lastIndex(log)) {
      emitNote(node, Note.ConflictRemoved, conflictIndex, termAt(log, conflictIndex), newEntries[0].term)
      truncateFrom(log, conflictIndex)
    }
    append(log, newEntries)
  }
  learnCommit(node, Math.min(m.commit, m.index + m.entries.length))
  return true
}

export function handleHeartbeat(node: RaftNode, m: Message): void {
  learnCommit(node, m.commit)
  // Index, log term and commit are unused (0). Echoing `context` acknowledges the leader's pending reads.
  send(node, createMessage(node, MsgType.HeartbeatResp, m.from, { context: m.context }))
}

function learnCommit(node: RaftNode, index: number): void {
  const previousCommit = node.log.committed
  if (commitTo(node.log, index)) emitNote(node, Note.Committed, previousCommit, index, node.term)
}
