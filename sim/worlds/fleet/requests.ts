/**
 * Simulated user traffic to a multi-site application. A site serves reads locally, forwards writes to the database
 * primary it knows, and rejects requests beyond its capacity per second. The first successful write after the primary's
 * loss gives the recovery time (RTO).
 */
import { NOBODY } from '../../kernel/queue.ts'
import { SECOND } from '../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { REQUEST_TIMEOUT } from './description.ts'
import { write } from './replication.ts'
import { Code } from './events.ts'
import { sendAnswer, addressOfUsers, send } from './transport.ts'
import { mayServe } from './epochs.ts'
import {
  answersUsers,
  runsDatabase,
  canReach,
  clusterAt,
  nodeAt,
  type Message,
  type FleetState,
  type Request,
  type RequestResult,
} from './state.ts'
import { enumCode } from './enums.ts'
import { ScheduledKind, schedule } from './scheduled.ts'
import { followHealthCheck } from './entry-point.ts'

export function sendNextRequest(state: FleetState, kernel: Kernel, index: number): void {
  const group = state.userGroups[index]
  schedule(kernel, group.requestInterval, ScheduledKind.NextRequest, NOBODY, index)
  followHealthCheck(state, kernel, index)
  const request: Request = {
    id: ++state.lastRequestId,
    userGroup: index,
    isWrite: ++group.sentCount % group.requestsPerWrite === 0,
    sentAt: kernel.now,
  }
  state.pendingRequests.push(request)
  recordEvent(kernel, Code.RequestSent, index, request.id, group.targetSite, Number(request.isWrite))
  send(state, kernel, 'request', addressOfUsers(index), group.targetSite, request)
  schedule(kernel, REQUEST_TIMEOUT, ScheduledKind.RequestTimeout, NOBODY, request.id)
}

export function onRequest(state: FleetState, kernel: Kernel, { to, body: request }: Message<'request'>): void {
  const site = state.sites[to]
  const capacity = clusterAt(state, to)?.parts.find(p => p.site === to)?.capacity ?? Infinity
  if (kernel.now - site.windowStartedAt >= SECOND) {
    site.windowStartedAt = kernel.now - (kernel.now % SECOND)
    site.requestsInWindow = 0
  }
  if (site.requestsInWindow >= capacity) return sendAnswer(state, kernel, to, request, 'overload')
  site.requestsInWindow++
  if (!request.isWrite) return sendAnswer(state, kernel, to, request, 'served')
  const primarySite = primaryKnownAt(state, to)
  if (primarySite === to) write(state, kernel, to, request)
  else send(state, kernel, 'forward', to, primarySite, request)
}

/** A site without a database node uses the primary known to the first node. */
const primaryKnownAt = (state: FleetState, site: number) => (nodeAt(state, site) ?? state.nodes[0]).primarySite

/** Whether a write that a site accepts now would be confirmed. */
export function canWriteFrom(state: FleetState, kernel: Kernel, site: number): boolean {
  const primary = nodeAt(state, primaryKnownAt(state, site))
  if (!primary || !canReach(state, site, primary.site) || !mayServe(state, kernel, primary)) return false
  if (!answersUsers(state, site) || !runsDatabase(state, primary.site)) return false
  return (
    state.description.data.mode === 'async' ||
    primary.syncReplicas.every(replica => canReach(state, primary.site, replica) && runsDatabase(state, replica))
  )
}

export function onAnswer(state: FleetState, kernel: Kernel, { body }: Message<'answer'>): void {
  const { request, result } = body
  endRequest(state, kernel, request.id, result)
}

export function handleRequestTimeout(state: FleetState, kernel: Kernel, id: number): void {
  endRequest(state, kernel, id, 'timeout')
}

function endRequest(state: FleetState, kernel: Kernel, id: number, result: RequestResult): void {
  const index = state.pendingRequests.findIndex(r => r.id === id)
  if (index < 0) return
  const [request] = state.pendingRequests.splice(index, 1)
  const group = state.userGroups[request.userGroup]
  const isServed = result === 'served'
  const kind = request.isWrite ? 'write' : 'read'
  group.consecutiveFailures[kind] = isServed ? 0 : group.consecutiveFailures[kind] + 1
  recordEvent(
    kernel,
    Code.RequestEnded,
    request.userGroup,
    id,
    enumCode('outcome', isServed ? 'ok' : result === 'timeout' ? 'unknown' : 'failed'),
    enumCode('why', result),
    Number(request.isWrite),
    group.consecutiveFailures[kind],
  )
  if (isServed) group.servedCount++
  else group.failedCount++
  if (!request.isWrite) return
  const isLatest = request.sentAt > (group.lastWrite?.sentAt ?? -1)
  if (isLatest) group.lastWrite = { sentAt: request.sentAt, result }
  if (!isServed) {
    // A write sent before a repair may time out after a later one has succeeded.
    if (isLatest && group.writesFailingSince < 0) group.writesFailingSince = request.sentAt
    return
  }
  group.writesFailingSince = -1
  const { metrics } = state
  // Both metrics are -1 until set: the primary was lost, and this is the first successful write sent since.
  if (metrics.primaryLostAt >= 0 && metrics.rto < 0 && request.sentAt > metrics.primaryLostAt) {
    metrics.rto = kernel.now - metrics.primaryLostAt
    if (state.epoch > metrics.lostEpoch) metrics.failoverRto = metrics.rto
    recordEvent(kernel, Code.Recovered, metrics.rto)
  }
}
