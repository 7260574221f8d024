/**
 * Ends the nodes' heartbeats once they can change nothing. Kubernetes taints one lost node every 10 s, so a simulation
 * lasts longer with more nodes, and renewing every node's Lease for all that time would be most of its cost.
 */
import { cancelEntry, pendingEntries } from '../../kernel/queue.ts'
import type { Kernel } from '../../kernel/world.ts'
import { activeControllerManager, isRunning, vmOfNode } from '../../worlds/platform/reachability.ts'
import { ScheduledKind } from '../../worlds/platform/scheduled.ts'
import { VmPhase, type PlatformState } from '../../worlds/platform/state.ts'

/**
 * No machine is starting, and the API knows which ones run. A controller manager must already lead, since one that is
 * elected later would find that every Lease has expired.
 */
export const isNodeHealthSettled = (state: PlatformState) =>
  activeControllerManager(state) !== null &&
  state.vms.every(vm => vm.phase !== VmPhase.Booting) &&
  state.objects.nodes.every(({ registered, ready }, i) => !registered || ready === isRunning(vmOfNode(state, i)))

/** No machine may start or stop afterwards. Taints and evictions go on, since they have their own timers. */
export function stopHeartbeats({ queue }: Kernel): void {
  for (const { kind, seq } of pendingEntries(queue))
    if (kind === ScheduledKind.RenewNodeLease || kind === ScheduledKind.NodeMonitor) cancelEntry(queue, seq)
}
