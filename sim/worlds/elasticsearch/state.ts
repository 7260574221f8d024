/**
 * State of the simulated Elasticsearch cluster, as plain data. A node persists its term, its last accepted cluster
 * state and its shard copies; a restart resets the rest. `ClusterState` is immutable, so nodes and messages share it.
 *
 * A node is referred to by its position in `ElasticState.nodes`. As in Elasticsearch, "leader" means the elected
 * master.
 */
import type { Network } from '../../kernel/network.ts'
import type { Stream } from '../../kernel/random.ts'
import type { ClientDescription, ElasticSettings, IndexDescription } from './description.ts'

export const NO_NODE = -1

export const Mode = { Candidate: 0, Leader: 1, Follower: 2 } as const
export type Mode = (typeof Mode)[keyof typeof Mode]

export const CopyStatus = { Unassigned: 0, Initializing: 1, Started: 2 } as const
export type CopyStatus = (typeof CopyStatus)[keyof typeof CopyStatus]

export interface Copy {
  readonly isPrimary: boolean
  /** `NO_NODE` while it is unassigned. */
  readonly node: number
  readonly status: CopyStatus
  /** Identifies this copy's data. 0 while unassigned. */
  readonly allocationId: number
  /** End of the allocation delay, µs, or 0 if there is none. */
  readonly delayedUntil: number
  /** Set on the target of a relocation: the allocation id of the copy it will replace. */
  readonly sourceAllocationId?: number
}

export interface Shard {
  readonly indexId: number
  readonly shardId: number
  /** Incremented for each new primary, so that writes from an older one are rejected. */
  readonly primaryTerm: number
  /** Allocation ids of the copies that hold every acknowledged operation. */
  readonly inSyncIds: readonly number[]
  readonly copies: readonly Copy[]
}

export interface ClusterState {
  readonly term: number
  readonly version: number
  readonly master: number
  readonly nodes: readonly number[]
  /** The nodes whose votes count: as last committed, and in this state. They differ during a reconfiguration. */
  readonly committedConfig: readonly number[]
  readonly votingConfig: readonly number[]
  readonly shards: readonly Shard[]
  readonly lastAllocationId: number
}

/** A vote for `to` in a term, and how recent the voter's state is. */
export interface Join {
  readonly from: number
  readonly to: number
  readonly term: number
  readonly acceptedTerm: number
  readonly acceptedVersion: number
}

export interface LocalCopy {
  readonly shardKey: number
  allocationId: number
  primaryTerm: number
  isPrimary: boolean
  /** False when the copy is closed and only its data remains on disk. */
  isOpen: boolean
  /** The copy has all its data and can serve reads, even before the master marks it as started. */
  isRecovered: boolean
  isStarted: boolean
  /** The documents, represented by the ids of their write requests. */
  docIds: number[]
}

/** Replaces the request id when a new primary sends all its documents to the other copies (a resync). */
export const RESYNC = -1

/** A write on the primary that is waiting for replicas, or a resync if `requestId` is `RESYNC`. */
export interface Replication {
  readonly id: number
  readonly requestId: number
  readonly shardKey: number
  readonly coordinator: number
  readonly startedAt: number
  unackedAllocationIds: number[]
}

export interface PendingRequest {
  readonly requestId: number
  /** Node the request was forwarded to, or `NO_NODE` while it waits for a master or a primary. */
  sentTo: number
  /** Nodes that a read has tried for its current shard, or the last that a write was sent to. */
  triedNodes: number[]
  /** A read's result for each shard so far: a number of documents, or null if no copy answered. */
  docCounts: (number | null)[]
}

export interface PeerCheck {
  readonly node: number
  seq: number
  failureCount: number
}

export interface Publication {
  readonly state: ClusterState
  /** Master-eligible nodes that have accepted it. */
  votes: number[]
  acceptedBy: number[]
  appliedBy: number[]
  /** Nodes that the master no longer waits for. */
  faultyNodes: number[]
  isCommitted: boolean
}

/** A change to the cluster state, queued on the master. `started` and `failed` are about a shard copy. */
export type Task =
  | { readonly kind: 'joined'; readonly node: number }
  | { readonly kind: 'left'; readonly node: number; readonly reason: number }
  | { readonly kind: 'started'; readonly shardKey: number; readonly allocationId: number }
  /** `isStale` means that the copy missed a write and must also leave the in-sync set. */
  | {
      readonly kind: 'failed'
      readonly shardKey: number
      readonly allocationId: number
      readonly isStale: boolean
      readonly reporter: number
    }
  | { readonly kind: 'create'; readonly indexId: number }
  | { readonly kind: 'elected' }
  | { readonly kind: 'reroute' }

export interface StoredCopy {
  readonly shardKey: number
  readonly allocationId: number
}

export interface NodeState {
  readonly index: number
  readonly name: string
  /** Random node id, as in Elasticsearch. Used to break ties. */
  readonly id: number
  readonly site: number
  readonly isMasterEligible: boolean
  readonly isVotingOnly: boolean
  readonly isDataNode: boolean
  readonly electionRandom: Stream
  /** `term`, `acceptedState` and `copies` are persisted. */
  term: number
  acceptedState: ClusterState
  copies: LocalCopy[]
  /** The machine has no power, so connections to it time out instead of being refused. */
  isPoweredOff: boolean
  /** When it last stopped, µs, or -1. */
  stoppedAt: number
  /** When it last applied a cluster state, µs, or -1. */
  appliedAt: number
  /** This field and the following ones are reset by a restart. */
  mode: Mode
  leader: number
  maxTermSeen: number
  /** Last committed state the node has applied, or null if none. */
  appliedState: ClusterState | null
  joins: Join[]
  lastJoin: Join | null
  hasWonElection: boolean
  /** Nodes that asked to join while this node was a candidate. */
  pendingJoiners: number[]
  peers: { node: number; lastSeenAt: number }[]
  /** Incremented when peer discovery stops or restarts, so that its earlier timers are ignored. */
  discoveryGeneration: number
  electionAttemptCount: number
  /** The wait before its next attempt, µs. */
  electionTimer: { readonly startedAt: number; readonly endsAt: number }
  /** The wait before its previous attempt. */
  previousElectionTimer: NodeState['electionTimer']
  /** Incremented when the election scheduler stops, so that its earlier timers are ignored. */
  schedulerGeneration: number
  isSchedulingElections: boolean
  preVote: { round: number; joins: Join[]; isFinished: boolean }
  /** A master checks each of its followers, a follower its master, and a candidate nobody. */
  checks: PeerCheck[]
  publication: Publication | null
  tasks: Task[]
  appliedVersionByNode: number[]
  /** On the master: the shard copies on each node's disk, or null until the node has reported them. */
  storedCopiesByNode: (readonly StoredCopy[] | null)[]
  /** Encoded (shard, reason) pairs already logged as staying unassigned. */
  loggedUnassigned: number[]
  isReconcileScheduled: boolean
  replications: Replication[]
  nextReplicationId: number
  /** Nodes on which TCP has given up, until a message comes from them. */
  unreachablePeers: number[]
  pendingRequests: PendingRequest[]
}

export const Outcome = { Waiting: 0, Ok: 1, Failed: 2, Unknown: 3 } as const
export type Outcome = (typeof Outcome)[keyof typeof Outcome]

export interface Request {
  readonly id: number
  readonly client: number
  readonly kind: 'index' | 'count'
  readonly indexId: number
  readonly sentAt: number
  node: number
  outcome: Outcome
  endReason: number
  answeredAt: number
  docCount: number
}

export interface Client {
  readonly index: number
  /** Address in the simulated network, where clients are numbered after the nodes. */
  readonly endpoint: number
  readonly description: ClientDescription
  readonly nodes: readonly number[]
  /** Its site has no node, and is lost. */
  isStopped: boolean
}

export interface ElasticState {
  readonly settings: ElasticSettings
  readonly network: Network
  readonly indices: readonly Required<IndexDescription>[]
  readonly nodes: NodeState[]
  readonly clients: Client[]
  readonly requests: Request[]
}

/** Immutable properties that snapshots of the simulation share instead of copying (see `World.immutableProperties`). */
export const SHARED_PROPERTIES: readonly string[] = [
  'body',
  'acceptedState',
  'appliedState',
  'description',
  'settings',
  'indices',
]

export const isRelocationTarget = (copy: Copy) => copy.sourceAllocationId !== undefined

export const relocationTargetOf = ({ copies }: Shard, source: Copy) =>
  copies.find(c => c.sourceAllocationId === source.allocationId)

const SHARD_KEYS_PER_INDEX = 16

/** Packs an index and a shard number into one integer, which identifies the shard across indices. */
export const toShardKey = (indexId: number, shardId: number) => indexId * SHARD_KEYS_PER_INDEX + shardId

export const fromShardKey = (shardKey: number) => ({
  indexId: Math.floor(shardKey / SHARD_KEYS_PER_INDEX),
  shardId: shardKey % SHARD_KEYS_PER_INDEX,
})
