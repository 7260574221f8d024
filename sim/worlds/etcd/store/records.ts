/**
 * Records of the MVCC store: one immutable record per change, linked to the key's previous record. This chain replaces
 * both etcd's bbolt bucket and its per-key revision index (server/storage/mvcc/key_index.go).
 */
import type { KeyRange, KeyValue } from '../clients/request.ts'

/** One change of one key. In a tombstone the value is empty, and version, lease and `createRevision` are 0. */
export interface KeyRecord extends KeyValue {
  /** Position among the changes of its main revision (`modRevision`), from 0. */
  readonly subRevision: number
  /** A tombstone: the key was deleted. */
  readonly deleted: boolean
  /** The record this one replaced; null for the key's first, or when that has been compacted. */
  readonly previous: KeyRecord | null
}

/** Copies the client-visible fields, so that a response does not keep the key's history in memory. */
export function keyValueOf({ key, value, createRevision, modRevision, version, lease }: KeyRecord): KeyValue {
  return { key, value, createRevision, modRevision, version, lease }
}

/** The newest record of a chain at or before a main revision; null when there is none. */
export function recordAt(newest: KeyRecord, revision: number): KeyRecord | null {
  let record: KeyRecord | null = newest
  while (record !== null && record.modRevision > revision) record = record.previous
  return record
}

/** As `recordAt`, null too when the key was deleted by then. */
export function existingRecordAt(newest: KeyRecord, revision: number): KeyRecord | null {
  const record = recordAt(newest, revision)
  return record === null || record.deleted ? null : record
}

export function byRevision(a: KeyRecord, b: KeyRecord): number {
  return a.modRevision - b.modRevision || a.subRevision - b.subRevision
}

/**
 * Whether a range holds a key. Keys compare by UTF-16 unit; etcd's bytes order them alike, except
 * for characters beyond the basic plane.
 */
export function inRange({ key: first, end }: KeyRange, key: string): boolean {
  if (end === undefined || end === '') return key === first
  return key >= first && (end === '\0' || key < end)
}

/** Newest records, tombstones too, of the keys in a range, sorted by key. */
export function newestRecordsIn(newest: ReadonlyMap<string, KeyRecord>, range: KeyRange): readonly KeyRecord[] {
  if (range.end === undefined || range.end === '') {
    const record = newest.get(range.key)
    return record === undefined ? [] : [record]
  }
  const records: KeyRecord[] = []
  for (const record of newest.values()) if (inRange(range, record.key)) records.push(record)
  return records.sort((a, b) => (a.key < b.key ? -1 : 1))
}
