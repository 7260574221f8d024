/**
 * Measures write availability. The cluster is available when a running leader has two-way links to a majority of its
 * voters, itself included (Raft paper §5.3). Measuring starts the first time this holds. Client connectivity, disks and
 * quotas are ignored.
 *
 * Only roles, configurations, processes and links affect it. Code that changes one sets `stale`, and the world
 * recomputes availability after the current event.
 */
import { isOpenBothWays } from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { majorityOf, Role } from '../../../raft/index.ts'
import type { EtcdState, Member } from '../state.ts'
import type { Availability } from './types.ts'

export function createAvailability(): Availability {
  return { stale: false, available: false, firstAvailableAt: -1, since: 0, totalAvailableTime: 0 }
}

export function updateAvailability(state: EtcdState, kernel: Kernel): void {
  const { availability } = state
  availability.stale = false
  state.hasChanged = true
  const available = canAcknowledgeWrites(state, kernel)
  if (available === availability.available) return
  if (!available) availability.totalAvailableTime += kernel.now - availability.since
  else if (availability.firstAvailableAt < 0) availability.firstAvailableAt = kernel.now
  availability.available = available
  availability.since = kernel.now
}

/** How long writes have been available, out of the time since they first became available. Both in µs. */
export function availableTime(
  { availability: { available, firstAvailableAt, since, totalAvailableTime } }: EtcdState,
  now: number,
): { readonly availableDuration: number; readonly measuredDuration: number } {
  return {
    availableDuration: totalAvailableTime + (available ? now - since : 0),
    measuredDuration: firstAvailableAt < 0 ? 0 : now - firstAvailableAt,
  }
}

export function canAcknowledgeWrites(state: EtcdState, kernel: Kernel): boolean {
  return state.members.some(
    m => m.node?.role === Role.Leader && isUp(kernel, m.id) && reachesMajority(state, kernel, m),
  )
}

/** Whether a write sent to this member would succeed: it is ready and reaches a leader that reaches a majority. */
export function canAcknowledgeWritesVia(state: EtcdState, kernel: Kernel, member: Member): boolean {
  const { network, machineIds, members } = state
  if (member.node === null || !member.acceptsClients || !isUp(kernel, member.id)) return false
  // `node.lead` is a raft id; `machineIds` maps it to a machine id (index in `members` plus 1), or to 0 for none.
  const leader = members[machineIds[member.node.lead] - 1]
  if (leader?.node?.role !== Role.Leader || leader.node.term !== member.node.term || !isUp(kernel, leader.id))
    return false
  const isConnectedToLeader = leader === member || isOpenBothWays(network, member.id - 1, leader.id - 1)
  return isConnectedToLeader && reachesMajority(state, kernel, leader)
}

const isUp = (kernel: Kernel, machineId: number) => kernel.processes[machineId - 1].status === ProcessStatus.Up

/** etcd changes one member at a time, so a configuration is never joint. */
function reachesMajority(
  { network, machineIds, members }: EtcdState,
  kernel: Kernel,
  { id: fromMachineId, node }: Member,
): boolean {
  const { voters } = node!.conf
  let reachedCount = 0
  for (const raftId of voters) {
    const machineId = machineIds[raftId]
    const isReached =
      machineId === fromMachineId ||
      (machineId > 0 &&
        members[machineId - 1].node !== null &&
        isUp(kernel, machineId) &&
        isOpenBothWays(network, fromMachineId - 1, machineId - 1))
    if (isReached) reachedCount++
  }
  return reachedCount >= majorityOf(voters.length)
}
