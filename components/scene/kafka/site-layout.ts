/** Places the machines of Kafka's sites: a row of controllers above the lane, and a card of brokers below it. */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { boxAround, grid, splitLeft, type Box } from '../kit/layout.ts'
import { brokerHeight, hasLongName, type BrokerLook } from './machine-layout.ts'

interface SiteAreas {
  readonly controllers: Box
  /** Its height is ignored. */
  readonly brokers: Box
}

/** At the bottom of a card, for what it says of the ISR. */
export const STATUS_HEIGHT = 36
const CONTROLLER = { size: 66, gap: 8, longNameWidth: 286, crownHeight: 30 }
const MIN_CAPTION_WIDTH = 112

export function sitePlacer(view: KafkaView, look: BrokerLook, { detail }: { detail: boolean }) {
  const brokersIn = (site: string) => view.brokers.filter(broker => broker.site === site)
  const controllersIn = (site: string) => view.controllers.filter(controller => controller.site === site)
  const step = view.controllers.some(hasLongName) ? CONTROLLER.longNameWidth : CONTROLLER.size + CONTROLLER.gap
  const rowHeight = CONTROLLER.size + CONTROLLER.gap + (detail ? CONTROLLER.crownHeight : 0)
  const firstRowDrop = rowHeight - CONTROLLER.gap - CONTROLLER.size / 2
  const columnsIn = (width: number) => Math.max(1, Math.floor(width / step))

  const hasBrokers = (site: string) => brokersIn(site).length > 0
  const rowWidthOf = (site: string, width: number) => step * Math.min(columnsIn(width), controllersIn(site).length)
  const controllersHeight = (site: string, width: number) =>
    rowHeight * Math.ceil(controllersIn(site).length / columnsIn(width)) - CONTROLLER.gap
  const cardHeight = (site: string) =>
    hasBrokers(site) ? brokersIn(site).length * brokerHeight(view, look) + STATUS_HEIGHT : 0

  function place(sites: readonly string[], areasOf: (site: string) => SiteAreas) {
    const boxes: Record<string, Box> = {}
    const cards: Record<string, Box> = {}
    const captions: Record<string, Box> = {}
    for (const site of sites) {
      const [brokers, controllers] = [brokersIn(site), controllersIn(site)]
      const { controllers: area, brokers: below } = areasOf(site)
      const [columns, rowWidth] = [columnsIn(area.width), Math.min(area.width, rowWidthOf(site, area.width))]
      const firstY = area.y + firstRowDrop
      const [, caption] = splitLeft({ ...area, y: firstY }, rowWidth + CONTROLLER.gap + 4)
      const hasCaption = controllers.length > 0 && caption.width >= MIN_CAPTION_WIDTH
      if (hasCaption) captions[site] = caption
      const left = hasCaption ? area.x : area.x + (area.width - rowWidth) / 2
      const width = Math.min(step, area.width)
      for (const [i, { name }] of controllers.entries()) {
        const centre = { x: left + ((i % columns) + 0.5) * width, y: firstY + Math.floor(i / columns) * rowHeight }
        boxes[name] = boxAround(centre, width - CONTROLLER.gap, CONTROLLER.size)
      }
      if (!hasBrokers(site)) continue
      cards[site] = { ...below, height: cardHeight(site) }
      const rows = grid({ ...below, height: cardHeight(site) - STATUS_HEIGHT }, brokers.length, 1)
      brokers.forEach(({ name }, i) => (boxes[name] = rows[i]))
    }
    return { boxes, cards, captions }
  }

  return { firstRowDrop, hasBrokers, rowWidthOf, controllersHeight, cardHeight, place }
}

/** The sites that send records, each with one pod. One of them may be outside the drawn sites. */
export const producerSitesOf = ({ clients }: KafkaView) => [
  ...new Set(clients.filter(({ kind }) => kind === 'producer').map(({ site }) => site)),
]
