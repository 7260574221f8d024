/**
 * Lease handling on a member (server/lease/lessor.go, server.go revokeExpiredLeases). Only the leader tracks expiry. A
 * new leader resets every lease to its full TTL plus an election timeout when it applies its term's first entry.
 * Followers forward lease requests: see `forward.ts`.
 */
import { record } from '../../../kernel/trace.ts'
import type { Kernel } from '../../../kernel/world.ts'
import type { LeaseCall, Reply } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import { ERRORS } from '../errors.ts'
import { Code } from '../events/index.ts'
import {
  demoteLessor,
  EXPIRY_CHECK_PERIOD,
  promoteLessor,
  remainingTtl,
  renewLease,
  takeExpiredLeases,
} from '../store/lessor.ts'
import { attachedKeys } from '../store/store.ts'
import { Outcome, type EtcdState, type Member } from '../state.ts'
import { nodeOf, proposeCommand } from './raft-node.ts'

/** Call once a new leader has applied all entries of earlier terms. */
export function takeOverLeases(state: EtcdState, kernel: Kernel, member: Member): void {
  const { electionTicks, heartbeatInterval } = state.settings
  promoteLessor(member.store.lessor, electionTicks * heartbeatInterval, kernel.now)
  if (member.store.lessor.leases.size > 0)
    record(kernel.trace, kernel.now, Code.LeasesExtended, member.id, member.store.lessor.leases.size)
}

export function releaseLeases(member: Member): void {
  demoteLessor(member.store.lessor)
}

/** Every 500 ms the leader proposes to revoke expired leases. */
export function checkLeases(state: EtcdState, kernel: Kernel, member: Member): void {
  const ticksPerCheck = Math.max(1, Math.round(EXPIRY_CHECK_PERIOD / state.settings.heartbeatInterval))
  // Called on every Raft tick.
  const ticks = Math.floor((kernel.now - member.tickPhase) / state.settings.heartbeatInterval)
  if (ticks % ticksPerCheck !== 0) return
  for (const id of takeExpiredLeases(member.store.lessor, kernel.now)) {
    record(kernel.trace, kernel.now, Code.LeaseExpired, member.id, id)
    proposeCommand(nodeOf(member), { request: -1, body: { kind: 'lease-revoke', id }, size: 16 })
  }
}

/**
 * The leader's answer to a keep-alive or TTL request. Null means retry: the lessor is not primary yet, or the lease has
 * expired and is being revoked (Renew waits for that).
 */
export function handleLeaseCall(
  kernel: Kernel,
  { store }: Member,
  { kind, id }: LeaseCall,
): { readonly outcome: Outcome; readonly endReason: EndReason; readonly reply: Reply } | null {
  if (!store.lessor.primary) return null
  const lease = store.lessor.leases.get(id)
  if (kind === 'lease-keep-alive') {
    const ttl = renewLease(store.lessor, id, kernel.now)
    if (ttl === 'expired' || ttl === 'not-primary') return null
    if (typeof ttl !== 'number')
      return {
        outcome: Outcome.Failed,
        endReason: EndReason.Refused,
        reply: { kind: 'error', revision: store.revision, error: ERRORS.leaseNotFound.text },
      }
    return { outcome: Outcome.Ok, endReason: EndReason.None, reply: { kind: 'lease', id, ttl, granted: ttl, keys: [] } }
  }
  // A missing lease has a TTL of -1, which etcdctl prints as "already expired".
  const ttl = lease ? (remainingTtl(store.lessor, id, kernel.now) ?? 0) : -1
  return {
    outcome: Outcome.Ok,
    endReason: EndReason.None,
    reply: { kind: 'lease', id, ttl, granted: lease?.ttl ?? 0, keys: lease ? attachedKeys(store, id) : [] },
  }
}
