/**
 * The taint eviction controller (taint_eviction.go) deletes pods whose toleration of a NoExecute taint has run out.
 * A pod's timer starts when the controller first sees it on the tainted node. PodDisruptionBudgets play no part.
 */
import { NOBODY } from '../../../kernel/queue.ts'
import { SECOND } from '../../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { RemovalCause } from '../enums.ts'
import { Code } from '../events/index.ts'
import { activeControllerManager } from '../reachability.ts'
import type { PlatformState } from '../state.ts'
import { isTerminating, type Pod } from './api-objects.ts'
import { currentTaints } from './node-spec.ts'
import { deletePod, forceDeletePod } from './pods.ts'
import { toleratedSeconds } from './selectors.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

export function syncEvictions(state: PlatformState, kernel: Kernel, nodes: readonly number[]): void {
  if (activeControllerManager(state) === null) return
  const deadlines = state.controllerManager.evictionDeadlines
  for (const node of nodes) {
    const activePods = state.objects.podsByNode[node].filter(pod => !isTerminating(pod))
    // Deleting a Node does not cancel the timers that are already running.
    if (state.objects.nodes[node].registered) updateDeadlines(state, kernel, node, activePods)
    for (const pod of activePods) if ((deadlines.get(pod.id) ?? Infinity) <= kernel.now) evict(state, kernel, pod)
  }
}

export const mayEvict = ({ objects, nodeSpecs }: PlatformState, node: number) =>
  !objects.nodes[node].ready || currentTaints(nodeSpecs[node], objects.nodes[node]).length > 0

export const millisSinceLease = (state: PlatformState, kernel: Kernel, node: number) =>
  Math.round((kernel.now - state.objects.nodes[node].leaseRenewedAt) / 1_000)

function updateDeadlines(state: PlatformState, kernel: Kernel, node: number, pods: readonly Pod[]): void {
  const deadlines = state.controllerManager.evictionDeadlines
  const taints = currentTaints(state.nodeSpecs[node], state.objects.nodes[node])
  const offsetByWorkload = new Map<number, number>()
  const newDelays = new Set<number>()
  for (const pod of pods) {
    const delay = toleratedSeconds(taints, state.podSpecs[pod.workload].tolerations) * SECOND
    if (delay === Infinity) deadlines.delete(pod.id)
    else if (delay === 0) deadlines.set(pod.id, kernel.now)
    else if (!deadlines.has(pod.id)) {
      // `evictionInterval` (0 by default) staggers the evictions of one workload's pods, to replay a real race.
      const offset = offsetByWorkload.get(pod.workload) ?? 0
      offsetByWorkload.set(pod.workload, offset + (state.workloads[pod.workload].evictionInterval ?? 0))
      deadlines.set(pod.id, kernel.now + delay + offset)
      newDelays.add(delay + offset)
    }
  }
  for (const delay of newDelays) schedule(kernel, delay, ScheduledKind.EvictPods, NOBODY, node)
}

function evict(state: PlatformState, kernel: Kernel, pod: Pod): void {
  const { id, workload, node } = pod
  const { ready, taintedAt, outOfService } = state.objects.nodes[node]
  // Logs `PodEvicted` for the unreachable taint (`taintedAt` is -1 without it), and `TaintNotTolerated` for others.
  if (!ready && taintedAt >= 0 && !outOfService)
    recordEvent(kernel, Code.PodEvicted, id, workload, node, millisSinceLease(state, kernel, node))
  else recordEvent(kernel, Code.TaintNotTolerated, id, workload, node)
  state.controllerManager.evictionDeadlines.delete(id)
  if (state.workloads[workload].hasNoGracePeriod) forceDeletePod(state, kernel, pod, RemovalCause.Stopped)
  else deletePod(state, kernel, pod)
}
