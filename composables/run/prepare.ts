/** Gets a run ready to be drawn without holding up a page that is being read or scrolled. */
import { promiseTimeout } from '@vueuse/core'
import { recordSlice, StoppedRun, type Run } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorldOf, runOf } from './runs.ts'

/** About half a frame. */
const SLICE_MS = 8

/**
 * Loads the scenario's world, opens its run and records its story, in short tasks. The caller also gets a task of its
 * own to draw in. Rejects if the signal is aborted.
 */
export async function prepareRun(scenario: Scenario, signal?: AbortSignal): Promise<Run> {
  async function nextTask(): Promise<void> {
    await promiseTimeout(0)
    signal?.throwIfAborted()
  }
  await loadWorldOf(scenario)
  await nextTask()
  const run = runOf(scenario, [])
  do await nextTask()
  while (!recordForAWhile(run))
  await nextTask()
  return run
}

/** Returns true once there is nothing left to record. */
function recordForAWhile(run: Run): boolean {
  // A hidden tab draws nothing, and would wait a second between slices.
  const end = globalThis.document?.hidden ? Infinity : performance.now() + SLICE_MS
  try {
    while (!recordSlice(run, 'end', 0).done) if (performance.now() > end) return false
  } catch (error) {
    // A stopped run is reported later, when it is displayed.
    if (!(error instanceof StoppedRun)) throw error
  }
  return true
}
