/**
 * The node lifecycle controller (node_lifecycle_controller.go). It marks a node NotReady when its Lease is not renewed
 * within the grace period, then adds the NoExecute taint at a limited rate per zone. Control planes count like workers.
 */
import { NOBODY } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { recordApiWrite } from '../disk-copies.ts'
import { Code } from '../events/index.ts'
import { activeControllerManager } from '../reachability.ts'
import { isGracePeriodOver, normalTaintInterval, taintInterval } from '../rules.ts'
import type { PlatformState } from '../state.ts'
import { millisSinceLease, syncEvictions } from './taint-eviction.ts'
import { enqueueAll } from './work-queue.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

const EXCLUDE_DISRUPTION_LABEL = 'node.kubernetes.io/exclude-disruption'

export function monitorNodes(state: PlatformState, kernel: Kernel): void {
  const zones = state.zones.map(() => ({ total: 0, notReady: 0 }))
  for (const [node, nodeObject] of state.objects.nodes.entries()) {
    if (!nodeObject.registered) continue
    const spec = state.nodeSpecs[node]
    const zone = state.zones.indexOf(spec.zone)
    updateNodeHealth(state, kernel, node)
    if (needsTaint(state, node)) state.controllerManager.taintQueues[zone].nodes.add(node)
    if (spec.labels.has(EXCLUDE_DISRUPTION_LABEL)) continue
    zones[zone].total++
    if (!nodeObject.ready) zones[zone].notReady++
  }
  updateEvictionRates(state, kernel, zones)
  taintQueuedNodes(state, kernel)
}

/** Taints the next node of each zone whose rate limit allows it. Nodes queue by index; the real order varies. */
export function taintQueuedNodes(state: PlatformState, kernel: Kernel): void {
  if (activeControllerManager(state) === null) return
  for (const queue of state.controllerManager.taintQueues) {
    for (const node of queue.nodes) if (!needsTaint(state, node)) queue.nodes.delete(node)
    // A null interval means that the zone's evictions are stopped. `taintsLeft` nodes are still tainted then, because
    // the real controller queues nodes before it evaluates their zone.
    const interval = queue.taintsLeft > 0 ? normalTaintInterval(state) : queue.interval
    if (interval === null || queue.nodes.size === 0 || kernel.now < queue.nextTaintAt) continue
    if (queue.taintsLeft > 0) queue.taintsLeft--
    const [node] = queue.nodes
    queue.nodes.delete(node)
    queue.nextTaintAt = kernel.now + interval
    state.objects.nodes[node].taintedAt = kernel.now
    recordEvent(kernel, Code.NodeTainted, node, millisSinceLease(state, kernel, node))
    syncEvictions(state, kernel, [node])
    schedule(kernel, interval, ScheduledKind.TaintNodes, NOBODY, null)
  }
}

function needsTaint(state: PlatformState, node: number): boolean {
  const { registered, ready, taintedAt } = state.objects.nodes[node]
  return registered && !ready && taintedAt < 0
}

function updateNodeHealth(state: PlatformState, kernel: Kernel, node: number): void {
  const nodeObject = state.objects.nodes[node]
  const { nodeLeases } = state.controllerManager
  if (nodeObject.leaseRenewedAt !== nodeLeases[node].renewedAt)
    nodeLeases[node] = { renewedAt: nodeObject.leaseRenewedAt, observedAt: kernel.now }
  if (!nodeObject.ready) return
  nodeObject.taintedAt = -1
  if (!isGracePeriodOver(state, kernel.now - nodeLeases[node].observedAt)) return
  nodeObject.ready = false
  // Its pods leave the endpoints, although they may still be running.
  for (const pod of state.objects.podsByNode[node]) pod.ready = false
  recordEvent(kernel, Code.NodeNotReady, node, millisSinceLease(state, kernel, node))
  recordApiWrite(state, kernel)
  enqueueAll(state, kernel)
}

/** When every zone is down, the controller assumes that it is the one cut off, and cancels all evictions. */
function updateEvictionRates(
  state: PlatformState,
  kernel: Kernel,
  zones: readonly { total: number; notReady: number }[],
): void {
  const manager = state.controllerManager
  const areAllZonesDown = zones.some(zone => zone.total > 0) && zones.every(zone => zone.notReady === zone.total)
  // When a zone returns, every node gets a new grace period.
  if (manager.areAllZonesDown && !areAllZonesDown)
    manager.nodeLeases = manager.nodeLeases.map(lease => ({ ...lease, observedAt: kernel.now }))
  if (!manager.areAllZonesDown && areAllZonesDown) {
    for (const node of state.objects.nodes) node.taintedAt = -1
    enqueueAll(state, kernel)
  }
  manager.areAllZonesDown = areAllZonesDown

  const normalInterval = normalTaintInterval(state)
  for (const [zone, queue] of manager.taintQueues.entries()) {
    const { notReady, total } = zones[zone]
    const interval = areAllZonesDown ? null : taintInterval(notReady, total, normalInterval)
    if (areAllZonesDown) queue.taintsLeft = 0
    if (interval === queue.interval) continue
    queue.interval = interval
    queue.taintsLeft = interval === null && !areAllZonesDown ? state.settings.taintsBeforeEvictionsStop : 0
    if (interval === normalInterval) recordEvent(kernel, Code.EvictionsResumed, zone)
    else recordEvent(kernel, interval === null ? Code.EvictionsStopped : Code.EvictionsSlowed, zone, notReady, total)
  }
}
