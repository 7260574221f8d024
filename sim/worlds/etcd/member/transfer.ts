/**
 * Leadership transfer, for `move-leader` and on SIGTERM (server/etcdserver/server.go MoveLeader, TransferLeadership).
 * Raft needs only a few ms, but the server polls for completion once per heartbeat interval.
 */
import { ProcessStatus } from '../../../kernel/process.ts'
import { schedule } from '../../../kernel/world.ts'
import type { Kernel, Refusal } from '../../../kernel/world.ts'
import { Role, transferLeader } from '../../../raft/index.ts'
import { sendAnswer } from '../clients/client.ts'
import { serverTimeout } from '../description.ts'
import { EndReason } from '../end-reasons.ts'
import { crash } from './lifecycle.ts'
import { nodeOf, processReady } from './member.ts'
import { listedName } from './membership.ts'
import { ScheduledKind, Outcome } from '../state.ts'
import type { EtcdState, Member } from '../state.ts'
import { connectedSince } from './transport.ts'

/** Placeholder request id of a transfer caused by SIGTERM. */
const SHUTDOWN_REQUEST_ID = -1

/** Only the leader accepts this request (api/v3rpc/maintenance.go MoveLeader). */
export function moveLeader(state: EtcdState, kernel: Kernel, member: Member, id: number, name: string): void {
  const node = nodeOf(member)
  if (node.role !== Role.Leader) return sendAnswer(state, kernel, member, id, Outcome.Failed, EndReason.NotLeader)
  const transferee = member.membership.members.find(m => listedName(state, m) === name)
  if (!transferee || transferee.learner)
    return sendAnswer(state, kernel, member, id, Outcome.Failed, EndReason.BadTransferee)
  if (transferee.raftId === node.config.id)
    return sendAnswer(state, kernel, member, id, Outcome.Ok, EndReason.None, { kind: 'done' })
  beginTransfer(state, kernel, member, id, transferee.raftId)
}

function beginTransfer(state: EtcdState, kernel: Kernel, member: Member, request: number, transferee: number): void {
  member.transfer = { request, to: transferee, since: kernel.now }
  transferLeader(nodeOf(member), transferee)
  schedule(kernel, state.settings.heartbeatInterval, ScheduledKind.TransferCheck, member.id - 1, request)
}

/** SIGTERM: a leader transfers leadership to its longest-connected voter before exiting. */
export function terminate(state: EtcdState, kernel: Kernel, member: Member): Refusal | null {
  const { status } = kernel.processes[member.id - 1]
  if (status === ProcessStatus.Down) return { refused: 'already-down', subject: member.name }
  // A paused process would not handle the signal until it resumes.
  if (status === ProcessStatus.Paused) return { refused: 'already-paused', subject: member.name }
  const transferee = nodeOf(member).role === Role.Leader ? longestConnected(state, kernel, member) : 0
  if (transferee === 0) {
    crash(state, kernel, member)
  } else {
    beginTransfer(state, kernel, member, SHUTDOWN_REQUEST_ID, transferee)
    processReady(state, kernel, member)
  }
  return null
}

/** The raft id of the voter whose connection is oldest; 0 when there is none (longestConnected). */
function longestConnected(state: EtcdState, kernel: Kernel, member: Member): number {
  const voters = member.membership.members.filter(
    m => !m.learner && m.machineId > 0 && m.raftId !== member.data?.raftId,
  )
  const connectedAt = ({ machineId }: { readonly machineId: number }) =>
    connectedSince(state, kernel, member, state.members[machineId - 1])
  const connected = voters.filter(m => connectedAt(m) >= 0)
  return connected.sort((a, b) => connectedAt(a) - connectedAt(b))[0]?.raftId ?? 0
}

/** Polls for completion, until the client gives up or, on shutdown, until the server timeout. */
export function handleTransferCheck(state: EtcdState, kernel: Kernel, member: Member, request: number): void {
  const { transfer } = member
  if (transfer === null || transfer.request !== request) return
  const isTransferred = nodeOf(member).lead === transfer.to
  const hasTimedOut =
    request === SHUTDOWN_REQUEST_ID
      ? kernel.now - transfer.since >= serverTimeout(state.settings)
      : state.requests[request].outcome !== Outcome.Waiting
  if (!isTransferred && !hasTimedOut) {
    schedule(kernel, state.settings.heartbeatInterval, ScheduledKind.TransferCheck, member.id - 1, request)
    return
  }
  member.transfer = null
  if (request === SHUTDOWN_REQUEST_ID) crash(state, kernel, member)
  else if (isTransferred) sendAnswer(state, kernel, member, request, Outcome.Ok, EndReason.None, { kind: 'done' })
}
