import { toValue } from 'vue'
import { useElementVisibility, usePreferredReducedMotion, type MaybeComputedElementRef } from '@vueuse/core'
import { provideFlowClock } from '../scene/kit/flow-clock.ts'
import { areFlowsStopped } from './flows-option.ts'

/** Moves the steady flows of the component's scene while it is alive and in view, unless motion is reduced. */
export function useSteadyFlows(isAlive: () => boolean, scene: MaybeComputedElementRef): void {
  const motion = usePreferredReducedMotion()
  const mayMove = () => isAlive() && !areFlowsStopped.value && motion.value !== 'reduce'
  // An observer costs time on every frame of a scroll, so a still scene has none.
  const isInView = useElementVisibility(() => (mayMove() ? toValue(scene) : null))
  provideFlowClock(() => mayMove() && isInView.value)
}
