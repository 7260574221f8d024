/** The pod garbage collector (gc_controller.go) force-deletes pods whose kubelet will never confirm their end. */
import type { Kernel } from '../../../kernel/world.ts'
import type { PlatformState } from '../state.ts'
import { RemovalCause } from '../enums.ts'
import { isBound, isTerminating } from './api-objects.ts'
import { forceDeletePod } from './pods.ts'

/** Kubernetes' gcCheckPeriod, µs. */
export const POD_GC_PERIOD = 20_000_000
/** Kubernetes' quarantineTime: how long a Node must be missing before its pods are deleted, µs. */
const QUARANTINE_DURATION = 40_000_000

export function collectGarbagePods(state: PlatformState, kernel: Kernel): void {
  const { nodes, pods } = state.objects
  const { missingSince } = state.controllerManager
  for (const [node, { registered }] of nodes.entries()) {
    if (registered) missingSince.delete(node)
    else if (!missingSince.has(node)) missingSince.set(node, kernel.now)
  }
  if (missingSince.size === 0 && !nodes.some(node => node.outOfService)) return
  for (const pod of pods.filter(isBound)) {
    const { ready, outOfService } = nodes[pod.node]
    const missingDuration = kernel.now - (missingSince.get(pod.node) ?? kernel.now)
    if (missingDuration >= QUARANTINE_DURATION) forceDeletePod(state, kernel, pod, RemovalCause.NodeDeleted)
    else if (isTerminating(pod) && outOfService && !ready) forceDeletePod(state, kernel, pod, RemovalCause.OutOfService)
  }
}
