/** The places of what votes on a site, and the way of a vote between two of them. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { linkName } from '../../../../core/drawing/link-name.ts'
import { centreOf, type Box, type Point } from '../../kit/layout.ts'
import { packCells } from '../layout.ts'
import { VOTES_ROW, type RequestLayout } from './layout.ts'
import { controlPlanesOn } from './parts.ts'

const MAX_CELL_WIDTH = 72

/** The control planes, then the stretched disks, then the witness. */
export function voterCellsOf(view: PlatformView, site: string, row: Box): Box[] {
  const storage = [
    view.stretchedStorage?.sites.includes(site),
    view.sites.some(each => each.name === site && each.witness),
  ]
  return packCells(row, controlPlanesOn(view, site).length + storage.filter(Boolean).length, MAX_CELL_WIDTH)
}

/** Each end is a control plane, or a site for its storage. Between A and B, it takes their own link. */
export function voteRoute(view: PlatformView, layout: RequestLayout, from: string, to: string): Point[] {
  const [start, end] = [from, to].map(name => {
    const site = view.vms.find(vm => vm.name === name)?.site ?? name
    const cells = voterCellsOf(view, site, layout.places[site].votes)
    const cell = cells[controlPlanesOn(view, site).findIndex(vm => vm.name === name)] ?? cells.at(-1)
    return { site, point: { x: centreOf(cell).x, y: VOTES_ROW.laneY } }
  })
  if (start.site === end.site || [start.site, end.site].includes(view.sites[2]?.name)) return [start.point, end.point]
  const { points } = layout.links[linkName({ from: start.site, to: end.site })]
  const [near, far] = start.point.x < end.point.x ? points : points.toReversed()
  return [start.point, { ...near, y: VOTES_ROW.laneY }, near, far, { ...far, y: VOTES_ROW.laneY }, end.point]
}
