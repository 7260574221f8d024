/**
 * A vote is counted and elects its candidate at one simulated instant. To show one after the other, a message is drawn
 * at its receiver for the end of its flight.
 */
import type { MessageView } from '../../../sim/ui/etcd.ts'

export const TRAVELLING_SHARE = 0.72

/** From 0 to 1, at time `at`, µs. */
export const flightShareOf = ({ sentAt, arrivesAt }: MessageView, at: number) =>
  arrivesAt > sentAt ? Math.min(Math.max((at - sentAt) / (arrivesAt - sentAt), 0), 1) : 1

/** 0 while the message travels, then up to 1 as its receiver takes it in. */
export const deliveryShareOf = (message: MessageView, at: number) =>
  message.doomed ? 0 : Math.max(0, (flightShareOf(message, at) - TRAVELLING_SHARE) / (1 - TRAVELLING_SHARE))

export const isGrantedVote = ({ type, refused, significance }: MessageView) =>
  type === 'MsgVoteResp' && !refused && significance !== 'routine'
