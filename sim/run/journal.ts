/**
 * The event log shown to users (« journal »): a run's most recent events up to an instant, as French sentences.
 *
 * The run's trace has one row per event. Each keyframe (a snapshot of the simulation)
 * caches the latest entries before it.
 */
import { keyframeBeforeRow } from './keyframes.ts'
import { rowOf } from './rows.ts'
import type { Run, JournalEntry } from './types.ts'

export const JOURNAL_LIMIT = 16

export function journalOf(run: Run, rowCount: number, limit: number, group?: string): readonly JournalEntry[] {
  const nearest = keyframeBeforeRow(run.keyframes, rowCount)
  const max = Math.min(limit, JOURNAL_LIMIT)
  const entries: JournalEntry[] = []
  // Scan back only to the keyframe, which caches older entries: hours of heartbeats may precede it.
  for (
    let rowIndex = rowCount - 1;
    rowIndex >= nearest.keyframe.traceCheckpoint.rowCount && entries.length < max;
    rowIndex--
  ) {
    const entry = entryAt(run, rowIndex, id => group === undefined || id === group)
    if (entry) entries.push(entry)
  }
  const earlier = group === undefined ? nearest.journal : nearest.journal.filter(entry => entry.group === group)
  return [...entries, ...earlier.slice(0, max - entries.length)]
}

/** The last entries of each group, for a keyframe to cache. */
export function journalCacheAt(run: Run, rowCount: number): readonly JournalEntry[] {
  const nearest = keyframeBeforeRow(run.keyframes, rowCount)
  const counts = new Map<string, number>()
  const cached: JournalEntry[] = []
  const acceptsGroup = (group: string) => (counts.get(group) ?? 0) < JOURNAL_LIMIT
  const addToCache = (entry: JournalEntry): void => {
    counts.set(entry.group, (counts.get(entry.group) ?? 0) + 1)
    cached.push(entry)
  }
  for (let rowIndex = rowCount - 1; rowIndex >= nearest.keyframe.traceCheckpoint.rowCount; rowIndex--) {
    const entry = entryAt(run, rowIndex, acceptsGroup)
    if (entry) addToCache(entry)
  }
  for (const entry of nearest.journal) if (acceptsGroup(entry.group)) addToCache(entry)
  return cached
}

/** The entry for a row; null if its group is filtered out or the event is not narrated. */
function entryAt(run: Run, rowIndex: number, acceptsGroup: (group: string) => boolean): JournalEntry | null {
  const { world, recorder } = run
  const { at, code, fields } = rowOf(run, rowIndex)
  const group = world.group?.(code, fields) ?? ''
  if (!acceptsGroup(group)) return null
  const text = world.narrate(recorder.state, code, fields)
  return text === null ? null : { rowIndex, at, text, group }
}
