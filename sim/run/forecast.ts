/**
 * Predicts whether a condition, such as recovery, is reached without intervention, by running a copy of the engine with
 * no further actions. The answer is cached until the next action.
 */
import type { Micros } from '../kernel/time.ts'
import { handledCount } from '../kernel/queue.ts'
import { restoreKeyframe, runUntil, saveKeyframe } from '../kernel/world.ts'
import { seek, type Run } from './run.ts'

/** Maximum and default look-ahead, µs. */
const MAX_HORIZON: Micros = 900_000_000
const DEFAULT_HORIZON: Micros = 60_000_000
/** Samples over the look-ahead. The condition must hold twice in a row, to ignore flapping. */
const SAMPLES = 120
/** Event budget, which keeps the page responsive. Past it, the answer is unknown. */
const MAX_EVENTS = 50_000

/** An answer that is valid from `from` to `until`, as long as the number of applied actions is the same. */
interface Prediction {
  readonly key: string
  readonly from: Micros
  readonly until: Micros
  readonly appliedActionCount: number
  readonly isReached: boolean | null
}

const cache = new WeakMap<Run, Prediction>()

/** Returns null if the event budget runs out. `key` identifies the condition in the cache. */
export function happensWithoutIntervention(
  run: Run,
  at: Micros,
  key: string,
  condition: (view: unknown, at: Micros) => boolean,
): boolean | null {
  const appliedActionCount = run.actions.filter(a => a.at <= at).length
  const cached = cache.get(run)
  if (cached?.key === key && cached.appliedActionCount === appliedActionCount && at >= cached.from && at < cached.until)
    return cached.isReached
  const prediction = { ...lookAhead(run, at, condition), key, from: at, appliedActionCount }
  cache.set(run, prediction)
  return prediction.isReached
}

function lookAhead(
  run: Run,
  at: Micros,
  condition: (view: unknown, at: Micros) => boolean,
): Pick<Prediction, 'until' | 'isReached'> {
  const { world } = run
  // Saving and restoring a snapshot copies the engine. Its trace is never read, so it retains the minimum of rows.
  const copy = restoreKeyframe(world, saveKeyframe(seek(run, at)), 1)
  const { kernel, state } = copy
  const horizon = Math.min(world.stepTimeout ?? DEFAULT_HORIZON, MAX_HORIZON)
  const stopAtEventCount = handledCount(kernel.queue) + MAX_EVENTS
  // Instant of the previous sample if the condition held then, otherwise -1.
  let trueSince = -1
  for (let sample = 1; sample <= SAMPLES; sample++) {
    runUntil(copy, at + Math.floor((sample * horizon) / SAMPLES))
    if (!condition(world.view(state, kernel), kernel.now)) trueSince = -1
    else if (trueSince >= 0) return { until: trueSince, isReached: true }
    else trueSince = kernel.now
    if (handledCount(kernel.queue) > stopAtEventCount) return { until: kernel.now, isReached: null }
  }
  // A negative answer expires halfway, so that it is recomputed before playback reaches the horizon.
  return { until: at + horizon / 2, isReached: false }
}
