/** The lines that requests and writes follow. They keep clear of labels, and end at a cut. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { linkName } from '../../../../core/drawing/link-name.ts'
import { pointAlong, type Point } from '../../kit/layout.ts'
import { customerRoute, isMap, type MapLayout } from '../../map/layout.ts'
import { isBlocked } from '../../topology/labels.ts'
import { isSiteLost } from '../contents.ts'
import { UPRIGHT, type RequestLayout } from './layout.ts'
import type { Parts } from './parts.ts'

/** From the edge of a shape to the centre of a request. */
const CLEARANCE = 16
/** From the centre of a pod, so as to clear its highlight too. */
const HIGHLIGHT_CLEARANCE = 82
const ADDRESS_CLEARANCE = 56
const UPRIGHT_ADDRESS_CLEARANCE = 40
const CROSS_CLEARANCE = 46
/** On a phone, writes cross between A and B above the requests. */
const WRITE_LANE_OFFSET = 30

const involvesThirdSite = ({ sites }: PlatformView, ...ends: string[]) => ends.includes(sites[2]?.name)
/** 1 towards the right, -1 towards the left. */
const directionOf = ({ sites }: RequestLayout, from: string, to: string) => Math.sign(sites[to].x - sites[from].x)

/** From the faces to the site's address, or else to its Service. On a phone, a lost site stops it at its wall. */
export function entryRoute(view: PlatformView, layout: RequestLayout, parts: Parts, site: string): Point[] {
  const { service, address } = layout.places[site]
  const hasAddress = parts.addressSites.includes(site)
  const foot = { ...service, y: service.y + layout.serviceSize.height / 2 + CLEARANCE }
  if (isMap(layout)) {
    const route = customerRoute(layout, foot)
    return hasAddress ? trim([route[0], address], 0, ADDRESS_CLEARANCE) : route
  }
  const { x, y } = UPRIGHT.customers
  const lane = [service.x < layout.width / 2 ? x : layout.width - x, service.x].map(x => ({ x, y }))
  if (hasAddress) return [...lane, { ...address, y: address.y + UPRIGHT_ADDRESS_CLEARANCE }]
  return [...lane, isSiteLost(view, site) ? { ...service, y: UPRIGHT.site.height } : foot]
}

/** From the Service of one site to a site's pod, whether or not their link is cut. */
export function podRoute(view: PlatformView, layout: RequestLayout, entry: string, site: string): Point[] {
  const { places, serviceSize, radius } = layout
  const [{ service, turnX }, { pod }] = [places[entry], places[site]]
  const [sideGap, topGap] = [serviceSize.width / 2 + CLEARANCE, serviceSize.height / 2 + CLEARANCE]
  if (!isMap(layout)) {
    if (entry === site) return trim([service, pod], topGap, radius)
    const corner = { x: involvesThirdSite(view, site) ? turnX : places[site].turnX, y: service.y }
    return trim([service, corner, pod], sideGap, radius)
  }
  if (entry === site) return trim([service, pod], sideGap, radius + CLEARANCE)
  const corners = involvesThirdSite(view, site)
    ? [{ ...service, y: pod.y }, ...aroundVoters(layout, entry, site)]
    : onMessageLane(layout, service, places[site].service)
  return trim([service, ...corners, pod], topGap, radius + CLEARANCE)
}

/** From a site's pod or database to another database, whether or not their link is cut. */
export function writeRoute(
  view: PlatformView,
  layout: RequestLayout,
  sender: 'pod' | 'database',
  from: string,
  to: string,
): Point[] {
  const { places, radius } = layout
  const [start, end] = [places[from][sender], places[to].database]
  // The third site has one place for its pod and its database.
  if (start.x === end.x && start.y === end.y) return []
  if (!isMap(layout)) {
    const turnOf = (site: string) => ({ x: places[site].turnX, y: places[site].service.y - WRITE_LANE_OFFSET })
    const turnsToThird = start.x === places[from].turnX ? [] : [from]
    const turns = involvesThirdSite(view, from, to) ? turnsToThird : [from, to]
    return trim([start, ...(from === to ? [] : turns.map(turnOf)), end], radius, radius + CLEARANCE)
  }
  const endGap = involvesThirdSite(view, to) ? radius + CLEARANCE : HIGHLIGHT_CLEARANCE
  const through = (...corners: Point[]) =>
    trim([start, ...corners, end], (start.x === end.x ? 1 : 1.5) * radius, endGap)
  const [near, far] = [from, to].map(site => ({ x: places[site].turnX, y: layout.rows.voters }))
  if (involvesThirdSite(view, from)) return through(...aroundVoters(layout, to, from).toReversed())
  if (involvesThirdSite(view, to))
    return through(
      ...(sender === 'pod' ? [...onMessageLane(layout, start, near), near] : []),
      ...aroundVoters(layout, from, to),
    )
  if (sender === 'database') return through(near, ...onMessageLane(layout, near, far), far)
  return from === to ? through() : through(...onMessageLane(layout, start, end))
}

const onMessageLane = ({ rows }: MapLayout, ...points: Point[]) => points.map(({ x }) => ({ x, y: rows.messages }))

/** The third site's voters stand between A and its pods, so A's messages pass under them. */
function aroundVoters(layout: RequestLayout, side: string, third: string): Point[] {
  const { pod, turnX } = layout.places[third]
  if (layout.subject === 'database' || directionOf(layout, side, third) < 0) return []
  const corner = { x: turnX - CLEARANCE, y: layout.sites[third].height }
  return [{ ...pod, x: corner.x }, corner, { ...pod, y: corner.y }]
}

/** The rest of the way to the pod that a Service still aims at. None unless the link between A and B is cut. */
export function routesBeyondCut(view: PlatformView, layout: RequestLayout, from: string, to: string): Point[][] {
  if (!isBlocked(view.links, from, to) || involvesThirdSite(view, to)) return []
  const farEnd = layout.links[linkName({ from, to })].points.at(-1)!
  return [[farEnd, ...podRoute(view, layout, from, to).slice(1).slice(-2)]]
}

/** The part of a route that comes before the cross of a cut link, or the wall of a lost site. */
export function untilBlocked(
  route: Point[],
  view: PlatformView,
  layout: RequestLayout,
  from: string,
  to: string,
): Point[] {
  const isCut = isBlocked(view.links, from, to)
  if (!isCut && !isSiteLost(view, to)) return route
  const direction = directionOf(layout, from, to)
  const box = layout.sites[to]
  const wallX = direction > 0 ? box.x : box.x + box.width
  const x = isCut ? layout.links[linkName({ from, to })].middle.x - direction * CROSS_CLEARANCE : wallX
  const i = route.findIndex(point => direction * (point.x - x) >= 0)
  if (i < 0) return route
  if (i === 0)
    return [
      { ...route[0], x: x - direction },
      { ...route[0], x },
    ]
  const [before, after] = [route[i - 1], route[i]]
  return [...route.slice(0, i), pointAlong([before, after], (x - before.x) / (after.x - before.x))]
}

/** Shortens a line at both ends, which keep their directions. */
function trim(points: readonly Point[], startGap: number, endGap: number): Point[] {
  const moved = (end: Point, next: Point, gap: number) =>
    pointAlong([end, next], Math.min(0.9, gap / Math.hypot(next.x - end.x, next.y - end.y)))
  return [moved(points[0], points[1], startGap), ...points.slice(1, -1), moved(points.at(-1)!, points.at(-2)!, endGap)]
}
