/**
 * Compaction drops each key's records before the one current at the compacted revision, and drops keys deleted before
 * that revision. A tombstone at exactly that revision stays until the next compaction, so that a watch starting there
 * still sees it (keyIndex.compact; since 3.5.16).
 */
import { recordAt, type KeyRecord } from './records.ts'
import { recordBytes } from './size.ts'
import type { Store } from './store.ts'

/** Requires `store.compacted < revision <= store.revision`. Records are immutable, so shortened chains are rebuilt. */
export function compactStore(store: Store, revision: number): void {
  store.compacted = revision
  for (const [key, newest] of store.newest) {
    const recordAtRevision = recordAt(newest, revision)
    if (recordAtRevision === null) continue
    // That record is dropped too if it is an earlier deletion. Everything before it is always dropped.
    const dropsTombstone = recordAtRevision.deleted && recordAtRevision.modRevision < revision
    if (!dropsTombstone && recordAtRevision.previous === null) continue
    releaseBytes(store, dropsTombstone ? recordAtRevision : recordAtRevision.previous)
    if (dropsTombstone && recordAtRevision === newest) {
      store.newest.delete(key)
      continue
    }
    const retained = recordsNewerThan(newest, dropsTombstone ? recordAtRevision : recordAtRevision.previous)
    let previous: KeyRecord | null = null
    for (const record of retained) previous = { ...record, previous }
    store.newest.set(key, previous!)
  }
}

function recordsNewerThan(newest: KeyRecord, end: KeyRecord | null): readonly KeyRecord[] {
  const chain: KeyRecord[] = []
  for (let record: KeyRecord | null = newest; record !== null && record !== end; record = record.previous)
    chain.push(record)
  return chain.reverse()
}

function releaseBytes(store: Store, from: KeyRecord | null): void {
  for (let record = from; record !== null; record = record.previous) store.recordBytes -= recordBytes(record)
}
