/** The places of what votes on a site, and the way of a vote between two of them. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { linkName } from '../../../../core/drawing/link-name.ts'
import { boxAround, centreOf, grid, type Box, type Point } from '../../kit/layout.ts'
import { isMap, MAP_RADIUS } from '../../map/layout.ts'
import { UPRIGHT, type RequestLayout } from './layout.ts'
import { controlPlanesOn } from './parts.ts'

const MAX_CELL_SIZE = 2 * MAP_RADIUS + 8
/** Half the width of a vote. */
const VOTE_CLEARANCE = 48

/** Squares on one row or two: the control planes, then the stretched disks, then the witness. */
export function voterCellsOf(view: PlatformView, site: string, room: Box): Box[] {
  const storage = [
    view.stretchedStorage?.sites.includes(site),
    view.sites.some(each => each.name === site && each.witness),
  ]
  const count = controlPlanesOn(view, site).length + storage.filter(Boolean).length
  const sizeOn = (rows: number) => Math.min(MAX_CELL_SIZE, room.width / Math.ceil(count / rows), room.height / rows)
  const rows = sizeOn(2) > sizeOn(1) ? 2 : 1
  if (count === 0) return []
  const columns = Math.ceil(count / rows)
  return grid(boxAround(centreOf(room), columns * sizeOn(rows), rows * sizeOn(rows)), count, columns)
}

/** Each end is a control plane, or a site for its storage. Between A and B, it takes their own link. */
export function voteRoute(view: PlatformView, layout: RequestLayout, from: string, to: string): Point[] {
  const y = isMap(layout) ? layout.rows.messages : UPRIGHT.voteLaneY
  const [start, end] = [from, to].map(name => {
    const site = view.vms.find(vm => vm.name === name)?.site ?? name
    const cells = voterCellsOf(view, site, layout.places[site].votes)
    const cell = cells[controlPlanesOn(view, site).findIndex(vm => vm.name === name)] ?? cells.at(-1)
    return { site, isThird: site === view.sites[2]?.name, point: { x: centreOf(cell).x, y } }
  })
  if (start.site === end.site) return [start.point, end.point]
  const [near, far] = layout.links[linkName({ from: start.site, to: end.site })].points
  if (!start.isThird && !end.isThird) return [start.point, { ...near, y }, near, far, { ...far, y }, end.point]
  if (!isMap(layout)) return [start.point, end.point]
  if (start.isThird) return voteRoute(view, layout, to, from).toReversed()
  const x = layout.places[start.site].turnX
  return [start.point, { x, y }, { ...far, x }, { ...far, x: far.x + Math.sign(x - far.x) * VOTE_CLEARANCE }]
}
