/**
 * A member's log: its entries, how far they are persisted, committed and applied, and the snapshot that replaces
 * compacted entries (Raft paper §5.3 and §7; etcd's log.go). `offset` and `offsetTerm` are the index and term of the
 * entry just before `entries[0]`. The host is the code that embeds the node and owns its disk and state machine.
 *
 * Invariants: applied ≤ applying ≤ committed ≤ last; offset ≤ committed; offset ≤ applying unless a snapshot is
 * pending; committed never decreases; a committed entry is never replaced.
 */
import { findEndWithinLimit } from './size.ts'
import type { Entry, Snapshot } from './types.ts'

export interface RaftLog {
  offset: number
  offsetTerm: number
  readonly entries: Entry[]
  committed: number
  /** Last index handed to the host to apply. */
  applying: number
  applied: number
  /** Last index handed to the host to persist. */
  lastSentToStorage: number
  /** The latest snapshot created or received. It is sent to members whose next entry has been compacted. */
  snapshot: Snapshot | null
  /** A received snapshot that the host has not yet applied. */
  pendingSnapshot: Snapshot | null
  /** A `Ready` has already carried that received snapshot to the host. */
  isSnapshotSentToStorage: boolean
  /** Incremented whenever `entries` changes, so that invariant checks and views can detect changes cheaply. */
  revision: number
}

export function createLog(entries: readonly Entry[], committed: number, snapshot: Snapshot | null = null): RaftLog {
  const offset = snapshot?.index ?? 0
  const commitIndex = Math.max(committed, offset)
  if (entries.length > 0 && entries[0].index !== offset + 1) {
    throw new Error(`invariant log/continuous: entries begin at ${entries[0].index}, after a snapshot at ${offset}`)
  }
  return {
    offset,
    offsetTerm: snapshot?.term ?? 0,
    entries: entries.slice(),
    committed: commitIndex,
    applying: offset,
    applied: offset,
    lastSentToStorage: offset + entries.length,
    snapshot,
    pendingSnapshot: null,
    isSnapshotSentToStorage: false,
    revision: 0,
  }
}

/** First index that has not been compacted. */
export function firstIndex(log: RaftLog): number {
  return log.offset + 1
}

export function lastIndex(log: RaftLog): number {
  return log.offset + log.entries.length
}

/** Term of the entry at `index`; 0 before the log and past its end. */
export function termAt(log: RaftLog, index: number): number {
  const i = index - log.offset - 1
  if (i >= 0 && i < log.entries.length) return log.entries[i].term
  return i === -1 ? log.offsetTerm : 0
}

export function lastTerm(log: RaftLog): number {
  return termAt(log, lastIndex(log))
}

/** False inside the compacted prefix and past the end of the log. */
export function knowsTerm(log: RaftLog, index: number): boolean {
  return index >= log.offset && index <= lastIndex(log)
}

/** Log matching, paper §5.3: does this log hold an entry of that term at that index? */
export function matchesTerm(log: RaftLog, index: number, term: number): boolean {
  return knowsTerm(log, index) && termAt(log, index) === term
}

/** The entries in [first, last] that fit in `limit` bytes, and at least one. The range must be in the log. */
export function entriesBetween(log: RaftLog, first: number, last: number, limit = Infinity): readonly Entry[] {
  if (first > last) return NO_ENTRIES
  const from = first - log.offset - 1
  return log.entries.slice(from, findEndWithinLimit(log.entries, from, last - log.offset, limit))
}

export const NO_ENTRIES: readonly Entry[] = []

export function append(log: RaftLog, entries: readonly Entry[]): void {
  for (const entry of entries) log.entries.push(entry)
  log.revision++
}

/**
 * Removes the entry at `index` and all later ones. No message can truncate a committed entry, even from a leader with a
 * divergent history, because `handleAppend` answers an append below the commit index with that index. etcd asserts this
 * too (log.go: "entry %d conflict with committed entry").
 */
export function truncateFrom(log: RaftLog, index: number): void {
  if (index <= log.committed) {
    throw new Error(`invariant log/committed-stays: entry ${index} is committed (commit index ${log.committed})`)
  }
  log.entries.length = index - log.offset - 1
  if (log.lastSentToStorage >= index) log.lastSentToStorage = index - 1
  log.revision++
}

export function appliedTo(log: RaftLog, index: number): void {
  if (index < log.applied || index > log.committed) {
    throw new Error(
      `invariant log/applied-committed: applied(${index}) is out of range [prevApplied(${log.applied}), committed(${log.committed})]`,
    )
  }
  log.applied = index
  log.applying = Math.max(log.applying, index)
}

/** Discards the entries up to `index`, keeping that entry's term for log matching. */
export function compactTo(log: RaftLog, index: number): void {
  log.offsetTerm = termAt(log, index)
  // `splice` moves the remaining pointers once, which is cheap.
  log.entries.splice(0, index - log.offset)
  log.offset = index
  log.revision++
}

/** Replaces the whole log with a snapshot (log.go restore). */
export function restoreTo(log: RaftLog, snapshot: Snapshot): void {
  log.entries.length = 0
  log.offset = snapshot.index
  log.offsetTerm = snapshot.term
  log.committed = snapshot.index
  log.lastSentToStorage = snapshot.index
  log.snapshot = snapshot
  log.pendingSnapshot = snapshot
  log.isSnapshotSentToStorage = false
  log.revision++
}

/** Raises the commit index; etcd panics likewise when a leader claims more than the log holds. */
export function commitTo(log: RaftLog, index: number): boolean {
  if (index <= log.committed) return false
  if (index > lastIndex(log)) {
    throw new Error(
      `tocommit(${index}) is out of range [lastIndex(${lastIndex(log)})]. Was the raft log corrupted, truncated, or lost?`,
    )
  }
  log.committed = index
  return true
}

/** First of these entries that the log lacks or holds with another term; 0 when it has them all. */
export function findConflict(log: RaftLog, entries: readonly Entry[]): number {
  for (const { index, term } of entries) if (!matchesTerm(log, index, term)) return index
  return 0
}

/**
 * Largest index at or below `index` whose term is at most `term`, or not known: where two logs may
 * last agree.
 * Spares one round trip per entry after a conflict (log.go findConflictByTerm).
 */
export function findConflictByTerm(log: RaftLog, index: number, term: number): number {
  let i = index
  while (i > 0 && knowsTerm(log, i) && termAt(log, i) > term) i--
  return i
}
