/**
 * A Raft node with the interface of etcd's raft library (go.etcd.io/raft).
 *
 * A node is a pure state machine without clock, network, disk or randomness. Its host (the code that embeds it) ticks
 * it, steps incoming messages and proposes client payloads. After any input the node may have a `Ready`: state to
 * persist, messages to send and entries to apply. The host does these in that order, then calls `advance`.
 *
 *     const node = createNode(options, { hardState, snapshot, entries }, draws)
 *     step(node, message)
 *     if (hasReady(node)) {
 *       const batch = ready(node) // or takeReady, which reuses one object
 *       // persist, send, apply
 *       advance(node, batch)
 *     }
 *
 * The host's other duties:
 * - Bootstrap. Give every initial member the same snapshot, which holds the configuration. If its index is 0, give it
 *   to later members too, since they may be sent the log from entry 1. Otherwise they start empty.
 * - Configuration changes. For a committed entry that is not `Normal`, call `applyConfChange` before `advance`, and
 *   pass the returned configuration to the next `createSnapshot`. After a snapshot, `compact` may discard entries.
 * - Snapshots. A `MsgSnap` carries the latest snapshot, whose configuration may not include the recipient, so send the
 *   current state instead, as etcd's server does. Then call `reportSnapshot`, whether it was delivered or not.
 *
 * All state is plain data. Entries, messages, configurations and snapshots are immutable.
 *
 * The rules follow Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version),
 * cited as "paper" in this folder, with etcd's additions: timeouts in whole ticks, conflict hints, flow control,
 * check-quorum and its lease, pre-vote, read index, leadership transfer, learners, and simple and joint configuration
 * changes. Asynchronous storage writes are not modelled.
 */
export { createNode, DRAWS_AHEAD, NOTE_WORDS, takeNotes } from './node.ts'
export type { RaftNode } from './node.ts'
export { DEFAULT_LIMITS } from './config.ts'
export type { RaftLimits, RaftOptions } from './config.ts'
export { campaign } from './campaign.ts'
export { applyConfChange } from './membership.ts'
export { propose, proposeConfChange } from './propose.ts'
export { readIndex } from './reads.ts'
export { reportSnapshot, reportUnreachable } from './replicate.ts'
export { compact, createSnapshot } from './snapshot.ts'
export { transferLeader } from './transfer.ts'
export { forgetLeader, step, StepError, tick } from './step.ts'
export { advance, hasReady, ready, takeReady } from './ready.ts'
export { promotable } from './membership.ts'
export { entriesBetween, firstIndex, lastIndex, termAt } from './log.ts'
export type { RaftLog } from './log.ts'
export { isPaused, ProgressState } from './progress.ts'
export type { Progress } from './progress.ts'
export { asV2, enterJoint, leaveJoint, EMPTY_MEMBERSHIP, applySimpleChange } from './confchange.ts'
export type { ChangeResult, Membership } from './confchange.ts'
export { EMPTY_CONF, progressOf } from './tracker.ts'
export { jointCommittedIndex, jointVoteResult, majorityOf, VoteResult, voteResult } from './quorum.ts'
export { ConfChangeType, EntryType, MsgType, NONE, Note, Role, Reason } from './types.ts'
export type {
  ConfChange,
  ConfChangeSingle,
  ConfChangeV2,
  ConfState,
  Entry,
  HardState,
  Message,
  NodeId,
  Snapshot,
  ReadState,
  Ready,
} from './types.ts'
