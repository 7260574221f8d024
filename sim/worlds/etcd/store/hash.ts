/**
 * Hashes a store's contents to compare members (HashByRev, server/storage/mvcc/hash.go). It covers the same data as
 * etcd but uses 32-bit FNV-1a instead of CRC-32C, so the values differ from a real cluster's.
 */
import { byRevision, recordAt, type KeyRecord } from './records.ts'
import type { Store } from './store.ts'

/**
 * Hash (whole number below 2^32) of all records. Leases are not part of it. Hashes are comparable only at the same
 * revision and compacted revision.
 */
export function hashKV(store: Store): number {
  const records: KeyRecord[] = []
  for (const newest of store.newest.values()) {
    for (let record = recordAt(newest, store.revision); record !== null; record = record.previous) {
      // Skip a tombstone at the compacted revision, to match versions that did not keep it.
      if (!record.deleted || record.modRevision > store.compacted) records.push(record)
    }
  }
  let hash = 0x811c9dc5
  for (const record of records.sort(byRevision)) hash = addRecord(hash, record)
  return hash >>> 0
}

function addRecord(
  hash: number,
  { key, value, createRevision, modRevision, subRevision, version, lease, deleted }: KeyRecord,
): number {
  let result = hash
  for (const number of [modRevision, subRevision, createRevision, version, lease, deleted ? 1 : 0])
    result = addNumber(result, number)
  return addText(addText(result, key), value)
}

/** Hashes the length first, so that string boundaries affect the result. */
function addText(hash: number, text: string): number {
  let result = addNumber(hash, text.length)
  for (let i = 0; i < text.length; i++) result = addWord(result, text.charCodeAt(i))
  return result
}

function addNumber(hash: number, number: number): number {
  return addWord(addWord(hash, number >>> 0), Math.floor(number / 4_294_967_296))
}

function addWord(hash: number, word: number): number {
  return Math.imul(hash ^ word, 0x01000193)
}
