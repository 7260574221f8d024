/** Turns the simulated traffic into steady flows: customers to the Service, then to a pod, then their writes. */
import type { PlatformView, ServiceRouteView } from '../../../../sim/ui/platform.ts'
import { tripMsOf, type Flow } from '../../kit/flow.ts'
import { CUSTOMERS, type MessageEnds } from '../../kit/message-ends.ts'
import type { Point } from '../../kit/layout.ts'
import { trim } from '../../lanes/routes.ts'
import { areLinked } from '../contents.ts'
import type { RequestLayout } from './layout.ts'
import { isCutOff, podsOn, primarySiteOf, promotionOf, servesCustomers, siteOfPod, type Parts } from './parts.ts'
import { entryRoutes, podRoute, untilBlocked, writeRoute } from './routes.ts'

/** Its ends are sites, or `CUSTOMERS`. */
interface SiteFlow extends MessageEnds {
  /** A failure does not change it, so the messages that are on their way meet that failure. */
  readonly key: string
  /** The drawn line. The flow's own route is shorter, so that its messages keep clear of both ends. */
  readonly line: readonly Point[]
  readonly flow: Flow
}

export interface RequestFlow extends SiteFlow {
  /** `forwarded` requests go on as the Service's own flows. */
  readonly outcome: ServiceRouteView['outcome'] | 'forwarded'
  /** Of the customers' own flow: the lines from their faces, the last of which is `line`. */
  readonly entryLines?: readonly Point[][]
}

export interface WriteFlow extends SiteFlow {
  /** A `lost` write is confirmed by a primary that has been replaced. */
  readonly outcome: 'kept' | 'lost' | 'failed'
}

/** One drawn customer stands for this many requests, within the limits of what one can follow. */
const REQUESTS_PER_CUSTOMER = 135
const INTERVAL_MS = { min: 300, max: 900 }
/** Canvas widths per second. */
const SPEED = 0.15
const TIME_IN_SERVICE_MS = 150
/** Of a flow's period. A failure is then seen during the pause that precedes the change of the faces. */
const FACE_SHARE = 0.7
/** Divisible by every count up to six. */
const PERIOD_STEPS = 60
const WRITE_PERIOD_MS = 1_500
/** From the ends of a line to the centre of a message. */
const START_GAP = 10
const END_GAP = 20

export function requestFlowsOf(view: PlatformView, layout: RequestLayout, parts: Parts): RequestFlow[] {
  const { rate, routes } = view.service!
  const intervalMs = Math.min(INTERVAL_MS.max, Math.max(INTERVAL_MS.min, (1_000 * REQUESTS_PER_CUSTOMER) / rate))
  const timingOf = (group: readonly ServiceRouteView[]) => {
    const periodMs = periodOf(group, rate, intervalMs)
    return { periodMs, lingerMs: FACE_SHARE * periodMs, speed: SPEED * layout.width }
  }
  return view.entryPoint!.service.sites.flatMap((entry): RequestFlow[] => {
    const entering = routes.filter(route => route.entry === entry)
    const timing = timingOf(entering)
    const legs = entryRoutes(layout, entry, parts.addressSites.includes(entry))
    const lines = servesCustomers(view, entry) ? legs : legs.slice(0, 1)
    const line = lines.at(-1)!
    const inbound = { ...timing, route: trim(line, START_GAP, END_GAP) }
    const entrance = { key: entry, from: CUSTOMERS, to: entry, line, entryLines: lines }
    if (!servesCustomers(view, entry) || entering.every(({ target }) => target === ''))
      return [{ ...entrance, outcome: 'failed', flow: inbound }]
    const outbound = destinationsOf(view, entering).map(({ site, rank, group }, turn) => {
      const line = untilBlocked(podRoute(layout, entry, site), view, layout, entry, site)
      const flow = { ...timingOf(group), offsetMs: turn * timing.periodMs, route: trim(line, START_GAP, END_GAP) }
      return { key: `${entry} ${site} ${rank}`, from: entry, to: site, outcome: group[0].outcome, line, flow }
    })
    const offsetMs = -tripMsOf(inbound) - TIME_IN_SERVICE_MS
    return [{ ...entrance, outcome: 'forwarded', flow: { ...inbound, offsetMs, lingerMs: 0 } }, ...outbound]
  })
}

/** The simulator rounds each rate. Periods that were not simple multiples of `intervalMs` would drift apart. */
export function periodOf(routes: readonly ServiceRouteView[], totalRate: number, intervalMs: number): number {
  const multiple = totalRate / routes.reduce((sum, { rate }) => sum + rate, 0)
  return Math.round((intervalMs * Math.round(multiple * PERIOD_STEPS)) / PERIOD_STEPS)
}

/** A site's pods are drawn as one, which gets one flow per outcome. */
function destinationsOf(view: PlatformView, routes: readonly ServiceRouteView[]) {
  const siteOf = ({ target, entry }: ServiceRouteView) => {
    const pod = [...view.pods, ...view.strays].find(({ name }) => name === target)
    return siteOfPod(view, pod) ?? entry
  }
  return view.sites.flatMap(({ name: site }) => {
    const toSite = routes.filter(route => siteOf(route) === site)
    const outcomes = [...new Set(toSite.map(({ outcome }) => outcome))]
    return outcomes.map((outcome, rank) => ({ site, rank, group: toSite.filter(route => route.outcome === outcome) }))
  })
}

/** From each pod that gets requests to its primary, and from there to the replicas if the copy matters. */
export function writeFlowsOf(view: PlatformView, layout: RequestLayout): WriteFlow[] {
  const flows = new Map<string, WriteFlow>()
  function add(sender: 'pod' | 'database', from: string, to: string, outcome: WriteFlow['outcome']): void {
    const line = untilBlocked(writeRoute(layout, sender, from, to), view, layout, from, to)
    if (line.length === 0) return
    const key = `${sender} ${from} ${to}`
    const flow = {
      route: trim(line, from === to ? 0 : START_GAP, END_GAP),
      periodMs: WRITE_PERIOD_MS,
      offsetMs: sender === 'pod' ? 0 : WRITE_PERIOD_MS / 2,
      speed: SPEED * layout.width * (from === to ? 0.2 : 1.5),
    }
    flows.set(key, { key, from, to, outcome, line, flow })
  }

  const primarySite = primarySiteOf(view)
  const { paths } = view.entryPoint!
  for (const { podSite, databaseSite, failsAt } of paths) {
    // While its Service has no endpoint, a pod still misses the former primary.
    const site = databaseSite || primarySite
    if (!site || !podSite || failsAt === 'pod') continue
    // The operator stands on their way, and says better why they fail.
    if (podSite !== site && podSite === promotionOf(view)?.site) continue
    // Requests that stop on the same link would hide the end of the arrow.
    if (!areLinked(view, podSite, site) && paths.some(path => path.entry === podSite && path.podSite === site)) continue
    const outcome = failsAt ? 'failed' : site === primarySite ? 'kept' : 'lost'
    // Successful writes from the other site would meet the requests head-on, on their lane.
    if (podSite === site || failsAt || !paths.some(path => path.podSite === site)) add('pod', podSite, site, outcome)
    const copySites = areLinked(view, podSite, site) ? copySitesOf(view, site) : []
    for (const to of copySites) add('database', site, to, areLinked(view, site, to) ? outcome : 'failed')
  }
  return [...flows.values()]
}

/**
 * A synchronous write goes to every replica in reach. With none, the copy is seen to fail, and so is that of an
 * asynchronous primary that is cut off, until the operator steps in.
 */
function copySitesOf(view: PlatformView, primarySite: string): string[] {
  const { isSynchronous, primaries = [] } = view.managedDatabase ?? {}
  const promotion = promotionOf(view)
  if (promotion && promotion.site !== primarySite) return []
  const matters = isSynchronous || (isCutOff(view, primarySite) && !promotion)
  if (!matters || !podsOn(view, primarySite, view.database).some(({ name }) => primaries.includes(name))) return []
  const others = view.sites
    .map(({ name }) => name)
    .filter(site => site !== primarySite && podsOn(view, site, view.database).length > 0)
  const isInReach = (site: string) =>
    areLinked(view, primarySite, site) && podsOn(view, site, view.database).some(({ alive }) => alive)
  return others.some(isInReach) ? others.filter(isInReach) : others.slice(0, 1)
}
