/**
 * Computes positions in the Kafka drawing. From the top: the controllers, the band of the brokers, the producers, and
 * the footer. Sites stay side by side on a phone too, so that one frame can hold the ISR.
 */
import type { KafkaView } from '../../../sim/ui/kafka.ts'
import { boxAround, CANVAS, grid, NARROW_CANVAS, type Box, type SceneLayout } from '../kit/layout.ts'
import type { LayoutMode, LayoutOptions } from '../kit/props.ts'
import { machinesOf, siteOrderOf } from './labels.ts'
import { placeLinks } from './link-layout.ts'
import { brokerLookOf, hasLongName, type BrokerLook } from './machine-layout.ts'
import { placeShops, type Shop } from './shop-layout.ts'
import { placeMachines, type Machines } from './site-layout.ts'

export interface KafkaLayout extends SceneLayout, BrokerLook, Machines {
  readonly mode: LayoutMode
  /** From left to right. */
  readonly order: readonly string[]
  /** The sites are of one size, and the A–B link passes under those in the middle instead of crossing the band. */
  readonly areEqual: boolean
  /** By site, the pod of its producers. */
  readonly shops: Readonly<Record<string, Shop>>
  /** Absent unless there is one producer and one partition. */
  readonly faces?: Box
  readonly clientRows: readonly Box[]
}

/** `open` separates two lone sites, `wall` two equal ones, and `tight` a site from a `small` one without brokers. */
const WIDE = { width: CANVAS.width, open: 308, wall: 64, tight: 38, small: 232, minSite: 300 }
const PHONE = { open: 120, wall: 28, tight: 24, small: 150, minSite: 210 }
/** In portrait, a text of 24 units must be 12 px high on a screen of 360 px. */
const PROPORTIONS = {
  wide: WIDE,
  narrow: { ...PHONE, width: NARROW_CANVAS.width },
  portrait: { ...PHONE, width: 668, minSite: 204 },
}
const SMALL_SITE_WITH_LONG_NAMES = 320
/** From the band to the floor of a middle site: above the band, or under it and the ISR's count. */
const MIDDLE_FLOOR = { above: 10, below: 42 }
const FOOTER = { gap: 14, height: 85, terminalWidth: 442, listWidth: 714, resultWidth: 422, partitionHeight: 36 }
const FACES = { width: 276, height: 48, dropUnderName: 12 }
const CLIENT_ROW_HEIGHT = 40

export function kafkaLayout(view: KafkaView, { mode, detail = false }: LayoutOptions): KafkaLayout {
  const order = siteOrderOf(view)
  const middle = order.slice(1, -1)
  const areEqual = middle.length > 1 || view.brokers.some(({ site }) => middle.includes(site))
  const { width, columns } = placeColumns(view, order, { mode, areEqual })
  const look = brokerLookOf(view, { isTight: areEqual || mode !== 'wide', detail })
  const machines = placeMachines(view, columns, { look, mode, detail })
  const { band } = machines

  const middleFloor = areEqual ? band.bottom + MIDDLE_FLOOR.below : band.top - MIDDLE_FLOOR.above
  const { links, lowestLinkY } = placeLinks(order, columns, { ...machines, areEqual, middleFloor })
  const { shops, ground, bottom } = placeShops(view, { order, columns, width, band, lowestLinkY })
  const sites = Object.fromEntries(
    order.map(site => [site, { ...columns[site], height: middle.includes(site) ? middleFloor : ground }]),
  )
  const strip = placeFooter(view, { mode, width, ground, bottom })

  const top = strip.footer.y + strip.footer.height
  const rowCount = detail ? view.clients.length : 0
  const clientRows = grid({ x: 0, y: top, width, height: rowCount * CLIENT_ROW_HEIGHT }, rowCount, 1)
  const height = top + rowCount * CLIENT_ROW_HEIGHT
  return { ...look, ...machines, ...strip, width, height, mode, order, areEqual, sites, links, shops, clientRows }
}

/** The sites without their heights. Many sites, or long names, widen the canvas. */
function placeColumns(view: KafkaView, order: readonly string[], options: { mode: LayoutMode; areEqual: boolean }) {
  const { width, open, wall, tight, small, minSite } = PROPORTIONS[options.mode]
  const hasSmallSite = order.length === 3 && !options.areEqual
  const gap = options.areEqual ? wall : hasSmallSite ? tight : open
  const largeCount = options.areEqual ? order.length : 2
  const shared = width - gap * (largeCount - 1) - (hasSmallSite ? small + gap : 0)
  const smallWidth = options.mode === 'wide' && view.controllers.some(hasLongName) ? SMALL_SITE_WITH_LONG_NAMES : small
  const hasLongNames = order.length === 2 && machinesOf(view).some(hasLongName)
  const largeWidth = Math.max(hasLongNames ? WIDE.minSite : minSite, shared / largeCount)
  const columns: Record<string, Box> = {}
  let x = 0
  for (const [i, site] of order.entries()) {
    const siteWidth = hasSmallSite && i === 1 ? smallWidth : largeWidth
    columns[site] = { x, y: 0, width: siteWidth, height: 0 }
    x += siteWidth + gap
  }
  return { width: Math.max(width, Math.round(x - gap)), columns }
}

/** @param bottom under the sites' `ground` if a producer's name stands lower, in the middle */
function placeFooter(
  { clients, partitions }: KafkaView,
  { mode, width, ground, bottom }: { mode: LayoutMode } & Record<'width' | 'ground' | 'bottom', number>,
) {
  const producerCount = clients.filter(({ kind }) => kind === 'producer').length
  const hasFaces = producerCount === 1 && partitions.length === 1
  const y = mode === 'wide' && partitions.length === 1 ? ground + FOOTER.gap : Math.max(ground + FOOTER.gap, bottom)
  const result = { x: 0, y, width: FOOTER.resultWidth, height: producerCount * FOOTER.height }
  const command = { x: 0, y, width, height: Math.max(FOOTER.height, partitions.length * FOOTER.partitionHeight) }
  const facesAt = (x: number, drop = 0) =>
    hasFaces ? boxAround({ x, y: y + FOOTER.height / 2 + drop }, FACES.width, FACES.height) : undefined
  if (mode !== 'wide')
    return {
      footer: { ...command, height: result.height + FOOTER.gap + command.height },
      result: { ...result, width: hasFaces ? Math.min(result.width, width - FACES.width) : width },
      command: { ...command, y: y + result.height + FOOTER.gap },
      faces: facesAt(width - FACES.width / 2),
    }
  return {
    footer: { ...command, height: Math.max(command.height, result.height) },
    result: { ...result, x: width - result.width },
    command: { ...command, width: partitions.length === 1 ? FOOTER.terminalWidth : FOOTER.listWidth },
    faces: facesAt(width / 2, bottom > y ? FACES.dropUnderName : 0),
  }
}
