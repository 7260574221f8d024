/**
 * Plugs the etcd simulation, with its default settings, into the Kubernetes one. As with kubeadm, each API server talks
 * only to the member on its own VM, so `memberIndex` identifies a control plane, its etcd member and its etcd client.
 * Every API write is one put, whatever object it changes.
 */
import { startClient, stopClient } from '../etcd/clients/client-process.ts'
import { REQUEST_LIMIT, sendRequest } from '../etcd/clients/client.ts'
import { restoreDiskImage, startMember, type DiskImage } from '../etcd/member/datadir.ts'
import { crash } from '../etcd/member/exit.ts'
import type { EtcdState, Member } from '../etcd/state.ts'
import { embeddedEtcd as etcd } from '../etcd/embedded.ts'
import { moveEndpoint } from '../../kernel/network.ts'
import type { Kernel } from '../../kernel/world.ts'
import { majorityOf, Role } from '../../raft/index.ts'
import { controlPlanes, siteOf } from '../platform/reachability.ts'
import type { PlatformState } from '../platform/state.ts'
import type { StoreView } from '../platform/view.ts'

export function buildStore(platform: PlatformState, kernel: Kernel): EtcdState {
  const members = controlPlanes(platform).map(vm => ({ name: vm.name, site: platform.sites[siteOf(platform, vm)] }))
  const clients = members.map(({ name, site }) => ({ name: `${name}/apiserver`, site, endpoints: [name] }))
  return etcd.build({ sites: platform.sites.map(name => ({ name })), links: [], members, clients }, kernel)
}

export function stopControlPlane(state: EtcdState, kernel: Kernel, memberIndex: number): void {
  stopClient(state, kernel, state.clients[memberIndex])
  stopMember(state, kernel, state.members[memberIndex])
}

/** `disk` is a restored image, or null for the member's own disk. */
export function startControlPlane(state: EtcdState, kernel: Kernel, memberIndex: number, disk: DiskImage | null): void {
  if (disk !== null) restoreDiskImage(kernel, state.members[memberIndex], disk)
  startMember(state, kernel, state.members[memberIndex])
  startClient(state, kernel, state.clients[memberIndex])
}

export function forceNewCluster(state: EtcdState, kernel: Kernel, memberIndex: number): void {
  stopMember(state, kernel, state.members[memberIndex])
  startMember(state, kernel, state.members[memberIndex], { forceNewCluster: true })
}

/** A member that has panicked is already stopped. */
function stopMember(state: EtcdState, kernel: Kernel, member: Member): void {
  if (member.node !== null) crash(state, kernel, member)
}

export function moveControlPlane(state: EtcdState, memberIndex: number, site: number): void {
  for (const endpoint of [memberIndex, state.clients[memberIndex].endpoint]) moveEndpoint(state.network, endpoint, site)
  state.availability.stale = true
}

export function writeThrough(state: EtcdState, kernel: Kernel, memberIndex: number): void {
  if (state.requests.length >= REQUEST_LIMIT) return
  const value = String(state.requests.length + 1)
  sendRequest(state, kernel, state.clients[memberIndex], { kind: 'put', key: '/registry', value })
}

/** -1 unless the member leads and has applied an entry of its term, and so all committed ones (Raft paper, §8). */
export const leaderRevisionOf = ({ node, appliedTerm, store }: Member) =>
  node?.role === Role.Leader && appliedTerm === node.term ? store.revision : -1

const ROLES = {
  [Role.Follower]: 'follower',
  [Role.Candidate]: 'candidate',
  [Role.Leader]: 'leader',
  [Role.PreCandidate]: 'candidate',
} as const

export function storeViewOf(
  { members, clients }: EtcdState,
  platform: PlatformState,
): Omit<StoreView, 'isSplit' | 'lostWrites' | 'voteMessages' | 'candidateVotes'> {
  // A deposed leader may not know it yet, so take the one with the highest term.
  const leader = members
    .filter(m => m.node?.role === Role.Leader)
    .reduce<Member | null>((best, m) => (best === null || termOf(m) > termOf(best) ? m : best), null)
  const term = leader === null ? Math.max(...members.map(termOf)) : termOf(leader)
  // After a forced restart, the members that were left out may be further ahead, in their own cluster.
  const forcedName = platform.vms[platform.forcedVm]?.name
  const reference = members.find(({ name }) => name === forcedName) ?? mostUpToDateMember(members)
  const voters = reference.membership.members.filter(m => !m.learner)
  return {
    name: 'etcd',
    leader: leader?.name ?? '',
    term,
    quorum: majorityOf(voters.length),
    members: members.map(({ name, node, id }, i) => ({
      name,
      role: node === null ? '' : ROLES[node.role],
      votes: voters.some(v => v.machineId === id),
      // The client stops with the VM, so a stopped member whose client still runs has panicked.
      panicked: node === null && !clients[i].stopped,
    })),
  }
}

const mostUpToDateMember = (members: readonly Member[]) =>
  members.reduce((best, m) => (m.applied > best.applied ? m : best))
const termOf = ({ node }: Member) => node?.term ?? 0
