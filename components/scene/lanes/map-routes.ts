/** Routes on the map, where a middle site has no lane: its messages start and end beside its machines. */
import { linkName } from '../../../core/drawing/link-name.ts'
import type { Box, Point } from '../kit/layout.ts'
import type { MapLayout } from '../map/layout.ts'
import { LANE_HEIGHT } from './layout.ts'
import { routeBetween, type Endpoint, type Network } from './routes.ts'

export interface MapEndpoint extends Endpoint {
  /** It reaches its link straight up or down, without the site's lane. */
  readonly isBeside?: boolean
}

/** Of the upper floor of A and B, left free for the messages of a middle site. */
export const CORRIDOR_WIDTH = 104

export const isMiddleSite = ({ lanes, rows }: MapLayout, site: string) => lanes[site].y !== rows.messages
export const isLeftSite = ({ sites }: MapLayout, site: string) => sites[site].x === 0

export function withoutCorridor(layout: MapLayout, site: string): Box {
  const { above } = layout.lanes[site]
  if (isMiddleSite(layout, site) || Object.keys(layout.sites).length < 3) return above
  return { ...above, x: above.x + (isLeftSite(layout, site) ? 0 : CORRIDOR_WIDTH), width: above.width - CORRIDOR_WIDTH }
}

/** `distance` from `centre`, towards `peerSite`, or else towards the middle column. */
export function endBeside(layout: MapLayout, centre: Endpoint, peerSite: string, distance: number): MapEndpoint {
  const peerX = peerSite === centre.site ? layout.width / 2 : layout.sites[peerSite].x
  return { ...centre, x: centre.x + (peerX < centre.x ? -distance : distance), isBeside: true }
}

export function routeOnMap(
  network: Network & { readonly layout: MapLayout },
  from: MapEndpoint,
  to: MapEndpoint,
): Point[] {
  if (from.site === to.site) return from.isBeside && to.isBeside ? [from, to] : routeBetween(network, from, to)
  const name = linkName({ from: from.site, to: to.site })
  const link = network.layout.links[name]
  const start = joinLink(network.layout, from, link.points[0])
  const end = joinLink(network.layout, to, link.points.at(-1)!)
  const last = network.lostSites.includes(to.site) && !end.isUnder ? link.points.at(-1)! : end.linkEnd
  const points = [start.linkEnd, ...link.points.slice(1, -1), last]
  const layout = { ...network.layout, links: { [name]: { ...link, points } } }
  const route = routeBetween({ ...network, layout }, start.level, end.level)
  return [...(start.isUnder ? [] : [from]), ...route, ...(route.at(-1) === end.level && !end.isUnder ? [to] : [])]
}

/** Where an end is level with its link, and where the link then starts. Some links leave from under a middle site. */
function joinLink(layout: MapLayout, end: MapEndpoint, linkEnd: Point) {
  const isUnder = isMiddleSite(layout, end.site) && linkEnd.y !== layout.rows.voters
  const level = isUnder
    ? { ...end, x: linkEnd.x, y: linkEnd.y + LANE_HEIGHT / 2 }
    : { ...end, y: end.isBeside ? linkEnd.y : end.y }
  return { level, isUnder, linkEnd: end.isBeside ? level : linkEnd }
}
