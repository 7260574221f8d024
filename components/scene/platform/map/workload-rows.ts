/** Where workloads are compared, each has one row across the map: its pods on A, its result, then its pods on B. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { boxAround, centreOf, type Box } from '../../kit/layout.ts'
import { measureText } from '../../kit/text.ts'
import { LANE_HEIGHT } from '../../lanes/layout.ts'
import type { SiteContents } from '../contents.ts'
import { sliceOf, type Side, type SiteLayout } from '../layout.ts'

/** From the middle of the first row to that of the last. */
const ROWS_SPAN = 128
const MAX_ROW_HEIGHT = 64
/** Before a row's first pod, for a customer's face or the icon of the pod's node. */
const ENTRANCE_WIDTH = 50

/** From the top. The customers' workload is last, on the lane of their requests, which is at `lastY`. */
export function workloadRowsOf({ workloads, service }: PlatformView, lastY: number) {
  const rankOf = (name: string) => Number(name === service?.workload)
  const height = Math.min(MAX_ROW_HEIGHT, ROWS_SPAN / (workloads.length - 1))
  return workloads
    .toSorted((a, b) => rankOf(a.name) - rankOf(b.name))
    .map((workload, i) => ({ workload, height, y: lastY - (workloads.length - 1 - i) * height }))
}

export function placeWorkloadRows(
  siteLayout: SiteLayout,
  { view, contents, side }: { view: PlatformView; contents: SiteContents; side: Side },
  area: Box,
): void {
  const entrance = ENTRANCE_WIDTH + Math.max(...view.nodes.map(({ name }) => measureText(name, 24)))
  for (const { workload, y, height } of workloadRowsOf(view, area.y + area.height + LANE_HEIGHT / 2)) {
    const row = boxAround({ ...centreOf(area), y }, area.width, height)
    const pods = contents.pods.filter(pod => pod.workload === workload.name)
    const width = Math.min(height, (row.width - entrance) / pods.length)
    const slotAt = (rank: number) => ({ ...sliceOf(row, side, entrance + rank * width, width), r: 0.44 * width })
    siteLayout.pods.push(...pods.map(({ name }, rank) => ({ name, box: slotAt(rank) })))
    const taken = pods.length > 0 ? entrance + pods.length * width : 0
    siteLayout.workloads.push({ name: workload.name, box: sliceOf(row, side, taken, row.width - taken) })
  }
}
