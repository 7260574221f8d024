/**
 * A producer (KafkaProducer). It sends each message to the partition leader and retries on errors. The outcome is
 * acknowledged, refused, or unknown if a failed attempt may have been appended.
 *
 * Simplification: messages are sent in order but carry no sequence number, so a leader may append them out of order.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { record } from '../../kernel/trace.ts'
import { schedule } from '../../kernel/world.ts'
import type { Kernel } from '../../kernel/world.ts'
import { connect, disconnect, isAnswering } from './connection.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { ScheduledKind, ErrorCode, Outcome } from './state.ts'
import type { Attempt, Client, KafkaState, Message } from './state.ts'
import { send } from './transport.ts'

/** From retry.backoff.ms to retry.backoff.max.ms, µs: each wait is twice the one before. */
const RETRY_DELAYS = [100_000, 200_000, 400_000, 800_000, 1_000_000]
/** max.in.flight.requests.per.connection. */
const MAX_IN_FLIGHT = 5

export function handlePeriodicProduce(state: KafkaState, kernel: Kernel, client: Client): void {
  if (state.messages.length >= LIMITS.messages) return
  schedule(kernel, client.produceInterval, ScheduledKind.PeriodicProduce, NOBODY, client.index)
  produce(state, kernel, client)
}

/** Creates and sends a message. For a mirror, `copyOf` is the id of the source message. */
export function produce(state: KafkaState, kernel: Kernel, client: Client, copyOf = -1): void {
  const partition = client.targetPartitions[client.producedCount % client.targetPartitions.length]
  const message: Message = {
    id: state.messages.length,
    client: client.index,
    partition,
    sizeBytes: client.messageBytes,
    acks: client.acks,
    copyOf,
    sentAt: kernel.now,
    outcome: Outcome.Waiting,
    error: ErrorCode.None,
    attempts: 0,
    maybeWritten: false,
    sentTo: -1,
    endedAt: -1,
    offset: -1,
  }
  state.messages.push(message)
  client.producedCount++
  record(kernel.trace, kernel.now, Code.Asked, client.endpoint, message.id, partition, copyOf)
  schedule(kernel, state.settings.deliveryTimeout, ScheduledKind.DeliveryTimeout, NOBODY, message.id)
  const isBehindAnother = client.queuedMessageIds.some(id => state.messages[id].partition === partition)
  if (isBehindAnother || !trySend(state, kernel, client, message)) enqueue(kernel, client, message)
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
  const leader = connect(state, kernel, client, partition)?.leader
  if (leader === undefined || !isAnswering(state, kernel, client, leader)) {
    if (message.error !== ErrorCode.LeaderNotAvailable)
      record(kernel.trace, kernel.now, Code.NoLeader, client.endpoint, id, partition)
    message.error = ErrorCode.LeaderNotAvailable
  }
  if (leader === undefined || inFlightTo(state, client, leader).length >= MAX_IN_FLIGHT) return false
  const attempt: Attempt = { message: id, attempt: ++message.attempts }
  send(state, kernel, client.endpoint, leader, { kind: 'produce', ...attempt })
  schedule(kernel, state.settings.requestTimeout, ScheduledKind.RequestTimeout, NOBODY, attempt)
  message.sentTo = leader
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
  { message: id, attempt, error, offset }: Attempt & { readonly error: ErrorCode; readonly offset: number },
): void {
  const message = state.messages[id]
  if (!isAwaited(message, attempt)) return
  if (error !== ErrorCode.None) return handleFailure(state, kernel, message, error)
  message.offset = offset
  finishDelivery(state, kernel, message, Outcome.Acknowledged, ErrorCode.None)
  const client = state.clients[message.client]
  client.flushRetryCount = 0
  sendQueued(state, kernel, client)
}

/** A reset or a request timeout closes the connection, which fails every request in flight on it. */
export function handleConnectionFailure(state: KafkaState, kernel: Kernel, failed: Attempt, error: ErrorCode): void {
  const message = state.messages[failed.message]
  // With acks=0 no response is awaited, and the timeout stands for the periodic refresh of the metadata.
  if (message.acks === 0) disconnect(state.clients[message.client], message.partition)
  if (!isAwaited(message, failed.attempt)) return
  for (const inFlight of inFlightTo(state, state.clients[message.client], message.sentTo))
    handleFailure(state, kernel, inFlight, error)
}

/** Queues the message again, or reports the error if retries are disabled. */
function handleFailure(state: KafkaState, kernel: Kernel, message: Message, error: ErrorCode): void {
  const client = state.clients[message.client]
  stopAwaiting(client, message)
  disconnect(client, message.partition)
  message.error = error
  // Any other error can follow the append, NOT_LEADER_OR_FOLLOWER included (DelayedProduce.tryComplete).
  if (error !== ErrorCode.NotEnoughReplicas) message.maybeWritten = true
  if (!client.canRetry) return finishDelivery(state, kernel, message, outcomeOf(message), error)
  record(kernel.trace, kernel.now, Code.Retried, client.endpoint, message.id, error)
  enqueue(kernel, client, message)
}

const outcomeOf = ({ maybeWritten, sentTo }: Message) =>
  maybeWritten || sentTo >= 0 ? Outcome.Unknown : Outcome.Refused

export function handleDeliveryTimeout(state: KafkaState, kernel: Kernel, id: number): void {
  const message = state.messages[id]
  if (message.outcome !== Outcome.Waiting) return
  // Its request timeout will be ignored, and would have closed the connection.
  if (message.sentTo >= 0) disconnect(state.clients[message.client], message.partition)
  const error = message.error === ErrorCode.None ? ErrorCode.DeliveryTimeout : message.error
  finishDelivery(state, kernel, message, outcomeOf(message), error)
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
  record(kernel.trace, kernel.now, Code.Ended, client.endpoint, message.id, outcome, error)
}
