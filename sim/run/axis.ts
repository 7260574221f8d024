/**
 * Maps virtual time to a position on the timeline (a fraction of its width) and back. Positions follow
 * playback time, so moments played in slow motion get more room. A `Tempo` maps virtual time to playback time;
 * it is computed in fixed windows so that extending a run only rescales the axis.
 */
import { DAY, HOUR, MINUTE, type Micros } from '../kernel/time.ts'
import { recordTo, type Run } from './run.ts'
import { fullTempoBetween, playbackLengthMs, virtualTimeAt, playbackMsAt, type Tempo } from './tempo.ts'

export interface Axis {
  readonly end: Micros
  /** Position from 0 to 1, clamped. */
  readonly fractionAt: (at: Micros) => number
  readonly instantAt: (fraction: number) => Micros
  /**
   * Tick marks at least `minGap` (a fraction of the width) apart: seconds, or larger units for a long run. `share` is a
   * tick's position, from 0 to 1.
   */
  readonly ticks: (minGap: number) => readonly { readonly at: Micros; readonly share: number }[]
}

const WINDOW: Micros = 10_000_000
/** Longer runs get a linear axis, because their tempo would have more breakpoints than pixels. */
export const TEMPO_LIMIT: Micros = 120_000_000

const tempoCache = new WeakMap<Run, Map<string, Tempo>>()

function windowsUntil(run: Run, end: Micros): Tempo[] {
  const cache = tempoCache.get(run) ?? new Map<string, Tempo>()
  tempoCache.set(run, cache)
  const windows: Tempo[] = []
  for (let from = 0; from < end; from += WINDOW) {
    const to = Math.min(from + WINDOW, end)
    const key = `${from}-${to}`
    if (!cache.has(key)) cache.set(key, fullTempoBetween(run, from, to))
    windows.push(cache.get(key)!)
  }
  return windows
}

/** The axis from 0 to `end`. Records the run that far if the tempo is needed. */
export function axisOf(run: Run, end: Micros): Axis {
  if (end <= TEMPO_LIMIT) recordTo(run, end)
  const windows = end > TEMPO_LIMIT ? [] : windowsUntil(run, end)
  const durationsMs = windows.map(playbackLengthMs)
  const totalMs = durationsMs.reduce((a, b) => a + b, 0) || 1
  const fractionAt = (at: Micros): number => {
    if (at <= 0) return 0
    if (at >= end) return 1
    if (windows.length === 0) return at / end
    const i = Math.floor(at / WINDOW)
    const earlierWindowsMs = durationsMs.slice(0, i).reduce((a, b) => a + b, 0)
    return (earlierWindowsMs + playbackMsAt(windows[i], at)) / totalMs
  }
  const instantAt = (fraction: number): Micros => {
    const clamped = Math.min(Math.max(fraction, 0), 1)
    if (windows.length === 0) return Math.round(clamped * end)
    let remainingMs = clamped * totalMs
    for (const [i, durationMs] of durationsMs.entries()) {
      if (remainingMs <= durationMs || i === durationsMs.length - 1) return virtualTimeAt(windows[i], remainingMs)
      remainingMs -= durationMs
    }
    return end
  }
  return { end, fractionAt, instantAt, ticks: minGap => ticksOf(fractionAt, end, minGap) }
}

const TICK_INTERVALS: readonly Micros[] = [
  10_000_000,
  30_000_000,
  ...[1, 2, 5, 10, 15, 30].map(n => n * MINUTE),
  ...[1, 2, 3, 6, 12].map(n => n * HOUR),
]

/** The interval between ticks, µs. `minGap` is a fraction of the width. */
export function tickIntervalFor(end: Micros, minGap: number): Micros {
  if (end <= TEMPO_LIMIT) return 1_000_000
  return TICK_INTERVALS.find(step => step >= minGap * end) ?? Math.max(1, Math.ceil((minGap * end) / DAY)) * DAY
}

/** Skips any tick closer than `minGap` to the previous one. */
function ticksOf(fractionAt: (at: Micros) => number, end: Micros, minGap: number) {
  const ticks: { at: Micros; share: number }[] = []
  const step = tickIntervalFor(end, minGap)
  let previousFraction = -minGap
  for (let at = step; at < end; at += step) {
    const fraction = fractionAt(at)
    if (fraction - previousFraction < minGap || fraction > 1 - minGap / 2) continue
    ticks.push({ at, share: fraction })
    previousFraction = fraction
  }
  return ticks
}
