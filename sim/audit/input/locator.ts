/**
 * Services that a dump lacks. Endpoints or an address only suggest one, which leads to probable links. An ExternalName
 * has no Endpoints, and may lead to any other Service.
 */
import { SERVICE_SUFFIX } from '../guesses/names.ts'
import { LOCAL_HOST, NO_HOST } from '../guesses/settings.ts'
import type { Address } from '../text/addresses.ts'
import type { Dump, NamedService, ServiceAddress } from './dump.ts'
import { listOccupiedNamespaces } from './namespaces.ts'
import { keyIn, type Pod } from './objects.ts'
import { createResolver, indexPublicHosts } from './resolver.ts'

const IP_V4 = /^\d+(?:\.\d+){3}$/

/** Every cluster has these, so they show that the others were exported too. */
export const hasAllEndpoints = ({ uids }: Dump) => uids.has('Endpoints/default/kubernetes')

/** An export of every namespace and of the API's own Service has all the others, ExternalName ones included. */
const hasAllServices = (dump: Dump) =>
  hasAllEndpoints(dump) && dump.Service.has('default/kubernetes') && dump.Namespace.size > 0

/** The pods that Endpoints list, by the Service that the dump lacks. A dump with no Service is incomplete instead. */
export function listOrphanEndpoints({ Endpoints: endpoints, Pod: pods, Service: services }: Dump): Map<string, Pod[]> {
  const orphans = new Map<string, Pod[]>()
  if (services.size === 0) return orphans
  for (const [key, { metadata, subsets }] of endpoints) {
    const references = subsets.flatMap(each => each.addresses).flatMap(({ targetRef }) => targetRef ?? [])
    const listed = references.flatMap(pod => pods.get(keyIn(metadata, pod)) ?? [])
    if (!services.has(key) && listed.length > 0) orphans.set(key, listed)
  }
  return orphans
}

/** The names of the workloads that a Service may be named after. */
export const stemsOf = (service: string) => [service, service.replace(SERVICE_SUFFIX, '')]

export interface Locator {
  /** The Service of the dump that a host leads to, for a pod of this namespace. */
  readonly resolve: (host: string, namespace: string) => ServiceAddress | undefined
  /** The same, or else a Service that the dump lacks. */
  readonly locate: (address: Address, namespace: string) => Omit<NamedService, 'setting'> | undefined
  /** The Services that a public host name leads to. */
  readonly publishedAt: (host: string) => readonly string[]
  /** Those of the wildcard routes that cover it. The name may also be that of a server outside the cluster. */
  readonly publishedUnder: (host: string) => readonly string[]
}

export function createLocator(dump: Dump): Locator {
  const resolve = createResolver(dump)
  const namespaces = new Set([...dump.Pod.values()].map(pod => pod.metadata.namespace))
  const occupied = listOccupiedNamespaces(dump)
  const names = new Set(listWorkloadNames(dump))
  const namesakeOf = (service: string) => stemsOf(service).find(stem => names.has(stem))
  const hasNamespace = (service: string) => namespaces.has(service.split('/')[0])
  const hasEndpoints = hasAllEndpoints(dump)
  const orphans = listOrphanEndpoints(dump)
  const isWhole = hasAllServices(dump)
  const isServiceIp = createRangeTest([...dump.Service.values()].map(({ spec }) => spec.clusterIP ?? ''))
  const publicHosts = indexPublicHosts(dump)
  /** Without `.svc`, `db.shop` may be a public name, unless the dump lists the namespace `shop`. */
  function findAbsentNamespace(host: string): string | undefined {
    const [, name, suffix] = /\.([a-z\d-]+)(\.svc(?:\..*)?)$/.exec(host) ?? /^[^.]+\.([^.]+)$/.exec(host) ?? []
    return name && (suffix || dump.Namespace.has(name)) && !occupied.has(name) && !LOCAL_HOST.test(host)
      ? name
      : undefined
  }
  function locate(
    { host, isCertain, isExplicit }: Address,
    namespace: string,
  ): Omit<NamedService, 'setting'> | undefined {
    const found = resolve(host, namespace)
    if (found) return { ...found, isCertain }
    const orphan = resolve(host, namespace, service => orphans.has(service))
    if (orphan) return { service: orphan.service, isCertain: false }
    const absentNamespace = isCertain ? findAbsentNamespace(host) : undefined
    if (absentNamespace) return { service: `${absentNamespace}/*`, isCertain: false, absentNamespace }
    const isHost = isExplicit || host.includes('.svc')
    if (LOCAL_HOST.test(host) || NO_HOST.test(host) || (!isHost && hasEndpoints)) return undefined
    // The search domains of the nodes complete a short name that is no Service.
    if (isWhole && !host.includes('.svc')) return undefined
    if (!hasEndpoints && isServiceIp(host)) return { service: '*', isCertain: false }
    const absent = resolve(host, namespace, isHost ? hasNamespace : namesakeOf)?.service
    if (absent === undefined) return undefined
    const namesake = namesakeOf(absent)
    const mayBeAlias = (hasEndpoints || !namesake) && !dump.Pod.has(absent) && !dump.Node.has(host)
    // The word may be a secret, so only names of the dump are kept.
    return { service: `${namesake ?? absent.split('/')[0]}/*`, isCertain: false, mayBeAlias }
  }
  const wildcards = [...publicHosts].filter(([name]) => name.startsWith('*'))
  return {
    resolve,
    locate,
    publishedAt: host => publicHosts.get(host) ?? [],
    publishedUnder: host => wildcards.flatMap(([name, services]) => (host.endsWith(name.slice(1)) ? services : [])),
  }
}

/** No object gives the range of Services. It is taken for the smallest block that holds these, and at least a /16. */
function createRangeTest(addresses: readonly string[]) {
  const toBits = (address: string) => address.split('.').reduce((bits, byte) => (bits << 8) | Number(byte), 0)
  const known = addresses.filter(address => IP_V4.test(address)).map(toBits)
  const prefixLength = known.reduce((length, bits) => Math.min(length, Math.clz32(bits ^ known[0])), 16)
  return (host: string) => known.length > 0 && IP_V4.test(host) && Math.clz32(toBits(host) ^ known[0]) >= prefixLength
}

const listWorkloadNames = (dump: Dump) =>
  [...dump.Deployment.values(), ...dump.StatefulSet.values(), ...dump.Pod.values()].flatMap(({ metadata, spec }) => {
    const names = 'replicas' in spec ? [metadata.name, spec.serviceName] : [metadata.ownerReferences.at(0)?.name]
    return names.flatMap(name => (name ? `${metadata.namespace}/${name}` : []))
  })
