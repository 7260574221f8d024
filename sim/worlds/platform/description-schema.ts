/** Validates the initial layout of a simulation (sites, hosts, VMs, workloads), read from a file or a shared URL. */
import * as v from 'valibot'
import {
  dayMicros,
  fields,
  firstIssue,
  list,
  micros,
  text,
  integer,
  optionalBoolean,
  optionalFields,
} from '../../kernel/schema.ts'
import { firstDuplicate } from '../../topology/description.ts'
import { nodeEntries, oneOf, persistentVolumeSchema, podEntries } from './kubernetes/api-schema.ts'
import {
  ADDRESS_KINDS,
  DRAWINGS,
  LIMITS,
  settingsOf,
  type PlatformDescription,
  type WorkloadDescription,
} from './description.ts'
import { validateDrawing } from './drawings.ts'

/** vSphere Replication's shortest RPO without a further licence. */
const MIN_RPO = 300_000_000

const OPERATOR_SETTINGS = [
  'synchronous',
  'failoverDelay',
  'isolationCheck',
  'livenessProbeTimeout',
  'smartShutdownTimeout',
  'primaryLease',
  'apiServer',
] as const

const name = text(LIMITS.name)
const period = v.optional(micros(200_000))
const rate = integer(1, LIMITS.rate, { unit: 'requêtes par seconde' })
const addressKind = v.optional(oneOf(ADDRESS_KINDS))
const hostSchema = fields({ name, site: name, capacity: v.optional(rate) })
const vmSchema = fields({
  name,
  host: name,
  role: oneOf(['control-plane', 'node', 'app']),
  disk: v.optional(oneOf(['local', 'site', 'replicated', 'stretched'])),
  placement: v.optional(oneOf(['should', 'must'])),
  boot: v.optional(micros(1)),
  ...nodeEntries,
})
const workloadSchema = fields({
  name,
  kind: oneOf(['deployment', 'statefulset', 'daemonset', 'pod']),
  replicas: v.optional(integer(0, LIMITS.replicas)),
  on: v.optional(list(name, 0, LIMITS.replicas)),
  evictionInterval: v.optional(micros()),
  prefer: v.optional(list(name, 0, 10 * LIMITS.replicas)),
  pinned: v.optional(name),
  volume: v.optional(oneOf(['none', 'zone', 'shared', 'single'])),
  spread: v.optional(oneOf(['hard', 'honor', 'soft'])),
  start: v.optional(micros(1)),
  podNames: v.optional(list(text(LIMITS.podName), 0, LIMITS.vms)),
  podManagementPolicy: v.optional(oneOf(['OrderedReady', 'Parallel'])),
  persistentVolumes: v.optional(list(persistentVolumeSchema, 0, LIMITS.replicas)),
  ...podEntries,
})

export const descriptionSchema = fields({
  sites: list(fields({ name, subnet: v.optional(name) }), 1, LIMITS.sites),
  hosts: list(hostSchema, 1, LIMITS.hosts),
  vms: list(vmSchema, 1, LIMITS.vms),
  storage: optionalFields({
    every: v.optional(
      dayMicros(
        MIN_RPO,
        'ne va pas en dessous de 5 minutes, le plus court RPO de vSphere Replication sans licence de plus',
      ),
    ),
    witness: v.optional(name),
    preferred: v.optional(name),
    resync: v.optional(dayMicros(1)),
    backup: v.optional(
      fields({ first: v.optional(dayMicros(1)), every: dayMicros(1_000_000), to: name, restore: dayMicros(1) }),
    ),
  }),
  workloads: v.optional(list(workloadSchema, 0, LIMITS.workloads)),
  service: v.optional(
    fields({
      name,
      rate,
      workload: v.optional(name),
      capacity: v.optional(rate),
      vms: v.optional(list(name, 1, LIMITS.vms)),
      patience: v.optional(micros(1)),
      trafficDistribution: v.optional(oneOf(['PreferSameZone'])),
    }),
  ),
  database: v.optional(
    fields({
      workload: name,
      operator: v.optional(fields({ workload: name, every: v.optional(micros(1_000_000)) })),
      synchronous: optionalBoolean,
      failoverDelay: v.optional(micros()),
      isolationCheck: optionalBoolean,
      livenessProbeTimeout: v.optional(micros()),
      smartShutdownTimeout: v.optional(micros()),
      primaryLease: v.optional(fields({ renewDeadline: v.optional(micros(1)), leaseDuration: v.optional(micros(1)) })),
      apiServer: v.optional(name),
    }),
  ),
  entryPoint: v.optional(
    fields({
      sites: list(name, 1, LIMITS.sites),
      api: addressKind,
      service: addressKind,
      ttl: v.optional(dayMicros()),
      probe: v.optional(oneOf(['http', 'tcp'])),
      releaseVip: optionalBoolean,
      upstream: v.optional(name),
    }),
  ),
  clients: v.optional(list(fields({ name, site: name }), 0, LIMITS.clients)),
  settings: optionalFields({
    minor: v.optional(integer(20, 99)),
    controlPlaneKubeletLocalMode: optionalBoolean,
    zones: optionalBoolean,
    leaseSpread: v.optional(micros()),
    ha: optionalBoolean,
    sample: v.optional(micros(1_000_000)),
    startsAt: v.optional(dayMicros()),
    hideVotes: optionalBoolean,
    drawing: v.optional(oneOf(DRAWINGS)),
    nodeMonitorPeriod: period,
    nodeMonitorGracePeriod: period,
    nodeEvictionRate: v.optional(
      v.pipe(
        v.number('doit être un nombre'),
        v.minValue(0.001, 'doit être d’au moins 0,001'),
        v.maxValue(1_000, 'dépasse 1 000'),
      ),
    ),
    nodeLeaseRenewInterval: period,
    defaultUnreachableTolerationSeconds: v.optional(integer(0, 86_400, { unit: 'secondes' })),
    leaderElectLeaseDuration: period,
    leaderElectRenewDeadline: period,
    leaderElectRetryPeriod: period,
    pendingPodRetryDelay: period,
    taintsBeforeEvictionsStop: v.optional(integer(0, 2)),
  }),
})

/** Returns a French message for the first error, or null. */
export function validateDescription(candidate: unknown): string | null {
  return (
    firstIssue(descriptionSchema, candidate, 'la description de la plateforme') ??
    validateReferences(candidate as PlatformDescription) ??
    validateDrawing(candidate as PlatformDescription) ??
    validateKubernetes(candidate as PlatformDescription)
  )
}

function validateReferences({
  sites,
  hosts,
  vms,
  storage,
  workloads = [],
  service,
  database,
  entryPoint,
  clients = [],
}: PlatformDescription): string | null {
  const names = [...sites, ...hosts, ...vms, ...workloads, ...clients].map(item => item.name)
  const duplicate = firstDuplicate(names)
  if (duplicate !== undefined) return `le nom « ${duplicate} » est donné deux fois`
  const exists = (items: readonly { readonly name: string }[], reference: string | undefined) =>
    reference === undefined || items.some(t => t.name === reference)
  const nodes = vms.filter(vm => vm.role !== 'app')
  const apps = vms.filter(vm => vm.role === 'app')
  const checks: readonly (readonly [
    path: string,
    items: readonly { readonly name: string }[],
    reference: string | undefined,
    expected: string,
  ])[] = [
    ...hosts.map(h => [`hosts.${h.name}.site`, sites, h.site, 'un site'] as const),
    ...vms.map(vm => [`vms.${vm.name}.host`, hosts, vm.host, 'un hôte'] as const),
    ...clients.map(c => [`clients.${c.name}.site`, sites, c.site, 'un site'] as const),
    ...workloads.flatMap(w => (w.on ?? []).map(n => [`workloads.${w.name}.on`, nodes, n, 'un nœud'] as const)),
    ...workloads.flatMap(w => (w.prefer ?? []).map(n => [`workloads.${w.name}.prefer`, nodes, n, 'un nœud'] as const)),
    ...workloads.map(w => [`workloads.${w.name}.pinned`, nodes, w.pinned, 'un nœud'] as const),
    ...(service?.vms ?? []).map(reference => ['service.vms', apps, reference, 'une machine « app »'] as const),
    ...(entryPoint?.sites ?? []).map(site => ['entryPoint.sites', sites, site, 'un site'] as const),
    [
      'entryPoint.upstream',
      (entryPoint?.sites ?? []).map(site => ({ name: site })),
      entryPoint?.upstream,
      'un site à load balancer',
    ],
    ['storage.witness', sites, storage?.witness, 'un site'],
    ['storage.preferred', sites, storage?.preferred, 'un site'],
    ['storage.backup.to', sites, storage?.backup?.to, 'un site'],
    ['service.workload', workloads, service?.workload, 'une charge'],
    ['database.workload', workloads.filter(w => w.kind === 'statefulset'), database?.workload, 'un StatefulSet'],
    ['database.operator.workload', workloads, database?.operator?.workload, 'une charge'],
    ['database.apiServer', vms.filter(vm => vm.role === 'control-plane'), database?.apiServer, 'un control plane'],
  ]
  for (const [path, items, reference, expected] of checks)
    if (!exists(items, reference)) return `« ${path} » ne nomme pas ${expected}, mais « ${reference} »`
  if (service && (service.workload === undefined) === (service.vms === undefined))
    return '« service » doit être servi soit par une charge, soit par des machines'
  if (service?.workload !== undefined && service.capacity === undefined) return '« service.capacity » manque'
  if (service?.trafficDistribution !== undefined && service.workload === undefined)
    return '« service.trafficDistribution » demande « service.workload »'
  const operatorSetting = OPERATOR_SETTINGS.find(setting => database?.[setting] !== undefined)
  if (operatorSetting && database?.operator === undefined)
    return `« database.${operatorSetting} » demande « database.operator »`
  const withoutCapacity = service?.vms && hosts.find(h => h.capacity === undefined)
  if (withoutCapacity) return `« hosts.${withoutCapacity.name}.capacity » manque`
  if (workloads.length > 0 && !vms.some(vm => vm.role === 'control-plane'))
    return '« vms » n’a pas de control plane pour ses charges'
  return null
}

/** Rules that span several fields. */
function validateKubernetes(description: PlatformDescription): string | null {
  const { workloads = [] } = description
  const settings = settingsOf(description)
  // The real components refuse to start with these settings.
  if (settings.leaderElectLeaseDuration <= settings.leaderElectRenewDeadline)
    return '« settings.leaderElectLeaseDuration » doit dépasser « leaderElectRenewDeadline »'
  if (settings.leaderElectRenewDeadline <= 1.2 * settings.leaderElectRetryPeriod)
    return '« settings.leaderElectRenewDeadline » doit dépasser 1,2 fois « leaderElectRetryPeriod »'
  const duplicate = firstDuplicate(workloads.flatMap(workload => workload.podNames ?? []))
  if (duplicate !== undefined) return `le nom « ${duplicate} » est donné deux fois`
  return workloads.map(validateWorkload).find(error => error !== null) ?? null
}

function validateWorkload({ name, kind, replicas, on = [], tolerations = [] }: WorkloadDescription): string | null {
  if (replicas === undefined && (kind === 'deployment' || kind === 'statefulset'))
    return `« workloads.${name}.replicas » manque`
  if (kind === 'daemonset' && firstDuplicate(on) !== undefined)
    return `« workloads.${name}.on » nomme deux fois le même nœud`
  if (tolerations.some(({ key, operator }) => !key && operator !== 'Exists'))
    return `« workloads.${name}.tolerations » demande « Exists » quand « key » manque`
  return null
}
