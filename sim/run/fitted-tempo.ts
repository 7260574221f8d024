/** Fits a tempo to the sentence that is said during a click, and to the `afterClick` times of the scenario's steps. */
import type { Micros } from '../kernel/time.ts'
import type { Importance } from '../kernel/world.ts'
import { keyMomentsOf } from './cue-events.ts'
import type { Run } from './run.ts'
import { drawnEventsBetween } from './slowed-events.ts'
import { playbackLengthMs, playbackMsAt, playedTempoBetween, type Tempo } from './tempo.ts'

/** The main event must show within a second of the presenter's click, including rendering. */
const MAX_MAIN_EVENT_DELAY_MS = 800
/** Maximum wait between two events that appear in the on-screen log. */
const MAX_WAIT_MS = 3_000
/** Any faster, a message could not be followed, so minor events are left out instead. */
const MAX_SPEED_UP = 1.7
/** Any slower, a message would seem stuck. */
const MAX_STRETCH = 1.5
/** The rest of the sentence comments on the result, which must be on screen by then. */
const STRETCHED_SHARE_OF_BUDGET = 0.45
/** The last words of the sentence are said over its caption. */
const SHORTENED_SHARE_OF_BUDGET = 0.9

/** A virtual time, and the playback time at which it is shown. */
interface Breakpoint {
  readonly at: Micros
  readonly ms: number
}

/**
 * The tempo of a click, or of a video. A step with `afterClick` happens at exactly that time. What follows the last
 * such step is stretched if `budgetMs` leaves ample time, and sped up if it does not.
 *
 * If that is not enough, events lose their time, least important first. Those of the highest importance, such as a new
 * leader, are shown even if that exceeds the budget.
 */
export function fittedTempoBetween(run: Run, from: Micros, to: Micros, budgetMs: number): Tempo {
  const events = drawnEventsBetween(run, from, to)
  const { mainEventAt, narratedTimes, firstTimes } = keyMomentsOf(run, from, to, events)
  const timedSteps = timedStepsBetween(run, from, to)
  const levelsOfDetail: [Importance, readonly Micros[]][] = [
    [0, narratedTimes],
    [1, narratedTimes],
    [2, narratedTimes],
    [3, narratedTimes],
    [3, firstTimes],
  ]

  function mostDetailedPart(start: Micros, end: Micros, availableMs: number): Tempo {
    let shortest: Tempo | undefined
    for (const [minImportance, times] of levelsOfDetail) {
      const keyTimes = [mainEventAt, ...times.filter(at => at > mainEventAt && at < to), to]
      const shownEvents = events.filter(event => event.importance >= minImportance || event.slowMotion.isEssential)
      const part = slice(shortenWaits(playedTempoBetween(run, from, to, shownEvents), keyTimes), start, end)
      if (!shortest || playbackLengthMs(part) < playbackLengthMs(shortest)) shortest = part
      if (playbackLengthMs(shortest) <= availableMs * MAX_SPEED_UP) break
    }
    return shortest!
  }

  let points: Breakpoint[] = [{ at: from, ms: 0 }]
  for (const step of timedSteps) {
    const { at, ms } = points.at(-1)!
    const lengthMs = Math.max(0, step.ms - ms)
    points = points.concat(scaled(mostDetailedPart(at, step.at, lengthMs), ms, lengthMs, mainEventAt))
  }
  const { at, ms } = points.at(-1)!
  if (at === to) return tempoThrough(points)
  const rest = mostDetailedPart(at, to, budgetMs - ms)
  return tempoThrough(
    points.concat(scaled(rest, ms, fittedLengthMs(playbackLengthMs(rest), budgetMs - ms), mainEventAt)),
  )
}

function fittedLengthMs(naturalMs: number, budgetMs: number): number {
  if (budgetMs === Infinity) return naturalMs
  if (naturalMs > budgetMs) return Math.max(budgetMs * SHORTENED_SHARE_OF_BUDGET, naturalMs / MAX_SPEED_UP)
  return Math.max(naturalMs, Math.min(naturalMs * MAX_STRETCH, budgetMs * STRETCHED_SHARE_OF_BUDGET))
}

/** Empty unless the interval is one click of the story. */
function timedStepsBetween({ scenario, cues, actions }: Run, from: Micros, to: Micros): Breakpoint[] {
  const click = cues.findIndex((cue, i) => cue.at === to && cues[i - 1]?.at === from)
  const timedSteps: Breakpoint[] = []
  let [cueCount, actionCount] = [0, 0]
  for (const step of scenario.story) {
    if (cueCount > click) break
    const isInClick = cueCount === click
    const { at } = 'cue' in step ? cues[cueCount++] : actions[actionCount++]
    if (isInClick && step.afterClick !== undefined) timedSteps.push({ at, ms: step.afterClick / 1_000 })
  }
  return timedSteps
}

/** The breakpoints of a part, after its first, once it lasts `lengthMs`. Stretching does not delay the main event. */
function scaled(part: Tempo, startMs: number, lengthMs: number, mainEventAt: Micros): Breakpoint[] {
  const naturalMs = playbackLengthMs(part)
  if (naturalMs === 0) return [{ at: part.virtualTimes.at(-1)!, ms: startMs + lengthMs }]
  const openingMs = playbackMsAt(part, mainEventAt)
  const keptMs = lengthMs > naturalMs && openingMs < naturalMs ? openingMs : 0
  const scale = (ms: number) => keptMs + (lengthMs - keptMs) * ((ms - keptMs) / (naturalMs - keptMs))
  return breakpointsOf(part)
    .slice(1)
    .map(({ at, ms }) => ({ at, ms: startMs + (ms <= keptMs ? ms : scale(ms)) }))
}

/** Keeps a pause on `from`, and leaves one on `to` to the next part. */
function slice(tempo: Tempo, from: Micros, to: Micros): Tempo {
  const whole = withBreakpoints(tempo, [from, to])
  const points = breakpointsOf(whole).slice(whole.virtualTimes.indexOf(from), whole.virtualTimes.indexOf(to) + 1)
  return tempoThrough(points.map(({ at, ms }) => ({ at, ms: ms - points[0].ms })))
}

/**
 * Speeds up playback so that the first key time comes within `MAX_MAIN_EVENT_DELAY_MS`, and later ones within
 * `MAX_WAIT_MS`.
 */
function shortenWaits(tempo: Tempo, keyTimes: readonly Micros[]): Tempo {
  const { playbackTimes, virtualTimes } = withBreakpoints(tempo, keyTimes)
  const shortenedTimes = [0]
  let i = 0
  for (const [keyIndex, keyTime] of keyTimes.entries()) {
    const breakpointIndex = virtualTimes.indexOf(keyTime, i)
    const maxMs = keyIndex === 0 ? MAX_MAIN_EVENT_DELAY_MS : MAX_WAIT_MS
    const scale = Math.min(1, maxMs / (playbackTimes[breakpointIndex] - playbackTimes[i]))
    for (; i < breakpointIndex; i++)
      shortenedTimes.push(shortenedTimes[i] + (playbackTimes[i + 1] - playbackTimes[i]) * scale)
    // A pause on a key time keeps its length.
    for (; virtualTimes[i + 1] === keyTime; i++)
      shortenedTimes.push(shortenedTimes[i] + playbackTimes[i + 1] - playbackTimes[i])
  }
  return { playbackTimes: shortenedTimes, virtualTimes }
}

function withBreakpoints(tempo: Tempo, times: readonly Micros[]): Tempo {
  const existing = new Set(tempo.virtualTimes)
  const added = times.filter(at => !existing.has(at)).map(at => ({ at, ms: playbackMsAt(tempo, at) }))
  return tempoThrough([...breakpointsOf(tempo), ...added].sort((a, b) => a.at - b.at || a.ms - b.ms))
}

const breakpointsOf = ({ playbackTimes, virtualTimes }: Tempo): Breakpoint[] =>
  virtualTimes.map((at, i) => ({ at, ms: playbackTimes[i] }))

const tempoThrough = (points: readonly Breakpoint[]): Tempo => ({
  playbackTimes: points.map(({ ms }) => ms),
  virtualTimes: points.map(({ at }) => at),
})
