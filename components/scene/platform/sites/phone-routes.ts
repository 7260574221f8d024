/** The ways of customers on a phone. */
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Box, type LinkPlace, type Point } from '../../kit/layout.ts'
import { siteLayoutOf, type PlatformLayout } from './layout.ts'
import { linkBetween } from '../links.ts'
import { loadBalancerIconOf, loadBalancerPlateOf, TURN_RADIUS, type CustomerTrip } from './map/routes.ts'
import { FACES_WIDTH, lastFaceOf } from './result-boxes.ts'
import { podShapeOf } from './shapes.ts'

/** From its centre. Any nearer, a face would hide a small pod. */
const MIN_DISTANCE_TO_POD = 38
const CROSS_CLEARANCE = 48
/** From a site's right edge to the line that goes to its load balancer, and to the one that comes back. */
const WALL_INSET = { inbound: 8, outbound: 34 }
/** From where requests enter a load balancer from below, to where they turn once they have left it. */
const LOAD_BALANCER_EXIT = { dx: 44, dy: 36 }

/** Between the sites and the footer. */
const laneYOf = ({ footer }: PlatformLayout) => footer.y - 10
const underSite = ({ sites }: PlatformLayout, site: string) => sites[site].y + sites[site].height + 6

/** Requests enter the site's load balancer from the right when another site, or its own pods, are below it. */
export function isEnteredFromRight(layout: PlatformLayout, site: string): boolean {
  const { loadBalancer } = siteLayoutOf(layout, site)
  return loadBalancer !== undefined && (layout.isStacked || !isClearBelow(layout, site, loadBalancer))
}

/** It ends on what is asked for, at the cut, or else at the load balancer. Empty if there is none of these. */
export function customerRouteOnPhone(view: PlatformView, layout: PlatformLayout, trip: CustomerTrip): Point[] {
  const { entry, name, site, isCut } = trip
  if (!name && !siteLayoutOf(layout, entry).loadBalancer) return []
  const link = linkBetween(layout, entry, site)
  const end = isCut && link ? besideCut(layout, link) : arrivalAt(layout, site, name)
  const y = isCut && layout.isStacked ? end.y : underSite(layout, site)
  if (isEnteredFromRight(layout, entry)) {
    const { toEntrance, toWall } = sideEntryOf(view, layout, entry)
    if (!name) return toEntrance
    const lastY = layout.isStacked ? y : Math.max(y, underSite(layout, entry))
    return [...toWall, { ...toWall.at(-1)!, y: lastY }, { x: end.x, y: lastY }, end]
  }
  if (layout.isStacked) return alongRightWall(view, layout, y, end)
  const { loadBalancer } = siteLayoutOf(layout, entry)
  if (!loadBalancer) return fromFacesTo(view, layout, end)

  const entrance = entranceOf(loadBalancer)
  const toEntrance = fromFacesTo(view, layout, entrance)
  if (!name) return toEntrance
  // They leave by the plate's foot too, on the side of where they go.
  const exit = { ...entrance, x: entrance.x + LOAD_BALANCER_EXIT.dx * Math.sign(end.x - entrance.x) }
  const isLinkBelow = link !== undefined && link.middle.y > exit.y
  const turnY = isLinkBelow ? link.middle.y : exit.y + LOAD_BALANCER_EXIT.dy
  const toTurn = [...toEntrance, exit, { ...exit, y: turnY }]
  if (!link || isLinkBelow) return [...toTurn, { x: end.x, y: turnY }, end]
  const wall = besideCut(layout, link)
  const toLink = [...toTurn, { ...wall, y: turnY }, wall]
  return isCut ? toLink : [...toLink, { x: end.x, y: wall.y }, end]
}

/** Before the cross, or beside it where the gap between two stacked sites is too short for that. */
function besideCut({ isStacked, width }: PlatformLayout, { points: [exit], middle }: LinkPlace): Point {
  if (!isStacked) return { ...exit, x: exit.x - 12 * Math.sign(middle.x - exit.x) }
  return middle.x === width / 2
    ? { ...middle, x: middle.x + CROSS_CLEARANCE }
    : { ...middle, y: middle.y + CROSS_CLEARANCE * Math.sign(exit.y - middle.y) }
}

/** From the faces to the load balancer's icon, and back to the site's right wall. */
function sideEntryOf(view: PlatformView, layout: PlatformLayout, site: string) {
  const { x, y } = loadBalancerIconOf(loadBalancerPlateOf(siteLayoutOf(layout, site).loadBalancer!), -1)
  const right = layout.isStacked ? layout.width : layout.sites[site].x + layout.sites[site].width
  const entrance = { x, y: y - TURN_RADIUS }
  const toEntrance = layout.isStacked
    ? alongRightWall(view, layout, entrance.y, entrance)
    : [...fromFacesTo(view, layout, { ...entrance, x: right }), entrance]
  const exit = [x, Math.max(x, right - WALL_INSET.outbound)].map(x => ({ x, y: y + TURN_RADIUS }))
  return { toEntrance, toWall: [...toEntrance, ...exit] }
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
  const { pods, vms, storage } = siteLayoutOf(layout, site)
  const { x, y } = centreOf(box)
  return ![...pods, ...vms, ...storage].some(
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
  if (drawnSpreadConstraintOf(view))
    return [x + r, centreOf(layout.result).x + FACES_WIDTH / 2 + r].map(x => ({ x, y }))
  return [{ x: centreOf(layout.result).x, y: layout.result.y + 4 }]
}

/** @param y where the route leaves the wall */
function alongRightWall(view: PlatformView, layout: PlatformLayout, y: number, end: Point): Point[] {
  const [x, face] = [layout.width - WALL_INSET.inbound, lastFaceOf(view, layout)]
  return [{ x: face.x + face.r, y: face.y }, { x, y: face.y }, { x, y }, { x: end.x, y }, end]
}
