/**
 * Finds the namespaces and the kinds of object that a dump provably lacks. What they hold could make any verdict
 * worse, so such a dump is incomplete. A name alone is no proof, because its object may have been deleted: it is an
 * `absent-object` restriction. A kind that nothing names may simply be unused, and is only unseen.
 */
import { uniq } from 'es-toolkit/array'
import type { Dump } from '../input/dump.ts'
import { listEmptyNamespaces, listOccupiedNamespaces } from '../input/namespaces.ts'
import { isUnfinished, type Kind } from '../input/objects.ts'
import { ROUTE_KINDS } from '../input/route-rules.ts'
import type { Missing, UnseenKind, Workload } from '../model/types.ts'
import { matches, METALLB_SPEAKERS } from '../products/traits.ts'
import { listAbsentOperatorKinds } from './product-settings.ts'
import { listWebhooks } from './webhooks.ts'

interface Reference {
  /** As kubectl names it. */
  readonly resource: string
  /** One object of any of these kinds shows that the resource was exported. */
  readonly kinds: readonly Kind[]
  readonly isNamed: (dump: Dump, workloads: readonly Workload[]) => boolean
}

const ownerOfPods = (kind: Kind, resource: string): Reference => ({
  resource,
  kinds: [kind],
  isNamed: (_, workloads) => workloads.some(each => each.kind === kind),
})

/** The status of a Gateway counts the routes of each listener, whose protocol gives their kind. */
const attachedRoutes = (protocol: RegExp, resource: string): Reference => ({
  resource: `${resource}.gateway.networking.k8s.io`,
  kinds: ROUTE_KINDS,
  isNamed: dump => listProtocolsWithRoutes(dump).some(each => protocol.test(each)),
})

const REFERENCES: readonly Reference[] = [
  { resource: 'namespaces', kinds: ['Namespace'], isNamed: hasWebhookThatSelectsNamespaces },
  { resource: 'pods', kinds: ['Pod'], isNamed: (_, workloads) => workloads.length > 0 },
  ownerOfPods('Deployment', 'deployments'),
  ownerOfPods('StatefulSet', 'statefulsets'),
  ownerOfPods('DaemonSet', 'daemonsets'),
  {
    resource: 'services',
    kinds: ['Service'],
    isNamed: dump => dump.Endpoints.size + dump.EndpointSlice.size + dump.gatedRoutes.length > 0,
  },
  { resource: 'endpoints', kinds: ['Endpoints', 'EndpointSlice'], isNamed: hasServiceWithoutSelector },
  { resource: 'persistentvolumeclaims', kinds: ['PersistentVolumeClaim'], isNamed: hasPodWithClaim },
  { resource: 'persistentvolumes', kinds: ['PersistentVolume'], isNamed: hasBoundClaim },
  attachedRoutes(/^(?:HTTPS?)?$/, 'httproutes'),
  attachedRoutes(/^TLS$/, 'tlsroutes'),
  attachedRoutes(/^TCP$/, 'tcproutes'),
  attachedRoutes(/^UDP$/, 'udproutes'),
  {
    resource: 'poolers.postgresql.cnpg.io',
    kinds: ['Pooler'],
    isNamed: (_, workloads) => workloads.some(({ traits }) => traits['cnpg.io/poolerName']),
  },
]

export function findMissing(dump: Dump, workloads: readonly Workload[]): Missing | undefined {
  // A list of nodes is a whole input for the audit of the API.
  if (listOccupiedNamespaces(dump).size === 0) return undefined
  const [namespaces, kinds] = [listMissingNamespaces(dump), listMissingKinds(dump, workloads)]
  return namespaces.length + kinds.length > 0 ? { namespaces, kinds } : undefined
}

export function listUnseenKinds(dump: Dump, workloads: readonly Workload[]): UnseenKind[] {
  const hasSpeakers = workloads.some(({ traits }) => matches(METALLB_SPEAKERS, traits))
  const candidates = [
    dump.ValidatingWebhookConfiguration.size === 0 && 'validating-webhooks',
    dump.MutatingWebhookConfiguration.size === 0 && 'mutating-webhooks',
    dump.gatedRoutes.length === 0 && 'routes',
    hasSpeakers && dump.L2Advertisement.size + dump.BGPAdvertisement.size === 0 && 'advertisements',
  ] as const
  return candidates.filter(kind => kind !== false)
}

function listMissingKinds(dump: Dump, workloads: readonly Workload[]): string[] {
  const withoutObjects = REFERENCES.filter(({ kinds }) => kinds.every(kind => dump[kind].size === 0))
  return uniq([
    ...withoutObjects.filter(({ isNamed }) => isNamed(dump, workloads)).map(({ resource }) => resource),
    // A dump may have only some objects of this kind.
    ...(workloads.some(each => each.lacksConfigMaps) ? ['configmaps'] : []),
    ...listAbsentOperatorKinds(dump, workloads),
  ])
}

function listMissingNamespaces(dump: Dump): string[] {
  const occupied = listOccupiedNamespaces(dump)
  const hasSystem = [...occupied].some(name => /^(?:kube-system$|openshift-)/.test(name))
  // A namespace that the dump's own list lacks does not exist, whatever still names it.
  const expected = dump.Namespace.size > 0 ? listEmptyNamespaces(dump) : listNamedNamespaces(dump, occupied)
  return uniq([...(hasSystem ? [] : ['kube-system']), ...expected.filter(name => !occupied.has(name))]).sort()
}

function listNamedNamespaces(dump: Dump, occupied: ReadonlySet<string>): string[] {
  // `default` is never empty if ConfigMaps were exported, and no cluster has `kube-system` alone.
  const needsDefault = dump.uids.has('ConfigMap/kube-system/kube-root-ca.crt') || occupied.size === 1
  const volumes = [...dump.PersistentVolume.values()].filter(({ status }) => status.phase === 'Bound')
  const calls = [...dump.settings.values()].flatMap(each => [...each.services, ...each.startServices])
  return [
    ...(needsDefault && occupied.has('kube-system') ? ['default'] : []),
    ...volumes.flatMap(({ spec }) => spec.claimRef?.namespace ?? []),
    ...[...calls, ...listGates(dump)].flatMap(call => call.absentNamespace ?? []),
  ]
}

const listGates = ({ gatedRoutes, settings }: Dump) => [
  ...gatedRoutes.flatMap(route => route.gates),
  ...[...settings.values()].flatMap(each => each.sharedGates),
]

function hasWebhookThatSelectsNamespaces(dump: Dump): boolean {
  return listWebhooks(dump).some(({ namespaceSelector }) => {
    const { matchExpressions = [], matchLabels = {} } = namespaceSelector ?? {}
    return matchExpressions.length + Object.keys(matchLabels).length > 0
  })
}

/** Only the Endpoints of the same name tell where such a Service leads. */
function hasServiceWithoutSelector({ Service: services }: Dump): boolean {
  return [...services].some(
    ([key, { spec }]) => key !== 'default/kubernetes' && !spec.externalName && Object.keys(spec.selector).length === 0,
  )
}

/** A pod that has ended, or that waits for a node, may name a claim that does not exist. */
function hasPodWithClaim({ Pod: pods }: Dump): boolean {
  const placed = [...pods.values()].filter(pod => isUnfinished(pod) && pod.spec.nodeName !== '')
  return placed.some(pod => pod.spec.volumes.some(volume => volume.claim))
}

/** A claim that is Pending or Lost may name a volume that does not exist. */
function hasBoundClaim({ PersistentVolumeClaim: claims }: Dump): boolean {
  return [...claims.values()].some(({ spec, status: { phase = 'Bound' } }) => spec.volumeName && phase === 'Bound')
}

function listProtocolsWithRoutes({ Gateway: gateways }: Dump): string[] {
  return [...gateways.values()].flatMap(({ spec, status }) =>
    status.listeners
      .filter(listener => listener.attachedRoutes > 0)
      .map(({ name }) => spec.listeners.find(listener => listener.name === name)?.protocol ?? ''),
  )
}
