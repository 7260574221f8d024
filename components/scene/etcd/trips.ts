/** The part of its route that a message of a given size travels, clear of both ends and short of any cut. */
import type { LinkEnds } from '../../../core/drawing/link-name.ts'
import type { EtcdView } from '../../../sim/ui/etcd.ts'
import type { Point } from '../kit/layout.ts'
import { cutBetween } from './cuts.ts'
import { BACKUP, type Layout } from './layout.ts'
import { gapBetween, placeOf, radiusOf, routeBetween, type Route, type Size } from './routes.ts'
import { isLeader } from './roles.ts'

export interface Trip {
  /** The positions of the message's centre if nothing stops it. */
  readonly whole: Route
  /** The start of `whole`, up to a cut. */
  readonly travelled: Route
  readonly isBlocked: boolean
  /** The drawn path, from the sender's edge to the receiver's or to the cut. */
  readonly trail: Route
}

const MARGIN = 4
const CROSS_RADIUS = 22
const CROWN_RADIUS = 22
/** In a row, a backup has no icon: its route starts on the first letter of its name. */
const BACKUP_NAME_RADIUS = 8
/** Keeps a trail outside the ring of a timer. */
const TRAIL_SIZE = { width: 20, height: 20 }
/** On a short route, a message may cover a crown, or it would hardly move. */
const MAX_SHARE_FOR_CROWN = 0.5

/** Null if the sender or the receiver is not in the scene. */
export function tripOf(view: EtcdView, layout: Layout, ends: LinkEnds, size: Size): Trip | null {
  const route = routeBetween(layout, ends.from, ends.to)
  if (!route) return null
  const cut = cutBetween(view, layout, ends)

  /** How many of the first points would put the message on the member or client that they start from. */
  function coveredCount(points: Route, name: string, box: Size): number {
    const place = placeOf(layout, name)!
    const radius = name === BACKUP && layout.clients[name].inline ? BACKUP_NAME_RADIUS : radiusOf(place)
    const crown = view.members.some(m => m.name === name && isLeader(m)) && {
      x: place.x,
      y: place.y - radiusOf(place) - CROWN_RADIUS,
    }
    const covers = (point: Point, i: number) =>
      gapBetween(point, box, place) < radius + MARGIN ||
      (crown && i < MAX_SHARE_FOR_CROWN * points.length && gapBetween(point, box, crown) < CROWN_RADIUS)
    return points.findIndex((point, i) => !covers(point, i))
  }

  const clearOfEnds = (box: Size): Route => {
    const points = route.slice(
      coveredCount(route, ends.from, box),
      route.length - coveredCount(route.toReversed(), ends.to, box),
    )
    return points.length > 1 ? points : [route[route.length >> 1]]
  }

  function upToCut(points: Route, box: Size): Route {
    if (!cut) return points
    const firstOnCross = points.findIndex(point => gapBetween(point, box, cut) < CROSS_RADIUS)
    return points.slice(0, Math.max(1, firstOnCross))
  }

  const whole = clearOfEnds(size)
  return {
    whole,
    travelled: upToCut(whole, size),
    isBlocked: cut !== undefined,
    trail: upToCut(clearOfEnds(TRAIL_SIZE), TRAIL_SIZE),
  }
}
