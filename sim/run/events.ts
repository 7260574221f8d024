/**
 * Step-by-step playback (« pas à pas »): finds the next and previous narrated event, that is, one that has a sentence
 * in the on-screen log.
 */
import { firstRetainedRow } from '../kernel/trace.ts'
import type { Micros } from '../kernel/time.ts'
import { firstRowAfter, rowOf, rowsAfter, sentenceOf } from './rows.ts'
import { recordAhead, recordTo, type Run } from './run.ts'

/** Search range, µs of virtual time. */
export const LOOK_AHEAD: Micros = 10_000_000

/** Instant of the first narrated event after `at`; null if there is none within `LOOK_AHEAD`. */
export function eventAfter(run: Run, at: Micros): Micros | null {
  for (let until = at; until < at + LOOK_AHEAD;) {
    const from = until
    until = recordAhead(run, Math.min(until + 1_000_000, at + LOOK_AHEAD))
    if (until <= from) return null
    for (const row of rowsAfter(run, from, until)) if (sentenceOf(run, row) !== null) return row.at
  }
  return null
}

/** Instant of the last narrated event before `at`, or null. */
export function eventBefore(run: Run, at: Micros): Micros | null {
  recordTo(run, at)
  for (let rowIndex = firstRowAfter(run, Math.max(0, at - 1)) - 1; rowIndex >= 0; rowIndex--) {
    const row = rowOf(run, rowIndex)
    if (row.at < at && sentenceOf(run, row) !== null) return row.at
    // Evicted rows need a replay, so stop rather than replay hours of heartbeats.
    if (rowIndex < firstRetainedRow(run.recorder.kernel.trace) && at - row.at > LOOK_AHEAD) return null
  }
  return null
}
