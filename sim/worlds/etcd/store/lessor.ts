/**
 * A member's leases (server/lease/lessor.go). Lease ids and TTLs are replicated, but only the primary (the leader's
 * lessor) tracks expiry: a new leader resets each lease to its TTL plus an election timeout. Attached keys are derived
 * from the store (`attachedKeys` in store.ts).
 *
 * Not modelled: TTL checkpoints (off by default), and the spreading of expiries when a new leader has 1,000 leases or
 * more.
 */
import type { ErrorName } from '../errors.ts'
import { SECOND, type Micros } from '../../../kernel/time.ts'

/** Immutable: replaced when it changes. */
export interface Lease {
  readonly id: number
  /** Granted time to live, s. */
  readonly ttl: number
  /** µs; null = never: this member is not primary. */
  readonly expiry: Micros | null
  /** When the primary next checks for expiry or retries the revocation, µs. */
  readonly checkAt: Micros
}

export interface Lessor {
  primary: boolean
  /** A shorter time to live is raised to this, s. */
  readonly minimumTtl: number
  readonly leases: Map<number, Lease>
}

/** No lease may live longer: MaxLeaseTTL, s. */
const MAXIMUM_TTL = 9_000_000_000

/** How often the primary looks for expired leases (runLoop). */
export const EXPIRY_CHECK_PERIOD: Micros = 500_000

/** Delay before a revocation is retried (defaultExpiredleaseRetryInterval). */
const REVOKE_RETRY_DELAY: Micros = 3 * SECOND

/** Maximum revocations per check: half of leaseRevokeRate. */
const REVOKE_LIMIT = 500

export function createLessor(minimumTtl: number): Lessor {
  return { primary: false, minimumTtl, leases: new Map() }
}

export function copyLessor({ primary, minimumTtl, leases }: Lessor): Lessor {
  return { primary, minimumTtl, leases: new Map(leases) }
}

/** Shortest time to live a member grants, s: one and a half election timeouts, rounded up (NewServer, server.go). */
export function minimumTtlOf(heartbeat: Micros, electionTicks: number): number {
  return Math.ceil((Math.floor((3 * electionTicks) / 2) * heartbeat) / SECOND)
}

/** Grants a lease of `ttl` s, raised to the minimum, or names the error. */
export function grantLease(lessor: Lessor, id: number, ttl: number, now: Micros): Lease | ErrorName {
  if (id === 0) return 'leaseNotFound'
  if (ttl > MAXIMUM_TTL) return 'leaseTtlTooLarge'
  if (lessor.leases.has(id)) return 'leaseExists'
  const lease = { id, ttl: Math.max(ttl, lessor.minimumTtl), expiry: null, checkAt: 0 }
  return lessor.primary ? resetExpiry(lessor, lease, 0, now) : saveLease(lessor, lease)
}

/** Forgets a lease; its keys are for the caller to delete. */
export function revokeLease(lessor: Lessor, id: number): 'leaseNotFound' | null {
  return lessor.leases.delete(id) ? null : 'leaseNotFound'
}

/**
 * Resets the lease to its full TTL and returns that in seconds. 'not-primary': forward the request to the leader.
 * 'expired': the lease is being revoked; wait for that or for a leader change.
 */
export function renewLease(
  lessor: Lessor,
  id: number,
  now: Micros,
): number | 'not-primary' | 'leaseNotFound' | 'expired' {
  if (!lessor.primary) return 'not-primary'
  const lease = lessor.leases.get(id)
  if (lease === undefined) return 'leaseNotFound'
  if (hasExpired(lease, now)) return 'expired'
  return resetExpiry(lessor, lease, 0, now).ttl
}

/** On becoming leader: resets every lease to its TTL plus `extendBy` (an election timeout). */
export function promoteLessor(lessor: Lessor, extendBy: Micros, now: Micros): void {
  lessor.primary = true
  for (const lease of lessor.leases.values()) resetExpiry(lessor, lease, extendBy, now)
}

export function demoteLessor(lessor: Lessor): void {
  lessor.primary = false
  for (const lease of lessor.leases.values()) saveLease(lessor, { ...lease, expiry: null, checkAt: 0 })
}

/**
 * Leases to revoke now, earliest first; call every `EXPIRY_CHECK_PERIOD`. A lease that still exists three seconds later
 * is returned again. Empty unless primary.
 */
export function takeExpiredLeases(lessor: Lessor, now: Micros): readonly number[] {
  if (!lessor.primary) return []
  const expiredLeases: Lease[] = []
  for (const lease of lessor.leases.values()) if (lease.checkAt <= now) expiredLeases.push(lease)
  expiredLeases.sort((a, b) => a.checkAt - b.checkAt || a.id - b.id)
  return expiredLeases
    .slice(0, REVOKE_LIMIT)
    .map(lease => saveLease(lessor, { ...lease, checkAt: now + REVOKE_RETRY_DELAY }).id)
}

/** Remaining seconds, truncated as in etcd and negative when overdue; null if not primary or the lease is unknown. */
export function remainingTtl(lessor: Lessor, id: number, now: Micros): number | null {
  const expiry = lessor.leases.get(id)?.expiry ?? null
  // `+ 0` turns -0 into 0.
  return expiry === null ? null : Math.trunc((expiry - now) / SECOND) + 0
}

/** Ids of all leases, soonest to expire first (Leases). */
export function leaseIds({ leases }: Lessor): readonly number[] {
  return [...leases.values()].sort((a, b) => (a.expiry ?? 0) - (b.expiry ?? 0) || a.id - b.id).map(l => l.id)
}

function hasExpired({ expiry }: Lease, now: Micros): boolean {
  return expiry !== null && expiry <= now
}

function resetExpiry(lessor: Lessor, lease: Lease, extendBy: Micros, now: Micros): Lease {
  const expiry = now + extendBy + lease.ttl * SECOND
  return saveLease(lessor, { ...lease, expiry, checkAt: expiry })
}

function saveLease(lessor: Lessor, lease: Lease): Lease {
  lessor.leases.set(lease.id, lease)
  return lease
}
