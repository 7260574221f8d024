/**
 * Operations on data directories (server/etcdserver/bootstrap.go, etcdutl snapshot restore): bootstrapping or joining a
 * cluster on first start, wiping, rolling back, restoring a backup and --force-new-cluster. Like etcd, these do not
 * protect the operator from unsafe uses.
 */
import { ProcessStatus } from '../../../kernel/process.ts'
import { happens, randomInt, streamOf } from '../../../kernel/random.ts'
import { recordEvent, type Kernel, type Refusal } from '../../../kernel/world.ts'
import { ConfChangeType, EntryType, NONE, type ConfChange, type Entry } from '../../../raft/index.ts'
import {
  findOrCreateCluster,
  defaultClusterOf,
  initialDataDir,
  emptySnapshotData,
  isSameCluster,
} from './cluster-identity.ts'
import { Code } from '../events/index.ts'
import { DataDirChange, ENUM_NAMES, StartFailure } from '../events/enums.ts'
import { highestCommit } from './backend.ts'
import { beginJoin, peerStatus } from './join.ts'
import { recover, recordStartFailure, startFromDisk } from './lifecycle.ts'
import { hostOf, type RestoreFlags, type StartFlags } from '../operator/operation.ts'
import { updateMembership, validateChange } from './membership.ts'
import { hasRealHost, resolveHosts } from './peer-urls.ts'
import { applyRestoreOptions } from '../store/snapshot.ts'
import { createStore } from '../store/store.ts'
import {
  Outcome,
  machineIdOf,
  type ChangeContext,
  type DiskChange,
  type EtcdState,
  type Member,
  type Membership,
  type SnapshotData,
} from '../state.ts'
import { delayBetween } from './transport.ts'
import { emptyWal, type Wal } from './wal.ts'
import { EndReason } from '../end-reasons.ts'
import type { DataDir, MemberLocation } from './types.ts'
import { refuse } from '../../../kernel/refusals.ts'
import { ScheduledKind, schedule } from '../scheduled.ts'

/** Chance that a voter reconnects to a forced learner in time to be stopped. Both outcomes occur; this is a choice. */
const RECONNECT_PROBABILITY = 0.5

export function startMember(state: EtcdState, kernel: Kernel, member: Member, flags: StartFlags = {}): Refusal | null {
  const outcome = startProcess(state, kernel, member, flags)
  return typeof outcome === 'number' ? null : outcome
}

/** Like `startMember`, but returns a `StartFailure` code if the process exits immediately. */
export function startProcess(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  flags: StartFlags,
): Refusal | number | null {
  if (!isDown(kernel, member)) return refuse('already-up', member.name)
  member.pendingJoin = null
  if (flags.listenUrls) member.listenUrls = flags.listenUrls
  member.hasOtherClientPort = flags.hasOtherClientPort === true
  // etcd ignores the flag when there is no WAL (bootstrap.go, haveWAL).
  const isForced = flags.forceNewCluster && member.data !== null
  if (member.data === null) {
    const isNew =
      flags.state !== 'existing' && (flags.initialCluster !== undefined || defaultClusterOf(state, member.id) >= 0)
    if (!isNew) return beginJoin(state, kernel, member, flags)
    const error = bootstrap(state, kernel, member, flags)
    if (error !== null) return recordStartFailure(kernel, member, error)
  }
  const failure = isForced ? forceNewClusterOnDisk(state, kernel, member) : null
  if (failure !== null) return recordStartFailure(kernel, member, failure)
  startFromDisk(state, kernel, member)
  return null
}

/**
 * Completes the flags typed at a console. A spare machine is configured to join only by the output of `member add`.
 * Until then etcd's default state, `new`, applies: the machine bootstraps a cluster that the others do not accept.
 */
export function withDefaultFlags(state: EtcdState, member: Member, flags: StartFlags): StartFlags {
  if (flags.state === 'existing' || flags.initialCluster || defaultClusterOf(state, member.id) >= 0) return flags
  const wasAdded = state.requests.some(
    ({ call, outcome }) => call.kind === 'member-add' && call.name === member.name && outcome === Outcome.Ok,
  )
  if (wasAdded) return flags
  const initialMembers = state.members.filter(m => m === member || defaultClusterOf(state, m.id) >= 0)
  return { ...flags, initialCluster: initialMembers.map(m => m.name) }
}

/**
 * --initial-cluster-state new on an empty directory: creates the listed cluster. Fails if a peer knows that a member
 * with the same id has already run (isMemberBootstrapped).
 */
function bootstrap(state: EtcdState, kernel: Kernel, member: Member, flags: StartFlags): number | null {
  const { peerUrls } = flags
  const initialCluster = resolveHosts(state, flags)
  const token = state.tokens[member.id]
  // The list must contain the member's advertised address (VerifyBootstrap).
  if (initialCluster !== undefined && !initialCluster.includes(member.name)) return StartFailure.NotAdvertised
  const cluster =
    initialCluster === undefined
      ? defaultClusterOf(state, member.id)
      : findOrCreateCluster(
          state,
          token,
          initialCluster.map(address => ({ ...initialMemberAt(state, address), ...typedUrlsAt(address, peerUrls) })),
          '',
          emptySnapshotData,
        )
  if (cluster < 0) return StartFailure.NoData
  const data = initialDataDir(state, cluster, member.id)
  // When a member with this id last ran, or -1. Peers whose data was created later cannot know about it.
  const publishedAt = state.publishedAt.get(data.raftId) ?? -1
  const hasSeenMemberRun = (peer: Member) =>
    peer.membership.members.some(m => m.raftId === data.raftId) && publishedAt >= (peer.data?.createdAt ?? 0)
  const peers = state.members.filter(peer => peerStatus(state, kernel, member, peer) === ProcessStatus.Up)
  if (peers.some(hasSeenMemberRun)) return StartFailure.BootstrappedAlready
  member.data = { ...data, createdAt: kernel.now }
  recordEvent(kernel, Code.DataChanged, member.id, DataDirChange.Bootstrapped, cluster, 0)
  return null
}

/** `address` is a machine name ("m4") or a URL ("http://m4:2381"). */
function initialMemberAt(state: EtcdState, address: string): MemberLocation {
  const machineId = machineIdOf(state, address)
  return machineId > 0 ? { machineId } : { machineId: machineIdOf(state, hostOf(address)), address }
}

const typedUrlsAt = (name: string, urlsByName: StartFlags['peerUrls'] = {}) =>
  Object.hasOwn(urlsByName, name) ? { peerUrls: urlsByName[name] } : {}

function isDown(kernel: Kernel, member: Member): boolean {
  return kernel.processes[member.id - 1].status === ProcessStatus.Down
}

/** rm -rf on the data directory. */
export function wipeDataDir(kernel: Kernel, member: Member): Refusal | null {
  if (!isDown(kernel, member)) return refuse('still-running', member.name)
  if (member.data === null) return refuse('no-data', member.name)
  member.data = null
  setWal(member, emptyWal())
  recordDiskChange(kernel, member, 'wiped', 0)
  return null
}

/** Puts back the disk as it was `entries` entries ago: an old backup of a machine. */
export function rollBackDataDir(state: EtcdState, kernel: Kernel, member: Member, entries: number): Refusal | null {
  if (!isDown(kernel, member)) return refuse('still-running', member.name)
  if (member.data === null) return refuse('no-data', member.name)
  const { hardState, snapshot, entries: storedEntries } = recover(state, member)
  const retained = storedEntries.slice(0, Math.max(0, storedEntries.length - entries))
  if (retained.length + entries !== storedEntries.length) return refuse('too-old', member.name)
  member.indexBeforeRollBack = Math.max(member.indexBeforeRollBack, snapshot.index + storedEntries.length)
  // Restore the hard state from when the last remaining entry was written: that entry's term, and no vote.
  const lastEntry = retained.at(-1) ?? snapshot
  const commit = Math.min(hardState.commit, lastEntry.index)
  setWal(member, {
    ...emptyWal(),
    hardState: entries === 0 ? hardState : { term: lastEntry.term, vote: NONE, commit },
    snapshot: member.wal.snapshot,
    entries: retained,
  })
  recordDiskChange(kernel, member, 'rolled-back', lastEntry.index)
  return null
}

export interface DiskImage {
  readonly data: DataDir | null
  readonly wal: Wal
}

export function imageOf({ data, wal }: Member): DiskImage {
  return { data, wal: { ...wal, entries: wal.entries.slice(), replaced: wal.replaced.slice() } }
}

/** Replaces the member's disk with an image. The process must be down. */
export function restoreDiskImage(kernel: Kernel, member: Member, { data, wal }: DiskImage): void {
  member.data = data
  setWal(member, { ...wal, entries: wal.entries.slice() })
  const lastIndex = wal.entries.at(-1)?.index ?? wal.snapshot?.index ?? 0
  recordDiskChange(kernel, member, 'rolled-back', lastIndex)
}

/**
 * `etcdutl snapshot restore` on this machine: a new cluster, new ids, the backup's keys. A member without data takes
 * the new folder as its own; any other keeps its folder until it is started on the new one.
 */
export function restore(
  state: EtcdState,
  kernel: Kernel,
  member: Member,
  flags: RestoreFlags,
  folder = member.folder,
): Refusal | null {
  const {
    backup,
    initialCluster,
    addresses = {},
    token = 'etcd-cluster',
    bumpRevision = 0,
    markCompacted = false,
  } = flags
  const isInUse = folder === member.folder && member.data !== null
  if (isInUse && !isDown(kernel, member)) return refuse('still-running', member.name)
  if (isInUse || member.otherFolders.has(folder)) return refuse('data-dir-not-empty', member.name)
  const savedBackup = state.backups[backup]
  if (!savedBackup) return refuse('unknown-backup', String(backup))
  if (bumpRevision > 0 !== markCompacted) return refuse('bump-and-mark', member.name)
  if (bumpRevision > 0 && !state.rules.bumpRevision) return refuse('no-bump', state.settings.version)
  const unknownName = initialCluster.find(name => !state.members.some(m => m.name === name))
  if (unknownName !== undefined) return refuse('unknown-member', unknownName)
  if (!initialCluster.includes(member.name)) return refuse('not-in-initial-cluster', member.name)
  const typed = initialCluster.map(name => typedUrlsAt(name, flags.peerUrls))
  const cluster = findOrCreateCluster(
    state,
    token,
    initialCluster.map((name, i) => ({
      machineId: machineIdOf(state, name),
      ...(Object.hasOwn(addresses, name) && !hasRealHost(state, typed[i], typed) && { address: addresses[name] }),
      ...typed[i],
    })),
    JSON.stringify([backup, bumpRevision]),
    () => ({
      store: applyRestoreOptions(savedBackup.data.store, { bumpRevision, markCompacted }),
      appliedRequests: savedBackup.data.appliedRequests,
      size: savedBackup.size,
    }),
  )
  const data = { ...initialDataDir(state, cluster, member.id), createdAt: kernel.now }
  // A backup is a copy of the file, free pages included.
  const backend = { applied: 0, size: savedBackup.size }
  if (member.data !== null) {
    member.otherFolders.set(folder, { data, wal: emptyWal(), backend, isJustRestored: true })
    return null
  }
  member.folder = folder
  member.data = data
  setWal(member, emptyWal())
  member.backend.size = backend.size
  recordDiskChange(kernel, member, 'restored', state.clusters[cluster].origin.index)
  return null
}

/**
 * --force-new-cluster: drops the entries that the disk does not know to be committed, and removes all other members.
 * Entries in the database file count as committed (bootstrap.go takes the larger of commit and consistent index).
 * Returns a `StartFailure` code where etcd panics: on a removed member and on a learner.
 */
function forceNewClusterOnDisk(state: EtcdState, kernel: Kernel, member: Member): number | null {
  const data = member.data as DataDir
  const { hardState, snapshot, entries } = recover(state, member)
  const committed = highestCommit(member, hardState.commit)
  const retained: Entry[] = entries.filter(e => e.index <= committed)
  let { membership } = snapshot.data as SnapshotData
  // Tracked separately because the member list can lose the flag: see `VersionRules.updateForgetsLearner`.
  let isRaftLearner = snapshot.confState.learners.includes(data.raftId)
  for (const entry of retained) {
    if (entry.type === EntryType.Normal) continue
    const change = entry.data as ConfChange
    const context = change.context as ChangeContext
    if (validateChange(state, { membership }, change, context) !== EndReason.None) continue
    if (change.nodeId === data.raftId && change.type !== ConfChangeType.UpdateNode)
      isRaftLearner = change.type === ConfChangeType.AddLearnerNode
    membership = updateMembership(membership, { kind: 'change', change, context })
  }
  if (membership.removed.includes(data.raftId)) return StartFailure.NotInCluster
  // etcd removes the other members without promoting this one (CreateConfigChangeEnts; etcd PR 13213).
  if (isRaftLearner) {
    stopVotersBeforePanic(state, kernel, member, membership)
    return StartFailure.NoVoterLeft
  }
  let last = snapshot.index + retained.length
  const appendConfChange = (type: ConfChangeType, nodeId: number, machineId: number) => {
    const context: ChangeContext = { request: -1, member: machineId, promote: false }
    retained.push({ index: ++last, term: hardState.term, type: EntryType.ConfChange, data: { type, nodeId, context } })
  }
  const ownEntry = membership.members.find(m => m.raftId === data.raftId)
  const others = membership.members.filter(m => m !== ownEntry)
  // A member missing from its own log adds itself first, because Raft needs a voter (CreateConfigChangeEnts).
  const formerEntriesOfMachine = others.filter(m => m.machineId === member.id)
  for (const { raftId, machineId } of formerEntriesOfMachine)
    appendConfChange(ConfChangeType.RemoveNode, raftId, machineId)
  if (!ownEntry) appendConfChange(ConfChangeType.AddNode, data.raftId, member.id)
  for (const other of others)
    if (!formerEntriesOfMachine.includes(other))
      appendConfChange(ConfChangeType.RemoveNode, other.raftId, other.machineId)
  setWal(member, {
    ...emptyWal(),
    hardState: { ...hardState, commit: last },
    snapshot: member.wal.snapshot,
    entries: retained,
  })
  member.data = { ...data, lineage: ++state.lineageCount }
  recordDiskChange(kernel, member, 'forced', last)
  return null
}

/**
 * A forced learner removes the voters one by one, and panics on the last. A voter that reconnects between its own
 * removal and the panic is told that it was removed, and exits (recorded on 3.4.23 and 3.5.30).
 */
function stopVotersBeforePanic(state: EtcdState, kernel: Kernel, learner: Member, { members }: Membership): void {
  const random = streamOf(kernel.random, `${learner.name}/forced`)
  const data = learner.data as DataDir
  const voters = members.filter(m => !m.learner && m.raftId !== data.raftId)
  if (voters.length < 2) return
  // etcd goes by member id, which is a hash, so any voter can be the last.
  voters.splice(randomInt(random, voters.length), 1)
  for (const { machineId, raftId } of voters) {
    const voter = state.members[machineId - 1]
    const dialsLearner =
      voter?.data?.raftId === raftId &&
      isSameCluster(state, voter.data, data) &&
      voter.membership.members.some(m => m.raftId === data.raftId) &&
      peerStatus(state, kernel, learner, voter) === ProcessStatus.Up
    if (dialsLearner && happens(random, RECONNECT_PROBABILITY))
      schedule(kernel, 2 * delayBetween(state, learner.id, voter.id), ScheduledKind.RemovalNotice, voter.id - 1, null)
  }
}

export function recordDiskChange(kernel: Kernel, member: Member, kind: DiskChange['kind'], lastIndex: number): void {
  member.diskChange = { kind, at: kernel.now }
  if (kind !== 'rolled-back') member.indexBeforeRollBack = 0
  recordEvent(kernel, Code.DataChanged, member.id, ENUM_NAMES.data.indexOf(kind), member.data?.cluster ?? 0, lastIndex)
}

export function setWal(member: Member, wal: Wal): void {
  member.wal = wal
  member.disk.records.length = 0
  member.disk.durable = 0
  member.snapshotIndex = 0
  member.backend.applied = 0
  member.backend.size = 0
  if (member.data === null) member.store = createStore()
}
