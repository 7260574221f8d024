/**
 * --initial-cluster-state existing on an empty data directory (server/etcdserver/cluster_util.go). The new process asks
 * its peers for the member list until one answers, then asks every member for its version. A paused peer accepts the
 * connection and never answers, which holds up the start.
 *
 * Simplifications: a peer that is cut off fails at once, like a stopped one. A process that is still waiting counts as
 * down, since it serves nothing and has no Raft node.
 */
import { isOpenBothWays } from '../../../kernel/network.ts'
import { ProcessStatus } from '../../../kernel/process.ts'
import { NOBODY } from '../../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { serverTimeout } from '../description.ts'
import { Code } from '../events/index.ts'
import { DataDirChange, StartFailure } from '../events/enums.ts'
import type { StartFlags } from '../operator/operation.ts'
import type { EtcdState, Member } from '../state.ts'
import { recordStartFailure, startFromDisk } from './lifecycle.ts'
import { addressOf } from './membership.ts'
import { hasWrongUrl } from './peer-urls.ts'
import type { PendingJoin, DataDir } from './types.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** Timeout of each request for the member list (GetClusterFromRemotePeers), µs. */
const MEMBER_LIST_TIMEOUT = 10_000_000
/** How often a waiting process checks whether its peer is still paused, µs. */
const POLL_INTERVAL = 100_000

/** Returns a `StartFailure` code if the process exits immediately, and null if it has started or is waiting. */
export function beginJoin(state: EtcdState, kernel: Kernel, member: Member, flags: StartFlags): number | null {
  const { initialCluster, peerUrls = {} } = flags
  function isReached({ name, membership, data }: Member): boolean {
    if (initialCluster?.includes(name)) return true
    const entry = membership.members.find(m => m.raftId === data?.raftId)
    if (entry && hasWrongUrl(state, entry)) return false
    return !initialCluster || Object.values(peerUrls).includes(entry?.peerUrls ?? '')
  }
  return continueJoin(state, kernel, member, {
    initialCluster: initialCluster ? [...initialCluster] : null,
    peerUrls: { ...peerUrls },
    // etcd asks in the order of the URLs (getRemotePeerURLs).
    peersLeft: state.members.filter(isReached).map(peer => peer.id),
    askedAt: kernel.now,
    nextPollAt: -1,
    data: null,
    failure: StartFailure.NoPeerReachable,
  })
}

export function handleJoinPoll(state: EtcdState, kernel: Kernel, member: Member): void {
  const { pendingJoin } = member
  // The poll may belong to a process that has since been stopped or started again.
  if (pendingJoin?.nextPollAt !== kernel.now) return
  // The poll timer has no owning process, so tell the invariant checks which one it affects.
  kernel.activeProcess = member.id - 1
  member.pendingJoin = null
  if (member.data === null) continueJoin(state, kernel, member, pendingJoin)
}

export function peerStatus({ network }: EtcdState, kernel: Kernel, member: Member, peer: Member): ProcessStatus {
  return isOpenBothWays(network, member.id - 1, peer.id - 1) ? kernel.processes[peer.id - 1].status : ProcessStatus.Down
}

/** Asks the remaining peers in turn, then starts the member. Returns the same values as `beginJoin`. */
function continueJoin(state: EtcdState, kernel: Kernel, member: Member, join: PendingJoin): number | null {
  while (join.peersLeft.length > 0) {
    const peer = state.members[join.peersLeft[0] - 1]
    const status = peerStatus(state, kernel, member, peer)
    if (status === ProcessStatus.Paused && kernel.now - join.askedAt < timeoutOf(state, join)) {
      join.nextPollAt = kernel.now + POLL_INTERVAL
      member.pendingJoin = join
      schedule(kernel, POLL_INTERVAL, ScheduledKind.JoinPoll, NOBODY, member.id - 1)
      return null
    }
    join.peersLeft.shift()
    join.askedAt = kernel.now
    if (status === ProcessStatus.Up && join.data === null) readMemberList(state, member, peer, join)
  }
  if (join.data === null) return recordStartFailure(kernel, member, join.failure)
  member.data = join.data
  state.machineIds[join.data.raftId] = member.id
  recordEvent(kernel, Code.DataChanged, member.id, DataDirChange.Joined, join.data.cluster, 0)
  startFromDisk(state, kernel, member)
  return null
}

/** How long to wait for a paused peer, µs. `failure` stays `NoPeerReachable` until a member list has been read. */
function timeoutOf({ rules, settings }: EtcdState, { data, failure }: PendingJoin): number {
  // etcd stops at the first member list that it gets, so it never waits for a later peer.
  if (data === null && failure !== StartFailure.NoPeerReachable) return 0
  if (data === null) return MEMBER_LIST_TIMEOUT
  return rules.versionRequestTimesOut ? serverTimeout(settings) : Infinity
}

/**
 * Takes the id that the peer has for this address (ValidateClusterAndAssignIDs). A lagging peer may return a removed
 * member's id; as in etcd, the new member must then be wiped again. A member list that differs from --initial-cluster
 * makes the start fail; without that flag, the next peer is tried.
 */
function readMemberList(state: EtcdState, member: Member, peer: Member, join: PendingJoin): void {
  const { members } = peer.membership
  const { initialCluster, peerUrls } = join
  join.failure = StartFailure.NotInCluster
  const listed = [...(initialCluster ?? []), ...Object.values(peerUrls)]
  if (
    initialCluster &&
    (members.length !== initialCluster.length || members.some(m => !listed.includes(addressOf(state, m))))
  ) {
    if (members.length === initialCluster.length) join.failure = StartFailure.MemberListMismatch
    join.peersLeft = []
    return
  }
  const ownEntry = members.find(m => {
    const isOnMachine = m.machineId === member.id && m.address === undefined
    if (initialCluster === null) return isOnMachine
    return addressOf(state, m) === member.name || (isOnMachine && m.peerUrls === peerUrls[member.name])
  })
  if (!ownEntry) return
  const { cluster, lineage } = peer.data as DataDir
  join.data = { raftId: ownEntry.raftId, cluster, lineage }
  join.peersLeft = members.map(m => m.machineId).filter(id => id > 0)
}
