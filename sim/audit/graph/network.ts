/** Finds the links of the network: to what announces an address, connects a new pod, or listens on a node. */
import type { Link, Restriction } from '../model/types.ts'
import { ANNOUNCERS, matches, NETWORK_AGENTS } from '../products/traits.ts'
import { indexNodesByIp } from './listed-endpoints.ts'
import { findRestrictions } from './metallb.ts'
import type { ImportedWorkload, Inventory } from './services.ts'

/** What announces one address. */
export interface Announcer extends Link {
  readonly restrictions: readonly Restriction[]
}

/** By position, what announces each address by which a workload is reached from outside. */
export function findAnnouncers(inventory: Inventory): Map<number, Announcer[]> {
  const { dump, backends, where } = inventory
  const installed = ANNOUNCERS.map(each => ({ ...each, pods: where(({ traits }) => matches(each.of, traits)) })).filter(
    ({ pods }) => pods.length > 0,
  )
  const links = new Map<number, Announcer[]>()
  for (const [key, service] of dump.Service) {
    const { type, loadBalancerClass } = service.spec
    const candidates = installed.filter(each => !loadBalancerClass || loadBalancerClass.includes(each.name))
    if (type !== 'LoadBalancer' || candidates.length === 0) continue
    const [{ name, pods: speakers, hasOtherUse }] = candidates
    const restrictions = name === 'metallb' ? findRestrictions(inventory, key, speakers) : []
    const link = { backends: speakers, restrictions, isCertain: !hasOtherUse, isNetwork: true }
    for (const i of backends.get(key)!) links.set(i, [...(links.get(i) ?? []), link])
  }
  return links
}

/** By position. A new pod gets no network from an agent that has stopped, unless it uses that of its node. */
export function findPodNetworkLinks({ imported, where }: Inventory, links: readonly (readonly Link[])[]): Link[][] {
  const agents = where(({ traits }) => matches(NETWORK_AGENTS, traits))
  // An agent that needs nothing runs on every node that is left.
  const canStop = agents.some(i => links[i].length > 0)
  return imported.map(({ pods }) =>
    canStop && !pods.at(0)?.spec.hostNetwork ? [{ backends: agents, isCertain: true, isNetwork: true }] : [],
  )
}

/** By position, the nodes whose own addresses are the only way to one of a workload's Services from outside. */
export function findEntryNodes({ dump, workloads, servicesOf }: Inventory): string[][][] {
  const nodesByIp = indexNodesByIp(dump)
  function entryNodesOf(service: string): string[][] {
    const { externalIPs, type } = dump.Service.get(service)!.spec
    const nodes = externalIPs.flatMap(ip => nodesByIp.get(ip) ?? [])
    return nodes.length === 0 || nodes.length < externalIPs.length || type === 'LoadBalancer' ? [] : [nodes]
  }
  return workloads.map((_, i) => servicesOf(i).flatMap(entryNodesOf))
}

/** The nodes that each of its settings names, and the links to what listens there. */
export function findNodeLinks({ dump, imported, backends, listed, where }: Inventory, { settings }: ImportedWorkload) {
  const calls = settings.flatMap(each => each.nodeCalls)
  const behindServices = settings.flatMap(each => each.services).map(({ service }) => listed.get(service))
  const listensAt = (i: number, { node, ports }: (typeof calls)[number]['targets'][number]) =>
    imported[i].pods.some(
      ({ spec }) =>
        spec.nodeName === node &&
        spec.containers
          .flatMap(each => each.ports)
          .some(port => ports.includes((spec.hostNetwork ? port.containerPort : port.hostPort) ?? 0)),
    )
  const links = calls.flatMap(({ targets }): Link[] => {
    const ports = targets.flatMap(target => target.ports)
    const services = [...dump.Service].filter(([, { spec }]) =>
      spec.ports.some(({ nodePort = 0 }) => ports.includes(nodePort)),
    )
    const listeners = where((_, i) => targets.some(target => listensAt(i, target)))
    return [...services.map(([key]) => backends.get(key)!), listeners]
      .filter(positions => positions.length > 0)
      .map(positions => ({ backends: positions, isCertain: true, isByIp: true }))
  })
  const calledNodes = [
    ...calls.map(({ targets }) => targets.map(({ node }) => node)),
    ...behindServices.flatMap(each => (each?.pods.length === 0 ? [each.nodes] : [])),
  ]
  return { links, calledNodes }
}
