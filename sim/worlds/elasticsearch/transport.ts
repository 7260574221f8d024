/**
 * Messages between nodes, modelled on Elasticsearch's long-lived TCP connections. Peers of a killed process see the
 * connection close immediately. Power losses and cut links are only detected by timeouts.
 *
 * Events number nodes from 1, hence `+ 1`.
 */
import { CUT, LOST, isLostInTransit, transmit } from '../../kernel/network.ts'
import { ANY_INCARNATION, NOBODY } from '../../kernel/queue.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { EventCode } from './events.ts'
import type { ElasticState } from './state.ts'
import { LossReason, Msg, type MessageName } from './enums.ts'
import { ScheduledKind, enqueue, type Message, type Scheduled } from './scheduled.ts'

type MessageFields = Partial<Omit<Message, 'kind' | 'from' | 'to' | 'sentAt'>>

const DEFAULT_FIELDS = {
  term: 0,
  version: 0,
  isRefused: false,
  isMisrouted: false,
  join: null,
  state: null,
  leader: -1,
  seq: 0,
  shardKey: 0,
  allocationId: 0,
  requestId: -1,
  docIds: [],
  storedCopies: [],
}

export function createMessage({ now }: Kernel, kind: number, from: number, to: number, body: MessageFields): Message {
  return { ...DEFAULT_FIELDS, ...body, kind, from, to, sentAt: now }
}

/** Fault detection messages are too frequent to be traced. */
const isFaultDetection = (kind: number) => kind >= Msg.FollowerCheck && kind <= Msg.LeaderCheckResponse

export function send(
  state: ElasticState,
  kernel: Kernel,
  from: number,
  to: number,
  name: MessageName,
  body: MessageFields = {},
): void {
  const kind = Msg[name]
  const message = createMessage(kernel, kind, from, to, body)
  if (from === to) {
    enqueue(kernel.queue, kernel.now, ScheduledKind.Message, to, kernel.processes[to].incarnation, message)
    return
  }
  // The arrival time, or `CUT` or `LOST`.
  const arrivesAt = transmit(state.network, kernel.now, from, to)
  if (arrivesAt === CUT) return traceLoss(kernel, message, LossReason.LinkCut)
  if (arrivesAt === LOST) return traceLoss(kernel, message, LossReason.Random)
  if (!isFaultDetection(kind) && kind !== Msg.Disconnected) {
    recordEvent(
      kernel,
      EventCode.MessageSent,
      from + 1,
      to + 1,
      kind,
      message.term,
      message.version,
      arrivesAt - kernel.now,
    )
  }
  deliverAt(state, kernel, arrivesAt, message)
}

/** The message is delivered even if its recipient restarts meanwhile. */
export function deliverAt(state: ElasticState, kernel: Kernel, at: number, message: Message): void {
  // Clients have no process.
  const owner = message.to < state.nodes.length ? message.to : NOBODY
  enqueue(kernel.queue, at, ScheduledKind.Message, owner, ANY_INCARNATION, message)
}

function traceLoss(kernel: Kernel, { from, to, kind }: Message, reason: number): void {
  if (!isFaultDetection(kind)) recordEvent(kernel, EventCode.MessageLost, from + 1, to + 1, kind, reason)
}

/** Returns true, and records the loss, if the link was cut while the message was in flight. */
export function dropIfLinkWasCut(state: ElasticState, kernel: Kernel, message: Message): boolean {
  const { from, to, sentAt } = message
  if (from === to || !isLostInTransit(state.network, from, to, sentAt)) return false
  traceLoss(kernel, message, LossReason.LinkCut)
  return true
}

/** Handles a message to a stopped node: the connection is refused, unless the machine has no power. */
export function refuseConnection(state: ElasticState, kernel: Kernel, message: Message): void {
  const { from, to, kind } = message
  if (kind === Msg.Disconnected) return
  traceLoss(kernel, message, LossReason.NodeDown)
  if (!state.nodes[to].isPoweredOff) send(state, kernel, to, from, 'Disconnected')
}

export function disconnectAll(state: ElasticState, kernel: Kernel, from: number): void {
  for (let to = 0; to < state.network.endpoints.length; to++)
    if (to !== from) send(state, kernel, from, to, 'Disconnected')
}

export function isUp(kernel: Kernel, node: number): boolean {
  return kernel.processes[node].status !== ProcessStatus.Down
}

/** Buffers an event for a paused process. A buffered message is not affected by later link cuts. */
export function holdWhilePaused(state: ElasticState, kernel: Kernel, entry: Scheduled): Scheduled | null {
  if (entry.kind !== ScheduledKind.Message) return entry
  const message = entry.body
  if (dropIfLinkWasCut(state, kernel, message)) return null
  return { ...entry, body: { ...message, sentAt: AFTER_ANY_CUT } satisfies Message }
}

/** `sentAt` of a buffered message: later than any link cut. */
const AFTER_ANY_CUT = Number.MAX_SAFE_INTEGER
