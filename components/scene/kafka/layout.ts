/**
 * Computes positions in the Kafka drawing. A site's controllers go above its lane and its brokers below. A site
 * without brokers is narrow. The detailed view adds one row per client.
 */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { grid, inset, sceneLayout, type Box } from '../kit/layout.ts'
import { LANE_HEIGHT, withLanes } from '../lanes/layout.ts'

/** Heights of a broker's heading when it is above its logs, of one log, and of a log's label. */
export const BROKER_HEIGHTS = { heading: 70, log: 50, label: 28 }
const CONTROLLER_SIZE = 52
const CROWN_HEIGHT = 22
/** Beside each log, for the messages on their way to it. */
const LOG_MARGIN = 46
const MIN_WIDTH_WITH_NAME_BESIDE_LOG = 330
const MAX_RECORD_WIDTH = 50
const CONTROLLER_SITE_SHARE = 0.34
const CLIENT_ROW_HEIGHT = 40
const ISR_LABEL_HEIGHT = 14

export type KafkaLayout = ReturnType<typeof kafkaLayout>

export function kafkaLayout(view: KafkaView, portrait: boolean, detail: boolean, narrow = false) {
  const brokersIn = (site: string) => view.brokers.filter(broker => broker.site === site)
  const controllersIn = (site: string) => view.controllers.filter(controller => controller.site === site)
  const siteNames = view.sites.filter(site => brokersIn(site).length + controllersIn(site).length > 0)
  const machines = [...view.brokers, ...view.controllers]
  const dataSites = siteNames.filter(site => brokersIn(site).length > 0)
  const isCompact =
    narrow || (detail && siteNames.length > 2) || machines.some(m => m.name.length > 2 || m.site.length > 2)
  const hasLogLabels = detail || view.partitions.length > 1
  const maxLogsPerBroker = Math.max(1, ...view.brokers.map(broker => broker.replicas.length))
  const rowHeight =
    maxLogsPerBroker * (BROKER_HEIGHTS.log + (hasLogLabels ? BROKER_HEIGHTS.label : 0)) +
    (isCompact ? BROKER_HEIGHTS.heading + (hasLogLabels ? 34 : 24) : hasLogLabels ? 54 : 30)
  const controllerColumns = (site: string) => (portrait || dataSites.includes(site) ? controllersIn(site).length : 1)
  const controllerRows = Math.max(
    1,
    ...siteNames.map(site => (controllerColumns(site) === 1 ? controllersIn(site).length : 1)),
  )
  const controllerHeight = CONTROLLER_SIZE + (detail ? CROWN_HEIGHT : 0)
  // The controllers start in the site's padding.
  const heightAbove = controllerRows * controllerHeight - 8
  const producers = view.clients.filter(client => client.kind === 'producer')
  const base = sceneLayout(siteNames, {
    portrait,
    narrow,
    shareOf: site => (dataSites.includes(site) ? 1 : CONTROLLER_SITE_SHARE),
    heightOf: site => heightAbove + LANE_HEIGHT + brokersIn(site).length * rowHeight + ISR_LABEL_HEIGHT,
    footer: Math.max(portrait ? 104 : 120, 36 * view.partitions.length, 60 * producers.length),
  })
  const scene = withLanes(base, { portrait, heightAbove: () => heightAbove, hasData: site => dataSites.includes(site) })

  const boxes: Record<string, Box> = {}
  for (const site of siteNames) {
    const { above, below } = scene.lanes[site]
    const [brokers, controllers] = [brokersIn(site), controllersIn(site)]
    const height = Math.min(below.height - ISR_LABEL_HEIGHT, brokers.length * (rowHeight + 20))
    const rows = grid({ ...inset(below, 6, 0), y: below.y + 4, height }, brokers.length, 1)
    brokers.forEach(({ name }, i) => (boxes[name] = rows[i]))
    const area = inset(above, brokers.length === 0 && !portrait ? (above.width - CONTROLLER_SIZE) / 2 : 22, -4)
    grid(area, controllers.length, controllerColumns(site)).forEach((cell, i) => {
      boxes[controllers[i].name] = { ...cell, y: cell.y + cell.height - CONTROLLER_SIZE - 2, height: CONTROLLER_SIZE }
    })
  }
  const clientArea = {
    x: 0,
    y: scene.height,
    width: scene.width,
    height: detail ? view.clients.length * CLIENT_ROW_HEIGHT : 0,
  }
  const clientRows = detail ? grid(clientArea, view.clients.length, 1) : []
  clientRows.forEach((box, i) => (boxes[view.clients[i].name] = box))
  grid(scene.result, producers.length, 1).forEach((box, i) => (boxes[producers[i].name] = box))
  return {
    ...scene,
    height: scene.height + clientArea.height,
    siteNames,
    boxes,
    clientRows,
    isCompact,
    hasLogLabels,
  }
}

export const controllerCentre = ({ x, y }: Box) => ({ x: x + CONTROLLER_SIZE / 2, y: y + CONTROLLER_SIZE / 2 })
export const recordWidth = (logWidth: number, columnCount: number) => Math.min(MAX_RECORD_WIDTH, logWidth / columnCount)

/** Relative to a broker's box: the heights of its icon and name, its first log, and the step to the next. */
export function placeLogs(
  box: Box,
  count: number,
  { isCompact, hasLogLabels }: Pick<KafkaLayout, 'isCompact' | 'hasLogLabels'>,
) {
  const headingY = isCompact ? 50 : box.height / 2 + 8
  const step = BROKER_HEIGHTS.log + (hasLogLabels ? BROKER_HEIGHTS.label : 0)
  const top = isCompact ? BROKER_HEIGHTS.heading + (hasLogLabels ? 12 : 2) : (box.height - step * count) / 2
  const isNameRaised = !isCompact && box.width < MIN_WIDTH_WITH_NAME_BESIDE_LOG
  const x = isCompact ? 12 : isNameRaised ? 72 : 120
  return {
    headingY,
    nameY: isNameRaised ? top - 4 : headingY,
    isUnderName: isCompact || isNameRaised,
    x,
    y: top + BROKER_HEIGHTS.log / 2 + (isNameRaised ? 10 : 2),
    step,
    width: box.width - x - LOG_MARGIN,
  }
}

/** Frames around the in-sync brokers: one for all if it encloses no other machine, else one per site or per broker. */
export function isrFrames(
  { brokers, controllers, partitions }: KafkaView,
  { boxes }: KafkaLayout,
  portrait: boolean,
): Box[] {
  if (partitions.length !== 1) return []
  const inSync = brokers.filter(({ name }) => partitions[0].isr.includes(name))
  const others = [...brokers.filter(broker => !inSync.includes(broker)), ...controllers].map(({ name }) =>
    inset(boxes[name], 1),
  )
  if (inSync.length === 0) return []
  const bySite = [...new Set(inSync.map(b => b.site))].map(site => inSync.filter(b => b.site === site))
  const grouped = (portrait ? [bySite] : [[inSync], bySite])
    .map(groups => groups.map(group => enclose(group.map(({ name }) => boxes[name]))))
    .find(frames => frames.every(frame => !others.some(other => overlaps(frame, other))))
  return grouped ?? inSync.map(({ name }) => boxes[name])
}

function enclose(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map(box => box.x)), Math.min(...boxes.map(box => box.y))]
  const width = Math.max(...boxes.map(box => box.x + box.width)) - x
  return { x, y, width, height: Math.max(...boxes.map(box => box.y + box.height)) - y }
}

const overlaps = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
