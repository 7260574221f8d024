/**
 * The scheduler's filter plugins, in kube-scheduler's order: the first one to reject a node gives the reported reason.
 * Filters are pure. As with PreFilter, whatever involves other pods is computed once per pod, not once per node.
 */
import type { NodeSelector } from '../api-types.ts'
import { UNSCHEDULABLE_TAINT } from '../node-spec.ts'
import { matchesNodeAffinity, type PodSpec } from '../pod-spec.ts'
import { findToleration, findUntoleratedTaint, matchesNodeSelector } from '../selectors.ts'
import { createPodAffinityFilter } from './pod-affinity.ts'
import type { Filter, Rejection, RejectionCounts } from './rejections.ts'
import type { NodeInfo, Snapshot } from './snapshot.ts'
import { createSpreadFilter } from './topology-spread.ts'

export interface PodToSchedule {
  readonly workload: number
  /** Of a Deployment's pod. It stands for the pod-template-hash label. */
  readonly revision?: number
  readonly spec: PodSpec
  /** The node that a DaemonSet pod was created for. */
  readonly targetNode?: string
  /** If it passes the filters, no other node is tried. */
  readonly preferredNode?: string
  /** The only site that can mount the pod's volume; -1 for any. */
  readonly volumeSite: number
  readonly volumeAffinity?: NodeSelector
}

export function filterNodes(
  snapshot: Snapshot,
  pod: PodToSchedule,
): { feasible: NodeInfo[]; rejections: RejectionCounts } {
  const filterByName = createNodeNameFilter(pod)
  const filterBySpread = createSpreadFilter(snapshot, pod.workload, pod.spec, pod.revision)
  const filterByPodAffinity = createPodAffinityFilter(snapshot, pod.workload, pod.spec)
  const { spec } = pod
  // In a large cluster, not calling the filters that have nothing to check saves much of the time.
  const hasNodeAffinity = spec.nodeSelector.length > 0 || spec.nodeAffinity !== null
  const filter: Filter = node =>
    filterByName(node) ??
    (node.taints.length > 0 || node.spec.unschedulable ? filterByTaints(node, spec) : null) ??
    (hasNodeAffinity ? filterByNodeAffinity(node, spec) : null) ??
    (spec.hostPorts.length > 0 ? filterByPorts(node, spec) : null) ??
    filterByResources(node, spec) ??
    filterByVolume(node, pod) ??
    filterBySpread(node) ??
    filterByPodAffinity(node)
  const feasible: NodeInfo[] = []
  const rejections = new Map<Rejection, number>()
  const preferred = snapshot.nodes.find(({ spec }) => spec.name === pod.preferredNode)
  if (preferred && filter(preferred) === null) return { feasible: [preferred], rejections }
  for (const node of snapshot.nodes) {
    const reasons = filter(node)
    if (reasons === null) feasible.push(node)
    else for (const reason of reasons) rejections.set(reason, (rejections.get(reason) ?? 0) + 1)
  }
  return { feasible, rejections }
}

/** When a pod names its nodes, the others are excluded before any other filter runs. */
function createNodeNameFilter({ targetNode, spec }: PodToSchedule): Filter {
  const terms = spec.nodeAffinity?.nodeSelectorTerms ?? []
  const namesByTerm =
    targetNode === undefined
      ? terms.map(term => term.matchFields?.find(field => field.operator === 'In')?.values)
      : [[targetNode]]
  if (namesByTerm.length === 0 || namesByTerm.includes(undefined)) return () => null
  const names = new Set(namesByTerm.flat())
  return node => (names.has(node.spec.name) ? null : ['node-name'])
}

function filterByTaints(node: NodeInfo, { tolerations }: PodSpec): Rejection[] | null {
  if (node.spec.unschedulable && !findToleration(tolerations, UNSCHEDULABLE_TAINT)) return ['unschedulable']
  const taint = findUntoleratedTaint(node.taints, tolerations)
  return taint ? [taint] : null
}

function filterByNodeAffinity(node: NodeInfo, spec: PodSpec): Rejection[] | null {
  return matchesNodeAffinity(spec, node.spec) ? null : ['node-affinity']
}

function filterByPorts({ usedPorts }: NodeInfo, { hostPorts }: PodSpec): Rejection[] | null {
  return hostPorts.some(port => usedPorts.has(port)) ? ['ports'] : null
}

/** Reports every missing resource. A resource that the pod does not request is not checked. */
function filterByResources({ requested, requestedScalars, spec }: NodeInfo, pod: PodSpec): Rejection[] | null {
  const { allocatable, scalarResources } = spec
  const missingResources: Rejection[] = []
  if (requested.pods + 1 > allocatable.pods) missingResources.push('pods')
  if (pod.milliCpu > 0 && requested.milliCpu + pod.milliCpu > allocatable.milliCpu) missingResources.push('cpu')
  if (pod.memoryBytes > 0 && requested.memoryBytes + pod.memoryBytes > allocatable.memoryBytes)
    missingResources.push('memory')
  for (const [name, amount] of pod.scalarResources)
    if ((requestedScalars.get(name) ?? 0) + amount > (scalarResources.get(name) ?? 0)) missingResources.push('scalar')
  return missingResources.length > 0 ? missingResources : null
}

function filterByVolume(node: NodeInfo, { volumeSite, volumeAffinity }: PodToSchedule): Rejection[] | null {
  if (volumeSite >= 0 && volumeSite !== node.site) return ['volume']
  return volumeAffinity && !matchesNodeSelector(volumeAffinity, node.spec) ? ['volume'] : null
}
