/** The second simulation of a side-by-side slide. It follows the main one's simulated time and user actions (`log`). */
import { computed, shallowRef } from 'vue'
import type { ComputedRef } from 'vue'
import { frameAt } from '../../sim/run/run.ts'
import type { Frame } from '../../sim/run/run.ts'
import { cuesOf } from '../../sim/run/scenario.ts'
import { loadWorldOf, runOf, scenarioOf } from './runs.ts'
import type { Action, PlaybackController } from './usePlaybackController.ts'

interface SecondRun<V> {
  /** Id of the simulated system, such as 'etcd'. Undefined for an unknown scenario. */
  readonly world: string | undefined
  /** Null until the world is loaded and the main run has a frame. */
  readonly frame: ComputedRef<Frame<V> | null>
  readonly captions: readonly string[]
  /** Whether this run's world has the action too. */
  readonly accepts: (action: Action) => boolean
}

/** @param onError called if the scenario is unknown or its world fails to load */
export function useSecondRun<V>(
  scenarioId: unknown,
  main: Pick<PlaybackController<unknown>, 'frame' | 'run'>,
  onError: (reason: unknown) => void,
): SecondRun<V> {
  const scenario = scenarioOf(scenarioId)
  // A string is an error message.
  if (typeof scenario === 'string') {
    onError(new Error(scenario))
    return { world: undefined, frame: computed(() => null), captions: [], accepts: () => false }
  }
  const ready = shallowRef(false)
  loadWorldOf(scenario).then(() => {
    ready.value = true
  }, onError)
  const log = computed(() => (ready.value && main.frame.value ? main.run().log : null))
  const run = computed(() => log.value && runOf(scenario, log.value))
  return {
    world: scenario.world,
    captions: cuesOf(scenario),
    accepts: action => run.value?.world.validateAction(action) === null,
    frame: computed(() => run.value && frameAt<V>(run.value, main.frame.value!.at)),
  }
}
