/**
 * RPC transport over TCP-like links. Record data adds a transfer time, and each transfer gets the link's full
 * bandwidth. A stopped process refuses connections, whereas a cut link or a machine without power gives no response.
 */
import { CUT, isCut, isLostInTransit, settingsOf, transmit } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { ANY_INCARNATION, NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events.ts'
import { ARRIVED, isClient, machineOf, type Envelope, type KafkaState, type Rpc } from './state.ts'
import { RPC_CODES, LossReason } from './enums.ts'
import { ScheduledKind, enqueue } from './scheduled.ts'

/** Time to detect a lost fetch request or response, µs. */
const LOST_FETCH_TIMEOUT = 1_000_000
/** replica.socket.timeout.ms, µs. The fetcher gives up on a slower response, and asks again. */
const FETCH_TIMEOUT = 30_000_000

/** Returns false if the link is cut or drops the message. */
export function send(state: KafkaState, kernel: Kernel, from: number, to: number, body: Rpc): boolean {
  const envelope: Envelope = { from, to, body, sentAt: kernel.now }
  const arrival = transmit(state.network, kernel.now, from, to)
  if (arrival < 0) {
    traceLoss(kernel, envelope, arrival === CUT ? LossReason.Cut : LossReason.Random)
    retryLostFetch(state, kernel, from, to, body)
    return false
  }
  const arrivesAt = arrival + transferTime(state, from, to, bytesOf(state, body))
  if (body.kind === 'fetched' && arrivesAt - kernel.now > FETCH_TIMEOUT)
    notifyConnectionError(state, kernel, from, to, body, FETCH_TIMEOUT)
  if (isTraced(body)) {
    recordEvent(
      kernel,
      Code.MessageSent,
      from,
      to,
      RPC_CODES[body.kind],
      partitionOf(state, body),
      messageIdOf(body),
      arrivesAt - kernel.now,
    )
  }
  deliverAt(state, kernel, arrivesAt, envelope)
  return true
}

/** The message is delivered even if the receiver restarts meanwhile. */
function deliverAt(state: KafkaState, kernel: Kernel, at: number, envelope: Envelope): void {
  const owner = isClient(state, envelope.to) ? NOBODY : envelope.to
  enqueue(kernel.queue, at, ScheduledKind.Message, owner, ANY_INCARNATION, envelope)
}

function traceLoss(kernel: Kernel, { from, to, body }: Envelope, reason: number): void {
  if (isTraced(body)) recordEvent(kernel, Code.MessageLost, from, to, RPC_CODES[body.kind], reason)
}

function transferTime(
  { network: { endpoints, sites }, bandwidth }: KafkaState,
  from: number,
  to: number,
  bytes: number,
): number {
  return bytes === 0
    ? 0
    : Math.round((bytes * 1_000_000) / bandwidth[endpoints[from].site * sites.length + endpoints[to].site])
}

/** Only record data consumes bandwidth. */
function bytesOf(state: KafkaState, body: Rpc): number {
  if (body.kind === 'produce') return state.messages[body.message].sizeBytes
  return body.kind === 'fetched' ? body.records.reduce((sum, r) => sum + r.sizeBytes, 0) : 0
}

/** Heartbeats, Raft messages and empty fetches are too frequent to be traced. */
export function isTraced(body: Rpc): boolean {
  if (body.kind === 'fetched') return body.records.length > 0
  return body.kind === 'produce' || body.kind === 'produced' || body.kind === 'alter-partition'
}

function partitionOf(state: KafkaState, body: Rpc): number {
  if (body.kind === 'produce' || body.kind === 'produced') return state.messages[body.message].partition
  return body.kind === 'alter-partition' || body.kind === 'fetched' ? body.partition : -1
}

/** Id of the first produced message that an RPC refers to, or -1. */
export function messageIdOf(body: Rpc): number {
  if (body.kind === 'produce' || body.kind === 'produced') return body.message
  return body.kind === 'fetched' && body.records.length > 0 ? body.records[0].messageId : -1
}

/** Returns whether the RPC can be delivered. If not, traces the loss and notifies the requester where TCP would. */
export function receive(state: KafkaState, kernel: Kernel, envelope: Envelope): boolean {
  const { from, to, body, sentAt } = envelope
  const wasLostInTransfer = isLostInTransfer(state, envelope)
  if (!wasLostInTransfer && (isClient(state, to) || kernel.processes[to].status !== ProcessStatus.Down)) return true
  traceLoss(
    kernel,
    envelope,
    !wasLostInTransfer
      ? LossReason.Down
      : isLostInTransit(state.network, from, to, sentAt)
        ? LossReason.Cut
        : LossReason.Sender,
  )
  if (wasLostInTransfer) retryLostFetch(state, kernel, from, to, body)
  else resetConnection(state, kernel, to, from, body)
  return false
}

/** Whether the link was cut, or the sender stopped, during the transfer. */
export function isLostInTransfer(state: KafkaState, envelope: Envelope): boolean {
  return isLostInTransit(state.network, envelope.from, envelope.to, envelope.sentAt) || isInterrupted(state, envelope)
}

/** Whether the broker sending these records stopped after their transfer began. */
export function isInterrupted(state: KafkaState, { from, body, sentAt }: Envelope): boolean {
  return body.kind === 'fetched' && body.records.length > 0 && machineOf(state, from).stoppedAt >= sentAt
}

/** Resets the connection of a request to a stopped process. That takes a machine with power and a working link. */
export function resetConnection(state: KafkaState, kernel: Kernel, from: number, to: number, failedRpc: Rpc): void {
  if (failedRpc.kind !== 'produce' && failedRpc.kind !== 'fetch') return
  if (machineOf(state, from).hasPower && !isCut(state.network, from, to))
    notifyConnectionError(state, kernel, from, to, failedRpc, settingsOf(state.network, from, to).latency)
  else retryLostFetch(state, kernel, to, from, failedRpc)
}

/** Makes the fetcher retry after a lost request or response, standing in for TCP retransmission. */
function retryLostFetch(state: KafkaState, kernel: Kernel, from: number, to: number, body: Rpc): void {
  if (body.kind === 'fetch') notifyConnectionError(state, kernel, to, from, body, LOST_FETCH_TIMEOUT)
  else if (body.kind === 'fetched') notifyConnectionError(state, kernel, from, to, body, LOST_FETCH_TIMEOUT)
}

function notifyConnectionError(
  state: KafkaState,
  kernel: Kernel,
  from: number,
  to: number,
  failedRpc: Rpc,
  delay: number,
): void {
  // `ARRIVED` as the send time makes the notification immune to link cuts.
  deliverAt(state, kernel, kernel.now + delay, { from, to, body: { kind: 'broken', failedRpc }, sentAt: ARRIVED })
}
