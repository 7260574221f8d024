/**
 * Membership changes and their safety checks (server/etcdserver/server.go AddMember, RemoveMember, PromoteMember;
 * api/membership/cluster.go IsReadyTo…, ValidateConfigurationChange). etcd changes one member at a time, and a change
 * takes effect when it is applied.
 *
 * A member has a raft id, new each time it is added, and runs on a machine. Machine ids are the index in
 * `state.members` plus 1, or 0 for an unknown host; `context.member` is one. `state.machineIds` maps raft ids to them.
 */
import type { Kernel } from '../../../kernel/world.ts'
import {
  ConfChangeType,
  majorityOf,
  NONE,
  proposeConfChange,
  Role,
  progressOf,
  type ConfChange,
  type RaftNode,
} from '../../../raft/index.ts'
import type { OperatorCall, ListedMember, Reply } from '../clients/calls.ts'
import { isSameCluster, initialMembersOf } from './cluster-identity.ts'
import { EndReason } from '../end-reasons.ts'
import { hostOf, peerUrl } from '../operator/operation.ts'
import { machineIdOf, type ChangeContext, type EtcdState, type Member, type Membership } from '../state.ts'
import { hasRealHost, hasWrongUrl, sharesUrl } from './peer-urls.ts'
import { connectedSince } from './transport.ts'
import type { MemberEntry, MemberLocation } from './types.ts'

/** How long a peer must have been connected to count as healthy (server.go HealthInterval), µs. */
const HEALTH_INTERVAL = 5_000_000
/** Share of the leader's log that a learner needs for promotion (readyPercentThreshold). */
const MIN_LEARNER_LOG_RATIO = 0.9

type MembershipEvent =
  | { readonly kind: 'started'; readonly raftId: number }
  | { readonly kind: 'alarm'; readonly raftId: number; readonly active: boolean }
  | { readonly kind: 'change'; readonly change: ConfChange; readonly context: ChangeContext }

/** A member's registered address: its machine's name, unless it has a non-default one. */
export function addressOf(state: EtcdState, member: MemberLocation): string {
  return member.address ?? (hasRealHost(state, member) ? member.peerUrls! : state.members[member.machineId - 1].name)
}

/** The machine's name, or the host of the address when no such machine exists. */
export function listedName({ members }: EtcdState, { machineId, address = '' }: MemberLocation): string {
  return machineId === 0 ? hostOf(address) : members[machineId - 1].name
}

export function updateMembership(before: Membership, event: MembershipEvent): Membership {
  const { members, removed, noSpace } = before
  if (event.kind === 'started')
    return { ...before, members: members.map(m => (m.raftId === event.raftId ? { ...m, started: true } : m)) }
  if (event.kind === 'alarm') {
    // Without a raft id, the entry is `alarm list` if `active`, and `alarm disarm` otherwise.
    if (event.raftId === NONE) return event.active ? before : { ...before, noSpace: [] }
    const others = noSpace.filter(id => id !== event.raftId)
    return { ...before, noSpace: event.active ? [...others, event.raftId] : others }
  }
  const { nodeId, type } = event.change
  switch (type) {
    case ConfChangeType.RemoveNode:
      return {
        members: members.filter(m => m.raftId !== nodeId),
        removed: [...removed, nodeId],
        noSpace: noSpace.filter(id => id !== nodeId),
      }
    case ConfChangeType.AddNode:
    case ConfChangeType.AddLearnerNode: {
      const learner = type === ConfChangeType.AddLearnerNode
      if (event.context.promote)
        return { ...before, members: members.map(m => (m.raftId === nodeId ? { ...m, learner } : m)) }
      return {
        ...before,
        members: [...members, { raftId: nodeId, ...locationOf(event.context), started: false, learner }],
      }
    }
    case ConfChangeType.UpdateNode:
      return {
        ...before,
        members: members.map(m =>
          m.raftId === nodeId
            ? {
                raftId: nodeId,
                ...locationOf(event.context),
                started: m.started,
                learner: m.learner && !event.context.forgetsLearner,
              }
            : m,
        ),
      }
  }
}

const locationOf = ({ member: machineId, address, peerUrls, movedAt }: ChangeContext) =>
  (address ?? peerUrls) === undefined ? { machineId } : { machineId, address, peerUrls, movedAt }

/** Validates a change when it is applied: it may have become invalid since it was proposed. */
export function validateChange(
  state: EtcdState,
  { membership }: Pick<Member, 'membership'>,
  change: ConfChange,
  context: ChangeContext,
): EndReason {
  const { members, removed } = membership
  const hasSameAddress = (m: MemberEntry) => sharesUrl(state, m, locationOf(context))
  if (removed.includes(change.nodeId)) return EndReason.MemberNotFound
  const target = members.find(m => m.raftId === change.nodeId)
  if (change.type === ConfChangeType.RemoveNode) {
    if (!target) return EndReason.MemberNotFound
    // Concurrent removals can leave no voter. etcd panics ("removed all voters"); the model fails the second one.
    return members.some(m => m !== target && !m.learner) ? EndReason.None : EndReason.NotEnoughStarted
  }
  if (change.type === ConfChangeType.UpdateNode) {
    if (!target) return EndReason.MemberNotFound
    return members.some(m => m !== target && hasSameAddress(m)) ? EndReason.PeerUrlExists : EndReason.None
  }
  if (context.promote)
    return !target ? EndReason.MemberNotFound : target.learner ? EndReason.None : EndReason.NotLearner
  if (target || members.some(hasSameAddress)) return EndReason.PeerUrlExists
  const learners = members.filter(m => m.learner).length
  return change.type === ConfChangeType.AddLearnerNode && learners >= state.settings.maxLearners
    ? EndReason.TooManyLearners
    : EndReason.None
}

type MembershipCall = Extract<
  OperatorCall,
  { kind: 'member-add' | 'member-update' | 'member-promote' | 'member-remove' }
>

function findTarget(
  state: EtcdState,
  { membership }: Member,
  { name, raftId }: { readonly name: string; readonly raftId?: number },
): MemberEntry | undefined {
  return membership.members.find(m => (raftId === undefined ? listedName(state, m) === name : m.raftId === raftId))
}

/**
 * Proposes a membership change, or returns the error. Promotions must be proposed on the leader, which alone knows the
 * learner's progress.
 */
export function proposeChange(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  node: RaftNode,
  call: MembershipCall,
  request: number,
): EndReason {
  const target = call.kind === 'member-add' ? undefined : findTarget(state, member, call)
  const error = checkProposal(state, kernel, member, node, call, target)
  if (error !== EndReason.None) return error
  const { machineId, address, peerUrls } = targetLocation(state, member, call, target)
  const context: ChangeContext = {
    request,
    member: machineId,
    promote: call.kind === 'member-promote',
    ...((address ?? peerUrls) !== undefined && { address, peerUrls, movedAt: kernel.now }),
    ...(call.kind === 'member-update' && state.rules.updateForgetsLearner && { forgetsLearner: true }),
  }
  const type =
    call.kind === 'member-remove'
      ? ConfChangeType.RemoveNode
      : call.kind === 'member-update'
        ? ConfChangeType.UpdateNode
        : call.kind === 'member-add' && call.learner
          ? ConfChangeType.AddLearnerNode
          : ConfChangeType.AddNode
  const nodeId = call.kind === 'member-add' ? allocateRaftId(state, machineId) : (target?.raftId ?? NONE)
  proposeConfChange(node, { type, nodeId, context })
  return EndReason.None
}

function targetLocation(state: EtcdState, member: Member, call: MembershipCall, target?: MemberEntry): MemberLocation {
  if (call.kind !== 'member-add' && call.kind !== 'member-update')
    return { machineId: target?.machineId ?? 0, address: target?.machineId === 0 ? target.address : undefined }
  const host = call.kind === 'member-add' ? call.name : call.to
  const hostId = machineIdOf(state, host)
  const ownerId = target?.machineId ?? hostId
  if (ownerId > 0 && hasRealHost(state, call, member.membership.members))
    return { machineId: ownerId, peerUrls: call.peerUrls }
  const machineId = target?.started ? target.machineId : hostId
  return {
    machineId,
    address: call.address ?? (machineId === hostId && machineId > 0 ? undefined : host),
    peerUrls: call.peerUrls === peerUrl(host) ? undefined : call.peerUrls,
  }
}

/** Raft ids are never reused. */
function allocateRaftId(state: EtcdState, machineId: number): number {
  // A spare machine's first raft id is its machine id, which is reserved for it.
  if (state.machineIds[machineId] === machineId && !state.usedRaftIds[machineId]) {
    state.usedRaftIds[machineId] = true
    return machineId
  }
  state.machineIds.push(machineId)
  return state.machineIds.length - 1
}

function checkProposal(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  node: RaftNode,
  call: MembershipCall,
  target: MemberEntry | undefined,
): EndReason {
  // Cluster health is checked here; the target member is validated when the change is applied.
  if (call.kind === 'member-add') return checkStrictReconfig(state, kernel, member, call)
  if (!target || call.kind === 'member-update') return EndReason.None
  if (call.kind === 'member-remove') return checkStrictReconfig(state, kernel, member, call)
  // A lagging voter gets this error too, because "not a learner" is only detected at apply time.
  return isInSync(node, target.raftId) ? checkPromotion(member, target.raftId) : EndReason.LearnerNotReady
}

/** --strict-reconfig-check: local checks that fail immediately, with or without a leader. */
export function checkStrictReconfig(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  call: Extract<MembershipCall, { kind: 'member-add' | 'member-remove' }>,
): EndReason {
  if (!state.settings.strictReconfigCheck) return EndReason.None
  if (call.kind === 'member-add') return checkAddition(state, kernel, member, call.learner ?? false)
  const target = findTarget(state, member, call)
  return target && !target.learner ? checkRemoval(state, kernel, member, target) : EndReason.None
}

export const votersOf = ({ membership }: Member) => membership.members.filter(m => !m.learner)

/** Checks that the cluster would still have quorum with one more voter. */
function checkAddition(state: EtcdState, kernel: Kernel, member: Member, learner: boolean): EndReason {
  const voters = votersOf(member)
  const startedCount = voters.filter(m => m.started).length
  // Growing from one member to two is always allowed (IsReadyToAddVotingMember).
  const hasEnoughStarted = (voters.length === 1 && startedCount === 1) || startedCount >= majorityOf(voters.length + 1)
  if (!learner && !hasEnoughStarted) return EndReason.NotEnoughStarted
  const connectedCount = countHealthyVoters(state, kernel, member)
  if (state.rules.healthBeforeAdd === 'all')
    return connectedCount === voters.length ? EndReason.None : EndReason.Unhealthy
  // A learner is counted as one voter more, too (isConnectedToQuorumAfterAddingNewMemberSince).
  return voters.length === 1 || connectedCount >= majorityOf(voters.length + 1) ? EndReason.None : EndReason.Unhealthy
}

/** Checks that the remaining voters would have quorum (IsReadyToRemoveVotingMember, mayRemoveMember). */
function checkRemoval(state: EtcdState, kernel: Kernel, member: Member, removedVoter: MemberEntry): EndReason {
  const remainingVoters = votersOf(member).filter(m => m !== removedVoter)
  if (remainingVoters.filter(m => m.started).length < majorityOf(remainingVoters.length))
    return EndReason.NotEnoughStarted
  // Removing a disconnected member cannot reduce availability.
  if (!isConnected(state, kernel, member, removedVoter, kernel.now)) return EndReason.None
  const connectedCount = countHealthyVoters(state, kernel, member)
  return connectedCount - 1 < majorityOf(remainingVoters.length) ? EndReason.Unhealthy : EndReason.None
}

const countHealthyVoters = (state: EtcdState, kernel: Kernel, member: Member) =>
  votersOf(member).filter(m => isConnected(state, kernel, member, m, kernel.now - HEALTH_INTERVAL)).length

function checkPromotion(member: Member, raftId: number): EndReason {
  const voters = votersOf(member)
  const startedCount =
    voters.filter(m => m.started).length + (member.membership.members.find(m => m.raftId === raftId)?.started ? 1 : 0)
  return startedCount >= majorityOf(voters.length + 1) ? EndReason.None : EndReason.NotEnoughStarted
}

/** Whether `member` has been connected to this peer without interruption since the time `since` (µs). */
function isConnected(state: EtcdState, kernel: Kernel, member: Member, entry: MemberEntry, since: number): boolean {
  const { raftId, machineId, movedAt = 0 } = entry
  if (machineId === member.id) return true
  if (machineId === 0) return false
  const peer = state.members[machineId - 1]
  // Connections are refused when the peer's member id or cluster id does not match.
  if (
    peer.data !== null &&
    member.data !== null &&
    (peer.data.raftId !== raftId || !isSameCluster(state, peer.data, member.data))
  )
    return false
  const connectedAt = connectedSince(state, kernel, member, peer)
  // -1: no connection. With a wrong peer URL, only a connection opened before that change counts.
  return connectedAt >= 0 && connectedAt <= (hasWrongUrl(state, entry) ? Math.min(since, movedAt) : since)
}

/** Only the leader tracks a learner's progress (isLearnerReady). */
function isInSync(node: RaftNode, raftId: number): boolean {
  if (node.role !== Role.Leader) return false
  const leaderProgress = progressOf(node, node.config.id)
  const learner = progressOf(node, raftId)
  return (
    leaderProgress !== undefined &&
    learner !== undefined &&
    learner.match >= leaderProgress.match * MIN_LEARNER_LOG_RATIO
  )
}

export function alarmsOf({ members, machineIds }: EtcdState, { noSpace }: Membership): Reply {
  return { kind: 'alarm-list', alarms: noSpace.map(raftId => `${members[machineIds[raftId] - 1].name} NOSPACE`) }
}

export function memberListOf(state: EtcdState, { membership, data }: Member): readonly ListedMember[] {
  const initialMembers = data && state.rules.restoreKeepsNames ? initialMembersOf(state.clusters[data.cluster]) : []
  return membership.members.map(m => ({
    id: m.raftId,
    name: listedName(state, m),
    started: m.started,
    learner: m.learner,
    ...((m.peerUrls ?? m.address) !== undefined && { address: m.peerUrls ?? m.address }),
    ...(!m.started && initialMembers.some(initial => initial.raftId === m.raftId) && { named: true }),
  }))
}
