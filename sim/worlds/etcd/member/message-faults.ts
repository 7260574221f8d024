/**
 * Actions that drop, duplicate or delay a single message, either in flight or the next one sent. TCP prevents these
 * faults, but Raft tolerates all three (Raft paper §2 and §5.1).
 */
import { ANY_INCARNATION, cancelEntry } from '../../../kernel/queue.ts'
import type { Micros } from '../../../kernel/time.ts'
import { recordEvent, type Kernel, type Refusal } from '../../../kernel/world.ts'
import { MsgType } from '../../../raft/index.ts'
import { Code } from '../events/index.ts'
import { Loss, ENUM_NAMES } from '../events/enums.ts'
import type { EtcdState } from '../state.ts'
import { dropInTransit } from './transport.ts'
import type { MessageAction } from './types.ts'
import { refuse } from '../../../kernel/refusals.ts'
import { isDelivery, routeOf, type Delivery } from './route.ts'
import { ScheduledKind, enqueue, pendingEntries, pendingSince } from '../scheduled.ts'

export const MESSAGES: readonly string[] = [
  ...Object.values(MsgType).map(type => ENUM_NAMES.message[type]),
  'request',
  'answer',
]
/** Duplicating these would cause a second write (proposals are not deduplicated) or a second stream. */
const NOT_DUPLICABLE: readonly string[] = [
  'request',
  'answer',
  ...[MsgType.Prop, MsgType.Snap].map(type => ENUM_NAMES.message[type]),
]
const HEARTBEATS = [MsgType.Heartbeat, MsgType.HeartbeatResp].map(type => ENUM_NAMES.message[type])

const MAX_WAITING_FAULTS = 20

export function injectMessageFault(state: EtcdState, kernel: Kernel, action: MessageAction): Refusal | null {
  const { members, clients, waitingFaults } = state
  const names = [...members.map(m => m.name), ...clients.map(c => c.description.name)]
  const unknownName = [action.from, action.to ?? action.from].find(name => !names.includes(name))
  if (unknownName !== undefined) return refuse('nobody-sends', unknownName)
  if (
    action.type === 'double-message' &&
    (NOT_DUPLICABLE.includes(action.message ?? '') ||
      clients.some(c => [action.from, action.to].includes(c.description.name)))
  ) {
    return refuse('only-once', action.from)
  }
  const matchingMessage = pendingEntries(kernel.queue)
    .filter(isDelivery)
    .filter(delivery => matchesSelector(state, delivery, action))
    .at((action.nth ?? 1) - 1)
  if (matchingMessage) applyFault(state, kernel, matchingMessage, action)
  else if (waitingFaults.actions.length >= MAX_WAITING_FAULTS) return refuse('too-many-awaited', action.from)
  else state.waitingFaults = { actions: [...waitingFaults.actions, action], nextSeqToSearch: kernel.queue.nextSeq }
  return null
}

/** Applies waiting actions to matching messages sent since the last call. */
export function applyWaitingFaults(state: EtcdState, kernel: Kernel): void {
  let { actions } = state.waitingFaults
  for (const delivery of pendingSince(kernel.queue, state.waitingFaults.nextSeqToSearch).filter(isDelivery)) {
    const action = actions.find(candidate => matchesSelector(state, delivery, candidate))
    if (action === undefined) continue
    actions = actions.filter(candidate => candidate !== action)
    applyFault(state, kernel, delivery, action)
  }
  // Skip the duplicates and delayed messages that were just enqueued.
  state.waitingFaults = { actions, nextSeqToSearch: kernel.queue.nextSeq }
}

function matchesSelector(state: EtcdState, delivery: Delivery, { type, from, to, message }: MessageAction): boolean {
  const route = routeOf(state, delivery)
  if (route.from !== from || (to !== undefined && route.to !== to)) return false
  if (type === 'double-message' && NOT_DUPLICABLE.includes(route.message)) return false
  return message === undefined ? !HEARTBEATS.includes(route.message) : route.message === message
}

function applyFault(state: EtcdState, kernel: Kernel, delivery: Delivery, action: MessageAction): void {
  switch (action.type) {
    case 'lose-message':
      return dropMessage(state, kernel, delivery)
    case 'double-message':
      return duplicateMessage(kernel, delivery)
    case 'delay-message':
      return delayMessage(state, kernel, delivery, action.by)
  }
}

function dropMessage(state: EtcdState, kernel: Kernel, { seq, kind, owner, from, body }: Delivery): void {
  cancelEntry(kernel.queue, seq)
  if (kind === ScheduledKind.Message) return dropInTransit(state, kernel, body, from, owner + 1, Loss.Injected)
  const { request, member } = body
  if (kind === ScheduledKind.Request)
    recordEvent(kernel, Code.RequestLost, state.requests[request].client, request, member, Loss.Injected)
  else recordEvent(kernel, Code.AnswerLost, member, request, Loss.Injected)
}

/** The duplicate is sent now and has the same latency as the original. */
function duplicateMessage(kernel: Kernel, { kind, at, owner, from, sentAt, body }: Delivery): void {
  // `NOT_DUPLICABLE` keeps requests and answers from being selected.
  if (kind !== ScheduledKind.Message) return
  const { queue, now } = kernel
  const { type, term } = body
  recordEvent(kernel, Code.MessageDoubled, from, owner + 1, type, term)
  enqueue(queue, now + Math.max(1, at - sentAt), ScheduledKind.Message, owner, ANY_INCARNATION, body, from, now)
}

function delayMessage(state: EtcdState, kernel: Kernel, delivery: Delivery, extraDelay: Micros): void {
  const { queue, now } = kernel
  const { seq, at, kind, owner, incarnation, from, sentAt, body } = delivery
  const departedAt = 'request' in body ? body.sentAt : sentAt
  cancelEntry(queue, seq)
  enqueue(
    queue,
    at + extraDelay,
    kind,
    owner,
    incarnation,
    { ...body, animationSentAt: apparentSendTime(body.animationSentAt ?? departedAt, at, now, at + extraDelay) },
    from,
    sentAt,
  )
  if ('request' in body)
    recordEvent(
      kernel,
      Code.RequestDelayed,
      state.requests[body.request].client,
      body.request,
      body.member,
      kind === ScheduledKind.Answer ? 1 : 0,
      extraDelay,
    )
  else recordEvent(kernel, Code.MessageDelayed, from, owner + 1, body.type, body.term, extraDelay)
}

/** The apparent send time that keeps a delayed message at its current position in the animation. */
function apparentSendTime(departedAt: Micros, originalArrival: Micros, now: Micros, delayedArrival: Micros): Micros {
  const progress = (now - departedAt) / (originalArrival - departedAt)
  return Math.round(now - (progress * (delayedArrival - now)) / (1 - progress))
}
