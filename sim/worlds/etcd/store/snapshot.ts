/**
 * Store snapshots, used for backups and for followers that are far behind: keys with their history, and leases without
 * expiry times. Restoring follows etcdutl/snapshot/v3_snapshot.go.
 */
import { compactStore } from './compact.ts'
import type { KeyRecord } from './records.ts'
import { createStore, type Store } from './store.ts'

/** Immutable; shares its records with the store it was taken from. */
export interface StoreSnapshot {
  readonly revision: number
  readonly compacted: number
  /** Newest record of each key, in the order of the store's map: see `compactStore`. */
  readonly newest: readonly KeyRecord[]
  readonly leases: readonly { readonly id: number; readonly ttl: number }[]
  readonly recordBytes: number
}

interface RestoreOptions {
  /** `--bump-revision`: added to the revision, so that watchers never see it decrease. */
  readonly bumpRevision?: number
  /** `--mark-compacted`: compacts up to the new revision, so that older watches are cancelled. */
  readonly markCompacted?: boolean
}

export function snapshotOf({ revision, compacted, newest, lessor, recordBytes }: Store): StoreSnapshot {
  return {
    revision,
    compacted,
    newest: [...newest.values()],
    leases: [...lessor.leases.values()].map(({ id, ttl }) => ({ id, ttl })),
    recordBytes,
  }
}

/** Rebuilds a store from a snapshot. Leases have no expiry until the member leads. `minimumTtl` is in seconds. */
export function storeFrom(
  { revision, compacted, newest, leases, recordBytes }: StoreSnapshot,
  minimumTtl?: number,
): Store {
  const store = createStore(minimumTtl)
  for (const record of newest) store.newest.set(record.key, record)
  const { lessor } = store
  for (const { id, ttl } of leases)
    lessor.leases.set(id, { id, ttl: Math.max(ttl, lessor.minimumTtl), expiry: null, checkAt: 0 })
  return Object.assign(store, { revision, compacted, recordBytes })
}

/**
 * Applies restore options to a snapshot, once for all members. Like etcdutl, throws if only one of the two options is
 * given.
 */
export function applyRestoreOptions(
  snapshot: StoreSnapshot,
  { bumpRevision = 0, markCompacted = false }: RestoreOptions = {},
): StoreSnapshot {
  if (bumpRevision > 0 !== markCompacted) throw new Error('bumpRevision and markCompacted are to be given together')
  if (!markCompacted) return snapshot
  const store = storeFrom(snapshot)
  store.revision += bumpRevision
  compactStore(store, store.revision)
  // Keep the original TTLs; each member applies its own minimum when it loads the snapshot.
  return { ...snapshotOf(store), leases: snapshot.leases }
}
