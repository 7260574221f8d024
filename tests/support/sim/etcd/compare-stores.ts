import type { Kernel } from '../../../../sim/kernel/world.ts'
import type { EtcdState, Member } from '../../../../sim/worlds/etcd/state.ts'
import { hashKV } from '../../../../sim/worlds/etcd/store/hash.ts'
import { observeNow } from '../../../../sim/worlds/etcd/verification/invariant-observer.ts'
import {
  matchesSummary,
  mismatchMessage,
  summaryOf,
} from '../../../../sim/worlds/etcd/verification/invariants-store.ts'

/**
 * End-of-run check: compares the hashes of all members of a lineage that are at the same applied index. Returns a
 * violation message or null.
 */
export function compareStores(state: EtcdState, kernel: Kernel): string | null {
  const references = new Map<string, { member: Member; hash: number }>()
  for (const { node, replica, member } of observeNow(state, kernel).observedMembers) {
    if (node === null || replica === null || !replica.lineage.inFaultModel) continue
    const key = `${replica.lineage.id}/${member.applied}`
    const hash = hashKV(member.store)
    const reference = references.get(key)
    if (reference === undefined) references.set(key, { member, hash })
    else if (reference.hash !== hash || !matchesSummary(member, summaryOf(reference.member)))
      return mismatchMessage(member.name, reference.member.name, member.applied)
  }
  return null
}
