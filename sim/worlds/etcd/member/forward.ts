/**
 * Requests that only the leader can answer: lease renewal, lease TTL and learner promotion
 * (server/etcdserver/v3_server.go LeaseRenew, LeaseTimeToLive; server.go PromoteMember). Followers forward them, and
 * retry until the server timeout while there is no leader.
 */
import { transmit } from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { ANY_INCARNATION } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { NONE, Role } from '../../../raft/index.ts'
import type { Call, OperatorCall, LeaseCall } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import { Code } from '../events/index.ts'
import { handleLeaseCall } from './leases.ts'
import { proposeChange } from './membership.ts'
import { removePending, addPending } from './pending-requests.ts'
import { Outcome, type EtcdState, type Member } from '../state.ts'
import { hasWrongUrl } from './peer-urls.ts'
import { nodeOf } from './raft-node.ts'
import { sendAnswer, sendReply } from './answer.ts'
import type { Forwarded } from '../clients/messages.ts'
import { ScheduledKind, enqueue, schedule } from '../scheduled.ts'

/** Delay before forwarding again (v3_server.go), µs. */
const RETRY_DELAY = 50_000
/** Errors that end a forwarded promotion; any other error is retried. */
const FINAL_ERRORS: readonly EndReason[] = [EndReason.LearnerNotReady, EndReason.MemberNotFound, EndReason.NotLearner]

type LeaderCall = LeaseCall | Extract<OperatorCall, { kind: 'member-promote' }>
export const isForLeader = ({ kind }: Call) =>
  kind === 'lease-keep-alive' || kind === 'lease-time-to-live' || kind === 'member-promote'

export function serveThroughLeader(state: EtcdState, kernel: Kernel, member: Member, requestId: number): void {
  // `false`: the request only needs the server timeout; it must not be proposed like a write.
  addPending(state, kernel, member, requestId, false)
  forwardToLeader(state, kernel, member, requestId)
}

/** Forwards to the known leader. Without one, retries after an election timeout (waitLeader). */
function forwardToLeader(state: EtcdState, kernel: Kernel, member: Member, requestId: number): void {
  const node = nodeOf(member)
  const { electionTicks, heartbeatInterval } = state.settings
  const retryAfter = (delay: number) => schedule(kernel, delay, ScheduledKind.ForwardRetry, member.id - 1, requestId)
  if (node.lead === NONE) {
    recordEvent(kernel, Code.RequestBlocked, member.id, requestId)
    return retryAfter(electionTicks * heartbeatInterval)
  }
  if (node.role === Role.Leader) {
    const response = handleOnLeader(state, kernel, member, requestId)
    return response === 'retry' ? retryAfter(RETRY_DELAY) : relayAnswer(state, kernel, member, requestId, response)
  }
  const leaderMachineId = state.machineIds[node.lead]
  // The leader is down, or its registered peer URL is wrong.
  if (
    member.membership.members.some(m => m.raftId === node.lead && hasWrongUrl(state, m)) ||
    kernel.processes[leaderMachineId - 1].status === ProcessStatus.Down
  )
    return retryAfter(RETRY_DELAY)
  forward(state, kernel, { request: requestId, from: member.id, to: leaderMachineId, answer: null })
}

export function handleForwardRetry(state: EtcdState, kernel: Kernel, member: Member, requestId: number): void {
  if (member.pendingRequests.some(s => s.request === requestId)) forwardToLeader(state, kernel, member, requestId)
}

type LeaderAnswer = NonNullable<Forwarded['answer']>

function handleOnLeader(state: EtcdState, kernel: Kernel, leader: Member, requestId: number): LeaderAnswer {
  const call = state.requests[requestId].call as LeaderCall
  if (call.kind !== 'member-promote') return handleLeaseCall(kernel, leader, call) ?? 'retry'
  const endReason = proposeChange(state, kernel, leader, nodeOf(leader), call, requestId)
  return endReason === EndReason.None ? 'proposed' : endReason
}

/** Relays the leader's answer. A proposed change is answered later, when this member applies it. */
function relayAnswer(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  requestId: number,
  response: Exclude<LeaderAnswer, 'retry'>,
): void {
  if (response === 'proposed' || !removePending(member, requestId)) return
  if (typeof response === 'number') sendAnswer(state, kernel, member, requestId, Outcome.Failed, response)
  else sendReply(state, kernel, member, requestId, response)
}

function forward(state: EtcdState, kernel: Kernel, body: Forwarded): void {
  const arrivesAt = transmit(state.network, kernel.now, body.from - 1, body.to - 1)
  // If the message is lost (negative arrival time), the server timeout ends the request.
  if (arrivesAt >= 0) enqueue(kernel.queue, arrivesAt, ScheduledKind.Forward, body.to - 1, ANY_INCARNATION, body)
}

export function handleForward(state: EtcdState, kernel: Kernel, member: Member, body: Forwarded): void {
  const { request, answer: response } = body
  // No answer yet: this is the request, arriving at the member that its sender believes to be the leader.
  if (response === null) {
    const isLeader = member.node !== null && member.node.role === Role.Leader
    const answer = isLeader ? handleOnLeader(state, kernel, member, request) : 'retry'
    return forward(state, kernel, { request, from: member.id, to: body.from, answer })
  }
  if (member.node === null) return
  const isRetryableFailure = typeof response === 'number' && !FINAL_ERRORS.includes(response)
  if (response === 'retry' || isRetryableFailure)
    schedule(kernel, RETRY_DELAY, ScheduledKind.ForwardRetry, member.id - 1, request)
  else relayAnswer(state, kernel, member, request, response)
}
