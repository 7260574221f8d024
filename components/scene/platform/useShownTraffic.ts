import { computed } from 'vue'
import type { ServiceView } from '../../../sim/ui/platform.ts'
import { useAreRequestsMoving } from './useAreRequestsMoving.ts'

/** The rates that the faces show: the previous ones while moving requests show a change first. */
export function useShownTraffic(service: () => ServiceView, awaitsRequests: () => boolean) {
  const areRequestsMoving = useAreRequestsMoving()
  return computed(() => {
    if (!awaitsRequests() || !areRequestsMoving.value) return service()
    const { served, degraded, failed } = service().previous
    const rate = served + degraded + failed
    return rate > 0 ? { ...service(), served, degraded, failed, rate } : service()
  })
}
