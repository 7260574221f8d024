/** A box for each VM, node, pod and storage item in the drawing of the Kubernetes cluster, on the map or on a phone. */
import type { PodView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, inset, splitTop, type Box, type SceneLayout } from '../../kit/layout.ts'
import type { PodGrouping, SiteContents, StorageItem } from '../contents.ts'

export interface NamedBox {
  readonly name: string
  readonly box: Box
}

/** A site's part of a workload's band. */
export interface BandCell extends NamedBox {
  readonly side: Side
  readonly isEmpty: boolean
  readonly podsBox: Box
  readonly words: Box
}

export interface SiteLayout {
  readonly site: string
  readonly vms: NamedBox[]
  readonly nodes: NamedBox[]
  readonly pods: NamedBox[]
  /** On the map, the room of each workload's pods and caption. */
  readonly columns: NamedBox[]
  readonly cells: BandCell[]
  readonly storage: (StorageItem & { readonly box: Box })[]
  /** The database's operator ends the top row, after the note. */
  hasOperatorOnTop?: boolean
  note?: Box
  /** On the map, just above the nodes, where a spread constraint is the subject. */
  podCount?: Box
  load?: Box
  loadBalancer?: Box
}

export interface PlatformLayout extends SceneLayout {
  /** Pods are drawn directly on their 'site', in one band per 'workload', or inside their 'node'. */
  readonly grouping: PodGrouping
  readonly siteLayouts: readonly SiteLayout[]
  /** Absent unless pods are grouped by workload. */
  readonly bands?: readonly NamedBox[]
  /** The sites are one above the other. */
  readonly isStacked: boolean
}

/** Where a site stands on the map. */
export type Side = 'left' | 'right' | 'middle'

export const NODE_HEADING_HEIGHT = 46

export const emptySiteLayout = (site: string): SiteLayout => ({
  site,
  vms: [],
  nodes: [],
  pods: [],
  columns: [],
  cells: [],
  storage: [],
})

export const siteLayoutOf = ({ siteLayouts }: PlatformLayout, site: string) =>
  siteLayouts.find(each => each.site === site)!

export const vmBox = ({ siteLayouts }: PlatformLayout, vm: string, site: string) =>
  siteLayouts.find(siteLayout => siteLayout.site === site)?.vms.find(({ name }) => name === vm)?.box

export const podBox = ({ siteLayouts }: PlatformLayout, pod: string) =>
  siteLayouts.flatMap(siteLayout => siteLayout.pods).find(({ name }) => name === pod)?.box

export function packCells(box: Box, count: number, maxWidth = Infinity): Box[] {
  const cellSizeWith = (columns: number) => Math.min(box.width / columns, box.height / Math.ceil(count / columns))
  let bestColumnCount = count
  for (let columns = count - 1; columns > 0; columns--)
    if (cellSizeWith(columns) > cellSizeWith(bestColumnCount)) bestColumnCount = columns
  return grid(
    boxAround(centreOf(box), Math.min(box.width, bestColumnCount * maxWidth), box.height),
    count,
    bestColumnCount,
  )
}

/** @param start the distance from the wall that faces the middle column */
export const sliceOf = (box: Box, side: Side, start: number, width: number): Box => ({
  ...box,
  x: side === 'left' ? box.x + box.width - start - width : box.x + start,
  width,
})

export const toNamedBoxes = (items: readonly { name: string }[], boxes: readonly Box[]) =>
  items.map(({ name }, i) => ({ name, box: boxes[i] }))

export const podsOn = (pods: readonly PodView[], node: string) => pods.filter(pod => pod.node === node)

export function placeNodeCards(siteLayout: SiteLayout, { nodes, pods }: SiteContents, area: Box, gap: number): void {
  const cards = toNamedBoxes(
    nodes,
    grid(area, nodes.length, Math.min(2, nodes.length), gap).map(cell => inset(cell, 0, 4)),
  )
  siteLayout.nodes.push(...cards)
  for (const { name, box } of cards) {
    const body = inset(splitTop(box, NODE_HEADING_HEIGHT - 4)[1], 6, 3)
    siteLayout.pods.push(...toNamedBoxes(podsOn(pods, name), packCells(body, podsOn(pods, name).length)))
  }
}
