/**
 * ReadWriteOnce volumes: provisioning, and the attach-detach controller (reconciler.go). A `zone` volume can be mounted
 * on one site only, and a `single` volume on any. A node, site or time of -1 means none.
 */
import { NOBODY } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { Code } from '../events/index.ts'
import { canKubeletReachApi, isRunning, siteOf, vmOfNode } from '../reachability.ts'
import type { PlatformState, Volume } from '../state.ts'
import type { Pod } from './api-objects.ts'
import { enqueueAll } from './work-queue.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** How long an unused volume stays attached to an unreachable node, µs. */
const FORCE_DETACH_DELAY = 360_000_000

type VolumeUser = Pick<Pod, 'workload' | 'ordinal'>

/** A StatefulSet has one claim per ordinal, which outlives its pod. Pods of any other kind share claim 0. */
export const claimIndex = (state: PlatformState, { workload, ordinal }: VolumeUser) =>
  state.workloads[workload].kind === 'statefulset' ? ordinal : 0

const claimKey = (state: PlatformState, pod: VolumeUser) =>
  claimIndex(state, pod) * state.workloads.length + pod.workload

export const volumeOf = (state: PlatformState, pod: VolumeUser) => state.volumes.get(claimKey(state, pod))

/** Called when a pod is bound. As with WaitForFirstConsumer, a missing volume is created on the site of its node. */
export function claimVolume(state: PlatformState, pod: Pod): void {
  const { volume: type } = state.workloads[pod.workload]
  const existingVolume = volumeOf(state, pod)
  if (existingVolume?.attachedNode === pod.node) existingVolume.releasedAt = -1
  if (existingVolume !== undefined || (type !== 'zone' && type !== 'single')) return
  state.volumes.set(claimKey(state, pod), {
    workload: pod.workload,
    ordinal: claimIndex(state, pod),
    site: type === 'zone' ? siteOf(state, vmOfNode(state, pod.node)) : -1,
    attachedNode: -1,
    releasedAt: -1,
  })
}

/**
 * Detaches volumes that no pod on their node uses any more. A Terminating pod still uses its volume, so on an
 * unreachable node the six minutes start only once the Pod object is gone (kubernetes#65392). The out-of-service taint
 * skips that delay (KEP-2268).
 */
export function syncAttachments(state: PlatformState, kernel: Kernel): void {
  const { podsByWorkload, nodes } = state.objects
  for (const volume of state.volumes.values()) {
    const isUser = (pod: Pod) => pod.node === volume.attachedNode && volumeOf(state, pod) === volume
    if (volume.attachedNode < 0 || podsByWorkload[volume.workload].some(isUser)) {
      volume.releasedAt = -1
      continue
    }
    const { ready, registered, outOfService } = nodes[volume.attachedNode]
    if (isUnmounted(state, volume) || (outOfService && !ready)) {
      detachVolume(state, kernel, volume, false)
    } else if (volume.releasedAt < 0) {
      volume.releasedAt = kernel.now
      schedule(kernel, FORCE_DETACH_DELAY, ScheduledKind.Resync, NOBODY, null)
    } else if (!(ready && registered) && kernel.now - volume.releasedAt >= FORCE_DETACH_DELAY) {
      detachVolume(state, kernel, volume, true)
    }
  }
}

export function detachVolume(state: PlatformState, kernel: Kernel, volume: Volume, isForced: boolean): void {
  recordEvent(kernel, Code.VolumeDetached, volume.workload, volume.ordinal, volume.attachedNode, Number(isForced))
  volume.attachedNode = -1
  volume.releasedAt = -1
  enqueueAll(state, kernel)
}

function isUnmounted(state: PlatformState, volume: Volume): boolean {
  const vm = vmOfNode(state, volume.attachedNode)
  if (!isRunning(vm) || !canKubeletReachApi(state, vm)) return false
  return !vm.containers.some(container => volumeOf(state, container) === volume)
}
