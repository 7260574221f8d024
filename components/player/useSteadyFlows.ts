import { ref, toValue } from 'vue'
import { useIntersectionObserver, usePreferredReducedMotion, type MaybeComputedElementRef } from '@vueuse/core'
import { provideFlowClock } from '../scene/kit/flow-clock.ts'
import { areFlowsStopped } from './flows-option.ts'

/** Moves the steady flows of the component's scene while it is alive and in view, unless motion is reduced. */
export function useSteadyFlows(isAlive: () => boolean, scene: MaybeComputedElementRef): void {
  const motion = usePreferredReducedMotion()
  const mayMove = () => isAlive() && !areFlowsStopped.value && motion.value !== 'reduce'
  const isInView = ref(false)
  // An observer costs time on every frame of a scroll, so a still scene has none.
  useIntersectionObserver(
    () => (mayMove() ? toValue(scene) : null),
    entries => (isInView.value = entries.at(-1)!.isIntersecting),
  )
  provideFlowClock(() => mayMove() && isInView.value)
}
