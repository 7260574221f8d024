/** The pods that a site shows, with their places and labels. */
import { isStopped, type PlatformView, type PodView } from '../../../../sim/ui/platform.ts'
import { centreOf, grid } from '../../kit/layout.ts'
import { isMap } from '../../map/layout.ts'
import { drawnPrimaryOf } from '../contents.ts'
import { podAppearanceOf } from '../pod-appearance.ts'
import type { RequestLayout } from './layout.ts'
import { isCutOff, isPrimary, promotionOf, runsAsPrimary, shownPodsOf, siteOfPod, type Parts } from './parts.ts'

/** Between a label and what is beside it. */
const LABEL_GAP = 6
const DATABASE_LABEL_WIDTH = 140

export function drawnPodsOf(view: PlatformView, layout: RequestLayout, parts: Parts, site: string) {
  const { inwards, pods, databases } = layout.places[site]
  const shown = shownPodsOf(view, parts, site)
  return shown.map(pod => {
    const isDatabase = pod.workload === view.database
    const row = shown.filter(other => inwards === 0 || other.workload === pod.workload)
    const box = grid(isDatabase ? databases : pods, row.length).at(
      inwards < 0 ? -1 - row.indexOf(pod) : row.indexOf(pod),
    )!
    const isLabelled = pod === (row.find(each => isPrimary(view, each)) ?? row[0])
    const { label: description, displayState, icon } = podAppearanceOf(view, pod, box, false)
    const failsCheck = parts.checkedSites.includes(site) && view.entryPoint!.service.failingChecks.includes(site)
    const isOverloaded = view.service!.loads.some(load => load.site === site && load.collapsed)
    // A pod that still serves its customers is green, whatever the API thinks of it.
    const isFailing =
      pod.isRestarting ||
      (isDatabase ? confirmsNothing(view, pod) || isStopping(view, pod) : isOverloaded || (failsCheck && pod.alive))
    return {
      pod,
      box,
      description,
      displayState,
      shape: {
        icon,
        r: box.height / 2,
        tone: isFailing ? 'bad' : 'good',
        pending: displayState === 'starting',
        lost: displayState === 'dead' || displayState === 'replaced',
      },
      label: isLabelled && {
        text: isDatabase ? roleOf(view, pod, isMap(layout) && inwards !== 0) : pod.workload,
        tone: isFailing || isReplaced(view, pod) ? ('bad' as const) : ('ink' as const),
        ...labelPlaceOf(layout, site, isDatabase),
      },
    } as const
  })
}

/** Under its row of pods. A side's database may have its label above it, or towards the outer wall. */
function labelPlaceOf(layout: RequestLayout, site: string, isDatabase: boolean) {
  const { inwards, workers, databases, votes } = layout.places[site]
  const { rows, third, textSize: size } = layout.grid
  const { x } = centreOf(workers)
  if (inwards === 0) return { x, y: third.labelY, size, width: votes.width }
  const below = { x, y: rows.label, size, width: workers.width - 2 * LABEL_GAP }
  if (!isDatabase) return below
  if (!layout.grid.hasMachines) return { ...below, y: third.labelY }
  if (!isMap(layout)) return { ...below, y: databases.y + databases.height + size / 2 + LABEL_GAP }
  const beside = { x: x - inwards * (databases.height / 2 + 1.5 * LABEL_GAP), y: rows.databases }
  return { ...beside, size, width: DATABASE_LABEL_WIDTH, lines: 2, anchor: inwards > 0 ? 'end' : 'start' } as const
}

const isReplaced = (view: PlatformView, pod: PodView) => runsAsPrimary(view, pod) && pod.name !== drawnPrimaryOf(view)

/** A primary finishes its shutdown even once its links are back, and nothing else then explains the outage. */
const isStopping = (view: PlatformView, pod: PodView) =>
  (view.managedDatabase?.stopping.includes(pod.name) ?? false) &&
  !isReplaced(view, pod) &&
  !isCutOff(view, siteOfPod(view, pod)!)

const confirmsNothing = (view: PlatformView, pod: PodView) =>
  runsAsPrimary(view, pod) &&
  view.managedDatabase!.isSynchronous &&
  (isReplaced(view, pod) || isCutOff(view, siteOfPod(view, pod)!))

function roleOf(view: PlatformView, pod: PodView, hasRoom: boolean): string {
  if (confirmsNothing(view, pod)) return hasRoom ? 'ne confirme rien' : 'bloqué'
  if (isStopping(view, pod)) return hasRoom ? 'le primaire s’arrête' : 's’arrête'
  if (isPrimary(view, pod) && !hasRoom) return 'primaire'
  const wasPrimary = hasRoom && !pod.alive && pod.role === 'former-primary'
  if (isReplaced(view, pod) || (wasPrimary && !isPrimary(view, pod))) return 'ancien primaire'
  if (isPrimary(view, pod)) return promotionOf(view)?.isDone ? 'primaire promu' : 'base primaire'
  if (isStopped(view, 'pod', pod.name) || pod.isRestarting) return hasRoom ? 'base arrêtée' : 'base'
  return pod.alive || pod.ready === '0/1' ? 'réplica' : 'base'
}
