/**
 * The kubelet renews its node's Lease and runs the pods that the API assigns to it. Without the API it keeps its
 * containers running and restarts those that crash, but learns of no change.
 */
import type { Micros } from '../../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { tryToStart } from '../database.ts'
import { recordApiWrite } from '../disk-copies.ts'
import { DEFAULT_STARTUP_DURATION } from '../description.ts'
import { Code } from '../events/index.ts'
import { canKubeletReachApi, isRunning, siteOf, vmOfNode } from '../reachability.ts'
import type { Container, PlatformState, Vm } from '../state.ts'
import { RemovalCause } from '../enums.ts'
import { ContainerStatus, isTerminating, PendingReason, type Pod } from './api-objects.ts'
import { removePod } from './pods.ts'
import { volumeOf } from './volumes.ts'
import { enqueueAll, enqueuePod } from './work-queue.ts'
import { ScheduledKind, schedule, type ContainerStart } from '../scheduled.ts'
import { isStopped } from '../../../topology/stopped-parts.ts'

/** CrashLoopBackOff: the delay doubles at each exit, and starts over once the container has run for a while. */
const BACK_OFF = { initial: 10_000_000, max: 300_000_000, resetAfter: 600_000_000 }

export const createContainer = ({ id, workload, ordinal }: Pick<Pod, 'id' | 'workload' | 'ordinal'>): Container => ({
  pod: id,
  workload,
  ordinal,
  ready: false,
  readyAt: 0,
  startCount: 1,
  exitCount: 0,
  failedProbes: 0,
  stoppingSince: -1,
})

export function setReady({ readyCounts }: PlatformState, container: Container, ready: boolean): void {
  readyCounts[container.workload] += Number(ready) - Number(container.ready)
  container.ready = ready
}

export function loseContainers(state: PlatformState, vm: Vm): void {
  for (const container of vm.containers.splice(0)) setReady(state, container, false)
}

export function renewNodeLease(state: PlatformState, kernel: Kernel, vm: Vm): void {
  schedule(kernel, state.settings.nodeLeaseRenewInterval, ScheduledKind.RenewNodeLease, vm.index, null)
  if (!canKubeletReachApi(state, vm)) return
  const nodeObject = state.objects.nodes[vm.node]
  // A kubelet registers its Node only when it starts: a deleted Node comes back after a reboot, not before.
  const hasJustStarted = nodeObject.leaseRenewedAt < vm.phaseStartedAt
  if (!nodeObject.registered && !hasJustStarted) return
  nodeObject.leaseRenewedAt = kernel.now
  recordApiWrite(state, kernel)
  if (nodeObject.registered && nodeObject.ready) return
  nodeObject.registered = true
  nodeObject.ready = true
  recordEvent(kernel, Code.NodeReady, vm.node)
  enqueueAll(state, kernel)
}

/** Stops the containers whose pod is gone, then syncs all the node's pods. */
export function resyncKubelet(state: PlatformState, kernel: Kernel, node: number): void {
  const vm = vmOfNode(state, node)
  if (!isListening(state, vm)) return
  const pods = state.objects.podsByNode[node].slice()
  // Most containers are at the position of their pod.
  const orphans = vm.containers.filter(({ pod }, i) => pods[i]?.id !== pod && !pods.some(({ id }) => id === pod))
  for (const container of orphans) stopContainer(state, kernel, vm, container)
  pods.forEach((pod, i) => syncContainer(state, kernel, vm, pod, i))
}

export function syncPod(state: PlatformState, kernel: Kernel, pod: Pod): void {
  const vm = vmOfNode(state, pod.node)
  if (isListening(state, vm)) syncContainer(state, kernel, vm, pod, vm.containers.length - 1)
}

/** Attaches the pod's volume, if it has one. Returns the `PendingReason` that prevents it, or `None`. */
export function mountVolume(state: PlatformState, vm: Vm, pod: Pod): number {
  const volume = volumeOf(state, pod)
  if (volume === undefined) return PendingReason.None
  // A VM that the hypervisor restarted on another site no longer reaches the storage of the first.
  if (volume.site >= 0 && volume.site !== siteOf(state, vm)) return PendingReason.VolumeZone
  if (volume.attachedNode >= 0 && volume.attachedNode !== vm.node) return PendingReason.VolumeAttached
  volume.attachedNode = vm.node
  return PendingReason.None
}

export function markContainerReady(state: PlatformState, kernel: Kernel, vm: Vm, containerStart: ContainerStart): void {
  const container = vm.containers.findLast(
    ({ pod, startCount }) => pod === containerStart.pod && startCount === containerStart.startCount,
  )
  if (container === undefined || isStopped(state, 'pod', state.podNames[container.pod])) return
  const outcome = tryToStart(state, kernel, vm, container)
  if (outcome === 'exits') return exitContainer(state, kernel, vm, container)
  if (outcome === 'waits') return scheduleReadiness(state, kernel, vm, container)
  setReady(state, container, true)
  container.readyAt = kernel.now
  state.needsRefresh = true
  enqueuePod(state, kernel, { id: container.pod, workload: container.workload })
}

export function crashContainer(state: PlatformState, kernel: Kernel, vm: Vm, container: Container): void {
  recordEvent(kernel, Code.ContainerCrashed, container.pod, container.workload, vm.node)
  exitContainer(state, kernel, vm, container)
}

/** The container's process ends. The kubelet restarts it in place: at once the first time, then later and later. */
export function exitContainer(state: PlatformState, kernel: Kernel, vm: Vm, container: Container): void {
  if (container.ready && kernel.now - container.readyAt >= BACK_OFF.resetAfter) container.exitCount = 0
  // Any count above 8 gives the maximum, and a shift cannot take an unbounded one.
  const doublings = Math.min(container.exitCount - 1, 8)
  const backOff = doublings < 0 ? 0 : Math.min(BACK_OFF.max, BACK_OFF.initial * (1 << doublings))
  setReady(state, container, false)
  container.startCount++
  container.exitCount++
  container.failedProbes = 0
  container.stoppingSince = -1
  state.needsRefresh = true
  scheduleReadiness(state, kernel, vm, container, backOff)
  enqueuePod(state, kernel, { id: container.pod, workload: container.workload })
}

/** Ends the process and starts it afresh, without a back-off. It stays down for as long as its pod is stopped. */
export function resetContainer(state: PlatformState, kernel: Kernel, vm: Vm, container: Container): void {
  const { pod: id, workload, ordinal, startCount } = container
  setReady(state, container, false)
  Object.assign(container, createContainer({ id, workload, ordinal }), { startCount: startCount + 1 })
  scheduleReadiness(state, kernel, vm, container)
}

const isListening = (state: PlatformState, vm: Vm) => isRunning(vm) && canKubeletReachApi(state, vm)

/** @param position where the pod's container probably is, among those of the VM */
function syncContainer(state: PlatformState, kernel: Kernel, vm: Vm, pod: Pod, position: number): void {
  const probable = vm.containers.at(position)
  const container = probable?.pod === pod.id ? probable : vm.containers.findLast(each => each.pod === pod.id)
  if (isTerminating(pod)) {
    if (container) stopContainer(state, kernel, vm, container)
    return removePod(state, kernel, pod, RemovalCause.Stopped)
  }
  const ready = container !== undefined && container.ready && container.stoppingSince < 0
  if (container === undefined) startContainer(state, kernel, vm, pod)
  else pod.containerStatus = ready ? ContainerStatus.Ready : ContainerStatus.Running
  if (ready === pod.ready || !state.objects.nodes[vm.node].ready) return
  pod.ready = ready
  if (ready) recordEvent(kernel, Code.PodReady, pod.id, pod.workload, vm.node)
  enqueuePod(state, kernel, pod)
}

function startContainer(state: PlatformState, kernel: Kernel, vm: Vm, pod: Pod): void {
  const previousReason = pod.pendingReason
  pod.pendingReason = mountVolume(state, vm, pod)
  if (pod.pendingReason !== PendingReason.None) {
    if (pod.pendingReason !== previousReason)
      recordEvent(kernel, Code.PodPending, pod.id, pod.workload, pod.pendingReason)
    return
  }
  const container = createContainer(pod)
  vm.containers.push(container)
  pod.containerStatus = ContainerStatus.Running
  recordEvent(kernel, Code.ContainerStarted, pod.id, pod.workload, vm.node)
  scheduleReadiness(state, kernel, vm, container)
}

function scheduleReadiness(
  state: PlatformState,
  kernel: Kernel,
  vm: Vm,
  { pod, workload, startCount }: Container,
  backOff: Micros = 0,
): void {
  const delay = backOff + (state.workloads[workload].start ?? DEFAULT_STARTUP_DURATION)
  schedule(kernel, delay, ScheduledKind.ContainerReady, vm.index, { pod, startCount })
}

function stopContainer(state: PlatformState, kernel: Kernel, vm: Vm, container: Container): void {
  setReady(state, container, false)
  vm.containers = vm.containers.filter(other => other !== container)
  state.needsRefresh = true
  recordEvent(kernel, Code.ContainerStopped, container.pod, container.workload, vm.node)
  // Its volume can now be detached.
  enqueueAll(state, kernel)
}
