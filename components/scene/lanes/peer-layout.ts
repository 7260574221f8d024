/**
 * The map for middle sites that do the same work as A and B. They get two floors and a lane, so the A–B link passes
 * under them and the result goes to the strip. A and B keep their places.
 */
import { bothWays, inset, splitLeft, straightLink, withoutLabels } from '../kit/layout.ts'
import { mapLayout, type MapRoom } from '../map/layout.ts'
import { withLanes, type LaneLayout } from './layout.ts'

/** What a middle site takes from the gap on each side of it, and leaves under it for the A–B link. */
const MARGIN = 38
const LINK_RISE = 12

/** @param laneDrop gives that much of the lower floor to the upper one */
export function peerLayout(names: readonly string[], needed: Partial<MapRoom>, laneDrop = 0): LaneLayout {
  const { width, height, sites, links, lanes, footer } = mapLayout(names, needed)
  const [left, right, ...middles] = names
  const ground = sites[left].height
  const enlarged = middles.map(
    name => [name, { ...inset(sites[name], middles.length > 1 ? 0 : -MARGIN, 0), height: ground - MARGIN }] as const,
  )
  const [command, result] = splitLeft(footer, sites[right].x)
  const layout = withLanes(
    { width, height, links, footer, command, result, sites: { ...sites, ...Object.fromEntries(enlarged) } },
    { portrait: false, heightAbove: () => lanes[left].above.height + laneDrop, hasData: () => true },
  )
  const y = ground - LINK_RISE
  const link = straightLink({ x: lanes[left].right, y }, { x: lanes[right].left, y })
  return {
    ...layout,
    lanes: {
      ...layout.lanes,
      [left]: { ...layout.lanes[left], bypass: link.points[0] },
      [right]: { ...layout.lanes[right], bypass: link.points[1] },
    },
    links: withoutLabels({ ...layout.links, ...bothWays(left, right, link) }),
  }
}
