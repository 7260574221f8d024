/**
 * Invariants of etcd's key-value store: revisions only increase on a data directory, and members that applied the same
 * entries have equal stores (like etcd's HashKV check, corrupt.go). Members are compared within a lineage: the log
 * history that a bootstrap, restore or --force-new-cluster starts.
 */
import {
  getAtLogIndex,
  setAtLogIndex,
  defineRule,
  tablesByLineage,
  type MemberCheck,
  type RuleState,
} from './invariant-rules.ts'
import { ChangeKind, type Lineage } from './observer-state.ts'
import { hashKV } from '../store/hash.ts'
import { copyStore, type Store } from '../store/store.ts'
import type { Member } from '../state.ts'

/** Revisions never decrease. A restarted member is exempt until it has replayed its log to its previous index. */
function revisionsNeverDecrease(): MemberCheck {
  const previousByReplica: RuleState<{ applied: number; revision: number }> = []
  return ({ node, member }, replica) => {
    if (node === null) return null
    const {
      applied,
      store: { revision },
    } = member
    const previous = (previousByReplica[replica.index] ??= { applied, revision })
    if (applied < previous.applied) return null
    const previousRevision = previous.revision
    previous.applied = applied
    previous.revision = revision
    return revision < previousRevision
      ? `${member.name} goes back from revision ${previousRevision} to ${revision}, having applied entry ${applied}`
      : null
  }
}

type StoreSummary = ReturnType<typeof summaryOf>

/** A summary of a store that takes constant time to compute. */
export function summaryOf({ name, store, membership }: Member) {
  return {
    name,
    revision: store.revision,
    compacted: store.compacted,
    keys: store.newest.size,
    bytes: store.recordBytes,
    leases: store.lessor.leases.size,
    members: membership.members.length,
  }
}

export function matchesSummary(
  { store, membership }: Member,
  { revision, compacted, keys, bytes, leases, members }: StoreSummary,
): boolean {
  return (
    store.revision === revision &&
    store.compacted === compacted &&
    store.newest.size === keys &&
    store.recordBytes === bytes &&
    store.lessor.leases.size === leases &&
    membership.members.length === members
  )
}

/** Full comparisons take linear time, so they run only once per this many entries. */
const FULL_COMPARISON_INTERVAL = 512

/**
 * Members at the same applied index have equal stores. Summaries are always compared, records every 512 entries;
 * hashing is skipped when the stores share their record objects.
 */
function storesAgree(): MemberCheck {
  const summariesOf = tablesByLineage<StoreSummary>()
  /** By lineage: a copy of the first store that reached the latest index due for a full comparison. */
  const references = new Map<Lineage, { index: number; name: string; store: Store }>()
  return ({ node, member }, { lineage }) => {
    if (node === null || member.applied === 0) return null
    const { applied, name } = member
    const table = summariesOf(lineage)
    const firstSummary = getAtLogIndex(table, applied)
    if (firstSummary === undefined) setAtLogIndex(table, applied, summaryOf(member))
    else if (!matchesSummary(member, firstSummary)) return mismatchMessage(name, firstSummary.name, applied)
    if (applied % FULL_COMPARISON_INTERVAL !== 0) return null
    const reference = references.get(lineage)
    if (reference === undefined || reference.index < applied)
      references.set(lineage, { index: applied, name, store: copyStore(member.store) })
    return reference !== undefined && reference.index === applied && !haveSameContent(member.store, reference.store)
      ? mismatchMessage(name, reference.name, applied)
      : null
  }
}

function haveSameContent(a: Store, b: Store): boolean {
  return shareAllRecords(a, b) || hashKV(a) === hashKV(b)
}

/** Compares the newest records by identity, which covers their history. Both maps usually have the same order. */
function shareAllRecords({ newest }: Store, other: Store): boolean {
  if (newest.size !== other.newest.size) return false
  const otherRecords = other.newest.values()
  for (const record of newest.values()) {
    if (otherRecords.next().value !== record && other.newest.get(record.key) !== record) return false
  }
  return true
}

export const mismatchMessage = (name: string, otherName: string, applied: number) =>
  `${name} and ${otherName} have both applied entry ${applied}, and their stores differ`

export const storeInvariants = [
  defineRule('revisions-rise', [ChangeKind.Applied], revisionsNeverDecrease),
  defineRule('stores-agree', [ChangeKind.Applied], storesAgree),
]
