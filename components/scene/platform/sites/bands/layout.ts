/** Where workloads are compared, each has a band across the sites: its pods on A, its name, then its pods on B. */
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import {
  CANVAS,
  grid,
  inset,
  linkAll,
  NARROW_CANVAS,
  PORTRAIT_WIDTH,
  ROOF_OVERHANG,
  splitTop,
  straightLink,
  type Box,
} from '../../../kit/layout.ts'
import type { LayoutMode } from '../../../kit/props.ts'
import { mapLayout } from '../../../map/layout.ts'
import { siteContentsOf } from '../../contents.ts'
import { storeLossText } from '../../labels.ts'
import { emptySiteLayout, packCells, sliceOf, toNamedBoxes, type PlatformLayout, type Side } from '../layout.ts'

/** Widths of the canvas, of A or B and of the third site. `slot` holds a voter or a pod, `margin` from the wall. */
const SIZES = {
  wide: { width: CANVAS.width, side: 430, third: 180, slot: 90, margin: 18, footer: 80 },
  narrow: { width: NARROW_CANVAS.width, side: 250, third: 170, slot: 72, margin: 6, footer: 120 },
  portrait: { width: PORTRAIT_WIDTH, side: 204, third: 124, slot: 72, margin: 6, footer: 130 },
}
/** The row under the roofs. The third site ends with it. */
const VOTERS = { y: 66, height: 76, radius: 32 }
/** Between the voters and the first band, for the link from A to B and its cross. */
const LINK_ROOM = 46
/** On a slide, the bands share a height. On a phone, each has its own, with its words under its pods. */
const BANDS = { sharedHeight: 252, phoneHeight: 146, phonePodsHeight: 72, gap: 7, inset: 17 }
const MIN_WORDS_WIDTH = 180
const MAX_POD_RADIUS = 36
const LOSS_HEIGHT = 48
const FOOTER_GAP = 12

export function bandsLayoutOf(view: PlatformView, mode: LayoutMode): PlatformLayout {
  const size = SIZES[mode]
  const names = view.sites.map(({ name }) => name)
  const [left, right, third] = names
  const voterRowsOf = (site: string) =>
    Math.ceil(siteContentsOf(view, site).controlPlanes.length / votersPerRow(site === third ? size.third : size.side))
  const votersHeight = VOTERS.height * Math.max(1, ...names.map(voterRowsOf))
  const floorY = VOTERS.y + votersHeight
  const height = mode === 'wide' ? BANDS.sharedHeight : view.workloads.length * BANDS.phoneHeight
  const area = { x: BANDS.inset, y: floorY + LINK_ROOM, width: size.width - 2 * BANDS.inset, height }
  const bands = toNamedBoxes(view.workloads, grid(area, view.workloads.length, 1, BANDS.gap))
  const ground = area.y + area.height + BANDS.gap
  const sites = {
    [left]: { x: 0, y: 0, width: size.side, height: ground },
    [right]: { x: size.width - size.side, y: 0, width: size.side, height: ground },
    ...(third && { [third]: { x: (size.width - size.third) / 2, y: 0, width: size.third, height: floorY + 1 } }),
  }

  const order = third ? [left, third, right] : names
  const links = linkAll(order, (i, j) => {
    const [from, to] = [sites[order[i]], sites[order[j]]]
    const y = j > i + 1 ? floorY + LINK_ROOM / 2 : VOTERS.y + VOTERS.height / 2
    const link = straightLink({ x: from.x + from.width - ROOF_OVERHANG, y }, { x: to.x + ROOF_OVERHANG, y })
    return third ? { ...link, label: undefined } : link
  })

  const siteLayouts = names.map((site, index) => {
    const side = (['left', 'right'] as const).at(index) ?? 'middle'
    const { controlPlanes, pods } = siteContentsOf(view, site)
    const siteLayout = emptySiteLayout(site)
    const floor = { ...inset(sites[site], BANDS.inset, 0), y: VOTERS.y, height: voterRowsOf(site) * VOTERS.height }
    const columns = Math.min(controlPlanes.length, votersPerRow(sites[site].width))
    const row = side === 'middle' ? floor : slotsOf(floor, side, mode, columns)
    const slots = grid(row, controlPlanes.length, columns).map(cell => ({ ...cell, r: VOTERS.radius }))
    siteLayout.vms.push(...toNamedBoxes(controlPlanes, slots))
    for (const { name, box } of side === 'middle' ? [] : bands) {
      const own = pods.filter(({ workload }) => workload === name)
      const cell = { ...floor, y: box.y, height: box.height }
      const { podSlots, ...places } = placeCell(cell, side, mode, own.length)
      siteLayout.pods.push(...toNamedBoxes(own, podSlots))
      siteLayout.cells.push({ name, box: cell, side, isEmpty: own.length === 0, ...places })
    }
    return siteLayout
  })

  const footer = { x: 0, y: ground + FOOTER_GAP, width: size.width, height: size.footer }
  const result = { ...footer, y: footer.y + footer.height, height: storeLossText(view) ? LOSS_HEIGHT : 0 }
  const canvas = { width: size.width, height: Math.max(CANVAS.height, result.y + result.height) }
  const places = { ...canvas, sites, links, footer, command: footer, result, bands, siteLayouts }
  // The map's strip needs to know its middle column.
  return { ...(mode === 'wide' && mapLayout(names)), ...places, grouping: 'workload', isStacked: false }
}

const votersPerRow = (siteWidth: number) => Math.floor((siteWidth - 2 * BANDS.inset) / (2 * VOTERS.radius + 8))

/** From the wall that faces the middle column, so that the first voter and the first pods are in line. */
function slotsOf(box: Box, side: Side, mode: LayoutMode, count: number, room = box.width): Box {
  const { slot, margin } = SIZES[mode]
  return sliceOf(box, side, margin, Math.min(count * slot, room - margin))
}

/** Without pods, an icon takes the first one's slot. */
function placeCell(cell: Box, side: Side, mode: LayoutMode, podCount: number) {
  const [top, bottom] = splitTop(cell, BANDS.phonePodsHeight)
  const [row, room] = mode === 'wide' ? [cell, cell.width - MIN_WORDS_WIDTH] : [top, cell.width]
  const podsBox = slotsOf(row, side, mode, Math.max(1, podCount), room)
  const podSlots = packCells(podsBox, podCount).map(slot => ({
    ...slot,
    r: Math.min(MAX_POD_RADIUS, 0.5 * slot.width, 0.44 * slot.height),
  }))
  const taken = SIZES[mode].margin + podsBox.width
  const words = mode === 'wide' ? sliceOf(cell, side, taken, cell.width - taken) : bottom
  return { podSlots: side === 'left' ? podSlots.toReversed() : podSlots, podsBox, words }
}
