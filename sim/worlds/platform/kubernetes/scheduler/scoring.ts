/** Chooses among feasible nodes. Simplified: kube-scheduler has more criteria and breaks ties at random. */
import { isTerminating } from '../api-objects.ts'
import type { Taint } from '../api-types.ts'
import { findToleration } from '../selectors.ts'
import type { PodToSchedule } from './filters.ts'
import type { NodeInfo, Snapshot } from './snapshot.ts'

/** @param feasible at least one node */
export function pickBestNode(snapshot: Snapshot, pod: PodToSchedule, feasible: readonly NodeInfo[]): NodeInfo {
  const replicasByZone = new Map<string, number>()
  const replicasByNode = new Map<NodeInfo, number>()
  for (const node of snapshot.nodesOfPods([pod.workload], replica => !isTerminating(replica))) {
    replicasByZone.set(node.spec.zone, (replicasByZone.get(node.spec.zone) ?? 0) + 1)
    replicasByNode.set(node, (replicasByNode.get(node) ?? 0) + 1)
  }
  const countUntolerated = (count: number, taint: Taint) => count + Number(!findToleration(pod.spec.tolerations, taint))
  // In order of priority. On a feasible node, an untolerated taint can only be PreferNoSchedule.
  const costs: readonly ((node: NodeInfo) => number)[] = [
    node => node.taints.reduce(countUntolerated, 0),
    node => replicasByZone.get(node.spec.zone) ?? 0,
    node => replicasByNode.get(node) ?? 0,
    allocatedShare,
    node => node.usage.activePods,
  ]
  return costs.reduce(keepCheapest, feasible)[0]
}

function allocatedShare({ usage, spec: { allocatable } }: NodeInfo): number {
  return usage.milliCpu / (allocatable.milliCpu || 1) + usage.memoryBytes / (allocatable.memoryBytes || 1)
}

function keepCheapest(nodes: readonly NodeInfo[], costOf: (node: NodeInfo) => number): readonly NodeInfo[] {
  const costs = nodes.map(costOf)
  const lowestCost = Math.min(...costs)
  return nodes.filter((_, i) => costs[i] === lowestCost)
}
