/** The customers' requests as steady flows: from their faces to the pod that serves them, or to where they fail. */
import type { PlatformView, ServiceRouteView } from '../../../../sim/ui/platform.ts'
import type { Flow } from '../../kit/flow.ts'
import { lengthOf, type Point } from '../../kit/layout.ts'
import { CUSTOMERS, type MessageEnds } from '../../kit/message-ends.ts'
import { shorten } from '../../lanes/routes.ts'
import { isMap } from '../../map/layout.ts'
import { areLinked, isSiteLost } from '../contents.ts'
import { faceCountOf } from '../labels.ts'
import type { PlatformLayout } from './layout.ts'
import { customerRouteOnMap, joinedToFaces, type CustomerTrip } from './map/routes.ts'
import { customerRouteOnPhone } from './phone-routes.ts'

export interface CustomerFlow extends MessageEnds {
  /** It outlives a change of outcome or of rate, so that the requests on their way go on. */
  readonly key: string
  readonly flow: Flow
  /** The drawn line, which may go on from where the requests stop to their pod. */
  readonly track: readonly Point[]
  readonly outcome: ServiceRouteView['outcome']
  /** On the map, it goes up to the message lane, where its direction is no longer obvious. */
  readonly isForwarded: boolean
  /** Says where requests that end at a cut were going. */
  readonly label?: Point & { readonly text: string; readonly anchor: 'start' | 'end' }
}

/** One drawn customer stands for this many requests, within the limits of what one can follow. */
const REQUESTS_PER_CUSTOMER = 200
const INTERVAL_MS = { min: 220, max: 1_100 }
/** On the map, a request stops this far from its pod's foot, so that it stays in its lane. */
const FACE_CLEARANCE = 32
/** Canvas units per second. The way through a load balancer is longer. */
const MAX_SPEED = { direct: 240, balanced: 320 }
const MIN_TRIP_SECONDS = 0.7
const MAX_LINGER_MS = 1_100
/** From the message lane, clear of what travels on it. */
const LABEL_RISE = 36
const LABEL_INSET = 16

/** Routes that are drawn alike become one flow. The flows take turns, at a pace that follows their rates. */
export function customerFlowsOf(view: PlatformView, layout: PlatformLayout): CustomerFlow[] {
  const routes = view.service?.routes ?? []
  const merged = new Map<string, ServiceRouteView & { points: Point[] }>()
  for (const route of routes.filter(({ rate }) => rate > 0)) {
    const trip = tripOf(view, route)
    const points = isMap(layout) ? customerRouteOnMap(layout, trip) : customerRouteOnPhone(view, layout, trip)
    if (points.length === 0) continue
    const id = JSON.stringify([points, route.outcome])
    merged.set(id, { ...route, points, rate: route.rate + (merged.get(id)?.rate ?? 0) })
  }
  const totalRate = routes.reduce((sum, { rate }) => sum + rate, 0)
  const intervalMs = Math.min(
    INTERVAL_MS.max,
    Math.max(INTERVAL_MS.min, Math.round((1_000 * REQUESTS_PER_CUSTOMER) / totalRate)),
  )
  const sites = [...merged.values()].map(route => (view.entryPoint ? route.entry : tripOf(view, route).site))
  return [...merged.values()].map((route, i) => {
    const { points, rate, outcome } = route
    const { entry, name, site, isCut } = tripOf(view, route)
    const key = `${sites[i]} ${sites.slice(0, i).filter(site => site === sites[i]).length}`
    const periodMs = Math.round((intervalMs * totalRate) / rate)
    // A short route would be crossed between two glances.
    const speed = Math.min(
      MAX_SPEED[view.entryPoint ? 'balanced' : 'direct'],
      Math.max(1, lengthOf(points)) / MIN_TRIP_SECONDS,
    )
    const flow = {
      speed,
      route: isMap(layout) ? shorten(points, FACE_CLEARANCE) : points,
      periodMs,
      offsetMs: i * intervalMs,
      lingerMs: Math.min(MAX_LINGER_MS, periodMs),
    }
    const ends = { from: isCut ? entry : CUSTOMERS, to: name || entry }
    const turn = isMap(layout) ? points.find(({ y }) => y === layout.rows.messages) : undefined
    const isNamed = turn && isCut && !view.entryPoint && points.at(-1)!.y === turn.y
    const label = isNamed ? labelAbove(turn, `vers ${site}`, layout) : undefined
    const track = isMap(layout) ? joinedToFaces(layout, points, faceCountOf(view.service!)) : points
    return { key, flow, track, outcome, isForwarded: turn !== undefined, label, ...ends }
  })
}

/** Between A and B, away from their voters, unless a third site has that room. */
function labelAbove({ x, y }: Point, text: string, { width, sites }: PlatformLayout): CustomerFlow['label'] {
  const [inwards, outwards] = x < width / 2 ? (['start', 'end'] as const) : (['end', 'start'] as const)
  if (Object.keys(sites).length > 2) return { text, x, y: y - LABEL_RISE, anchor: outwards }
  return { text, x: x + Math.sign(width / 2 - x) * LABEL_INSET, y: y - LABEL_RISE, anchor: inwards }
}

function tripOf(view: PlatformView, { entry, target }: ServiceRouteView): CustomerTrip {
  // With no VM left to serve them, customers still ask for the first.
  const name = target || (view.entryPoint ? '' : view.service!.endpoints.at(0)?.name)
  const node = view.pods.find(pod => pod.name === name)?.node ?? name
  const site = view.vms.find(vm => vm.name === node)?.site ?? (entry || view.sites[0].name)
  const from = entry || site
  const isCut = !isSiteLost(view, site) && !isSiteLost(view, from) && !areLinked(view, from, site)
  return { entry: from, name, site, isCut }
}
