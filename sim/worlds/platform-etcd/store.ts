/**
 * Plugs the etcd simulation, with its default settings, into the Kubernetes one (the platform). As with kubeadm, each
 * API server talks only to the member on its own VM, so `memberIndex` identifies a control plane, its etcd member
 * and its etcd client. Every API write is one put, whatever object it changes.
 */
import { startClient, stopClient } from '../etcd/clients/client-process.ts'
import { sendRequest } from '../etcd/clients/client.ts'
import { canAcknowledgeWritesVia } from '../etcd/clients/availability.ts'
import { REQUEST_LIMIT } from '../etcd/actions.ts'
import { imageOf, restoreDiskImage, startMember } from '../etcd/member/datadir.ts'
import type { DiskImage } from '../etcd/member/datadir.ts'
import { Code } from '../etcd/events/index.ts'
import type { EtcdState, Member } from '../etcd/state.ts'
import { etcd } from '../etcd/world.ts'
import { moveEndpoint, setSiteCut } from '../../kernel/network.ts'
import { majorityOf, Role } from '../../raft/index.ts'
import type { ControlPlaneStore, StoreView } from '../platform/store.ts'
import { crash } from '../etcd/member/exit.ts'

/** The on-screen event log shows etcd's elections and restarts, not its messages. */
const NARRATED_EVENTS = new Set([
  Code.RoleChanged,
  Code.VoteGranted,
  Code.VoteRefused,
  Code.Panicked,
  Code.DataChanged,
  Code.Started,
])
const PACED_EVENTS = new Set([Code.RoleChanged, Code.Panicked])
/** The only etcd faults marked on the timeline; the platform already marks lost VMs and links. */
const MEMBER_STOP_EVENTS = new Set([Code.Stopped, Code.Panicked])

const REGISTRY = '/registry'

export const store: ControlPlaneStore<EtcdState, DiskImage> = {
  id: 'etcd',
  messageSentEvent: 'message-sent',
  // etcd recommends at most seven; two more are allowed for experiments.
  maxMembers: 9,
  group: { id: 'etcd', title: 'etcd' },
  eventTypes: etcd.eventTypes,
  valueLabels: etcd.valueLabels,
  handle: etcd.handle,
  slowMotionOf: (code, fields) => (PACED_EVENTS.has(code) ? etcd.slowMotionOf(code, fields) : null),
  importance: (code, fields) => (NARRATED_EVENTS.has(code) ? etcd.importance(code, fields) : 0),
  narrate: (state, code, fields) => (NARRATED_EVENTS.has(code) ? etcd.narrate(state, code, fields) : null),
  // A landmark is a mark on the timeline. etcd's repairs and client requests ('asked', 'ended') get none.
  landmark: (state, code, fields) => {
    const mark = etcd.landmark(state, code, fields)
    return mark === null ||
      mark.kind === 'repair' ||
      mark.kind === 'asked' ||
      mark.kind === 'ended' ||
      (mark.kind === 'fault' && !MEMBER_STOP_EVENTS.has(code))
      ? null
      : mark
  },
  immutableProperties: etcd.immutableProperties,
  modelLimits: {
    modelled: 'etcd (un membre par control plane : votes, élections, réplication, disques remis)',
    leftOut: 'le contenu des objets dans etcd, le kubelet qui relance un etcd arrêté en panique, la latence de l’API',
  },
  build(sites, placements, kernel) {
    const siteName = (site: number) => sites[site]
    return etcd.build(
      {
        sites: sites.map(name => ({ name })),
        links: [],
        members: placements.map(({ name, site }) => ({ name, site: siteName(site) })),
        clients: placements.map(({ name, site }) => ({
          name: `${name}/apiserver`,
          site: siteName(site),
          endpoints: [name],
        })),
      } as never,
      kernel,
    )
  },
  stop(state, kernel, memberIndex) {
    stopClient(state, kernel, state.clients[memberIndex])
    const member = state.members[memberIndex]
    // A member that has panicked is already stopped.
    if (member.node !== null) crash(state, kernel, member)
  },
  start(state, kernel, memberIndex, disk) {
    if (disk !== null) restoreDiskImage(kernel, state.members[memberIndex], disk)
    startMember(state, kernel, state.members[memberIndex])
    startClient(state, kernel, state.clients[memberIndex])
  },
  forceNewCluster(state, kernel, memberIndex) {
    const member = state.members[memberIndex]
    if (member.node !== null) crash(state, kernel, member)
    startMember(state, kernel, member, { forceNewCluster: true })
  },
  move(state, memberIndex, site) {
    for (const endpoint of [memberIndex, state.clients[memberIndex].endpoint])
      moveEndpoint(state.network, endpoint, site)
  },
  setCut: ({ network }, kernel, fromSite, toSite, cut) => setSiteCut(network, kernel.now, fromSite, toSite, cut),
  imageOf: (state, memberIndex) => imageOf(state.members[memberIndex]),
  canAcknowledgeWrite: (state, kernel, memberIndex) =>
    canAcknowledgeWritesVia(state, kernel, state.members[memberIndex]),
  knowsLeader: ({ members }, memberIndex) => (members[memberIndex].node?.lead ?? 0) !== 0,
  // -1 unless the member leads and knows all committed entries, which it does once it has applied one from its own
  // term (Raft paper, §8).
  leaderRevisionOf({ members }, memberIndex) {
    const {
      node,
      appliedTerm,
      store: { revision },
    } = members[memberIndex]
    return node?.role === Role.Leader && appliedTerm === node.term ? revision : -1
  },
  appliedRevisionOf: ({ members }, memberIndex) => members[memberIndex].store.revision,
  write(state, kernel, memberIndex) {
    if (state.requests.length < REQUEST_LIMIT)
      sendRequest(state, kernel, state.clients[memberIndex], {
        kind: 'put',
        key: REGISTRY,
        value: String(state.requests.length + 1),
      })
  },
  view: viewOf,
}

const ROLES = {
  [Role.Follower]: 'follower',
  [Role.Candidate]: 'candidate',
  [Role.Leader]: 'leader',
  [Role.PreCandidate]: 'candidate',
} as const

function viewOf({ members, clients }: EtcdState): StoreView {
  // A deposed leader may not know it yet, so take the one with the highest term.
  const leader = members
    .filter(m => m.node?.role === Role.Leader)
    .reduce<Member | null>((best, m) => (best === null || termOf(m) > termOf(best) ? m : best), null)
  const term = leader === null ? Math.max(...members.map(termOf)) : termOf(leader)
  const voters = mostUpToDateMember(members).membership.members.filter(m => !m.learner)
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
