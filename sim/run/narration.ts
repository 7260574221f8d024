/**
 * Summarizes part of a run for screen readers, from the same events as the on-screen log. Repeated events are merged
 * and counted.
 *
 * A screen reader takes about a second per sentence and queues polite announcements, so the list is short and starts
 * with the most important.
 */
import type { Importance } from '../kernel/world.ts'
import type { Micros } from '../kernel/time.ts'
import { firstRowAfter, rowOf } from './rows.ts'
import type { Run } from './run.ts'

export interface NarratedEvent {
  readonly at: Micros
  readonly text: string
  readonly importance: Importance
  readonly similarCount: number
}

/** Only the last rows of a long interval are read. */
const MAX_SCANNED_ROWS = 4_096

/**
 * At most `limit` sentences for the recorded interval (`from`, `to`], by importance and then by time. Events of the
 * highest importance (3) are merged only when their text is identical.
 */
export function narrationOf(run: Run, from: Micros, to: Micros, limit: number): readonly NarratedEvent[] {
  const { world, recorder } = run
  const end = firstRowAfter(run, to)
  const merged = new Map<string, NarratedEvent>()
  for (let rowIndex = Math.max(firstRowAfter(run, from), end - MAX_SCANNED_ROWS); rowIndex < end; rowIndex++) {
    const { at, code, fields } = rowOf(run, rowIndex)
    const importance = world.importance(code, fields)
    if (importance === 0) continue
    const text = world.narrate(recorder.state, code, fields)
    if (text === null) continue
    const key = importance === 3 ? text : `${code}/${importance}`
    // The most recent event represents its kind.
    merged.set(key, { at, text, importance, similarCount: countSimilar(merged.get(key), text) })
  }
  return [...merged.values()].sort((a, b) => b.importance - a.importance || a.at - b.at).slice(0, limit)
}

/** Counts a different sentence of the same kind, but not an exact repeat. */
function countSimilar(previous: NarratedEvent | undefined, text: string): number {
  if (previous === undefined) return 0
  return previous.text === text ? previous.similarCount : previous.similarCount + 1
}
