/** What becomes of the service from an instant on, if nobody acts. */
import type { Micros } from '../../../sim/ui/numbers.ts'
import { sampleAhead, viewOf, type Engine } from '../../../sim/ui/run.ts'
import type { AnyRenderer, Loss, Verdict } from '../../scene/renderer.ts'

/** How well a system serves, from worst to best. */
export const Level = { Down: 0, Partial: 1, Degraded: 2, Whole: 3 } as const

export function levelOf({ tone, over, isDegraded, isPartialOutage }: Verdict): number {
  if (tone === 'good' || over) return Level.Whole
  if (isDegraded) return Level.Degraded
  return isPartialOutage ? Level.Partial : Level.Down
}

/** The share of the horizon, at its end, during which a level must hold to count as lasting. */
const LASTING_SHARE = 1 / 5

interface Sample {
  readonly at: Micros
  readonly verdict: Verdict
}

export interface Forecast {
  readonly from: Micros
  readonly to: Micros
  /** The level that lasts. */
  readonly level: number
  /** The last time that waiting still improves things; -1 if it never does. */
  readonly recoversAfter: Micros
  /** The last time that the verdict is not good; -1 if it always is, and Infinity if the forecast stopped early. */
  readonly troubledUntil: Micros
  /** Whether a second primary or history appears on the way. */
  readonly splits: boolean
  /** What the picture reports in the end. */
  readonly loss: Loss
  /** The last verdict. */
  readonly outcome: Verdict
  readonly end: Engine
}

/**
 * Advances the engine that it is given.
 *
 * @param holdTime stops early once the service has been whole for this long
 */
export function* forecastOf(renderer: AnyRenderer, engine: Engine, holdTime = Infinity): Generator<void, Forecast> {
  const samples: Sample[] = []
  let wholeSince = Infinity
  for (const at of sampleAhead(engine)) {
    yield
    if (at === null) continue
    const verdict = renderer.verdictOf(viewOf(engine), at)
    samples.push({ at, verdict })
    wholeSince = levelOf(verdict) === Level.Whole ? Math.min(wholeSince, at) : Infinity
    if (at - wholeSince >= holdTime) break
  }
  const [from, to] = [samples[0].at, engine.kernel.now]
  const isCutShort = to - wholeSince >= holdTime
  const lasting = samples.filter(({ at }) => at >= (isCutShort ? wholeSince : to - (to - from) * LASTING_SHARE))
  const level = Math.min(...lasting.map(({ verdict }) => levelOf(verdict)))
  const lastTimeWhen = (holds: (verdict: Verdict) => boolean) => samples.findLast(s => holds(s.verdict))?.at ?? -1
  return {
    from,
    to,
    level,
    recoversAfter: lastTimeWhen(verdict => levelOf(verdict) < level),
    troubledUntil: isCutShort ? Infinity : lastTimeWhen(verdict => verdict.tone !== 'good'),
    splits: samples.some(({ verdict }, i) => i > 0 && verdict.isSplit && !samples[i - 1].verdict.isSplit),
    loss: renderer.lossOf(viewOf(engine)),
    outcome: samples.at(-1)!.verdict,
    end: engine,
  }
}

/** A forecast is renewed halfway, so that it always sees well ahead of the playhead. */
export const isFresh = ({ from, to }: Forecast, at: Micros) => at >= from && at < (from + to) / 2

/** Whether waiting has done all that it can, and is not enough. */
export const needsRepair = ({ level, recoversAfter }: Forecast, verdict: Verdict, at: Micros) =>
  level < Level.Whole && at > recoversAfter && levelOf(verdict) >= level
