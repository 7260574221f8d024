/**
 * A member's write-ahead log and snapshots (server/storage/wal). Each `Ready` writes one record. Synced records are
 * merged into a `Wal`; unsynced ones are kept separately, because a crash loses them.
 */
import type { Disk } from '../../../kernel/disk.ts'
import { NONE, type Entry, type HardState, type Snapshot } from '../../../raft/index.ts'

export interface WalRecord {
  readonly hardState: HardState | null
  readonly entries: readonly Entry[]
  readonly snapshot: Snapshot | null
}

/** The durable state. `entries` follow `snapshot`, or the cluster's initial snapshot if that is null. */
export interface Wal {
  hardState: HardState | null
  snapshot: Snapshot | null
  readonly entries: Entry[]
  /** Entries overwritten by conflicting ones. */
  readonly replaced: Entry[]
  /** Incremented on every change, so that invariant checks can detect changes cheaply. */
  revision: number
}

export interface RecoveredLog {
  readonly hardState: HardState
  readonly snapshot: Snapshot
  readonly entries: readonly Entry[]
}

export function emptyWal(): Wal {
  return { hardState: null, snapshot: null, entries: [], replaced: [], revision: 0 }
}

export function writeRecord({ records, durable }: Disk<WalRecord>, { hardState, entries, snapshot }: WalRecord): void {
  const record: WalRecord = { hardState, entries, snapshot }
  const last = records.length - 1
  // Commit-only records are not synced, so consecutive ones are coalesced.
  if (isCommitOnly(record) && last >= durable && isCommitOnly(records[last])) records[last] = record
  else records.push(record)
}

const isCommitOnly = ({ entries, snapshot }: WalRecord) => entries.length === 0 && snapshot === null

export function mergeSynced(wal: Wal, disk: Disk<WalRecord>): void {
  const { records, durable } = disk
  for (let i = 0; i < durable; i++) mergeRecord(wal, records[i])
  if (durable > 0) wal.revision++
  // Usually all records were synced. `pop` keeps the array's capacity, while setting `length` would release it.
  if (durable < records.length) records.splice(0, durable)
  else while (records.length > 0) records.pop()
  disk.durable = 0
}

function mergeRecord(wal: Wal, { hardState, entries, snapshot }: WalRecord): void {
  if (hardState !== null) wal.hardState = hardState
  if (snapshot !== null) storeSnapshot(wal, snapshot)
  const log = wal.entries
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i]
    if (wal.snapshot !== null && entry.index <= wal.snapshot.index) continue
    // A conflicting entry replaces the old one and everything after it.
    const position = log.length === 0 ? 0 : entry.index - log[0].index
    if (position < log.length) wal.replaced.push(...log.splice(Math.max(0, position)))
    log.push(entry)
  }
}

/**
 * Stores a snapshot and releases the entries it covers (storage.Release). If the log has no matching entry at the
 * snapshot's index, the whole log is discarded, as in memory (log.go restore).
 */
export function storeSnapshot(wal: Wal, snapshot: Snapshot): void {
  const { entries } = wal
  wal.snapshot = snapshot
  wal.revision++
  if (entries.length === 0) return
  const position = snapshot.index - entries[0].index
  if (entries[position]?.term === snapshot.term) entries.splice(0, position + 1)
  else entries.length = 0
}

/**
 * Reads back the durable state, plus any `unsynced` records (for a process that is still running).
 *
 * @param origin the cluster's initial snapshot
 */
export function replay(
  origin: Snapshot,
  { hardState, snapshot, entries, revision }: Wal,
  unsynced: readonly WalRecord[] = [],
): RecoveredLog {
  const wal: Wal = { hardState, snapshot, entries: entries.slice(), replaced: [], revision }
  for (const record of unsynced) mergeRecord(wal, record)
  const baseSnapshot = wal.snapshot ?? origin
  const storedState = wal.hardState ?? { term: origin.term, vote: NONE, commit: origin.index }
  // A received snapshot may be ahead of the hard state's commit index.
  const recoveredState =
    storedState.commit >= baseSnapshot.index
      ? storedState
      : { ...storedState, term: Math.max(storedState.term, baseSnapshot.term), commit: baseSnapshot.index }
  return { hardState: recoveredState, snapshot: baseSnapshot, entries: wal.entries }
}
