/** The life of a Pod object: creation, binding, graceful deletion and removal. */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { Code } from '../events/index.ts'
import type { PlatformState } from '../state.ts'
import { RemovalCause } from '../enums.ts'
import { ContainerStatus, findPodIndex, isBound, PendingReason, type Pod } from './api-objects.ts'
import { claimVolume } from './volumes.ts'
import { enqueueAll, enqueuePod } from './work-queue.ts'

export function createPod(state: PlatformState, workload: number, ordinal: number, name?: string): Pod {
  const pod: Pod = {
    id: state.podNames.length,
    workload,
    ordinal,
    generation: state.objects.generations[workload],
    node: -1,
    ready: false,
    deletedAt: -1,
    pendingReason: PendingReason.None,
    schedulingError: '',
    containerStatus: ContainerStatus.NotStarted,
  }
  registerName(state, name ?? generateName(state, pod))
  state.objects.pods.push(pod)
  return pod
}

export function bindPod(state: PlatformState, pod: Pod, node: number): void {
  pod.node = node
  pod.pendingReason = PendingReason.None
  pod.schedulingError = ''
  state.bindingCounts[pod.workload]++
  claimVolume(state, pod)
}

/** Sets deletionTimestamp. The pod stays Terminating until its kubelet confirms that the container has stopped. */
export function deletePod(state: PlatformState, kernel: Kernel, pod: Pod): void {
  if (!isBound(pod)) return removePod(state, kernel, pod, RemovalCause.NeverPlaced)
  pod.deletedAt = kernel.now
  pod.ready = false
  enqueuePod(state, kernel, pod)
}

/** Removes the object without the kubelet's confirmation, so its container may still be running. */
export function forceDeletePod(state: PlatformState, kernel: Kernel, pod: Pod, cause: number): void {
  state.forceDeletedPodNames.add(state.podNames[pod.id])
  removePod(state, kernel, pod, cause)
}

export function removePod(state: PlatformState, kernel: Kernel, pod: Pod, cause: number): void {
  state.objects.pods.splice(findPodIndex(state.objects, pod.id), 1)
  recordEvent(kernel, Code.PodGone, pod.id, pod.workload, cause)
  enqueueAll(state, kernel)
}

function generateName(state: PlatformState, { workload, ordinal }: Pod): string {
  const { name, kind, replicas = 1 } = state.workloads[workload]
  if (kind === 'pod' && replicas === 1) return name
  return `${name}-${kind === 'statefulset' ? ordinal : (state.podNameCounters.get(name) ?? 0) + 1}`
}

/** Advances the counter of every prefix of the name, past any number in use, so that generated names stay unique. */
function registerName({ podNames, podNameCounters }: PlatformState, name: string): void {
  podNames.push(name)
  for (const { index } of name.matchAll(/-/g)) {
    const [prefix, suffix] = [name.slice(0, index), name.slice(index + 1)]
    const numberInUse = /^\d{1,9}$/.test(suffix) ? Number(suffix) : 0
    podNameCounters.set(prefix, Math.max((podNameCounters.get(prefix) ?? 0) + 1, numberInUse))
  }
}
