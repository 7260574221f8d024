/** What a run says at one of its frames. */
import { frameAt, journalOf, narrationOf, type Frame, type Run, type Subject } from '../../../sim/ui/run.ts'
import { scenarioEnd } from './scenario-end.ts'

type AnyFrame = Frame<unknown>

export const isAtCue = (run: Run, frame: AnyFrame, cue: number) => movedTo(run, frame).cues[cue]?.at === frame.at

/** Whether the frame is at or after the previous cue, and before this one. */
export function isBeforeCue(run: Run, frame: AnyFrame, cue: number): boolean {
  const { cues } = movedTo(run, frame)
  return cue > 0 && frame.at >= cues[cue - 1]?.at && frame.at < (cues[cue]?.at ?? Infinity)
}

export function cueTimesOf(run: Run): number[] {
  // A cue's time is known only once the run has reached it.
  scenarioEnd(run)
  return run.cues.map(({ at }) => at)
}

/** @param group of events; '' for all */
export const journalAt = (run: Run, frame: AnyFrame, limit: number, group: string) =>
  journalOf(movedTo(run, frame), frame.rows, limit, group || undefined)

export const narrationAt = (run: Run, frame: AnyFrame, from: number, to: number, limit: number) =>
  narrationOf(movedTo(run, frame), from, to, limit)

export function inspectionAt(run: Run, frame: AnyFrame, subject: Subject) {
  const { state, kernel } = movedTo(run, frame).player.engine
  return run.world.inspect?.(state, kernel, subject) ?? null
}

export const completionAt = (run: Run, frame: AnyFrame, line: string) =>
  run.world.complete?.(movedTo(run, frame).player.engine.state, line) ?? { from: 0, words: [] }

/** Runs are cached and shared, so another controller may have moved this one since the frame was computed. */
function movedTo(run: Run, frame: AnyFrame): Run {
  if (run.player.engine.kernel.now !== frame.at) frameAt(run, frame.at)
  return run
}
