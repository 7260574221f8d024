/** Sends a console command's requests to the cluster, and prints its results as they arrive. */
import { NOBODY } from '../../../kernel/queue.ts'
import { schedule } from '../../../kernel/world.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { sendRequest, machineIdsOf } from '../clients/client.ts'
import type { InputLine } from './console-line.ts'
import { DEFAULT_QUOTA } from '../description.ts'
import { EndReason } from '../end-reasons.ts'
import type { ClusterOperation, Endpoint, Tool } from '../operator/operation.ts'
import { resolveMember } from '../operator/ids.ts'
import { sortResult } from '../operator/order.ts'
import { renderWatch } from '../operator/render-watch.ts'
import { renderResults } from '../operator/render.ts'
import type { Result } from '../operator/result.ts'
import { planNextRequests, resultsToRender } from '../operator/steps.ts'
import type { PlannedRequest } from '../operator/steps.ts'
import type { WatchEvent } from '../clients/request.ts'
import { memberListOf } from '../member/serve.ts'
import { ScheduledKind } from '../state.ts'
import type {
  CommandRequest,
  Client,
  EtcdState,
  Member,
  OperatorCommand,
  Request,
  Watcher,
  Responder,
} from '../state.ts'
import { beginCommand, finishCommand, MAX_OUTPUT_LINES, NO_OUTPUT } from './console.ts'

/** clientv3 opens a lease's stream again after this long (lease.go retryConnWait), µs. */
const STREAM_RETRY_US = 500_000

/**
 * Starts an etcdctl command. If it targets a member by name or hexadecimal id, that is resolved first. `queuedLines`
 * are the pasted lines to run after it.
 */
export function beginClusterCommand(
  state: EtcdState,
  kernel: Kernel,
  client: Client,
  line: string,
  tool: Tool,
  parsedOperation: ClusterOperation,
  queuedLines: readonly InputLine[],
): void {
  const { call } = parsedOperation
  if (
    call.kind !== 'member-remove' &&
    call.kind !== 'member-update' &&
    call.kind !== 'member-promote' &&
    call.kind !== 'move-leader'
  ) {
    advanceCommand(state, kernel, beginCommand(state, kernel, client, line, tool, parsedOperation, queuedLines))
    return
  }
  // Resolve the id against the target cluster's current members, so that a former member's id is not found.
  const machineIds = machineIdsOf(
    state,
    endpointsOf(client, parsedOperation).map(endpoint => endpoint.member),
  ).filter(machineId => machineId > 0)
  // Prefer a running member (`node` is null while it is down). Unknown hosts, with machine id 0, were dropped.
  const contactedMember = machineIds
    .map(machineId => state.members[machineId - 1])
    .sort((a, b) => Number(b.node !== null) - Number(a.node !== null))[0]
  const members = contactedMember ? memberListOf(state, contactedMember) : []
  const resolvedMember = resolveMember(
    call.name,
    members,
    contactedMember ? clusterKeyOf(state, contactedMember) : '',
    call.kind === 'move-leader',
  )
  if ('usage' in resolvedMember) {
    finishCommand(state, kernel, beginCommand(state, kernel, client, line, tool, parsedOperation, queuedLines), {
      out: [],
      err: resolvedMember.usage.split('\n'),
      exit: resolvedMember.exit,
    })
    return
  }
  const operation: ClusterOperation = { ...parsedOperation, call: { ...call, ...resolvedMember } }
  advanceCommand(
    state,
    kernel,
    beginCommand(
      state,
      kernel,
      client,
      line,
      tool,
      operation,
      queuedLines,
      resolvedMember.raftId ?? members.find(m => m.name === resolvedMember.name)?.id,
    ),
  )
}

/** The --endpoints flag, or by default the client's endpoints (as if set in ETCDCTL_ENDPOINTS). */
function endpointsOf(client: Client, operation: ClusterOperation): readonly Endpoint[] {
  return operation.endpoints.length > 0
    ? operation.endpoints
    : client.description.endpoints.map(member => ({ text: `${member}:2379`, member }))
}

/** Sends the command's next requests, or prints its output when there are none left. */
function advanceCommand(state: EtcdState, kernel: Kernel, command: OperatorCommand): void {
  const operation = command.operation as ClusterOperation
  const client = state.clients[command.client]
  const endpoints = endpointsOf(client, operation)
  const plannedRequests = planNextRequests(operation, command.results, endpoints)
  if (plannedRequests.length > 0) return sendPlannedRequests(state, kernel, command, plannedRequests)
  const { version, quota } = state.settings
  finishCommand(
    state,
    kernel,
    command,
    renderResults(
      operation,
      resultsToRender(operation, command.results).map(result => sortResult(result, operation.outputOptions.order)),
      { version, quota: quota === DEFAULT_QUOTA && !state.rules.reportsDefaultQuota ? 0 : quota },
    ),
  )
}

function sendPlannedRequests(
  state: EtcdState,
  kernel: Kernel,
  { id: commandId, leaseUntil, client: clientIndex }: OperatorCommand,
  plannedRequests: readonly PlannedRequest[],
): void {
  const client = state.clients[clientIndex]
  const operation = state.commands[commandId].operation as ClusterOperation
  // A keep-alive stream times out when its lease expires (lease.go deadlineLoop).
  const timeout = isKeepAliveLoop(operation) ? leaseUntil - kernel.now : operation.timeout
  // Recorded before sending, because `sendRequest` looks its endpoints up here. Request ids are sequential.
  const inFlight = plannedRequests.map(({ endpoint }, i): CommandRequest => {
    const machineIds = machineIdsOf(
      state,
      (endpoint ? [endpoint] : endpointsOf(client, operation)).map(endpoint => endpoint.member),
    )
    return { request: state.requests.length + i, endpoint: endpoint?.text ?? '', machineIds, timeout, result: null }
  })
  state.commands[commandId] = { ...state.commands[commandId], inFlight }
  // Member 0: let the client pick among those endpoints.
  for (const { call } of plannedRequests) sendRequest(state, kernel, client, call, 0, timeout)
}

const isKeepAliveLoop = (operation: ClusterOperation) =>
  operation.call.kind === 'lease-keep-alive' && !operation.outputOptions.once

/** The running command that sent this request, if any. */
function commandOfRequest(state: EtcdState, requestId: number): OperatorCommand | undefined {
  for (const commandId of state.runningCommandIds) {
    const command = state.commands[commandId]
    if (command.inFlight.some(sent => sent.request === requestId)) return command
  }
  return undefined
}

export function commandRequestOf(state: EtcdState, requestId: number): CommandRequest | undefined {
  return commandOfRequest(state, requestId)?.inFlight.find(sent => sent.request === requestId)
}

/** Identifies the member's cluster: see `Cluster.key`. */
function clusterKeyOf(state: EtcdState, { data }: Member): string {
  return state.clusters[data?.cluster ?? 0].key
}

/** The response header and member list that a console command prints; null for other requests. */
export function responderOf(state: EtcdState, member: Member, requestId: number): Responder | null {
  const { node, data } = member
  if (node === null || data === null || !commandRequestOf(state, requestId)) return null
  return {
    header: {
      clusterKey: clusterKeyOf(state, member),
      raftId: data.raftId,
      raftTerm: node.term,
      leaderRaftId: node.lead,
      revision: member.store.revision,
    },
    members: memberListOf(state, member),
  }
}

/** Records a request's result. The command continues once all its concurrent requests have ended. */
export function handleRequestEnded(
  state: EtcdState,
  kernel: Kernel,
  request: Request,
  responder: Responder | null,
): void {
  const command = commandOfRequest(state, request.id)
  if (!command) return
  const inFlight = command.inFlight.map(sent =>
    sent.request === request.id ? { ...sent, result: resultOf(command, sent, request, responder) } : sent,
  )
  state.commands[command.id] = { ...command, inFlight }
  const results = inFlight.flatMap(sent => sent.result ?? [])
  if (results.length < inFlight.length) return
  const operation = command.operation as ClusterOperation
  if (operation.call.kind === 'watch') {
    // On success the watch stays open, and its events are printed as they arrive.
    if (request.endReason !== EndReason.None) printWatch(state, kernel, command, operation, [], request.endReason)
  } else if (isKeepAliveLoop(operation)) {
    handleRenewal(state, kernel, command, operation, results[0])
  } else {
    const updatedCommand = { ...command, inFlight: [], results: [...command.results, ...results] }
    state.commands[command.id] = updatedCommand
    advanceCommand(state, kernel, updatedCommand)
  }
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

export function printWatchEvents(
  state: EtcdState,
  kernel: Kernel,
  watcher: Watcher,
  events: readonly WatchEvent[],
): void {
  const command = state.runningCommandIds.length > 0 && commandOfRequest(state, watcher.request)
  if (command) printWatch(state, kernel, command, command.operation as ClusterOperation, events, EndReason.None)
}

export function printWatchCancellation(state: EtcdState, kernel: Kernel, watcher: Watcher): void {
  const command = state.runningCommandIds.length > 0 && commandOfRequest(state, watcher.request)
  if (command) printWatch(state, kernel, command, command.operation as ClusterOperation, [], watcher.cancelReason)
}

function printWatch(
  state: EtcdState,
  kernel: Kernel,
  { id: commandId }: OperatorCommand,
  { outputOptions }: ClusterOperation,
  events: readonly WatchEvent[],
  cancelReason: EndReason,
): void {
  const { out, err, exit } = renderWatch(events, cancelReason, outputOptions)
  if (exit === null) appendStdout(state, commandId, out)
  else finishCommand(state, kernel, state.commands[commandId], { out, err, exit })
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
): void {
  const { endReason, reply } = result
  const output = renderResults(operation, [result], { version: state.settings.version })
  if (endReason === EndReason.None && reply?.kind === 'lease') {
    const ttlUs = reply.ttl * 1_000_000
    appendStdout(state, commandId, output.out)
    state.commands[commandId] = { ...state.commands[commandId], inFlight: [], leaseUntil: kernel.now + ttlUs }
    schedule(kernel, Math.floor(ttlUs / 3), ScheduledKind.KeepAlive, NOBODY, commandId)
  } else if (endReason === EndReason.Refused || kernel.now + STREAM_RETRY_US >= leaseUntil) {
    finishCommand(state, kernel, state.commands[commandId], output)
  } else {
    state.commands[commandId] = { ...state.commands[commandId], inFlight: [] }
    schedule(kernel, STREAM_RETRY_US, ScheduledKind.KeepAlive, NOBODY, commandId)
  }
}

/** Timer callback: sends the next keep-alive, or ends a `sleep`. */
export function handleKeepAlive(state: EtcdState, kernel: Kernel, commandId: number): void {
  const command = state.commands[commandId]
  // `endedAt` is -1 while the command runs. A `sleep` has no operation.
  if (command.endedAt >= 0) return
  if (command.operation === null) finishCommand(state, kernel, command, NO_OUTPUT)
  else
    sendPlannedRequests(state, kernel, command, [
      { call: (command.operation as ClusterOperation).call, endpoint: null },
    ])
}
