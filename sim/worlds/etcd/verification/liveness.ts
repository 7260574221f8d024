/**
 * The recovery phase of a fuzz case (TigerBeetle's liveness mode). A majority is healed permanently, and Raft must then
 * elect a leader, acknowledge writes and converge. A membership change may be in progress, so the healed set must be a
 * majority of the latest applied configuration, of every pending one, and of those that lagging members still use.
 */
import { ProcessStatus } from '../../../kernel/process.ts'
import type { Kernel } from '../../../kernel/world.ts'
import {
  EntryType,
  lastIndex,
  majorityOf,
  Role,
  termAt,
  type ConfChange,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../../raft/index.ts'
import { act, type EtcdAction } from '../actions.ts'
import type { RandomChoices } from '../../../kernel/random-choices.ts'
import type { Recorder } from './history-record.ts'
import { recover } from '../member/lifecycle.ts'
import { updateMembership } from '../member/membership.ts'
import type { ChangeContext, EtcdState, Member, Membership } from '../state.ts'
import type { MinorityState } from './fuzz-case.ts'
import { hashKV } from '../store/hash.ts'

export interface Recovery {
  readonly minorityState: MinorityState
  /** When it began, µs. */
  readonly startedAt: number
  /** Machine ids of the healed members; grows if a membership change requires it. */
  readonly healedIds: Set<number>
}

export function beginRecovery(
  state: EtcdState,
  kernel: Kernel,
  recorder: Recorder,
  minorityState: MinorityState,
  random: RandomChoices,
): Recovery {
  for (const { stopped, description } of state.clients)
    if (stopped) act(state, kernel, { type: 'start-client', client: description.name })
  const healedIds = new Set(state.members.map(m => m.id))
  const configurations = possibleVoterSets(state, recorder)
  if (minorityState !== 'healed') {
    for (const machineId of random.shuffle([...healedIds])) {
      healedIds.delete(machineId)
      if (configurations.some(voters => lacksMajority(voters, healedIds))) healedIds.add(machineId)
    }
  }
  return { minorityState, startedAt: kernel.now, healedIds }
}

function lacksMajority(voters: readonly number[], healedIds: ReadonlySet<number>): boolean {
  return voters.filter(machineId => healedIds.has(machineId)).length < majorityOf(voters.length)
}

const votersOf = ({ members }: Membership) => members.filter(m => !m.learner).map(m => m.machineId)

/**
 * The voters' machine ids for each configuration that may be in effect. `latestApplied` is the highest index that any
 * member has applied, with the membership at that index.
 */
function possibleVoterSets(state: EtcdState, { latestApplied }: Recorder): readonly (readonly number[])[] {
  if (latestApplied === null) return [state.members.filter(m => m.data !== null).map(m => m.id)]
  const { applied, membership } = latestApplied
  const pendingChanges = state.members
    .flatMap(member => entriesOf(state, member))
    .filter(e => e.index > applied && e.type !== EntryType.Normal)
  const pendingMemberships = pendingChanges.map(({ data }) =>
    updateMembership(membership, {
      kind: 'change',
      change: data as ConfChange,
      context: (data as ConfChange).context as ChangeContext,
    }),
  )
  const activeVoterSets = state.members.flatMap(({ node }) =>
    node === null || membership.removed.includes(node.config.id)
      ? []
      : [voterMachineIds(state, node, membership.removed)],
  )
  return [...[membership, ...pendingMemberships].map(votersOf), ...activeVoterSets].filter(voters => voters.length > 0)
}

/** Placeholder machine id of a removed voter, which is never healed. */
const REMOVED_MACHINE_ID = 0

const voterMachineIds = ({ machineIds }: EtcdState, { conf }: RaftNode, removed: readonly NodeId[]) =>
  conf.voters.map(id => (removed.includes(id) ? REMOVED_MACHINE_ID : machineIds[id]))

function healedMembers(state: EtcdState, { latestApplied }: Recorder, { healedIds }: Recovery): readonly Member[] {
  const { removed = [] } = latestApplied?.membership ?? {}
  return state.members.filter(({ id, data }) => healedIds.has(id) && data !== null && !removed.includes(data.raftId))
}

/**
 * Whether no member can ever be elected, in which case Raft guarantees no progress. Example: the leader of two voters
 * removes itself and exits before the other learns of the commit, so the other waits for its vote forever. Only
 * --force-new-cluster would help.
 */
export function hasNoElectableMember(state: EtcdState, recorder: Recorder, recovery: Recovery): boolean {
  const remainingMembers = healedMembers(state, recorder, recovery)
  const machineIds = new Set(remainingMembers.map(m => m.id))
  const { removed = [] } = recorder.latestApplied?.membership ?? {}
  const canWinElection = (node: RaftNode) =>
    node.conf.voters.includes(node.config.id) && !lacksMajority(voterMachineIds(state, node, removed), machineIds)
  return !remainingMembers.some(({ node }) => node !== null && canWinElection(node))
}

function entriesOf(state: EtcdState, member: Member): readonly Entry[] {
  if (member.data === null) return []
  return member.node === null ? recover(state, member).entries : member.node.log.entries
}

export function healMajority(
  state: EtcdState,
  kernel: Kernel,
  recorder: Recorder,
  { minorityState, healedIds }: Recovery,
): void {
  const apply = (action: EtcdAction) => void act(state, kernel, action)
  for (const voters of possibleVoterSets(state, recorder)) {
    for (const machineId of voters)
      if (machineId !== REMOVED_MACHINE_ID && lacksMajority(voters, healedIds)) healedIds.add(machineId)
  }
  const { sites } = state.network
  for (const from of sites) for (const other of sites) if (from !== other) apply({ type: 'heal', from, to: other })
  const healthy = state.members.filter(m => healedIds.has(m.id))
  for (const { name } of healthy) {
    for (const { name: other } of healthy) {
      if (name === other) continue
      apply({ type: 'heal', from: name, to: other, oneWay: true })
      apply({ type: 'delay', from: name, to: other, oneWay: true, latency: 1_000 })
    }
    apply({ type: 'slow-disk', member: name, fsync: 1_000 })
  }
  for (const member of state.members)
    if (!healedIds.has(member.id)) apply({ type: minorityState === 'down' ? 'crash' : 'isolate', member: member.name })
  for (const member of healthy) ensureRunning(kernel, recorder, member, apply)
}

function ensureRunning(
  kernel: Kernel,
  { latestApplied }: Recorder,
  { id, name, data }: Member,
  apply: (action: EtcdAction) => void,
): void {
  const { members = [], removed = [] } = latestApplied?.membership ?? {}
  // A member that was removed and added again must start with an empty disk, as etcd's documentation requires.
  if (data !== null && removed.includes(data.raftId)) {
    if (!members.some(m => m.machineId === id)) return
    apply({ type: 'crash', member: name })
    apply({ type: 'wipe-disk', member: name })
  }
  if (kernel.processes[id - 1].status === ProcessStatus.Paused) apply({ type: 'resume', member: name })
  apply({ type: 'start', member: name, state: 'existing' })
}

/** A healed leader that has committed in its own term. Excludes a stale leader that was removed while paused. */
export function establishedLeader(state: EtcdState, recorder: Recorder, recovery: Recovery): Member | undefined {
  return healedMembers(state, recorder, recovery).find(
    ({ node }) => node !== null && node.role === Role.Leader && termAt(node.log, node.log.committed) === node.term,
  )
}

/** Once every healed member has applied the leader's whole log, checks that their stores are equal. */
export function checkConvergence(
  state: EtcdState,
  recorder: Recorder,
  recovery: Recovery,
): 'pending' | 'converged' | { readonly sentence: string } {
  const leader = establishedLeader(state, recorder, recovery)
  if (leader === undefined) return 'pending'
  const { log } = leader.node as RaftNode
  const leaderLastIndex = lastIndex(log)
  const membersToCompare = leader.membership.members.flatMap(m =>
    recovery.healedIds.has(m.machineId) ? [state.members[m.machineId - 1]] : [],
  )
  if (
    membersToCompare.some(
      m => m.node === null || m.applied !== leaderLastIndex || m.node.log.committed !== leaderLastIndex,
    )
  )
    return 'pending'
  const [first, ...others] = membersToCompare
  const hash = hashKV(first.store)
  const divergent = others.find(
    m =>
      m.store.revision !== first.store.revision ||
      m.store.compacted !== first.store.compacted ||
      hashKV(m.store) !== hash,
  )
  return divergent
    ? {
        sentence: `${first.name} and ${divergent.name} have applied the same ${leaderLastIndex} entries, and their stores differ`,
      }
    : 'converged'
}
