/** The second simulation of a side-by-side slide. It follows the main one's cues and user actions. */
import { computed, shallowRef, type ComputedRef } from 'vue'
import type { Micros } from '../../../sim/ui/numbers.ts'
import { cueInstant, cuesOf, frameAt, type Frame, type Scenario } from '../../../sim/ui/run.ts'
import { loadWorldOf, runOf } from '../playback/runs.ts'
import { scenarioOf } from '../playback/scenario-lookup.ts'
import type { PlaybackController } from '../playback/usePlaybackController.ts'
import type { Action } from '../../scene/renderer.ts'

interface SecondRun {
  /** Undefined for an unknown scenario. */
  readonly world: string | undefined
  /** Null until the world is loaded and the main run has a frame. */
  readonly frame: ComputedRef<Frame<unknown> | null>
  readonly captions: readonly string[]
  readonly accepts: (action: Action) => boolean
}

/** @param onError called if the scenario is unknown or its world fails to load */
export function useSecondRun(
  scenarioId: unknown,
  main: Pick<PlaybackController<unknown>, 'frame' | 'run'>,
  onError: (reason: unknown) => void,
): SecondRun {
  const scenario = scenarioOf(scenarioId)
  // A string is an error message.
  if (typeof scenario === 'string') {
    onError(new Error(scenario))
    return { world: undefined, frame: computed(() => null), captions: [], accepts: () => false }
  }
  const isLoaded = shallowRef(false)
  loadWorldOf(scenario).then(() => {
    isLoaded.value = true
  }, onError)
  const isReady = computed(() => isLoaded.value && main.frame.value !== null)
  const toOwnTime = computed(() =>
    isReady.value ? alignCues(cueTimesOf(main.run().scenario), cueTimesOf(scenario)) : null,
  )
  const mainLog = computed(() => (isReady.value && main.frame.value ? main.run().log : null))
  const run = computed(() => {
    const log = mainLog.value?.map(entry => ({ ...entry, at: toOwnTime.value!(entry.at) }))
    return log ? runOf(scenario, log) : null
  })
  return {
    world: scenario.world,
    captions: cuesOf(scenario),
    accepts: action => [run.value, main.run()].every(each => each?.world.validateAction(action) === null),
    frame: computed(() => run.value && frameAt(run.value, toOwnTime.value!(main.frame.value!.at))),
  }
}

const cueTimesOf = (scenario: Scenario) => cuesOf(scenario).map((_, cue) => cueInstant(runOf(scenario, []), cue))

/** Converts the times of one run to another's, so that both reach each cue together and match their captions. */
function alignCues(from: readonly Micros[], to: readonly Micros[]): (at: Micros) => Micros {
  return at => {
    const next = from.findIndex(cueTime => cueTime > at)
    if (next < 0 || next >= to.length) return to.at(-1)! + Math.max(0, at - from.at(-1)!)
    const [fromStart, toStart] = [from[next - 1] ?? 0, to[next - 1] ?? 0]
    return toStart + Math.round(((at - fromStart) / (from[next] - fromStart)) * (to[next] - toStart))
  }
}
