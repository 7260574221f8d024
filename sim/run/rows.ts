/**
 * Random access to a run's trace, which has one row per event. To bound memory, the recording engine is only sure to
 * retain the rows since its last keyframe. Older rows are recomputed by deterministic replay from the preceding
 * keyframe.
 */
import {
  firstRetainedRow,
  firstRetainedRowAfter as positionIn,
  rowAt,
  lastEvictedTime,
  type TraceRow,
} from '../kernel/trace.ts'
import { createEngine, restoreKeyframe, runUntil, stepEngine } from '../kernel/world.ts'
import type { Micros } from '../kernel/time.ts'
import { keyframeBeforeRow, keyframeBeforeTime } from './keyframes.ts'
import type { Run, Replay } from './types.ts'

/** A replay covers at least this many rows on each side of the requested one. */
const MARGIN_ROWS = 2_048
const CACHED_REPLAYS = 2

/** The row at this index, which must be recorded already. */
export function rowOf(run: Run, rowIndex: number): TraceRow {
  const { trace } = run.recorder.kernel
  return rowAt(rowIndex >= firstRetainedRow(trace) ? trace : traceOf(replayContaining(run, rowIndex)), rowIndex)
}

/** Index of the first row later than `at`. The run must be recorded up to `at`. */
export function firstRowAfter(run: Run, at: Micros): number {
  const { trace } = run.recorder.kernel
  if (at >= lastEvictedTime(trace)) return positionIn(trace, at)
  let rowIndex = keyframeBeforeTime(run.keyframes, at).keyframe.traceCheckpoint.rowCount
  while (rowIndex < trace.count && rowOf(run, rowIndex).at <= at) rowIndex++
  return rowIndex
}

/** The recorded rows in (`at`, `until`], in order. The run must be recorded up to `at`. */
export function* rowsAfter(run: Run, at: Micros, until: Micros = Infinity): Generator<TraceRow> {
  const { count } = run.recorder.kernel.trace
  for (let rowIndex = firstRowAfter(run, at); rowIndex < count; rowIndex++) {
    const row = rowOf(run, rowIndex)
    if (row.at > until) return
    yield row
  }
}

/** The row's sentence in the on-screen log; null if it is not narrated. */
export const sentenceOf = ({ world, recorder }: Run, { code, fields }: TraceRow) =>
  world.narrate(recorder.state, code, fields)

const traceOf = (replay: Replay) => replay.engine.kernel.trace

function replayContaining(run: Run, rowIndex: number): Replay {
  const index = run.replays.findIndex(
    replay => rowIndex >= firstRetainedRow(traceOf(replay)) && rowIndex < traceOf(replay).count,
  )
  // Already the most recently used. An index of -1 is a cache miss.
  if (index === 0) return run.replays[0]
  const replay = index > 0 ? run.replays[index] : replayTo(run, rowIndex)
  run.replays = [replay, ...run.replays.filter(other => other !== replay)].slice(0, CACHED_REPLAYS)
  return replay
}

function replayTo(run: Run, rowIndex: number): Replay {
  const replay = replayBefore(run, rowIndex)
  const { engine } = replay
  const { trace } = engine.kernel
  const end = Math.min(rowIndex + MARGIN_ROWS, run.recorder.kernel.trace.count)
  // Pin the preceding rows for backward reads, even if one event writes many rows.
  trace.pinnedFromRow = rowIndex - MARGIN_ROWS
  while (trace.count < end) {
    const next = run.actions[replay.appliedActionCount]
    if (stepEngine(engine, next?.at ?? Infinity)) continue
    if (next === undefined) throw new Error(`invariant rows/replay: row ${rowIndex} was not reproduced by the replay`)
    runUntil(engine, next.at)
    run.world.act(engine.state, engine.kernel, next.action)
    replay.appliedActionCount++
  }
  return replay
}

function replayBefore(run: Run, rowIndex: number): Replay {
  const { keyframe, appliedActionCount } = keyframeBeforeRow(run.keyframes, rowIndex)
  const reusable = run.replays.find(
    replay => traceOf(replay).count <= rowIndex && traceOf(replay).count > keyframe.traceCheckpoint.rowCount,
  )
  if (reusable) return reusable
  const { world, scenario } = run
  // Rows recorded while the world is built precede the first keyframe.
  return {
    engine:
      rowIndex < keyframe.traceCheckpoint.rowCount
        ? createEngine(world, scenario.description, { seed: scenario.seed, keepTrace: 2 * MARGIN_ROWS })
        : restoreKeyframe(world, keyframe, 2 * MARGIN_ROWS),
    appliedActionCount,
  }
}
