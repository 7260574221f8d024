/** Places Kafka on the map: controllers upstairs and brokers downstairs. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { boxAround, centreOf, grid, inset, splitLeft, type Box } from '../kit/layout.ts'
import { CORRIDOR_WIDTH, isMiddleSite, withoutCorridor } from '../lanes/map-routes.ts'
import { peerLayout } from '../lanes/peer-layout.ts'
import { isMap, MAP_ROOM, mapLayout } from '../map/layout.ts'
import { brokerHeight, hasLongName, type BrokerStyle } from './machine-layout.ts'

const FLOOR_WIDTH = MAP_ROOM.sideWidth - CORRIDOR_WIDTH
const CONTROLLER = { size: 68, gap: 8, rowHeight: 96 }
const MIN_CAPTION_WIDTH = 136
const ISR_LABEL_HEIGHT = 44
const PEER_LANE_RISE = 32
const PRODUCER_HEIGHT = 60
/** Takes the faces and their requests out of the ISR's outline. */
const REQUEST_DROP = 18

export function placeOnMap(view: KafkaView, siteNames: readonly string[], { hasLogLabels }: { hasLogLabels: boolean }) {
  const brokersIn = (site: string) => view.brokers.filter(broker => broker.site === site)
  const controllersIn = (site: string) => view.controllers.filter(controller => controller.site === site)
  const most = (countOf: (site: string) => number) => Math.max(...siteNames.map(countOf))
  const middleSites = siteNames.slice(2)
  const arePeers = middleSites.some(site => brokersIn(site).length > 0)
  const needsWideMiddle = arePeers && (hasLogLabels || middleSites.length > 1 || view.brokers.some(hasLongName))
  const brokerStyle: BrokerStyle = arePeers || view.brokers.some(hasLongName) ? 'stacked' : 'row'
  const rowHeight = brokerHeight(view, { brokerStyle, hasLogLabels })
  const step = view.controllers.some(hasLongName) ? FLOOR_WIDTH : CONTROLLER.size + CONTROLLER.gap
  const columns = Math.floor((middleSites.length > 0 ? FLOOR_WIDTH : MAP_ROOM.sideWidth) / step)
  const rowWidthOf = (site: string) => step * Math.min(columns, controllersIn(site).length)
  const producersHeight = PRODUCER_HEIGHT * view.clients.filter(({ kind }) => kind === 'producer').length
  // Between peers, the ISR's label is under the brokers, so they take its room above the lane.
  const laneRise = arePeers ? PEER_LANE_RISE : 0
  const room = {
    middleWidth: Math.max(needsWideMiddle ? FLOOR_WIDTH : 0, ...middleSites.map(rowWidthOf)),
    upperHeight:
      CONTROLLER.rowHeight * most(site => Math.ceil(controllersIn(site).length / columns)) + ISR_LABEL_HEIGHT,
    lowerHeight: rowHeight * most(site => brokersIn(site).length) - laneRise,
    stripHeight: Math.max(36 * view.partitions.length, producersHeight),
  }
  const map = arePeers ? peerLayout(siteNames, room, -laneRise) : mapLayout(siteNames, room)

  const boxes: Record<string, Box> = {}
  const captions: Record<string, Box> = {}
  for (const site of siteNames) {
    const [brokers, controllers, { above, below }] = [brokersIn(site), controllersIn(site), map.lanes[site]]
    const floor = isMap(map) ? withoutCorridor(map, site) : above
    const row =
      isMap(map) && isMiddleSite(map, site)
        ? { x: centreOf(floor).x - rowWidthOf(site) / 2, y: map.rows.voters, width: 0, height: 0 }
        : { ...inset(floor, -6), y: floor.y + CONTROLLER.rowHeight / 2 + 10 }
    for (const [i, { name }] of controllers.entries()) {
      const centre = {
        x: row.x + ((i % columns) + 0.5) * step,
        y: row.y + Math.floor(i / columns) * CONTROLLER.rowHeight,
      }
      boxes[name] = boxAround(centre, step - CONTROLLER.gap, CONTROLLER.size)
    }
    const [, caption] = splitLeft(row, controllers.length * step + 2 * CONTROLLER.gap)
    if (controllers.length > 0 && caption.width >= MIN_CAPTION_WIDTH) captions[site] = caption
    const rows = grid({ ...inset(below, -2), y: below.y + 4, height: brokers.length * rowHeight }, brokers.length, 1)
    brokers.forEach(({ name }, i) => (boxes[name] = rows[i]))
  }
  const [command, producers] = splitLeft(map.footer, map.width - map.sites[siteNames[0]].width)
  return {
    ...map,
    ...(isMap(map) && { rows: { ...map.rows, requests: map.rows.requests + REQUEST_DROP } }),
    command: { ...command, width: command.width - 24 },
    producers,
    boxes,
    captions,
    brokerStyle,
    logWidth: arePeers && !needsWideMiddle ? inset(map.lanes[middleSites[0]].below, 6).width : undefined,
  }
}
