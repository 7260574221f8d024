/** The ways of votes and of customers on the map. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import { stopAtObstacle } from '../../lanes/routes.ts'
import { customerRoute, MAP_RADIUS } from '../../map/layout.ts'
import { podBox, siteLayoutOf, vmBox } from '../layout.ts'
import { linkBetween } from '../links.ts'
import type { PlatformMap } from './layout.ts'

/** From the centre of a voter to that of a message beside it. */
const BESIDE_VOTER = { wide: MAP_RADIUS + 58, small: MAP_RADIUS + 36 }
/** From the inner edge of a load balancer's box to the centre of its icon. */
const LOAD_BALANCER_INSET = 44
const CUSTOMER_CLEARANCE = 20
/** From the middle site's floor to the foot of its pods. */
const MIDDLE_FOOT_HEIGHT = 44

/** The direction of the middle column along x; 0 for a site that is in it. */
export const inwardsOf = ({ sites, width }: PlatformMap, site: string) =>
  Math.sign(Math.round(width / 2 - centreOf(sites[site]).x))

export const loadBalancerIconOf = (box: Box, inwards: number): Point => ({
  x: centreOf(box).x + (inwards || 1) * (box.width / 2 - LOAD_BALANCER_INSET),
  y: centreOf(box).y + 11,
})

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
  const [start, end] = [sender, receiver].map(({ name, site }): Point[] => {
    const xOf = (vm: string) => centreOf(vmBox(map, vm, site)!).x
    const onLane = { x: xOf(name), y: map.rows.messages }
    if (link?.middle.y !== map.rows.voters) return [onLane]
    const direction = Math.sign(link.middle.x - onLane.x)
    const isBehindAnother = view.vms.some(
      vm => vm.role === 'control-plane' && vm.site === site && direction * (xOf(vm.name) - onLane.x) > 0,
    )
    if (isBehindAnother) return [onLane, { ...onLane, x: link.middle.x }, link.middle]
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

/** It ends at the foot of what is asked for, or at the cut. */
export function customerRouteOnMap(map: PlatformMap, { entry, name = '', site, isCut }: CustomerTrip): Point[] {
  const { requests, messages } = map.rows
  const { loadBalancer } = siteLayoutOf(map, entry)
  const entranceX = loadBalancer && loadBalancerIconOf(loadBalancer, inwardsOf(map, entry)).x
  const box = podBox(map, name) ?? vmBox(map, name, site)
  // A workload's row is on the lane, so its requests stop before its first pod.
  const rowStart = box && map.grouping === 'workload' && inwardsOf(map, site) ? rowStartOf(map, site, box) : undefined
  const x = box
    ? (rowStart ?? centreOf(box).x)
    : (entranceX ?? passageXOf(map, site) - CUSTOMER_CLEARANCE * inwardsOf(map, site))
  const link = linkBetween(map, entry, site)
  const footY = rowStart
    ? requests
    : map.lanes[site].below.y + map.lanes[site].below.height - (map.grouping === 'node' ? 2 : 8)
  const toLane = customerRoute(map, {
    x: (map.grouping !== 'node' && entranceX) || passageXOf(map, entry),
    y: messages,
  })
  if (link && isCut) {
    if (link.middle.y === messages) return stopAtObstacle(toLane, link)
    return inwardsOf(map, entry) === 0
      ? routeUpMiddle(map, { x: link.middle.x, y: map.middle.height })
      : [...toLane, { ...link.middle, y: messages }, { ...link.middle, y: map.middle.height }]
  }
  if (inwardsOf(map, site) === 0) return routeUpMiddle(map, { x, y: map.middle.height - MIDDLE_FOOT_HEIGHT })
  if (!loadBalancer || link?.middle.y !== messages) return customerRoute(map, { x, y: footY })
  const descent = [messages, requests].map(y => ({ x: passageXOf(map, site), y }))
  return [...toLane, ...descent, { x, y: requests }, { x, y: footY }]
}

function rowStartOf(map: PlatformMap, site: string, pod: Box): number {
  const inwards = inwardsOf(map, site)
  const row = siteLayoutOf(map, site).pods.filter(({ box }) => box.y === pod.y)
  return centreOf(row[0].box).x + inwards * 0.4 * pod.width
}

/** Between the result and the nearer wall, so as to pass neither through a site nor over the cross of a cut link. */
function routeUpMiddle({ width, result, rows }: PlatformMap, end: Point): Point[] {
  const x = width / 2 + (end.x > width / 2 ? 1 : -1) * (result.width / 2 + 6)
  return [{ x, y: rows.requests }, { x, y: rows.messages }, { ...end, y: rows.messages }, end]
}

/** Where a request passes between the two lanes: along the wall that faces the middle column. */
function passageXOf(map: PlatformMap, site: string): number {
  const { left, right } = map.lanes[site]
  return inwardsOf(map, site) > 0 ? right - CUSTOMER_CLEARANCE / 2 : left + CUSTOMER_CLEARANCE / 2
}
