/**
 * Tracks what changed on each etcd member and which entries are committed, so that the invariants share one scan per
 * simulated event and examine only the changes.
 *
 * A lineage is the log history that a bootstrap, restore or --force-new-cluster starts. A replica is a raft id within a
 * lineage, on one data directory. Raft's fault model assumes that disks keep synced data; wiping a disk counts as a
 * permanent crash. A lineage leaves the model (`inFaultModel`), and is no longer checked across members, when a replica
 * returns without its persisted state (rolled back, or restarted on an empty disk) or when it follows another lineage's
 * leader.
 */
import { ANYONE, handledCount, NOBODY } from '../../../kernel/queue.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { lastIndex, type Entry, type RaftNode } from '../../../raft/index.ts'
import type { EtcdState, Member } from '../state.ts'
import type { Wal } from '../member/wal.ts'
import {
  ALL_CHANGES_MASK,
  ChangeKind,
  CHANGE_KIND_COUNT,
  type CommittedEntry,
  type Lineage,
  type ObservedMember,
  type Observer,
  type Replica,
} from './observer-state.ts'
import type { DataDir } from '../member/types.ts'

let cachedObserver: Observer | null = null

/**
 * The shared observer of a state. Only the latest is cached, so callers must keep theirs: a WeakMap would keep finished
 * runs alive until the next major garbage collection.
 */
export function observerOf(state: EtcdState): Observer {
  return cachedObserver !== null && cachedObserver.state === state
    ? cachedObserver
    : (cachedObserver = createObserver(state))
}

/**
 * Updates the observer. Different rules share one scan per event; a second call by the same caller scans again.
 *
 * @param previousScan the scan count at the caller's previous call
 */
export function updateObserver(
  observer: Observer,
  { queue, trace, activeProcess }: Kernel,
  previousScan: number,
): void {
  const { observedMembers, state } = observer
  // A console may have added machines.
  for (let i = observedMembers.length; i < state.members.length; i++)
    observedMembers.push(createObservedMember(state.members[i], i))
  const handledEventCount = handledCount(queue)
  // Another caller has already scanned, and nothing has happened since.
  if (
    observer.scanCount !== previousScan &&
    observer.handledEventCount === handledEventCount &&
    observer.traceRowCount === trace.count &&
    observer.scanCount > 0
  )
    return
  // A single event changes only the member at index `activeProcess` (`NOBODY`: none, `ANYONE`: unknown). An action or
  // several events can change any member.
  const isSingleProcessEvent =
    observer.handledEventCount === handledEventCount - 1 && activeProcess !== ANYONE && observer.scanCount > 0
  observer.handledEventCount = handledEventCount
  observer.traceRowCount = trace.count
  observer.scanCount++
  if (!isSingleProcessEvent) scan(observer, 0, observer.observedMembers.length)
  else if (activeProcess !== NOBODY) scan(observer, activeProcess, activeProcess + 1)
}

export function observeNow(state: EtcdState, kernel: Kernel): Observer {
  const observer = observerOf(state)
  updateObserver(observer, kernel, 0)
  scan(observer, 0, observer.observedMembers.length)
  return observer
}

function createObserver(state: EtcdState): Observer {
  return {
    state,
    observedMembers: state.members.map(createObservedMember),
    lineages: new Map(),
    replicaCount: 0,
    version: 0,
    lastChangeMask: 0,
    lastScannedMember: null,
    scanCount: 0,
    handledEventCount: -1,
    traceRowCount: -1,
  }
}

function createObservedMember(member: Member, index: number): ObservedMember {
  return {
    index,
    member,
    replica: null,
    node: null,
    term: 0,
    vote: 0,
    role: -1,
    logRevision: -1,
    logOffset: 0,
    committed: 0,
    applied: -1,
    conf: null,
    data: null,
    wal: member.wal,
    walRevision: -1,
    changeVersions: new Array<number>(CHANGE_KIND_COUNT).fill(0),
  }
}

function scan(observer: Observer, from: number, to: number): void {
  const { observedMembers } = observer
  const { members } = observer.state
  const version = observer.version + 1
  let changeMask = 0
  for (let i = from; i < to; i++) changeMask |= scanMember(observer, observedMembers[i], members[i], version)
  if (changeMask === 0) return
  observer.version = version
  observer.lastChangeMask = changeMask
  observer.lastScannedMember = to - from === 1 ? observedMembers[from] : null
}

/** Updates one member and returns the bit mask of the kinds that changed. */
function scanMember(observer: Observer, observed: ObservedMember, member: Member, version: number): number {
  const identityChanges =
    member.data !== observed.data || member.wal !== observed.wal ? updateReplica(observer, observed, member) : 0
  const changeMask = identityChanges | scanDisk(observed, member.wal) | scanProcess(observer, observed, member)
  for (let kind = 0; changeMask >> kind !== 0; kind++)
    if (((changeMask >> kind) & 1) !== 0) observed.changeVersions[kind] = version
  return changeMask
}

function scanDisk(observed: ObservedMember, wal: Wal): number {
  if (wal.revision === observed.walRevision) return 0
  observed.walRevision = wal.revision
  if (observed.replica !== null && !isEmptyWal(wal)) observed.replica.hasPersisted = true
  return 1 << ChangeKind.Disk
}

function scanProcess(observer: Observer, observed: ObservedMember, member: Member): number {
  const { node } = member
  if (node !== observed.node) return scanStartOrExit(observer, observed, member)
  return node === null ? 0 : scanRaftNode(observer, observed, member, node)
}

/** A start changes every kind; an exit changes only the role. */
function scanStartOrExit(observer: Observer, observed: ObservedMember, member: Member): number {
  const { node } = member
  observed.node = node
  observed.role = -1
  if (node === null) return 1 << ChangeKind.Role
  // Reset, because the same commit index can be new to the lineage after a restore or a forced start.
  observed.committed = -1
  scanRaftNode(observer, observed, member, node)
  return ALL_CHANGES_MASK
}

function scanRaftNode(observer: Observer, observed: ObservedMember, member: Member, node: RaftNode): number {
  const { log } = node
  let changeMask = 0
  if (node.role !== observed.role || node.term !== observed.term || node.vote !== observed.vote) {
    observed.role = node.role
    observed.term = node.term
    observed.vote = node.vote
    changeMask |= 1 << ChangeKind.Role
  }
  if (log.revision !== observed.logRevision) {
    observed.logRevision = log.revision
    changeMask |= 1 << ChangeKind.Log
  }
  if (log.committed !== observed.committed) {
    observed.committed = log.committed
    changeMask |= 1 << ChangeKind.Commit
    if (observed.replica !== null && recordCommitted(observer, observed.replica, node))
      changeMask |= 1 << ChangeKind.Lineage
  }
  if (member.applied !== observed.applied) {
    observed.applied = member.applied
    changeMask |= 1 << ChangeKind.Applied
  }
  if (node.conf !== observed.conf) {
    observed.conf = node.conf
    changeMask |= 1 << ChangeKind.Configuration
  }
  if (log.offset !== observed.logOffset) {
    observed.logOffset = log.offset
    if (observed.replica !== null) pruneCommittedEntries(observed.replica.lineage, observer.state)
  }
  return changeMask
}

function updateReplica(observer: Observer, observed: ObservedMember, member: Member): number {
  const { data, wal } = member
  const previousReplica = observed.replica
  observed.data = data
  if (
    data === null ||
    previousReplica === null ||
    data.lineage !== previousReplica.lineage.id ||
    data.raftId !== previousReplica.raftId
  ) {
    if (previousReplica !== null) previousReplica.host = null
    observed.replica = data === null ? null : findOrCreateReplica(observer, observed, data)
  } else if (wal !== observed.wal && previousReplica.hasPersisted) {
    // The same replica with another WAL: its disk was rolled back or recreated.
    previousReplica.lineage.inFaultModel = false
  }
  observed.wal = wal
  observed.walRevision = -1
  return ALL_CHANGES_MASK
}

function findOrCreateReplica(
  observer: Observer,
  observed: ObservedMember,
  { lineage: id, raftId, cluster }: DataDir,
): Replica {
  const { lineages, state } = observer
  let lineage = lineages.get(id)
  if (lineage === undefined) {
    lineage = {
      id,
      clusterKey: state.clusters[cluster].key,
      inFaultModel: true,
      replicas: new Map(),
      baseIndex: state.clusters[cluster].origin.index,
      committedEntries: [],
      commitTerms: [],
      lastCommitter: null,
    }
    lineages.set(id, lineage)
  }
  const existingReplica = lineage.replicas.get(raftId)
  if (existingReplica === undefined) {
    const replica: Replica = {
      index: observer.replicaCount++,
      lineage,
      raftId,
      name: observed.member.name,
      host: observed,
      hasPersisted: false,
    }
    lineage.replicas.set(raftId, replica)
    if (isEmptyWal(observed.member.wal) && wasUsedBefore(lineages, lineage, raftId)) lineage.inFaultModel = false
    return replica
  }
  // A known replica is back with an empty disk.
  if (existingReplica.hasPersisted) lineage.inFaultModel = false
  existingReplica.host = observed
  existingReplica.name = observed.member.name
  return existingReplica
}

const isEmptyWal = ({ hardState, snapshot, entries }: Wal) =>
  hardState === null && snapshot === null && entries.length === 0

/** Whether the id was used in another lineage of this cluster; --force-new-cluster preserves ids. */
function wasUsedBefore(lineages: ReadonlyMap<number, Lineage>, lineage: Lineage, raftId: number): boolean {
  for (const other of lineages.values())
    if (other !== lineage && other.clusterKey === lineage.clusterKey && other.replicas.has(raftId)) return true
  return false
}

export function commitIndexOf({ baseIndex, committedEntries }: Lineage): number {
  return baseIndex + committedEntries.length
}

/** Entry committed at an index; null where it is not known, or no longer. */
export function committedEntryAt({ baseIndex, committedEntries }: Lineage, index: number): CommittedEntry | null {
  return index > baseIndex ? (committedEntries[index - baseIndex - 1] ?? null) : null
}

/** Records newly committed entries; returns whether the lineage's commit index advanced. */
function recordCommitted(observer: Observer, replica: Replica, { log, term, lead: leaderId }: RaftNode): boolean {
  const { lineage } = replica
  const previousCommitIndex = commitIndexOf(lineage)
  // Do not trust the commit index of a log that may be corrupt.
  const commitIndex = Math.min(log.committed, lastIndex(log))
  if (commitIndex <= previousCommitIndex) return false
  excludeMixedLineages(observer, lineage, leaderId)
  for (let i = previousCommitIndex + 1; i <= commitIndex; i++) {
    lineage.committedEntries.push(
      // `offset` is the last compacted entry, of which only the term remains. Earlier ones are unknown (null).
      i === log.offset ? { index: i, term: log.offsetTerm } : (log.entries[i - log.offset - 1] ?? null),
    )
    lineage.commitTerms.push(term)
  }
  lineage.lastCommitter = replica
  return true
}

/**
 * --force-new-cluster keeps the member and cluster ids, so old and new members can follow each other's leader. Both
 * lineages then leave the fault model.
 */
function excludeMixedLineages(
  { lineages, state: { machineIds, members, clusters } }: Observer,
  lineage: Lineage,
  leaderId: number,
): void {
  const data = members[machineIds[leaderId] - 1]?.data
  if (
    !data ||
    data.raftId !== leaderId ||
    clusters[data.cluster].key !== lineage.clusterKey ||
    data.lineage === lineage.id
  )
    return
  lineage.inFaultModel = false
  const other = lineages.get(data.lineage)
  if (other !== undefined) other.inFaultModel = false
}

/** The index just before a disk's entries: that of its last snapshot, or of the cluster's initial one. */
export function diskBaseIndex({ clusters }: EtcdState, { data, wal }: ObservedMember): number {
  return wal.snapshot?.index ?? (data === null ? 0 : clusters[data.cluster].origin.index)
}

/** Minimum number of entries to prune, to amortize the cost of `splice`. */
const MIN_ENTRIES_TO_PRUNE = 512

function pruneCommittedEntries(lineage: Lineage, state: EtcdState): void {
  let lowestRetainedIndex = Infinity
  for (const { host } of lineage.replicas.values()) {
    if (host === null) continue
    lowestRetainedIndex = Math.min(
      lowestRetainedIndex,
      diskBaseIndex(state, host),
      host.node === null ? Infinity : host.node.log.offset,
    )
  }
  const prunableCount = Math.min(lowestRetainedIndex, commitIndexOf(lineage)) - lineage.baseIndex
  if (prunableCount < MIN_ENTRIES_TO_PRUNE || prunableCount < lineage.committedEntries.length / 2) return
  lineage.committedEntries.splice(0, prunableCount)
  lineage.commitTerms.splice(0, prunableCount)
  lineage.baseIndex += prunableCount
}

export function isSameEntry(a: Entry, b: Entry): boolean {
  return a === b || (a.index === b.index && a.term === b.term && a.type === b.type && a.data === b.data)
}
