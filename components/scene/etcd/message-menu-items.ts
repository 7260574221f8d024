/**
 * Menu items that drop, duplicate or delay a message: either one in flight, or a sender's next one.
 */
import type { EtcdView, MessageView } from '../../../sim/worlds/etcd/view/view.ts'
import type { MenuItem, ActionItem } from '../../stage/renderer.ts'

/** Never duplicated, since that would mean a second write or a second snapshot transfer. */
const NEVER_DUPLICATED = ['request', 'answer', 'MsgProp', 'MsgSnap']

/** Longer than any randomized election timeout, so a member waiting for the message starts an election. */
const longDelayMicros = ({ electionTimeout }: EtcdView) => 2 * electionTimeout
const formatSeconds = (micros: number) =>
  `${(micros / 1_000_000).toLocaleString('fr', { maximumFractionDigits: 1 })}\u00A0s`

export function messageItems(view: EtcdView, id: number): readonly MenuItem[] {
  const message = view.messages.find(m => m.id === id)
  if (message === undefined) return []
  const inspectItem: MenuItem = {
    label: 'Tout savoir de ce message',
    viewOptions: { subject: { kind: 'message', id } },
  }
  if (message.doomed) return [inspectItem]
  // `now` applies an action exactly at the playhead. By the next whole ms, the message may have arrived.
  const selector = selectorOf(view, message)
  const delayMicros = longDelayMicros(view)
  return [
    { label: 'Perdre', action: { type: 'lose-message', ...selector }, now: true },
    ...(NEVER_DUPLICATED.includes(message.type)
      ? []
      : [{ label: 'Doubler', action: { type: 'double-message', ...selector }, now: true } as const]),
    {
      label: `Retarder de ${formatSeconds(delayMicros)}`,
      action: { type: 'delay-message', ...selector, by: delayMicros },
      now: true,
    },
    inspectItem,
  ]
}

/** Identifies a message for an action: endpoints, type, and rank in send order among similar ones in flight. */
function selectorOf({ messages }: EtcdView, { id, from, to, type }: MessageView): object {
  const sameKind = messages.filter(m => m.from === from && m.to === to && m.type === type)
  const nth = sameKind.findIndex(m => m.id === id) + 1
  return { from, to, message: type, ...(nth > 1 ? { nth } : {}) }
}

/** Targets the sender's next non-heartbeat message, for users who cannot click a moving one. */
export function nextMessageItems(view: EtcdView, from: string): readonly ActionItem[] {
  const by = longDelayMicros(view)
  const nextMessageText = `le prochain message de ${from}`
  return [
    { label: `Perdre ${nextMessageText}`, action: { type: 'lose-message', from }, more: true },
    ...(view.members.some(m => m.name === from)
      ? [{ label: `Doubler ${nextMessageText}`, action: { type: 'double-message', from }, more: true } as const]
      : []),
    {
      label: `Retarder de ${formatSeconds(by)} ${nextMessageText}`,
      action: { type: 'delay-message', from, by },
      more: true,
    },
  ]
}
