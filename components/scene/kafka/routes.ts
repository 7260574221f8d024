/** The way of each Kafka message: along an order's arrow, over the link between two sites, or from log to log. */
import { linkName } from '../../../core/drawing/link-name.ts'
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, type Point } from '../kit/layout.ts'
import { stopAtObstacle, trim } from '../lanes/routes.ts'
import { areLinked, isBlocked, isSaturated, linkBetween } from '../topology/labels.ts'
import { machinesOf } from './labels.ts'
import type { KafkaLayout } from './layout.ts'
import { GUTTER_WIDTH, ICON_X, placeLogs } from './machine-layout.ts'
import { SHOP_RADIUS } from './shop-layout.ts'

export interface KafkaDrawing {
  readonly layout: KafkaLayout
  readonly cluster: KafkaView
  readonly lostSites: readonly string[]
  readonly detail: boolean
}

const PARCEL_RADIUS = 22
/** From a site's wall to a message that ends just inside or outside it. */
const WALL_MARGIN = 16
/** From the middle of a vote, the widest message, to a controller beside it. */
const VOTE_CLEARANCE = 60
/** From the tip of an arrow to the middle of the frame's line, or of a cross. */
const TIP_GAP = { frame: 7, cross: 28 }
/** Above the A–B link, for the orders that do not take it. */
const OFF_LINK_RISE = 18

export const machineOf = ({ cluster }: KafkaDrawing, name: string) => machinesOf(cluster).find(m => m.name === name)

export const siteOf = (drawing: KafkaDrawing, name: string) =>
  (machineOf(drawing, name) ?? drawing.cluster.clients.find(client => client.name === name)!).site

export function holdsBack({ cluster: { links } }: KafkaDrawing, from: string, to: string): boolean {
  const link = linkBetween(links, from, to)
  return link !== undefined && (isSaturated(link) || !areLinked(links, from, to))
}

/** Empty for a message that has no way in the drawing, such as a read by a consumer on its broker's site. */
export function routeOf(drawing: KafkaDrawing, from: string, to: string): Point[] {
  const { layout, cluster } = drawing
  const [sender, receiver] = [from, to].map(name => cluster.brokers.find(broker => broker.name === name))
  if (sender && sender.site === receiver?.site) return [sender, receiver].map(end => logEndOf(drawing, end))
  if (sender && receiver) return copyRoute(drawing, sender, receiver)
  const client = cluster.clients.find(({ name }) => name === from || name === to)
  if (client && client.site in layout.shops && (client.kind === 'producer' || !(client.site in layout.sites))) {
    // A record that went all the way could cover a text.
    const route = trim(orderPath(drawing, client.site, (sender ?? receiver)!).points, PARCEL_RADIUS, PARCEL_RADIUS)
    return receiver ? route : route.toReversed()
  }
  return linkRoute(drawing, siteOf(drawing, from), siteOf(drawing, to))
}

/** Between two walls, or as far as a cut. */
export function linkRoute({ layout, cluster: { links } }: KafkaDrawing, from: string, to: string): Point[] {
  const link = layout.links[linkName({ from, to })]
  if (!link) return []
  return isBlocked(links, from, to) ? stopAtObstacle([], link) : trim(link.points, WALL_MARGIN, WALL_MARGIN)
}

/**
 * Into the follower's site, or as far as the sign of a link that holds the copies back. Between neighbours, whose link
 * is at the height of the controllers, it stays at that of the brokers.
 */
export function copyRoute(drawing: KafkaDrawing, leader: BrokerView, follower: BrokerView): Point[] {
  const { layout } = drawing
  const link = layout.links[linkName({ from: leader.site, to: follower.site })]
  const box = layout.boxes[leader.name]
  const brokerY = box.y + placeLogs(box, layout).headingY
  const level = ({ x, y }: Point) => ({ x, y: y === layout.controllerY ? brokerY : y })
  const points = link.points.map(level)
  if (holdsBack(drawing, leader.site, follower.site))
    return stopAtObstacle([], { ...link, points, middle: level(link.middle) })
  const end = points.at(-1)!
  return [...points, { ...end, x: end.x + Math.sign(end.x - points[0].x) * WALL_MARGIN }]
}

/** A vote is wider than the gap between two neighbours, so it travels in the place of their controllers' caption. */
export function voteRoute(drawing: KafkaDrawing, from: string, to: string): Point[] {
  const { layout, cluster } = drawing
  const [fromSite, toSite] = [siteOf(drawing, from), siteOf(drawing, to)]
  const route = linkRoute(drawing, fromSite, toSite)
  if (route.some(({ y }) => y !== layout.controllerY)) return route
  const [left, right] = layout.order.filter(site => site === fromSite || site === toSite)
  const boxesOn = (site: string) => cluster.controllers.filter(c => c.site === site).map(c => layout.boxes[c.name])
  const start = Math.max(...boxesOn(left).map(({ x, width }) => x + width)) + VOTE_CLEARANCE
  const end = right ? boxesOn(right)[0].x - VOTE_CLEARANCE : start + VOTE_CLEARANCE
  const isRightwards = layout.boxes[from].x < layout.boxes[to].x
  const [first, last] = (isRightwards ? [start, end] : [end, start]).map(x => ({ x, y: layout.controllerY }))
  return [first, isBlocked(cluster.links, fromSite, toSite) ? first : last]
}

/** From a site's pod along its row, then up to a broker. A cut stops it, at a `cross` unless its link has one there. */
export function orderPath(drawing: KafkaDrawing, site: string, broker: BrokerView): { points: Point[]; cross?: Point } {
  const { layout, cluster } = drawing
  const shop = layout.shops[site]
  const tip = tipOf(drawing, site, broker)
  const link = layout.links[linkName({ from: site, to: broker.site })]
  const isOnLink = link?.middle.y === shop.y
  const isBesideLink = !isOnLink && layout.areEqual && shop.isOnSite && site !== broker.site
  const y = shop.y - (isBesideLink ? OFF_LINK_RISE : 0)
  const start = { x: shop.x, y }
  if (areLinked(cluster.links, site, broker.site))
    return { points: trim([start, { x: tip.x, y }, tip], SHOP_RADIUS, 0) }
  const cross = isOnLink ? link.middle : { x: (shop.x + tip.x) / 2, y }
  return { points: trim([start, cross], SHOP_RADIUS, TIP_GAP.cross), cross: isOnLink ? undefined : cross }
}

/** Under the broker's icon, or straight above a pod of its site. An upper broker is reached through the gutter. */
function tipOf({ layout, cluster }: KafkaDrawing, site: string, broker: BrokerView): Point {
  const [box, shop] = [layout.boxes[broker.name], layout.shops[site]]
  const gutterX = box.x + box.width - GUTTER_WIDTH / 2
  if (cluster.brokers.find(other => other.site === broker.site) !== broker)
    return { x: gutterX, y: box.y + box.height + TIP_GAP.frame }
  const isFramed = cluster.partitions.length === 1 && cluster.partitions[0].awaitedIsr.includes(broker.name)
  const y = isFramed ? layout.band.bottom + TIP_GAP.frame : box.y + box.height
  if (shop.isOnSite && site === broker.site) return { x: shop.x, y }
  // Going on to the icon of a middle site would pass the sign of the A–B link.
  const isMiddle = layout.order.slice(1, -1).includes(broker.site)
  return { x: isMiddle && shop.x > centreOf(box).x + 1 ? gutterX : box.x + ICON_X, y }
}

/** Level with a broker's first log, at its end or in the gutter. */
function logEndOf({ layout }: KafkaDrawing, { name }: BrokerView): Point {
  const box = layout.boxes[name]
  return { x: box.x + box.width - GUTTER_WIDTH / 2, y: box.y + placeLogs(box, layout).y }
}
