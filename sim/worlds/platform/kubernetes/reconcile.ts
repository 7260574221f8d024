/** One pass of the controllers, the scheduler, the kubelets and kube-proxy over what has changed. */
import type { Kernel } from '../../../kernel/world.ts'
import { activeControllerManager, activeLeader } from '../reachability.ts'
import { syncEndpoints, syncRoutes } from '../services.ts'
import type { PlatformState } from '../state.ts'
import { ElectedComponent } from './controller-state.ts'
import { syncKubelets } from './kubelet.ts'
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
  const listChanged = (kind: 'nodes' | 'workloads') =>
    queue.isFullResync || state.workQueue?.isFullResync
      ? [...state[kind].keys()]
      : [...new Set([...queue[kind], ...(state.workQueue?.[kind] ?? [])])].sort((a, b) => a - b)

  if (activeControllerManager(state) !== null) {
    // A node that loses its taints causes a full resync, which cancels the evictions that were planned there.
    const mayCancel = queue.isFullResync && state.controllerManager.evictionDeadlines.size > 0
    syncEvictions(
      state,
      kernel,
      listChanged('nodes').filter(node => mayCancel || mayEvict(state, node)),
    )
    if (queue.isFullResync) syncAttachments(state, kernel)
    syncWorkloads(state, kernel, listChanged('workloads'))
    syncEndpoints(state, kernel)
  }
  if (activeLeader(state, ElectedComponent.Scheduler) !== null)
    schedulePods(state, kernel, new Set(listChanged('workloads')))
  syncKubelets(state, kernel, listChanged('nodes'))
  syncRoutes(state)
}
