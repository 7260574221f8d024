/**
 * A producer (KafkaProducer). It sends each message to the partition leader and retries on errors. The outcome is
 * acknowledged, refused, or unknown if a failed attempt may have been appended.
 *
 * Simplifications: messages are independent, with no ordering guarantee, and metadata lookups take no time.
 */
import { isCut } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { record } from '../../kernel/trace.ts'
import { schedule } from '../../kernel/world.ts'
import type { Kernel } from '../../kernel/world.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { ScheduledKind, ErrorCode, Outcome } from './state.ts'
import type { Attempt, Client, KafkaState, Message } from './state.ts'
import { send } from './transport.ts'

/** From retry.backoff.ms to retry.backoff.max.ms, µs: each wait is twice the one before. */
const RETRY_DELAYS = [100_000, 200_000, 400_000, 800_000, 1_000_000]

const ERRORS_BEFORE_APPEND: readonly ErrorCode[] = [ErrorCode.NotEnoughReplicas, ErrorCode.NotLeaderOrFollower]

/** Reads the partition's leader and epoch from a reachable broker, preferably local. Null if there is none. */
export function lookUpLeader(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  partition: number,
): { readonly leader: number; readonly epoch: number } | null {
  const { cluster } = state.partitions[partition]
  const clientSite = state.network.endpoints[client.endpoint].site
  const reachable = state.brokers.filter(
    b =>
      b.cluster === cluster &&
      kernel.processes[b.index].status === ProcessStatus.Up &&
      canReach(state, client, b.index),
  )
  const broker = reachable.find(b => state.network.endpoints[b.index].site === clientSite) ?? reachable.at(0)
  const partitionState = broker?.metadata.image.partitions[partition]
  return partitionState ? { leader: partitionState.leader, epoch: partitionState.leaderEpoch } : null
}

function canReach({ network }: KafkaState, { endpoint }: Client, process: number): boolean {
  return !isCut(network, endpoint, process) && !isCut(network, process, endpoint)
}

export function handlePeriodicProduce(state: KafkaState, kernel: Kernel, client: Client): void {
  if (state.messages.length >= LIMITS.messages) return
  schedule(kernel, client.produceInterval, ScheduledKind.PeriodicProduce, NOBODY, client.index)
  produce(state, kernel, client, client.targetPartitions[client.producedCount % client.targetPartitions.length])
}

export function produce(state: KafkaState, kernel: Kernel, client: Client, partition: number, copyOf = -1): Message {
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
    isInFlight: false,
    endedAt: -1,
    offset: -1,
  }
  state.messages.push(message)
  client.producedCount++
  record(kernel.trace, kernel.now, Code.Asked, client.endpoint, message.id, partition, copyOf)
  schedule(kernel, state.settings.deliveryTimeout, ScheduledKind.DeliveryTimeout, NOBODY, message.id)
  client.queuedMessageIds.push(message.id)
  flushQueue(state, kernel, client)
  return message
}

/** Sends the queued messages in order, and schedules a retry for those that still have no leader. */
function flushQueue(state: KafkaState, kernel: Kernel, client: Client): void {
  const { queuedMessageIds } = client
  client.queuedMessageIds = []
  for (const id of queuedMessageIds)
    if (state.messages[id].outcome === Outcome.Waiting) attempt(state, kernel, client, state.messages[id])
  if (client.queuedMessageIds.length === 0) {
    client.flushRetryCount = 0
  } else if (!client.isFlushScheduled) {
    client.isFlushScheduled = true
    schedule(
      kernel,
      RETRY_DELAYS[Math.min(client.flushRetryCount++, RETRY_DELAYS.length - 1)],
      ScheduledKind.Flush,
      NOBODY,
      client.index,
    )
  }
}

export function handleFlush(state: KafkaState, kernel: Kernel, client: Client): void {
  client.isFlushScheduled = false
  flushQueue(state, kernel, client)
}

function attempt(state: KafkaState, kernel: Kernel, client: Client, message: Message): void {
  const { id, partition } = message
  const leaderInfo = lookUpLeader(state, kernel, client, partition)
  if (leaderInfo === null || leaderInfo.leader < 0) return waitForLeader(kernel, client, message)
  // A reachable machine whose broker is stopped refuses the connection immediately.
  if (kernel.processes[leaderInfo.leader].status === ProcessStatus.Down && canReach(state, client, leaderInfo.leader))
    return waitForLeader(kernel, client, message)
  message.attempts++
  message.isInFlight = true
  const wasSent = send(state, kernel, client.endpoint, leaderInfo.leader, {
    kind: 'produce',
    message: id,
    attempt: message.attempts,
  })
  if (message.acks === 0)
    return finishDelivery(
      kernel,
      client,
      message,
      wasSent ? Outcome.Acknowledged : Outcome.Unknown,
      wasSent ? ErrorCode.None : ErrorCode.NetworkException,
    )
  const body: Attempt = { message: id, attempt: message.attempts }
  schedule(kernel, state.settings.requestTimeout, ScheduledKind.RequestTimeout, NOBODY, body)
}

function waitForLeader(kernel: Kernel, client: Client, message: Message): void {
  if (message.error !== ErrorCode.LeaderNotAvailable)
    record(kernel.trace, kernel.now, Code.NoLeader, client.endpoint, message.id, message.partition)
  message.error = ErrorCode.LeaderNotAvailable
  client.queuedMessageIds.push(message.id)
}

function scheduleRetry(kernel: Kernel, { id, attempts }: Message): void {
  schedule(kernel, RETRY_DELAYS[Math.min(attempts, RETRY_DELAYS.length) - 1], ScheduledKind.Retry, NOBODY, id)
}

export function handleRetry(state: KafkaState, kernel: Kernel, id: number): void {
  const message = state.messages[id]
  if (message.outcome !== Outcome.Waiting || message.isInFlight) return
  const client = state.clients[message.client]
  client.queuedMessageIds.push(id)
  flushQueue(state, kernel, client)
}

export function handleProduced(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  {
    message: id,
    attempt,
    error,
    offset,
  }: { readonly message: number; readonly attempt: number; readonly error: ErrorCode; readonly offset: number },
): void {
  const message = state.messages[id]
  if (message.outcome !== Outcome.Waiting || !message.isInFlight || attempt !== message.attempts) return
  if (error === ErrorCode.None) {
    message.offset = offset
    return finishDelivery(kernel, client, message, Outcome.Acknowledged, ErrorCode.None)
  }
  handleFailure(kernel, client, message, error)
}

export function handleProduceConnectionError(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  { message: id, attempt }: Attempt,
): void {
  const message = state.messages[id]
  if (message.outcome === Outcome.Waiting && message.isInFlight && attempt === message.attempts)
    handleFailure(kernel, client, message, ErrorCode.NetworkException)
}

export function handleRequestTimeout(state: KafkaState, kernel: Kernel, { message: id, attempt }: Attempt): void {
  const message = state.messages[id]
  if (message.outcome === Outcome.Waiting && message.isInFlight && attempt === message.attempts)
    handleFailure(kernel, state.clients[message.client], message, ErrorCode.RequestTimedOut)
}

function handleFailure(kernel: Kernel, client: Client, message: Message, error: ErrorCode): void {
  message.isInFlight = false
  message.error = error
  if (!ERRORS_BEFORE_APPEND.includes(error)) message.maybeWritten = true
  if (!client.canRetry) return finishDelivery(kernel, client, message, outcomeOf(message), error)
  record(kernel.trace, kernel.now, Code.Retried, client.endpoint, message.id, error)
  scheduleRetry(kernel, message)
}

const outcomeOf = ({ maybeWritten, isInFlight }: Message) =>
  maybeWritten || isInFlight ? Outcome.Unknown : Outcome.Refused

export function handleDeliveryTimeout(state: KafkaState, kernel: Kernel, id: number): void {
  const message = state.messages[id]
  if (message.outcome !== Outcome.Waiting) return
  finishDelivery(
    kernel,
    state.clients[message.client],
    message,
    outcomeOf(message),
    message.error === ErrorCode.None ? ErrorCode.DeliveryTimeout : message.error,
  )
}

function finishDelivery(kernel: Kernel, client: Client, message: Message, outcome: Outcome, error: ErrorCode): void {
  message.outcome = outcome
  message.error = error
  message.isInFlight = false
  message.endedAt = kernel.now
  record(kernel.trace, kernel.now, Code.Ended, client.endpoint, message.id, outcome, error)
}
