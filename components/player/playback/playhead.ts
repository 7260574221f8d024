/**
 * Computes the simulated time on screen from the player's state and a wall-clock time. The functions never read the
 * clock, so all windows get the same playhead at the same moment. A run must be simulated ("recorded") up to a time
 * before that time can be shown.
 */
import type { Micros } from '../../../sim/ui/numbers.ts'
import {
  cueInstant,
  playedTempoBetween,
  playbackLengthMs,
  recordAhead,
  fittedTempoBetween,
  virtualTimeAt,
  type Run,
  type Tempo,
} from '../../../sim/ui/run.ts'
import { DEFAULT_VIEW_OPTIONS, type Playback } from './playback.ts'

/** Open-ended playback is recorded just in time, in chunks of this much simulated time. */
export const RECORDING_CHUNK: Micros = 10_000_000
/** Simulated time at which open-ended playback stops, µs. */
export const MAX_PLAYHEAD: Micros = 600_000_000

/** A tempo may overrun its budget to show its key events, but whoever picked a choice waits at most this long. */
export const MAX_CHOICE_MS = 12_000

export function pausedAtCue(run: Run, cue: number, version: number, windowId: string): Playback {
  return pausedAt(cue, cueInstant(run, cue), version, windowId)
}

/** Creates a playback paused at the first cue, or at time 0 if that cue is not recorded yet. */
export function pausedAtStart(run: Run, version: number, windowId: string): Playback {
  return pausedAt(0, run.cues[0]?.at ?? 0, version, windowId)
}

function pausedAt(cue: number, from: Micros, version: number, windowId: string): Playback {
  return {
    cue,
    epoch: `${version}/${windowId}`,
    branches: [],
    branch: '',
    tombstones: [],
    speed: 'tempo',
    viewOptions: DEFAULT_VIEW_OPTIONS,
    from,
    startedAt: null,
    to: null,
    version,
    author: windowId,
  }
}

/** Returns how far the run must be recorded for this playback to start without delay. */
export function recordingTarget({ from, startedAt, to }: Playback): Micros {
  return to ?? (startedAt === null ? from : Math.min(from + RECORDING_CHUNK, Math.max(MAX_PLAYHEAD, from)))
}

export function playingToCue(run: Run, cue: number, nowMs: number, version: number, windowId: string): Playback {
  return {
    ...pausedAtCue(run, cue, version, windowId),
    from: cueInstant(run, cue - 1),
    startedAt: nowMs,
    to: cueInstant(run, cue),
  }
}

/** Caches tempos (mappings from real to simulated time) by interval: every duration, but only the latest tempos. */
interface TempoCache {
  readonly durationsMs: Map<string, number>
  tempos: { readonly key: string; readonly tempo: Tempo }[]
}

/** Ten busy seconds produce thousands of breakpoints, so the cache must be bounded. */
const MAX_CACHED_TEMPOS = 4
const tempoCaches = new WeakMap<Run, TempoCache>()

function tempoOf(run: Run, cache: TempoCache, from: Micros, to: Micros, key: string, budgetMs: number): Tempo {
  const cached = cache.tempos.find(t => t.key === key)
  if (cached) return cached.tempo
  // The run may stop before `to`.
  const end = Math.max(from, recordAhead(run, to))
  const tempo =
    budgetMs === Infinity ? playedTempoBetween(run, from, end) : fittedTempoBetween(run, from, end, budgetMs)
  cache.durationsMs.set(key, playbackLengthMs(tempo))
  cache.tempos = [{ key, tempo }, ...cache.tempos].slice(0, MAX_CACHED_TEMPOS)
  return tempo
}

/** Whether the playback is still the unmodified transition that a slide click started. */
function startsAtPreviousCue(run: Run, { cue, from, to }: Playback): boolean {
  if (to === null) return false
  // The playback may come from a window that has recorded further than this one.
  recordAhead(run, to)
  return run.cues[cue - 1]?.at === from
}

/**
 * Returns the playhead at wall-clock time `nowMs`, and whether it has reached its target.
 *
 * @param budgetMs time budget for a click's transition, ms; ignored once the user changes the playback
 */
export function playheadAt(
  run: Run,
  playback: Playback,
  nowMs: number,
  budgetMs = Infinity,
): { at: Micros; arrived: boolean } {
  const { from, startedAt, to, speed } = playback
  if (startedAt === null) return { at: from, arrived: true }
  let elapsedMs = Math.max(0, nowMs - startedAt)
  const end = to ?? Math.max(MAX_PLAYHEAD, from)
  if (speed !== 'tempo') {
    const at = Math.min(end, from + Math.round(elapsedMs * 1_000 * speed))
    return { at, arrived: at === end }
  }
  const cache = tempoCaches.get(run) ?? { durationsMs: new Map(), tempos: [] }
  tempoCaches.set(run, cache)
  const appliedBudgetMs = startsAtPreviousCue(run, playback) ? budgetMs : Infinity
  // Walks the run interval by interval (a single one if `to` is set), subtracting each one's real duration until the
  // elapsed time falls inside one.
  let start = from
  while (start < end) {
    const stop = Math.min(to === null ? start + RECORDING_CHUNK : to, end)
    const key = `${start}-${stop}-${appliedBudgetMs}`
    const durationMs =
      cache.durationsMs.get(key) ?? playbackLengthMs(tempoOf(run, cache, start, stop, key, appliedBudgetMs))
    if (playback.choice && appliedBudgetMs < Infinity) elapsedMs *= Math.max(1, durationMs / MAX_CHOICE_MS)
    if (elapsedMs < durationMs)
      return { at: virtualTimeAt(tempoOf(run, cache, start, stop, key, appliedBudgetMs), elapsedMs), arrived: false }
    elapsedMs -= durationMs
    start = stop
  }
  return { at: end, arrived: true }
}
