/** Where the cuts between members are drawn, and which cut stops a message. */
import { linkName, type LinkEnds } from '../../../core/drawing/link-name.ts'
import type { EtcdView, LinkView } from '../../../sim/ui/etcd.ts'
import type { Point } from '../kit/layout.ts'
import { blockedDirection, isCut } from '../topology/labels.ts'
import { laneOf, type Layout } from './layout.ts'
import { crossesPartition, isSiteTrafficBlocked } from './links.ts'
import { placeOf, radiusOf, routeBetween } from './routes.ts'

export interface PlacedCut {
  readonly link: LinkView
  readonly cross: Point
  /** The route between the two members, or a wall beside one that is cut off from all the others. */
  readonly line: readonly Point[]
}

/** Leaves out those that a cut between sites already shows. */
export function memberCutsOf(view: EtcdView, layout: Layout): PlacedCut[] {
  const links = view.links.filter(({ kind }) => kind === 'member')
  const isIsolated = (name: string) => links.every(link => isCut(link) || ![link.from, link.to].includes(name))
  return links
    .filter(link => isCut(link) && !crossesPartition(view, link))
    .map(link => {
      const [near, far] = isIsolated(link.from) ? [link.from, link.to] : [link.to, link.from]
      const place = layout.members[near]
      const route = routeBetween(layout, near, far)!
      const isClear = ({ x, y }: Point) => Math.hypot(x - place.x, y - place.y) > radiusOf(place) + 14
      const onRamp = route.find(isClear) ?? place
      if (!isIsolated(near)) return { link, cross: onRamp, line: route.slice(route.indexOf(onRamp)) }
      const side = Math.sign(onRamp.x - place.x)
      const x = place.x + (side * place.cell.width) / 2
      const line = [
        { x, y: laneOf(place.cell) },
        { x, y: place.cell.y + place.cell.height },
      ]
      // A cross on the lane would seem to stop the messages that only pass by.
      const isAtEndOfLane = Object.values(layout.members).every(m => m.y === place.y && side * (m.x - place.x) >= 0)
      return { link, cross: isAtEndOfLane ? line[0] : onRamp, line }
    })
}

/** The cross that stops what is sent from one member or client to another, if any. */
export function cutBetween(view: EtcdView, layout: Layout, { from, to }: LinkEnds): Point | undefined {
  const sites = { from: placeOf(layout, from)!.site, to: placeOf(layout, to)!.site }
  if (isSiteTrafficBlocked(view, sites.from, sites.to)) return layout.links[linkName(sites)].middle
  return memberCutsOf(view, layout).find(
    ({ link }) => [link.from, link.to].every(end => end === from || end === to) && blockedDirection(link)?.[0] !== to,
  )?.cross
}
