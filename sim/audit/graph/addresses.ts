/** Finds the addresses by which each workload is reached from outside: its own, and those of its proxies. */
import { uniq } from 'es-toolkit/array'
import type { Dump } from '../input/dump.ts'
import { ROUTE_KINDS } from '../input/route-rules.ts'
import { groupBy } from '../model/group-by.ts'
import { isMet, threatensAddress, type Restriction } from '../model/restriction.ts'
import type { Link } from '../model/types.ts'
import { findLocalPolicy, restrictToLocalPods } from './local-policy.ts'
import { createAnnouncerFinder } from './network.ts'
import { createNodeAddressFinder } from './node-addresses.ts'
import type { Inventory } from './services.ts'

/** What one Service, Ingress or Gateway publishes, if that rests on some pods or nodes. */
interface Address {
  /** Not set if no known program announces it. */
  readonly announcer?: Link
  readonly restrictions: readonly Restriction[]
}

/** Returns a function that gives what announces the addresses of the workload at a position, and their restrictions. */
export function createAddressFinder(inventory: Inventory, entries: ReadonlyMap<number, readonly Link[]>) {
  const { dump, workloads, servicesOf } = inventory
  const [byService, byRoutedWorkload] = [indexServiceAddresses(inventory), indexRouteAddresses(inventory)]
  const addressesAt = (position: number) => servicesOf(position).flatMap(key => byService.get(key) ?? [])
  const addressesOf = ({ backends }: Link) => backends.flatMap(addressesAt)
  const hasAddress = (service: string) => byService.has(service) || listPublished(dump, service).length > 0

  /** A workload that is only guessed to be a proxy passes on what a site's loss does to it, not its leftovers. */
  function lossesThrough(proxy: Link): Restriction[] {
    const restrictions = addressesOf(proxy).flatMap(each => each.restrictions)
    const losses = restrictions.filter(threatensAddress)
    const isIngress = proxy.backends.some(i => workloads[i].role === 'ingress')
    return isIngress ? losses : losses.filter(each => !isMet(each, new Set()))
  }

  /** @param possibleProxies those that may publish it by routes or Services that the dump lacks */
  return (position: number, possibleProxies: readonly Link[]) => {
    const proxies = entries.get(position) ?? []
    // The status of a route copies that of its proxy's Service, so it only counts if that Service has no address.
    const isCopied = proxies.some(({ backends }) => backends.flatMap(servicesOf).some(hasAddress))
    const ofRoutes = isCopied ? [] : (byRoutedWorkload.get(position) ?? [])
    const addresses = uniq([...addressesAt(position), ...proxies.flatMap(addressesOf), ...ofRoutes])
    const announcers = addresses.flatMap(({ announcer }) => announcer ?? [])
    const restrictions = addresses.flatMap(each => each.restrictions)
    // With another way in, the loss of an address is only a doubt.
    const areAllKnown = proxies.every(link => link.isCertain && addressesOf(link).length > 0)
    const areAllAnnounced = areAllKnown && announcers.length === addresses.length
    const isOnlyWay = areAllKnown && addresses.length === 1 && announcers.every(link => link.isCertain)
    const possible = uniq(possibleProxies.flatMap(addressesOf))
    const possibleLosses = uniq(possibleProxies.flatMap(lossesThrough))
    return {
      announcers: [
        ...(areAllAnnounced ? announcers : announcers.map(asUncertain)),
        ...possible.flatMap(({ announcer }) => announcer ?? []).map(asUncertain),
      ],
      restrictions: [...(isOnlyWay ? restrictions : restrictions.map(asUncertain)), ...possibleLosses.map(asUncertain)],
    }
  }
}

const asUncertain = <T extends Link | Restriction>(fact: T): T => ({ ...fact, isCertain: false })

function listPublished({ Service: services }: Dump, key: string): string[] {
  const { spec, status } = services.get(key)!
  return [...status.published, ...spec.externalIPs]
}

/** By `namespace/name` of Service. */
function indexServiceAddresses(inventory: Inventory): Map<string, Address> {
  const { dump } = inventory
  const [findAnnouncer, findNodeAddresses] = [createAnnouncerFinder(inventory), createNodeAddressFinder(dump)]
  const addresses = new Map<string, Address>()
  for (const key of dump.Service.keys()) {
    const announcement = findAnnouncer(key)
    const ofNodes = findNodeAddresses(`Service ${key}`, listPublished(dump, key))
    const restrictions = [...(announcement?.restrictions ?? [])]
    if (ofNodes) restrictions.push(ofNodes)
    const hasNoOtherAddress = ofNodes?.owners.every(nodes => nodes.length > 0)
    if (ofNodes && hasNoOtherAddress)
      restrictions.push(...restrictToLocalPods(findLocalPolicy(inventory, key), ofNodes.nodes))
    if (announcement ?? ofNodes) addresses.set(key, { announcer: announcement?.announcer, restrictions })
  }
  return addresses
}

/** By position of published workload. A proxy that listens on its nodes writes their addresses in these statuses. */
function indexRouteAddresses({ dump, backends }: Inventory): Map<number, Address[]> {
  const findNodeAddresses = createNodeAddressFinder(dump)
  const routes = ROUTE_KINDS.flatMap(kind => [...dump[kind].values()])
  const isAttached = ({ parents }: (typeof routes)[number], gateway: string) =>
    parents.some(({ kind, key }) => kind === 'Gateway' && key === gateway)
  const ingresses = [...dump.Ingress].map(([key, { published, services }]) => ({
    ofNodes: findNodeAddresses(`Ingress ${key}`, published),
    services,
  }))
  const gateways = [...dump.Gateway].map(([key, { status }]) => ({
    ofNodes: findNodeAddresses(
      `Gateway ${key}`,
      status.addresses.map(({ value }) => value),
    ),
    services: routes.filter(route => isAttached(route, key)).flatMap(route => route.services),
  }))
  const pairs = [...ingresses, ...gateways].flatMap(({ ofNodes, services }) => {
    const positions = uniq(services.flatMap(key => backends.get(key) ?? []))
    return ofNodes ? positions.map(position => ({ position, restrictions: [ofNodes] })) : []
  })
  return groupBy(pairs, ({ position }) => position)
}
