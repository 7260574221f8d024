/** The pods that a site shows, with their places and labels. */
import { isStopped, type PlatformView, type PodView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { drawnPrimaryOf } from '../contents.ts'
import { podAppearanceOf } from '../pod-appearance.ts'
import type { RequestLayout } from './layout.ts'
import { isCutOff, podsOn, promotionOf, siteOfPod, workloadsOf, type Parts } from './parts.ts'

/** From the edge of a pod to the middle of the label. */
const LABEL_GAP = 24

export function drawnPodsOf(view: PlatformView, layout: RequestLayout, parts: Parts, site: string) {
  const places = layout.places[site]
  const isThird = site === view.sites[2]?.name
  const shown = workloadsOf(view, parts).flatMap(workload => representativesOf(view, site, workload, parts))
  return shown.map(pod => {
    const isDatabase = pod.workload === view.database
    const { x, y } = isDatabase ? places.database : places.pod
    // The third site has one place, which all its pods share.
    const row = shown.filter(other => isThird || other.workload === pod.workload)
    const size = Math.min(2 * layout.radius, places.rowWidth / row.length)
    const box = boxAround({ x: x + (row.indexOf(pod) - (row.length - 1) / 2) * size, y }, size)
    // On a phone, the workers' reports pass above the database.
    const isBelow = isMap(layout) ? !isDatabase && !isThird : isDatabase && parts.readySites.includes(site)
    const isLabelled =
      pod === (row.find(each => isPrimary(view, each)) ?? row.at(-1)) &&
      !(isBelow && !isDatabase && parts.checkedSites.includes(site))
    const { label: description, displayState, icon } = podAppearanceOf(view, pod, box, false)
    const failsCheck = parts.checkedSites.includes(site) && view.entryPoint!.service.failingChecks.includes(site)
    const isOverloaded = view.service!.loads.some(load => load.site === site && load.collapsed)
    // A pod that still serves its customers is green, whatever the API thinks of it.
    const isFailing = pod.isRestarting || (isDatabase ? confirmsNothing(view, pod) : isOverloaded || failsCheck)
    return {
      pod,
      box,
      description,
      displayState,
      shape: {
        icon,
        r: size / 2,
        tone: isFailing ? 'bad' : 'good',
        pending: displayState === 'starting',
        lost: displayState === 'dead' || displayState === 'replaced',
      },
      label: isLabelled && {
        text: isDatabase ? roleOf(view, pod, isMap(layout) && !isThird && row.length === 1) : pod.workload,
        tone: isFailing || isReplaced(view, pod) ? ('bad' as const) : ('ink' as const),
        // An upright site is too narrow for the label to follow the primary: it would touch the shop's.
        x: isDatabase && isMap(layout) ? centreOf(box).x : x,
        y: y + (isBelow ? 1 : -1) * (layout.radius + LABEL_GAP),
        width: layout.radius * (isMap(layout) && isDatabase ? 6 : 3.4),
      },
    } as const
  })
}

const runsAsPrimary = (view: PlatformView, { name }: PodView) => view.managedDatabase?.primaries.includes(name) ?? false
const isPrimary = (view: PlatformView, pod: PodView) => pod.name === drawnPrimaryOf(view) || runsAsPrimary(view, pod)
const isReplaced = (view: PlatformView, pod: PodView) => runsAsPrimary(view, pod) && pod.name !== drawnPrimaryOf(view)

const confirmsNothing = (view: PlatformView, pod: PodView) =>
  runsAsPrimary(view, pod) &&
  view.managedDatabase!.isSynchronous &&
  (isReplaced(view, pod) || isCutOff(view, siteOfPod(view, pod)!))

/** Where each pod can be stopped, all are drawn, the primary nearest to the writes. Otherwise one stands for all. */
function representativesOf(view: PlatformView, site: string, workload: string, parts: Parts): PodView[] {
  const pods = podsOn(view, site, workload)
  const current = pods.filter(({ alive, status }) => alive || status !== 'Terminating')
  const sideOf = (pod: PodView) => Number(isPrimary(view, pod)) * (site === view.sites[0].name ? -1 : 1)
  if (parts.comparison && current.length > 1) return current.toSorted((a, b) => sideOf(a) - sideOf(b))
  const rankOf = (pod: PodView) => 2 * Number(isPrimary(view, pod)) + Number(pod.alive)
  return pods.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, 1)
}

function roleOf(view: PlatformView, pod: PodView, hasRoom: boolean): string {
  if (confirmsNothing(view, pod)) return hasRoom ? 'ne confirme rien' : 'bloqué'
  if (isPrimary(view, pod) && !hasRoom) return 'primaire'
  // Pod 0 starts as the primary.
  const wasPrimary = hasRoom && !pod.alive && pod.name.endsWith('-0') && view.managedDatabase?.promotionCount
  if (isReplaced(view, pod) || (wasPrimary && !isPrimary(view, pod))) return 'ancien primaire'
  if (isPrimary(view, pod)) return promotionOf(view)?.isDone ? 'primaire promu' : 'primaire'
  if (isStopped(view, 'pod', pod.name) || pod.isRestarting) return hasRoom ? 'base arrêtée' : 'base'
  return pod.alive || pod.ready === '0/1' ? 'réplica' : 'base'
}
