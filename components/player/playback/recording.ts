/** Computes ("records") a simulation in slices of a few ms, so the page stays responsive and can cancel. */
import { promiseTimeout } from '@vueuse/core'
import type { Micros } from '../../../sim/ui/numbers.ts'
import { recordSlice, StoppedRun, timelineOf, type Run, type Scenario } from '../../../sim/ui/run.ts'
import { loadWorldOf, runOf } from './runs.ts'

const EVENTS_PER_SLICE = 10_000
/** About half a frame. */
const BRIEF_SLICE_MS = 8

type Target = Micros | 'end'
export type RecordingTargets = readonly Target[]

/** Records a little more of a run. */
type Slice = (run: Run, until: Target) => { done: boolean; progress: number }

/** For a run that someone waits for. Its timeline must be updated while the slice's events are still in memory. */
const sliceWithTimeline: Slice = (run, until) => {
  const result = recordSlice(run, until, EVENTS_PER_SLICE)
  timelineOf(run)
  return result
}

/** For a page that is being read or scrolled. It goes no further than `lastCue`. */
function briefSlice(run: Run, until: Target, lastCue: number): ReturnType<Slice> {
  // A hidden tab draws nothing, and would wait a second between slices.
  const end = globalThis.document?.hidden ? Infinity : performance.now() + BRIEF_SLICE_MS
  while (run.cues.length <= lastCue) {
    const result = recordSlice(run, until, 0)
    if (result.done || performance.now() > end) return result
  }
  return { done: true, progress: 1 }
}

interface Options {
  readonly signal?: AbortSignal
  readonly onProgress?: (fraction: number) => void
  readonly slice?: Slice
}

/** Records a run up to the targets, or until it stops. Rejects if the signal is aborted. */
export async function recordInSlices(run: Run, targets: RecordingTargets, options: Options = {}): Promise<void> {
  const { signal, onProgress, slice } = options
  const recordNext = () => recordNextSlice(run, targets, slice)
  for (let fraction = recordNext(); fraction < 1; fraction = recordNext()) {
    onProgress?.(fraction)
    await nextTask(signal)
  }
}

/** Returns the progress towards the current target, or 1 when all targets are reached. */
export function recordNextSlice(run: Run, targets: RecordingTargets, slice = sliceWithTimeline): number {
  for (const until of targets) {
    try {
      const { done, progress } = slice(run, until)
      if (!done) return Math.min(progress, 0.99)
    } catch (error) {
      // A stopped run is reported later, when it is displayed.
      if (!(error instanceof StoppedRun)) throw error
    }
  }
  return 1
}

/**
 * Loads the scenario's world, opens its run and records it, each in tasks of its own. The caller also gets one to draw
 * in. Rejects if the signal is aborted.
 */
export async function prepareRun(
  scenario: Scenario,
  { until = 'end', lastCue = Infinity, signal }: { until?: Target; lastCue?: number; signal?: AbortSignal } = {},
): Promise<Run> {
  await loadWorldOf(scenario)
  await nextTask(signal)
  const run = runOf(scenario, [])
  await nextTask(signal)
  await recordInSlices(run, [until], { signal, slice: () => briefSlice(run, until, lastCue) })
  await nextTask(signal)
  return run
}

async function nextTask(signal?: AbortSignal): Promise<void> {
  await promiseTimeout(0)
  signal?.throwIfAborted()
}
