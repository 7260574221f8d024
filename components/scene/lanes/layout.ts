/**
 * A layout for sites whose machines exchange messages. Each site has a lane: a horizontal strip without any label, with
 * the voters above it and the data below. The links join the lanes, so that a message hides nothing on its way.
 */
import { linkName } from '../../../core/drawing/link-name.ts'
import {
  interiorOf,
  linkAll,
  ROOF_OVERHANG,
  straightLink,
  type Box,
  type LinkPlace,
  type SceneLayout,
} from '../kit/layout.ts'

export interface Lane {
  readonly y: number
  readonly left: number
  readonly right: number
  /** Where clients come in: the end that faces no other site. */
  readonly entryX: number
  /** The room for the site's machines. */
  readonly above: Box
  readonly below: Box
}

export interface LaneLayout extends SceneLayout {
  readonly lanes: Readonly<Record<string, Lane>>
}

interface LaneOptions {
  readonly portrait: boolean
  /** Must be the same for sites that are side by side. */
  readonly heightAbove: (site: string) => number
  readonly hasData: (site: string) => boolean
}

/** That of a vote. */
export const LANE_HEIGHT = 48
/** Stacked sites leave this strip free on their right, for the way to their links. */
const PORTRAIT_MARGIN = 44
/** Beyond that strip, for the direction of a cut on the link that passes a site. */
const DIRECTION_ROOM = 32
/** From the floor of a middle site to the link that passes under it. */
const BYPASS_CLEARANCE = 28

export function withLanes(scene: SceneLayout, { portrait, heightAbove, hasData }: LaneOptions): LaneLayout {
  const order = Object.keys(scene.sites).sort(
    (a, b) => scene.sites[a].x - scene.sites[b].x || scene.sites[a].y - scene.sites[b].y,
  )
  const sites = { ...scene.sites }
  const lanes: Record<string, Lane> = {}
  const margin = PORTRAIT_MARGIN + (order.length > 2 ? DIRECTION_ROOM : 0)
  const portraitWidth = Math.min(...order.map(site => interiorOf(sites[site]).width)) - margin
  for (const [i, site] of order.entries()) {
    const box = sites[site]
    const interior = { ...interiorOf(box), ...(portrait && { width: portraitWidth }) }
    const above = { ...interior, height: heightAbove(site) }
    const y = above.y + above.height + LANE_HEIGHT / 2
    const below = { ...interior, y: y + LANE_HEIGHT / 2, height: interior.height - above.height - LANE_HEIGHT }
    const [left, right] = [box.x + ROOF_OVERHANG, box.x + box.width - ROOF_OVERHANG]
    lanes[site] = { y, left, right, above, below, entryX: portrait || i === 0 ? left + 12 : right - 12 }
    if (!portrait && order.length === 3 && i === 1 && !hasData(site)) sites[site] = { ...box, height: below.y - 4 }
  }

  function placeLink(from: string, to: string, between: readonly string[]): LinkPlace {
    const original = scene.links[linkName({ from, to })]
    const [a, b] = [lanes[from], lanes[to]]
    if (portrait) {
      // The label of a link that passes a site would lie on the next link.
      const x = a.above.x + portraitWidth + PORTRAIT_MARGIN / 2
      return between.length > 0
        ? { ...original, label: undefined }
        : straightLink({ ...original.points[0], x }, { ...original.points[1], x })
    }
    const start = { x: a.right, y: a.y }
    const end = { x: b.left, y: b.y }
    if (between.length === 0) return { ...straightLink(start, end), label: undefined }
    const y = sites[between[0]].height + BYPASS_CLEARANCE
    const link = straightLink({ ...start, y }, { ...end, y })
    // With more than three sites, the link passes under its ends too, and rises to them.
    const [rise, fall] = [from, to].map((site, i) => ({ ...link.points[i], y: Math.min(y, sites[site].height) }))
    return { ...link, points: [rise, ...link.points, fall], label: undefined }
  }

  const links = linkAll(order, (i, j) => placeLink(order[i], order[j], order.slice(i + 1, j)))
  return { ...scene, sites, links, lanes }
}
