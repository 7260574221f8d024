/**
 * Lease handling on a member (server/lease/lessor.go, server.go revokeExpiredLeases). Only the leader tracks expiry. A
 * new leader resets every lease to its full TTL plus an election timeout when it applies its term's first entry.
 * Followers forward lease requests: see `forward.ts`.
 */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import type { LeaseCall, Reply } from '../clients/calls.ts'
import { Code } from '../events/index.ts'
import { EXPIRY_CHECK_PERIOD, promoteLessor, remainingTtl, renewLease, takeExpiredLeases } from '../store/lessor.ts'
import { attachedKeys, errorResponse } from '../store/store.ts'
import type { EtcdState, Member } from '../state.ts'
import { nodeOf, proposeCommand } from './raft-node.ts'

/** Call once a new leader has applied all entries of earlier terms. */
export function takeOverLeases(state: EtcdState, kernel: Kernel, member: Member): void {
  const { electionTicks, heartbeatInterval } = state.settings
  promoteLessor(member.store.lessor, electionTicks * heartbeatInterval, kernel.now)
  if (member.store.lessor.leases.size > 0)
    recordEvent(kernel, Code.LeasesExtended, member.id, member.store.lessor.leases.size)
}

/** Every 500 ms the leader proposes to revoke expired leases. */
export function checkLeases(state: EtcdState, kernel: Kernel, member: Member): void {
  const ticksPerCheck = Math.max(1, Math.round(EXPIRY_CHECK_PERIOD / state.settings.heartbeatInterval))
  // Called on every Raft tick.
  const ticks = Math.floor((kernel.now - member.tickPhase) / state.settings.heartbeatInterval)
  if (ticks % ticksPerCheck !== 0) return
  for (const id of takeExpiredLeases(member.store.lessor, kernel.now)) {
    recordEvent(kernel, Code.LeaseExpired, member.id, id)
    proposeCommand(nodeOf(member), { request: -1, body: { kind: 'lease-revoke', id }, size: 16 })
  }
}

/**
 * The leader's answer to a keep-alive or TTL request. Null means retry: the lessor is not primary yet, or the lease has
 * expired and is being revoked (Renew waits for that).
 */
export function handleLeaseCall(kernel: Kernel, { store }: Member, { kind, id }: LeaseCall): Reply | null {
  if (!store.lessor.primary) return null
  const lease = store.lessor.leases.get(id)
  if (kind === 'lease-keep-alive') {
    const ttl = renewLease(store.lessor, id, kernel.now)
    if (ttl === 'expired' || ttl === 'not-primary') return null
    if (typeof ttl !== 'number') return errorResponse(store, ttl)
    return { kind: 'lease', id, ttl, granted: ttl, keys: [] }
  }
  // A missing lease has a TTL of -1, which etcdctl prints as "already expired".
  const ttl = lease ? (remainingTtl(store.lessor, id, kernel.now) ?? 0) : -1
  return { kind: 'lease', id, ttl, granted: lease?.ttl ?? 0, keys: lease ? attachedKeys(store, id) : [] }
}
