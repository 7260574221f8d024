/** The way of a message: along its site's lane, over the drawn link, and along the other site's lane. */
import { linkName } from '../../../core/drawing/link-name.ts'
import { lengthOf, pointAlong, type LinkPlace, type Point } from '../kit/layout.ts'
import { isBlocked, type AnyLink } from '../topology/labels.ts'
import type { LaneLayout } from './layout.ts'

/** Where a message starts or ends: on its site's lane, or straight above or below it. */
export interface Endpoint extends Point {
  readonly site: string
}

export interface Network {
  readonly layout: LaneLayout
  readonly links: readonly AnyLink[]
  readonly lostSites: readonly string[]
}

/** From the middle of a link to a message that touches its cross or its hourglass. */
export const OBSTACLE_DISTANCE = 46

export const entryOf = ({ lanes }: LaneLayout, site: string): Endpoint => ({
  site,
  x: lanes[site].entryX,
  y: lanes[site].y,
})

/** It stops at a cut, and at the wall of a lost site. */
export function routeBetween({ layout, links, lostSites }: Network, from: Endpoint, to: Endpoint): Point[] {
  const arrival = [onLane(layout, to.site, to), to]
  if (from.site === to.site) return from.x === to.x ? [from, to] : [from, onLane(layout, from.site, from), ...arrival]
  if (isBlocked(links, from.site, to.site)) return routeToObstacle(layout, from, to.site)
  const { points } = layout.links[linkName({ from: from.site, to: to.site })]
  const toWall = [...departure(layout, from, points[0]), ...points]
  return lostSites.includes(to.site) ? toWall : [...toWall, ...departure(layout, to, points.at(-1)!).toReversed()]
}

function routeToObstacle(layout: LaneLayout, from: Endpoint, toSite: string): Point[] {
  const link = layout.links[linkName({ from: from.site, to: toSite })]
  return stopAtObstacle(departure(layout, from, link.points[0]), link)
}

/** Continues `start` on a link, as far as the sign in its middle. */
export const stopAtObstacle = (start: readonly Point[], { points, middle }: LinkPlace): Point[] =>
  shorten([...start, ...points.slice(0, points.length / 2), middle], OBSTACLE_DISTANCE)

export function shorten(route: readonly Point[], distance: number): Point[] {
  const length = Math.max(1, lengthOf(route) - distance)
  const kept = route.filter((_, i) => lengthOf(route.slice(0, i + 1)) < length)
  return [...kept, pointAlong(route, length / lengthOf(route))]
}

/** Shortens a line at both ends. */
export const trim = (route: readonly Point[], startGap: number, endGap: number): Point[] =>
  shorten(shorten(route.toReversed(), startGap).toReversed(), endGap)

const onLane = ({ lanes }: LaneLayout, site: string, { x }: Point): Point => ({ x, y: lanes[site].y })

/** An end that is level with the link faces it, and needs no lane. */
const departure = (layout: LaneLayout, from: Endpoint, linkEnd: Point) =>
  from.y === linkEnd.y ? [from] : [from, onLane(layout, from.site, from), onLane(layout, from.site, linkEnd)]
