/**
 * The PodTopologySpread filter. By default it ignores taints when it lists domains. A lost zone, or a zone with only a
 * control plane, therefore counts as a domain with no pod, which caps every other zone at maxSkew pods.
 */
import { isTerminating } from '../api-objects.ts'
import { matchesNodeAffinity, type PodSpec } from '../pod-spec.ts'
import { findUntoleratedTaint } from '../selectors.ts'
import type { Filter } from './rejections.ts'
import type { NodeInfo, Snapshot } from './snapshot.ts'

type Constraint = PodSpec['spread'][number]

export function createSpreadFilter(snapshot: Snapshot, workload: number, spec: PodSpec, revision?: number): Filter {
  const limits = spec.spread.map(constraint => {
    const { topologyKey, maxSkew, minDomains = 1, workloads } = constraint
    const selfMatch = workloads.includes(workload) ? 1 : 0
    const isByRevision = selfMatch > 0 && revision !== undefined && constraint.matchLabelKeys?.length
    // Terminating pods are not counted; pods that merely run on a NotReady node are.
    const podNodes = isByRevision
      ? snapshot.nodesOfPods([workload], pod => !isTerminating(pod) && pod.generation === revision)
      : snapshot.nodesOfPods(workloads, pod => !isTerminating(pod))
    const counts = countPodsByDomain(snapshot, spec, constraint, podNodes)
    const globalMinimum = counts.size < minDomains ? 0 : Math.min(...counts.values())
    return { topologyKey, counts, maxExistingPods: globalMinimum + maxSkew - selfMatch }
  })
  return node => {
    for (const { topologyKey, counts, maxExistingPods } of limits) {
      const domain = node.spec.labels.get(topologyKey)
      if (domain === undefined) return 'spread-label'
      if ((counts.get(domain) ?? 0) > maxExistingPods) return 'spread'
    }
    return null
  }
}

function countPodsByDomain(
  snapshot: Snapshot,
  spec: PodSpec,
  constraint: Constraint,
  podNodes: readonly NodeInfo[],
): Map<string, number> {
  const counts = new Map<string, number>()
  const add = (node: NodeInfo, pods: number) => {
    const domain = node.spec.labels.get(constraint.topologyKey)
    if (domain === undefined || (pods === 0 && counts.has(domain))) return
    if (isEligible(node, spec, constraint)) counts.set(domain, (counts.get(domain) ?? 0) + pods)
  }
  for (const node of snapshot.nodes) add(node, 0)
  for (const node of podNodes) add(node, 1)
  return counts
}

/** A node counts only if it has the topology keys of all the pod's constraints and passes both inclusion policies. */
function isEligible(node: NodeInfo, spec: PodSpec, { nodeAffinityPolicy, nodeTaintsPolicy }: Constraint): boolean {
  return (
    spec.spread.every(({ topologyKey }) => node.spec.labels.has(topologyKey)) &&
    (nodeAffinityPolicy === 'Ignore' || matchesNodeAffinity(spec, node.spec)) &&
    (nodeTaintsPolicy !== 'Honor' || !findUntoleratedTaint(node.taints, spec.tolerations))
  )
}
