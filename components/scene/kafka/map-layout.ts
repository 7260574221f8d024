/**
 * Places Kafka on the map: controllers upstairs and brokers downstairs. A middle site has one floor, so if it holds a
 * broker, all the brokers go upstairs.
 */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { boxAround, centreOf, grid, inset, splitLeft, type Box } from '../kit/layout.ts'
import { CORRIDOR_WIDTH, isMiddleSite, withoutCorridor } from '../lanes/map-routes.ts'
import { MAP_ROOM, mapLayout } from '../map/layout.ts'
import { brokerHeight, CONTROLLER_SIZE, type BrokerStyle } from './machine-layout.ts'

const UPSTAIRS_WIDTH = MAP_ROOM.sideWidth - CORRIDOR_WIDTH
/** With room for a crown. */
const CONTROLLER_ROW_HEIGHT = 84
const CONTROLLER_STEP = CONTROLLER_SIZE + 8
const MAX_CONTROLLERS_IN_STRIP = 3
const MIN_CAPTION_WIDTH = 200
const ISR_LABEL_HEIGHT = 44
const PRODUCER_HEIGHT = 60
/** Puts a broker's edge on that of the ISR's outline. */
const BROKER_OFFSET = 4

export function placeOnMap(view: KafkaView, siteNames: readonly string[], hasLogLabels: boolean) {
  const brokersIn = (site: string) => view.brokers.filter(broker => broker.site === site)
  const controllersIn = (site: string) => view.controllers.filter(controller => controller.site === site)
  const most = (countOf: (site: string) => number) => Math.max(...siteNames.map(countOf))
  const isLong = ({ name }: { name: string }) => name.length > 2
  const middleSites = siteNames.slice(2)
  const isUpstairs = middleSites.some(site => brokersIn(site).length > 0)
  const brokerStyle: BrokerStyle = isUpstairs ? 'upstairs' : view.brokers.some(isLong) ? 'stacked' : 'row'
  const rowHeight = brokerHeight(view, { brokerStyle, hasLogLabels })
  const brokersHeight = rowHeight * most(site => brokersIn(site).length)
  // One plain broker per site fits a slide, provided that the controllers leave it the whole floor.
  const hasControllersInStrip =
    isUpstairs &&
    !hasLogLabels &&
    brokersHeight === rowHeight &&
    view.controllers.length <= MAX_CONTROLLERS_IN_STRIP &&
    ![...view.brokers, ...view.controllers].some(isLong)
  const step = view.controllers.some(isLong) ? UPSTAIRS_WIDTH : CONTROLLER_STEP
  const columns = Math.floor((middleSites.length > 0 ? UPSTAIRS_WIDTH : MAP_ROOM.sideWidth) / step)
  const controllerRows = hasControllersInStrip ? 0 : most(site => Math.ceil(controllersIn(site).length / columns))
  const controllersHeight = controllerRows * CONTROLLER_ROW_HEIGHT
  const rowWidthOf = (site: string) => step * Math.min(columns, controllersIn(site).length)
  const producerCount = view.clients.filter(({ kind }) => kind === 'producer').length
  const map = mapLayout(siteNames, {
    middleWidth: isUpstairs && !hasControllersInStrip ? UPSTAIRS_WIDTH : Math.max(0, ...middleSites.map(rowWidthOf)),
    upperHeight: controllersHeight + (isUpstairs ? brokersHeight : ISR_LABEL_HEIGHT),
    lowerHeight: Math.max(isUpstairs ? 0 : brokersHeight, PRODUCER_HEIGHT * producerCount),
    stripHeight: 36 * view.partitions.length,
  })
  const [command, verdict] = splitLeft(map.footer, map.middle.x + map.middle.width)

  const boxes: Record<string, Box> = {}
  /** The text beside the controllers of a site, or of the strip (''). */
  const captions: Record<string, Box> = {}
  function placeControllers(site: string, controllers: KafkaView['controllers'], x: number, y: number, width: number) {
    for (const [i, { name }] of controllers.entries()) {
      const centre = { x: x + ((i % columns) + 0.5) * step, y: y + Math.floor(i / columns) * CONTROLLER_ROW_HEIGHT }
      boxes[name] = boxAround(centre, step - (CONTROLLER_STEP - CONTROLLER_SIZE), CONTROLLER_SIZE)
    }
    const [, caption] = splitLeft({ x, y, width, height: 0 }, controllers.length * step + 12)
    if (controllers.length > 0 && caption.width >= MIN_CAPTION_WIDTH) captions[site] = caption
  }
  if (hasControllersInStrip) placeControllers('', view.controllers, verdict.x, centreOf(verdict).y, verdict.width)
  for (const site of siteNames) {
    const [brokers, controllers, floor] = [brokersIn(site), controllersIn(site), withoutCorridor(map, site)]
    if (isMiddleSite(map, site) && !isUpstairs)
      placeControllers(site, controllers, centreOf(floor).x - rowWidthOf(site) / 2, map.rows.voters, 0)
    else if (!hasControllersInStrip)
      placeControllers(site, controllers, floor.x, floor.y + CONTROLLER_ROW_HEIGHT / 2, floor.width + 8)
    const { below } = map.lanes[site]
    const area = isUpstairs
      ? { ...inset(floor, isMiddleSite(map, site) ? -12 : -4), y: floor.y + controllersHeight - BROKER_OFFSET }
      : { ...inset(below, -2), y: below.y + BROKER_OFFSET }
    const rows = grid({ ...area, height: brokers.length * rowHeight }, brokers.length, 1)
    brokers.forEach(({ name }, i) => (boxes[name] = rows[i]))
  }
  const { y, height } = map.lanes[siteNames[0]].below
  return {
    ...map,
    // Clear of the ISR's outline.
    result: inset(map.result, 8, 0),
    command: view.partitions.length > 1 ? map.footer : { ...command, width: command.width - 16 },
    producers: { ...inset(map.result, 8), y: y + 12, height: height + 40 },
    verdict: hasControllersInStrip ? undefined : verdict,
    boxes,
    captions,
    brokerStyle,
    hasControllersInStrip,
  }
}
