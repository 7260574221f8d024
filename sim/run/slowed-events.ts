/** Lists the events of a recorded interval for which playback slows down or pauses. */
import type { Micros } from '../kernel/time.ts'
import type { TraceRow } from '../kernel/trace.ts'
import type { Importance, SlowMotion } from '../kernel/world.ts'
import { rowsAfter } from './rows.ts'
import { seek, type Run } from './run.ts'

export interface SlowedEvent {
  readonly at: Micros
  readonly slowMotion: SlowMotion
  readonly importance: Importance
}

/** A message sent this long before an interval may still be in flight. */
const LOOK_BACK: Micros = 1_000_000

export function slowedEventsBetween(run: Run, from: Micros, to: Micros): SlowedEvent[] {
  return collect(run, from, to, ({ code, fields }) => run.world.slowMotionOf(code, fields))
}

/** Leaves out what a slide does not draw. It may replay the interval, so it is too slow for open-ended playback. */
export function drawnEventsBetween(run: Run, from: Micros, to: Micros): SlowedEvent[] {
  const { world } = run
  if (!world.clickSlowMotionOf) return slowedEventsBetween(run, from, to)
  return collect(run, from, to, ({ at, code, fields }) => {
    const { state, kernel } = seek(run, at)
    const slowMotion = world.clickSlowMotionOf!(state, kernel, code, fields)
    return slowMotion === undefined ? world.slowMotionOf(code, fields) : slowMotion
  })
}

function collect(run: Run, from: Micros, to: Micros, slowMotionOf: (row: TraceRow) => SlowMotion | null) {
  const events: SlowedEvent[] = []
  for (const row of rowsAfter(run, from - LOOK_BACK, to)) {
    const slowMotion = slowMotionOf(row)
    if (slowMotion && row.at + slowMotion.virtualDuration > from)
      events.push({ at: row.at, slowMotion, importance: run.world.importance(row.code, row.fields) })
  }
  return events
}
