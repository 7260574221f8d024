/** The votes that one of the control planes' etcd members gathers. */
import type { MemberView, PlatformView, VmView } from '../../../sim/ui/platform.ts'
import { hasReachableMajority, hasSpreadControlPlanes, reachableVoters } from './contents.ts'

const roleOf = ({ store }: PlatformView, vm: VmView) => store?.members.find(({ name }) => name === vm.name)?.role

/**
 * The voters that one member reaches, itself first: the leader or else a candidate, if it reaches a majority, and
 * otherwise the member that reaches the most. Those of its own site come next, since they answer it first.
 */
export function countedVotersOf(view: PlatformView): VmView[] {
  const groups = view.vms.flatMap(head => {
    const reached = reachableVoters(view, head.site)
    const nearnessOf = (vm: VmView) => Number(vm === head) + Number(vm.site === head.site)
    return reached.includes(head) ? [reached.toSorted((a, b) => nearnessOf(b) - nearnessOf(a))] : []
  })
  const majorityBehind = (role: MemberView['role']) =>
    groups.find(group => group.length >= view.controlPlane.quorum && roleOf(view, group[0]) === role)
  return (
    majorityBehind('leader') ?? majorityBehind('candidate') ?? groups.toSorted((a, b) => b.length - a.length)[0] ?? []
  )
}

/** The votes behind one member: the leader, a candidate, or one of the largest minority. */
export function gatheredVotesOf(view: PlatformView): number {
  const voters = countedVotersOf(view)
  if (!view.store || !hasReachableMajority(view) || roleOf(view, voters[0]) === 'leader') return voters.length
  // A candidate votes for itself.
  return roleOf(view, voters[0]) === 'candidate' ? Math.max(1, view.store.candidateVotes) : 0
}

/** Those of the members who reach each other, and have yet to vote. */
export const awaitedVotesOf = (view: PlatformView) => countedVotersOf(view).length - gatheredVotesOf(view)

/** The props of `KitTally`. Null where votes are not drawn, and for a split etcd, which has no single count. */
export function tallyOf(view: PlatformView) {
  if (!hasSpreadControlPlanes(view) || view.store?.isSplit) return null
  const { members: total, quorum: needed } = view.controlPlane
  return {
    votes: gatheredVotesOf(view),
    awaited: awaitedVotesOf(view),
    total,
    needed,
    subject: view.stretchedStorage && 'etcd',
  }
}
