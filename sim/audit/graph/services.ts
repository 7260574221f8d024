/** Finds the workloads behind each Service of a dump. */
import type { Dump } from '../input/dump.ts'
import type { ObjectOf } from '../input/objects.ts'
import { groupBy } from '../model/group-by.ts'
import type { Workload } from '../model/types.ts'
import { applicationKeyOf } from '../products/traits.ts'
import type { PodGroup } from '../workloads/owners.ts'
import { indexListedEndpoints, type Listed } from './listed-endpoints.ts'

/** A workload with the objects that it comes from. */
export interface ImportedWorkload extends PodGroup {
  readonly workload: Workload
}

/** What each search for links looks up. Its numbers are positions in `Cluster.workloads`. */
export interface Inventory {
  readonly dump: Dump
  readonly imported: readonly ImportedWorkload[]
  readonly workloads: readonly Workload[]
  /** The workloads behind each Service, by `namespace/name`. */
  readonly backends: ReadonlyMap<string, readonly number[]>
  /** What the Endpoints of each Service without a selector list. */
  readonly listed: ReadonlyMap<string, Listed>
  /** The workloads that are behind some Service. */
  readonly exposed: ReadonlySet<number>
  /** The Services that lead to this workload, by `namespace/name`. */
  readonly servicesOf: (i: number) => string[]
  /** The members of each application. */
  readonly applications: readonly number[][]
  /** The members of this workload's application, itself included. */
  readonly membersOf: (i: number) => number[]
  readonly where: (test: (workload: Workload, i: number) => unknown) => number[]
  /** The workloads behind the Services that its settings name. */
  readonly namedBy: (i: number) => number[]
}

const DNS_PORT = 53

export function createInventory(
  dump: Dump,
  imported: readonly ImportedWorkload[],
  listed: Inventory['listed'] = indexListedEndpoints(dump),
  backends = indexBackends(dump, imported, listed),
): Inventory {
  const workloads = imported.map(({ workload }) => workload)
  const keys = workloads.map(applicationKeyOf)
  const membersByKey = groupBy(workloads.keys(), i => keys[i])
  const selections = [...backends].flatMap(([service, selected]) => selected.map(position => ({ service, position })))
  const selectionsByPosition = groupBy(selections, ({ position }) => position)
  return {
    dump,
    imported,
    workloads,
    backends,
    listed,
    exposed: new Set(selectionsByPosition.keys()),
    servicesOf: i => selectionsByPosition.get(i)?.map(({ service }) => service) ?? [],
    applications: [...membersByKey.values()],
    membersOf: i => membersByKey.get(keys[i])!,
    where: test => [...keys.keys()].filter(i => test(workloads[i], i)),
    namedBy: i =>
      imported[i].settings.flatMap(each => each.services).flatMap(({ service }) => backends.get(service) ?? []),
  }
}

/** The nodes of the ready pods of these workloads. */
export const nodesOf = ({ workloads }: Inventory, positions: readonly number[]) =>
  positions.flatMap(i => workloads[i].pods.map(pod => pod.node))

/** By `namespace/name` of Service. */
function indexBackends(
  dump: Dump,
  imported: readonly ImportedWorkload[],
  listed: Inventory['listed'],
): ReadonlyMap<string, readonly number[]> {
  if (dump.Service.size === 0) return new Map()
  const labels = imported.flatMap(({ pods }, position) =>
    pods.flatMap(pod => Object.entries(pod.metadata.labels).map(([key, value]) => ({ position, pod, key, value }))),
  )
  const podsByLabel = groupBy(labels, ({ pod, key, value }) => `${pod.metadata.namespace}/${key}=${value}`)
  const withPrimary = groupBy(
    [...imported.keys()].filter(i => imported[i].workload.membership?.product.promotedBy),
    i => imported[i].workload.namespace,
  )
  function backendsOf({ metadata: { namespace, name }, spec }: ObjectOf<'Service'>): number[] {
    const selector = Object.entries(spec.selector)
    const primaryService = primaryServiceOf(dump, `${namespace}/${name}`)
    if (primaryService) return backendsOf(primaryService)
    const listedPods = listed.get(`${namespace}/${name}`)?.pods
    if (listedPods) return [...imported.keys()].filter(i => imported[i].pods.some(pod => listedPods.includes(pod)))
    // Without its Endpoints, the Service of Patroni's primary is still named after the installation.
    if (selector.length === 0)
      return (withPrimary.get(namespace) ?? []).filter(i =>
        [name, name.replace(/-(?:primary|ha)$/, '')].includes(imported[i].workload.membership!.installation),
      )
    const [fewest] = selector
      .map(([key, value]) => podsByLabel.get(`${namespace}/${key}=${value}`) ?? [])
      .sort((a, b) => a.length - b.length)
    const selected = fewest.filter(({ pod }) => selector.every(([key, value]) => pod.metadata.labels[key] === value))
    return [...new Set(selected.map(({ position }) => position))].filter(i => imported[i].workload.kind !== 'Job')
  }
  return new Map([...dump.Service].map(([key, service]) => [key, backendsOf(service)]))
}

/** mariadb-operator's `-secondary` Service has no selector: it leads to the pods that `-primary` does not select. */
export function primaryServiceOf({ Service: services }: Dump, key: string): ObjectOf<'Service'> | undefined {
  const isSecondary = key.endsWith('-secondary') && Object.keys(services.get(key)?.spec.selector ?? {}).length === 0
  return isSecondary ? services.get(key.replace(/secondary$/, 'primary')) : undefined
}

/** Whether each Service that takes lookups to a DNS keeps them on their node. Another may serve its metrics. */
export function isNodeLocalDns({ dump, servicesOf }: Inventory, position: number): boolean {
  const resolvers = servicesOf(position)
    .map(key => dump.Service.get(key)!.spec)
    .filter(({ ports }) => ports.length === 0 || ports.some(({ port }) => port === DNS_PORT))
  return resolvers.length > 0 && resolvers.every(spec => spec.internalTrafficPolicy === 'Local')
}

/** Kubernetes never updates the Endpoints of a Service without a selector. A product that promotes writes its own. */
export const hasFixedEndpoints = ({ dump, listed, backends, workloads }: Inventory, key: string) =>
  listed.has(key) &&
  !primaryServiceOf(dump, key) &&
  !backends.get(key)!.some(i => workloads[i].membership?.product.promotedBy)

/** Members find each other by a headless Service, which balances nothing. */
export function keepsLostPods(inventory: Inventory, key: string): boolean {
  const { publishNotReadyAddresses, clusterIP } = inventory.dump.Service.get(key)?.spec ?? {}
  return hasFixedEndpoints(inventory, key) || (publishNotReadyAddresses === true && clusterIP !== 'None')
}

/** The kubelets send lookups to one Service. Another CoreDNS is a workload like any other. */
export function findResolvers({ workloads, backends, where }: Inventory): readonly number[] {
  const named = where(({ role }) => role === 'dns')
  const system = named.filter(i => /^(?:kube-system|openshift-dns)$/.test(workloads[i].namespace))
  return [backends.get('kube-system/kube-dns') ?? [], system].find(found => found.length > 0) ?? named
}
