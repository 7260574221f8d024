/** One pass of the controllers, the scheduler, the kubelets and kube-proxy over what has changed. */
import type { Kernel } from '../../../kernel/world.ts'
import { activeControllerManager, activeLeader } from '../reachability.ts'
import { syncEndpoints, syncRoutes } from '../services.ts'
import type { PlatformState } from '../state.ts'
import { findPod, isBound, type Pod } from './api-objects.ts'
import { ElectedComponent } from './controller-state.ts'
import { resyncKubelet, syncPod } from './kubelet.ts'
import { schedulePods } from './scheduler/scheduler.ts'
import { mayEvict, syncEvictions } from './taint-eviction.ts'
import { syncAttachments } from './volumes.ts'
import { syncWorkloads } from './workload-controllers.ts'

/** A component that cannot reach the API skips its turn; whatever restores its access queues everything again. */
export function reconcile(state: PlatformState, kernel: Kernel): void {
  const queue = state.workQueue
  if (queue === null) return
  state.workQueue = null
  // Each stage also sees what the earlier stages of this pass have queued.
  const isFullResync = () => queue.isFullResync || state.workQueue?.isFullResync
  const listQueued = (kind: 'podIds' | 'workloads') =>
    [...new Set([...queue[kind], ...(state.workQueue?.[kind] ?? [])])].sort((a, b) => a - b)
  const listWorkloads = () => (isFullResync() ? [...state.workloads.keys()] : listQueued('workloads'))
  const listPods = () =>
    listQueued('podIds')
      .map(id => findPod(state.objects, id))
      .filter((pod): pod is Pod => pod !== undefined && isBound(pod))
      .sort((a, b) => a.node - b.node)

  if (activeControllerManager(state) !== null) {
    // A node that loses its taints causes a full resync, which cancels the evictions that were planned there.
    const plannedPods = queue.isFullResync ? [...state.controllerManager.evictionDeadlines.keys()] : []
    const plannedNodes = new Set(plannedPods.map(id => findPod(state.objects, id)?.node))
    const nodes = queue.isFullResync ? state.nodes.keys() : new Set(listPods().map(pod => pod.node))
    const affected = [...nodes].filter(node => plannedNodes.has(node) || mayEvict(state, node))
    syncEvictions(state, kernel, affected)
    if (queue.isFullResync) syncAttachments(state, kernel)
    syncWorkloads(state, kernel, listWorkloads())
    syncEndpoints(state, kernel)
  }
  if (activeLeader(state, ElectedComponent.Scheduler) !== null) schedulePods(state, kernel, new Set(listWorkloads()))
  if (isFullResync()) for (const node of state.nodes.keys()) resyncKubelet(state, kernel, node)
  else for (const pod of listPods()) syncPod(state, kernel, pod)
  syncRoutes(state)
}
