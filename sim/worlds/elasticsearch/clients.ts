/**
 * Client requests and their coordinating node. A write (kind `index`) waits for a master and a primary until its
 * timeout. A read (kind `count`) is served by any active copy, even without a master, so it can be stale.
 *
 * Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Reading and writing documents” and `cluster.no_master_block`; Java class
 * TransportReplicationAction.
 */
import { CUT, LOST, settingsOf, transmit } from '../../kernel/network.ts'
import { NOBODY as NO_OWNER } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { WRITE_TIMEOUT } from './description.ts'
import { EventCode } from './events.ts'
import { isWriteBlocked, localCopyOf, shardByKey } from './shards.ts'
import {
  CopyStatus,
  isRelocationTarget,
  NO_NODE,
  Outcome,
  toShardKey,
  type Client,
  type Copy,
  type PendingRequest,
  type ElasticState,
  type NodeState,
  type Request,
} from './state.ts'
import { isUp, send, createMessage, deliverAt } from './transport.ts'
import { EndReason, Msg } from './enums.ts'
import { ScheduledKind, schedule, type Message } from './scheduled.ts'

/** Extra time a client waits beyond the request's timeout, µs. */
const CLIENT_GRACE_PERIOD = 1_000_000
/** Delay before resending a write that reached the wrong node, µs. */
const MISROUTED_RETRY_DELAY = 200_000

const timeoutOf = (state: ElasticState, { client }: Request) =>
  state.clients[client].description.timeout ?? WRITE_TIMEOUT

/** Routes a document to a shard. The request id stands in for the document id. */
export const targetShardKeyOf = (state: ElasticState, { id, indexId }: Request) =>
  toShardKey(indexId, id % state.indices[indexId].shards)

export function startRequest(
  state: ElasticState,
  kernel: Kernel,
  client: Client,
  kind: Request['kind'],
  indexId: number,
  node: number | null,
): void {
  const id = state.requests.length
  const request: Request = {
    id,
    client: client.index,
    kind,
    indexId,
    sentAt: kernel.now,
    node: NO_NODE,
    outcome: Outcome.Waiting,
    endReason: 0,
    answeredAt: 0,
    docCount: 0,
  }
  state.requests.push(request)
  sendRequest(state, kernel, request, node === null ? client.nodes : [node])
  schedule(kernel, timeoutOf(state, request) + CLIENT_GRACE_PERIOD, ScheduledKind.ClientDeadline, NO_OWNER, id)
}

function sendRequest(state: ElasticState, kernel: Kernel, request: Request, nodes: readonly number[]): void {
  const { endpoint } = state.clients[request.client]
  for (const to of nodes) {
    if (!isUp(kernel, to)) continue
    const arrivesAt = transmit(state.network, kernel.now, endpoint, to)
    if (arrivesAt === CUT || arrivesAt === LOST) continue
    request.node = to
    recordEvent(kernel, EventCode.RequestSent, request.client, request.id, to + 1, arrivesAt - kernel.now)
    deliverAt(state, kernel, arrivesAt, createMessage(kernel, Msg.Request, endpoint, to, { requestId: request.id }))
    return
  }
  recordEvent(kernel, EventCode.NobodyReachable, request.client, request.id)
  endRequest(kernel, request, Outcome.Failed, EndReason.ConnectionLost)
}

function endRequest(kernel: Kernel, request: Request, outcome: Outcome, reason: number): void {
  if (request.outcome !== Outcome.Waiting) return
  request.outcome = outcome
  request.endReason = reason
  request.answeredAt = kernel.now
  recordEvent(kernel, EventCode.RequestEnded, request.client, request.id, outcome, reason, request.docCount)
}

/** A write that times out may have been applied, so its outcome is unknown. A read simply fails. */
export function handleClientDeadline(state: ElasticState, kernel: Kernel, id: number): void {
  const request = state.requests[id]
  endRequest(kernel, request, request.kind === 'index' ? Outcome.Unknown : Outcome.Failed, EndReason.Timeout)
}

export function handleConnectionLost(state: ElasticState, kernel: Kernel, client: Client, node: number): void {
  for (const request of state.requests) {
    if (request.client !== client.index || request.node !== node || request.outcome !== Outcome.Waiting) continue
    endRequest(kernel, request, request.kind === 'index' ? Outcome.Unknown : Outcome.Failed, EndReason.ConnectionLost)
  }
}

export function handleRequest(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const pending: PendingRequest = { requestId: message.requestId, sentTo: NO_NODE, triedNodes: [], docCounts: [] }
  node.pendingRequests = [...node.pendingRequests, pending]
  schedule(
    kernel,
    timeoutOf(state, state.requests[message.requestId]),
    ScheduledKind.RequestTimeout,
    node.index,
    message.requestId,
  )
  routeRequest(state, kernel, node, pending)
}

export function retryPendingRequests(state: ElasticState, kernel: Kernel, node: NodeState): void {
  for (const pending of node.pendingRequests) {
    // Resend if the target has left the cluster. Operations are idempotent.
    const { sentTo } = pending
    if (sentTo !== NO_NODE && node.appliedState?.nodes.includes(sentTo)) continue
    pending.sentTo = NO_NODE
    routeRequest(state, kernel, node, pending)
  }
}

function routeRequest(state: ElasticState, kernel: Kernel, node: NodeState, pending: PendingRequest): void {
  const request = state.requests[pending.requestId]
  if (request.kind === 'count') return routeRead(state, kernel, node, pending)
  const reason = blockReason(state, node, request)
  if (reason !== EndReason.None)
    return recordEvent(kernel, EventCode.RequestBlocked, node.index + 1, request.id, reason)
  const shardKey = targetShardKeyOf(state, request)
  pending.sentTo = shardByKey(node.appliedState, shardKey)!.copies.find(c => c.isPrimary)!.node
  pending.triedNodes = [pending.sentTo]
  send(state, kernel, node.index, pending.sentTo, 'PrimaryOp', { shardKey, requestId: request.id })
}

/** Why this node cannot forward a write yet, or `EndReason.None`. */
function blockReason(state: ElasticState, node: NodeState, request: Request): number {
  if (node.appliedState === null) return EndReason.NotRecovered
  if (isWriteBlocked(node)) return EndReason.NoMaster
  const shard = shardByKey(node.appliedState, targetShardKeyOf(state, request))
  if (!shard) return EndReason.NoIndex
  return shard.copies.some(c => c.isPrimary && c.status === CopyStatus.Started)
    ? EndReason.None
    : EndReason.PrimaryInactive
}

export function handlePrimaryOpResponse(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const pending = node.pendingRequests.find(c => c.requestId === message.requestId)
  if (!pending || pending.sentTo !== message.from) return
  if (!message.isRefused) return respond(state, kernel, node, pending, Outcome.Ok, EndReason.None)
  // The request is retried with the next cluster state.
  pending.sentTo = NO_NODE
  // This node may already have the latest state, as after a primary handoff, so a timer is needed too.
  if (message.isMisrouted) schedule(kernel, MISROUTED_RETRY_DELAY, ScheduledKind.RetryRequests, node.index, null)
}

/** After a connection closes, writes sent to that peer wait for the next state and reads try another copy. */
export function handlePeerLost(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  for (const pending of node.pendingRequests) {
    if (pending.sentTo !== peer) continue
    pending.sentTo = NO_NODE
    if (state.requests[pending.requestId].kind === 'count') routeRead(state, kernel, node, pending)
  }
}

/** Reads the shards in turn, where Elasticsearch reads them together. The result is partial if some have no copy. */
function routeRead(state: ElasticState, kernel: Kernel, node: NodeState, pending: PendingRequest): void {
  const request = state.requests[pending.requestId]
  if (node.appliedState === null) return respond(state, kernel, node, pending, Outcome.Failed, EndReason.NotRecovered)
  const { docCounts } = pending
  if (docCounts.length === state.indices[request.indexId].shards) {
    const counts = docCounts.filter(count => count !== null)
    const outcome = counts.length > 0 ? Outcome.Ok : Outcome.Failed
    const reason = docCounts.includes(null) ? EndReason.NoShard : EndReason.None
    const total = counts.reduce((sum, count) => sum + count, 0)
    return respond(state, kernel, node, pending, outcome, reason, total)
  }
  const shardKey = toShardKey(request.indexId, docCounts.length)
  const copy = selectCopy(state, node, pending, shardKey)
  if (!copy) return readNextShard(state, kernel, node, pending, null)
  pending.sentTo = copy.node
  pending.triedNodes = [...pending.triedNodes, copy.node]
  send(state, kernel, node.index, copy.node, 'Read', { shardKey, requestId: request.id })
}

function readNextShard(
  state: ElasticState,
  kernel: Kernel,
  node: NodeState,
  pending: PendingRequest,
  docCount: number | null,
): void {
  pending.docCounts = [...pending.docCounts, docCount]
  pending.triedNodes = []
  pending.sentTo = NO_NODE
  routeRead(state, kernel, node, pending)
}

/**
 * Adaptive replica selection, which ignores zones since 8.0. It ranks nodes by requests in progress and response time,
 * for which the link's latency stands here. Equal copies take turns.
 */
function selectCopy(
  state: ElasticState,
  node: NodeState,
  { requestId, triedNodes }: PendingRequest,
  shardKey: number,
): Copy | undefined {
  const untried = shardByKey(node.appliedState, shardKey)?.copies.filter(c => !triedNodes.includes(c.node)) ?? []
  const started = untried.filter(c => c.status === CopyStatus.Started)
  // A relocation may have completed in a state that this node has not applied yet.
  const copies = started.length > 0 ? started : untried.filter(isRelocationTarget)
  const loadOf = (copy: Copy) => node.pendingRequests.filter(p => p.sentTo === copy.node).length
  const latencyOf = (copy: Copy) =>
    copy.node === node.index ? 0 : settingsOf(state.network, node.index, copy.node).latency
  const compare = (a: Copy, b: Copy) => loadOf(a) - loadOf(b) || latencyOf(a) - latencyOf(b)
  const best = copies.filter(copy => copies.every(other => compare(copy, other) <= 0))
  return best[requestId % best.length]
}

export function handleRead(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const local = localCopyOf(node, message.shardKey)
  const isRefused = !local?.isOpen || !(local.isStarted || local.isRecovered)
  // In a `ReadResponse`, `seq` carries the document count.
  send(state, kernel, node.index, message.from, 'ReadResponse', {
    requestId: message.requestId,
    isRefused,
    seq: local?.docIds.length ?? 0,
  })
}

export function handleReadResponse(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const pending = node.pendingRequests.find(c => c.requestId === message.requestId)
  if (!pending || pending.sentTo !== message.from) return
  if (message.isRefused) return routeRead(state, kernel, node, pending)
  readNextShard(state, kernel, node, pending, message.seq)
}

export function handleRequestTimeout(state: ElasticState, kernel: Kernel, node: NodeState, id: number): void {
  const pending = node.pendingRequests.find(c => c.requestId === id)
  if (!pending) return
  if (state.requests[id].kind === 'count')
    return respond(state, kernel, node, pending, Outcome.Failed, EndReason.Timeout)
  const reason = blockReason(state, node, state.requests[id])
  // A write that was sent to a primary may have been applied even without a response.
  const outcome = pending.triedNodes.length === 0 ? Outcome.Failed : Outcome.Unknown
  respond(state, kernel, node, pending, outcome, reason === EndReason.None ? EndReason.Timeout : reason)
}

function respond(
  state: ElasticState,
  kernel: Kernel,
  node: NodeState,
  pending: PendingRequest,
  outcome: Outcome,
  reason: number,
  docCount = 0,
): void {
  node.pendingRequests = node.pendingRequests.filter(c => c !== pending)
  const { id, client } = state.requests[pending.requestId]
  const { endpoint } = state.clients[client]
  const arrivesAt = transmit(state.network, kernel.now, node.index, endpoint)
  if (arrivesAt === CUT || arrivesAt === LOST) return
  recordEvent(kernel, EventCode.AnswerSent, node.index + 1, id, outcome, arrivesAt - kernel.now)
  const answer = createMessage(kernel, Msg.Answer, node.index, endpoint, {
    requestId: id,
    // All messages share one shape, so an answer carries its results in these unrelated numeric fields.
    seq: docCount,
    term: outcome,
    version: reason,
  })
  deliverAt(state, kernel, arrivesAt, answer)
}

export function handleAnswer(state: ElasticState, kernel: Kernel, message: Message): void {
  const request = state.requests[message.requestId]
  if (request.outcome !== Outcome.Waiting) return
  // See `respond`: `seq` holds the document count, `term` the outcome and `version` the `EndReason`.
  request.docCount = message.seq
  endRequest(kernel, request, message.term as Outcome, message.version)
}
