/**
 * The state of the etcd world, as plain data: members (Raft node, disk, store), clients and requests. Several clusters
 * can exist on the same machines.
 *
 * `Member.id` is a machine id: it is fixed for the run, and `id - 1` indexes the process and the network endpoint. Raft
 * knows a member by `data.raftId`, which equals the machine id until the member is added again.
 */
import type { Micros } from '../../kernel/time.ts'
import type { Network } from '../../kernel/network.ts'
import type { Disk } from '../../kernel/disk.ts'
import type { Stream } from '../../kernel/random.ts'
import type { RaftNode, Ready } from '../../raft/index.ts'
import type { Backup, Call, Reply } from './clients/calls.ts'
import type { ClientDescription, EtcdSettings } from './description.ts'
import type { EndReason } from './end-reasons.ts'
import type { ToolOperation } from './operator/operation.ts'
import type { Result } from './operator/result.ts'
import type { KeyRange, StoreRequest, WatchEvent } from './clients/request.ts'
import type { StoreSnapshot } from './store/snapshot.ts'
import type { Store } from './store/store.ts'
import type { VersionRules } from './versions.ts'
import type { AppliedRequests } from './member/applied-requests.ts'
import type { Wal, WalRecord } from './member/wal.ts'
import type { Cluster, DataDir, Folder, MemberEntry, Backend, PendingJoin, MessageAction } from './member/types.ts'
import type { Availability, CachedRange } from './clients/types.ts'

/** `sentAt` of a message buffered at a paused member: it has arrived, so a later link cut cannot drop it. */
export const ARRIVED = Infinity

/** Payload of a normal entry; null data is the empty entry that opens a term. */
export interface Command {
  /** Id of the client request, or -1 for a member's internal proposal. */
  readonly request: number
  readonly body: StoreRequest | Publish | Alarm
  /** Bytes, as raft's limits count them. */
  readonly size: number
}

/** A member publishes its name when it first runs; only then does the cluster count it as started. */
export interface Publish {
  readonly kind: 'publish'
  readonly raftId: number
}
/** `raftId` is the member that is out of space. With 0, the entry lists all alarms if `active`, else disarms them. */
export interface Alarm {
  readonly kind: 'alarm'
  readonly raftId: number
  readonly active: boolean
}

export interface ChangeContext extends Pick<MemberEntry, 'address' | 'movedAt' | 'peerUrls'> {
  readonly request: number
  /** Machine id. */
  readonly member: number
  readonly promote: boolean
  /** See `VersionRules.updateForgetsLearner`. */
  readonly forgetsLearner?: boolean
}

export interface Membership {
  readonly members: readonly MemberEntry[]
  /** Raft ids of removed members, which are never reused. */
  readonly removed: readonly number[]
  /** Members whose store is over its quota. */
  readonly noSpace: readonly number[]
}

export interface SnapshotData {
  readonly store: StoreSnapshot
  readonly appliedRequests: AppliedRequests | null
  readonly membership: Membership
  readonly size: number
}

export interface PendingRequest {
  readonly request: number
  readonly since: number
  /** Not proposed yet. */
  awaitsLeader: boolean
}

/** Linearizable reads that share one ReadIndex request (read.go). */
interface ReadBatch {
  readonly context: number
  readonly since: number
  requests: number[]
  /** Index to wait for, once the leader has confirmed it; -1 before. */
  index: number
}

export interface Watch {
  readonly watcher: number
  readonly stream: number
  readonly range: KeyRange
  nextRevision: number
  readonly requireLeader: boolean
}

export const ExitCause = { None: 0, Stopped: 1, SiteLost: 2, Panicked: 3, Removed: 4 } as const
export type ExitCause = (typeof ExitCause)[keyof typeof ExitCause]

export interface Member {
  /** Machine id, from 1. */
  readonly id: number
  readonly name: string
  readonly disk: Disk<WalRecord>
  wal: Wal
  readonly electionRandom: Stream
  readonly tickPhaseRandom: Stream
  readonly resumeOrderRandom: Stream
  /** Clock drift in parts per million: 100,000 is 10 % fast. */
  readonly drift: number
  /** The identity stored in its data directory; null while that is empty. */
  data: DataDir | null
  /** The path of its data directory. */
  folder: string
  /** The machine's other data directories, by path. None is empty. */
  readonly otherFolders: Map<string, Folder>
  /** Set while a paused peer holds up its first start. */
  pendingJoin: PendingJoin | null
  /** The last --listen-peer-urls that it was given. */
  listenUrls?: string
  /** It was started on another client port than 2379, where only a console looks for it. */
  hasOtherClientPort?: boolean
  /** Null while the process is down. */
  node: RaftNode | null
  /** Ticks fall at `tickPhase` plus a multiple of the heartbeat interval, µs. */
  tickPhase: number
  /** When it last started, µs. */
  startedAt: number
  /** The last manual change to its data directory. Cleared when the process exits. */
  diskChange: DiskChange | null
  /** The end of its log before its disk was rolled back; 0 if it was not, or if its data has been replaced since. */
  indexBeforeRollBack: number
  /** Its last panic: the commit index that the leader sent, and the end of its own log. */
  panic: { readonly at: Micros; readonly commit: number; readonly lastIndex: number } | null
  exit: ExitCause
  /** When it was paused last; -1 while it runs. */
  pausedAt: number
  /** When its peer connections were opened: at start, or after a long pause. */
  connectedAt: number
  /** The `Ready` being persisted; no other is taken meanwhile. */
  readyInProgress: Ready | null
  /** The sync in progress outlasts a tick. etcd ticks and saves in one loop, so Raft's timers wait for it. */
  isStalled: boolean
  /** True once it has joined its cluster (embed/serve.go ReadyNotify). */
  acceptsClients: boolean
  earlyRequests: number[]
  pendingRequests: PendingRequest[]
  timeoutScheduled: boolean
  readBatch: ReadBatch | null
  waitingReads: number[]
  /** Number of the last read batch, which identifies its ReadIndex request. */
  readContext: number
  /** Raft id of the last known leader. `electedAt`: when this member last became leader. */
  lead: number
  electedAt: number
  leaderlessTicks: number
  /** Last index applied to the store, and its term. */
  applied: number
  appliedTerm: number
  snapshotIndex: number
  readonly backend: Backend
  store: Store
  appliedRequests: AppliedRequests | null
  membership: Membership
  watches: Watch[]
  /** The leadership transfer in progress: request (-1 on shutdown), target raft id and start time. */
  transfer: { readonly request: number; readonly to: number; readonly since: number } | null
}

export const Outcome = { Waiting: 0, Ok: 1, Failed: 2, Unknown: 3 } as const
export type Outcome = (typeof Outcome)[keyof typeof Outcome]

export interface Request {
  readonly id: number
  readonly client: number
  readonly call: Call
  readonly sentAt: number
  /** Machine id of the member contacted; 0 while none is reachable. */
  member: number
  /** Times it was sent. */
  attempts: number
  outcome: Outcome
  endReason: EndReason
  answeredAt: number
  /** Log index, once some member has applied it; 0 before. */
  index: number
  reply: Reply | null
  /** The request has ended and this object is immutable; later updates replace it. */
  final: boolean
}

export const NO_MEMBER = 0

/** The client side of a watch, which survives reconnections. */
export interface Watcher {
  readonly id: number
  readonly client: number
  readonly request: number
  readonly range: KeyRange
  readonly requireLeader: boolean
  /** Machine id of the serving member; `NO_MEMBER` while reconnecting. */
  member: number
  /** Number of the current stream; incremented whenever a stream is opened or abandoned. */
  stream: number
  nextRevision: number
  /** Its last events, newest last; all of them are in the trace by revision. */
  received: WatchBatch[]
  cancelReason: EndReason
}

export interface WatchBatch {
  readonly watcher: number
  readonly stream: number
  readonly member: number
  readonly revision: number
  readonly events: readonly WatchEvent[]
  /** Ends the watch for this reason; 0 for events. */
  readonly cancelReason: EndReason
  /** The compacted revision, when compaction cancelled the watch. */
  readonly compacted: number
  readonly at: number
  readonly sentAt: number
}

export interface Client {
  readonly index: number
  /** Its own index in the network, after those of the members. */
  endpoint: number
  description: ClientDescription
  readonly retryRandom: Stream
  /** Machine ids of its endpoints, in order of preference. */
  machineIds: readonly number[]
  /** Pending requests that use the client's default deadline, oldest first. */
  pendingRequestIds: number[]
  timeoutScheduled: boolean
  backgroundWriteCount: number
  stopped: boolean
  /** When it was last stopped, µs. */
  stoppedAt: number
  restarted: boolean
  cachedRanges: readonly CachedRange[]
}

export interface CommandRequest {
  readonly request: number
  readonly endpoint: string
  /** Candidate endpoints, in order of preference; 0 for an unknown host. */
  readonly machineIds: readonly number[]
  /** µs; null for no timeout. */
  readonly timeout: number | null
  /** Null while it waits. */
  readonly result: Result | null
}

/** A console command. `next` holds the pasted lines queued after it. Immutable: updates replace it. */
export interface OperatorCommand {
  readonly id: number
  readonly client: number
  readonly at: number
  readonly line: string
  readonly next: readonly { readonly no: number; readonly text: string }[]
  /** Null for a line that runs no tool: `sleep`, `export` or a usage error. */
  readonly operation: ToolOperation | null
  /** raft id of the member that it names; 0: none. */
  readonly target: number
  /** Results so far; cleared when the command ends. */
  readonly results: readonly Result[]
  /** Concurrent requests, moved to `results` when all have ended. */
  readonly inFlight: readonly CommandRequest[]
  /** The tail of the output so far. */
  readonly out: readonly string[]
  readonly err: readonly string[]
  /** -1 while it runs. */
  readonly exit: number
  readonly endedAt: number
  /** See `CommandOutput`. */
  readonly filledFolder?: true
  /** For `lease keep-alive`: when the client considers the lease expired, µs. */
  readonly leaseUntil: number
}

export interface EtcdState {
  readonly settings: EtcdSettings
  readonly drawLogs: boolean
  readonly rules: VersionRules
  readonly network: Network
  readonly members: Member[]
  readonly clients: Client[]
  readonly requests: Request[]
  readonly clusters: Cluster[]
  /** --initial-cluster-token by machine id. */
  tokens: readonly string[]
  /** Machine id by raft id; index 0 is unused. Initial raft ids equal the machine ids. */
  readonly machineIds: number[]
  /** By machine id: whether that number has already been used as a raft id. */
  readonly usedRaftIds: boolean[]
  /** By raft id: when the member last published its client URLs, µs. */
  readonly publishedAt: Map<number, number>
  readonly watchers: Watcher[]
  readonly backups: (Backup & { readonly data: SnapshotData })[]
  /** Names of the sites that an operator has switched off for good. */
  fencedSites: readonly string[]
  readonly commands: OperatorCommand[]
  /** Ids of running commands, at most one per client. */
  runningCommandIds: number[]
  /** Backups by the file they were saved to. */
  readonly files: Map<string, number>
  /** Message faults waiting for a matching message, and the first queue sequence number not yet searched. */
  waitingFaults: { readonly actions: readonly MessageAction[]; readonly nextSeqToSearch: number }
  /** Raft messages delivered to members since the run began. */
  deliveredMessageCount: number
  /** Number of lineages created: see `Cluster.lineage`. */
  lineageCount: number
  readonly availability: Availability
  /**
   * Set when availability is updated, and when a member changes leader, becomes ready or applies entries. A world that
   * embeds etcd resets it, to skip the other events, which are nearly all ticks and heartbeats.
   */
  hasChanged: boolean
}

export interface DiskChange {
  readonly kind: 'wiped' | 'rolled-back' | 'restored' | 'forced'
  readonly at: Micros
}

/** A member's machine id; 0 for an unknown name. */
export const machineIdOf = ({ members }: EtcdState, name: string) => members.findIndex(m => m.name === name) + 1
