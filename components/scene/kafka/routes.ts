/** The way of each Kafka message. Between sites, records go from card to card; votes follow the sites' lanes. */
import { linkName } from '../../../core/drawing/link-name.ts'
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, lengthOf, type Point } from '../kit/layout.ts'
import { endBeside, isMiddleSite, routeOnMap, withoutCorridor, type MapEndpoint } from '../lanes/map-routes.ts'
import { entryOf, OBSTACLE_DISTANCE, routeBetween, shorten, type Network } from '../lanes/routes.ts'
import { isMap, MAP_ROOM, type MapLayout } from '../map/layout.ts'
import { isBlocked, isSaturated, linkBetween } from '../topology/labels.ts'
import type { KafkaLayout } from './layout.ts'
import { controllerCentre, placeLogs, recordWidth } from './machine-layout.ts'
import { columnsOfLog, type RecordColumn } from './records.ts'

export interface KafkaDrawing extends Network {
  readonly layout: KafkaLayout
  readonly cluster: KafkaView
  readonly columns: Readonly<Record<string, readonly RecordColumn[]>>
  readonly detail: boolean
}

export const SHOP_RADIUS = 28
/** Half the width of a vote, the widest message. */
const CLEARANCE = 58
const PARCEL_RADIUS = 22
/** From a card's corner to an arrow that meets the card near it. */
const CORNER_DISTANCE = 40
/** An arrow stops short of a card's frame. */
const FRAME_GAP = 7

export const machineOf = ({ cluster }: KafkaDrawing, name: string) =>
  [...cluster.brokers, ...cluster.controllers].find(machine => machine.name === name)

export function holdsBack({ links }: KafkaDrawing, from: string, to: string): boolean {
  const link = linkBetween(links, from, to)
  return link !== undefined && (isSaturated(link) || isBlocked(links, from, to))
}

export function routeOf(drawing: KafkaDrawing, from: string, to: string, record?: number): Point[] {
  const { layout, cluster } = drawing
  const [sender, receiver] = [from, to].map(name => cluster.brokers.find(broker => broker.name === name))
  if (sender && receiver) {
    if (sender.site !== receiver.site) return replicationRoute(drawing, sender.site, receiver.site)
    return [sender, receiver].map(broker => logEndpoint(drawing, broker, record))
  }
  const broker = sender ?? receiver
  const client = cluster.clients.find(({ name }) => name === from || name === to)
  if (broker && client && (client.kind === 'producer' || !(client.site in layout.lanes))) {
    // In portrait, the way ends beside an icon. Elsewhere, a record that went all the way could cover a text.
    const clearance = layout.mode === 'portrait' ? 0 : PARCEL_RADIUS
    const route = trim(orderPath(drawing, client.site, broker), PARCEL_RADIUS / 2, clearance)
    return receiver ? route : route.toReversed()
  }
  const [start, end] = [laneEndpoint(drawing, from, to), laneEndpoint(drawing, to, from)]
  return isMap(layout) ? routeOnMap({ ...drawing, layout }, start, end) : routeBetween(drawing, start, end)
}

/** From one site's card to another's, over their link. It ends at the sign of a saturated or cut link. */
export function copyPath(drawing: KafkaDrawing, from: string, to: string): Point[] {
  const { cards, links, mode } = drawing.layout
  const { middle } = links[linkName({ from, to })]
  /** The card's edge, then the point that is in line with the link. */
  function exitOf(site: string): Point[] {
    const card = cards[site]
    if (mode === 'portrait')
      return [card.x + card.width + FRAME_GAP, middle.x].map(x => ({ x, y: card.y + CORNER_DISTANCE }))
    if (middle.y < card.y) return [card.y - FRAME_GAP, middle.y].map(y => ({ x: centreOf(card).x, y }))
    // The orders come in at the middle of this edge.
    const x = middle.x < card.x ? card.x + CORNER_DISTANCE : card.x + card.width - CORNER_DISTANCE
    return [card.y + card.height + FRAME_GAP, middle.y].map(y => ({ x, y }))
  }
  if (holdsBack(drawing, from, to)) return shorten([...exitOf(from), middle], OBSTACLE_DISTANCE)
  return [...exitOf(from), ...exitOf(to).toReversed()]
}

/** The part of `copyPath` on which a message covers neither card. */
export function replicationRoute(drawing: KafkaDrawing, from: string, to: string): Point[] {
  const path = copyPath(drawing, from, to)
  return path.slice(1, holdsBack(drawing, from, to) ? undefined : -1)
}

/** From a site's clients to a broker's card. It ends halfway if they are cut off from the broker. */
export function orderPath({ layout, links }: KafkaDrawing, clientSite: string, broker: BrokerView): Point[] {
  const start = layout.shops[clientSite] ?? layout.outside
  const path = trim([start, ...approachOf(layout, start, broker)], SHOP_RADIUS + 4, 0)
  return isBlocked(links, clientSite, broker.site) ? shorten(path, lengthOf(path) / 2) : path
}

/** To the bottom of the card from the row under it, or else to its side, level with the broker. */
function approachOf(layout: KafkaLayout, start: Point, { name, site }: BrokerView): Point[] {
  const [card, box] = [layout.cards[site], layout.boxes[name]]
  if (start.y === layout.orderY && layout.mode !== 'portrait') {
    const isUnder = start.x > card.x && start.x < card.x + card.width
    const x = isUnder ? start.x : centreOf(card).x
    return [start.y, card.y + card.height + FRAME_GAP].map(y => ({ x, y }))
  }
  const y = box.y + placeLogs(box, layout).headingY
  const [edge, outwards] = start.x < card.x ? [card.x, -1] : [card.x + card.width, 1]
  const turnX = layout.mode === 'portrait' ? start.x : edge + outwards * CORNER_DISTANCE
  return [
    { x: turnX, y: start.y },
    { x: turnX, y },
    { x: edge + outwards * FRAME_GAP, y },
  ]
}

const trim = (route: readonly Point[], atStart: number, atEnd: number) =>
  shorten(shorten(route.toReversed(), atStart).toReversed(), atEnd)

const siteOf = (drawing: KafkaDrawing, name: string) =>
  (machineOf(drawing, name) ?? drawing.cluster.clients.find(client => client.name === name)!).site

/** A consumer or a mirror that runs on a site is not drawn: it is at the end of the site's lane. */
function laneEndpoint(drawing: KafkaDrawing, name: string, peer: string): MapEndpoint {
  const { layout } = drawing
  const machine = machineOf(drawing, name)
  const [site, peerSite] = [siteOf(drawing, name), siteOf(drawing, peer)]
  const isBroker = machine && 'replicas' in machine
  if (isMap(layout) && (isMiddleSite(layout, site) || (machine && !isBroker && isMiddleSite(layout, peerSite))))
    return upstairsEnd(layout, site, peerSite)
  const entry = entryOf(layout, site)
  if (!machine) return entry
  return { ...entry, x: isBroker ? centreOf(layout.cards[site]).x : controllerCentre(layout.boxes[name]).x }
}

/** Beside a site's upper floor. A narrow middle site has no text next to its walls, so messages go into it. */
function upstairsEnd(layout: MapLayout, site: string, peerSite: string): MapEndpoint {
  const floor = withoutCorridor(layout, site)
  const distance = floor.width / 2 + (floor.width > MAP_ROOM.middleWidth ? CLEARANCE : 11)
  return endBeside(layout, { site, x: centreOf(floor).x, y: layout.rows.voters }, peerSite, distance)
}

/** The place of a record in a broker's log, or the next free one. Beside the log if a text is in the way. */
function logEndpoint({ layout, columns }: KafkaDrawing, broker: BrokerView, record?: number): Point {
  const box = layout.boxes[broker.name]
  const log = placeLogs(box, layout)
  const [x, y] = [box.x + log.x, box.y + log.y]
  if (layout.hasCopyMargin) return { x: x + log.width + PARCEL_RADIUS, y }
  const records = broker.replicas.flatMap(replica => columnsOfLog(columns[replica.partition], broker, replica))
  const index = records.findIndex(({ number }) => number === record)
  const width = recordWidth(log.width, records.length)
  const nextFree = Math.min(log.width - PARCEL_RADIUS, records.length * width + PARCEL_RADIUS)
  return { x: x + (index < 0 ? nextFree : (index + 0.5) * width), y }
}
