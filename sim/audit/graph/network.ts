/** Finds the links of the network: to what announces an address, connects a new pod, or listens on a node. */
import { groupBy } from '../model/group-by.ts'
import { announcedBy, type Restriction } from '../model/restriction.ts'
import type { Link, Workload } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { ANNOUNCERS, matches, NETWORK_AGENTS } from '../products/traits.ts'
import { indexNodesByIp } from './listed-endpoints.ts'
import { findLocalPolicy, restrictToLocalPods } from './local-policy.ts'
import { findRestrictions } from './metallb.ts'
import { nodesOf, type ImportedWorkload, type Inventory } from './services.ts'

/** Those of the labels of ServiceLB's pods. RKE2 runs the same code under its own name. */
const SERVICE_LB_PREFIXES = ['svccontroller.k3s.cattle.io', 'svccontroller.rke2.cattle.io']

interface Announcement {
  readonly announcer: Link
  readonly restrictions: readonly Restriction[]
}

/** Returns a function that finds what announces the address of a Service, by `namespace/name`. */
export function createAnnouncerFinder(inventory: Inventory) {
  const { dump, workloads, where } = inventory
  const installed = ANNOUNCERS.map(each => ({ ...each, pods: where(({ traits }) => matches(each.of, traits)) })).filter(
    ({ pods }) => pods.length > 0,
  )
  const serviceLbPods = groupBy(
    where(({ pods }) => pods.length > 0),
    i => serviceOfServiceLb(workloads[i]),
  )
  const nodesByIp = indexNodesByIp(dump)

  return (key: string): Announcement | undefined => {
    const { spec, status } = dump.Service.get(key)!
    if (spec.type !== 'LoadBalancer') return undefined
    const shared = installed.find(({ name }) => !spec.loadBalancerClass || spec.loadBalancerClass.includes(name))
    // ServiceLB still runs its pods beside another load balancer, but only it gives out the addresses of nodes.
    const isServedByOther = shared && !shared.hasOtherUse && !status.addresses.some(ip => nodesByIp.has(ip))
    if (serviceLbPods.has(key) && !isServedByOther) return toServiceLb(inventory, key, serviceLbPods.get(key)!)
    if (shared === undefined) return undefined
    const announcer = { backends: shared.pods, isCertain: !shared.hasOtherUse, isNetwork: true }
    if (shared.name === 'metallb') return { announcer, restrictions: findRestrictions(inventory, key, shared.pods) }
    const local = restrictToLocalPods(findLocalPolicy(inventory, key), nodesOf(inventory, shared.pods))
    // If none of its nodes has a pod of the Service, another program must be announcing it.
    return { announcer, restrictions: local.filter(({ nodes }) => nodes.length > 0) }
  }
}

/** ServiceLB runs one DaemonSet for each Service, whose addresses are those of its nodes (k3s, `servicelb.go`). */
function serviceOfServiceLb({ namespace, traits }: Workload): string | undefined {
  const prefix = SERVICE_LB_PREFIXES.find(each => traits[`${each}/svcname`])
  return prefix && `${traits[`${prefix}/svcnamespace`] ?? namespace}/${traits[`${prefix}/svcname`]}`
}

function toServiceLb(inventory: Inventory, key: string, positions: readonly number[]): Announcement {
  const sources = positions.map(i => `DaemonSet ${qualifiedName(inventory.workloads[i])}`)
  const nodes = nodesOf(inventory, positions)
  const restrictions = [announcedBy(nodes, sources), ...restrictToLocalPods(findLocalPolicy(inventory, key), nodes)]
  return { announcer: { backends: positions, isCertain: true, isNetwork: true }, restrictions }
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
