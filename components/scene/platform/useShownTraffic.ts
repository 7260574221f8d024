import { computed } from 'vue'
import type { ServiceView } from '../../../sim/ui/platform.ts'
import { useFlowClock } from '../kit/flow-clock.ts'
import { useHasUserActed } from '../user-acted.ts'
import { customersText, faceCountOf } from './labels.ts'

/** The rates that the faces show: the previous ones while moving requests show a story's change first. */
export function useShownTraffic(service: () => ServiceView, awaitsRequests: () => boolean) {
  const clock = useFlowClock()
  /** False in a still picture, which must hold no result back. Unlike the flow clock, it rarely changes. */
  const areRequestsMoving = computed(() => clock.value !== null)
  const hasUserActed = useHasUserActed()
  const traffic = computed(() => {
    if (!awaitsRequests() || !areRequestsMoving.value || hasUserActed.value) return service()
    const { served, degraded, failed } = service().previous
    const rate = served + degraded + failed
    return rate > 0 ? { ...service(), served, degraded, failed, rate } : service()
  })
  const faces = computed(() => {
    const { served, degraded, rate } = traffic.value
    return { served: served / rate, waiting: degraded / rate, count: faceCountOf(traffic.value) }
  })
  /** While the faces are behind the requests, the old sentence is false, and the new one would come too soon. */
  const isBehind = computed(() => customersText(traffic.value) !== customersText(service()))
  return { traffic, faces, isBehind }
}
