/**
 * Ends the Leases' renewals once they can change nothing. Kubernetes taints one lost node every 10 s, so a simulation
 * lasts longer with more nodes, and renewing every node's Lease for all that time would be most of its cost.
 */
import { cancelEntry, pendingEntries } from '../../kernel/queue.ts'
import type { Kernel } from '../../kernel/world.ts'
import { activeLeader, isRunning, vmOfNode } from '../../worlds/platform/reachability.ts'
import { ScheduledKind } from '../../worlds/platform/scheduled.ts'
import { VmPhase, type PlatformState } from '../../worlds/platform/state.ts'

const { RenewNodeLease, NodeMonitor, LeaderElectionRound, PollLeaderLease } = ScheduledKind
const HEARTBEATS: readonly number[] = [RenewNodeLease, NodeMonitor, LeaderElectionRound, PollLeaderLease]

/**
 * No machine is starting, and the API knows which ones run. Each leader must already be elected: a controller
 * manager that came later would find that every Lease has expired.
 */
export const isNodeHealthSettled = (state: PlatformState) =>
  state.leaderLeases.every((_, component) => activeLeader(state, component) !== null) &&
  state.vms.every(vm => vm.phase !== VmPhase.Booting) &&
  state.objects.nodes.every(({ registered, ready }, i) => !registered || ready === isRunning(vmOfNode(state, i)))

/** No machine may start or stop afterwards. Taints and evictions go on, since they have their own timers. */
export function stopHeartbeats({ queue }: Kernel): void {
  for (const { kind, seq } of pendingEntries(queue)) if (HEARTBEATS.includes(kind)) cancelEntry(queue, seq)
}
