/** The run of the current slide, for what is shown around it: its title, its notes and its speech. */
import { computed, shallowRef } from 'vue'
import { replayLayout } from '../../../composables/replay-state.ts'
import type { SlideRun } from './slide-run.ts'

export const currentRun = shallowRef<SlideRun<unknown> | null>(null)
/** Whether the player shows a click that has yet to reach its result, be it playing or paused. */
export const isClickUnfinished = computed(() => {
  const run = currentRun.value
  return replayLayout.value !== null && run !== null && run.live.value && run.isOnWayTo(run.step.value)
})

/** Slidev calls this before any move to the next click (`patches/navigation.ts`), and stays if it returns true. */
export function finishClickInPlayer(): boolean {
  if (!isClickUnfinished.value) return false
  currentRun.value!.skipToCue()
  return true
}
