/**
 * Selects the part of a simulation run to export as a video, and maps video time to simulated time, deterministically.
 */
import type { Micros } from '../../sim/ui/numbers.ts'
import {
  frameAt,
  journalOf,
  playbackLengthMs,
  playbackMsAt,
  recordAhead,
  fittedTempoBetween,
  timelineOf,
  virtualTimeAt,
  type Cue,
  type Run,
  type Tempo,
  type TimedAction,
} from '../../sim/ui/run.ts'
import type { Speed } from '../player/playback/playback.ts'

export interface Clip {
  readonly from: Micros
  readonly to: Micros
  readonly speed: Speed
}

export const MAX_VIDEO_MS = 120_000
/** Target length at adaptive ('tempo') speed, ms. Minor events are skipped to fit; key events never are. */
const TARGET_MS = 20_000
/** The clip starts this long before a user action, to show the state before it. */
const LEAD_IN: Micros = 1_000_000
const OPENING_HOLD_MS = 1_000
const ENDING_HOLD_MS = 2_500
const CUE_PAUSE_MS = 2_500

export interface VideoTiming {
  readonly durationMs: number
  readonly simulatedTimeAt: (videoMs: number) => Micros
}

/**
 * Suggests a clip ending at `at`. It starts just before the user's first action since the last cue, or at that cue if
 * there was no action.
 */
export function defaultClip(run: Run, at: Micros, speed: Speed): Clip {
  const cueTime = run.cues.findLast(c => c.at < at)?.at ?? 0
  const actionTimes = run.log
    .map(a => a.at)
    .filter(time => time >= cueTime && time <= at)
    .sort((a, b) => a - b)
  const clipStartingBefore = (time: Micros): Clip => ({ from: Math.max(cueTime, time - LEAD_IN), to: at, speed })
  const candidates =
    actionTimes.length > 0
      ? [clipStartingBefore(actionTimes[0]), clipStartingBefore(actionTimes[actionTimes.length - 1])]
      : [clipStartingBefore(cueTime)]
  // If the clip is too long, try starting at the last action, then try adaptive speed.
  return (
    candidates.find(fitsMaxDuration(run)) ??
    candidates.map(candidate => ({ ...candidate, speed: 'tempo' as const })).find(fitsMaxDuration(run)) ??
    candidates[candidates.length - 1]
  )
}

const fitsMaxDuration = (run: Run) => (clip: Clip) => timingOf(run, clip).durationMs <= MAX_VIDEO_MS

/** The run should already be simulated up to `to`: any remainder is simulated synchronously. */
export function timingOf(run: Run, { from, to, speed }: Clip): VideoTiming {
  const end = Math.max(from, recordAhead(run, to))
  // A piecewise linear map from video ms (`playbackTimes`) to simulated µs (`virtualTimes`).
  const tempo: Tempo =
    speed === 'tempo'
      ? fittedTempoBetween(run, from, end, TARGET_MS)
      : { playbackTimes: [0, (end - from) / speed / 1_000], virtualTimes: [from, end] }
  // A caption only shows on its cue, so the video pauses there.
  const pauseStartsMs = run.cues
    .filter(({ at }) => speed === 'tempo' && at > from && at < end)
    .map(({ at }) => playbackMsAt(tempo, at))
  // Converts video time to playing time, which stands still during each pause.
  const withoutPauses = (ms: number) =>
    pauseStartsMs.reduce(
      (remainingMs, start) => (remainingMs > start ? Math.max(start, remainingMs - CUE_PAUSE_MS) : remainingMs),
      ms,
    )
  return {
    durationMs: OPENING_HOLD_MS + playbackLengthMs(tempo) + pauseStartsMs.length * CUE_PAUSE_MS + ENDING_HOLD_MS,
    simulatedTimeAt: ms => virtualTimeAt(tempo, withoutPauses(ms - OPENING_HOLD_MS)),
  }
}

/** Returns the caption of the cue at this instant; '' between cues and after a user action. */
export function captionAt(
  { cues, log }: { readonly cues: readonly Cue[]; readonly log: readonly TimedAction[] },
  at: Micros,
): string {
  if (log.some(a => a.at <= at)) return ''
  // The caption of a single-cue scenario only describes the start.
  return cues.length > 1 ? (cues.findLast(c => c.at === at)?.caption ?? '') : ''
}

/**
 * Describes the events at exactly `at`, from timeline labels other than candidacies ('contest'), or else the journal.
 */
export function describeInstant(run: Run, at: Micros): string {
  const { marks, requests } = timelineOf(run)
  const labels = [
    ...marks.filter(m => m.at === at && m.kind !== 'contest'),
    ...requests.filter(r => r.from === at),
  ].map(({ text }) => text)
  if (labels.length > 0) return labels.join(', ')
  const entry = journalOf(run, frameAt(run, at).rows, 1)[0]
  return entry?.at === at ? entry.text : ''
}
