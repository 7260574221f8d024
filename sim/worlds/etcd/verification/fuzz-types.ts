/** What the generators of random faults and load take and return. */
import type { EtcdAction } from '../actions.ts'

export interface ScheduledAction {
  /** µs. */
  readonly at: number
  readonly action: EtcdAction
}

export interface FuzzTargets {
  readonly sites: readonly string[]
  readonly initialMembers: readonly string[]
  readonly spares: readonly string[]
  readonly clients: readonly string[]
  readonly durationUs: number
}
