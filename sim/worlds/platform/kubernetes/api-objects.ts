/** The objects stored in the Kubernetes API. After a failure they can differ from what really runs. */
import type { Micros } from '../../../kernel/time.ts'
import { codesOfNames } from '../codes.ts'

/** Everything etcd holds. Restoring a control plane's disk rolls all of it back. */
export interface ApiObjects {
  nodes: NodeObject[]
  /** Sorted by id, like the three indexes that follow. Only `pods.ts` changes these lists. */
  readonly pods: Pod[]
  readonly podsByWorkload: readonly Pod[][]
  readonly podsByNode: readonly Pod[][]
  readonly unboundPods: Pod[]
  readonly usageByNode: NodeUsage[]
  /** Desired number of pods, by workload index. */
  replicas: number[]
  /** Current rollout revision, by workload index. */
  generations: number[]
  /** Ids of the service's ready pods. */
  endpoints: number[]
  /** Ordinal of the database's primary. */
  primaryOrdinal: number
  /** The operator has given up on that primary, and no successor has taken over yet. */
  isFailingOver: boolean
  /** Id of the pod that receives database writes; -1 if none. */
  primaryPod: number
  events: readonly KubeEvent[]
}

export interface NodeObject {
  /** VM index. */
  readonly vm: number
  /** False once the Node is deleted. The entry stays, so that node indexes are stable. */
  registered: boolean
  ready: boolean
  /** Last Lease renewal that reached the API. */
  leaseRenewedAt: Micros
  /** When the unreachable:NoExecute taint was added; -1 without it. */
  taintedAt: Micros
  outOfService: boolean
}

/** What the pods of a node take from it. Terminating pods keep their resources until they are gone. */
export interface NodeUsage {
  milliCpu: number
  memoryBytes: number
  pods: number
  /** Pods that are not Terminating. */
  activePods: number
  readonly scalarResources: Map<string, number>
  readonly hostPorts: string[]
}

export interface Pod {
  readonly id: number
  /** Index of the Deployment, StatefulSet or other workload that the pod belongs to. */
  readonly workload: number
  /** The ordinal of a StatefulSet pod, the target node of a DaemonSet pod, otherwise 0. */
  readonly ordinal: number
  readonly generation: number
  /** Node index; -1 until the pod is scheduled. */
  node: number
  ready: boolean
  /** deletionTimestamp; -1 if unset. */
  deletedAt: Micros
  /** Why the pod has no node or no container yet: a `PendingReason`. */
  pendingReason: number
  /** The scheduler's latest FailedScheduling message; empty once the pod is bound. */
  schedulingError: string
  /** The last `ContainerStatus` that the kubelet reported. It stays unchanged while the node is unreachable. */
  containerStatus: number
}

/** A Kubernetes Event. Repeats of the same event increase `count`. */
export interface KubeEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  /** As kubectl prints it: `pod/web-1`. */
  readonly object: string
  readonly message: string
  readonly count: number
  readonly firstAt: Micros
  readonly lastAt: Micros
}

export const ContainerStatus = { NotStarted: 0, Running: 1, Ready: 2 } as const

export const PENDING_REASON_NAMES = [
  'none',
  'no-node',
  // The pod is pinned to a node that cannot take it.
  'hardware',
  'volume-zone',
  'spread',
  'volume-attached',
  // No node has the topology key of the pod's spread constraint.
  'no-label',
  'resources',
  'node-affinity',
  'pod-affinity',
  'pod-anti-affinity',
] as const
export const PendingReason = codesOfNames(PENDING_REASON_NAMES)

export const isBound = (pod: Pod) => pod.node >= 0

export const isTerminating = (pod: Pod) => pod.deletedAt >= 0

/** The position that a pod has, or would have, in a list sorted by id. */
export function positionOf(pods: readonly Pod[], id: number): number {
  let low = 0
  for (let high = pods.length; low < high;) {
    const middle = (low + high) >> 1
    if (pods[middle].id < id) low = middle + 1
    else high = middle
  }
  return low
}

export function findPod({ pods }: ApiObjects, id: number): Pod | undefined {
  const pod = pods.at(positionOf(pods, id))
  return pod?.id === id ? pod : undefined
}
