/**
 * Computes the state to draw (frame) at each cue of a scenario, for thumbnails. It runs a separate simulation in short
 * slices, so that the one on screen keeps playing.
 */
import { withChoice } from '../../sim/run/choices.ts'
import { frameAt, openRun, playStory, type Cue, type Frame } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { recordInSlices } from './replay.ts'
import { loadWorldOf } from './runs.ts'

export interface CueFrame {
  readonly cue: Cue
  readonly frame: Frame<unknown>
}

/**
 * Rejects with a user-facing message if the scenario cannot be played.
 *
 * @param choice plays this ending instead of the story's
 */
export async function cueFramesOf(scenario: Scenario, choice?: string): Promise<readonly CueFrame[]> {
  const run = openRun(await loadWorldOf(scenario), withChoice(scenario, choice))
  await recordInSlices(run, ['end'])
  playStory(run)
  return run.cues.map(cue => ({ cue, frame: frameAt<unknown>(run, cue.at) }))
}
