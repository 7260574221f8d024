/**
 * Proposals (MsgProp in raft.go stepLeader and stepFollower). A leader appends them, a follower forwards them, and a
 * node without a leader drops them. While a configuration change may still be unapplied, a second one is silently
 * replaced by an empty entry.
 *
 * `emitNote` records a trace event; `Note` in types.ts lists the fields of each kind.
 */
import { asV2 } from './confchange.ts'
import { lastIndex } from './log.ts'
import {
  pushCompact,
  appendAsLeader,
  createMessage,
  EMPTY_LIST,
  emitNote,
  send,
  type ProposedEntry,
  type RaftNode,
} from './node.ts'
import { broadcastAppend } from './replicate.ts'
import { payloadSize, payloadsSize } from './size.ts'
import { isJoint, positionOf } from './tracker.ts'
import {
  EntryType,
  MsgType,
  NONE,
  Note,
  Role,
  Reason,
  type ConfChange,
  type ConfChangeV2,
  type Entry,
} from './types.ts'

/**
 * Proposes client payloads on any member. Returns false if they are dropped (etcd's ErrProposalDropped). An accepted
 * proposal can still be lost before it commits.
 */
export function propose(node: RaftNode, payloads: readonly unknown[]): boolean {
  let entries: Entry[] = EMPTY_LIST
  for (let i = 0; i < payloads.length; i++)
    entries = pushCompact(entries, { index: 0, term: 0, type: EntryType.Normal, data: payloads[i] })
  return proposeEntries(node, entries)
}

/** Like `propose`, for a configuration change. Null leaves a joint configuration. */
export function proposeConfChange(node: RaftNode, change: ConfChange | ConfChangeV2 | null): boolean {
  const type = change === null || 'changes' in change ? EntryType.ConfChangeV2 : EntryType.ConfChange
  return proposeEntries(node, [{ index: 0, term: 0, type, data: change }])
}

export function proposeEntries(node: RaftNode, entries: readonly Entry[], from = node.config.id): boolean {
  if (entries.length === 0) throw new Error('invariant propose/something: nothing was proposed')
  if (node.role === Role.Leader) return proposeAsLeader(node, entries)
  if (node.role !== Role.Follower || node.lead === NONE) return drop(node, entries, Reason.NoLeader)
  if (node.config.disableProposalForwarding) return drop(node, entries, Reason.NoForwarding)
  send(node, Object.assign(createMessage(node, MsgType.Prop, node.lead, { term: 0 }), { from, entries }))
  return true
}

function proposeAsLeader(node: RaftNode, entries: readonly Entry[]): boolean {
  // A leader that has been removed from the group accepts no proposals.
  if (positionOf(node, node.config.id) < 0) return drop(node, entries, Reason.NotMember)
  // Nothing more is appended while the successor catches up.
  if (node.leadTransferee !== NONE) return drop(node, entries, Reason.Transferring)
  const first = lastIndex(node.log) + 1
  const hasConfChange = entries.some(entry => entry.type !== EntryType.Normal)
  const accepted: readonly ProposedEntry[] = hasConfChange
    ? entries.map((entry, i) => (entry.type === EntryType.Normal ? entry : admitConfChange(node, entry, first + i)))
    : entries
  if (!increaseUncommitted(node, accepted)) return drop(node, entries, Reason.TooMuchUncommitted)
  appendAsLeader(node, accepted)
  broadcastAppend(node)
  return true
}

/** Returns the configuration change if it is allowed now, or else an empty entry to replace it. */
function admitConfChange(node: RaftNode, entry: Entry, index: number): ProposedEntry {
  const isLeavingJoint = asV2(entry.data as ConfChange | ConfChangeV2 | null).changes.length === 0
  const joint = isJoint(node.conf)
  let reason: Reason = Reason.None
  if (node.pendingConfIndex > node.log.applied) reason = Reason.ChangePending
  else if (joint && !isLeavingJoint) reason = Reason.Joint
  else if (!joint && isLeavingJoint) reason = Reason.NotJoint
  if (reason === Reason.None || node.config.disableConfChangeValidation) {
    node.pendingConfIndex = index
    return entry
  }
  emitNote(node, Note.ConfChangeRefused, index, reason, reason === Reason.ChangePending ? node.pendingConfIndex : 0)
  return { type: EntryType.Normal, data: null }
}

/**
 * Adds the payloads to the uncommitted size, or returns false if they exceed the limit. Any size is accepted when
 * nothing is uncommitted. A rejected configuration change counts as empty (raft.go increaseUncommittedSize).
 */
function increaseUncommitted(node: RaftNode, entries: readonly ProposedEntry[]): boolean {
  const limit = node.config.maxUncommittedEntriesSize
  if (limit === Infinity) return true
  const size = payloadsSize(entries)
  if (node.uncommittedSize > 0 && size > 0 && node.uncommittedSize + size > limit) return false
  node.uncommittedSize += size
  return true
}

export function reduceUncommitted(node: RaftNode, entries: readonly Entry[]): void {
  if (node.uncommittedSize === 0) return
  for (const { data } of entries) node.uncommittedSize = Math.max(0, node.uncommittedSize - payloadSize(data))
}

function drop(node: RaftNode, entries: readonly Entry[], reason: Reason): boolean {
  emitNote(node, Note.ProposalDropped, entries.length, reason)
  return false
}
