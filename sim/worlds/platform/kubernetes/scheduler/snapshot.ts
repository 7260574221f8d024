/** The scheduler's view of the cluster during one pass: it follows the pods that are bound meanwhile. */
import { siteOf } from '../../reachability.ts'
import type { PlatformState } from '../../state.ts'
import { isBound, type NodeUsage, type Pod } from '../api-objects.ts'
import type { Taint } from '../api-types.ts'
import { currentTaints, type NodeSpec } from '../node-spec.ts'

export interface NodeInfo {
  readonly index: number
  readonly spec: NodeSpec
  readonly site: number
  readonly taints: readonly Taint[]
  readonly usage: NodeUsage
}

export interface Snapshot {
  /** Registered nodes only. */
  readonly nodes: readonly NodeInfo[]
  /** The registered node of each pod that passes the test, among those of these workloads. */
  nodesOfPods(workloads: readonly number[], test?: (pod: Pod) => boolean): NodeInfo[]
  findNode(name: string | undefined): NodeInfo | null
}

export function createSnapshot(state: PlatformState): Snapshot {
  const nodesByIndex = state.nodeSpecs.map((_, index) => createNodeInfo(state, index))
  return {
    nodes: nodesByIndex.filter(node => node !== null),
    nodesOfPods(workloads, test = () => true) {
      const nodes: NodeInfo[] = []
      for (const workload of workloads) {
        for (const pod of state.objects.podsByWorkload[workload]) {
          const node = isBound(pod) && test(pod) && nodesByIndex[pod.node]
          if (node) nodes.push(node)
        }
      }
      return nodes
    },
    findNode: name => nodesByIndex[state.nodesByName.get(name)!] ?? null,
  }
}

function createNodeInfo(state: PlatformState, index: number): NodeInfo | null {
  const [spec, object] = [state.nodeSpecs[index], state.objects.nodes[index]]
  if (!object.registered) return null
  return {
    index,
    spec,
    site: siteOf(state, state.vms[object.vm]),
    taints: currentTaints(spec, object),
    usage: state.objects.usageByNode[index],
  }
}
