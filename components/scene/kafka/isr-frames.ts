/** Places the outline of the in-sync replicas (ISR): one on the map, and as few rectangles as possible on a phone. */
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, inset, type Box, type Point } from '../kit/layout.ts'
import { isLeftSite, isMiddleSite } from '../lanes/map-routes.ts'
import { isMap, type MapLayout } from '../map/layout.ts'
import { isCut, isSaturated, isSlowed } from '../topology/labels.ts'
import { isDown } from './labels.ts'
import type { KafkaLayout } from './layout.ts'

interface IsrFrame {
  readonly brokers: readonly BrokerView[]
  /** The outline goes round them all. */
  readonly parts: readonly Box[]
  readonly label: Point & { readonly width: number }
}

/** The part that joins the sites holds the A–B link and its messages. */
const BRIDGE_HEIGHT = 56
/** Of the part that passes beside a broker that is out of sync. */
const PASSAGE_WIDTH = 12
const LABEL_WIDTH = 300
const LABEL_RISE = 16

export function isrFrames(view: KafkaView, layout: KafkaLayout, portrait: boolean): IsrFrame[] {
  const { brokers, controllers, partitions } = view
  const inSync = brokers.filter(({ name }) => partitions.length === 1 && partitions[0].isr.includes(name))
  if (inSync.length === 0) return []
  const others = [...brokers.filter(broker => !inSync.includes(broker)), ...controllers]
  const boxOf = (group: readonly BrokerView[]) => enclose(group.map(({ name }) => layout.boxes[name]))
  const isClear = (group: readonly BrokerView[]) =>
    !others.some(({ name }) => overlaps(boxOf(group), inset(layout.boxes[name], 1)))
  if (isMap(layout)) {
    const isLinkLabelled =
      layout.hasLogLabels || view.links.some(link => isCut(link) || isSaturated(link) || isSlowed(link))
    const isMiddleFree = layout.siteNames.length < 3 && !isLinkLabelled
    const isRectangle = layout.brokerStyle === 'upstairs' && isClear(inSync)
    const parts = isRectangle ? [boxOf(inSync)] : joinedParts(layout, inSync, brokers)
    return [{ brokers: inSync, parts, label: placeLabel(layout, inSync, enclose(parts), isMiddleFree) }]
  }
  const bySite = [...new Set(inSync.map(b => b.site))].map(site => inSync.filter(b => b.site === site))
  const groups = (portrait ? [bySite] : [[inSync], bySite]).find(each => each.every(isClear)) ?? inSync.map(b => [b])
  return groups.map(group => {
    // A little taller than the brokers, so that it clears the crown and its label hides no record.
    const box = inset(boxOf(group), 0, layout.brokerStyle === 'row' ? -10 : -4)
    // With brokers on a third site, a link passes between the sites, so the label stays under one broker.
    const room = new Set(brokers.map(({ site }) => site)).size > 2 ? boxOf(group.slice(-1)) : box
    return { brokers: group, parts: [box], label: { x: centreOf(room).x, y: box.y + box.height, width: room.width } }
  })
}

/** A bridge along the message lane, each broker, and a passage from one to the other. */
function joinedParts(layout: KafkaLayout & MapLayout, inSync: readonly BrokerView[], all: readonly BrokerView[]) {
  const row = { y: layout.rows.messages - BRIDGE_HEIGHT / 2, height: BRIDGE_HEIGHT }
  const parts = inSync.flatMap(broker => {
    const box = layout.boxes[broker.name]
    const x = isLeftSite(layout, broker.site) ? box.x + box.width : box.x - PASSAGE_WIDTH
    const passage = { ...box, x, width: PASSAGE_WIDTH }
    const isLowest = layout.brokerStyle !== 'upstairs' && broker === all.findLast(({ site }) => site === broker.site)
    const requestLane = { ...box, y: layout.rows.requests, height: BRIDGE_HEIGHT / 2 - 4 }
    return [enclose([box, passage, isLowest ? requestLane : box]), enclose([passage, { ...passage, ...row }])]
  })
  return [...parts, { ...enclose(parts), ...row }]
}

/** Between two sites if that place is empty, otherwise at a running broker of A or B. */
function placeLabel(
  layout: KafkaLayout & MapLayout,
  inSync: readonly BrokerView[],
  bounds: Box,
  isMiddleFree: boolean,
): IsrFrame['label'] {
  const onSides = inSync.filter(({ site }) => !isMiddleSite(layout, site))
  const { name } = onSides.findLast(broker => !isDown(broker)) ?? onSides.at(0) ?? inSync[0]
  const { x } = centreOf(isMiddleFree ? bounds : layout.boxes[name])
  const y = layout.brokerStyle === 'upstairs' ? bounds.y + bounds.height : bounds.y - LABEL_RISE
  return { x, y, width: LABEL_WIDTH }
}

function enclose(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map(box => box.x)), Math.min(...boxes.map(box => box.y))]
  const width = Math.max(...boxes.map(box => box.x + box.width)) - x
  return { x, y, width, height: Math.max(...boxes.map(box => box.y + box.height)) - y }
}

const overlaps = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
