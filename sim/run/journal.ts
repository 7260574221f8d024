/**
 * The event log shown to users (« journal »): a run's most recent events up to an instant, as French sentences.
 *
 * The run's trace has one row per event. Each keyframe (a snapshot of the simulation)
 * caches the latest entries before it.
 */
import { keyframeBeforeRow } from './keyframes.ts'
import { rowOf, sentenceOf } from './rows.ts'
import type { Run, JournalEntry } from './types.ts'

export const JOURNAL_LIMIT = 16

/** The last `limit` entries within the first `rowCount` trace rows, newest first, optionally from one group. */
export function journalOf(run: Run, rowCount: number, limit: number, group?: string): readonly JournalEntry[] {
  const entries: JournalEntry[] = []
  for (const entry of entriesBefore(run, rowCount, id => group === undefined || id === group)) {
    entries.push(entry)
    if (entries.length >= Math.min(limit, JOURNAL_LIMIT)) break
  }
  return entries.slice(0, limit)
}

/** The last entries of each group, for a keyframe to cache. */
export function journalCacheAt(run: Run, rowCount: number): readonly JournalEntry[] {
  const counts = new Map<string, number>()
  const countOf = (group: string) => counts.get(group) ?? 0
  const cached: JournalEntry[] = []
  for (const entry of entriesBefore(run, rowCount, group => countOf(group) < JOURNAL_LIMIT)) {
    counts.set(entry.group, countOf(entry.group) + 1)
    cached.push(entry)
  }
  return cached
}

/** The entries of the accepted groups, newest first. */
function* entriesBefore(run: Run, rowCount: number, acceptsGroup: (group: string) => boolean): Generator<JournalEntry> {
  const { keyframe, journal } = keyframeBeforeRow(run.keyframes, rowCount)
  // Scan back only to the keyframe, which caches older entries: hours of heartbeats may precede it.
  for (let rowIndex = rowCount - 1; rowIndex >= keyframe.traceCheckpoint.rowCount; rowIndex--) {
    const row = rowOf(run, rowIndex)
    const group = run.world.group?.(row.code, row.fields) ?? ''
    const text = acceptsGroup(group) ? sentenceOf(run, row) : null
    if (text !== null) yield { rowIndex, at: row.at, text, group }
  }
  for (const entry of journal) if (acceptsGroup(entry.group)) yield entry
}
