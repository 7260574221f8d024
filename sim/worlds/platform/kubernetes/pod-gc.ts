/** The pod garbage collector (gc_controller.go) force-deletes pods whose kubelet will never confirm their end. */
import type { Kernel } from '../../../kernel/world.ts'
import type { PlatformState } from '../state.ts'
import { RemovalCause } from '../enums.ts'
import { isTerminating, type Pod } from './api-objects.ts'
import { forceDeletePod } from './pods.ts'

/** Kubernetes' gcCheckPeriod, µs. */
export const POD_GC_PERIOD = 20_000_000
/** Kubernetes' quarantineTime: how long a Node must be missing before its pods are deleted, µs. */
const QUARANTINE_DURATION = 40_000_000

export function collectGarbagePods(state: PlatformState, kernel: Kernel): void {
  const { nodes, podsByNode } = state.objects
  const { missingSince } = state.controllerManager
  const isGone = (node: number) => kernel.now - (missingSince.get(node) ?? kernel.now) >= QUARANTINE_DURATION
  if (missingSince.size === 0 && nodes.every(node => node.registered && !node.outOfService)) return
  const garbage: Pod[] = []
  for (const [node, { registered, ready, outOfService }] of nodes.entries()) {
    if (registered) missingSince.delete(node)
    else if (!missingSince.has(node)) missingSince.set(node, kernel.now)
    if (isGone(node)) garbage.push(...podsByNode[node])
    else if (outOfService && !ready) garbage.push(...podsByNode[node].filter(isTerminating))
  }
  for (const pod of garbage.sort((a, b) => a.id - b.id))
    forceDeletePod(state, kernel, pod, isGone(pod.node) ? RemovalCause.NodeDeleted : RemovalCause.OutOfService)
}
