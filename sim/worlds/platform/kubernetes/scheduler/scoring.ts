/** Chooses among feasible nodes. Simplified: kube-scheduler has more criteria and breaks ties at random. */
import { isTerminating } from '../api-objects.ts'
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
  // In order of priority. On a feasible node, an untolerated taint can only be PreferNoSchedule.
  const costs: readonly ((node: NodeInfo) => number)[] = [
    node => node.taints.filter(taint => !findToleration(pod.spec.tolerations, taint)).length,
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
  let [cheapest, lowestCost]: [NodeInfo[], number] = [[], Infinity]
  for (const node of nodes) {
    const cost = costOf(node)
    if (cost < lowestCost) [cheapest, lowestCost] = [[], cost]
    if (cost === lowestCost) cheapest.push(node)
  }
  return cheapest
}
