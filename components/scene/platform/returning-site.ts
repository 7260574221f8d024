import type { PlatformView } from '../../../sim/ui/platform.ts'

/** Longer than the simulated kube-proxy takes to get new endpoints. */
const ROUTE_UPDATE_MICROS = 200_000

/**
 * A site that returns uses its old routes for a tenth of a second. Playback pauses on that instant, which would make a
 * few failed requests look like an outage, so the traffic is drawn as it was just before.
 */
export function withoutStaleRoutes(view: PlatformView, at: number): PlatformView {
  const { service, vms, entryPoint } = view
  if (!service || entryPoint || at - service.previous.until > ROUTE_UPDATE_MICROS) return view
  const { until, ...before } = service.previous
  const isReturning = (site: string) => {
    const own = vms.filter(vm => vm.site === site)
    return own.length > 0 && own.every(vm => vm.status === 'booting' && at - vm.since <= ROUTE_UPDATE_MICROS)
  }
  const routes = service.routes.filter(({ entry }) => !isReturning(entry))
  if (routes.length === service.routes.length || routes.length === 0) return view
  const { served, degraded, failed } = before.failed < service.failed ? before : service
  const counts = { served, degraded, failed }
  return { ...view, service: { ...service, ...counts, routes, previous: { ...counts, until } } }
}
