/**
 * Applies committed entries to a member's store and membership, and replies to waiting clients (server.go apply,
 * applyEntryNormal, applyConfChange, applySnapshot).
 */
import {
  applyConfChange,
  ConfChangeType,
  EntryType,
  NONE,
  Role,
  type ConfChange,
  type Entry,
  type RaftNode,
  type Snapshot,
} from '../../../raft/index.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { withRequest } from './applied-requests.ts'
import { commitBatches, fileSizeOf, retainFileSize } from './backend.ts'
import type { Reply } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { takeOverLeases } from './leases.ts'
import { updateMembership, validateChange, alarmsOf } from './membership.ts'
import { serveReads } from './reads.ts'
import type { StoreRequest, StoreResponse } from '../clients/request.ts'
import { applyToStore, eventsOf } from '../store/apply.ts'
import { minimumTtlOf } from '../store/lessor.ts'
import { quotaCostOf, isOverQuota } from '../store/size.ts'
import { storeFrom } from '../store/snapshot.ts'
import { removePending } from './pending-requests.ts'
import {
  Outcome,
  type Alarm,
  type ChangeContext,
  type Command,
  type EtcdState,
  type Member,
  type SnapshotData,
} from '../state.ts'
import { catchUp, notifyWatches } from './watches.ts'
import { raiseAlarm } from './raft-node.ts'
import { sendAnswer } from './answer.ts'
import { REMOVAL_DELAY } from './exit.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** A request's quota cost is at most twice its size plus this many bytes. */
const QUOTA_MARGIN_BYTES = 65_536

export function applyEntries(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  node: RaftNode,
  entries: readonly Entry[],
): void {
  state.hasChanged = true
  commitBatches(member, kernel.now)
  for (const entry of entries) {
    member.applied = entry.index
    member.appliedTerm = entry.term
    if (entry.type !== EntryType.Normal) applyMembershipChange(state, kernel, member, node, entry)
    else if (entry.data === null) applyEmptyEntry(state, kernel, member, node, entry)
    else applyCommand(state, kernel, member, entry, entry.data as Command)
  }
  if (member.readBatch !== null) serveReads(state, kernel, member)
}

/** Applies the empty entry that starts a term. A new leader is now up to date and takes over the leases. */
function applyEmptyEntry(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode, entry: Entry): void {
  recordEvent(kernel, Code.Applied, member.id, entry.index, entry.term, -1, member.store.revision)
  if (node.role === Role.Leader) takeOverLeases(state, kernel, member)
}

function applyCommand(state: EtcdState, kernel: Kernel, member: Member, entry: Entry, command: Command): void {
  const { body, request } = command
  if (request >= 0) member.appliedRequests = withRequest(member.appliedRequests, request)
  let outcome: Outcome = Outcome.Ok
  let endReason: EndReason = EndReason.None
  let response: Reply | null = null
  if (body.kind === 'publish') {
    member.membership = updateMembership(member.membership, { kind: 'started', raftId: body.raftId })
  } else if (body.kind === 'alarm') {
    response = applyAlarm(state, member, body)
  } else if (member.membership.noSpace.length > 0 && quotaCostOf(body) > 0) {
    // During a NOSPACE alarm, requests that need space are rejected (applierV3Capped).
    outcome = Outcome.Failed
    endReason = EndReason.NoSpace
  } else {
    const isQuotaExceeded = exceedsQuota(state, member, command, body)
    if (body.kind === 'compact') retainFileSize(member, entry.index)
    response = applyStoreRequest(state, kernel, member, body)
    if (response.kind === 'error') {
      outcome = Outcome.Failed
      endReason = EndReason.Refused
    } else if (isQuotaExceeded) {
      // The write was applied, but the client still gets an error (quotaApplierV3).
      outcome = Outcome.Unknown
      endReason = EndReason.NoSpace
      raiseAlarm(member)
    }
  }
  recordEvent(kernel, Code.Applied, member.id, entry.index, entry.term, request, member.store.revision)
  completeRequest(state, kernel, member, entry, request, outcome, endReason, response)
}

/** Whether the request exceeds this member's quota. The cheap upper bound avoids computing most costs. */
function exceedsQuota({ settings }: EtcdState, member: Member, { size }: Command, body: StoreRequest): boolean {
  const fileSize = fileSizeOf(member)
  return fileSize + 2 * size + QUOTA_MARGIN_BYTES >= settings.quota && isOverQuota(fileSize, body, settings.quota)
}

/** Replies with the active alarms; for a disarm, with those that it cleared. */
function applyAlarm(state: EtcdState, member: Member, body: Alarm): Reply {
  const before = member.membership
  member.membership = updateMembership(before, body)
  return alarmsOf(state, body.raftId === NONE ? before : member.membership)
}

function applyStoreRequest(state: EtcdState, kernel: Kernel, member: Member, body: StoreRequest): StoreResponse {
  const applied = applyToStore(member.store, body, kernel.now)
  if (member.watches.length > 0 && applied.records.length > 0)
    notifyWatches(state, kernel, member, applied.response.revision, eventsOf(applied))
  return applied.response
}

/** Records the request's log index, and replies if this member received the request. */
function completeRequest(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  entry: Entry,
  requestId: number,
  outcome: Outcome,
  endReason: EndReason,
  reply: Reply | null,
): void {
  // -1 marks a member's own proposal, which has no client.
  if (requestId < 0) return
  const request = state.requests[requestId]
  // Only the first member to apply it sets the index. An ended (`final`) request is immutable, so it is replaced.
  if (request.index === 0) {
    if (request.final) state.requests[requestId] = { ...request, index: entry.index }
    else request.index = entry.index
  }
  if (!removePending(member, requestId)) return
  sendAnswer(state, kernel, member, requestId, outcome, endReason, reply)
}

function applyMembershipChange(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode, entry: Entry): void {
  const change = entry.data as ConfChange
  const context = change.context as ChangeContext
  const error = validateChange(state, member, change, context)
  recordEvent(kernel, Code.MembersChanged, member.id, entry.index, entry.term, change.type, context.member, error)
  if (error !== EndReason.None) {
    // Raft must still learn that the pending change is over (server.go: NodeID = raft.None).
    applyConfChange(node, { ...change, nodeId: 0 })
    completeRequest(state, kernel, member, entry, context.request, Outcome.Failed, error, null)
    return
  }
  applyConfChange(node, change)
  if (change.type === ConfChangeType.UpdateNode) state.machineIds[change.nodeId] = context.member
  member.membership = updateMembership(member.membership, { kind: 'change', change, context })
  completeRequest(state, kernel, member, entry, context.request, Outcome.Ok, EndReason.None, null)
  // A member that has applied its own removal exits shortly afterwards.
  const isUnlisted = !member.membership.members.some(m => m.raftId === member.data?.raftId)
  if (isUnlisted && member.membership.removed.includes(node.config.id))
    schedule(kernel, REMOVAL_DELAY, ScheduledKind.RemovalNotice, member.id - 1, null)
}

export function installSnapshot(state: EtcdState, kernel: Kernel, member: Member, snapshot: Snapshot): void {
  loadSnapshot(state, member, snapshot)
  // The snapshot is a copy of the sender's database file, free pages included.
  member.backend.size = (snapshot.data as SnapshotData).size
  recordEvent(kernel, Code.SnapshotInstalled, member.id, snapshot.index, snapshot.term, member.store.revision)
  // Watches catch up from the store on the revisions that the snapshot skipped.
  for (const watch of [...member.watches]) catchUp(state, kernel, member, watch)
  if (member.readBatch !== null) serveReads(state, kernel, member)
}

export function loadSnapshot({ settings }: EtcdState, member: Member, snapshot: Snapshot): void {
  const data = snapshot.data as SnapshotData
  member.store = storeFrom(data.store, minimumTtlOf(settings.heartbeatInterval, settings.electionTicks))
  member.appliedRequests = data.appliedRequests
  member.membership = data.membership
  member.applied = snapshot.index
  member.appliedTerm = snapshot.term
  member.snapshotIndex = snapshot.index
}
