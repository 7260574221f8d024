/** Places the cluster on a phone: with its sites stacked (`portrait`), or side by side (`narrow`). */
import { drawnSpreadConstraintOf } from '../../../../core/drawing/spread-subject.ts'
import type { PlatformView, PodView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, interiorOf, sceneLayout, splitLeft, splitTop, type Box } from '../../kit/layout.ts'
import type { LayoutMode } from '../../kit/props.ts'
import {
  hasLoadGauge,
  hasSpreadControlPlanes,
  siteContentsOf,
  podGroupingOf,
  type PodGrouping,
  type SiteContents,
} from '../contents.ts'
import {
  emptySiteLayout,
  packCells,
  placeNodeCards,
  toNamedBoxes,
  type PlatformLayout,
  type SiteLayout,
} from './layout.ts'
import { withLinksAt } from '../links.ts'

interface LayoutContext {
  readonly view: PlatformView
  readonly grouping: PodGrouping
  readonly portrait: boolean
}

const CONTROL_PLANE_SIZE = { width: 124, height: 150, narrowWidth: 92 }
export const NOTE_WIDTH = 220
const NOTE_HEIGHT = 96
/** The least that holds a legible time of day. */
const CLOCK_WIDTH = 110
const OPERATOR_WIDTH = 120
/** The least that holds a load balancer's label. */
const LOAD_BALANCER_WIDTH = 164
const LOAD_BALANCER_GAP = 12
const LOAD_HEIGHT = 64
const ROW_HEIGHT = 120
const NODE_SIZE = { height: 130, gap: 20 }
/** Votes travel above the control planes, where the crown then appears. */
const VOTE_LANE_Y = 94
/** The least that holds a pod without its caption. */
const BARE_POD_WIDTH = 56

export function phoneLayoutOf(view: PlatformView, mode: Exclude<LayoutMode, 'wide'>): PlatformLayout {
  const portrait = mode === 'portrait'
  const grouping = podGroupingOf(view)
  const context = { view, grouping, portrait }
  const contents = new Map(view.sites.map(({ name }) => [name, siteContentsOf(view, name)]))
  const hasTerminalOrTimeline = view.vms.some(vm => vm.role === 'control-plane' || vm.copies.length > 0)
  const scene = sceneLayout([...contents.keys()], {
    portrait,
    narrow: !portrait,
    footer: drawnSpreadConstraintOf(view) ? 214 : 120,
    commandWidth: hasTerminalOrTimeline ? undefined : 0,
    heightOf: site => heightOf(contents.get(site)!, context),
    // Relative width of a site. A third site with no workload and at most one control plane is narrower.
    shareOf(site) {
      const { nodes, appVms, controlPlanes, hasLoadBalancer } = contents.get(site)!
      const isSmall = site === view.sites[2]?.name && nodes.length + appVms.length === 0 && controlPlanes.length < 2
      // Beside a third site, the pods of a database and its callers need more than half of the room that is left.
      const isBesideThirdSite = view.database !== '' && view.sites.length > 2
      const isCrowded = nodes.length > 1 && (isBesideThirdSite || hasLoadBalancer)
      const crowdedShare = hasLoadBalancer ? 1.3 : 1.6
      if (!isSmall) return isCrowded && view.sites.length > 2 ? crowdedShare : 1
      if (hasLoadBalancer) return 0.7
      return drawnSpreadConstraintOf(view) ? 0.8 : 0.42
    },
  })
  const drawsVotes = view.store !== null && hasSpreadControlPlanes(view) && grouping !== 'node'
  return {
    ...(drawsVotes && !portrait ? withLinksAt(scene, VOTE_LANE_Y) : scene),
    isStacked: portrait,
    grouping,
    siteLayouts: [...contents].map(([site, siteContents]) =>
      placeSite(site, siteContents, interiorOf(scene.sites[site]), context),
    ),
  }
}

/** Requests come from below, so one row leaves a clear way to each pod. */
function rowOfPods(box: Box, count: number, maxWidth: number): Box[] {
  if (box.width < count * BARE_POD_WIDTH) return packCells(box, count, maxWidth)
  return grid(boxAround(centreOf(box), Math.min(box.width, count * maxWidth), box.height), count)
}

function heightOf(contents: SiteContents, context: LayoutContext): number {
  const { controlPlanes, nodes, appVms, storage, hasLoadBalancer } = contents
  const { grouping, portrait } = context
  const vmRowsHeight =
    appVms.length > 0 ? LOAD_HEIGHT + ROW_HEIGHT : storage.length > 0 || hasLoadBalancer ? ROW_HEIGHT : 0
  const controlPlanesHeight =
    !portrait && grouping === 'site' && controlPlanes.length > 0 ? CONTROL_PLANE_SIZE.height : 0
  if (nodes.length === 0 || grouping === 'site')
    return Math.max(ROW_HEIGHT, vmRowsHeight + (appVms.length > 0 ? controlPlanesHeight : 0))
  return vmRowsHeight + Math.ceil(nodes.length / 2) * NODE_SIZE.height
}

function placeSite(site: string, contents: SiteContents, interior: Box, context: LayoutContext): SiteLayout {
  const { view, grouping } = context
  const { appVms, nodes, hasLoadBalancer } = contents
  const siteLayout = emptySiteLayout(site)
  let remainingBox = placeControlPlanes(siteLayout, contents, interior, context)
  if (appVms.length > 0 && hasLoadGauge(view)) [siteLayout.load, remainingBox] = splitTop(remainingBox, LOAD_HEIGHT)

  const isGrouped = grouping !== 'site' && nodes.length > 0
  // A narrow site is tall enough to give its storage a row above the pods.
  const hasStorageRow =
    !context.portrait &&
    !isGrouped &&
    nodes.length > 0 &&
    view.workloads.length > 0 &&
    contents.storage.length > 0 &&
    remainingBox.height >= 2 * ROW_HEIGHT
  if (hasStorageRow) {
    const [storageRow, podsBox] = splitTop(remainingBox, remainingBox.height - ROW_HEIGHT)
    const boxes = grid(storageRow, contents.storage.length)
    siteLayout.storage.push(...contents.storage.map((item, i) => ({ ...item, box: boxes[i] })))
    remainingBox = podsBox
  }
  const storage = hasStorageRow ? [] : contents.storage
  // The database's callers come first, so that their arrow to the other site crosses no pod.
  const callerRank = (pod: PodView) => Number(![view.database, view.operator].includes(pod.workload))
  const unplacedPods = contents.pods.filter(pod => !siteLayout.pods.some(({ name }) => name === pod.name))
  const ungroupedPods = isGrouped ? [] : unplacedPods.toSorted((a, b) => callerRank(b) - callerRank(a))
  const count = storage.length + appVms.length + ungroupedPods.length + Number(hasLoadBalancer)
  const [row, groupsBox] = splitTop(remainingBox, isGrouped ? Math.sign(count) * ROW_HEIGHT : remainingBox.height)
  const arrange = storage.length + appVms.length === 0 ? rowOfPods : packCells
  let cells = arrange(row, count, count > ungroupedPods.length ? 256 : 150)
  if (hasLoadBalancer) siteLayout.loadBalancer = cells.pop()
  // In a crowded row, the load balancer keeps its size and the others share what is left.
  if (siteLayout.loadBalancer && siteLayout.loadBalancer.width < LOAD_BALANCER_WIDTH && count > 1) {
    const [left, right] = splitLeft(row, row.width - LOAD_BALANCER_WIDTH)
    cells = packCells(splitLeft(left, left.width - LOAD_BALANCER_GAP)[0], count - 1, 150)
    siteLayout.loadBalancer = right
  }
  siteLayout.storage.push(...storage.map(item => ({ ...item, box: cells.shift()! })))
  siteLayout.vms.push(...toNamedBoxes(appVms, cells))
  siteLayout.pods.push(...toNamedBoxes(ungroupedPods, cells.slice(appVms.length)))

  if (isGrouped) placeNodeCards(siteLayout, contents, groupsBox, NODE_SIZE.gap)
  return siteLayout
}

function placeControlPlanes(
  siteLayout: SiteLayout,
  contents: SiteContents,
  interior: Box,
  context: LayoutContext,
): Box {
  const { view, grouping, portrait } = context
  const { controlPlanes, nodes, storage, appVms } = contents
  const placeIn = (box: Box) =>
    siteLayout.vms.push(...toNamedBoxes(controlPlanes, packCells(box, controlPlanes.length, 160)))
  if (view.controlPlane.members === 0 || controlPlanes.length + nodes.length === 0) return interior

  // When height is scarce, the control planes go on the left.
  if (portrait || grouping === 'node') {
    const columns = portrait ? Math.min(4, controlPlanes.length) : Math.ceil(controlPlanes.length / 2)
    const [left, remainingBox] = splitLeft(interior, columns * CONTROL_PLANE_SIZE.narrowWidth)
    const hasOnlyControlPlanes = nodes.length + storage.length + appVms.length === 0 && !contents.hasLoadBalancer
    if (hasOnlyControlPlanes && drawnSpreadConstraintOf(view)) siteLayout.note = remainingBox
    placeIn(hasOnlyControlPlanes && !siteLayout.note ? boxAround(centreOf(interior), left.width, left.height) : left)
    return remainingBox
  }

  // Otherwise they take the top row. Without workers or application VMs, the note goes below, beside the storage.
  const [topRow, remainingBox] = splitTop(interior, CONTROL_PLANE_SIZE.height)
  // A database's operator goes beside the control planes that it calls.
  const operators = grouping === 'site' ? contents.pods.filter(pod => pod.workload === view.operator) : []
  const operatorsWidth = operators.length * OPERATOR_WIDTH
  siteLayout.hasOperatorOnTop =
    operators.length > 0 && topRow.width >= controlPlanes.length * CONTROL_PLANE_SIZE.width + operatorsWidth
  const [top, operatorsBox] = splitLeft(topRow, topRow.width - (siteLayout.hasOperatorOnTop ? operatorsWidth : 0))
  if (siteLayout.hasOperatorOnTop) {
    const row = { ...operatorsBox, y: operatorsBox.y + 20, height: ROW_HEIGHT }
    siteLayout.pods.push(...toNamedBoxes(operators, grid(row, operators.length)))
  }
  if (
    view.nodes.length + appVms.length === 0 &&
    remainingBox.width - storage.length * CONTROL_PLANE_SIZE.width >= NOTE_WIDTH
  ) {
    const [left, note] = splitLeft(remainingBox, storage.length * CONTROL_PLANE_SIZE.width)
    siteLayout.note = note
    placeIn(
      storage.length > 0 || view.controlPlane.members > view.sites.length
        ? top
        : { ...top, height: Math.max(top.height, interior.height - NOTE_HEIGHT) },
    )
    if (storage.length === 0 && note.height > NOTE_HEIGHT)
      siteLayout.note = splitTop(note, note.height - NOTE_HEIGHT)[1]
    return left
  }
  // Failing that, the note shares the top row if there is room.
  const spareWidth = top.width - controlPlanes.length * CONTROL_PLANE_SIZE.width
  const hasNarrowClock = view.startsAt !== null && siteLayout.site === view.sites[1]?.name
  const noteWidth = hasNarrowClock ? CLOCK_WIDTH : NOTE_WIDTH
  const [left, note] = splitLeft(top, controlPlanes.length === 0 ? 0 : top.width - Math.max(spareWidth - 16, noteWidth))
  if (spareWidth >= noteWidth) siteLayout.note = note
  placeIn(siteLayout.note ? left : top)
  // A narrow site is tall enough to give the operator's call a row of its own.
  if (siteLayout.hasOperatorOnTop && !siteLayout.note) {
    const [callRow, podsBox] = splitTop(remainingBox, CONTROL_PLANE_SIZE.height)
    // The Service's arrow passes under it.
    siteLayout.note = { ...callRow, height: NOTE_HEIGHT + 12 }
    return podsBox
  }
  return remainingBox
}
