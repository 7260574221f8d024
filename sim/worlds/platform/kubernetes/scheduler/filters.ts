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
  const rejections = new Map<Rejection, number>()
  function reject(reason: Rejection | null): boolean {
    if (reason !== null) rejections.set(reason, (rejections.get(reason) ?? 0) + 1)
    return reason !== null
  }
  function rejectAll(reasons: readonly Rejection[]): boolean {
    reasons.forEach(reject)
    return reasons.length > 0
  }
  // In a large cluster, not calling the filters that have nothing to check saves much of the time.
  const hasNodeAffinity = spec.nodeSelector.length > 0 || spec.nodeAffinity !== null
  const isFeasible = (node: NodeInfo) =>
    !reject(
      filterByName(node) ??
        (node.taints.length > 0 ? filterByTaints(node, spec) : null) ??
        (hasNodeAffinity && !matchesNodeAffinity(spec, node.spec) ? 'node-affinity' : null) ??
        (spec.hostPorts.length > 0 ? filterByPorts(node, spec) : null),
    ) &&
    !rejectAll(listMissingResources(node, spec)) &&
    !reject(filterByVolume(node, pod) ?? filterBySpread(node) ?? filterByPodAffinity(node))
  const preferred = snapshot.findNode(pod.preferredNode)
  if (preferred && isFeasible(preferred)) return { feasible: [preferred], rejections }
  rejections.clear()
  return { feasible: snapshot.nodes.filter(isFeasible), rejections }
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
  return node => (names.has(node.spec.name) ? null : 'node-name')
}

function filterByTaints(node: NodeInfo, { tolerations }: PodSpec): Rejection | null {
  if (node.spec.unschedulable && !findToleration(tolerations, UNSCHEDULABLE_TAINT)) return 'unschedulable'
  return findUntoleratedTaint(node.taints, tolerations) ?? null
}

function filterByPorts({ usage }: NodeInfo, { hostPorts }: PodSpec): Rejection | null {
  return hostPorts.some(port => usage.hostPorts.includes(port)) ? 'ports' : null
}

/** Reports every missing resource. A resource that the pod does not request is not checked. */
function listMissingResources({ usage, spec }: NodeInfo, pod: PodSpec): Rejection[] {
  const { allocatable, scalarResources } = spec
  const missingResources: Rejection[] = []
  if (usage.pods + 1 > allocatable.pods) missingResources.push('pods')
  if (pod.milliCpu > 0 && usage.milliCpu + pod.milliCpu > allocatable.milliCpu) missingResources.push('cpu')
  if (pod.memoryBytes > 0 && usage.memoryBytes + pod.memoryBytes > allocatable.memoryBytes)
    missingResources.push('memory')
  for (const [name, amount] of pod.scalarResources)
    if ((usage.scalarResources.get(name) ?? 0) + amount > (scalarResources.get(name) ?? 0))
      missingResources.push('scalar')
  return missingResources
}

function filterByVolume(node: NodeInfo, { volumeSite, volumeAffinity }: PodToSchedule): Rejection | null {
  if (volumeSite >= 0 && volumeSite !== node.site) return 'volume'
  return volumeAffinity && !matchesNodeSelector(volumeAffinity, node.spec) ? 'volume' : null
}
