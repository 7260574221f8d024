/**
 * Generates a test case from a seed: a random cluster in which site A or one of its hosts is lost, then an operator
 * intervenes or the machines return.
 */
import { createRandomChoices, type RandomChoices } from '../../../sim/kernel/random-choices.ts'
import { SECOND } from '../../../sim/kernel/time.ts'
import type { PlatformAction } from '../../../sim/worlds/platform/actions.ts'
import type { VmDescription, WorkloadDescription } from '../../../sim/worlds/platform/description.ts'
import type {
  Affinity,
  Requirement,
  Toleration,
  TopologySpreadConstraint,
} from '../../../sim/worlds/platform/kubernetes/api-types.ts'
import type { Plan } from './plan.ts'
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
  nodeLeaseRenewInterval: 5 * SECOND,
  nodeMonitorPeriod: 2 * SECOND,
  nodeMonitorGracePeriod: 20 * SECOND,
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

const maybe = <T>(random: RandomChoices, probability: number, value: T) =>
  random.chance(probability) ? value : undefined

export function generatePlan(seed: number): Plan {
  const random = createRandomChoices(seed, 'kubernetes-check')
  const vms = generateMachines(random)
  const hosts = [...new Set(vms.map(vm => vm.host))].sort().map(name => ({ name, site: name[0] }))
  const sites = [...new Set(hosts.map(host => host.site))].map(name => ({ name }))
  const workloads = Array.from({ length: WORKLOADS_PER_CLUSTER }, (_, i) => generateWorkload(random, i + 1))
  const losesSite = random.chance(0.75)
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

/** A host is named after its site: A1 and A2 are in A. */
function generateMachines(random: RandomChoices): VmDescription[] {
  const boot = 10 * SECOND
  // An empty list removes the default control-plane taint.
  const taints = maybe(random, 0.15, [])
  const allocatable = { cpu: '2', memory: '4Gi', pods: '110' }
  const controlPlanes = random.pick(CONTROL_PLANE_LAYOUTS).map((site, i): VmDescription => ({
    name: `cp${i + 1}`,
    host: `${site}1`,
    role: 'control-plane',
    boot,
    taints,
    allocatable,
  }))
  const workerHosts = [
    ...['A1', 'A2', 'A1', 'A1'].slice(0, 2 + random.below(3)),
    ...['B1', 'B1', 'B1'].slice(0, 2 + random.below(2)),
    ...(random.chance(0.3) ? ['C1'] : []),
  ]
  const workers = workerHosts.map((host, i): VmDescription => ({
    name: `n${i + 1}`,
    host,
    role: 'node',
    boot,
    labels: { generation: random.pick(['1', '2', '3']), ...maybe(random, 0.6, { disk: 'ssd' }) },
    taints: maybe(random, 0.15, [
      { key: 'dedicated', value: 'batch', effect: random.pick(['NoSchedule', 'NoExecute']) },
    ]),
    unschedulable: maybe(random, 0.05, true),
    allocatable: {
      cpu: random.pick(['2', '4', '8']),
      memory: random.pick(['4Gi', '8Gi', '16Gi']),
      pods: random.pick(['8', '110', '110']),
    },
  }))
  return [...controlPlanes, ...workers]
}

function generateWorkload(random: RandomChoices, workloadNumber: number): WorkloadDescription {
  const name = `w${workloadNumber}`
  const kind = random.chance(0.6)
    ? 'deployment'
    : random.pick(['statefulset', 'statefulset', 'statefulset', 'daemonset', 'pod'])
  const resourceRequests = {
    cpu: random.pick(['100m', '500m', '1', '1500m']),
    memory: random.pick(['128Mi', '1Gi', '3Gi']),
  }
  const commonFields: WorkloadDescription = {
    name,
    kind,
    // From container start to ready.
    start: 3 * SECOND,
    resources: maybe(random, 0.5, { requests: resourceRequests }),
    nodeSelector: maybe(random, 0.15, random.pick<Record<string, string>>([{ disk: 'ssd' }, { [ZONE_LABEL]: 'A' }])),
    tolerations: maybe(random, 0.4, [random.pick(TOLERATIONS)]),
  }
  if (kind === 'daemonset') return commonFields
  const replicas = kind === 'pod' ? 1 : 1 + random.below(kind === 'deployment' ? 5 : 3)
  const hasOneVolumePerPod = kind === 'statefulset' || replicas === 1
  return {
    ...commonFields,
    replicas,
    podManagementPolicy: kind === 'statefulset' ? maybe(random, 0.3, 'Parallel') : undefined,
    // 'zone' is bound to one zone, 'single' is ReadWriteOnce on every site, and 'shared' is ReadWriteMany.
    volume: hasOneVolumePerPod ? maybe(random, 0.6, random.pick(['zone', 'zone', 'single', 'shared'])) : undefined,
    affinity: maybe(random, 0.5, generateAffinity(random, workloadNumber)),
    topologySpreadConstraints: maybe(random, 0.4, [generateSpread(random, name)]),
  }
}

/** Pod affinity terms select the workload itself or an earlier one. */
function generateAffinity(random: RandomChoices, workloadNumber: number): Affinity {
  const requirePodsOf = (target: number) => ({
    requiredDuringSchedulingIgnoredDuringExecution: [
      {
        topologyKey: random.pick([ZONE_LABEL, HOSTNAME_LABEL]),
        labelSelector: { matchLabels: { app: `w${target}` } },
      },
    ],
  })
  const nodeSelectorTerms = [{ matchExpressions: [random.pick(NODE_REQUIREMENTS)] }]
  return random.pick<Affinity>([
    { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
    { podAntiAffinity: requirePodsOf(workloadNumber) },
    { podAntiAffinity: requirePodsOf(1 + random.below(workloadNumber)) },
    { podAffinity: requirePodsOf(1 + random.below(workloadNumber)) },
  ])
}

function generateSpread(random: RandomChoices, app: string): TopologySpreadConstraint {
  const isRequired = random.chance(0.85)
  return {
    maxSkew: random.pick([1, 1, 2]),
    topologyKey: random.pick([ZONE_LABEL, ZONE_LABEL, ZONE_LABEL, HOSTNAME_LABEL, 'generation']),
    whenUnsatisfiable: isRequired ? 'DoNotSchedule' : 'ScheduleAnyway',
    labelSelector: { matchLabels: { app } },
    minDomains: isRequired ? maybe(random, 0.25, random.pick([2, 3])) : undefined,
    nodeTaintsPolicy: maybe(random, 0.5, 'Honor'),
    nodeAffinityPolicy: maybe(random, 0.3, 'Ignore'),
  }
}
