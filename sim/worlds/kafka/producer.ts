/**
 * A producer (KafkaProducer). It sends each message to the partition leader and retries on errors. The outcome is
 * acknowledged, refused, or unknown if a failed attempt may have been appended.
 *
 * A broker reads a connection's next request only once it has answered the last. Here the producer holds the request
 * back instead. A message larger than batch.size is never held: it stands for the traffic of several producers.
 *
 * Simplification: messages are sent in order but carry no sequence number, so a leader may append them out of order.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { connect, disconnect, isAnswering, isStopped } from './connection.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import {
  ACKS_ALL,
  ErrorCode,
  Outcome,
  type Attempt,
  type Client,
  type KafkaState,
  type Message,
  type ProduceResponse,
} from './state.ts'
import { send } from './transport.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

/** From retry.backoff.ms to retry.backoff.max.ms, µs: each wait is twice the one before. */
const RETRY_DELAYS = [100_000, 200_000, 400_000, 800_000, 1_000_000]
/** max.in.flight.requests.per.connection. */
const MAX_IN_FLIGHT = 5
/** batch.size. */
const MAX_BATCH_BYTES = 16_384

export function handlePeriodicProduce(state: KafkaState, kernel: Kernel, client: Client): void {
  if (state.messages.length >= LIMITS.messages) return
  schedule(kernel, client.produceInterval, ScheduledKind.PeriodicProduce, NOBODY, client.index)
  if (!isStopped(state, client)) produce(state, kernel, client)
}

/** Creates and sends a message. For a mirror, `copyOf` is the id of the source message. */
export function produce(state: KafkaState, kernel: Kernel, client: Client, copyOf = -1): void {
  const partition = client.targetPartitions[client.producedCount % client.targetPartitions.length]
  const batchMate = openBatchOf(state, client, partition)
  if (!batchMate) wake(state, kernel, client)
  const message: Message = {
    id: state.messages.length,
    client: client.index,
    partition,
    sizeBytes: client.messageBytes,
    acks: client.acks,
    copyOf,
    sentAt: kernel.now,
    batch: batchMate?.batch ?? state.messages.length,
    batchBytes: (batchMate?.batchBytes ?? 0) + client.messageBytes,
    outcome: Outcome.Waiting,
    error: ErrorCode.None,
    attempts: 0,
    maybeWritten: false,
    sentTo: -1,
    attemptedAt: -1,
    isPipelined: false,
    isHeld: false,
    endedAt: -1,
  }
  state.messages.push(message)
  client.producedCount++
  recordEvent(kernel, Code.Asked, client.endpoint, message.id, partition, copyOf)
  const expiresAt = state.messages[message.batch].sentAt + state.settings.deliveryTimeout
  // Kafka Connect, which runs MirrorMaker 2, sets no limit to delivery.timeout.ms.
  if (client.kind !== 'mirror')
    schedule(kernel, expiresAt - kernel.now, ScheduledKind.DeliveryTimeout, NOBODY, message.id)
  const isBehindAnother = client.queuedMessageIds.some(id => state.messages[id].partition === partition)
  if (isBehindAnother || !trySend(state, kernel, client, message)) enqueue(kernel, client, message)
}

/** The last message of a batch that has never been sent and has room for one more. */
function openBatchOf({ messages }: KafkaState, client: Client, partition: number): Message | undefined {
  const last = messages[client.queuedMessageIds.findLast(id => messages[id].partition === partition) ?? -1]
  const isOpen = last?.attempts === 0 && last.outcome === Outcome.Waiting
  return isOpen && last.batchBytes + client.messageBytes <= MAX_BATCH_BYTES ? last : undefined
}

/**
 * The sender thread checks request.timeout.ms only when something wakes it: a new batch, a response, or that long a
 * sleep (NetworkClient.poll). A silent leader is therefore noticed after one to two timeouts.
 */
function wake(state: KafkaState, kernel: Kernel, client: Client): void {
  client.wokeAt = kernel.now
  for (const id of client.inFlightMessageIds) {
    const { attemptedAt, attempts } = state.messages[id]
    if (kernel.now - attemptedAt >= state.settings.requestTimeout)
      handleConnectionFailure(state, kernel, { message: id, attempt: attempts }, ErrorCode.RequestTimedOut)
  }
}

export function handleRequestTimeout(state: KafkaState, kernel: Kernel, attempt: Attempt): void {
  const message = state.messages[attempt.message]
  if (!isAwaited(message, attempt.attempt)) return
  const client = state.clients[message.client]
  const remainingSleep = client.wokeAt + state.settings.requestTimeout - kernel.now
  if (remainingSleep > 0) schedule(kernel, remainingSleep, ScheduledKind.RequestTimeout, NOBODY, attempt)
  else wake(state, kernel, client)
}

function enqueue(kernel: Kernel, client: Client, { id }: Message): void {
  const queue = client.queuedMessageIds
  queue.splice(queue.findLastIndex(queued => queued < id) + 1, 0, id)
  if (client.isFlushScheduled) return
  client.isFlushScheduled = true
  const delay = RETRY_DELAYS[Math.min(client.flushRetryCount++, RETRY_DELAYS.length - 1)]
  schedule(kernel, delay, ScheduledKind.Flush, NOBODY, client.index)
}

export function handleFlush(state: KafkaState, kernel: Kernel, client: Client): void {
  client.isFlushScheduled = false
  sendQueued(state, kernel, client)
}

function sendQueued(state: KafkaState, kernel: Kernel, client: Client): void {
  const queued = client.queuedMessageIds.map(id => state.messages[id])
  client.queuedMessageIds = []
  for (const message of queued)
    if (message.outcome === Outcome.Waiting && !trySend(state, kernel, client, message))
      enqueue(kernel, client, message)
}

/** Returns false if the message must wait for a leader, or for room on its connection. */
function trySend(state: KafkaState, kernel: Kernel, client: Client, message: Message): boolean {
  const { id, partition } = message
  // A mirror keeps its messages, as if it read them again after its restart.
  if (isStopped(state, client)) return false
  const leader = connect(state, kernel, client, partition)?.leader
  if (leader === undefined || !isAnswering(state, kernel, client, leader)) {
    if (message.error !== ErrorCode.LeaderNotAvailable)
      recordEvent(kernel, Code.NoLeader, client.endpoint, id, partition)
    message.error = ErrorCode.LeaderNotAvailable
  }
  if (leader === undefined) return false
  const batchesAhead = new Set(inFlightTo(state, client, leader).map(({ batch }) => batch))
  batchesAhead.delete(message.batch)
  if (batchesAhead.size >= MAX_IN_FLIGHT) return false
  const attempt: Attempt = { message: id, attempt: ++message.attempts }
  message.isPipelined = batchesAhead.size > 0
  message.isHeld = message.isPipelined && message.acks === ACKS_ALL && message.sizeBytes <= MAX_BATCH_BYTES
  if (!message.isHeld) send(state, kernel, client.endpoint, leader, { kind: 'produce', ...attempt })
  schedule(kernel, state.settings.requestTimeout, ScheduledKind.RequestTimeout, NOBODY, attempt)
  message.sentTo = leader
  message.attemptedAt = client.wokeAt = kernel.now
  client.inFlightMessageIds.push(id)
  if (message.acks === 0) finishDelivery(state, kernel, message, Outcome.Acknowledged, ErrorCode.None)
  return true
}

const inFlightTo = ({ messages }: KafkaState, client: Client, broker: number) =>
  client.inFlightMessageIds.map(id => messages[id]).filter(m => m.sentTo === broker)

const isAwaited = ({ sentTo, attempts }: Message, attempt: number) => sentTo >= 0 && attempts === attempt

export function handleProduced(
  state: KafkaState,
  kernel: Kernel,
  { message: id, attempt, error }: ProduceResponse,
): void {
  const message = state.messages[id]
  if (!isAwaited(message, attempt)) return
  // A real broker reads a pipelined request late, so the producer times out first and looks up the leader again.
  if (error === ErrorCode.RequestTimedOut && message.isPipelined) return
  const client = state.clients[message.client]
  const broker = message.sentTo
  if (error === ErrorCode.None) {
    finishDelivery(state, kernel, message, Outcome.Acknowledged, ErrorCode.None)
    client.flushRetryCount = 0
  } else {
    // The other errors do not make the producer refresh its metadata.
    if (error === ErrorCode.NotLeaderOrFollower) disconnect(client, message.partition)
    handleFailure(state, kernel, message, error)
  }
  releaseNextBatch(state, kernel, client, broker)
  wake(state, kernel, client)
  if (error === ErrorCode.None) sendQueued(state, kernel, client)
}

function releaseNextBatch(state: KafkaState, kernel: Kernel, client: Client, broker: number): void {
  const inFlight = inFlightTo(state, client, broker)
  for (const message of inFlight.filter(({ batch, isHeld }) => isHeld && batch === inFlight[0].batch)) {
    message.isHeld = false
    send(state, kernel, client.endpoint, broker, { kind: 'produce', message: message.id, attempt: message.attempts })
  }
}

/** A reset or a request timeout closes the connection, which fails every request in flight on it. */
export function handleConnectionFailure(state: KafkaState, kernel: Kernel, failed: Attempt, error: ErrorCode): void {
  const message = state.messages[failed.message]
  const client = state.clients[message.client]
  // With acks=0 no response is awaited: the closed connection is the only sign of an error.
  if (message.acks === 0) disconnect(client, message.partition)
  if (!isAwaited(message, failed.attempt)) return
  for (const inFlight of inFlightTo(state, client, message.sentTo)) {
    disconnect(client, inFlight.partition)
    handleFailure(state, kernel, inFlight, error)
  }
}

/** Queues the message again, or reports the error if retries are disabled. */
function handleFailure(state: KafkaState, kernel: Kernel, message: Message, error: ErrorCode): void {
  const client = state.clients[message.client]
  stopAwaiting(client, message)
  message.error = error
  // Any other error can follow the append, NOT_LEADER_OR_FOLLOWER included (DelayedProduce.tryComplete).
  if (error !== ErrorCode.NotEnoughReplicas) message.maybeWritten = true
  if (!client.canRetry) return finishDelivery(state, kernel, message, outcomeOf(message), error)
  recordEvent(kernel, Code.Retried, client.endpoint, message.id, error)
  enqueue(kernel, client, message)
}

const outcomeOf = ({ maybeWritten, sentTo }: Message) =>
  maybeWritten || sentTo >= 0 ? Outcome.Unknown : Outcome.Refused

export function handleDeliveryTimeout(state: KafkaState, kernel: Kernel, id: number): void {
  const message = state.messages[id]
  if (message.outcome !== Outcome.Waiting) return
  const client = state.clients[message.client]
  const broker = message.sentTo
  // Its request timeout will be ignored, and would have closed the connection.
  if (broker >= 0) disconnect(client, message.partition)
  const error = message.error === ErrorCode.None ? ErrorCode.DeliveryTimeout : message.error
  finishDelivery(state, kernel, message, outcomeOf(message), error)
  releaseNextBatch(state, kernel, client, broker)
  wake(state, kernel, client)
}

/** Marks the site as lost. Its producers forget the messages that were waiting. */
export function stopClientsOf(state: KafkaState, kernel: Kernel, site: number): void {
  state.isSiteLost[site] = true
  for (const client of state.clients.filter(each => each.kind === 'producer' && isStopped(state, each))) {
    client.connections.fill(null)
    for (const message of state.messages.filter(m => m.client === client.index && m.outcome === Outcome.Waiting))
      finishDelivery(state, kernel, message, outcomeOf(message), ErrorCode.NetworkException)
  }
}

function stopAwaiting(client: Client, message: Message): void {
  message.sentTo = -1
  client.inFlightMessageIds = client.inFlightMessageIds.filter(id => id !== message.id)
}

function finishDelivery(state: KafkaState, kernel: Kernel, message: Message, outcome: Outcome, error: ErrorCode): void {
  const client = state.clients[message.client]
  stopAwaiting(client, message)
  message.outcome = outcome
  message.error = error
  message.endedAt = kernel.now
  recordEvent(kernel, Code.Ended, client.endpoint, message.id, outcome, error)
}
