/** Tests which log entries a member recovers from its write-ahead log after snapshots and conflicting appends. */
import { describe, expect, it } from 'vitest'
import { EMPTY_CONF, EntryType, type Entry, type Snapshot } from '../../../raft/index.ts'
import { emptyWal, mergeSynced, replay, type Wal, type WalRecord } from './wal.ts'
import { createDisk, beginSync, endSync } from '../../../kernel/disk.ts'
import { createRandom, streamOf } from '../../../kernel/random.ts'

const entry = (index: number, term: number): Entry => ({ index, term, type: EntryType.Normal, data: null })
const snapshot = (index: number, term: number): Snapshot => ({ index, term, confState: EMPTY_CONF, data: null })
const initialSnapshot = snapshot(0, 0)

/** What is read back after these records were synced, one after the other. */
function readBack(...records: WalRecord[]) {
  const disk = createDisk<WalRecord>({ fsync: 1, jitter: 0 }, streamOf(createRandom(1), 'disk'))
  const wal: Wal = emptyWal()
  for (const record of records) {
    disk.records.push(record)
    beginSync(disk)
    endSync(disk)
    mergeSynced(wal, disk)
  }
  return replay(initialSnapshot, wal)
}

const entriesRecord = (...entries: Entry[]): WalRecord => ({ hardState: null, entries, snapshot: null })
const snapshotRecord = (savedSnapshot: Snapshot): WalRecord => ({
  hardState: null,
  entries: [],
  snapshot: savedSnapshot,
})
const threeEntries = entriesRecord(entry(1, 1), entry(2, 1), entry(3, 1))

describe('a snapshot on the disk', () => {
  it('releases the entries it covers and keeps later ones', () => {
    expect(readBack(threeEntries, snapshotRecord(snapshot(2, 1)))).toMatchObject({
      snapshot: { index: 2 },
      entries: [entry(3, 1)],
    })
  })

  it('discards a log that conflicts with it', () => {
    expect(readBack(threeEntries, snapshotRecord(snapshot(2, 2)))).toMatchObject({
      snapshot: { index: 2 },
      entries: [],
    })
    expect(readBack(threeEntries, snapshotRecord(snapshot(2, 2)), entriesRecord(entry(3, 2))).entries).toEqual([
      entry(3, 2),
    ])
  })

  it('discards a log that ends before it', () => {
    expect(readBack(threeEntries, snapshotRecord(snapshot(7, 2)), entriesRecord(entry(8, 2)))).toMatchObject({
      snapshot: { index: 7 },
      entries: [entry(8, 2)],
    })
  })
})

it('a conflicting entry replaces the old one and all later entries', () => {
  expect(readBack(threeEntries, entriesRecord(entry(2, 2))).entries).toEqual([entry(1, 1), entry(2, 2)])
})
