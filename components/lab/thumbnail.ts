/**
 * Picks a scenario's gallery thumbnail among its cues: the first at which the verdict is worst, or the last if it stays
 * healthy. Scenarios are played one at a time and cached.
 */
import { cueFramesOf, type CueFrame } from '../player/playback/cueFrames.ts'
import type { Scenario } from '../../sim/ui/run.ts'
import type { AnyRenderer } from '../scene/renderer.ts'
import { loadRenderer } from '../player/worlds.ts'

export interface Thumbnail extends CueFrame {
  readonly renderer: AnyRenderer
}

const cache = new Map<string, Promise<Thumbnail>>()
let queue: Promise<unknown> = Promise.resolve()

export function loadThumbnail(scenario: Scenario): Promise<Thumbnail> {
  const thumbnail = cache.get(scenario.id) ?? queue.then(() => computeThumbnail(scenario))
  cache.set(scenario.id, thumbnail)
  // A failure must not block the queue.
  queue = thumbnail.catch(() => {})
  return thumbnail
}

async function computeThumbnail(scenario: Scenario): Promise<Thumbnail> {
  const [renderer, cueFrames] = [await loadRenderer(scenario.world), await cueFramesOf(scenario)]
  const toneOf = ({ frame, cue }: CueFrame) => renderer.verdictOf(frame.view, cue.at).tone
  // Skip the initial state, which does not characterize the scenario.
  const candidates = cueFrames.slice(1)
  const worst =
    candidates.find(s => toneOf(s) === 'bad') ?? candidates.find(s => toneOf(s) === 'waiting') ?? cueFrames.at(-1)!
  return { ...worst, renderer }
}
