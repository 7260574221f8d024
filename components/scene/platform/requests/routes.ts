/** The lines that requests, writes and reports follow, from the edge of one shape to the edge of another. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { linkName } from '../../../../core/drawing/link-name.ts'
import { boxAround, centreOf, type Box, type Point } from '../../kit/layout.ts'
import { shorten } from '../../lanes/routes.ts'
import { isBlocked } from '../../topology/labels.ts'
import { isSiteLost } from '../contents.ts'
import type { RequestLayout } from './layout.ts'
import { voterCellsOf } from './voters.ts'

/** From the middle of a cut link to the edge of its cross. */
export const CROSS_RADIUS = 27
/** Of the address's pill, in text sizes. */
const ADDRESS_SIZE = { width: 2.4, height: 1.65 }

/** From the faces to the site's address, then from there to its Service. One line if there is no address. */
export function entryRoutes({ places, grid }: RequestLayout, site: string, hasAddress: boolean): Point[][] {
  const { customers, address, service } = places[site]
  const end = nearestIn(service, address)
  if (!hasAddress) return [[customers, address, end]]
  const pill = boxAround(address, ADDRESS_SIZE.width * grid.textSize, ADDRESS_SIZE.height * grid.textSize)
  return [
    [customers, nearestIn(pill, customers)],
    [nearestIn(pill, end), end],
  ]
}

/** From the Service of one site to a site's pods, whether or not their link is cut. */
export function podRoute({ places, grid }: RequestLayout, entry: string, site: string): Point[] {
  const [{ service }, { pods }] = [places[entry], places[site]]
  const corner = { x: centreOf(service).x, y: centreOf(pods).y }
  const end = nearestIn(pods, corner)
  if (!grid.hasMachines && places[site].inwards !== 0) {
    const bend = nearestIn(places[site].service, { ...end, y: centreOf(service).y })
    return entry === site ? [bend, end] : [nearestIn(service, bend), bend, end]
  }
  return corner.y === centreOf(service).y ? [nearestIn(service, end), end] : [nearestIn(service, corner), corner, end]
}

/** From a site's pods or database to another database, whether or not their link is cut. Empty on the third site. */
export function writeRoute(layout: RequestLayout, sender: 'pod' | 'database', from: string, to: string): Point[] {
  const { inwards, workers, databases } = layout.places[to]
  const end = nearestIn(databases, centreOf(workers))
  if (from === to) return inwards === 0 ? [] : [nearestIn(workers, end), end]
  const { middle } = layout.links[linkName({ from, to })]
  return [...wayToLink(layout, from, sender, middle), ...wayToLink(layout, to, 'database', middle).toReversed()]
}

function wayToLink({ places, grid }: RequestLayout, site: string, sender: 'pod' | 'database', link: Point): Point[] {
  const { inwards, workers, pods, databases, writeLane } = places[site]
  if (inwards === 0) return [nearestIn(databases, link)]
  const [bend, turn] = writeLane
  const exit = { ...turn, y: link.y }
  const underRequests = { ...turn, y: grid.rows.pods + 0.85 * grid.podRadius }
  if (sender === 'pod') return [nearestIn(grid.hasMachines ? workers : pods, underRequests), underRequests, exit]
  const database = { x: centreOf(workers).x, y: centreOf(databases).y }
  return [shorten([bend, database], 0.6 * databases.height)[1], bend, turn, exit]
}

/** Straight from a side's workers to the third site's nearest control plane. */
export function reportRoute(view: PlatformView, layout: RequestLayout, from: string, to: string): Point[] {
  const { workers, inwards } = layout.places[from]
  const start = nearestIn(workers, { x: layout.width / 2, y: layout.grid.rows.status })
  const xs = voterCellsOf(view, layout, to).map(cell => nearestIn(cell, start).x)
  return [start, { ...start, x: inwards > 0 ? Math.min(...xs) : Math.max(...xs) }]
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
  if (from === to || (!isCut && !isSiteLost(view, to))) return route
  const { middle, points } = layout.links[linkName({ from, to })]
  const end = isCut ? middle : points.at(-1)!
  const before = route.filter(({ x }) => (end.x - x) * (end.x - route[0].x) > 0)
  return shorten([...before, end], isCut ? CROSS_RADIUS : 0)
}

const nearestIn = ({ x, y, width, height }: Box, point: Point): Point => ({
  x: Math.max(x, Math.min(x + width, point.x)),
  y: Math.max(y, Math.min(y + height, point.y)),
})
