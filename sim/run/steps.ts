/**
 * Reduced-motion playback: picks the instants to show as still frames in place of an animation. `at` is simulated time
 * (µs), `playbackMs` is the time into the animation (ms), and a `Tempo` maps one to the other.
 */
import type { Micros } from '../kernel/time.ts'
import { rowsAfter } from './rows.ts'
import type { Run } from './run.ts'
import { fullTempoBetween, playbackMsAt, type Tempo } from './tempo.ts'

/** Minimum playback time between two stills, ms. Closer stills look the same. */
const MIN_GAP_MS = 400
/** Maximum number of stills, including the last. More would be hard to follow. */
export const MAX_STILL_FRAMES = 12

interface Candidate {
  readonly at: Micros
  readonly importance: number
}

/**
 * Up to `max` instants in the recorded interval (`from`, `to`], in time order and ending with `to`. The most important
 * events are preferred, then the earliest. A message is shown halfway through its flight.
 */
export function stillFrameTimes(run: Run, from: Micros, to: Micros, max = MAX_STILL_FRAMES): readonly Micros[] {
  if (to <= from) return [to]
  const tempo = fullTempoBetween(run, from, to)
  const chosen: { at: Micros; playbackMs: number }[] = [{ at: to, playbackMs: playbackMsAfterPause(tempo, to) }]
  for (const { at } of rankCandidates(run, from, to)) {
    if (chosen.length >= max) break
    const playbackMs = playbackMsAfterPause(tempo, at)
    if (chosen.every(c => Math.abs(c.playbackMs - playbackMs) >= MIN_GAP_MS)) chosen.push({ at, playbackMs })
  }
  return chosen.map(c => c.at).sort((a, b) => a - b)
}

/** Most important first, then earliest. */
function rankCandidates(run: Run, from: Micros, to: Micros): Candidate[] {
  const { world } = run
  const candidates: Candidate[] = []
  for (const { at, code, fields } of rowsAfter(run, from, to)) {
    const slowMotion = world.slowMotionOf(code, fields)
    if (slowMotion === null) continue
    const midpoint = at + Math.floor(slowMotion.virtualDuration / 2)
    if (midpoint < to) candidates.push({ at: midpoint, importance: world.importance(code, fields) })
  }
  return candidates.sort((a, b) => b.importance - a.importance || a.at - b.at)
}

/** Playback time at the end of any pause on this instant, since what directly follows a pause looks the same. */
function playbackMsAfterPause(tempo: Tempo, at: Micros): number {
  const last = tempo.virtualTimes.lastIndexOf(at)
  return last < 0 ? playbackMsAt(tempo, at) : tempo.playbackTimes[last]
}
