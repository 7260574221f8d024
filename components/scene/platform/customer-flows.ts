/** The customers' requests as steady flows: from their faces to the pod that serves them, or to where they fail. */
import type { PlatformView, ServiceRouteView } from '../../../sim/ui/platform.ts'
import type { Flow } from '../kit/flow.ts'
import { centreOf, lengthOf, type Box, type Point } from '../kit/layout.ts'
import { CUSTOMERS, type MessageEnds } from '../kit/message-ends.ts'
import { shorten } from '../lanes/routes.ts'
import { isMap } from '../map/layout.ts'
import { areLinked, isSiteLost, soleSpreadConstraintOf } from './contents.ts'
import { siteLayoutOf, type PlatformLayout } from './layout.ts'
import { linkBetween } from './links.ts'
import { customerRouteOnMap, joinedToFaces, type CustomerTrip } from './map/routes.ts'
import { lastFaceOf } from './result-boxes.ts'
import { podShapeOf } from './shapes.ts'

export interface CustomerFlow extends MessageEnds {
  /** It outlives a change of outcome or of rate, so that the requests on their way go on. */
  readonly key: string
  readonly flow: Flow
  /** The drawn line, which may go on from where the requests stop to their pod. */
  readonly track: readonly Point[]
  readonly outcome: ServiceRouteView['outcome']
  /** On the map, it goes up to the message lane, where its direction is no longer obvious. */
  readonly isForwarded: boolean
  /** Says where requests that end at a cut were going. */
  readonly label?: Point & { readonly text: string; readonly anchor: 'start' | 'end' }
}

/** One drawn customer stands for this many requests, within the limits of what one can follow. */
const REQUESTS_PER_CUSTOMER = 200
const INTERVAL_MS = { min: 220, max: 1_100 }
/** From its centre. Any nearer, a face would hide a small pod. */
const MIN_DISTANCE_TO_POD = 38
/** On the map, a request stops this far from its pod's foot, so that it stays in its lane. */
const FACE_CLEARANCE = 32
/** Canvas units per second. The way through a load balancer is longer. */
const MAX_SPEED = { direct: 240, balanced: 320 }
const MIN_TRIP_SECONDS = 0.7
const MAX_LINGER_MS = 1_100
/** From the message lane, clear of what travels on it. */
const LABEL_RISE = 36

/** Between the sites and the footer. */
const laneYOf = ({ footer }: PlatformLayout) => footer.y - 10

/** Routes that are drawn alike become one flow. The flows take turns, at a pace that follows their rates. */
export function customerFlowsOf(view: PlatformView, layout: PlatformLayout): CustomerFlow[] {
  const routes = view.service?.routes ?? []
  const merged = new Map<string, ServiceRouteView & { points: Point[] }>()
  for (const route of routes.filter(({ rate }) => rate > 0)) {
    const points = isMap(layout) ? customerRouteOnMap(layout, tripOf(view, route)) : pointsOnPhone(view, layout, route)
    const id = JSON.stringify([points, route.outcome])
    merged.set(id, { ...route, points, rate: route.rate + (merged.get(id)?.rate ?? 0) })
  }
  const totalRate = routes.reduce((sum, { rate }) => sum + rate, 0)
  const intervalMs = Math.min(
    INTERVAL_MS.max,
    Math.max(INTERVAL_MS.min, Math.round((1_000 * REQUESTS_PER_CUSTOMER) / totalRate)),
  )
  const sites = [...merged.values()].map(route => (view.entryPoint ? route.entry : tripOf(view, route).site))
  return [...merged.values()].map((route, i) => {
    const { points, rate, outcome } = route
    const { entry, name, site, isCut } = tripOf(view, route)
    const key = `${sites[i]} ${sites.slice(0, i).filter(site => site === sites[i]).length}`
    const periodMs = Math.round((intervalMs * totalRate) / rate)
    // A short route would be crossed between two glances.
    const speed = Math.min(
      MAX_SPEED[view.entryPoint ? 'balanced' : 'direct'],
      Math.max(1, lengthOf(points)) / MIN_TRIP_SECONDS,
    )
    const flow = {
      speed,
      route: isMap(layout) ? shorten(points, FACE_CLEARANCE) : points,
      periodMs,
      offsetMs: i * intervalMs,
      lingerMs: Math.min(MAX_LINGER_MS, periodMs),
    }
    const ends = { from: isCut ? entry : CUSTOMERS, to: name || entry }
    const turn = isMap(layout) ? points.find(({ y }) => y === layout.rows.messages) : undefined
    const isNamed = turn && isCut && !view.entryPoint && points.at(-1)!.y === turn.y
    const label = isNamed ? labelAbove(turn, `vers ${site}`, layout) : undefined
    const track = isMap(layout) && (turn || layout.grouping === 'site') ? joinedToFaces(layout, points) : points
    return { key, flow, track, outcome, isForwarded: turn !== undefined, label, ...ends }
  })
}

const labelAbove = ({ x, y }: Point, text: string, { width }: PlatformLayout) =>
  ({ text, x, y: y - LABEL_RISE, anchor: x < width / 2 ? 'end' : 'start' }) as const

function tripOf(view: PlatformView, { entry, target }: ServiceRouteView): CustomerTrip {
  // With no VM left to serve them, customers still ask for the first.
  const name = target || (view.entryPoint ? '' : view.service!.endpoints.at(0)?.name)
  const node = view.pods.find(pod => pod.name === name)?.node ?? name
  const site = view.vms.find(vm => vm.name === node)?.site ?? entry
  return {
    entry,
    name,
    site,
    isCut: !isSiteLost(view, site) && !isSiteLost(view, entry) && !areLinked(view, entry, site),
  }
}

function pointsOnPhone(view: PlatformView, layout: PlatformLayout, route: ServiceRouteView): Point[] {
  const { entry, name, site, isCut } = tripOf(view, route)
  const link = linkBetween(layout, entry, site)
  const end = arrivalAt(layout, site, name)
  if (layout.isStacked && isCut) {
    const { x, y } = link!.middle
    return alongRightWall(view, layout, y, { x: Math.min(x + 48, layout.width - 8), y })
  }
  if (layout.isStacked) return alongRightWall(view, layout, layout.sites[site].y + layout.sites[site].height + 6, end)

  const { loadBalancer } = siteLayoutOf(layout, entry)
  const beforeCut = isCut &&
    link && { ...link.points[0], x: link.points[0].x - 12 * Math.sign(link.middle.x - link.points[0].x) }
  if (!loadBalancer || !isClearBelow(layout, entry, loadBalancer)) return fromFacesTo(view, layout, beforeCut || end)

  const entrance = entranceOf(loadBalancer)
  const toEntrance = fromFacesTo(view, layout, entrance)
  if (!route.target) return toEntrance
  if (!link) return [...toEntrance, { x: end.x, y: entrance.y }, end]
  const [exit] = link.points
  const wallX = exit.x - 12 * Math.sign(link.middle.x - exit.x)
  const toLink = [...toEntrance, { x: wallX, y: entrance.y }, { x: wallX, y: exit.y }]
  return isCut ? toLink : [...toLink, { x: end.x, y: exit.y }, end]
}

/** At the foot of the pod or VM, or else of the load balancer. At the site's foot if something is in the way. */
function arrivalAt(layout: PlatformLayout, site: string, name?: string): Point {
  const { pods, vms, loadBalancer } = siteLayoutOf(layout, site)
  const [pod, vm] = [pods, vms].map(items => items.find(item => item.name === name)?.box)
  if (pod && isClearBelow(layout, site, pod)) {
    const { x, y, r } = podShapeOf(pod, layout.grouping === 'site' ? 'above' : 'none')
    return { x, y: y + Math.max(r, MIN_DISTANCE_TO_POD) }
  }
  if (vm && isClearBelow(layout, site, vm)) return { x: centreOf(vm).x, y: vm.y + vm.height - 2 }
  if (!pod && !vm && loadBalancer) return entranceOf(loadBalancer)
  const box = layout.sites[site]
  return { x: centreOf(pod ?? box).x, y: box.y + box.height + 8 }
}

const entranceOf = (loadBalancer: Box): Point => ({ x: centreOf(loadBalancer).x, y: centreOf(loadBalancer).y + 48 })

function isClearBelow(layout: PlatformLayout, site: string, box: Box): boolean {
  const { pods, vms, storage, workloads } = siteLayoutOf(layout, site)
  const { x, y } = centreOf(box)
  return ![...pods, ...vms, ...storage, ...workloads].some(
    ({ box: other }) => other.y > y && other.x <= x && x <= other.x + other.width,
  )
}

function fromFacesTo(view: PlatformView, layout: PlatformLayout, end: Point): Point[] {
  const [departure, y] = [departureOf(view, layout), laneYOf(layout)]
  return [...departure, { x: departure.at(-1)!.x, y }, { x: end.x, y }, end]
}

function departureOf(view: PlatformView, layout: PlatformLayout): Point[] {
  const { x, y, r } = lastFaceOf(view, layout)
  // Pending pods are above the faces, so the requests pass beside them.
  if (soleSpreadConstraintOf(view)) return [x + r, x + 3 * r].map(x => ({ x, y }))
  // Each workload has a face of its own.
  return [layout.grouping === 'workload' ? { x, y: y - r } : { x: centreOf(layout.result).x, y: layout.result.y + 4 }]
}

/** @param y where the route leaves the wall */
function alongRightWall(view: PlatformView, layout: PlatformLayout, y: number, end: Point): Point[] {
  const [x, face] = [layout.width - 8, lastFaceOf(view, layout)]
  return [{ x: face.x + face.r, y: face.y }, { x, y: face.y }, { x, y }, { x: end.x, y }, end]
}
