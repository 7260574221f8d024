/**
 * A tempo is the variable speed at which a simulation is animated. It maps playback time (ms on the viewer's clock) to
 * virtual time (µs in the simulation). An election takes a second or two and a message a third of a millisecond, so no
 * constant speed shows both. Playback slows down or pauses on important events, and speeds up while nothing happens.
 *
 * The map is piecewise linear and monotonic. Each segment depends only on the events that overlap it, so a user action
 * does not change the playback of what precedes it.
 */
import type { Micros } from '../kernel/time.ts'
import type { Importance } from '../kernel/world.ts'
import { rowsAfter } from './rows.ts'
import type { Run } from './run.ts'
import { keyMomentsOf } from './cue-events.ts'

export interface Tempo {
  /** The map's breakpoints, as parallel non-decreasing arrays. A repeated virtual time is a pause. */
  readonly playbackTimes: readonly number[]
  readonly virtualTimes: readonly Micros[]
}

/**
 * Playback ms per idle virtual second, before and after `FAST_FORWARD_AFTER`. The speed depends only on the idle time
 * elapsed, because an action may change how long the idle period lasts.
 */
const MS_PER_IDLE_SECOND = 350
const MS_PER_FAST_SECOND = 60
const FAST_FORWARD_AFTER: Micros = 2_000_000
/** The main event must show within a second of the presenter's click, including rendering. */
const MAX_MAIN_EVENT_DELAY_MS = 800
/** Maximum wait between two events that appear in the on-screen log. */
const MAX_WAIT_MS = 3_000

interface SlowMotionSpan {
  readonly from: Micros
  readonly to: Micros
  /** Playback ms per virtual µs: higher is slower. */
  readonly msPerMicro: number
}

/**
 * The tempo of an already simulated interval, however long it takes to play. Each event gets the slow motion or pause
 * that its world asks for, unless its importance (0 to 3) is below `minImportance`.
 */
export function fullTempoBetween(run: Run, from: Micros, to: Micros, minImportance: Importance = 0): Tempo {
  const { spans, pauseMsByTime } = collectSlowMotions(run, from, to, minImportance)
  const boundaries = [...new Set([from, to, ...pauseMsByTime.keys(), ...spans.flatMap(s => [s.from, s.to])])]
    .filter(at => at >= from && at <= to)
    .sort((a, b) => a - b)
  const playbackTimes = [0]
  const virtualTimes = [from]
  const msPerMicroBySegment = msPerMicroBetween(spans, boundaries)
  let elapsedMs = 0
  const addBreakpoint = (at: Micros) => {
    playbackTimes.push(elapsedMs)
    virtualTimes.push(at)
  }
  for (const [i, at] of boundaries.entries()) {
    if (i > 0) {
      const previous = boundaries[i - 1]
      const msPerMicro = msPerMicroBySegment[i - 1]
      const fastFrom = previous + FAST_FORWARD_AFTER
      // 0 is an idle segment. A long one plays at idle speed first, then fast-forwards.
      if (msPerMicro === 0 && at > fastFrom) {
        elapsedMs += (FAST_FORWARD_AFTER * MS_PER_IDLE_SECOND) / 1_000_000
        addBreakpoint(fastFrom)
        elapsedMs += ((at - fastFrom) * MS_PER_FAST_SECOND) / 1_000_000
      } else {
        elapsedMs += (at - previous) * (msPerMicro || MS_PER_IDLE_SECOND / 1_000_000)
      }
      addBreakpoint(at)
    }
    // A pause on the last instant is left out, since playback stops there anyway.
    const pauseMs = at === to ? 0 : (pauseMsByTime.get(at) ?? 0)
    if (pauseMs > 0) {
      elapsedMs += pauseMs
      addBreakpoint(at)
    }
  }
  return { playbackTimes, virtualTimes }
}

/**
 * Like `fullTempoBetween`, but tries to fit in `budgetMs`. Used when the presenter clicks to advance a slide.
 *
 * It shortens the wait for the main event (usually the fault being shown, see `keyMomentsOf`) and the waits between
 * later events. Then it stops slowing down for events, least important first, and last of all waiting for repeated
 * ones. Events of the highest importance, such as a new leader, keep their time even if that exceeds the budget.
 */
export function shortenedTempoBetween(run: Run, from: Micros, to: Micros, budgetMs: number): Tempo {
  const { mainEventAt, narratedTimes, firstTimes } = keyMomentsOf(run, from, to)
  const tempoWithoutEventsBelow = (minImportance: Importance, times = narratedTimes) =>
    shortenWaits(fullTempoBetween(run, from, to, minImportance), [
      mainEventAt,
      ...times.filter(at => at > mainEventAt && at < to),
      to,
    ])
  let shortest = tempoWithoutEventsBelow(0)
  for (const minImportance of [1, 2, 3] as const) {
    if (playbackLengthMs(shortest) <= budgetMs) break
    const tempo = tempoWithoutEventsBelow(minImportance)
    if (playbackLengthMs(tempo) < playbackLengthMs(shortest)) shortest = tempo
  }
  if (playbackLengthMs(shortest) <= budgetMs) return shortest
  const withoutRepeats = tempoWithoutEventsBelow(3, firstTimes)
  return playbackLengthMs(withoutRepeats) < playbackLengthMs(shortest) ? withoutRepeats : shortest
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
    const scale = Math.min(
      1,
      (keyIndex === 0 ? MAX_MAIN_EVENT_DELAY_MS : MAX_WAIT_MS) / (playbackTimes[breakpointIndex] - playbackTimes[i]),
    )
    for (; i < breakpointIndex; i++)
      shortenedTimes.push(shortenedTimes[i] + (playbackTimes[i + 1] - playbackTimes[i]) * scale)
    // A pause on a key time keeps its length.
    for (; virtualTimes[i + 1] === keyTime; i++)
      shortenedTimes.push(shortenedTimes[i] + playbackTimes[i + 1] - playbackTimes[i])
  }
  return { playbackTimes: shortenedTimes, virtualTimes }
}

function withBreakpoints(tempo: Tempo, keyTimes: readonly Micros[]): Tempo {
  const existing = new Set(tempo.virtualTimes)
  const points = [
    ...tempo.virtualTimes.map((at, i) => ({ at, ms: tempo.playbackTimes[i] })),
    ...keyTimes.filter(at => !existing.has(at)).map(at => ({ at, ms: playbackMsAt(tempo, at) })),
  ]
  points.sort((a, b) => a.at - b.at || a.ms - b.ms)
  return { playbackTimes: points.map(({ ms }) => ms), virtualTimes: points.map(({ at }) => at) }
}

/**
 * Playback ms per virtual µs between consecutive boundaries; 0 when idle. Spans start and end on these boundaries or
 * outside their range. Where spans overlap, the slowest wins.
 */
function msPerMicroBetween(spans: readonly SlowMotionSpan[], boundaries: readonly Micros[]): readonly number[] {
  const indexByTime = new Map(boundaries.map((at, i) => [at, i]))
  const last = boundaries.length - 1
  const msPerMicroBySegment = new Array<number>(last).fill(0)
  // Slowest first, each span fills the segments that are still unassigned, which a union-find locates.
  const nextUnassigned = Array.from({ length: last + 1 }, (_, i) => i)
  const findUnassigned = (from: number): number => {
    let i = from
    while (nextUnassigned[i] !== i) i = nextUnassigned[i] = nextUnassigned[nextUnassigned[i]]
    return i
  }
  for (const { from, to, msPerMicro } of spans.toSorted((a, b) => b.msPerMicro - a.msPerMicro)) {
    const end = indexByTime.get(to) ?? last
    for (let i = findUnassigned(indexByTime.get(from) ?? 0); i < end; i = findUnassigned(i)) {
      msPerMicroBySegment[i] = msPerMicro
      nextUnassigned[i] = i + 1
    }
  }
  return msPerMicroBySegment
}

/** Reads the interval's events. A slow motion of zero virtual duration is a pause. */
function collectSlowMotions(run: Run, from: Micros, to: Micros, minImportance: Importance) {
  const spans: SlowMotionSpan[] = []
  const pauseMsByTime = new Map<Micros, number>()
  // A message sent shortly before `from` may still be in flight.
  for (const { at, code, fields } of rowsAfter(run, from - 1_000_000)) {
    if (at >= to) break
    const slowMotion = run.world.slowMotionOf(code, fields)
    if (slowMotion === null || (minImportance > 0 && run.world.importance(code, fields) < minImportance)) continue
    if (slowMotion.virtualDuration > 0) {
      if (at + slowMotion.virtualDuration > from)
        spans.push({
          from: at,
          to: at + slowMotion.virtualDuration,
          msPerMicro: slowMotion.playbackMs / slowMotion.virtualDuration,
        })
    } else if (at > from) {
      pauseMsByTime.set(at, Math.max(pauseMsByTime.get(at) ?? 0, slowMotion.playbackMs))
    }
  }
  return { spans, pauseMsByTime }
}

export function playbackLengthMs(tempo: Tempo): number {
  return tempo.playbackTimes[tempo.playbackTimes.length - 1]
}

/** The virtual time after `ms` of playback, in integer µs. */
export function virtualTimeAt(tempo: Tempo, ms: number): Micros {
  const { playbackTimes, virtualTimes } = tempo
  if (ms <= 0) return virtualTimes[0]
  const i = lastIndexAtMost(playbackTimes, ms)
  if (i >= playbackTimes.length - 1) return virtualTimes[virtualTimes.length - 1]
  const fraction = (ms - playbackTimes[i]) / (playbackTimes[i + 1] - playbackTimes[i])
  return Math.round(virtualTimes[i] + fraction * (virtualTimes[i + 1] - virtualTimes[i]))
}

export function playbackMsAt(tempo: Tempo, at: Micros): number {
  const { playbackTimes, virtualTimes } = tempo
  let i = lastIndexAtMost(virtualTimes, at)
  if (i >= virtualTimes.length - 1 || at <= virtualTimes[0])
    return playbackTimes[at <= virtualTimes[0] ? 0 : playbackTimes.length - 1]
  // A pause is several breakpoints with the same instant: use the first.
  while (i > 0 && virtualTimes[i] === at && virtualTimes[i - 1] === at) i--
  if (virtualTimes[i] === at) return playbackTimes[i]
  return (
    playbackTimes[i] +
    ((at - virtualTimes[i]) / (virtualTimes[i + 1] - virtualTimes[i])) * (playbackTimes[i + 1] - playbackTimes[i])
  )
}

/** Position of the last number at most `limit` in a list that never decreases; 0 when all are larger. */
function lastIndexAtMost(list: readonly number[], limit: number): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (list[middle] <= limit) low = middle + 1
    else high = middle
  }
  return Math.max(0, low - 1)
}
