/** The ways of votes and of customers on the map. */
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import { boxAround, centreOf, type Box, type Point } from '../../../kit/layout.ts'
import { stopAtObstacle } from '../../../lanes/routes.ts'
import { customerRoute, MAP_RADIUS, type MapLayout } from '../../../map/layout.ts'
import { isBlocked } from '../../../topology/labels.ts'
import { podBox, siteLayoutOf, vmBox } from '../layout.ts'
import { linkBetween } from '../../links.ts'
import type { PlatformMap } from './layout.ts'

/** From the middle of the third site's link. */
const TURN_INSIDE_WALL = 56
/** From the centre of a voter to that of a message beside it. */
const BESIDE_VOTER = { wide: MAP_RADIUS + 58, small: MAP_RADIUS + 36 }
const CROSS_RADIUS = 24
const LOAD_BALANCER = { width: 192, height: 76 }
/** From a site's wall to the requests that follow it. */
const WALL_CLEARANCE = 10
/** Half the gap between the lines that enter and leave a load balancer by the same side. */
export const TURN_RADIUS = 16
/** From the edge of the result to that of its first face. Four faces leave a wider margin than five or six. */
const FACE_INSET = { usual: 10, ofFour: 23 }
/** Requests that a site sends on have a line of their own, above that of the others. */
const FORWARDED_RISE = 10
/** From the outer edge of a site's nodes to the requests that come down to them. */
const NODE_ENTRY_INSET = 26
/** From the middle site's floor to the foot of its pods. */
const MIDDLE_FOOT_HEIGHT = 44

/** The direction of the middle column along x; 0 for a site that is in it. */
export const inwardsOf = ({ sites, width }: PlatformMap, site: string) =>
  Math.sign(Math.round(width / 2 - centreOf(sites[site]).x))

/** Level with the pods. `box` is the load balancer's room in the layout. */
export const loadBalancerPlateOf = (box: Box): Box =>
  boxAround(
    { ...centreOf(box), y: centreOf(box).y + 11 },
    Math.min(LOAD_BALANCER.width, box.width),
    LOAD_BALANCER.height,
  )

/** At the plate's outer end, which leaves the customers' line room to show its direction. */
export function loadBalancerIconOf(plate: Box, inwards?: number): Point {
  const { x, y } = centreOf(plate)
  return { x: x - ((inwards || 1) * (plate.width - Math.min(plate.height, 0.33 * plate.width))) / 2, y }
}

/** The side of the plate that has its name. Requests that come from the side meet the icon first. */
export const nameSideOf = (map: PlatformMap, site: string) => inwardsOf(map, site) * (map.grouping === 'site' ? 1 : -1)

/** Where requests cross the site's load balancer, and stop if it is off. Undefined if it has none. */
export function passageThroughLoadBalancer(map: PlatformMap, site: string) {
  const box = siteLayoutOf(map, site).loadBalancer
  if (!box) return undefined
  const plate = loadBalancerPlateOf(box)
  return { ...loadBalancerIconOf(plate, nameSideOf(map, site)), top: plate.y, foot: plate.y + plate.height }
}

/** Behind a load balancer, requests come down from the message lane, so none can seem to go round it. */
export const areRequestsFromAbove = ({ siteLayouts, grouping }: PlatformMap) =>
  grouping === 'site' && siteLayouts.slice(0, 2).some(({ loadBalancer }) => loadBalancer)

/** Straight along the third site's link if no other voter is in the way, and otherwise by the message lane. */
export function memberRouteOnMap(
  view: PlatformView,
  map: PlatformMap,
  from: string,
  to: string,
  isSmall: boolean,
): Point[] {
  const [sender, receiver] = [from, to].map(name => view.vms.find(vm => vm.name === name)!)
  const link = linkBetween(map, sender.site, receiver.site)
  const isMainLinkCut = isBlocked(view.links, view.sites[0].name, view.sites[1]?.name)
  const [start, end] = [sender, receiver].map(({ name, site }): Point[] => {
    const xOf = (vm: string) => centreOf(vmBox(map, vm, site)!).x
    const onLane = { x: xOf(name), y: map.rows.messages }
    if (link?.middle.y !== map.rows.voters) return [onLane]
    const direction = Math.sign(link.middle.x - onLane.x)
    const isBehindAnother = view.vms.some(
      vm => vm.role === 'control-plane' && vm.site === site && direction * (xOf(vm.name) - onLane.x) > 0,
    )
    // The lane becomes the link between A and B at the wall, so the route leaves it before if that link is cut.
    const turnX = isMainLinkCut ? link.middle.x - direction * TURN_INSIDE_WALL : link.middle.x
    if (isBehindAnother) return [onLane, { ...onLane, x: turnX }, { ...link.middle, x: turnX }]
    return [{ x: onLane.x + direction * BESIDE_VOTER[isSmall ? 'small' : 'wide'], y: link.middle.y }]
  })
  return [...start, ...(link ? [link.middle] : []), ...end.toReversed()]
}

export interface CustomerTrip {
  readonly entry: string
  /** The pod or VM that is asked for, and its site. Without one, the trip ends at the entry. */
  readonly name?: string
  readonly site: string
  readonly isCut: boolean
}

/** It ends on what is asked for, at the cut, or else at the load balancer. Empty if there is none of these. */
export function customerRouteOnMap(map: PlatformMap, { entry, name = '', site, isCut }: CustomerTrip): Point[] {
  const { messages } = map.rows
  const entrance = passageThroughLoadBalancer(map, entry)
  const box = podBox(map, name) ?? vmBox(map, name, site)
  const link = linkBetween(map, entry, site)
  const footY = map.lanes[site].below.y + map.lanes[site].below.height - (map.grouping === 'node' ? 2 : 8)
  const { toEntrance, toLane } = entryRoutesOf(map, entry)
  if (link && isCut) {
    if (link.middle.y === messages) return stopAtObstacle(toLane, link)
    const cross = { ...link.middle, y: link.middle.y + CROSS_RADIUS }
    const isDirect = inwardsOf(map, entry) === 0 && !entrance
    return isDirect ? routeUpMiddle(map, cross) : [...toLane, { ...cross, y: messages }, cross]
  }
  if (!box) return toEntrance
  const { x } = centreOf(box)
  if (inwardsOf(map, site) === 0) {
    const foot = { x, y: map.middle.height - MIDDLE_FOOT_HEIGHT }
    return entrance ? [...toLane, { x, y: messages }, foot] : routeUpMiddle(map, foot)
  }
  if (!entrance) return customerRoute(map, { x, y: footY })
  if (map.grouping === 'site')
    return [...toLane, { x, y: messages }, { x, y: Math.max(box.y, centreOf(box).y - MAP_RADIUS) }]
  // Beside the load balancers, there is a clear way down to the nodes.
  const { below } = map.lanes[site]
  const outerX = centreOf(below).x - inwardsOf(map, site) * (below.width / 2 - NODE_ENTRY_INSET)
  return [...toLane, ...[messages, siteLayoutOf(map, site).nodes[0]?.box.y ?? box.y].map(y => ({ x: outerX, y }))]
}

/** From the faces to the site's load balancer, and through it to the message lane. Without one, along its wall. */
function entryRoutesOf(map: PlatformMap, site: string): { toEntrance: Point[]; toLane: Point[] } {
  const { requests, messages } = map.rows
  const entrance = passageThroughLoadBalancer(map, site)
  const inwards = inwardsOf(map, site)
  if (!entrance) {
    const toLane = [requests - FORWARDED_RISE, messages].map(y => ({ x: passageXOf(map, site), y }))
    return { toEntrance: [], toLane }
  }
  const { x, y, foot } = entrance
  if (inwards === 0) {
    const toEntrance = routeUpMiddle(map, { x: x - TURN_RADIUS, y })
    return { toEntrance, toLane: [...toEntrance, ...[y, messages].map(y => ({ x: x + TURN_RADIUS, y }))] }
  }
  if (map.grouping === 'site')
    return { toEntrance: customerRoute(map, { x, y: foot + 4 }), toLane: customerRoute(map, { x, y: messages }) }
  // Nodes leave no way from below.
  const [start] = routeUpMiddle(map, entrance)
  const toEntrance = [start, ...[start.x, x].map(x => ({ x, y }))]
  return { toEntrance, toLane: [...toEntrance, { x, y: messages }] }
}

/** Requests appear beside the faces, but their line starts on the nearest one. */
export function joinedToFaces({ result }: MapLayout, route: readonly Point[], faceCount = 6): Point[] {
  const margin = FACE_INSET[faceCount === 4 ? 'ofFour' : 'usual']
  const x = Math.max(result.x + margin, Math.min(result.x + result.width - margin, route[0].x))
  return [{ ...route[0], x }, ...route]
}

/** Between the result and the nearer wall, so as to pass neither through a site nor over the cross of a cut link. */
function routeUpMiddle({ width, result, rows }: PlatformMap, end: Point): Point[] {
  const x = width / 2 + (end.x > width / 2 ? 1 : -1) * (result.width / 2 + 6)
  return [{ x, y: rows.requests }, { x, y: rows.messages }, { ...end, y: rows.messages }, end]
}

/** Where a request passes between the two lanes: by the wall that faces the middle column, or on it beside nodes. */
const passageXOf = (map: PlatformMap, site: string) =>
  map.lanes[site].entryX - (map.grouping === 'node' ? 0 : WALL_CLEARANCE * inwardsOf(map, site))
