import { computed } from 'vue'
import { useFlowClock } from '../kit/flow-clock.ts'

/** False in a still picture, which must hold no result back. Unlike the flow clock, it rarely changes. */
export function useAreRequestsMoving() {
  const clock = useFlowClock()
  return computed(() => clock.value !== null)
}
