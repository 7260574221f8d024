/**
 * Sends a console command's requests to the cluster, and prints its results as they arrive. Functions that advance a
 * command return its final output, or null while it still runs.
 */
import { NOBODY } from '../../../kernel/queue.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { sendRequest } from '../clients/client.ts'
import { DEFAULT_QUOTA } from '../description.ts'
import { EndReason } from '../end-reasons.ts'
import type { ClusterOperation, Endpoint, UsageMessage } from '../operator/operation.ts'
import { resolveMember } from '../operator/ids.ts'
import { sortResult } from '../operator/order.ts'
import { renderWatch } from '../operator/render-watch.ts'
import { renderResults } from '../operator/render.ts'
import type { Result, CommandOutput } from '../operator/result.ts'
import { planNextRequests, resultsToRender, type PlannedRequest } from '../operator/steps.ts'
import type { WatchEvent } from '../clients/request.ts'
import {
  machineIdOf,
  type CommandRequest,
  type Client,
  type EtcdState,
  type OperatorCommand,
  type Request,
} from '../state.ts'
import { memberListOf } from '../member/membership.ts'
import { hasRealHost } from '../member/peer-urls.ts'
import { MAX_OUTPUT_LINES } from './running-commands.ts'
import { clusterKeyOf } from '../member/answer.ts'
import type { Responder } from '../clients/messages.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** clientv3 opens a lease's stream again after this long (lease.go retryConnWait), µs. */
const STREAM_RETRY_US = 500_000

export function resolveTarget(
  state: EtcdState,
  client: Client,
  operation: ClusterOperation,
): { readonly operation: ClusterOperation; readonly targetRaftId?: number } | UsageMessage {
  const { call } = operation
  if (!('name' in call)) return { operation }
  // Resolve the id against the target cluster's current members, so that a former member's id is not found.
  // Prefer a running member.
  const contactedMember = endpointsOf(client, operation)
    .flatMap(({ member }) => state.members.filter(m => m.name === member))
    .sort((a, b) => Number(b.node !== null) - Number(a.node !== null))[0]
  if (call.kind === 'member-add') {
    // A real host names no machine, so the member's name does.
    const { name } = operation.outputOptions.addedMember!
    const isNamed = machineIdOf(state, name) > 0 && hasRealHost(state, call, contactedMember?.membership.members)
    return { operation: isNamed ? { ...operation, call: { ...call, name } } : operation }
  }
  const members = contactedMember ? memberListOf(state, contactedMember) : []
  const resolvedMember = resolveMember(
    call.name,
    members,
    contactedMember ? clusterKeyOf(state, contactedMember) : '',
    call.kind === 'move-leader',
  )
  if ('usage' in resolvedMember) return resolvedMember
  return {
    operation: { ...operation, call: { ...call, ...resolvedMember } },
    targetRaftId: resolvedMember.raftId ?? members.find(m => m.name === resolvedMember.name)?.id,
  }
}

/** The --endpoints flag, or by default the client's endpoints (as if set in ETCDCTL_ENDPOINTS). */
function endpointsOf(client: Client, operation: ClusterOperation): readonly Endpoint[] {
  return operation.endpoints.length > 0
    ? operation.endpoints
    : client.description.endpoints.map(member => ({ text: `${member}:2379`, member }))
}

/** Sends the command's next requests, or returns its output when there are none left. */
export function advanceCommand(state: EtcdState, kernel: Kernel, command: OperatorCommand): CommandOutput | null {
  const operation = command.operation as ClusterOperation
  const client = state.clients[command.client]
  const endpoints = endpointsOf(client, operation)
  const plannedRequests = planNextRequests(operation, command.results, endpoints)
  if (plannedRequests.length > 0) {
    sendPlannedRequests(state, kernel, command, plannedRequests)
    return null
  }
  const { version, quota } = state.settings
  return renderResults(
    operation,
    resultsToRender(operation, command.results).map(result => sortResult(result, operation.outputOptions.order)),
    { version, quota: quota === DEFAULT_QUOTA && !state.rules.reportsDefaultQuota ? 0 : quota },
  )
}

function sendPlannedRequests(
  state: EtcdState,
  kernel: Kernel,
  command: OperatorCommand,
  plannedRequests: readonly PlannedRequest[],
): void {
  const client = state.clients[command.client]
  const operation = command.operation as ClusterOperation
  // A keep-alive stream times out when its lease expires (lease.go deadlineLoop).
  const timeout = isKeepAliveLoop(operation) ? command.leaseUntil - kernel.now : operation.timeout
  // Recorded before sending, because `sendRequest` looks its endpoints up here. Request ids are sequential.
  const inFlight = plannedRequests.map(({ endpoint }, i): CommandRequest => {
    const machineIds = (endpoint ? [endpoint] : endpointsOf(client, operation)).map(({ member }) =>
      machineIdOf(state, member),
    )
    return { request: state.requests.length + i, endpoint: endpoint?.text ?? '', machineIds, timeout, result: null }
  })
  state.commands[command.id] = { ...command, inFlight }
  // Member 0: let the client pick among those endpoints.
  for (const { call } of plannedRequests) sendRequest(state, kernel, client, call, 0, timeout)
}

const isKeepAliveLoop = (operation: ClusterOperation) =>
  operation.call.kind === 'lease-keep-alive' && !operation.outputOptions.once

/** Records a request's result. The command continues once all its concurrent requests have ended. */
export function recordResult(
  state: EtcdState,
  kernel: Kernel,
  command: OperatorCommand,
  request: Request,
  responder: Responder | null,
): CommandOutput | null {
  const inFlight = command.inFlight.map(sent =>
    sent.request === request.id ? { ...sent, result: resultOf(command, sent, request, responder) } : sent,
  )
  state.commands[command.id] = { ...command, inFlight }
  const results = inFlight.flatMap(sent => sent.result ?? [])
  if (results.length < inFlight.length) return null
  const operation = command.operation as ClusterOperation
  // On success a watch stays open, and its events are printed as they arrive.
  if (operation.call.kind === 'watch')
    return request.endReason === EndReason.None ? null : printWatch(state, command, [], request.endReason)
  if (isKeepAliveLoop(operation)) return handleRenewal(state, kernel, command, operation, results[0])
  state.commands[command.id] = { ...command, inFlight: [], results: [...command.results, ...results] }
  return advanceCommand(state, kernel, state.commands[command.id])
}

function resultOf(
  { target }: OperatorCommand,
  { endpoint, timeout }: CommandRequest,
  request: Request,
  responder: Responder | null,
): Result {
  const { call, endReason, sentAt, answeredAt } = request
  // Successful membership changes have no reply body.
  const reply = request.reply ?? (endReason === EndReason.None ? { kind: 'done' as const } : null)
  const targetRaftId = call.kind === 'member-add' ? responder?.members.findLast(m => m.name === call.name)?.id : target
  return {
    endpoint,
    call,
    endReason,
    reply,
    durationUs: answeredAt - sentAt,
    timeoutUs: timeout,
    header: responder?.header ?? null,
    targetRaftId,
    members: responder?.members,
  }
}

export function printWatch(
  state: EtcdState,
  { id: commandId, operation }: OperatorCommand,
  events: readonly WatchEvent[],
  cancelReason: EndReason,
): CommandOutput | null {
  const { out, err, exit } = renderWatch(events, cancelReason, (operation as ClusterOperation).outputOptions)
  if (exit !== null) return { out, err, exit }
  appendStdout(state, commandId, out)
  return null
}

function appendStdout(state: EtcdState, commandId: number, out: readonly string[]): void {
  const command = state.commands[commandId]
  state.commands[commandId] = { ...command, out: [...command.out, ...out].slice(-MAX_OUTPUT_LINES) }
}

/** Renews again after a third of the TTL. On failure, retries until the lease must have expired (clientv3/lease.go). */
function handleRenewal(
  state: EtcdState,
  kernel: Kernel,
  { id: commandId, leaseUntil }: OperatorCommand,
  operation: ClusterOperation,
  result: Result,
): CommandOutput | null {
  const { endReason, reply } = result
  const output = renderResults(operation, [result], { version: state.settings.version })
  if (endReason === EndReason.None && reply?.kind === 'lease') {
    const ttlUs = reply.ttl * 1_000_000
    appendStdout(state, commandId, output.out)
    state.commands[commandId] = { ...state.commands[commandId], inFlight: [], leaseUntil: kernel.now + ttlUs }
    schedule(kernel, Math.floor(ttlUs / 3), ScheduledKind.KeepAlive, NOBODY, commandId)
  } else if (endReason === EndReason.Refused || kernel.now + STREAM_RETRY_US >= leaseUntil) {
    return output
  } else {
    state.commands[commandId] = { ...state.commands[commandId], inFlight: [] }
    schedule(kernel, STREAM_RETRY_US, ScheduledKind.KeepAlive, NOBODY, commandId)
  }
  return null
}

export function renewLease(state: EtcdState, kernel: Kernel, command: OperatorCommand): void {
  sendPlannedRequests(state, kernel, command, [{ call: (command.operation as ClusterOperation).call, endpoint: null }])
}
