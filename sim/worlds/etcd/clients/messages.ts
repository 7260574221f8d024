/** Messages in flight between clients and members. */
import type { Reply, ListedMember } from './calls.ts'
import type { EndReason } from '../end-reasons.ts'
import type { Outcome } from '../state.ts'
import type { Header } from '../operator/result.ts'

/** For a delayed message: the apparent send time (µs) that lets its animation continue without a jump. */
export interface Delayable {
  readonly animationSentAt?: number
}

export interface RequestMessage extends Delayable {
  /** Index in `EtcdState.requests`. */
  readonly request: number
  /** Machine id of the recipient, from 1. */
  readonly member: number
  /** µs; `ARRIVED` once buffered at a paused member, where a link cut can no longer drop it. */
  readonly sentAt: number
}

export interface Answer extends Delayable {
  readonly request: number
  readonly member: number
  readonly outcome: Outcome
  readonly endReason: EndReason
  readonly reply: Reply | null
  /** The responding member; set only for console commands. */
  readonly responder: Responder | null
  readonly sentAt: number
}

/** The responding member's view of the cluster, for console output. */
export interface Responder {
  readonly header: Header
  readonly members: readonly ListedMember[]
}

export interface Forwarded {
  readonly request: number
  readonly from: number
  readonly to: number
  /**
   * Null in the request. An `EndReason`: the leader refuses a promotion. `retry`: the recipient is not the leader.
   * `proposed`: wait for the entry to be applied.
   */
  readonly answer: Reply | EndReason | 'retry' | 'proposed' | null
}
