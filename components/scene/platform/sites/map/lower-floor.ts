/** Places a site's load balancer, storage, VMs and pods in a row that starts near the customers, and its nodes. */
import { drawnSpreadConstraintOf } from '../../../../../core/drawing/spread-subject.ts'
import type { PlatformView, PodView } from '../../../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, inset, splitTop, type Box } from '../../../kit/layout.ts'
import { measureText } from '../../../kit/text.ts'
import { MAP_RADIUS, MAP_ROOM } from '../../../map/layout.ts'
import { type PodGrouping, type SiteContents } from '../../contents.ts'
import {
  NODE_HEADING_HEIGHT,
  packCells,
  placeNodeCards,
  podsOn,
  sliceOf,
  toNamedBoxes,
  type Side,
  type SiteLayout,
} from '../layout.ts'

export interface Floor {
  readonly view: PlatformView
  readonly contents: SiteContents
  readonly grouping: PodGrouping
  readonly detail: boolean
  readonly side: Side
}

interface Column {
  readonly width: number
  readonly place: (siteLayout: SiteLayout, box: Box) => void
}

const WIDTHS = { loadBalancer: 180, storage: 130, vm: 200, pod: 100, node: 195, detailedNode: 390 }
const MIN_WIDTH_WITH_PODS = 320
const MIN_POD_WIDTH = 44
/** A crowded row shrinks to this share of its width before the map grows. */
const MIN_SCALE = 0.7
const MAX_COLUMN_PADDING = 80
/** Beside other columns, just enough for the database's pod to have its full size. */
const DATABASE_PADDING = 16
/** Beyond this, the pods of all the workloads share one column. */
const MAX_POD_COLUMNS = 6
/** Along the outer wall, for a command on its way up from the terminal. */
const COMMAND_ROOM = 44
const CAPTION_HEIGHT = 22
const DETAILED_NODE = { podRowHeight: 52, gap: 10 }
const ROW_HEIGHT = MAP_ROOM.lowerHeight
const POD_COUNT_HEIGHT = 64

export const hasPodCount = ({ view, contents, side }: Floor) =>
  side !== 'middle' && contents.nodes.length > 0 && drawnSpreadConstraintOf(view) !== undefined

/** It does not depend on where the pods run, so that the sites keep their size. */
export function lowerWidthOf(floor: Floor): number {
  const { view, contents, grouping, detail, side } = floor
  const { length } = contents.nodes
  const machinesWidth = widthOf(machineColumnsOf(floor))
  if (grouping === 'node' && length > 0)
    return Math.max(MIN_SCALE * machinesWidth, detail ? WIDTHS.detailedNode : Math.min(2, length) * WIDTHS.node)
  if (length === 0) return (side === 'middle' ? 1 : MIN_SCALE) * machinesWidth
  const podsWidth = Math.min(MAX_POD_COLUMNS, view.workloads.length) * WIDTHS.pod
  return Math.max(MIN_WIDTH_WITH_PODS, MIN_SCALE * (machinesWidth + podsWidth))
}

export function lowerHeightOf(floor: Floor): number {
  const { nodes, pods } = floor.contents
  if (floor.grouping !== 'node' || nodes.length === 0) return ROW_HEIGHT
  // Without machines above the nodes, the count is on the message lane.
  const countHeight = hasPodCount(floor) ? POD_COUNT_HEIGHT : 0
  const machinesHeight = Math.sign(machineColumnsOf(floor).length) * (ROW_HEIGHT + countHeight)
  if (!floor.detail) return machinesHeight + Math.ceil(nodes.length / 2) * ROW_HEIGHT
  return nodes.reduce((sum, { name }) => sum + detailedHeightOf(podsOn(pods, name)), machinesHeight)
}

export function placeLowerFloor(siteLayout: SiteLayout, floor: Floor, area: Box): void {
  const { view, contents, grouping, detail, side } = floor
  const columns = [...machineColumnsOf(floor), ...(grouping === 'node' ? [] : podColumnsOf(siteLayout, floor))]
  const [row, rest] = splitTop(area, grouping === 'node' ? Math.sign(columns.length) * ROW_HEIGHT : area.height)
  const nodesArea = splitTop(rest, hasPodCount(floor) && columns.length > 0 ? POD_COUNT_HEIGHT : 0)[1]
  const isCentred = side === 'middle' || view.workloads.length === 0
  const hasCommand = view.clients.some(({ requests }) => requests.length > 0 || columns.length === 1)
  const room = row.width - (!isCentred && hasCommand ? COMMAND_ROOM : 0)
  const scale = Math.min(1, room / widthOf(columns))
  const spare = room - scale * widthOf(columns)
  // The database goes to the far end, which leaves room for the Service's arrow.
  const hasDatabase = !isCentred && grouping === 'site' && contents.pods.some(pod => pod.workload === view.database)
  const padding = Math.min(
    hasDatabase && columns.length > 1 ? DATABASE_PADDING : MAX_COLUMN_PADDING,
    spare / columns.length,
  )
  const unused = spare - padding * columns.length
  let start = hasDatabase ? (-padding / 2) * Math.sign(columns.length - 1) : unused / (isCentred ? 2 : 6)
  for (const [i, { width, place }] of columns.entries()) {
    if (hasDatabase && i === columns.length - 1) start = room - scale * width - padding
    place(siteLayout, sliceOf(row, side, start, scale * width + padding))
    start += scale * width + padding
  }
  if (grouping !== 'node') return
  if (detail) placeDetailedNodes(siteLayout, contents, nodesArea)
  else placeNodeCards(siteLayout, contents, inset(nodesArea, 3, -2), 8)
  if (!hasPodCount(floor)) return
  const top = siteLayout.nodes[0].box.y
  siteLayout.podCount = { ...nodesArea, y: top - POD_COUNT_HEIGHT, height: POD_COUNT_HEIGHT }
}

const widthOf = (columns: readonly Column[]) => columns.reduce((sum, { width }) => sum + width, 0)
const column = (width: number, place: Column['place']): Column => ({ width, place })

const machineColumnsOf = ({ contents: { hasLoadBalancer, storage, appVms } }: Floor): Column[] => [
  ...(hasLoadBalancer ? [column(WIDTHS.loadBalancer, (site, box) => (site.loadBalancer = box))] : []),
  ...storage.map(item => column(WIDTHS.storage, (site, box) => site.storage.push({ ...item, box }))),
  ...appVms.map(({ name }) => column(WIDTHS.vm, (site, box) => site.vms.push({ name, box }))),
]

/** The customers' workload comes first and the database last, so that no request passes under the database. */
function podColumnsOf({ hasOperatorOnTop }: SiteLayout, { view, contents }: Floor): Column[] {
  const rankOf = (name: string) => Number(name === view.database) - Number(name === view.service?.workload)
  const pods = contents.pods.filter(pod => !hasOperatorOnTop || pod.workload !== view.operator)
  const groups = view.workloads
    .map(workload => ({ ...workload, own: pods.filter(pod => pod.workload === workload.name) }))
    .filter(({ own }) => own.length > 0)
    .sort((a, b) => rankOf(a.name) - rankOf(b.name))
  if (groups.length > MAX_POD_COLUMNS)
    return [column(pods.length * WIDTHS.pod, (site, box) => placePods(site, pods, box))]
  return groups.map(({ name, own }) =>
    column(Math.max(WIDTHS.pod * own.length, measureText(name, 26)), (site, box) => {
      site.columns.push({ name, box })
      placePods(site, own, box)
    }),
  )
}

function placePods(siteLayout: SiteLayout, pods: readonly PodView[], box: Box): void {
  const area = splitTop(box, CAPTION_HEIGHT)[1]
  const row = boxAround(centreOf(area), Math.min(area.width, 1.1 * pods.length * WIDTHS.pod), area.height)
  const cells = row.width < pods.length * MIN_POD_WIDTH ? packCells(row, pods.length) : grid(row, pods.length)
  const slots = cells.map(cell => ({
    ...cell,
    r: Math.min(MAP_RADIUS, 0.36 * box.width, cell.width / 2, cell.height / 2),
  }))
  siteLayout.pods.push(...toNamedBoxes(pods, slots))
}

const detailedHeightOf = ({ length }: readonly PodView[]) =>
  NODE_HEADING_HEIGHT + Math.max(1, Math.ceil(length / 2)) * DETAILED_NODE.podRowHeight + DETAILED_NODE.gap

function placeDetailedNodes(siteLayout: SiteLayout, { nodes, pods }: SiteContents, area: Box): void {
  let y = nodes.reduce(
    (top, { name }) => top - detailedHeightOf(podsOn(pods, name)),
    area.y + area.height + DETAILED_NODE.gap,
  )
  for (const { name } of nodes) {
    const own = podsOn(pods, name)
    const box = { ...area, y, height: detailedHeightOf(own) - DETAILED_NODE.gap }
    const body = inset(splitTop(box, NODE_HEADING_HEIGHT - 4)[1], 6, 3)
    siteLayout.nodes.push({ name, box })
    siteLayout.pods.push(...toNamedBoxes(own, grid(body, own.length, Math.min(2, own.length))))
    y += detailedHeightOf(own)
  }
}
