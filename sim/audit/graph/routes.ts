/** Follows Ingresses, Gateway API routes and OpenShift Routes, from published workloads to their proxies. */
import { uniqBy } from 'es-toolkit/array'
import { MANAGED_CLASS, PLATFORM_NAMESPACE, PROXY_NAME } from '../guesses/names.ts'
import type { Dump } from '../input/dump.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import type { ObjectOf } from '../input/objects.ts'
import { createResolver } from '../input/resolver.ts'
import { listTraefikRules, ROUTE_KINDS } from '../input/route-rules.ts'
import { groupBy } from '../model/group-by.ts'
import type { Link, Workload } from '../model/types.ts'
import { anyTrait, INSTANCE, NAME } from '../products/products.ts'
import { isDataStore, matches, PROXIES_OF_OTHER_ROUTES, PROXIES_WITH_OWN_ROUTES } from '../products/traits.ts'
import { keepsLostPods, type ImportedWorkload, type Inventory } from './services.ts'

/** The protocols of the listeners to which each kind can attach. */
const PROTOCOLS = { HTTPRoute: /HTTP|^$/, GRPCRoute: /HTTP|^$/, TLSRoute: /TLS/, TCPRoute: /TCP|TLS/, UDPRoute: /UDP/ }
const ROUTER_LABEL = 'ingresscontroller.operator.openshift.io/deployment-ingresscontroller'
const POSSIBLE_PROXIES = anyTrait(['$namespace', '$name', '$image', NAME], PROXY_NAME, { $kind: /^(?!Job)/ })

/** The proxies that publish each workload, by position, and those that publish what the dump does not show. */
export function findEntries(inventory: Inventory) {
  const { dump, imported, workloads, backends, where } = inventory
  const resolve = createResolver(dump)
  const proxies = where(({ role }) => role === 'ingress')
  const candidates = where(({ role, traits }) => role === 'ingress' || matches(POSSIBLE_PROXIES, traits))
  /** Evidence may also point at a proxy that no label gives away, but a known one comes first. */
  const proxiesWhere = (test: (workload: Workload) => unknown) =>
    [proxies, candidates].map(positions => positions.filter(i => test(workloads[i]))).find(found => found.length > 0) ??
    []
  const backendsAt = (host: string) => backends.get(resolve(host, '')?.service ?? '') ?? []

  const outerServices = [...dump.Service].filter(
    ([, { spec }]) => /LoadBalancer|NodePort/.test(spec.type ?? '') || spec.externalIPs.length > 0,
  )
  const outer = new Set(outerServices.flatMap(([key]) => backends.get(key)!))
  // On the network of its node, a pod need not declare its ports.
  const listensOnNode = ({ workload: { model, namespace }, pods }: ImportedWorkload) =>
    model.hostPorts?.length
      ? model.hostPorts.some(port => /^TCP\/(?:80|443)$/.test(port))
      : pods.at(0)?.spec.hostNetwork && !PLATFORM_NAMESPACE.test(namespace)
  /** The workloads that traffic can reach from outside the cluster. */
  const doors = where((each, i) => (outer.has(i) || listensOnNode(imported[i])) && !isDataStore(each))
  /** A load balancer checks each node itself if traffic stays on the node that receives it. */
  function toLink(positions: readonly number[], isCertain: boolean): Link {
    const ownOf = (key: string) => backends.get(key)!.filter(i => positions.includes(i))
    const endpoints = outerServices
      .filter(([key, { spec }]) => spec.externalTrafficPolicy !== 'Local' && ownOf(key).length > 0)
      .map(([key]) => endpointsOf(inventory, key, ownOf(key)))
    // Traffic reaches a proxy somehow, so it may have a Service that the dump lacks.
    const lacksService = !hasAllEndpoints(dump) && !positions.some(i => doors.includes(i))
    return {
      backends: positions,
      isCertain,
      endpoints: lacksService ? [endpointsOf(inventory, '', positions)] : endpoints,
    }
  }

  /** Takes the first kind of evidence that finds a proxy. Without any, each candidate may be the one. */
  function linksTo(className: string, ...evidence: (readonly number[])[]): Link[] {
    const found = evidence.find(positions => positions.length > 0)
    if (!found && MANAGED_CLASS.test(className)) return []
    const words = className.split(/[-./]/).filter(Boolean)
    const isNamesake = ({ namespace, name, traits }: Workload) =>
      words.every(word => `${namespace} ${name} ${traits[NAME]} ${traits.$image}`.includes(word))
    // An Ingress without a class goes to the default controller, which is one of the known proxies.
    const guessed = found ?? (className === '' ? proxies : proxiesWhere(isNamesake))
    const links = found ? [toLink(found, true)] : guessed.map(i => toLink([i], guessed.length === 1))
    if (guessed.some(i => proxies.includes(i) || doors.includes(i))) return links
    // What was found may only configure the proxy, which is then a neighbour or has the name of the class.
    const isNear = (each: Workload) =>
      (className !== '' && isNamesake(each)) ||
      guessed.some(i => workloads[i].namespace === each.namespace && each.role !== 'dns')
    const others = where((each, i) => !guessed.includes(i) && each.kind !== 'Job' && !isDataStore(each) && isNear(each))
    const nearDoors = others.filter(i => doors.includes(i))
    const fallback =
      guessed.length > 0 ? others.filter(i => isNamesake(workloads[i])) : [...others, ...proxies, ...doors]
    return [...links, ...[...new Set(nearDoors.length > 0 ? nearDoors : fallback)].map(i => toLink([i], false))]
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

  function linksOfGateway(key: string): Link[] {
    const [namespace, name] = key.split('/')
    const gateway = dump.Gateway.get(key)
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

  const [entries, possibleEntries] = [new Map<number, Link[]>(), new Map<number, Link[]>()]
  const unseen = listGatewaysWithUnseenRoutes(dump).flatMap(linksOfGateway)
  const withLostPods = new Set<number>()
  const applications = groupBy(
    where(each => each.role === 'application' && !isDataStore(each)),
    i => workloads[i].namespace,
  )
  function publish(services: readonly string[], links: Link[]) {
    for (const key of services) {
      const [namespace, name] = key.split('/')
      // A Service that the dump lacks may lead to any application of its namespace or, as an alias, to any Service.
      const isAbsent = dump.Service.size > 0 && !dump.Service.has(key)
      if (isAbsent) unseen.push(...links)
      const published = isAbsent ? (applications.get(namespace) ?? []) : backendsAt(`${name}.${namespace}`)
      for (const i of published) {
        const added = links.filter(link => link.isCertain || !link.backends.includes(i))
        const target = isAbsent ? possibleEntries : entries
        target.set(i, [...(target.get(i) ?? []), ...(isAbsent ? added.map(asProbable) : added)])
        if (keepsLostPods(inventory, key)) withLostPods.add(i)
      }
    }
  }
  for (const ingress of dump.Ingress.values()) publish(ingress.services, linksOfIngress(ingress))
  for (const { services, parents } of ROUTE_KINDS.flatMap(kind => [...dump[kind].values()])) {
    const links = parents.flatMap(({ kind, key }) => {
      if (kind === 'Gateway') return linksOfGateway(key)
      // A route whose parent is a Service belongs to a mesh. A ListenerSet, which is not read, extends some Gateway.
      return kind.endsWith('ListenerSet') ? [...dump.Gateway.keys()].flatMap(linksOfGateway).map(asProbable) : []
    })
    publish(services, links)
  }
  for (const { services, absentBackend } of listTraefikRules(dump)) {
    if (absentBackend) unseen.push(...linksTo('traefik'))
    else publish(services, linksTo('traefik'))
  }
  for (const { services, routers } of dump.Route.values()) {
    const own = proxiesWhere(({ traits }) => routers.includes(traits[ROUTER_LABEL]))
    publish(services, linksTo('router', own))
  }
  const used = new Set([...entries.values()].flat().flatMap(link => (link.isCertain ? link.backends : [])))
  /** A kind of which the dump has no object may not have been exported. */
  function hasUnseenRoutes(proxy: number): boolean {
    const { traits } = workloads[proxy]
    if (matches(PROXIES_OF_OTHER_ROUTES, traits))
      return [...ROUTE_KINDS, 'Route' as const].every(kind => dump[kind].size === 0)
    return (
      matches(PROXIES_WITH_OWN_ROUTES, traits) || entries.size === 0 || (dump.Ingress.size === 0 && !used.has(proxy))
    )
  }
  const unseenEntries = uniqBy(unseen, link => link.backends.join()).map(asProbable)
  return { entries, possibleEntries, withLostPods, unseenEntries, withUnseenRoutes: proxies.filter(hasUnseenRoutes) }
}

const asProbable = (link: Link): Link => ({ ...link, isCertain: false })

export const endpointsOf = (inventory: Inventory, service: string, positions: readonly number[]) => ({
  pods: positions.flatMap(i => inventory.workloads[i].pods),
  keepsLostPods: keepsLostPods(inventory, service),
})

/** A listener counts its routes of every kind. A Gateway that was not exported may have any number. */
function listGatewaysWithUnseenRoutes(dump: Dump): string[] {
  const references = ROUTE_KINDS.flatMap(kind =>
    [...dump[kind].values()]
      .flatMap(route => route.parents)
      .flatMap(parent => (parent.kind === 'Gateway' ? { ...parent, kind } : [])),
  )
  const routes = groupBy(references, ({ key }) => key)
  return [...new Set([...dump.Gateway.keys(), ...routes.keys()])].filter(key => {
    const gateway = dump.Gateway.get(key)
    return (
      !gateway ||
      gateway.status.listeners.some(({ name, attachedRoutes }) => {
        const protocol = gateway.spec.listeners.find(listener => listener.name === name)?.protocol ?? ''
        const seen = routes
          .get(key)
          ?.filter(({ kind, sectionName = name }) => sectionName === name && PROTOCOLS[kind].test(protocol))
        return attachedRoutes > (seen?.length ?? 0)
      })
    )
  })
}
