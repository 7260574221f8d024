/** Places the outline of the in-sync replicas (ISR), as few rectangles as possible. */
import type { BrokerView, KafkaView } from '../../../sim/ui/kafka.ts'
import { centreOf, inset, type Box, type Point } from '../kit/layout.ts'
import { LANE_HEIGHT } from '../lanes/layout.ts'
import { isMap } from '../map/layout.ts'
import type { KafkaLayout } from './layout.ts'

interface IsrFrame {
  readonly brokers: readonly BrokerView[]
  readonly box: Box
  /** On the map, only the first frame has one, which is about the whole ISR. */
  readonly label?: Point & { readonly width: number; readonly size?: number }
}

const LABEL_WIDTH = 296
const LABEL_RISE = 16

export const isIsrOnSeveralSites = ({ brokers, partitions }: KafkaView) =>
  partitions.length === 1 &&
  new Set(brokers.filter(({ name }) => partitions[0].isr.includes(name)).map(({ site }) => site)).size > 1

export function isrFrames(view: KafkaView, layout: KafkaLayout, portrait: boolean): IsrFrame[] {
  const { brokers, controllers, partitions } = view
  const inSync = brokers.filter(({ name }) => partitions.length === 1 && partitions[0].isr.includes(name))
  if (inSync.length === 0) return []
  const others = [...brokers.filter(broker => !inSync.includes(broker)), ...controllers]
  const boxOf = (group: readonly BrokerView[]) => enclose(group.map(({ name }) => layout.boxes[name]))
  const isClear = (group: readonly BrokerView[]) =>
    !others.some(({ name }) => overlaps(boxOf(group), inset(layout.boxes[name], 1)))
  const bySite = [...new Set(inSync.map(b => b.site))].map(site => inSync.filter(b => b.site === site))
  const groups = (portrait ? [bySite] : [[inSync], bySite]).find(each => each.every(isClear)) ?? inSync.map(b => [b])
  return groups.map((group, i) => {
    if (isMap(layout)) {
      const box = inset(boxOf(group), -4, -9)
      if (i > 0) return { brokers: group, box }
      if (isIsrOnSeveralSites(view))
        return {
          brokers: inSync,
          box,
          label: { x: layout.width / 2, y: centreOf(box).y, width: LABEL_WIDTH, size: 38 },
        }
      // On one site, the label goes above the message lane, and the frame reaches it if no other broker is between.
      const y = layout.rows.messages - LANE_HEIGHT / 2 - 4
      const label = { x: centreOf(box).x, y: y - LABEL_RISE, width: LABEL_WIDTH }
      const isFirst = group[0] === brokers.find(({ site }) => site === group[0].site)
      return { brokers: inSync, box: isFirst ? enclose([box, { ...box, y }]) : box, label }
    }
    // A little taller than the brokers, so that it clears the crown and its label hides no record.
    const box = inset(boxOf(group), -2, { row: -10, stacked: -4, compact: 0 }[layout.brokerStyle])
    // With brokers on a third site, a link passes between the sites, so the label stays under one broker.
    const broker = group.findLast(({ site }) => layout.siteNames.indexOf(site) < 2) ?? group[0]
    const room = new Set(brokers.map(({ site }) => site)).size > 2 ? boxOf([broker]) : box
    const label = { x: centreOf(room).x, y: box.y + box.height + (layout.captions ? 10 : 0), width: room.width }
    return { brokers: group, box, label }
  })
}

function enclose(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map(box => box.x)), Math.min(...boxes.map(box => box.y))]
  const width = Math.max(...boxes.map(box => box.x + box.width)) - x
  return { x, y, width, height: Math.max(...boxes.map(box => box.y + box.height)) - y }
}

const overlaps = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
