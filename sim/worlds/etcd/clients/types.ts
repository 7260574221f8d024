/** Parts of the state that concern clients. */
import type { KeyRange } from './request.ts'

export interface Availability {
  /** A role, configuration, process or link has changed since the last update. */
  stale: boolean
  available: boolean
  /** When writes first became available, µs; -1 until then. */
  firstAvailableAt: number
  /** When `available` last changed, µs. */
  since: number
  /** Total available time up to `since`, µs. */
  totalAvailableTime: number
}

/** A key range that a client must list and watch again after a restart. */
export interface CachedRange {
  readonly range: KeyRange
  readonly requireLeader: boolean
  /** Id of the pending list or watch request; -1 if none was sent yet. */
  readonly requestId: number
}
