/** Chooses among the platform's drawings: the one that the scenario names, or else the one that fits its cluster. */
import type { PlatformView } from '../../../sim/ui/platform.ts'

export function drawingOf(view: PlatformView): Exclude<PlatformView['drawing'], 'spread' | undefined> {
  if (view.drawing) return view.drawing === 'spread' ? 'sites' : view.drawing
  if (isAboutStorage(view)) return 'storage'
  if (isAboutEntryPoint(view)) return 'entry-point'
  return isAboutRequests(view) ? 'requests' : 'sites'
}

/** Whether the Service has always kept requests in their zone, so that only the database's copies cross the links. */
export const onlyCopiesCross = ({ service, database }: PlatformView) =>
  service?.prefersSameZoneFromStart === true && database !== ''

export const drawsMachines = (view: PlatformView) =>
  drawingOf(view) === 'sites' || (drawingOf(view) === 'requests' && !onlyCopiesCross(view))

/** Whether the scenario has nothing to show but its stretched storage, with the witness on a site of its own. */
const isAboutStorage = ({ vms, service, sites, stretchedStorage }: PlatformView) =>
  !service &&
  vms.every(({ role, disk }) => role === 'app' && disk === 'stretched') &&
  !sites.some(({ name, witness }) => witness && stretchedStorage?.sites.includes(name))

/** Whether the scenario compares a VIP with the DNS, and has nothing else to show. */
const isAboutEntryPoint = ({ entryPoint, workloads, service }: PlatformView) =>
  entryPoint !== undefined &&
  entryPoint.sites.length > 1 &&
  entryPoint.api.kind !== entryPoint.service.kind &&
  service !== null &&
  workloads.length === 1

/** Whether the cluster only runs a service and its database, behind load balancers on the first two sites. */
const isAboutRequests = ({ entryPoint, sites, workloads, database, operator }: PlatformView) =>
  entryPoint !== undefined &&
  entryPoint.paths.length > 0 &&
  !entryPoint.sites.includes(sites[2]?.name) &&
  database !== '' &&
  workloads.filter(({ name }) => name !== database && name !== operator).length === 1
