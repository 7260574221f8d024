/** Tests the lessor, which grants, renews and expires etcd leases. TTLs are in seconds, clock times in µs. */
import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../kernel/time.ts'
import {
  createLessor,
  copyLessor,
  demoteLessor,
  EXPIRY_CHECK_PERIOD,
  grantLease,
  leaseIds,
  minimumTtlOf,
  promoteLessor,
  remainingTtl,
  renewLease,
  revokeLease,
  takeExpiredLeases,
} from './lessor.ts'

const seconds = (count: number) => Math.round(count * SECOND)

function createPrimaryLessor() {
  const lessor = createLessor(2)
  promoteLessor(lessor, seconds(1), 0)
  return lessor
}

describe('the lessor', () => {
  it('enforces a minimum TTL of 1.5 election timeouts', () => {
    expect(minimumTtlOf(100_000, 10)).toBe(2)
    expect(minimumTtlOf(100_000, 50)).toBe(8)
    // etcd uses integer division: 3 × 5 / 2 = 7 ticks.
    expect(minimumTtlOf(100_000, 5)).toBe(1)
    expect(grantLease(createLessor(2), 1, 1, 0)).toMatchObject({ ttl: 2 })
    expect(grantLease(createLessor(2), 1, -5, 0)).toMatchObject({ ttl: 2 })
  })

  it('returns error names for invalid requests', () => {
    const lessor = createPrimaryLessor()
    grantLease(lessor, 1, 10, 0)
    expect(grantLease(lessor, 1, 10, 0)).toBe('leaseExists')
    expect(grantLease(lessor, 0, 10, 0)).toBe('leaseNotFound')
    expect(grantLease(lessor, 2, 9_000_000_001, 0)).toBe('leaseTtlTooLarge')
    expect(revokeLease(lessor, 2)).toBe('leaseNotFound')
    expect(renewLease(lessor, 2, 0)).toBe('leaseNotFound')
  })

  it('tracks expiry only while primary', () => {
    const lessor = createLessor(2)
    grantLease(lessor, 1, 10, 0)
    expect(remainingTtl(lessor, 1, 0)).toBeNull()
    expect(takeExpiredLeases(lessor, seconds(1e6))).toEqual([])
    expect(renewLease(lessor, 1, 0)).toBe('not-primary')
    promoteLessor(lessor, seconds(1), seconds(5))
    expect(takeExpiredLeases(lessor, seconds(16) - 1)).toEqual([])
    expect(takeExpiredLeases(lessor, seconds(16))).toEqual([1])
    demoteLessor(lessor)
    expect(remainingTtl(lessor, 1, seconds(17))).toBeNull()
    expect(takeExpiredLeases(lessor, seconds(1e6))).toEqual([])
  })

  it('revokes the earliest lease first and retries after three seconds', () => {
    const lessor = createPrimaryLessor()
    for (const [id, ttl] of [
      [1, 5],
      [2, 4],
      [3, 60],
    ])
      grantLease(lessor, id, ttl, 0)
    expect(leaseIds(lessor)).toEqual([2, 1, 3])
    expect(takeExpiredLeases(lessor, seconds(5))).toEqual([2, 1])
    expect(takeExpiredLeases(lessor, seconds(5) + EXPIRY_CHECK_PERIOD)).toEqual([])
    revokeLease(lessor, 2)
    expect(takeExpiredLeases(lessor, seconds(8))).toEqual([1])
  })

  it('revokes at most 500 leases per check', () => {
    const lessor = createPrimaryLessor()
    for (let id = 1; id <= 700; id++) grantLease(lessor, id, 2, 0)
    expect(takeExpiredLeases(lessor, seconds(2))).toHaveLength(500)
    expect(takeExpiredLeases(lessor, seconds(2.5))).toHaveLength(200)
  })

  it('renews to the full TTL unless the lease has expired', () => {
    const lessor = createPrimaryLessor()
    grantLease(lessor, 1, 10, 0)
    expect(renewLease(lessor, 1, seconds(9))).toBe(10)
    expect(remainingTtl(lessor, 1, seconds(9))).toBe(10)
    expect(takeExpiredLeases(lessor, seconds(18.9))).toEqual([])
    expect(renewLease(lessor, 1, seconds(19))).toBe('expired')
    expect([seconds(19.5), seconds(20.5)].map(now => remainingTtl(lessor, 1, now))).toEqual([0, -1])
  })

  it('is independent of its copy', () => {
    const lessor = createPrimaryLessor()
    grantLease(lessor, 1, 10, 0)
    const copy = copyLessor(lessor)
    renewLease(copy, 1, seconds(5))
    demoteLessor(copy)
    expect(remainingTtl(lessor, 1, seconds(5))).toBe(5)
  })
})

// Recorded on etcd 3.4.23 (« lease extension »): 10 s granted, leader killed after 6.01 s, a new one
// after 7.35 s; the key vanished 18.42 s after the grant.
describe('a lease across a failover', () => {
  it('is reset to its TTL plus an election timeout', () => {
    const [oldLeader, newLeader] = [createPrimaryLessor(), createLessor(2)]
    for (const lessor of [oldLeader, newLeader]) grantLease(lessor, 1, 10, 0)
    expect(remainingTtl(oldLeader, 1, seconds(6))).toBe(4)
    promoteLessor(newLeader, seconds(1), seconds(7.35))
    expect(remainingTtl(newLeader, 1, seconds(7.36))).toBe(10)
    let revokedAt = seconds(7.35)
    while (takeExpiredLeases(newLeader, revokedAt).length === 0) revokedAt += EXPIRY_CHECK_PERIOD
    expect(revokedAt).toBeGreaterThanOrEqual(seconds(18.35))
    expect(revokedAt).toBeLessThan(seconds(18.35) + EXPIRY_CHECK_PERIOD)
  })
})
