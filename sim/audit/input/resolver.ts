/** Finds the Service of the dump that a host name leads to. */
import { union } from 'es-toolkit/array'
import type { Dump, ServiceAddress } from './dump.ts'
import { listRouteRules } from './route-rules.ts'

const MAX_ALIASES = 4

/** Resolves a host as the cluster's DNS does for a pod of `namespace`, through ExternalName Services too. */
export function createResolver({ Service: services }: Dump) {
  const servicesByIp = new Map<string | undefined, string>()
  for (const [key, { spec, status }] of services)
    for (const ip of [spec.clusterIP, ...status.addresses]) servicesByIp.set(ip, key)

  return function resolve(
    host: string,
    namespace: string,
    mayExist?: (service: string) => unknown,
    aliasCount = 0,
  ): ServiceAddress | undefined {
    function findService([name, ...domain]: readonly string[]): string | undefined {
      const key = `${domain.at(0) ?? namespace}/${name}`
      return (domain.length < 2 || domain[1] === 'svc') && (services.has(key) || mayExist?.(key)) ? key : undefined
    }
    const labels = host.replace(/\.$/, '').split('.')
    const service = servicesByIp.get(host) ?? findService(labels)
    if (service === undefined) {
      const parent = labels.length > 1 && /-\d+$/.test(labels[0]) && findService(labels.slice(1))
      return parent ? { service: parent, pod: labels[0] } : undefined
    }
    const { externalName } = services.get(service)?.spec ?? {}
    if (externalName === undefined) return { service }
    // An external name is absolute: no namespace completes it.
    return aliasCount < MAX_ALIASES ? resolve(externalName, '', mayExist, aliasCount + 1) : undefined
  }
}

/** The Services that the dump's Ingresses and routes publish, by public host name. */
export function indexPublicHosts(dump: Dump): Map<string, string[]> {
  const servicesByHost = new Map<string, string[]>()
  for (const { hosts, services } of [...dump.Ingress.values(), ...listRouteRules(dump)])
    for (const host of hosts) servicesByHost.set(host, union(servicesByHost.get(host) ?? [], services))
  return servicesByHost
}
