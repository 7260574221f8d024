/**
 * A tempo maps playback time (ms) to virtual time (µs). An election takes a second or two and a message a third of a
 * millisecond, so no constant speed shows both. Playback slows down around important events and speeds up elsewhere.
 *
 * The map is piecewise linear and monotonic. Each segment depends only on the events that overlap it, so an action
 * changes nothing before its own instant.
 */
import type { Micros } from '../kernel/time.ts'
import type { Importance } from '../kernel/world.ts'
import { positionAfter, rowOf } from './rows.ts'
import type { Run } from './run.ts'
import { keyMomentsOf } from './cue-events.ts'

export interface Tempo {
  /** Breakpoints, as parallel non-decreasing arrays of playback ms and virtual µs. */
  readonly wall: readonly number[]
  readonly virtual: readonly Micros[]
}

/**
 * Playback ms per idle virtual second, before and after `FAST_FORWARD_AFTER`. The speed depends only on the idle time
 * elapsed, because an action may change how long the idle period lasts.
 */
const MS_PER_IDLE_SECOND = 350
const MS_PER_FAST_SECOND = 60
const FAST_FORWARD_AFTER: Micros = 2_000_000
/** Maximum delay before a click's main event, ms: under a second, including rendering. */
const MAX_MAIN_EVENT_DELAY_MS = 800
/** Maximum wait between two narrated events on the way to a cue, ms. */
const MAX_WAIT_MS = 3_000

interface SlowMotionSpan {
  readonly from: Micros
  readonly to: Micros
  readonly rate: number
}

/** The tempo of a recorded interval. Events below `minImportance` get no screen time. */
export function tempoBetween(run: Run, from: Micros, to: Micros, minImportance: Importance = 0): Tempo {
  const { spans, pauses } = slowMotionSpans(run, from, to, minImportance)
  const instants = [...new Set([from, to, ...pauses.keys(), ...spans.flatMap(s => [s.from, s.to])])]
    .filter(at => at >= from && at <= to)
    .sort((a, b) => a - b)
  const playbackTimes = [0]
  const virtualTimes = [from]
  const rates = ratesBetween(spans, instants)
  let elapsedMs = 0
  const addBreakpoint = (at: Micros) => {
    playbackTimes.push(elapsedMs)
    virtualTimes.push(at)
  }
  for (const [i, at] of instants.entries()) {
    if (i > 0) {
      const previous = instants[i - 1]
      const rate = rates[i - 1]
      const fastFrom = previous + FAST_FORWARD_AFTER
      if (rate === 0 && at > fastFrom) {
        elapsedMs += (FAST_FORWARD_AFTER * MS_PER_IDLE_SECOND) / 1_000_000
        addBreakpoint(fastFrom)
        elapsedMs += ((at - fastFrom) * MS_PER_FAST_SECOND) / 1_000_000
      } else {
        elapsedMs += (at - previous) * (rate || MS_PER_IDLE_SECOND / 1_000_000)
      }
      addBreakpoint(at)
    }
    const pause = at === to ? 0 : (pauses.get(at) ?? 0)
    if (pause > 0) {
      elapsedMs += pause
      addBreakpoint(at)
    }
  }
  return { wall: playbackTimes, virtual: virtualTimes }
}

/**
 * The tempo of a click, fitted to `budgetMs`. The main event comes quickly, and the least important events lose their
 * screen time first. Turning points keep theirs even if that exceeds the budget.
 */
export function tempoWithin(run: Run, from: Micros, to: Micros, budgetMs: number): Tempo {
  const { mainEventAt, narratedTimes } = keyMomentsOf(run, from, to)
  const keyTimes = [mainEventAt, ...narratedTimes.filter(at => at > mainEventAt && at < to), to]
  const tempoOf = (minImportance: Importance) => shortenWaits(tempoBetween(run, from, to, minImportance), keyTimes)
  let shortest = tempoOf(0)
  for (const minImportance of [1, 2, 3] as const) {
    if (tempoLength(shortest) <= budgetMs) break
    const tempo = tempoOf(minImportance)
    if (tempoLength(tempo) < tempoLength(shortest)) shortest = tempo
  }
  return shortest
}

/**
 * Speeds up playback so that the first key time comes within `MAX_MAIN_EVENT_DELAY_MS`, and later ones within
 * `MAX_WAIT_MS`.
 */
function shortenWaits(tempo: Tempo, keyTimes: readonly Micros[]): Tempo {
  const { wall: playbackTimes, virtual: virtualTimes } = withBreakpoints(tempo, keyTimes)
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
  return { wall: shortenedTimes, virtual: virtualTimes }
}

/** The same tempo with a breakpoint at each of these instants. */
function withBreakpoints(tempo: Tempo, keyTimes: readonly Micros[]): Tempo {
  const existing = new Set(tempo.virtual)
  const points = [
    ...tempo.virtual.map((at, i) => ({ at, ms: tempo.wall[i] })),
    ...keyTimes.filter(at => !existing.has(at)).map(at => ({ at, ms: wallAt(tempo, at) })),
  ]
  points.sort((a, b) => a.at - b.at || a.ms - b.ms)
  return { wall: points.map(({ ms }) => ms), virtual: points.map(({ at }) => at) }
}

/**
 * Playback ms per virtual µs between consecutive instants; 0 when idle. Spans start and end on these instants or
 * outside their range. Where spans overlap, the slowest wins.
 */
function ratesBetween(spans: readonly SlowMotionSpan[], instants: readonly Micros[]): readonly number[] {
  const indexByTime = new Map(instants.map((at, i) => [at, i]))
  const last = instants.length - 1
  const rates = new Array<number>(last).fill(0)
  // Slowest first, each span fills the unassigned segments. `free` is a union-find over the next such segment.
  const free = Array.from({ length: last + 1 }, (_, i) => i)
  const nextFree = (from: number): number => {
    let i = from
    while (free[i] !== i) i = free[i] = free[free[i]]
    return i
  }
  for (const { from, to, rate } of spans.toSorted((a, b) => b.rate - a.rate)) {
    const end = indexByTime.get(to) ?? last
    for (let i = nextFree(indexByTime.get(from) ?? 0); i < end; i = nextFree(i)) {
      rates[i] = rate
      free[i] = i + 1
    }
  }
  return rates
}

function slowMotionSpans(run: Run, from: Micros, to: Micros, minImportance: Importance) {
  const spans: SlowMotionSpan[] = []
  const pauses = new Map<Micros, number>()
  // A message sent shortly before `from` may still be in flight.
  const { count } = run.recorder.kernel.trace
  for (let rowIndex = positionAfter(run, from - 1_000_000); rowIndex < count; rowIndex++) {
    const { at, code, fields } = rowOf(run, rowIndex)
    if (at >= to) break
    const slowMotion = run.world.slowMotionOf(code, fields)
    if (slowMotion === null || (minImportance > 0 && run.world.importance(code, fields) < minImportance)) continue
    if (slowMotion.span > 0) {
      if (at + slowMotion.span > from)
        spans.push({ from: at, to: at + slowMotion.span, rate: slowMotion.wall / slowMotion.span })
    } else if (at > from) {
      pauses.set(at, Math.max(pauses.get(at) ?? 0, slowMotion.wall))
    }
  }
  return { spans, pauses }
}

/** Total playback time, ms. */
export function tempoLength(tempo: Tempo): number {
  return tempo.wall[tempo.wall.length - 1]
}

/** The virtual instant after `ms` of playback, in integer µs. */
export function virtualAt(tempo: Tempo, ms: number): Micros {
  const { wall: playbackTimes, virtual: virtualTimes } = tempo
  if (ms <= 0) return virtualTimes[0]
  const i = lastIndexAtMost(playbackTimes, ms)
  if (i >= playbackTimes.length - 1) return virtualTimes[virtualTimes.length - 1]
  const fraction = (ms - playbackTimes[i]) / (playbackTimes[i + 1] - playbackTimes[i])
  return Math.round(virtualTimes[i] + fraction * (virtualTimes[i + 1] - virtualTimes[i]))
}

/** The playback time at which a virtual instant is first reached, ms. */
export function wallAt(tempo: Tempo, at: Micros): number {
  const { wall: playbackTimes, virtual: virtualTimes } = tempo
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
