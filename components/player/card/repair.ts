/** Searches the scene's menus for a repair that restores the service and keeps it, by playing each on a copy. */
import { engineAfter, viewOf, type Engine } from '../../../sim/ui/run.ts'
import type { AnyRenderer } from '../../scene/renderer.ts'
import { candidatesOf, type Faults } from './candidates.ts'
import { forecastOf, Level, type Forecast } from './forecast.ts'
import { actionsOf, has, stepsAfter, type Repair } from './steps.ts'

/** Bounds one search in a large cluster. The likeliest candidates come first. */
const MAX_TRIALS = 60

export interface Recommendation {
  /** Empty if a repair only becomes possible after waiting. */
  readonly repair: Repair
  /** What its trial adds to the picture's `Loss`. No write counts as lost if waiting loses as many. */
  readonly lostCount: number
  readonly erasedCount: number
  /** Some of those writes are not made yet, so the picture counts fewer. */
  readonly countsFutureWrites?: boolean
  /** False for a first step, after which the card has something else to advise. */
  readonly isEnough: boolean
  /** The same repair loses less after waiting. */
  readonly isPeak?: true
}

/** The number that the card announces. */
export const costOf = ({ lostCount, erasedCount }: Recommendation) => Math.max(lostCount, erasedCount)

interface Trial extends Recommendation {
  readonly forecast: Forecast
}

/**
 * Undoing what the visitor broke comes first, then putting back what the story broke, then administration. Among
 * repairs, the one that loses the fewest writes wins, then the shortest. Null if nothing is left to advise.
 *
 * @param waiting the forecast without any action
 * @param earlierLoss the confirmed writes that were already lost before the visitor's failures
 */
export function* findRepair(
  renderer: AnyRenderer,
  origin: Engine,
  waiting: Forecast,
  faults: Faults,
  earlierLoss = () => 0,
): Generator<void, Recommendation | null> {
  const candidates = candidatesOf(renderer, origin, faults)
  const { trialOf, bestOf } = trialsFrom(renderer, origin, waiting, earlierLoss)
  const undoing = candidates.undoing(faults.ofVisitor)
  const undone = yield* trialOf(undoing)
  const isUndoingHarmless = undone !== null && isHarmless(renderer, undone)
  // The order of the repairs, or leaving one out, matters only if undoing everything at once does harm.
  const alternatives = isUndoingHarmless ? [] : candidates.repairsAfter([])
  const completions = undoing.length > 0 ? [[undoing], ...candidates.repairsAfter(undoing)] : []
  const repaired = yield* bestOf([...completions, ...alternatives])
  if (repaired) return yield* withPeak(renderer, repaired, waiting)
  const { isSplit } = renderer.verdictOf(viewOf(origin), origin.kernel.now)
  const shutdown = isSplit ? yield* bestOf(candidates.shutdowns()) : null
  if (shutdown) return shutdown
  if (isUndoingHarmless) return undone
  const putBack = yield* trialOf(candidates.undoing(faults.accidents))
  if (putBack && isHarmless(renderer, putBack)) return putBack
  const administered = yield* bestOf(candidates.administration())
  if (administered) return administered
  function* canBeCuredAfter(forecast: Forecast): Generator<void, boolean> {
    const later = candidatesOf(renderer, forecast.end, faults)
    return (yield* trialsFrom(renderer, forecast.end, forecast, earlierLoss).bestOf(later.administration())) !== null
  }
  // Kafka, for one, refuses a new setting until its controllers have elected a leader.
  if (yield* canBeCuredAfter(waiting)) return { repair: [], lostCount: 0, erasedCount: 0, isEnough: false }
  // Its brokers also stop by themselves if they start without a controller.
  const restarted = yield* trialOf(candidates.allRepairs())
  return restarted && isHarmless(renderer, restarted) && (yield* canBeCuredAfter(restarted.forecast)) ? restarted : null
}

/**
 * Tries a repair that was found at another instant. A press applies its steps until the world refuses one, so the
 * trial does the same. Null if the world refuses the first.
 */
export function* retryRepair(
  renderer: AnyRenderer,
  origin: Engine,
  waiting: Forecast,
  repair: Repair,
  earlierLoss: () => number,
): Generator<void, Recommendation | null> {
  const { trialOf } = trialsFrom(renderer, origin, waiting, earlierLoss)
  for (let stepCount = repair.length; stepCount > 0; stepCount--) {
    const trial = yield* trialOf(repair.slice(0, stepCount))
    if (trial) return trial
  }
  return null
}

function trialsFrom(renderer: AnyRenderer, origin: Engine, waiting: Forecast, earlierLoss: () => number) {
  const view = viewOf(origin)
  const before = renderer.lossOf(view)
  const trials = new Map<string, Trial>()

  /** Null for no step at all, or if the world refuses one. */
  function* trialOf(repair: Repair): Generator<void, Trial | null> {
    const key = JSON.stringify(actionsOf(repair))
    if (repair.length === 0 || trials.has(key)) return trials.get(key) ?? null
    const engine = engineAfter(origin, actionsOf(repair))
    yield
    if (!engine) return null
    // It goes on after the service is back: a former primary may wait five minutes to restart, and only then erase.
    const forecast = yield* forecastOf(renderer, engine)
    const { count, erasedCount } = forecast.loss
    const losesMore = count > Math.max(before.count, waiting.loss.count)
    const trial = {
      repair,
      forecast,
      lostCount: losesMore ? Math.max(0, count - Math.max(before.count, earlierLoss())) : 0,
      erasedCount: erasedCount - before.erasedCount,
      countsFutureWrites: renderer.losesFutureWrites?.(view, viewOf(forecast.end)),
      isEnough: isCure(forecast, waiting),
    }
    trials.set(key, trial)
    return trial
  }

  /** Stops after the first group that holds a cure without loss. */
  function* bestOf(groups: readonly Iterable<Repair>[]): Generator<void, Trial | null> {
    let best: Trial | null = null
    for (const group of groups) {
      for (const repair of group) {
        if (trials.size >= MAX_TRIALS) return best
        const trial = yield* trialOf(repair)
        if (trial?.isEnough && (!best || isBetter(trial, best))) best = trial
        if (best?.lostCount === 0 && best.forecast.level === Level.Whole) break
      }
      if (best?.lostCount === 0) break
    }
    return best
  }

  return { trialOf, bestOf }
}

/** A repair can cost more for a moment, as when it meets a primary that is shutting down. */
function* withPeak(renderer: AnyRenderer, trial: Trial, waiting: Forecast): Generator<void, Recommendation> {
  const later = trial.lostCount > 0 ? engineAfter(waiting.end, actionsOf(trial.repair)) : null
  if (!later) return trial
  const { loss, level } = yield* forecastOf(renderer, later)
  const isCheaperLater = level >= trial.forecast.level && loss.count < trial.forecast.loss.count
  return isCheaperLater ? { ...trial, isPeak: true } : trial
}

/** A step that is offered again afterwards, such as starting a machine that stops at once, has put nothing back. */
function isHarmless(renderer: AnyRenderer, { repair, forecast, lostCount }: Trial): boolean {
  if (forecast.splits || lostCount > 0) return false
  const offeredAgain = stepsAfter(renderer, forecast.end, [])
  return repair.some(step => !has(offeredAgain, step))
}

function isCure({ level, splits, loss }: Forecast, waiting: Forecast): boolean {
  // While everybody is served, more redundancy is not worth a write.
  if (waiting.level === Level.Degraded && loss.count > waiting.loss.count) return false
  return !splits && level >= Level.Degraded && level > waiting.level
}

function isBetter(a: Trial, b: Trial): boolean {
  if (a.lostCount !== b.lostCount) return a.lostCount < b.lostCount
  return a.repair.length === b.repair.length && a.forecast.level > b.forecast.level
}
