/** Searches the scene's menus for a repair that restores the service and keeps it, by playing each on a copy. */
import { engineAfter, viewOf, type Engine } from '../../../sim/ui/run.ts'
import type { Action, AnyRenderer } from '../../scene/renderer.ts'
import { actionsOf, candidateGroups, type Repair } from './candidates.ts'
import { forecastOf, Level, type Forecast } from './forecast.ts'

/** Bounds one search in a large cluster. The likeliest candidates come first. */
const MAX_TRIALS = 60
/** A service that has been whole for this long after a repair has kept it. */
const HOLD_MICROS = 120_000_000

interface Trial {
  readonly repair: Repair
  readonly forecast: Forecast
}

/**
 * Returns the repair that loses the fewest writes, then the shortest, then the one that serves best. If a repair only
 * becomes possible later, returns what must come first, which may be nothing. Null if nothing works.
 *
 * @param waiting the forecast without any action
 */
export function* findRepair(
  renderer: AnyRenderer,
  origin: Engine,
  waiting: Forecast,
  lastFault?: Action,
): Generator<void, Repair | null> {
  const { best, failed } = yield* tryCandidates(renderer, origin, waiting, lastFault)
  if (best) return best.repair
  // Kafka, for one, refuses a new setting until its controllers have elected a leader.
  const firstSteps = [{ repair: [], forecast: waiting }, ...failed.filter(isHarmlessStep)]
  for (const { repair, forecast } of firstSteps)
    if ((yield* tryCandidates(renderer, forecast.end, waiting)).best) return repair
  return null

  function isHarmlessStep({ repair: [first, second], forecast }: Trial): boolean {
    return first.kind === 'repair' && !second && !forecast.splits && forecast.lostCount <= waiting.lostCount
  }
}

function* tryCandidates(renderer: AnyRenderer, origin: Engine, waiting: Forecast, lastFault?: Action) {
  const lostSoFar = renderer.lostCountOf(viewOf(origin))
  const failed: Trial[] = []
  let best: Trial | undefined
  let trialCount = 0
  for (const { candidates, isAdministration } of candidateGroups(renderer, origin, lastFault)) {
    if (best && isAdministration) break
    for (const repair of candidates) {
      if (++trialCount > MAX_TRIALS) return { best, failed }
      const engine = engineAfter(origin, actionsOf(repair))
      yield
      if (!engine) continue
      const trial = { repair, forecast: yield* forecastOf(renderer, engine, HOLD_MICROS) }
      if (!isCure(trial.forecast, waiting)) failed.push(trial)
      else if (!best || isBetter(trial, best)) best = trial
      if (best?.forecast.level === Level.Whole && best.forecast.lostCount <= lostSoFar) break
    }
    if (best && best.forecast.lostCount <= lostSoFar) break
  }
  return { best, failed }
}

function isCure({ level, splits, lostCount }: Forecast, waiting: Forecast): boolean {
  // While everybody is served, more redundancy is not worth a write.
  if (waiting.level === Level.Degraded && lostCount > waiting.lostCount) return false
  return !splits && level >= Level.Degraded && level > waiting.level
}

function isBetter(a: Trial, b: Trial): boolean {
  if (a.forecast.lostCount !== b.forecast.lostCount) return a.forecast.lostCount < b.forecast.lostCount
  return a.repair.length === b.repair.length && a.forecast.level > b.forecast.level
}
