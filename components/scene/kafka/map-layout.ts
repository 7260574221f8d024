/**
 * Places Kafka on the map. If only A and B have brokers, the producers stand between them, above their customers.
 * Otherwise the sites are of one size, and the producers stand on a row under the brokers.
 */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, inset, splitLeft } from '../kit/layout.ts'
import { LANE_HEIGHT } from '../lanes/layout.ts'
import { CORRIDOR_WIDTH, withoutCorridor } from '../lanes/map-routes.ts'
import { MAP_ROOM, mapLayout } from '../map/layout.ts'
import { brokerLookOf, placeLogs } from './machine-layout.ts'
import { producerSitesOf, sitePlacer } from './site-layout.ts'

type Placer = ReturnType<typeof sitePlacer>

/** One row of controllers needs less than the map's voters, and the brokers take what it leaves. */
const LOW_VOTERS = { upperHeight: 78, lowerHeight: 186 }
/** Three sites of one size, whose machines are all above the A–B link. */
const EQUAL_SITES = { sideWidth: 920 / 3, middleWidth: 920 / 3, upperHeight: 264, lowerHeight: 0 }
const CONTROLLERS_Y = 70
const CARD_GAP = 6
/** From the cards to the request lane, for an arrow from a pod that stands on it. */
const ORDER_ROW_GAP = 40
const PRODUCER_HEIGHT = 60
/** From the pod of the producers to the result, with the pod's name and the faces in between. */
const RESULT_DROP = 104

export function placeOnMap(
  view: KafkaView,
  siteNames: readonly string[],
  { detail, hasLogLabels }: Record<'detail' | 'hasLogLabels', boolean>,
) {
  const areEqual = view.brokers.some(({ site }) => siteNames.indexOf(site) > 1)
  const look = brokerLookOf(view, { isTight: areEqual, hasLogLabels })
  const placer = sitePlacer(view, look, { detail })
  const producerSites = producerSitesOf(view)
  const hasShopsOnSites = producerSites.some(site => siteNames.includes(site))
  const producerCount = view.clients.filter(({ kind }) => kind === 'producer').length
  const stripHeight = Math.max(36 * view.partitions.length, PRODUCER_HEIGHT * producerCount)
  const map = areEqual
    ? placeEqualSites(placer, siteNames, stripHeight)
    : placeTwoSides(placer, siteNames, { stripHeight, hasShopsOnSites })

  const { width, footer, sites, result } = map
  const firstBroker = map.boxes[view.brokers[0].name]
  const outside = { x: width / 2, y: areEqual ? map.orderY : firstBroker.y + placeLogs(firstBroker, look).headingY }
  const placeOf = (site: string) => (site in sites ? { x: centreOf(sites[site]).x, y: map.orderY } : outside)
  const [command, producers] = splitLeft(footer, width - MAP_ROOM.sideWidth - 40)
  return {
    ...map,
    ...look,
    command: { ...command, width: command.width - 24 },
    result: { ...result, y: outside.y + RESULT_DROP, height: 90 },
    producers,
    outside,
    shops: Object.fromEntries(producerSites.map(site => [site, placeOf(site)])),
    hasShopsOnSites,
  }
}

function placeTwoSides(
  placer: Placer,
  siteNames: readonly string[],
  { stripHeight, hasShopsOnSites }: { stripHeight: number; hasShopsOnSites: boolean },
) {
  const middleSites = siteNames.slice(2)
  const rowWidth = MAP_ROOM.sideWidth - (middleSites.length > 0 ? CORRIDOR_WIDTH : 0)
  const cardHeight = Math.max(...siteNames.map(placer.cardHeight))
  const room = {
    middleWidth: Math.max(0, ...middleSites.map(site => placer.rowWidthOf(site, rowWidth))),
    upperHeight: Math.max(...siteNames.map(site => placer.controllersHeight(site, rowWidth))) + 12,
    // Without a pod on it, the request lane is free for the cards.
    lowerHeight: cardHeight + (hasShopsOnSites ? ORDER_ROW_GAP : CARD_GAP - LANE_HEIGHT),
    stripHeight,
  }
  const map = mapLayout(siteNames, room, { ...LOW_VOTERS, voterY: CONTROLLERS_Y + placer.firstRowDrop })
  const machines = placer.place(siteNames, site => ({
    controllers: { ...withoutCorridor(map, site), y: CONTROLLERS_Y },
    brokers: { ...map.lanes[site].below, y: map.lanes[site].below.y + CARD_GAP },
  }))
  return { ...map, ...machines, orderY: map.rows.requests - 4 }
}

/** Each site has a lane, level with the links to its neighbours, so the map's own rows do not apply. */
function placeEqualSites(placer: Placer, siteNames: readonly string[], stripHeight: number) {
  const controllersHeight = Math.max(...siteNames.map(site => placer.controllersHeight(site, EQUAL_SITES.sideWidth)))
  const laneY = CONTROLLERS_Y + controllersHeight + LANE_HEIGHT / 2
  const cardY = laneY + LANE_HEIGHT / 2 + 4
  const upperHeight = cardY + Math.max(...siteNames.map(placer.cardHeight)) - CONTROLLERS_Y + 12
  const map = mapLayout(siteNames, { upperHeight, stripHeight }, { ...EQUAL_SITES, voterY: laneY })
  const { width, height, sites, links, footer, result, rows } = map
  const lanes = Object.fromEntries(siteNames.map(site => [site, { ...map.lanes[site], y: laneY }]))
  const machines = placer.place(siteNames, site => ({
    controllers: { ...lanes[site].above, y: CONTROLLERS_Y },
    brokers: { ...inset(lanes[site].above, -2), y: cardY },
  }))
  return { width, height, sites, links, lanes, footer, result, ...machines, orderY: rows.requests - 2 }
}
