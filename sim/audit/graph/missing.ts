/**
 * Finds the namespaces and the kinds of object that a dump refers to and lacks. What they hold could make any verdict
 * worse, so such a dump is incomplete.
 */
import { uniq } from 'es-toolkit/array'
import type { Dump } from '../input/dump.ts'
import { listAbsentServices } from '../input/locator.ts'
import { POOL_ANNOTATIONS } from '../input/network-objects.ts'
import { listEmptyNamespaces, listOccupiedNamespaces } from '../input/namespaces.ts'
import { listTraefikRules, ROUTE_KINDS } from '../input/route-rules.ts'
import type { Missing, Workload } from '../model/types.ts'
import { matches, PROXIES_OF_OTHER_ROUTES, PROXIES_WITH_OWN_ROUTES } from '../products/traits.ts'
import { listWebhooks } from './webhooks.ts'

export function findMissing(dump: Dump, workloads: readonly Workload[]): Missing | undefined {
  // A list of nodes is a whole input for the audit of the API.
  if (listOccupiedNamespaces(dump).size === 0) return undefined
  const [namespaces, kinds] = [listMissingNamespaces(dump), listMissingKinds(dump, workloads)]
  return namespaces.length + kinds.length > 0 ? { namespaces, kinds } : undefined
}

function listMissingNamespaces(dump: Dump): string[] {
  const occupied = listOccupiedNamespaces(dump)
  const hasSystem = [...occupied].some(name => /^(?:kube-system$|openshift-)/.test(name))
  const volumes = [...dump.PersistentVolume.values()].filter(({ status }) => status.phase === 'Bound')
  const closedWebhooks = listWebhooks(dump).filter(({ failurePolicy }) => failurePolicy !== 'Ignore')
  const named = [
    ...(hasSystem ? [] : ['kube-system']),
    ...volumes.flatMap(({ spec }) => spec.claimRef?.namespace ?? []),
    ...closedWebhooks.flatMap(({ clientConfig }) => clientConfig.service?.namespace ?? []),
    // With the list of namespaces, an address that leads elsewhere may be out of date, and only raises a doubt.
    ...(dump.Namespace.size > 0 ? [] : listExpectedNamespaces(dump, occupied)),
  ]
  return uniq([...listEmptyNamespaces(dump), ...named.filter(name => !occupied.has(name))]).sort()
}

/** `default` is never empty if ConfigMaps were exported, and no cluster has `kube-system` alone. */
function listExpectedNamespaces(dump: Dump, occupied: ReadonlySet<string>): string[] {
  const needsDefault = dump.uids.has('ConfigMap/kube-system/kube-root-ca.crt') || occupied.size === 1
  const calls = [...dump.settings.values()].flatMap(each => [...each.services, ...each.startServices])
  return [
    ...(needsDefault && occupied.has('kube-system') ? ['default'] : []),
    ...[...calls, ...listGates(dump)].flatMap(call => call.absentNamespace ?? []),
  ]
}

const onlyServesIngresses = ({ role, traits }: Workload) =>
  role === 'ingress' && !matches([...PROXIES_OF_OTHER_ROUTES, ...PROXIES_WITH_OWN_ROUTES], traits)

const listGates = ({ gatedRoutes, settings }: Dump) => [
  ...gatedRoutes.flatMap(route => route.gates),
  ...[...settings.values()].flatMap(each => each.sharedGates),
]

/** As kubectl names them. A kind is missing if the dump has none of its objects, and another object names one. */
function listMissingKinds(dump: Dump, workloads: readonly Workload[]): string[] {
  const some = <T>(objects: ReadonlyMap<string, T>, test: (object: T) => unknown) => [...objects.values()].some(test)
  const hasWorkload = (kind: string) => workloads.some(each => each.kind === kind)
  const routes = ROUTE_KINDS.flatMap(kind => [...dump[kind].values()])
  const namesService = dump.Endpoints.size + dump.EndpointSlice.size + dump.gatedRoutes.length > 0
  const needsEndpoints = [...dump.Service].some(
    ([key, { spec }]) => key !== 'default/kubernetes' && !spec.externalName && Object.keys(spec.selector).length === 0,
  )
  const selectsNamespaces = listWebhooks(dump).some(({ namespaceSelector: selector }) =>
    Boolean(selector?.matchExpressions?.length || Object.keys(selector?.matchLabels ?? {}).length),
  )
  const hasUnsureProxy = workloads.some(({ entries }) => entries?.some(link => !link.isCertain))
  const advertisements = [...dump.L2Advertisement.values(), ...dump.BGPAdvertisement.values()]
  const hasPools =
    dump.IPAddressPool.size > 0 ||
    some(dump.Service, ({ metadata }) => POOL_ANNOTATIONS.some(name => metadata.annotations?.[name]))
  const hasTraefikObjects = dump.Middleware.size + dump.TraefikService.size > 0
  // Those objects, and a controller that reads no other kind of route, are of no use without a route.
  const lacksRoutes =
    dump.gatedRoutes.length === 0 &&
    (hasTraefikObjects || (dump.IngressClass.size > 0 && workloads.some(onlyServesIngresses)))
  const isMissing = {
    'namespaces': dump.Namespace.size === 0 && selectsNamespaces,
    'pods': dump.Pod.size === 0,
    'deployments': dump.Deployment.size === 0 && hasWorkload('Deployment'),
    'statefulsets': dump.StatefulSet.size === 0 && hasWorkload('StatefulSet'),
    'daemonsets': dump.DaemonSet.size === 0 && hasWorkload('DaemonSet'),
    'configmaps': workloads.some(each => each.lacksConfigMaps),
    'services': (dump.Service.size === 0 && namesService) || listAbsentServices(dump).length > 0,
    'endpoints': dump.Endpoints.size + dump.EndpointSlice.size === 0 && needsEndpoints,
    'persistentvolumeclaims':
      dump.PersistentVolumeClaim.size === 0 && some(dump.Pod, pod => pod.spec.volumes.some(each => each.claim)),
    'persistentvolumes':
      dump.PersistentVolume.size === 0 && some(dump.PersistentVolumeClaim, claim => claim.spec.volumeName),
    'ingressclasses':
      dump.IngressClass.size === 0 && hasUnsureProxy && some(dump.Ingress, each => each.namesClassObject),
    'ingresses': lacksRoutes,
    'ingressroutes.traefik.io': lacksRoutes && hasTraefikObjects,
    'gateways.gateway.networking.k8s.io':
      dump.Gateway.size === 0 && routes.some(({ parents }) => parents.some(({ kind }) => kind === 'Gateway')),
    'httproutes.gateway.networking.k8s.io':
      routes.length === 0 && some(dump.Gateway, ({ status }) => status.listeners.some(each => each.attachedRoutes > 0)),
    'middlewares.traefik.io': dump.Middleware.size === 0 && listGates(dump).some(gate => gate.lacksMiddleware),
    'traefikservices.traefik.io':
      dump.TraefikService.size === 0 && listTraefikRules(dump).some(rule => rule.lacksTraefikService),
    'ipaddresspools.metallb.io':
      dump.IPAddressPool.size === 0 && advertisements.some(({ spec }) => spec.ipAddressPoolSelectors.length > 0),
    'l2advertisements.metallb.io': advertisements.length === 0 && hasPools,
    'bgpadvertisements.metallb.io': advertisements.length === 0 && hasPools,
    'poolers.postgresql.cnpg.io':
      dump.Pooler.size === 0 && workloads.some(({ traits }) => traits['cnpg.io/poolerName']),
  }
  const kinds = Object.entries(isMissing).flatMap(([name, isTrue]) => (isTrue ? name : []))
  return uniq([...kinds, ...workloads.flatMap(each => each.absentResource ?? [])])
}
