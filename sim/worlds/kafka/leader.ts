/**
 * A partition leader (Partition.scala). It appends produced messages, serves fetches and advances the high watermark.
 * It acknowledges immediately with acks=1. With acks=all it waits for the whole ISR, which must have at least
 * min.insync.replicas members.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { maybeExpandIsr } from './alter-partition.ts'
import { Code } from './events.ts'
import type { Partition } from './image.ts'
import { hasMinIsr, highWatermarkOf, maximalIsr, partitionAt } from './isr.ts'
import { findDivergence, type Divergence, type LogRecord } from './log.ts'
import {
  ACKS_ALL,
  ErrorCode,
  isClient,
  replicaOf,
  type Broker,
  type FetchRequest,
  type FollowerState,
  type KafkaState,
  type LeaderState,
  type DelayedFetch,
  type Replica,
  type AlterRefusal,
  type Attempt,
} from './state.ts'
import { resetConnection, send } from './transport.ts'
import { ScheduledKind, schedule, type ProduceTimeout } from './scheduled.ts'

/** replica.fetch.wait.max.ms and fetch.max.wait.ms, µs. */
const MAX_FETCH_WAIT = 500_000
/** replica.fetch.max.bytes and max.partition.fetch.bytes. The first record is sent even if it is larger. */
const MAX_FETCH_BYTES = 1_048_576

export function becomeLeader(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  replica: Replica,
  { replicas, isr }: Partition,
): void {
  replica.leaderState = {
    epochStartOffset: replica.records.length,
    pendingIsrChange: null,
    delayedProduces: [],
    delayedFetches: [],
    followers: replicas
      .filter(b => b !== broker.index)
      .map(b => ({
        broker: b,
        logEndOffset: -1,
        incarnation: -1,
        caughtUpAt: isr.includes(b) ? kernel.now : -Infinity,
        lastFetchAt: -Infinity,
        lastFetchLeaderEndOffset: 0,
      })),
  }
  recordEvent(
    kernel,
    Code.Leads,
    broker.index,
    replica.partition,
    replica.leaderEpoch,
    replica.records.length,
    replica.highWatermark,
  )
  advanceHighWatermark(state, kernel, broker, replica)
}

/** Fails the pending produce and fetch requests, so that their senders look for the new leader. */
export function stopLeading(state: KafkaState, kernel: Kernel, broker: Broker, replica: Replica): void {
  const { leaderState } = replica
  if (leaderState === null) return
  replica.leaderState = null
  for (const w of leaderState.delayedProduces) answerProduce(state, kernel, broker, w, ErrorCode.NotLeaderOrFollower)
  for (const p of leaderState.delayedFetches)
    answerFetch(state, kernel, broker, replica, p.from, p.fetch, ErrorCode.NotLeaderOrFollower)
}

export function adoptIsr(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  replica: Replica,
  partition: Partition,
): void {
  const leaderState = replica.leaderState as LeaderState
  if (leaderState.pendingIsrChange !== null && partition.partitionEpoch > leaderState.pendingIsrChange.partitionEpoch)
    leaderState.pendingIsrChange = null
  advanceHighWatermark(state, kernel, broker, replica)
}

/** Recomputes the high watermark and completes the requests that were waiting for it. */
function advanceHighWatermark(state: KafkaState, kernel: Kernel, broker: Broker, replica: Replica): void {
  const leaderState = replica.leaderState as LeaderState
  const previousHighWatermark = replica.highWatermark
  replica.highWatermark = highWatermarkOf(state, kernel, broker, replica)
  const hasAdvanced = replica.highWatermark > previousHighWatermark
  if (hasAdvanced)
    recordEvent(
      kernel,
      Code.HighWatermark,
      broker.index,
      replica.partition,
      previousHighWatermark,
      replica.highWatermark,
    )
  if (leaderState.delayedProduces.length > 0) {
    const completed = leaderState.delayedProduces.filter(w => w.requiredOffset <= replica.highWatermark)
    if (completed.length > 0)
      leaderState.delayedProduces = leaderState.delayedProduces.filter(w => w.requiredOffset > replica.highWatermark)
    const error = hasMinIsr(broker, replica, maximalIsr(partitionAt(broker, replica), leaderState))
      ? ErrorCode.None
      : ErrorCode.NotEnoughReplicasAfterAppend
    for (const w of completed) answerProduce(state, kernel, broker, w, error)
  }
  if (hasAdvanced) completeDelayedFetches(state, kernel, broker, replica)
}

export function handleProduce(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  from: number,
  { message: id, attempt }: Attempt,
): void {
  const { partition, sizeBytes, acks } = state.messages[id]
  const replica = replicaOf(broker, partition)
  const reply = { message: id, attempt, from }
  if (replica === undefined || replica.leaderState === null)
    return answerProduce(state, kernel, broker, reply, ErrorCode.NotLeaderOrFollower)
  if (acks === ACKS_ALL && !hasMinIsr(broker, replica, partitionAt(broker, replica).isr)) {
    recordEvent(kernel, Code.ProduceRefused, broker.index, partition, id, ErrorCode.NotEnoughReplicas)
    return answerProduce(state, kernel, broker, reply, ErrorCode.NotEnoughReplicas)
  }
  // Only a producer with acks=all is idempotent. `end` is the offset after the message, or 0 if it must be appended.
  let end = acks === ACKS_ALL ? replica.records.findIndex(r => r.messageId === id) + 1 : 0
  if (end === 0) {
    const appended: LogRecord = { messageId: id, epoch: replica.leaderEpoch, sizeBytes, writtenAt: kernel.now }
    replica.records.push(appended)
    end = replica.records.length
    recordEvent(kernel, Code.Appended, broker.index, partition, end - 1, id, replica.leaderEpoch)
  }
  if (acks === 1) answerProduce(state, kernel, broker, reply, ErrorCode.None)
  if (acks === ACKS_ALL) {
    replica.leaderState.delayedProduces = [...replica.leaderState.delayedProduces, { ...reply, requiredOffset: end }]
    const body: ProduceTimeout = { partition, message: id, attempt }
    schedule(kernel, state.settings.requestTimeout, ScheduledKind.ProduceTimeout, broker.index, body)
  }
  advanceHighWatermark(state, kernel, broker, replica)
  completeDelayedFetches(state, kernel, broker, replica)
}

export function handleProduceTimeout(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  { partition, message, attempt }: ProduceTimeout,
): void {
  const leaderState = replicaOf(broker, partition)?.leaderState
  const expired = leaderState?.delayedProduces.find(w => w.message === message && w.attempt === attempt)
  if (!leaderState || !expired) return
  leaderState.delayedProduces = leaderState.delayedProduces.filter(w => w !== expired)
  answerProduce(state, kernel, broker, expired, ErrorCode.RequestTimedOut)
}

/** With acks=0 only errors get here, and close the connection. */
function answerProduce(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  { message, attempt, from }: Attempt & { readonly from: number },
  error: ErrorCode,
): void {
  if (state.messages[message].acks !== 0)
    send(state, kernel, broker.index, from, { kind: 'produced', message, attempt, error })
  else resetConnection(state, kernel, broker.index, from, { kind: 'produce', message, attempt })
}

export function handleFetch(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  from: number,
  fetch: FetchRequest,
): void {
  const replica = replicaOf(broker, fetch.partition)
  if (replica === undefined) return
  const answer = (error: ErrorCode, divergence: Divergence | null = null) =>
    answerFetch(state, kernel, broker, replica, from, fetch, error, divergence)
  if (replica.leaderState === null) return answer(ErrorCode.NotLeaderOrFollower)
  if (fetch.leaderEpoch < replica.leaderEpoch) return answer(ErrorCode.FencedLeaderEpoch)
  if (fetch.leaderEpoch > replica.leaderEpoch) return answer(ErrorCode.UnknownLeaderEpoch)
  const divergence = findDivergence(replica.records, fetch.offset, fetch.lastEpoch)
  if (divergence !== null) return answer(ErrorCode.None, divergence)
  const isConsumer = isClient(state, from)
  // A consumer that is ahead of the high watermark but within the log gets an empty fetch, not an error.
  if (isConsumer && fetch.offset > replica.records.length) return answer(ErrorCode.OffsetOutOfRange)
  if (!isConsumer) updateFollowerState(state, kernel, broker, replica, from, fetch)
  if (readableEnd(replica, isConsumer) > fetch.offset) return answer(ErrorCode.None)
  const delayedFetch: DelayedFetch = { from, fetch }
  replica.leaderState.delayedFetches = [...replica.leaderState.delayedFetches, delayedFetch]
  schedule(kernel, MAX_FETCH_WAIT, ScheduledKind.FetchTimeout, broker.index, delayedFetch)
}

/** Followers can read the whole log, consumers only up to the high watermark. */
const readableEnd = ({ records, highWatermark }: Replica, isConsumer: boolean) =>
  isConsumer ? highWatermark : records.length

function completeDelayedFetches(state: KafkaState, kernel: Kernel, broker: Broker, replica: Replica): void {
  const leaderState = replica.leaderState
  if (leaderState === null || leaderState.delayedFetches.length === 0) return
  const { delayedFetches } = leaderState
  leaderState.delayedFetches = []
  for (const p of delayedFetches) {
    if (readableEnd(replica, isClient(state, p.from)) > p.fetch.offset)
      answerDelayedFetch(state, kernel, broker, replica, p)
    else leaderState.delayedFetches.push(p)
  }
}

export function handleFetchTimeout(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  delayedFetch: DelayedFetch,
): void {
  const replica = replicaOf(broker, delayedFetch.fetch.partition)
  if (!replica?.leaderState?.delayedFetches.includes(delayedFetch)) return
  replica.leaderState.delayedFetches = replica.leaderState.delayedFetches.filter(p => p !== delayedFetch)
  answerDelayedFetch(state, kernel, broker, replica, delayedFetch)
}

function answerDelayedFetch(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  replica: Replica,
  { from, fetch }: DelayedFetch,
): void {
  if (!isClient(state, from)) updateFollowerState(state, kernel, broker, replica, from, fetch)
  answerFetch(state, kernel, broker, replica, from, fetch, ErrorCode.None)
}

/** Updates the follower's log end offset and last caught-up time (Replica.updateFetchState). */
function updateFollowerState(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  replica: Replica,
  from: number,
  { offset, incarnation }: FetchRequest,
): void {
  const follower = replica.leaderState?.followers.find(f => f.broker === from)
  if (!follower || incarnation < follower.incarnation) return
  const end = replica.records.length
  if (offset >= end) follower.caughtUpAt = Math.max(follower.caughtUpAt, kernel.now)
  // Under constant writes a follower never reaches the end. If it has all that the leader had at its previous fetch, it
  // counts as caught up at that time.
  else if (offset >= follower.lastFetchLeaderEndOffset)
    follower.caughtUpAt = Math.max(follower.caughtUpAt, follower.lastFetchAt)
  Object.assign(follower, {
    logEndOffset: offset,
    incarnation,
    lastFetchAt: kernel.now,
    lastFetchLeaderEndOffset: end,
  } satisfies Partial<FollowerState>)
  maybeExpandIsr(state, kernel, broker, replica, follower)
  advanceHighWatermark(state, kernel, broker, replica)
}

function answerFetch(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  replica: Replica,
  to: number,
  { partition, correlationId, offset, leaderEpoch }: FetchRequest,
  error: ErrorCode,
  divergence: Divergence | null = null,
): void {
  const records: LogRecord[] = []
  if (error === ErrorCode.None && divergence === null) {
    let bytes = 0
    for (const r of replica.records.slice(offset, readableEnd(replica, isClient(state, to)))) {
      bytes += r.sizeBytes
      if (records.length > 0 && bytes > MAX_FETCH_BYTES) break
      records.push(r)
    }
  }
  send(state, kernel, broker.index, to, {
    kind: 'fetched',
    partition,
    correlationId,
    leaderEpoch,
    error,
    records,
    highWatermark: replica.highWatermark,
    divergence,
  })
}

export function handleAlterRefused(
  state: KafkaState,
  kernel: Kernel,
  broker: Broker,
  { partition, partitionEpoch, error }: AlterRefusal,
): void {
  const replica = replicaOf(broker, partition)
  // Ignore stale responses. After NOT_CONTROLLER, the request stays pending and is resent.
  if (
    !replica?.leaderState?.pendingIsrChange ||
    replica.leaderState.pendingIsrChange.partitionEpoch !== partitionEpoch ||
    error === ErrorCode.NotController
  )
    return
  replica.leaderState.pendingIsrChange = null
  advanceHighWatermark(state, kernel, broker, replica)
}
