/** Queues a pass of the control loops (`reconcile.ts`) after a change. Changes close in time share one pass. */
import { NOBODY } from '../../../kernel/queue.ts'
import type { Kernel } from '../../../kernel/world.ts'
import type { PlatformState } from '../state.ts'
import type { Pod } from './api-objects.ts'
import type { WorkQueue } from './controller-state.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** Time for a watch to deliver a change, µs. */
const WATCH_DELAY = 100_000

export function enqueueAll(state: PlatformState, kernel: Kernel): void {
  getOrCreateQueue(state, kernel).isFullResync = true
}

/** Queues only the pod and its workload, which keeps passes cheap in a large cluster. */
export function enqueuePod(state: PlatformState, kernel: Kernel, pod: Pick<Pod, 'id' | 'workload'>): void {
  const queue = getOrCreateQueue(state, kernel)
  queue.workloads.add(pod.workload)
  queue.podIds.add(pod.id)
}

function getOrCreateQueue(state: PlatformState, kernel: Kernel): WorkQueue {
  if (state.workQueue === null) {
    state.workQueue = { isFullResync: false, workloads: new Set(), podIds: new Set() }
    schedule(kernel, state.settings.watchDelay ?? WATCH_DELAY, ScheduledKind.Reconcile, NOBODY, null)
  }
  return state.workQueue
}
