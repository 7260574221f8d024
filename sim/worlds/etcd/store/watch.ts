/**
 * Historical events for a watch that starts at a past revision, in order and grouped by revision (syncWatchers,
 * server/storage/mvcc/watchable_store.go).
 */
import type { KeyRange, WatchEvent } from '../clients/request.ts'
import { byRevision, keyValueOf, newestRecordsIn, type KeyRecord } from './records.ts'
import type { Store } from './store.ts'

export interface RevisionEvents {
  readonly revision: number
  readonly events: readonly WatchEvent[]
}

/**
 * The events in a range from `fromRevision` on. If that is below the compacted revision, returns the compacted revision
 * instead, and the watch must be cancelled.
 */
export function eventsSince(
  store: Store,
  range: KeyRange,
  fromRevision: number,
): readonly RevisionEvents[] | { readonly compactRevision: number } {
  if (fromRevision < store.compacted) return { compactRevision: store.compacted }
  const records: KeyRecord[] = []
  for (const newest of newestRecordsIn(store.newest, range)) {
    for (
      let record: KeyRecord | null = newest;
      record !== null && record.modRevision >= fromRevision;
      record = record.previous
    )
      records.push(record)
  }
  records.sort(byRevision)
  const batches: { revision: number; events: WatchEvent[] }[] = []
  for (const record of records) {
    const last = batches.at(-1)
    if (last?.revision === record.modRevision) last.events.push(eventOf(record))
    else batches.push({ revision: record.modRevision, events: [eventOf(record)] })
  }
  return batches
}

/** The watch event for a record. A creation has no `prevKv`, even right after a deletion. */
export function eventOf(record: KeyRecord): WatchEvent {
  const isCreation = !record.deleted && record.version === 1
  let previous = isCreation ? null : record.previous
  // `prevKv` comes from the previous revision, so skip earlier writes of the same transaction.
  while (previous !== null && previous.modRevision === record.modRevision) previous = previous.previous
  const prevKv = previous === null || previous.deleted ? null : keyValueOf(previous)
  return { type: record.deleted ? 'delete' : 'put', kv: keyValueOf(record), prevKv }
}
