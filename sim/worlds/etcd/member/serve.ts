/**
 * Handles client requests on a member (server/etcdserver/v3_server.go, api/v3rpc). A write waits for a leader, is
 * proposed once, and is answered when this member applies it or at the server timeout. Reads are in `reads.ts`,
 * membership changes in `membership.ts`.
 *
 * `id` is a request's index in `state.requests`. A proposal with `request: -1` is the member's own and has no client.
 */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { NONE, Role, type RaftNode } from '../../../raft/index.ts'
import { defragment, fileSizeOf } from './backend.ts'
import type { Call, OperatorCall, Reply } from '../clients/calls.ts'
import { serverTimeout } from '../description.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { serveThroughLeader, isForLeader } from './forward.ts'
import { checkStrictReconfig, proposeChange, votersOf } from './membership.ts'
import { queueRead, failReadsOnLeaderChange, answerRange } from './reads.ts'
import { openWatch } from './watches.ts'
import { addPending } from './pending-requests.ts'
import type { RangeRequest, TxnRequest, StoreRequest } from '../clients/request.ts'
import { hashKV } from '../store/hash.ts'
import { demoteLessor, leaseIds } from '../store/lessor.ts'
import { validateRequest } from '../store/validate.ts'
import { isOverQuota, requestBytes, databaseSizeOf } from '../store/size.ts'
import { snapshotData } from './snapshots.ts'
import { Outcome, type Command, type EtcdState, type Member, type PendingRequest } from '../state.ts'
import { moveLeader } from './transfer.ts'
import { connectedSince } from './transport.ts'
import { nodeOf, proposeCommand, raiseAlarm } from './raft-node.ts'
import { sendAnswer, sendReply } from './answer.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** First server-assigned lease id; client-chosen ids stay below it. */
const FIRST_LEASE_ID = 1_000_000

export function becomeReady(state: EtcdState, kernel: Kernel, member: Member): void {
  member.acceptsClients = true
  state.hasChanged = true
  const { earlyRequests } = member
  member.earlyRequests = []
  for (const id of earlyRequests) serve(state, kernel, member, id)
  const raftId = member.data?.raftId ?? NONE
  state.publishedAt.set(raftId, kernel.now)
  // A joining member publishes its name even before it has applied its own addition (server.go publishV3).
  const ownEntry = member.membership.members.find(m => m.raftId === raftId)
  if (!ownEntry?.started) proposeCommand(nodeOf(member), { request: -1, body: { kind: 'publish', raftId }, size: 64 })
}

export function serve(state: EtcdState, kernel: Kernel, member: Member, id: number): void {
  const { call } = state.requests[id]
  if (isLearner(member) && !isServedByLearner(state, call)) {
    // etcdctl silently reopens a rejected snapshot stream, so the command hangs (recorded on 3.4.23).
    if (call.kind === 'snapshot-save') return
    sendAnswer(state, kernel, member, id, Outcome.Failed, EndReason.LearnerRefuses)
    return
  }
  switch (call.kind) {
    case 'txn': {
      const operations = [...call.success, ...call.failure]
      // A read-only transaction does not go through the log (v3_server.go Txn).
      if (!operations.every(o => o.kind === 'range')) return serveWrite(state, kernel, member, id, call)
      const serializable = operations.every(o => o.serializable)
      return serveRead(state, kernel, member, id, call, serializable)
    }
    case 'put':
    case 'delete':
    case 'compact':
    case 'lease-grant':
    case 'lease-revoke':
      return serveWrite(state, kernel, member, id, call)
    case 'range':
      return serveRead(state, kernel, member, id, call, call.serializable)
    case 'watch':
      return openWatch(state, kernel, member, id, call)
    case 'lease-keep-alive':
    case 'lease-time-to-live':
    case 'member-promote':
      return serveThroughLeader(state, kernel, member, id)
    default:
      return serveOperator(state, kernel, member, id, call)
  }
}

function serveRead(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  id: number,
  call: RangeRequest | TxnRequest,
  serializable = false,
): void {
  const error = validateRequest(call)
  if (error !== null) refuse(state, kernel, member, id, error)
  else if (serializable) answerRange(state, kernel, member, id)
  else queueRead(kernel, member, id)
}

/** The requests that a learner accepts (api/v3rpc/interceptor.go, isRPCSupportedForLearner). */
function isServedByLearner({ rules }: EtcdState, call: Call): boolean {
  if (call.kind === 'snapshot-save') return rules.learnerServesSnapshot
  return call.kind === 'status' || (call.kind === 'range' && call.serializable === true)
}

function isLearner({ membership, data }: Member): boolean {
  return membership.members.some(m => m.learner && m.raftId === data?.raftId)
}

function refuse(state: EtcdState, kernel: Kernel, member: Member, id: number, error: string): void {
  sendReply(state, kernel, member, id, { kind: 'error', revision: member.store.revision, error })
}

function serveWrite(state: EtcdState, kernel: Kernel, member: Member, id: number, call: StoreRequest): void {
  if (isOverQuota(fileSizeOf(member), call, state.settings.quota)) {
    // The alarm goes through the log: every member refuses from then on (quotaKVServer).
    raiseAlarm(member)
    sendAnswer(state, kernel, member, id, Outcome.Failed, EndReason.NoSpace)
    return
  }
  const error = validateRequest(call)
  if (error !== null) return refuse(state, kernel, member, id, error)
  queueProposal(state, kernel, member, id)
}

function queueProposal(state: EtcdState, kernel: Kernel, member: Member, id: number): void {
  addPending(state, kernel, member, id, true)
  if (nodeOf(member).lead === NONE) recordEvent(kernel, Code.RequestBlocked, member.id, id)
}

/** Proposes the pending requests that were waiting for a leader. Call only when the node knows one. */
export function proposeBlocked(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode): void {
  for (let i = 0; i < member.pendingRequests.length; i++) {
    const pending = member.pendingRequests[i]
    if (!pending.awaitsLeader) continue
    const { call, answeredAt } = state.requests[pending.request]
    // The client gave up, which cancels the request's context on the server too.
    if (answeredAt >= 0 && pending.since < kernel.now) continue
    if (call.kind === 'member-add' || call.kind === 'member-remove' || call.kind === 'member-update') {
      pending.awaitsLeader = false
      const error = proposeChange(state, kernel, member, node, call, pending.request)
      if (error !== EndReason.None) {
        member.pendingRequests.splice(i--, 1)
        sendAnswer(state, kernel, member, pending.request, Outcome.Failed, error)
        continue
      }
    } else {
      // A leader drops proposals during a leadership transfer, and the client times out.
      const command = commandOf(pending.request, call)
      if (!proposeCommand(node, command) && node.role !== Role.Leader) return
      pending.awaitsLeader = false
    }
    recordEvent(kernel, Code.RequestProposed, member.id, pending.request, state.machineIds[node.lead])
  }
}

/** The log entry payload for a request. `size` is in bytes, and only an estimate for small entries. */
function commandOf(request: number, call: Call): Command {
  if (call.kind === 'lease-grant' && call.id === 0)
    return { request, body: { ...call, id: FIRST_LEASE_ID + request }, size: 16 }
  // Alarms are replicated state: even listing them goes through the log.
  if (call.kind === 'alarm-disarm' || call.kind === 'alarm-list')
    return { request, body: { kind: 'alarm', raftId: NONE, active: call.kind === 'alarm-list' }, size: 16 }
  return { request, body: call as StoreRequest, size: requestBytes(call as StoreRequest) }
}

/** Fails requests older than the server timeout: "etcdserver: request timed out". */
export function handleServerTimeout(state: EtcdState, kernel: Kernel, member: Member): void {
  const timeout = serverTimeout(state.settings)
  while (member.pendingRequests.length > 0 && member.pendingRequests[0].since + timeout <= kernel.now) {
    const pending = member.pendingRequests.shift() as PendingRequest
    sendAnswer(state, kernel, member, pending.request, Outcome.Unknown, timeoutReasonOf(state, kernel, member, pending))
  }
  member.timeoutScheduled = member.pendingRequests.length > 0
  if (!member.timeoutScheduled) return
  const timeLeft = member.pendingRequests[0].since + timeout - kernel.now
  schedule(kernel, timeLeft, ScheduledKind.ServerTimeout, member.id - 1, null)
}

/** Why it timed out, as far as the member can tell (parseProposeCtxErr). */
function timeoutReasonOf(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  { request, awaitsLeader, since }: PendingRequest,
): EndReason {
  if (nodeOf(member).lead === NONE && isForLeader(state.requests[request].call)) return EndReason.NoLeader
  // A request that never found a leader gets the raw context error.
  if (awaitsLeader) return EndReason.Deadline
  const { electionTicks, heartbeatInterval } = state.settings
  // A request from just before this member's election went to the old leader.
  const leaderLostAt = member.electedAt - 2 * electionTicks * heartbeatInterval
  if (member.electedAt >= 0 && since > leaderLostAt && since < member.electedAt) return EndReason.LeaderFailed
  const { lead } = nodeOf(member)
  if (lead === NONE) return EndReason.ServerTimeout
  const wasConnected = (machineId: number) => {
    if (machineId === 0) return false
    const openedAt = machineId === member.id ? 0 : connectedSince(state, kernel, member, state.members[machineId - 1])
    return openedAt >= 0 && openedAt <= since
  }
  const voters = votersOf(member)
  const stayedConnected =
    lead === member.data?.raftId
      ? voters.filter(m => wasConnected(m.machineId)).length > voters.length / 2
      : wasConnected(state.machineIds[lead])
  return stayedConnected ? EndReason.ServerTimeout : EndReason.ConnectionFailed
}

export function handleLeaderChange(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode): void {
  const isLeader = node.lead === member.data?.raftId
  const previousLeader = member.lead
  member.lead = node.lead
  state.hasChanged = true
  if (previousLeader !== NONE && previousLeader === member.data?.raftId) demoteLessor(member.store.lessor)
  if (node.lead === NONE) return
  member.leaderlessTicks = 0
  if (isLeader) member.electedAt = kernel.now
  failReadsOnLeaderChange(state, kernel, member)
}

function serveOperator(state: EtcdState, kernel: Kernel, member: Member, id: number, call: OperatorCall): void {
  const replyOk = (reply: Reply) => sendReply(state, kernel, member, id, reply)
  switch (call.kind) {
    case 'member-list':
      if (call.serializable || !state.rules.isMemberListLinearizable) return answerRange(state, kernel, member, id)
      return queueRead(kernel, member, id)
    case 'health':
      return queueRead(kernel, member, id)
    case 'member-add':
    case 'member-remove': {
      const error = checkStrictReconfig(state, kernel, member, call)
      return error === EndReason.None
        ? queueProposal(state, kernel, member, id)
        : sendAnswer(state, kernel, member, id, Outcome.Failed, error)
    }
    case 'member-update':
    case 'alarm-disarm':
    case 'alarm-list':
      return queueProposal(state, kernel, member, id)
    case 'move-leader':
      return moveLeader(state, kernel, member, id, call.name)
    case 'hash':
      return replyOk({ kind: 'hash', revision: member.store.revision, hash: hashKV(member.store) })
    case 'lease-list':
      return replyOk({ kind: 'lease-list', ids: leaseIds(member.store.lessor) })
    case 'defrag':
      defragment(member)
      return replyOk({ kind: 'done' })
    case 'snapshot-save':
      return replyOk({ kind: 'snapshot-save', backup: saveBackup(state, kernel, member) })
    case 'status':
      return replyOk(statusOf(member))
  }
}

function statusOf(member: Member): Reply {
  const node = nodeOf(member)
  const errors = node.lead === NONE ? ['etcdserver: no leader'] : []
  for (const raftId of member.membership.noSpace) errors.push(`memberID:${raftId} alarm:NOSPACE`)
  return {
    kind: 'status',
    status: {
      name: member.name,
      leader: node.role === Role.Leader,
      learner: isLearner(member),
      raftTerm: member.appliedTerm,
      raftIndex: node.log.committed,
      raftAppliedIndex: member.applied,
      revision: member.store.revision,
      dbSize: fileSizeOf(member),
      dbSizeInUse: databaseSizeOf(member.store),
      errors,
    },
  }
}

/** `etcdctl snapshot save`: copies this member's local store, with or without quorum. */
function saveBackup(state: EtcdState, kernel: Kernel, member: Member): number {
  const data = snapshotData(member)
  state.backups.push({
    at: kernel.now,
    member: member.name,
    revision: member.store.revision,
    hash: hashKV(member.store),
    keys: data.store.newest.length,
    size: data.size,
    data,
  })
  recordEvent(kernel, Code.BackupSaved, member.id, state.backups.length - 1, member.store.revision)
  return state.backups.length - 1
}
