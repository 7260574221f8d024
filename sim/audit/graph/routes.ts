/** Follows Ingresses, Gateway API routes and OpenShift Routes, from published workloads to their proxies. */
import { groupBy } from '../group-by.ts'
import { MANAGED_CLASS, PROXY_NAME } from '../guesses/names.ts'
import { INSTANCE, NAME, type Matcher } from '../facts/products.ts'
import { matches } from '../facts/traits.ts'
import type { Link, Workload } from '../types.ts'
import { createResolver } from './addresses.ts'
import type { Dump, ObjectOf } from '../input/objects.ts'
import type { Backends, ImportedWorkload } from './services.ts'

export const ROUTE_KINDS = ['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute'] as const
const ROUTER_LABEL = 'ingresscontroller.operator.openshift.io/deployment-ingresscontroller'
const POSSIBLE_PROXIES: Matcher = ['$namespace', '$name', '$image', NAME].map(key => ({
  [key]: PROXY_NAME,
  $kind: /^(?!Job)/,
}))

/** The proxies through which traffic reaches each published workload, by position. */
export function findEntries(
  dump: Dump,
  imported: readonly ImportedWorkload[],
  backends: Backends,
): Map<number, Link[]> {
  const resolve = createResolver(dump)
  const workloads = imported.map(({ workload }) => workload)
  const proxies = [...workloads.keys()].filter(i => workloads[i].role === 'ingress')
  /** Evidence may also point at a proxy that no label gives away, but a known one comes first. */
  function preferProxies(positions: readonly number[]): readonly number[] {
    const known = positions.filter(i => workloads[i].role === 'ingress')
    return known.length > 0 ? known : positions
  }
  const candidates = [...workloads.keys()].filter(
    i => proxies.includes(i) || matches(POSSIBLE_PROXIES, workloads[i].traits),
  )
  const proxiesWhere = (predicate: (workload: Workload) => unknown) =>
    preferProxies(candidates.filter(i => predicate(workloads[i])))
  const backendsAt = (host: string) => backends.get(resolve(host, '')?.service ?? '') ?? []

  /** Takes the first kind of evidence that finds a proxy. Without any, each proxy may be the one. */
  function linksTo(className: string, ...evidence: (readonly number[])[]): Link[] {
    const found = evidence.find(positions => positions.length > 0)
    if (found) return [{ backends: found, isCertain: true }]
    if (MANAGED_CLASS.test(className)) return []
    const words = className.split(/[-./]/).filter(Boolean)
    // An Ingress without a class goes to the default controller, which is one of the known proxies.
    const namesakes =
      className === ''
        ? proxies
        : proxiesWhere(({ namespace, name, traits }) =>
            words.every(word => `${namespace} ${name} ${traits[NAME]} ${traits.$image}`.includes(word)),
          )
    return (namesakes.length > 0 ? namesakes : proxies).map(i => ({ backends: [i], isCertain: namesakes.length === 1 }))
  }

  function linksOfIngress({ className: ownClass, addresses }: ObjectOf<'Ingress'>): Link[] {
    const classes = [...dump.IngressClass.values()]
    const ingressClass = classes.find(each => (ownClass ? each.metadata.name === ownClass : each.isDefault))
    const className = ingressClass?.metadata.name ?? ownClass
    const { [INSTANCE]: release, [NAME]: chart } = ingressClass?.metadata.labels ?? {}
    return linksTo(
      className,
      // Several Services may share the addresses of the nodes.
      addresses.flatMap(backendsAt).filter(i => candidates.includes(i)),
      proxies.filter(i => imported[i].settings.some(({ ingressClasses }) => ingressClasses.includes(className))),
      proxiesWhere(({ traits }) => release && traits[INSTANCE] === release && traits[NAME] === chart),
    )
  }

  function linksOfGateway(namespace: string, name: string): Link[] {
    const gateway = dump.Gateway.get(`${namespace}/${name}`)
    return linksTo(
      gateway?.spec.gatewayClassName ?? name,
      proxiesWhere(
        ({ traits }) =>
          (traits['gateway.networking.k8s.io/gateway-name'] === name && traits.$namespace === namespace) ||
          (traits['gateway.envoyproxy.io/owning-gateway-name'] === name &&
            (traits['gateway.envoyproxy.io/owning-gateway-namespace'] ?? namespace) === namespace),
      ),
      gateway?.status.addresses.flatMap(({ value }) => backendsAt(value)) ?? [],
    )
  }

  const entries = new Map<number, Link[]>()
  function publish(services: readonly { name: string; namespace?: string }[], routeNamespace: string, links: Link[]) {
    const published = services.flatMap(({ name, namespace = routeNamespace }) => backendsAt(`${name}.${namespace}`))
    for (const i of new Set(published)) entries.set(i, [...(entries.get(i) ?? []), ...links])
  }
  for (const ingress of dump.Ingress.values())
    publish(ingress.services, ingress.metadata.namespace, linksOfIngress(ingress))
  for (const { metadata, spec } of ROUTE_KINDS.flatMap(kind => [...dump[kind].values()])) {
    // A route whose parent is a Service belongs to a mesh.
    const links = spec.parentRefs
      .filter(({ kind }) => kind === 'Gateway')
      .flatMap(({ namespace = metadata.namespace, name }) => linksOfGateway(namespace, name))
    publish(
      spec.rules.flatMap(rule => rule.backendRefs),
      metadata.namespace,
      links,
    )
  }
  for (const { metadata, spec, status } of dump.Route.values()) {
    const routers = proxiesWhere(({ traits }) => status.ingress.some(each => each.routerName === traits[ROUTER_LABEL]))
    publish([spec.to], metadata.namespace, linksTo('router', routers))
  }
  return entries
}

/** What the Ingresses of each workload call before they pass it a request, by position. */
export function findGates(dump: Dump, imported: readonly ImportedWorkload[], backends: Backends): Map<number, Link[]> {
  const routes = [...dump.Ingress].flatMap(([key, { metadata, services }]) =>
    [...new Set(services.flatMap(({ name }) => backends.get(`${metadata.namespace}/${name}`) ?? []))].map(position => ({
      position,
      gates: dump.gates.get(key) ?? [],
    })),
  )
  const linksOf = (own: typeof routes): Link[] =>
    own
      .flatMap(({ gates }) => gates)
      .map(({ service, isCertain }) => ({
        backends: backends.get(service) ?? [],
        endpoints: [(backends.get(service) ?? []).flatMap(i => imported[i].workload.pods)],
        // A route without that gate still leads to the workload.
        isCertain: isCertain && own.every(({ gates }) => gates.some(gate => gate.service === service)),
        isMentioned: true,
      }))
  return new Map([...groupBy(routes, route => route.position)].map(([position, own]) => [position, linksOf(own)]))
}
