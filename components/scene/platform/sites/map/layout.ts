/** Places the cluster on the map: control planes and the operator upstairs, everything else downstairs. */
import { drawnSpreadConstraintOf } from '../../../../../core/drawing/spread-subject.ts'
import type { PlatformView } from '../../../../../sim/ui/platform.ts'
import { boxAround, centreOf, grid, splitTop, withoutLabels, type Box } from '../../../kit/layout.ts'
import { MAP_RADIUS, MAP_ROOM, mapLayout, type MapLayout } from '../../../map/layout.ts'
import {
  hasLoadGauge,
  hasSpreadControlPlanes,
  podGroupingOf,
  siteContentsOf,
  type SiteContents,
} from '../../contents.ts'
import { emptySiteLayout, sliceOf, toNamedBoxes, type PlatformLayout, type SiteLayout } from '../layout.ts'
import { hasPodCount, lowerHeightOf, lowerWidthOf, placeLowerFloor, type Floor } from './lower-floor.ts'

export type PlatformMap = PlatformLayout & MapLayout

const VOTER_PITCH = { min: 90, max: 150, alone: 116, aboveCount: 78 }
const OPERATOR_WIDTH = 116
/** Between a wall and the voters, so that a vote from the third site is seen to travel. */
const VOTE_ROOM = 44
const GAUGE_HEIGHT = 96
/** A middle site has no lanes, but the captions of its pods need this room. */
const MIDDLE_MARGIN = 48
/** Holds a whole terminal, and the statistics under it. */
const DETAILED_STRIP_HEIGHT = { plain: 190, withManifest: 240 }

/** `detail` draws the pods inside their nodes, with their names. */
export function platformMapOf(view: PlatformView, { detail }: { detail: boolean }): PlatformMap {
  const grouping = detail && view.nodes.length > 0 ? 'node' : podGroupingOf(view)
  const names = view.sites.map(({ name }) => name)
  const floors = names.map((site, index): Floor => ({
    view,
    grouping,
    detail,
    contents: siteContentsOf(view, site),
    side: (['left', 'right'] as const)[index] ?? 'middle',
  }))
  const [sides, middles] = [floors.slice(0, 2), floors.slice(2)]
  const widthOf = (floor: Floor) => Math.max(upperWidthOf(floor), lowerWidthOf(floor))
  const map = mapLayout(names, {
    sideWidth: Math.max(...sides.map(widthOf)),
    middleWidth: Math.max(...middles.map(widthOf)),
    upperHeight: Math.max(...sides.map(upperHeightOf), ...middles.map(middleHeightOf)),
    lowerHeight: Math.max(...sides.map(lowerHeightOf)),
    stripHeight: detail ? DETAILED_STRIP_HEIGHT[drawnSpreadConstraintOf(view) ? 'withManifest' : 'plain'] : 0,
  })
  const siteLayouts = names.map((site, i) => placeSite(site, floors[i], map))
  const sites = { ...map.sites }
  if (!detail && hasOnlyVoters(view))
    for (const site of names.slice(0, 2)) sites[site] = { ...sites[site], height: map.lanes[site].below.y + 14 }
  // What is said of Pending pods takes the place of the link's label.
  const links = names.length === 2 && view.pods.some(pod => !pod.node) ? withoutLabels(map.links) : map.links
  return { ...map, sites, links, grouping, isStacked: false, siteLayouts }
}

/** The sites then have no lower floor, and the count of votes takes its room. */
export const hasOnlyVoters = (view: PlatformView) =>
  hasSpreadControlPlanes(view) &&
  !view.entryPoint &&
  !view.stretchedStorage &&
  view.vms.every(vm => vm.role === 'control-plane' && vm.copies.length === 0)

const hasGauge = ({ view, contents, detail }: Floor) => contents.appVms.length > 0 && (detail || hasLoadGauge(view))
const votersHeightOf = ({ controlPlanes }: SiteContents) => (controlPlanes.length > 0 ? MAP_ROOM.upperHeight : 0)
const upperHeightOf = (floor: Floor) => votersHeightOf(floor.contents) + (hasGauge(floor) ? GAUGE_HEIGHT : 0)

function upperWidthOf(floor: Floor): number {
  const { length } = floor.contents.controlPlanes
  if (hasPodCount(floor)) return length * VOTER_PITCH.aboveCount
  return length * VOTER_PITCH.min + (floor.view.operator && floor.side !== 'middle' ? OPERATOR_WIDTH : 0)
}

function middleHeightOf(floor: Floor): number {
  const margin = upperHeightOf(floor) + floor.contents.nodes.length > 0 ? MIDDLE_MARGIN : 0
  return upperHeightOf(floor) + (lowerWidthOf(floor) > 0 ? lowerHeightOf(floor) + margin : 0)
}

function placeSite(site: string, floor: Floor, { lanes, rows }: MapLayout): SiteLayout {
  const { above, below } = lanes[site]
  const siteLayout = emptySiteLayout(site)
  placeUpperFloor(siteLayout, floor, boxAround({ ...centreOf(above), y: rows.voters }, above.width, 2.3 * MAP_RADIUS))
  const { view, side } = floor
  if (hasGauge(floor)) siteLayout.load = { ...splitTop(above, votersHeightOf(floor.contents))[1], height: GAUGE_HEIGHT }
  const underUpperFloor = above.y + upperHeightOf(floor)
  // Without control planes, no vote needs the message lane, so the applications' VMs take its room.
  const top = view.controlPlane.members === 0 ? Math.max(underUpperFloor, rows.voters) : below.y
  const area =
    side === 'middle'
      ? { ...above, y: underUpperFloor, height: lowerHeightOf(floor) }
      : splitTop(below, top - below.y)[1]
  placeLowerFloor(siteLayout, floor, area)
  return siteLayout
}

function placeUpperFloor(siteLayout: SiteLayout, floor: Floor, row: Box): void {
  const { view, grouping, side, contents } = floor
  const { length } = contents.controlPlanes
  const between = (start: number, end: number) => sliceOf(row, side, start, end - start)
  const slotsIn = (box: Box, count: number) =>
    grid(box, count).map(cell => ({ ...cell, r: Math.min(MAP_RADIUS, cell.width / 2 - 6) }))
  const operators = contents.pods.filter(pod => pod.workload === view.operator)
  let votersBox = boxAround(centreOf(row), Math.min(row.width, length * VOTER_PITCH.max), row.height)
  if (hasPodCount(floor)) {
    // Small and in the outer corner, so that the count is not taken for theirs.
    votersBox = between(row.width - length * VOTER_PITCH.aboveCount, row.width)
  } else if (grouping === 'site' && side !== 'middle' && operators.length > 0) {
    const [start, end] = [length === 1 ? VOTE_ROOM : 0, row.width - OPERATOR_WIDTH]
    votersBox = between(start, start + length * VOTER_PITCH.min)
    siteLayout.hasOperatorOnTop = true
    if (length < 2) siteLayout.note = between(start + votersBox.width, end)
    siteLayout.pods.push(...toNamedBoxes(operators, slotsIn(between(end, row.width), operators.length)))
  } else if (side !== 'middle' && length === 1) {
    votersBox = boxAround(centreOf(row), VOTER_PITCH.alone, row.height)
    siteLayout.note = between((row.width + votersBox.width) / 2, row.width)
  }
  siteLayout.vms.push(...toNamedBoxes(contents.controlPlanes, slotsIn(votersBox, length)))
}
