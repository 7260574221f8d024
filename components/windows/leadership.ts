/**
 * Decides which window leads: the presenter's window that was opened or touched last. Each presenter's window has a
 * claim, the stamp of that moment, and sends it with every message. Windows that have received the same messages thus
 * name the same leader, without an election.
 */
import { computed, shallowReactive } from 'vue'
import type { Stamp } from './stamps.ts'

/** Null for a window that is not a presenter's. */
export type Claim = Stamp | null

export function trackLeadership(ownId: string) {
  const claims = shallowReactive(new Map<string, Stamp>())
  /** Undefined without a presenter's window. */
  const leaderId = computed(() => [...claims].sort(latestFirst).at(0)?.[0])

  function record(windowId: string, claim: Claim): void {
    if (claim === null) claims.delete(windowId)
    else claims.set(windowId, claim)
  }

  return {
    leaderId,
    hasPresenter: computed(() => leaderId.value !== undefined),
    isLeading: computed(() => leaderId.value === ownId),
    ownClaim: (): Claim => claims.get(ownId) ?? null,
    record,
    /** Does nothing outside a presenter's window. */
    raiseClaim(stamp: Stamp): void {
      if (stamp > (claims.get(ownId) ?? Infinity)) claims.set(ownId, stamp)
    },
    /** Passes over a window that does not answer, until its next message. */
    suspect: (windowId: string) => record(windowId, null),
  }
}

function latestFirst([idA, claimA]: [string, Stamp], [idB, claimB]: [string, Stamp]): number {
  return claimB - claimA || (idA < idB ? -1 : 1)
}
