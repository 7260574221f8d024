/** On the map, the frame of a side's workers: a column around its pods, with a tab that faces the third site. */
import { boxAround } from '../../kit/layout.ts'
import type { RequestLayout } from './layout.ts'

/** `above` is from the database, and `below` from the pod. */
const COLUMN = { width: 128, above: 84, below: 92 }
/** `offset` is from the middle of the column to that of the tab's text. */
const TAB = { width: 148, height: 104, offset: 128 }

export function workerFrameOf({ places, width }: RequestLayout, site: string) {
  const { pod, database } = places[site]
  const inwards = Math.sign(width / 2 - pod.x)
  const onTab = (dx: number, dy = 0) => ({ x: pod.x + inwards * (TAB.offset + dx), y: database.y + dy })
  const top = database.y - COLUMN.above
  const column = { x: pod.x - COLUMN.width / 2, y: top, width: COLUMN.width, height: pod.y + COLUMN.below - top }
  return {
    // The tab reaches under the column, which hides its corners on that side.
    boxes: [column, boxAround(onTab(-10), TAB.width + 20, TAB.height)],
    name: onTab(0, -28),
    status: onTab(0, 17),
    /** Where the reports leave. */
    exit: onTab(TAB.width / 2),
  }
}
