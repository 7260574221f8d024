/** Creates the pods that are already running when a simulation starts. */
import { vmOfNode } from '../reachability.ts'
import type { PlatformState } from '../state.ts'
import { ContainerStatus, isBound, PendingReason, type Pod } from './api-objects.ts'
import { createContainer, mountVolume, setReady } from './kubelet.ts'
import { bindPod, createPod, withoutPods } from './pods.ts'
import { tryToBind } from './scheduler/scheduler.ts'
import { createSnapshot } from './scheduler/snapshot.ts'
import { daemonNodes } from './workload-controllers.ts'

/** Pods whose node is given (a workload's `on` list) are bound first; the scheduler places the others around them. */
export function createInitialPods(state: PlatformState): void {
  for (const workload of state.workloads.keys()) createPodsOf(state, workload)
  scheduleRemainingPods(state)
  const uncreated = new Set(state.objects.unboundPods.filter(pod => awaitsLowerOrdinal(state, pod)))
  if (uncreated.size > 0) state.objects = withoutPods(state, pod => uncreated.has(pod))
  for (const pod of state.objects.pods) if (isBound(pod)) startAsReady(state, pod)
}

function createPodsOf(state: PlatformState, workload: number): void {
  const { kind, replicas = 1, podNames = [], on = [] } = state.workloads[workload]
  const presetNodes = on.map(name => state.nodesByName.get(name)).filter(node => node !== undefined)
  // A pod's `ordinal` is its target node in a DaemonSet, its number in a StatefulSet, and otherwise 0.
  const ordinals =
    kind === 'daemonset'
      ? [...new Set([...presetNodes, ...daemonNodes(state, workload)])]
      : Array.from({ length: replicas }, (_, i) => (kind === 'statefulset' ? i : 0))
  state.objects.replicas[workload] = ordinals.length
  for (const [i, ordinal] of ordinals.entries()) {
    const pod = createPod(state, workload, ordinal, kind === 'statefulset' ? undefined : podNames[i])
    if (i < presetNodes.length) bindPod(state, pod, presetNodes[i])
  }
}

/** Repeats until nothing more fits, because a pod may require one that is described after it. */
function scheduleRemainingPods(state: PlatformState): void {
  const snapshot = createSnapshot(state)
  for (let hasBoundPod = true; hasBoundPod && state.objects.unboundPods.length > 0;) {
    hasBoundPod = false
    // Ties between nodes depend on earlier pods only, so appending a workload does not move the others.
    for (const node of snapshot.nodes) node.usage.activePods = 0
    for (const pod of state.objects.pods) {
      if (isBound(pod)) snapshot.nodes[pod.node].usage.activePods++
      // `tryToBind` returns null on success, and otherwise the reasons for the rejection.
      else if (!awaitsLowerOrdinal(state, pod) && tryToBind(state, snapshot, pod) === null) hasBoundPod = true
    }
  }
}

/** An OrderedReady StatefulSet never creates the pods that follow a Pending one. */
function awaitsLowerOrdinal({ workloads, objects }: PlatformState, { id, workload, ordinal }: Pod): boolean {
  const { kind, podManagementPolicy } = workloads[workload]
  // Pods were just created in order, so ids are positions in `pods` and `id - 1` is the previous ordinal.
  return kind === 'statefulset' && podManagementPolicy !== 'Parallel' && ordinal > 0 && !isBound(objects.pods[id - 1])
}

function startAsReady(state: PlatformState, pod: Pod): void {
  const vm = vmOfNode(state, pod.node)
  pod.pendingReason = mountVolume(state, vm, pod)
  if (pod.pendingReason !== PendingReason.None) return
  pod.ready = true
  pod.containerStatus = ContainerStatus.Ready
  const container = createContainer(pod)
  vm.containers.push(container)
  setReady(state, container, true)
}
