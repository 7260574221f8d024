/** What the control planes' etcd members send each other, and where their votes are drawn. */
import type { PlatformView } from '../../../../sim/ui/platform.ts'
import { centreOf, type Point } from '../../kit/layout.ts'
import type { RaftFlow } from '../../kit/raft-flows.ts'
import { shorten } from '../../lanes/routes.ts'
import { isMap } from '../../map/layout.ts'
import { isBlocked } from '../../topology/labels.ts'
import { hasReachableMajority, reachableVoters } from '../contents.ts'
import { isBypass, linkBetween } from '../links.ts'
import { countedVotersOf } from '../votes.ts'
import { vmBox, type PlatformLayout } from './layout.ts'
import { memberRouteOnMap } from './map/routes.ts'
import { voterShapeOf } from './shapes.ts'

/** From the edge of a member to the centre of its message. */
const CLEARANCE = 27
/** From the edge of a member to the end of a dotted line. */
const TRACK_GAP = 6
const [ABOVE, BELOW] = [-1, 1]
/** A route between sites starts with the member, a corner, and the near end of the link. */
const POINTS_UP_TO_LINK = 3
/** From the cross of a cut link to the centre of a call. */
const CUT_CLEARANCE = 76
/** Of a mark of `KitTally`. */
const MARK_WIDTH = 46
const HEARTBEAT_TIMING = { periodMs: 1_600, lingerMs: 200 }
const CALL_TIMING = { periodMs: 3_000, lingerMs: 900 }

const siteOf = ({ vms }: PlatformView, member: string) => vms.find(({ name }) => name === member)!.site

/**
 * A row of marks under the sites would seem to give their votes, so each mark goes under its voter. Empty if they
 * would overlap. The positions are those of a tally that is centred on the canvas, then scaled.
 */
export function markXsOf(view: PlatformView, layout: PlatformLayout, scale: number): number[] {
  // The tally has the gathered votes first, then the awaited ones, then the missing ones.
  const voters = new Set([...countedVotersOf(view), ...view.vms.filter(vm => vm.role === 'control-plane')])
  const xs = [...voters].map(vm => (centreOf(vmBox(layout, vm.name, vm.site)!).x - layout.width / 2) / scale)
  const doOverlap = xs.some((x, i) => xs.slice(0, i).some(other => Math.abs(x - other) < MARK_WIDTH))
  return layout.isStacked || doOverlap ? [] : xs
}

/** Along the drawn link, and clear of the other members. A small message, such as a heart, comes nearer. */
export function routeBetweenMembers(
  view: PlatformView,
  layout: PlatformLayout,
  from: string,
  to: string,
  isSmall = false,
): Point[] {
  if (isMap(layout)) return memberRouteOnMap(view, layout, from, to, isSmall)
  const [fromSite, toSite] = [siteOf(view, from), siteOf(view, to)]
  const beside = (name: string, side: number) => {
    const { x, y, r } = voterShapeOf(vmBox(layout, name, siteOf(view, name))!)
    return { x, y: y + side * (r + CLEARANCE) }
  }
  const link = linkBetween(layout, fromSite, toSite)
  if (!link) return [beside(from, ABOVE), beside(to, ABOVE)]
  if (layout.isStacked) {
    const side = link.points[0].y < link.middle.y ? BELOW : ABOVE
    return throughColumns(beside(from, side), link.points, beside(to, -side))
  }
  const passesThirdSite = isBypass(layout, fromSite, toSite)
  if (passesThirdSite && view.nodes.length > 0) {
    // The way down is taken, so the message uses the gaps between the sites.
    const gaps = link.points.map(({ x, y }) => ({ x: x + Math.sign(link.middle.x - x) * CLEARANCE, y }))
    return throughColumns(beside(from, ABOVE), gaps, beside(to, ABOVE))
  }
  const [start, end] = [from, to].map(name => beside(name, passesThirdSite ? BELOW : ABOVE))
  return [start, { x: start.x, y: link.middle.y }, ...link.points, { x: end.x, y: link.middle.y }, end]
}

/** Where a line that comes from `towards` meets a member. */
export function edgeOf(view: PlatformView, layout: PlatformLayout, member: string, towards: Point): Point {
  const voter = voterShapeOf(vmBox(layout, member, siteOf(view, member))!)
  return shorten([towards, voter], voter.r + TRACK_GAP).at(-1)!
}

const throughColumns = (start: Point, [first, last]: readonly Point[], end: Point) => [
  start,
  { x: first.x, y: start.y },
  first,
  last,
  { x: last.x, y: end.y },
  end,
]

/**
 * Heartbeats and unanswered calls are drawn only where no customers compete for the eye. With stretched storage, only
 * the map has a lane for them, once the mirroring and the witness's vote have left it.
 */
export function hasMemberFlows({ service, stretchedStorage, store }: PlatformView, layout: PlatformLayout): boolean {
  if (service) return false
  return !stretchedStorage || (isMap(layout) && stretchedStorage.staleSite !== '' && Boolean(store?.leader))
}

/** The leader's heartbeats, or else a minority's unanswered call. Empty during an election. */
export function memberFlowsOf(view: PlatformView, layout: PlatformLayout): RaftFlow[] {
  const { leader, members } = view.store!
  const from = leader || members.find(({ role }) => role === 'candidate')?.name
  if (!from || (!leader && hasReachableMajority(view))) return []
  const site = siteOf(view, from)
  const reached = reachableVoters(view, site).map(({ name }) => name)
  if (leader) {
    return reached
      .filter(to => to !== from)
      .map(to => {
        const route = routeBetweenMembers(view, layout, from, to, true)
        const trail = [edgeOf(view, layout, from, route[0]), ...route, edgeOf(view, layout, to, route.at(-1)!)]
        return { message: { type: 'MsgHeartbeat', from, to }, trail, flow: { route, ...HEARTBEAT_TIMING } }
      })
  }
  // One call to each other site is enough to show that nobody answers.
  const silentBySite = new Map(
    members.filter(({ name }) => !reached.includes(name)).map(({ name }) => [siteOf(view, name), name]),
  )
  silentBySite.delete(site)
  return [...silentBySite].map(([farSite, to]) => {
    const whole = routeBetweenMembers(view, layout, from, to)
    // A call stops short of a member that is starting, which has a label above it.
    const isStarting = view.vms.some(vm => vm.site === farSite && vm.status === 'booting')
    const toLink = isMap(layout)
      ? shorten(whole.slice(0, whole.indexOf(linkBetween(layout, site, farSite)!.middle) + 1), CUT_CLEARANCE)
      : whole.slice(0, POINTS_UP_TO_LINK)
    const route = isBlocked(view.links, site, farSite) || isStarting ? toLink : whole
    const trail = [edgeOf(view, layout, from, route[0]), ...route]
    // On a phone, the cross is at the very end of the line, where a call would cover it.
    const clearance = !isMap(layout) && isBlocked(view.links, site, farSite) ? CUT_CLEARANCE : 0
    return { message: { type: 'MsgVote', from, to }, trail, flow: { route: shorten(route, clearance), ...CALL_TIMING } }
  })
}
