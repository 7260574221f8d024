/**
 * Bookkeeping for the Raft invariants, which run after every simulated event. `invariant-observer.ts` compares each
 * etcd member with its last known values, so that invariants examine only what changed.
 *
 * A lineage is one Raft log history: each bootstrap, restore or --force-new-cluster starts a new one. A replica is one
 * raft id of a lineage, on one data directory.
 */
import type { ConfState, Entry, RaftNode, Role } from '../../../raft/index.ts'
import type { EtcdState, Member } from '../state.ts'
import type { Wal } from '../member/wal.ts'
import type { DataDir } from '../member/types.ts'

export const ChangeKind = {
  /** Term, vote or role; also set on start and exit. */
  Role: 0,
  Log: 1,
  Commit: 2,
  /** The durable WAL. */
  Disk: 3,
  /** The applied index, and therefore the store. */
  Applied: 4,
  /** This member advanced its lineage's commit index. */
  Lineage: 5,
  Configuration: 6,
} as const
export type ChangeKind = (typeof ChangeKind)[keyof typeof ChangeKind]
export const CHANGE_KIND_COUNT = 7
export const ALL_CHANGES_MASK = (1 << CHANGE_KIND_COUNT) - 1

export interface Replica {
  /** Unique within the run; indexes the rules' per-replica state. */
  readonly index: number
  readonly lineage: Lineage
  readonly raftId: number
  name: string
  /** The member whose disk holds it; null once that disk was wiped or replaced. */
  host: ObservedMember | null
  /** Its disk has held a term, a vote, an entry or a snapshot. */
  hasPersisted: boolean
}

/** A lineage and its committed entries. The first entry seen committed at an index is the reference. */
export interface Lineage {
  readonly id: number
  /** Identifies the etcd cluster, which --force-new-cluster preserves. */
  readonly clusterKey: string
  /** Whether Raft's assumptions still hold. False once synced data was lost or lineages were mixed. */
  inFaultModel: boolean
  readonly replicas: Map<number, Replica>
  /** The index just before the first retained entry. */
  baseIndex: number
  /**
   * Indexed by `index - baseIndex - 1`. Null if the entry was compacted before it was observed (never the last one).
   * `commitTerms` holds the term in which each was committed.
   */
  readonly committedEntries: (CommittedEntry | null)[]
  readonly commitTerms: number[]
  /** The replica that first committed the last entry; null if nothing is committed. */
  lastCommitter: Replica | null
}

export type CommittedEntry = Pick<Entry, 'index' | 'term'>

export interface ObservedMember {
  /** Position in `Observer.observedMembers`; indexes the rules' per-member state. */
  readonly index: number
  readonly member: Member
  replica: Replica | null
  node: RaftNode | null
  term: number
  vote: number
  role: Role | -1
  /** Counts the changes to the in-memory log, as `walRevision` does for the disk. */
  logRevision: number
  logOffset: number
  committed: number
  applied: number
  conf: ConfState | null
  data: DataDir | null
  wal: Wal
  walRevision: number
  /** By kind: the value of `Observer.version` at its last change. */
  readonly changeVersions: number[]
}

export interface Observer {
  readonly state: EtcdState
  readonly observedMembers: ObservedMember[]
  readonly lineages: Map<number, Lineage>
  replicaCount: number
  /** Number of scans that found a change. */
  version: number
  /** Bit mask of the kinds changed in the last such scan; `lastScannedMember` is null if it covered several. */
  lastChangeMask: number
  lastScannedMember: ObservedMember | null
  /** Total number of scans. `handledEventCount` and `traceRowCount` give the run's position at the last one. */
  scanCount: number
  handledEventCount: number
  traceRowCount: number
}
