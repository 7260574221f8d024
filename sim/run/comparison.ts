/**
 * Finds where two simulation runs with the same seed and different settings diverge. Independent random streams keep
 * them identical until the setting has an effect. The runs are compared on the text and time of their narrated events:
 * those that have a sentence in the on-screen log.
 */
import type { Micros } from '../kernel/time.ts'
import { rowOf, sentenceOf } from './rows.ts'
import { recordTo, type Run } from './run.ts'
import type { NarratedEvent } from './narration.ts'

export interface Difference {
  readonly at: Micros
  /** Each run's sentence at that instant; null if it has none. */
  readonly left: string | null
  readonly right: string | null
}

interface EventCursor {
  readonly run: Run
  /** Index of the next recorded event to look at. */
  row: number
}

/**
 * Returns a function that finds the first difference up to an instant, or null. It records both runs as needed and
 * resumes where its previous call stopped.
 */
export function createComparison(left: Run, right: Run): (until: Micros) => Difference | null {
  const cursors = [left, right].map((run): EventCursor => ({ run, row: 0 }))
  let difference: Difference | null = null
  let scannedUntil: Micros = -1
  return until => {
    if (difference === null && until > scannedUntil) {
      difference = scanForDifference(cursors, until)
      scannedUntil = until
    }
    return difference !== null && difference.at <= until ? difference : null
  }
}

function scanForDifference(cursors: readonly EventCursor[], until: Micros): Difference | null {
  for (const { run } of cursors) recordTo(run, until)
  for (;;) {
    const [left, right] = cursors.map(cursor => nextNarrated(cursor, until))
    if (left === null && right === null) return null
    if (left !== null && right !== null && left.at === right.at && left.text === right.text) continue
    const at = Math.min(left?.at ?? Infinity, right?.at ?? Infinity)
    // Report only the earlier event: the other has not happened yet.
    return { at, left: left?.at === at ? left.text : null, right: right?.at === at ? right.text : null }
  }
}

function nextNarrated(cursor: EventCursor, until: Micros): Pick<NarratedEvent, 'at' | 'text'> | null {
  const { run } = cursor
  while (cursor.row < run.recorder.kernel.trace.count) {
    const row = rowOf(run, cursor.row)
    if (row.at > until) return null
    cursor.row++
    const text = sentenceOf(run, row)
    if (text !== null) return { at: row.at, text }
  }
  return null
}
