/** The scheduler's view of the cluster during one pass: built once, then updated as pods are bound. */
import { siteOf } from '../../reachability.ts'
import type { PlatformState } from '../../state.ts'
import { isBound, isTerminating } from '../api-objects.ts'
import type { Pod } from '../api-objects.ts'
import type { Taint } from '../api-types.ts'
import { currentTaints } from '../node-spec.ts'
import type { NodeSpec } from '../node-spec.ts'
import type { PodSpec } from '../pod-spec.ts'

export interface NodeInfo {
  readonly index: number
  readonly spec: NodeSpec
  readonly site: number
  readonly taints: readonly Taint[]
  /** Terminating pods keep their resources until they are gone. */
  readonly requested: { milliCpu: number; memoryBytes: number; pods: number }
  /** Pods that are not Terminating. */
  activePods: number
}

/** The pods of one workload on one node. */
export interface Placement {
  readonly node: NodeInfo
  /** Pods that are not Terminating; 0 if the node holds only Terminating ones. */
  activePods: number
}

export interface Snapshot {
  /** Registered nodes only. */
  readonly nodes: readonly NodeInfo[]
  /** One entry per node that holds a pod of the workload. */
  placementsOf(workload: number): Iterable<Placement>
  /** Accounts for a pod that has just been bound. */
  add(pod: Pod): void
}

export function createSnapshot(state: PlatformState): Snapshot {
  const nodesByIndex = state.nodeSpecs.map((_, index) => createNodeInfo(state, index))
  const podsByWorkload = state.workloads.map((): Pod[] => [])
  // Filled on demand, because a pass looks at few workloads.
  const placements = new Map<number, Map<number, Placement>>()

  function countPlacement(byNode: Map<number, Placement> | undefined, pod: Pod): void {
    const node = nodesByIndex[pod.node]
    if (byNode === undefined || node === null) return
    const placement = byNode.get(pod.node) ?? { node, activePods: 0 }
    if (!isTerminating(pod)) placement.activePods++
    byNode.set(pod.node, placement)
  }

  function add(pod: Pod): void {
    const node = nodesByIndex[pod.node]
    if (node === null) return
    reserveResources(node, pod, state.podSpecs[pod.workload])
    podsByWorkload[pod.workload].push(pod)
    countPlacement(placements.get(pod.workload), pod)
  }

  function placementsOf(workload: number): Iterable<Placement> {
    let byNode = placements.get(workload)
    if (byNode === undefined) {
      byNode = new Map()
      for (const pod of podsByWorkload[workload]) countPlacement(byNode, pod)
      placements.set(workload, byNode)
    }
    return byNode.values()
  }

  for (const pod of state.objects.pods) if (isBound(pod)) add(pod)
  return { nodes: nodesByIndex.filter(node => node !== null), placementsOf, add }
}

function createNodeInfo(state: PlatformState, index: number): NodeInfo | null {
  const [spec, object] = [state.nodeSpecs[index], state.objects.nodes[index]]
  if (!object.registered) return null
  return {
    index,
    spec,
    site: siteOf(state, state.vms[object.vm]),
    taints: currentTaints(spec, object),
    requested: { milliCpu: 0, memoryBytes: 0, pods: 0 },
    activePods: 0,
  }
}

function reserveResources(node: NodeInfo, pod: Pod, spec: PodSpec): void {
  node.requested.milliCpu += spec.milliCpu
  node.requested.memoryBytes += spec.memoryBytes
  node.requested.pods++
  if (!isTerminating(pod)) node.activePods++
}
