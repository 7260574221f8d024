/**
 * A member's MVCC store: key histories, current and compacted revisions, and leases (server/storage/mvcc/kvstore.go).
 * Only `applyToStore` changes it. Records are immutable, so a copy costs one reference per key.
 */
import type { KeyRange, RangeRequest, StoreResponse } from '../clients/request.ts'
import { ERRORS, type ErrorName } from '../errors.ts'
import { copyLessor, createLessor, type Lessor } from './lessor.ts'
import { keyValueOf, existingRecordAt, newestRecordsIn, type KeyRecord } from './records.ts'

export interface Store {
  /** Main revision of the last change; 1 when empty. */
  revision: number
  /** Reads and watches below this revision are refused; -1: never compacted. */
  compacted: number
  /** Newest record of each key, tombstones too until they are compacted. */
  readonly newest: Map<string, KeyRecord>
  readonly lessor: Lessor
  /** Total size of retained records, bytes: see `databaseSizeOf`. */
  recordBytes: number
}

/** An empty store. `minimumTtl` (s) follows from the election timeout: see `minimumTtlOf`. */
export function createStore(minimumTtl = 2): Store {
  return { revision: 1, compacted: -1, newest: new Map(), lessor: createLessor(minimumTtl), recordBytes: 0 }
}

/**
 * An independent copy that shares records and leases. `structuredClone` would recurse through `previous` and overflow
 * the stack on a key written a few thousand times.
 */
export function copyStore(store: Store): Store {
  return { ...store, newest: new Map(store.newest), lessor: copyLessor(store.lessor) }
}

/**
 * Reads a range, sorted by key; `count` ignores the limit. Errors: `futureRevision`, `compacted`. A running
 * transaction passes its own `currentRevision`.
 */
export function readRange(
  store: Store,
  request: RangeRequest,
  currentRevision: number = store.revision,
): StoreResponse {
  const requestedRevision = request.revision ?? 0
  if (requestedRevision > currentRevision) return errorResponse(store, 'futureRevision')
  const revision = requestedRevision > 0 ? requestedRevision : currentRevision
  if (revision < store.compacted) return errorResponse(store, 'compacted')
  const matches = existingRecordsIn(store, request, revision)
  const limit = request.limit ?? 0
  const page = limit > 0 ? matches.slice(0, limit) : matches
  return {
    kind: 'range',
    revision: currentRevision,
    kvs: page.map(keyValueOf),
    count: matches.length,
    more: page.length < matches.length,
  }
}

export function existingRecordsIn(store: Store, range: KeyRange, revision: number): readonly KeyRecord[] {
  const records: KeyRecord[] = []
  for (const record of newestRecordsIn(store.newest, range)) {
    const existing = existingRecordAt(record, revision)
    if (existing !== null) records.push(existing)
  }
  return records
}

export function attachedKeys({ newest }: Store, lease: number): readonly string[] {
  const keys: string[] = []
  for (const { key, lease: keyLease } of newest.values()) if (keyLease === lease) keys.push(key)
  return keys.sort()
}

export function errorResponse({ revision }: Store, error: ErrorName): Extract<StoreResponse, { kind: 'error' }> {
  return { kind: 'error', revision, error: ERRORS[error].text }
}
