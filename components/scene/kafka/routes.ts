/** The way of each Kafka message, between logs, controllers and clients. */
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, type Point } from '../kit/layout.ts'
import {
  endBeside,
  isMiddleSite,
  routeFromCustomers,
  routeOnMap,
  withoutCorridor,
  type MapEndpoint,
} from '../lanes/map-routes.ts'
import { entryOf, routeBetween, routeToObstacle, shorten, type Network } from '../lanes/routes.ts'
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

/** Half the width of a vote, the widest message. */
const CLEARANCE = 58
const PARCEL_RADIUS = 22
/** From the end of a lane, to keep a client's pod inside its site. */
const CLIENT_INSET = 22

export const machineOf = ({ cluster }: KafkaDrawing, name: string) =>
  [...cluster.brokers, ...cluster.controllers].find(machine => machine.name === name)

export function holdsBack({ links }: KafkaDrawing, from: string, to: string): boolean {
  const link = linkBetween(links, from, to)
  return link !== undefined && (isSaturated(link) || isBlocked(links, from, to))
}

/** A record stays on its sender's side of a saturated link until it has arrived. */
export function routeOf(drawing: KafkaDrawing, from: string, to: string, record?: number): Point[] {
  const { layout } = drawing
  const [start, end] = [endpointOf(drawing, from, to, record), endpointOf(drawing, to, from, record)]
  const [fromSite, toSite] = [siteOf(drawing, from), siteOf(drawing, to)]
  if (!isMap(layout) || (fromSite in layout.lanes && toSite in layout.lanes))
    return join(drawing, start, end, !!record && holdsBack(drawing, start.site, end.site))
  if (fromSite in layout.lanes) return routeFromCustomers(layout, start).toReversed()
  const route = routeFromCustomers(layout, end)
  if (isBlocked(drawing.links, fromSite, toSite))
    return shorten([{ ...route[0], x: layout.width / 2 }, route[0]], PARCEL_RADIUS)
  return drawing.lostSites.includes(toSite) ? route.slice(0, 2) : route
}

/** From one site to another, without entering a log. It ends at the sign of a saturated or cut link. */
export function replicationRoute(drawing: KafkaDrawing, leader: BrokerView, follower: BrokerView): Point[] {
  const { layout } = drawing
  const [start, end] = [leader, follower].map(({ site }) => {
    const { left, right, y } = layout.lanes[site]
    return { site, x: (left + right) / 2, y }
  })
  return join(drawing, start, end, holdsBack(drawing, leader.site, follower.site))
}

/** Where the clients that run on a site are. */
export function clientPlace(layout: KafkaLayout, site: string): MapEndpoint {
  const entry = entryOf(layout, site)
  if (isMap(layout)) return { ...entry, y: layout.rows.requests }
  return { ...entry, x: entry.x + Math.sign(centreOf(layout.sites[site]).x - entry.x) * CLIENT_INSET }
}

function join(drawing: KafkaDrawing, start: MapEndpoint, end: MapEndpoint, isHeldBack: boolean): Point[] {
  const { layout } = drawing
  if (isMap(layout)) return routeOnMap({ ...drawing, layout }, start, end, isHeldBack)
  return isHeldBack ? routeToObstacle(layout, start, end.site) : routeBetween(drawing, start, end)
}

const siteOf = (drawing: KafkaDrawing, name: string) =>
  (machineOf(drawing, name) ?? drawing.cluster.clients.find(client => client.name === name)!).site

/** A client outside the sites comes straight into the site of its peer. */
function endpointOf(drawing: KafkaDrawing, name: string, peer: string, record?: number): MapEndpoint {
  const { layout, lostSites } = drawing
  const machine = machineOf(drawing, name)
  const [site, peerSite = site] = [name, peer].map(each => siteOf(drawing, each)).filter(each => each in layout.lanes)
  const isBroker = machine && 'replicas' in machine
  if (isMap(layout) && (isMiddleSite(layout, site) || (machine && !isBroker && isMiddleSite(layout, peerSite))))
    return upstairsEnd(layout, site, peerSite)
  if (!machine) return clientPlace(layout, site)
  const entry = entryOf(layout, site)
  if (!isBroker) return { ...entry, x: controllerCentre(layout.boxes[name]).x }
  return lostSites.includes(site) ? entry : logEndpoint(drawing, machine, record)
}

/** Beside a site's upper floor. A narrow middle site has no text next to its walls, so messages go into it. */
function upstairsEnd(layout: MapLayout, site: string, peerSite: string): MapEndpoint {
  const floor = withoutCorridor(layout, site)
  const distance = floor.width / 2 + (floor.width > MAP_ROOM.middleWidth ? CLEARANCE : 11)
  return endBeside(layout, { site, x: centreOf(floor).x, y: layout.rows.voters }, peerSite, distance)
}

/** The place of a record in a broker's log, or the next free one. Beside or above the log if a label is in the way. */
function logEndpoint({ layout, columns }: KafkaDrawing, broker: BrokerView, record?: number): MapEndpoint {
  const { name, site, replicas } = broker
  const box = layout.boxes[name]
  const log = placeLogs(box, layout)
  const [x, y] = [box.x + log.x, box.y + log.y]
  if (layout.logWidth) return { site, x: x + log.width - PARCEL_RADIUS, y: box.y + log.headingY }
  if (layout.brokerStyle !== 'row' || layout.hasLogLabels) return { site, x: x + log.width + PARCEL_RADIUS, y }
  const records = replicas.flatMap(replica => columnsOfLog(columns[replica.partition], broker, replica))
  const index = records.findIndex(({ number }) => number === record)
  const width = recordWidth(log.width, records.length)
  return {
    site,
    x: x + (index < 0 ? Math.min(log.width, records.length * width + PARCEL_RADIUS) : (index + 0.5) * width),
    y,
  }
}
