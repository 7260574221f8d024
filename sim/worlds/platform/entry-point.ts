/**
 * Moves clients to another load balancer when theirs is lost, and back when it returns. A virtual IP (VIP) moves as in
 * VRRP, within one subnet. A DNS record changes after failed health checks, and each cache then keeps the old address
 * for what is left of its TTL. Customers and health checks are outside the sites, so no cut link affects them.
 */
import { NOBODY } from '../../kernel/queue.ts'
import type { Micros } from '../../kernel/time.ts'
import { schedule, type Kernel } from '../../kernel/world.ts'
import { DEFAULT_DNS_TTL, type PlatformDescription } from './description.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { areLinked } from './reachability.ts'
import { ScheduledKind, type EntryRoute, type PlatformState } from './state.ts'

/** Three missed advertisements of 1 s, plus the skew time of priority 100. */
const VIP_TAKEOVER_DELAY: Micros = 3_600_000
/** Three health checks 10 s apart, an illustrative setting. */
const DNS_UPDATE_DELAY: Micros = 30_000_000
/** Customers are split evenly among DNS caches, whose entries expire at regular intervals. */
const CUSTOMER_CACHE_COUNT = 6

export function createEntryRoutes({ entryPoint, sites }: PlatformDescription): PlatformState['entryRoutes'] {
  if (entryPoint === undefined) return null
  const site = sites.findIndex(({ name }) => name === entryPoint.sites[0])
  const createRoutes = (length: number) => Array.from({ length }, () => ({ site, nextSite: site, switchesAt: 0 }))
  return { api: createRoutes(sites.length), service: createRoutes(CUSTOMER_CACHE_COUNT) }
}

/** Starts the failovers that are needed and completes those that are due. Runs after every change of availability. */
export function refreshEntryRoutes(state: PlatformState, kernel: Kernel): void {
  const { entryRoutes, description } = state
  if (entryRoutes === null) return
  const { api, service, ttl = DEFAULT_DNS_TTL } = description.entryPoint!
  for (const [site, route] of entryRoutes.api.entries()) {
    // The API's clients are given the worst case, a cache that has just been filled.
    if (api === 'dns') steer(state, kernel, route, findDnsTarget(state), DNS_UPDATE_DELAY + ttl)
    else steer(state, kernel, route, findVipHolder(state, site), VIP_TAKEOVER_DELAY)
  }
  for (const [cache, route] of entryRoutes.service.entries()) {
    const remainingTtl = Math.round((ttl * (cache + 1)) / CUSTOMER_CACHE_COUNT)
    if (service === 'dns') steer(state, kernel, route, findDnsTarget(state), DNS_UPDATE_DELAY + remainingTtl)
    else steer(state, kernel, route, findVipHolder(state), VIP_TAKEOVER_DELAY)
  }
}

const liveSites = ({ description, sites, isSiteLost }: PlatformState) =>
  description.entryPoint!.sites.map(name => sites.indexOf(name)).filter(site => !isSiteLost[site])

const findDnsTarget = (state: PlatformState) => liveSites(state).at(0)

/** Across a cut link, each side elects its own holder, so the answer depends on the client's site. */
function findVipHolder(state: PlatformState, clientSite?: number): number | undefined {
  const { sites, entryPoint } = state.description
  const { subnet } = sites.find(({ name }) => name === entryPoint!.sites[0])!
  return liveSites(state).find(site => sites[site].subnet === subnet && areLinked(state, clientSite ?? site, site))
}

/** Without a `target`, the route stays where it is. */
function steer(state: PlatformState, kernel: Kernel, route: EntryRoute, target: number | undefined, delay: Micros) {
  const nextSite = target ?? route.site
  if (nextSite !== route.nextSite) {
    route.nextSite = nextSite
    route.switchesAt = kernel.now + delay
    schedule(kernel, delay, ScheduledKind.SwitchEntryRoute, NOBODY, null)
  } else if (nextSite !== route.site && kernel.now >= route.switchesAt) {
    route.site = nextSite
    enqueueAll(state, kernel)
  }
}
