/**
 * A consumer reads each partition in order, up to the high watermark. If an election truncated the log, it seeks to the
 * divergence point (KIP-320) or to the end. A mirror (MirrorMaker 2) is a consumer that asynchronously produces what it
 * reads to another cluster.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { connect, disconnect, isStopped } from './connection.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { produce } from './producer.ts'
import {
  ErrorCode,
  type Client,
  type FetchResponse,
  type KafkaState,
  type ConsumerPosition,
  type FetchRequest,
} from './state.ts'
import { send } from './transport.ts'
import { ScheduledKind, schedule, type Refetch } from './scheduled.ts'

/** Delay before retrying a fetch, µs. Always the maximum backoff. */
const RETRY_DELAY = 1_000_000

export function handleConsumerRefetch(
  state: KafkaState,
  kernel: Kernel,
  { client, partition, correlationId }: Refetch,
): void {
  const consumer = state.clients[client]
  const position = consumer.positions.find(p => p.partition === partition)
  if (position && position.correlationId === correlationId) consume(state, kernel, consumer, position)
}

/** Fetches from the current offset. A new correlation id makes stale responses and retries recognizable. */
function consume(state: KafkaState, kernel: Kernel, client: Client, position: ConsumerPosition): void {
  if (isStopped(state, client)) return scheduleRefetch(kernel, client, position)
  const { partition, offset, lastEpoch } = position
  const connection = connect(state, kernel, client, partition)
  position.correlationId++
  if (connection === null) return handleFetchError(kernel, client, position, ErrorCode.LeaderNotAvailable)
  send(state, kernel, client.endpoint, connection.leader, {
    kind: 'fetch',
    partition,
    leaderEpoch: connection.epoch,
    offset,
    lastEpoch,
    // Only followers have an incarnation (broker epoch).
    incarnation: -1,
    correlationId: position.correlationId,
  })
}

/** Schedules a retry. Consecutive identical errors are traced once. */
function handleFetchError(kernel: Kernel, client: Client, position: ConsumerPosition, error: ErrorCode): void {
  if (position.error !== error) recordEvent(kernel, Code.Unreadable, client.endpoint, position.partition, error)
  position.error = error
  scheduleRefetch(kernel, client, position)
}

function scheduleRefetch(kernel: Kernel, client: Client, { partition, correlationId }: ConsumerPosition): void {
  const body: Refetch = { client: client.index, partition, correlationId }
  schedule(kernel, RETRY_DELAY, ScheduledKind.Refetch, NOBODY, body)
}

/** Sends a lost fetch to the same leader again, as TCP would, until request.timeout.ms. */
export function handleConsumerConnectionError(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  { partition, correlationId }: FetchRequest | FetchResponse,
): void {
  const position = client.positions.find(p => p.partition === partition)
  if (position?.correlationId !== correlationId) return
  if (kernel.now - position.answeredAt >= state.settings.requestTimeout) disconnect(client, partition)
  handleFetchError(kernel, client, position, ErrorCode.NetworkException)
}

export function handleConsumerFetched(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  response: FetchResponse,
): void {
  const position = client.positions.find(p => p.partition === response.partition)
  if (position?.correlationId !== response.correlationId) return
  if (isStopped(state, client)) return scheduleRefetch(kernel, client, position)
  position.answeredAt = kernel.now
  if (response.divergence !== null) {
    seek(kernel, client, position, response.divergence.endOffset, response.divergence.epoch)
  } else if (response.error === ErrorCode.OffsetOutOfRange) {
    // auto.offset.reset=latest. The epoch at that offset is unknown (-1).
    seek(kernel, client, position, response.highWatermark, -1)
  } else if (response.error !== ErrorCode.None) {
    disconnect(client, response.partition)
    return handleFetchError(kernel, client, position, response.error)
  }
  position.error = ErrorCode.None
  consumeRecords(state, kernel, client, position, response)
  consume(state, kernel, client, position)
}

function consumeRecords(
  state: KafkaState,
  kernel: Kernel,
  client: Client,
  position: ConsumerPosition,
  { records }: FetchResponse,
): void {
  if (records.length === 0) return
  const last = records[records.length - 1]
  recordEvent(
    kernel,
    Code.Read,
    client.endpoint,
    position.partition,
    position.offset,
    records[0].messageId,
    records.length,
  )
  for (const r of records) {
    position.readMessageIds.push(r.messageId)
    if (client.kind === 'mirror' && state.messages.length < LIMITS.messages) produce(state, kernel, client, r.messageId)
  }
  position.offset += records.length
  position.lastEpoch = last.epoch
}

function seek(kernel: Kernel, client: Client, position: ConsumerPosition, to: number, epoch: number): void {
  if (to !== position.offset)
    recordEvent(kernel, Code.ConsumerMoved, client.endpoint, position.partition, position.offset, to)
  position.offset = to
  position.lastEpoch = epoch
}
