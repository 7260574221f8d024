/** What moves in the fleet drawing: customers' requests, the database's copies, and the messages that decide. */
import { linkName } from '../../../core/drawing/link-name.ts'
import type { FleetView, FlightView, SiteView, UsersView } from '../../../sim/ui/fleet.ts'
import { centreOf, inset, lengthOf, ROOF_OVERHANG, type Box, type Point } from '../kit/layout.ts'
import { transitPoint } from '../kit/transit.ts'
import { stopAtObstacle, trim } from '../lanes/routes.ts'
import { VOTE_REQUEST, type Flight, type SteadyFlow } from '../lanes/traffic.ts'
import { customerRoute, isMap, type MapLayout } from '../map/layout.ts'
import { isBlocked } from '../topology/labels.ts'
import { messageKindLabel } from './labels.ts'
import type { FleetLayout, SitePlaces } from './places.ts'
import { runningOn } from './running.ts'

/** One request in this many is drawn. */
const REQUESTS_PER_SHAPE = 7
const MIN_REQUEST_PERIOD_MS = 1_100
const MIN_REQUEST_SPEED = 110
const MAX_TRIP_SECONDS = 2.2
const COPY_PERIOD_MS = 2_400
/** Between a shape and the centre of a message that has reached it. */
const CLEARANCE = 32
/** Between a group's outer face and the edge of its box. */
const FACE_MARGIN = 4
/** From the centre of a policy to the tip of its arrow. */
const POLICY_CLEARANCE = 84

export const flowsOf = (view: FleetView, layout: FleetLayout): SteadyFlow[] => [
  ...view.users.map((users, i) => requestFlow(view, layout, users, i / view.users.length)),
  ...purchaseFlows(view, layout),
  ...copyFlows(view, layout),
]

export function flightsOf(view: FleetView, layout: FleetLayout, messages: readonly FlightView[], at: number): Flight[] {
  return messages.flatMap(message => {
    const { from, to } = message
    const look = lookOf(view, message)
    if (!look || from === to || !siteOf(view, from).up) return []
    const isPolicy = message.parcel === 'orders' && !isBlocked(view.links, from, to)
    const way = isPolicy ? policyRouteOf(layout, siteOf(view, from), to) : routeBetweenSites(view, layout, from, to)
    // Clear of what stands just behind the walls.
    const route = trim(way, 10, 10)
    return { from, to, look, ...transitPoint(route, message, at) }
  })
}

/** From a hub to a cluster's policy, or to its site until there is one. Empty if there is no such way. */
export function policyRouteOf({ hostedHub, links, places, sites }: FleetLayout, hub: SiteView, to: string): Point[] {
  const place = hub.hub!.policy > 0 ? places[to].controlPlane?.policy : undefined
  const policy = place && centreOf(place)
  const tipFrom = ({ x, y }: Point) => ({ x: policy!.x + Math.sign(x - policy!.x) * POLICY_CLEARANCE, y })
  if (!hostedHub) {
    const points = links[linkName({ from: hub.name, to })]?.points ?? []
    return policy && policy.y === points.at(-1)?.y ? [...points, tipFrom(points[0])] : [...points]
  }
  const { x, y } = centreOf(hostedHub)
  const start = { x: to === hub.name ? hostedHub.x : hostedHub.x + hostedHub.width, y }
  if (!policy) return to === hub.name ? [] : [start, { x: sites[to].x + ROOF_OVERHANG, y }]
  if (policy.y === y) return [start, tipFrom(start)]
  return [y + hostedHub.height / 2, policy.y - CLEARANCE].map(y => ({ x, y }))
}

/** Lengthens a level link from one database to the other, with an arrowhead. Empty if nothing is copied along it. */
export function copyPathOf({ links, places }: FleetLayout, { from, to, look }: SteadyFlow): string {
  if (from === to || typeof look === 'string' || look.tone !== 'ink') return ''
  const [{ points }, source, target] = [links[linkName({ from, to })], places[from].database, places[to].database]
  if ([...points, target].some(({ y }) => y !== source.y)) return ''
  const direction = Math.sign(target.x - source.x)
  const [tailX, tipX] = [source.x + 0.6 * direction * source.size, target.x - 0.6 * direction * target.size]
  const head = `m${-17 * direction} -15L${tipX} ${target.y}l${-17 * direction} 15`
  return `M${tailX} ${source.y}H${points[0].x}M${points.at(-1)!.x} ${target.y}H${tipX}${head}`
}

/** From the users up to the application. Stacked sites are entered from the side, so as to cross no other. */
export function routeOfUsers(layout: FleetLayout, { name, to }: UsersView): Point[] {
  const [site, { front }] = [layout.sites[to], layout.places[to]]
  const end = { x: front.x, y: front.y + front.size / 2 + CLEARANCE }
  if (isMap(layout)) return routeOnMap(layout, layout.users[name], end)
  if (layout.portrait) return [{ x: CLEARANCE, y: end.y }, end]
  const y = site.y + site.height + 18
  return [{ x: centreOf(layout.users[name]).x, y }, { x: end.x, y }, end]
}

/** The way to a site above the customers goes round their result. */
function routeOnMap(layout: MapLayout, faces: Box, end: Point): Point[] {
  const { result, rows } = layout
  if (faces.x < result.x) return customerRoute({ ...layout, result: inset(faces, FACE_MARGIN, 0) }, end)
  if (Math.abs(end.x - centreOf(result).x) > result.width / 2 + CLEARANCE) return customerRoute(layout, end)
  const corner = { x: result.x - CLEARANCE, y: rows.messages + 20 }
  return [...customerRoute(layout, corner), { x: end.x, y: corner.y }, end]
}

/** Only such an application has room around it for its purchases. */
const isAppDownstairs = (layout: FleetLayout, site: string) =>
  isMap(layout) && layout.places[site].front.y === layout.rows.pods

export function routeToDatabase({ front, database }: SitePlaces): Point[] {
  return trim([front, { x: database.x, y: front.y }, database], front.size * 0.58, database.size * 0.64)
}

/**
 * The arrow from an application to a primary on another site, round the result. Empty where it has no room, and
 * undefined if the application uses its own site's database.
 */
export function forwardingRouteOf({ users, data }: FleetView, layout: FleetLayout, site: string): Point[] | undefined {
  const [primary] = data.primaries
  const sells = users.some(({ to, canWrite }) => to === site && canWrite)
  if (!sells || !primary || data.primaries.includes(site)) return undefined
  if (![site, primary].every(each => isAppDownstairs(layout, each))) return []
  const [{ front }, { database }] = [layout.places[site], layout.places[primary]]
  const direction = Math.sign(database.x - front.x)
  if (layout.result.y < database.y) {
    const corner = { x: database.x - direction * (front.y - database.y), y: front.y }
    return trim([front, corner, database], front.size * 0.58, database.size * 0.64)
  }
  const { x, width } = layout.result
  const wallX = (direction > 0 ? x : x + width) - direction * CLEARANCE
  const y = database.y + CLEARANCE
  return [
    { x: front.x + direction * front.size * 0.58, y: front.y },
    { x: wallX, y: front.y },
    { x: wallX, y },
    { x: database.x - direction * database.size * 0.64, y },
  ]
}

/**
 * Only purchases are drawn: a read would be a happy customer at a shop that cannot sell. `phase`, from 0 to 1,
 * keeps two groups apart.
 */
function requestFlow(view: FleetView, layout: FleetLayout, users: UsersView, phase: number): SteadyFlow {
  const route = routeOfUsers(layout, users)
  const groupsOnWire = view.users.filter(({ to }) => to === users.to).length
  const periodMs = Math.max(groupsOnWire * MIN_REQUEST_PERIOD_MS, (REQUESTS_PER_SHAPE * users.interval) / 1_000)
  const speed = Math.max(MIN_REQUEST_SPEED, lengthOf(route) / MAX_TRIP_SECONDS)
  return {
    from: users.name,
    to: users.to,
    look: users.canWrite ? 'served' : 'failing',
    flow: { route, speed, periodMs, offsetMs: phase * periodMs, lingerMs: periodMs / 3 },
  }
}

/** From an application to the database that takes or refuses them. Those forwarded to another site are not drawn. */
function purchaseFlows(view: FleetView, layout: FleetLayout): SteadyFlow[] {
  return view.sites.flatMap(({ name, holder }): SteadyFlow[] => {
    const [users, places] = [view.users.find(({ to }) => to === name), layout.places[name]]
    if (!users || !holder || !isAppDownstairs(layout, name) || !runningOn(view, name).answersUsers) return []
    if (users.canWrite && holder.role !== 'primary') return []
    const route = trim(routeToDatabase(places), 16, 16)
    const flow = { route, periodMs: COPY_PERIOD_MS, speed: 80, lingerMs: users.canWrite ? 0 : 600 }
    return [
      { from: name, to: name, flow, look: { icon: 'package', hollow: true, tone: users.canWrite ? 'ink' : 'bad' } },
    ]
  })
}

/** A primary sends its writes to the replicas, and only heartbeats to an arbiter. */
function copyFlows(view: FleetView, layout: FleetLayout): SteadyFlow[] {
  const holders = view.sites.filter(({ name, holder }) => holder && runningOn(view, name).database)
  return holders
    .filter(({ holder }) => holder!.role === 'primary' && !holder!.silent)
    .flatMap(({ name: from }) =>
      holders
        .filter(({ holder }) => holder!.role !== 'primary')
        .map(({ name: to, holder }): SteadyFlow => {
          const isCut = isBlocked(view.links, from, to)
          const flow = {
            route: routeBetweenSites(view, layout, from, to),
            periodMs: COPY_PERIOD_MS,
            speed: 130,
            lingerMs: isCut ? 600 : 0,
          }
          return {
            from,
            to,
            flow,
            look:
              holder!.role === 'arbiter' ? 'heartbeat' : { icon: 'package', hollow: true, tone: isCut ? 'bad' : 'ink' },
          }
        }),
    )
}

function lookOf(view: FleetView, message: FlightView): Flight['look'] | undefined {
  switch (message.parcel) {
    case 'ballot':
      return VOTE_REQUEST
    case 'voice':
      return 'vote'
    case 'fence':
      return { text: messageKindLabel(message), tone: 'bad' }
    case 'orders': {
      const { policy, up } = siteOf(view, message.from).hub!
      const isNew = view.clusters.some(cluster => cluster.sites.includes(message.to) && cluster.policy < policy)
      return isNew && up ? { icon: 'gear', tone: 'vote' } : undefined
    }
    default:
      return undefined
  }
}

/** Over the link, and on to a database that is in line with it. */
function routeBetweenSites(view: FleetView, layout: FleetLayout, from: string, to: string): Point[] {
  const link = layout.links[linkName({ from, to })]
  const besideDatabase = (site: string, linkEnd: Point) => {
    const { x, y, size } = layout.places[site].database
    return y === linkEnd.y ? [{ x: x + Math.sign(linkEnd.x - x) * (size / 2 + CLEARANCE), y }] : []
  }
  const start = besideDatabase(from, link.points[0])
  if (isBlocked(view.links, from, to)) return stopAtObstacle(start, link)
  return [...start, ...link.points, ...besideDatabase(to, link.points.at(-1)!)]
}

const siteOf = ({ sites }: FleetView, name: string) => sites.find(site => site.name === name)!
