/** Describes a message in flight, between two members or between a member and a client. */
import { isLostInTransit } from '../../../kernel/network.ts'
import type { Scheduled } from '../../../kernel/queue.ts'
import type { Message } from '../../../raft/index.ts'
import type { Answer, RequestMessage } from '../clients/messages.ts'
import { ENUM_NAMES } from '../events/enums.ts'
import { ScheduledKind, type EtcdState } from '../state.ts'

export interface Route {
  readonly from: string
  readonly to: string
  /** Raft's type, or "request" or "answer". */
  readonly message: string
  readonly sentAt: number
  /** Its link was cut in flight, or the recipient is down. */
  readonly willBeLost: boolean
}

/**
 * Null if the scheduled event is not a message. For a Raft message, `from` is the sender's id (from 1) and `owner` the
 * recipient's index (from 0).
 */
export function routeOf({ network, members, clients, requests }: EtcdState, delivery: Scheduled): Route | null {
  const between = (from: number, to: number, message: string, sentAt: number): Route => ({
    from: network.endpoints[from].name,
    to: network.endpoints[to].name,
    message,
    sentAt,
    willBeLost: isLostInTransit(network, from, to, sentAt) || members[to]?.node === null,
  })
  const { kind, owner, from, body } = delivery
  if (kind === ScheduledKind.Message)
    return between(from - 1, owner, ENUM_NAMES.message[(body as Message).type], delivery.sentAt)
  if (kind !== ScheduledKind.Request && kind !== ScheduledKind.Answer) return null
  const { request, member, sentAt } = body as RequestMessage | Answer
  const { endpoint } = clients[requests[request].client]
  return kind === ScheduledKind.Request
    ? between(endpoint, member - 1, 'request', sentAt)
    : between(member - 1, endpoint, 'answer', sentAt)
}
