/** Adds random node capacities, labels and taints to a fuzz case, and workloads with scheduling constraints. */
import { SECOND } from '../../../kernel/time.ts'
import type { PlatformDescription, VmDescription, WorkloadDescription } from '../description.ts'
import type { NodeSelector, Toleration, TopologySpreadConstraint } from '../kubernetes/api-types.ts'
import { HOSTNAME_LABEL, UNREACHABLE_TAINT, ZONE_LABEL } from '../kubernetes/node-spec.ts'
import type { RandomChoices } from '../../../kernel/random-choices.ts'

const WORKLOAD_NAMES = ['w1', 'w2', 'w3', 'w4']

const TOLERATIONS: readonly Toleration[] = [
  { operator: 'Exists' },
  { key: 'dedicated', value: 'batch' },
  { key: 'dedicated', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 200 },
  { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' },
  { key: UNREACHABLE_TAINT.key, operator: 'Exists', effect: 'NoExecute' },
  { key: UNREACHABLE_TAINT.key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 30 },
]

export function addSchedulingConstraints(random: RandomChoices, description: PlatformDescription): PlatformDescription {
  const shortTimings = {
    nodeMonitorGracePeriod: 25 * SECOND,
    nodeEvictionRate: 0.5,
    defaultUnreachableTolerationSeconds: 60,
  }
  return {
    ...description,
    vms: description.vms.map(vm => (vm.role === 'app' ? vm : constrainNode(random, vm))),
    workloads: [...(description.workloads ?? []), ...WORKLOAD_NAMES.map(name => generateWorkload(random, name))],
    settings: { ...description.settings, ...(random.chance(0.3) && shortTimings) },
  }
}

function constrainNode({ chance, pick }: RandomChoices, vm: VmDescription): VmDescription {
  return {
    ...vm,
    allocatable: { cpu: pick(['1', '4']), memory: pick(['2Gi', '8Gi']), pods: pick(['5', '110']) },
    ...(chance(0.8) && { labels: { rack: pick(['1', '2', '3']) } }),
    ...(chance(0.2) && {
      taints: [{ key: 'dedicated', value: 'batch', effect: pick(['NoSchedule', 'PreferNoSchedule', 'NoExecute']) }],
    }),
    unschedulable: chance(0.05),
  }
}

function generateWorkload({ between, chance, pick }: RandomChoices, name: string): WorkloadDescription {
  const randomTerm = () => ({
    topologyKey: pick([ZONE_LABEL, HOSTNAME_LABEL, 'rack']),
    labelSelector: { matchLabels: { app: chance(0.6) ? name : pick(['web', ...WORKLOAD_NAMES]) } },
  })
  const randomSpread = (): TopologySpreadConstraint => ({
    ...randomTerm(),
    maxSkew: between(1, 2),
    minDomains: between(1, 3),
    whenUnsatisfiable: 'DoNotSchedule',
    nodeAffinityPolicy: pick(['Honor', 'Ignore']),
    nodeTaintsPolicy: pick(['Honor', 'Ignore']),
  })
  const randomRackSelector = (): NodeSelector => ({
    nodeSelectorTerms: [
      { matchExpressions: [{ key: 'rack', operator: pick(['In', 'NotIn', 'Gt', 'Lt']), values: ['2'] }] },
    ],
  })
  const kind = pick(['deployment', 'deployment', 'statefulset', 'daemonset', 'pod'])
  return {
    name,
    kind,
    ...(kind !== 'daemonset' && { replicas: between(1, 4) }),
    ...(kind === 'statefulset' && { podManagementPolicy: pick(['OrderedReady', 'Parallel']) }),
    resources: { requests: { cpu: pick(['0', '100m', '700m']), memory: pick(['64Mi', '1Gi']) } },
    tolerations: TOLERATIONS.filter(() => chance(0.15)),
    topologySpreadConstraints: Array.from({ length: pick([0, 0, 1, 2]) }, randomSpread),
    ...(chance(0.1) && { nodeSelector: { [ZONE_LABEL]: pick(['A', 'B']) } }),
    ...(chance(0.15) && { persistentVolumes: [{ nodeAffinity: { required: randomRackSelector() } }] }),
    affinity: {
      ...(chance(0.2) && { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: randomRackSelector() } }),
      ...(chance(0.2) && { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [randomTerm()] } }),
      ...(chance(0.3) && { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [randomTerm()] } }),
    },
  }
}
