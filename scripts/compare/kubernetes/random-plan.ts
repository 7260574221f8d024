/**
 * Generates a test case from a seed: a random cluster in which site A or one of its hosts is lost, then an operator
 * intervenes or the machines return.
 */
import { randomInt, createRandom, happens, streamOf, type Stream } from '../../../sim/kernel/random.ts'
import type { PlatformAction } from '../../../sim/worlds/platform/actions.ts'
import type { VmDescription, WorkloadDescription } from '../../../sim/worlds/platform/description.ts'
import type {
  Affinity,
  Requirement,
  Toleration,
  TopologySpreadConstraint,
} from '../../../sim/worlds/platform/kubernetes/api-types.ts'
import { MICROS_PER_SECOND, type Plan } from './plan.ts'
import { CONTROL_PLANE_ROLE, HOSTNAME_LABEL } from './real/manifests.ts'
import { ZONE_LABEL } from './real/storage.ts'

const WORKLOADS_PER_CLUSTER = 12
const UNREACHABLE = 'node.kubernetes.io/unreachable'

/** Each phase lasts until its last eviction has settled and the scheduler has retried the Pending pods. */
const CHECKPOINT_SECONDS = { beforeFailure: 41, beforeResponse: 185, end: 320 }

const SETTINGS = {
  // Kubernetes 1.34.
  minor: 34,
  // The hypervisor does not restart the VMs of a lost host.
  ha: false,
  // All kubelets renew their Leases at the same instant.
  leaseSpread: 0,
  nodeLeaseRenewInterval: 5 * MICROS_PER_SECOND,
  nodeMonitorPeriod: 2 * MICROS_PER_SECOND,
  nodeMonitorGracePeriod: 20 * MICROS_PER_SECOND,
  nodeEvictionRate: 0.2,
  defaultUnreachableTolerationSeconds: 20,
}

/** Sites of the control planes. The first holds the leader leases, and a majority survives the loss of A. */
const CONTROL_PLANE_LAYOUTS = [['B'], ['C'], ['B', 'A', 'B'], ['B', 'A', 'C'], ['A', 'B', 'C']]

const TOLERATIONS: readonly Toleration[] = [
  { key: 'dedicated', value: 'batch', effect: 'NoSchedule' },
  { key: 'dedicated', operator: 'Exists' },
  { key: CONTROL_PLANE_ROLE, operator: 'Exists', effect: 'NoSchedule' },
  { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 7 },
  { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 33 },
  { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute' },
]

const NODE_REQUIREMENTS: readonly Requirement[] = [
  { key: ZONE_LABEL, operator: 'In', values: ['A', 'B'] },
  { key: ZONE_LABEL, operator: 'NotIn', values: ['B'] },
  { key: CONTROL_PLANE_ROLE, operator: 'DoesNotExist' },
  { key: 'disk', operator: 'Exists' },
  { key: 'generation', operator: 'Gt', values: ['1'] },
  { key: 'generation', operator: 'Lt', values: ['3'] },
]

const pick = <const T>(random: Stream, choices: readonly T[]): T => choices[randomInt(random, choices.length)]
const maybe = <T>(random: Stream, probability: number, value: T) => (happens(random, probability) ? value : undefined)

export function generatePlan(seed: number): Plan {
  const random = streamOf(createRandom(seed), 'kubernetes-check')
  const vms = generateMachines(random)
  const hosts = [...new Set(vms.map(vm => vm.host))].sort().map(name => ({ name, site: name[0] }))
  const sites = [...new Set(hosts.map(host => host.site))].map(name => ({ name }))
  const workloads = Array.from({ length: WORKLOADS_PER_CLUSTER }, (_, i) => generateWorkload(random, i + 1))
  const losesSite = happens(random, 0.75)
  const lostNodes = vms.filter(vm => vm.host.startsWith(losesSite ? 'A' : 'A1')).map(vm => vm.name)
  const failure: PlatformAction = losesSite ? { type: 'lose-site', site: 'A' } : { type: 'lose-host', host: 'A1' }
  const responses: PlatformAction[][] = [
    lostNodes.map(node => ({ type: 'out-of-service', node })),
    [losesSite ? { type: 'restore-site', site: 'A' } : { type: 'restore-host', host: 'A1' }],
    lostNodes.map(node => ({ type: 'delete-node', node })),
  ]
  const plan: Plan = {
    name: `random-${seed}`,
    world: 'platform',
    seed,
    description: { sites, hosts, vms, workloads, settings: SETTINGS },
    actions: [
      { at: CHECKPOINT_SECONDS.beforeFailure + 1, action: failure },
      ...responses[seed % responses.length].map(action => ({ at: CHECKPOINT_SECONDS.beforeResponse + 1, action })),
    ],
    checkpoints: Object.values(CHECKPOINT_SECONDS),
    retriesPendingPods: true,
  }
  // Drops the undefined fields, as a recording does.
  return JSON.parse(JSON.stringify(plan)) as Plan
}

function generateMachines(random: Stream): VmDescription[] {
  const boot = 10 * MICROS_PER_SECOND
  // An empty list removes the default control-plane taint.
  const taints = maybe(random, 0.15, [])
  const allocatable = { cpu: '2', memory: '4Gi', pods: '110' }
  const controlPlanes = pick(random, CONTROL_PLANE_LAYOUTS).map((site, i): VmDescription => ({
    name: `cp${i + 1}`,
    host: `${site}1`,
    role: 'control-plane',
    boot,
    taints,
    allocatable,
  }))
  const workerHosts = [
    ...['A1', 'A2', 'A1', 'A1'].slice(0, 2 + randomInt(random, 3)),
    ...['B1', 'B1', 'B1'].slice(0, 2 + randomInt(random, 2)),
    ...(happens(random, 0.3) ? ['C1'] : []),
  ]
  const workers = workerHosts.map((host, i): VmDescription => ({
    name: `n${i + 1}`,
    host,
    role: 'node',
    boot,
    labels: { generation: pick(random, ['1', '2', '3']), ...maybe(random, 0.6, { disk: 'ssd' }) },
    taints: maybe(random, 0.15, [
      { key: 'dedicated', value: 'batch', effect: pick(random, ['NoSchedule', 'NoExecute']) },
    ]),
    unschedulable: maybe(random, 0.05, true),
    allocatable: {
      cpu: pick(random, ['2', '4', '8']),
      memory: pick(random, ['4Gi', '8Gi', '16Gi']),
      pods: pick(random, ['8', '110', '110']),
    },
  }))
  return [...controlPlanes, ...workers]
}

function generateWorkload(random: Stream, workloadNumber: number): WorkloadDescription {
  const name = `w${workloadNumber}`
  const kind = happens(random, 0.6)
    ? 'deployment'
    : pick(random, ['statefulset', 'statefulset', 'statefulset', 'daemonset', 'pod'])
  const resourceRequests = {
    cpu: pick(random, ['100m', '500m', '1', '1500m']),
    memory: pick(random, ['128Mi', '1Gi', '3Gi']),
  }
  const commonFields: WorkloadDescription = {
    name,
    kind,
    start: 3 * MICROS_PER_SECOND,
    resources: maybe(random, 0.5, { requests: resourceRequests }),
    nodeSelector: maybe(random, 0.15, pick<Record<string, string>>(random, [{ disk: 'ssd' }, { [ZONE_LABEL]: 'A' }])),
    tolerations: maybe(random, 0.4, [pick(random, TOLERATIONS)]),
  }
  if (kind === 'daemonset') return commonFields
  const replicas = kind === 'pod' ? 1 : 1 + randomInt(random, kind === 'deployment' ? 5 : 3)
  const hasOneVolumePerPod = kind === 'statefulset' || replicas === 1
  return {
    ...commonFields,
    replicas,
    podManagementPolicy: kind === 'statefulset' ? maybe(random, 0.3, 'Parallel') : undefined,
    // 'zone' is bound to one zone, 'single' is ReadWriteOnce on every site, and 'shared' is ReadWriteMany.
    volume: hasOneVolumePerPod ? maybe(random, 0.6, pick(random, ['zone', 'zone', 'single', 'shared'])) : undefined,
    affinity: maybe(random, 0.5, generateAffinity(random, workloadNumber)),
    topologySpreadConstraints: maybe(random, 0.4, [generateSpread(random, name)]),
  }
}

/** Pod affinity terms select the workload itself or an earlier one. */
function generateAffinity(random: Stream, workloadNumber: number): Affinity {
  const requirePodsOf = (target: number) => ({
    requiredDuringSchedulingIgnoredDuringExecution: [
      {
        topologyKey: pick(random, [ZONE_LABEL, HOSTNAME_LABEL]),
        labelSelector: { matchLabels: { app: `w${target}` } },
      },
    ],
  })
  const nodeSelectorTerms = [{ matchExpressions: [pick(random, NODE_REQUIREMENTS)] }]
  return pick<Affinity>(random, [
    { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
    { podAntiAffinity: requirePodsOf(workloadNumber) },
    { podAntiAffinity: requirePodsOf(1 + randomInt(random, workloadNumber)) },
    { podAffinity: requirePodsOf(1 + randomInt(random, workloadNumber)) },
  ])
}

function generateSpread(random: Stream, app: string): TopologySpreadConstraint {
  const isRequired = happens(random, 0.85)
  return {
    maxSkew: pick(random, [1, 1, 2]),
    topologyKey: pick(random, [ZONE_LABEL, ZONE_LABEL, ZONE_LABEL, HOSTNAME_LABEL, 'generation']),
    whenUnsatisfiable: isRequired ? 'DoNotSchedule' : 'ScheduleAnyway',
    labelSelector: { matchLabels: { app } },
    minDomains: isRequired ? maybe(random, 0.25, pick(random, [2, 3])) : undefined,
    nodeTaintsPolicy: maybe(random, 0.5, 'Honor'),
    nodeAffinityPolicy: maybe(random, 0.3, 'Ignore'),
  }
}
