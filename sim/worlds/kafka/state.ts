/**
 * State of the Kafka world, as plain data: controllers, brokers, replicas, clients and messages.
 *
 * A machine's process index is also its network endpoint. Controllers come first, then brokers, then client endpoints.
 * Its Raft id is its process index + 1. An incarnation numbers the starts of a broker's process (Kafka's broker epoch).
 * Times and durations are in µs.
 */
import type { Network } from '../../kernel/network.ts'
import type { Stream } from '../../kernel/random.ts'
import type { Entry, HardState, Message as RaftMessage, RaftNode, Snapshot } from '../../raft/index.ts'
import type { KafkaSettings } from './description.ts'
import type { Image } from './image.ts'
import type { Divergence, LogRecord } from './log.ts'
import { enumOf } from '../../kernel/enum.ts'

/** An RPC in flight between two network endpoints. */
export interface Envelope {
  readonly from: number
  readonly to: number
  readonly body: Rpc
  /** µs, or `ARRIVED` once it is buffered for a paused process and safe from link cuts. */
  readonly sentAt: number
}

export const ARRIVED = Infinity

export type Rpc =
  | { readonly kind: 'raft'; readonly message: RaftMessage }
  /** BrokerHeartbeat. Also serves as BrokerRegistration for a new incarnation. */
  | { readonly kind: 'heartbeat'; readonly incarnation: number; readonly appliedIndex: number }
  | AlterPartition
  | AlterRefusal
  | FetchRequest
  | FetchResponse
  | ({ readonly kind: 'produce' } & Attempt)
  | ProduceResponse
  /** The connection was refused or reset. */
  | { readonly kind: 'broken'; readonly failedRpc: Rpc }

export interface AlterPartition {
  readonly kind: 'alter-partition'
  readonly partition: number
  readonly leaderEpoch: number
  readonly partitionEpoch: number
  readonly isr: readonly { readonly broker: number; readonly incarnation: number }[]
}

export interface AlterRefusal {
  readonly kind: 'alter-refused'
  readonly partition: number
  readonly partitionEpoch: number
  readonly error: ErrorCode
}

export interface ProduceResponse extends Attempt {
  readonly kind: 'produced'
  readonly error: ErrorCode
}

export interface FetchRequest {
  readonly kind: 'fetch'
  readonly partition: number
  readonly leaderEpoch: number
  readonly offset: number
  /** Epoch of the record before `offset`, or -1. Lets the leader detect divergence (KIP-595, KIP-320). */
  readonly lastEpoch: number
  /** Incarnation of the follower's process, or -1 for a consumer. */
  readonly incarnation: number
  /** Used to ignore responses to earlier fetches. */
  readonly correlationId: number
}

export interface FetchResponse {
  readonly kind: 'fetched'
  readonly partition: number
  readonly leaderEpoch: number
  readonly correlationId: number
  readonly error: ErrorCode
  readonly records: readonly LogRecord[]
  readonly highWatermark: number
  /** Set when the fetcher's log diverges from the leader's. */
  readonly divergence: Divergence | null
}

const ERRORS = {
  None: 'NONE',
  NotEnoughReplicas: 'NOT_ENOUGH_REPLICAS',
  NotEnoughReplicasAfterAppend: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  NotLeaderOrFollower: 'NOT_LEADER_OR_FOLLOWER',
  RequestTimedOut: 'REQUEST_TIMED_OUT',
  NetworkException: 'NETWORK_EXCEPTION',
  LeaderNotAvailable: 'LEADER_NOT_AVAILABLE',
  FencedLeaderEpoch: 'FENCED_LEADER_EPOCH',
  UnknownLeaderEpoch: 'UNKNOWN_LEADER_EPOCH',
  OffsetOutOfRange: 'OFFSET_OUT_OF_RANGE',
  OffsetNotAvailable: 'OFFSET_NOT_AVAILABLE',
  NotController: 'NOT_CONTROLLER',
  InvalidUpdateVersion: 'INVALID_UPDATE_VERSION',
  IneligibleReplica: 'INELIGIBLE_REPLICA',
  DuplicateBrokerRegistration: 'DUPLICATE_BROKER_REGISTRATION',
  DeliveryTimeout: 'TIMEOUT_EXCEPTION',
} as const
export const ErrorCode = enumOf(ERRORS)
export type ErrorCode = number
/** Kafka's error names, indexed by `ErrorCode`. */
export const ERROR_NAMES = Object.values(ERRORS)

export interface MetadataNode {
  readonly electionRandom: Stream
  readonly tickOffsetRandom: Stream
  /** Null while the process is down. */
  node: RaftNode | null
  /** `hardState` and `entries` are persisted. */
  hardState: HardState
  entries: Entry[]
  /** Time of the first Raft tick since the last start, µs. */
  firstTickAt: number
  /** Metadata after applying the log up to `appliedIndex`. */
  image: Image
  appliedIndex: number
}

export interface Machine {
  /** Process and endpoint. */
  readonly index: number
  readonly name: string
  readonly cluster: number
  readonly metadata: MetadataNode
  /** The machine has lost its disks and cannot restart. */
  isDestroyed: boolean
  /** False after the loss of its site or a power cut. It then drops packets instead of refusing connections. */
  hasPower: boolean
  /** Time of the last stop, µs, or -1. */
  stoppedAt: number
}

export interface ActiveControllerState {
  /** The metadata image including proposed records that are not committed yet. */
  draft: Image
  /** Time of each broker's last heartbeat, by process index. */
  lastHeartbeats: number[]
  /** Start of the current interval of each periodic election, µs. */
  electionIntervalStarts: number[]
}

export interface Controller extends Machine {
  active: ActiveControllerState | null
}

export interface Broker extends Machine {
  readonly rack: string
  isrCheckedAt: number
  readonly replicas: Replica[]
}

export interface Replica {
  readonly partition: number
  records: LogRecord[]
  highWatermark: number
  /** Latest leader epoch known to this replica, or -1. */
  leaderEpoch: number
  /** A power cut or a fire has erased some of its records. */
  hasLostRecords: boolean
  /** The messages that its log held when its disk was destroyed. Only the view reads them. */
  destroyedMessageIds: readonly number[]
  leaderState: LeaderState | null
  fetcherState: FetcherState | null
}

export interface LeaderState {
  /** Log end offset when this leader epoch began. */
  readonly epochStartOffset: number
  readonly followers: FollowerState[]
  /** ISR change requested from the controller and not committed yet. */
  pendingIsrChange: { readonly isr: readonly number[]; readonly partitionEpoch: number } | null
  delayedProduces: (Attempt & { readonly from: number; readonly requiredOffset: number })[]
  delayedFetches: DelayedFetch[]
}

/** What a leader knows of a follower (Kafka's Replica state). */
export interface FollowerState {
  readonly broker: number
  /** -1 before the first fetch. */
  logEndOffset: number
  incarnation: number
  /** Last time the follower had the leader's whole log. */
  caughtUpAt: number
  lastFetchAt: number
  lastFetchLeaderEndOffset: number
}

export interface DelayedFetch {
  readonly from: number
  readonly fetch: FetchRequest
}

interface FetcherState {
  readonly leader: number
  /** Identifies the fetch in flight. */
  correlationId: number
}

export interface Attempt {
  readonly message: number
  readonly attempt: number
}

export const ACKS_ALL = -1

export const Outcome = { Waiting: 0, Acknowledged: 1, Refused: 2, Unknown: 3 } as const
export type Outcome = (typeof Outcome)[keyof typeof Outcome]

/** A produced message and its delivery state. One message stands for a record batch. */
export interface Message {
  readonly id: number
  readonly client: number
  readonly partition: number
  readonly sizeBytes: number
  /** The producer's `acks` setting: 0, 1 or `ACKS_ALL`. */
  readonly acks: 0 | 1 | -1
  /** Id of the source message for a mirrored copy, otherwise -1. */
  readonly copyOf: number
  readonly sentAt: number
  /** Id of the first message of its batch, and the batch's size up to this message. */
  readonly batch: number
  readonly batchBytes: number
  outcome: Outcome
  error: ErrorCode
  attempts: number
  /** A failed attempt may still have been appended. */
  maybeWritten: boolean
  /** The broker whose answer is awaited, or -1. */
  sentTo: number
  attemptedAt: number
  /** The last attempt was sent behind a request that the broker had not answered. */
  isPipelined: boolean
  /** In flight, behind a request that the broker has not answered. */
  isHeld: boolean
  endedAt: number
}

export interface ConsumerPosition {
  readonly partition: number
  /** Next offset. */
  offset: number
  lastEpoch: number
  correlationId: number
  /** In reading order. */
  readMessageIds: number[]
  /** Time of the last response, µs. */
  answeredAt: number
  /** Error of the last fetch. */
  error: ErrorCode
}

/** The leader of a partition and its epoch, as a client knew them when it connected. */
export interface Connection {
  readonly leader: number
  readonly epoch: number
  readonly openedAt: number
}

export interface Client {
  readonly index: number
  readonly endpoint: number
  readonly name: string
  readonly kind: 'producer' | 'consumer' | 'mirror'
  /** Empty for a consumer. */
  readonly targetPartitions: readonly number[]
  readonly positions: readonly ConsumerPosition[]
  readonly acks: 0 | 1 | -1
  /** 0 if the client does not produce periodically. */
  readonly produceInterval: number
  readonly messageBytes: number
  readonly canRetry: boolean
  producedCount: number
  /** By partition. */
  readonly connections: (Connection | null)[]
  /** Messages that wait to be sent, or sent again, in order. */
  queuedMessageIds: number[]
  inFlightMessageIds: number[]
  /** When the producer's sender thread last ran. */
  wokeAt: number
  /** Flushes since the last acknowledgement. */
  flushRetryCount: number
  isFlushScheduled: boolean
}

export interface KafkaState {
  readonly settings: KafkaSettings
  readonly network: Network
  /** By site: true from `lose-site` or `burn-site` until one of its machines starts. */
  readonly isSiteLost: boolean[]
  /** Current bytes per second, indexed by `from * sites.length + to`. */
  readonly bandwidth: number[]
  readonly initialBandwidth: readonly number[]
  /** An unnamed cluster has the name ''. `tracedIndex` is the last metadata record that was traced. */
  readonly clusters: readonly { readonly name: string; readonly initialSnapshot: Snapshot; tracedIndex: number }[]
  readonly controllers: Controller[]
  readonly brokers: Broker[]
  readonly clients: Client[]
  readonly messages: Message[]
  readonly topics: readonly { readonly name: string; readonly cluster: number }[]
  /** Cluster and topic of each partition, and its name ("commandes", "commandes-1"). */
  readonly partitions: readonly { readonly cluster: number; readonly topic: number; readonly name: string }[]
  /** Acknowledged messages lost so far, by partition. */
  readonly lostMessageCounts: number[]
  /** Elections that could lose data (unclean, or of the last known leader), by partition. */
  readonly lossyElectionCounts: number[]
  /** By partition: epoch of the last unclean election forced against the topic's setting, or -1. */
  readonly forcedElectionEpochs: number[]
}

export const isController = (state: KafkaState, process: number) => process < state.controllers.length
export function machineOf(state: KafkaState, process: number): Machine {
  return isController(state, process) ? state.controllers[process] : state.brokers[process - state.controllers.length]
}
export const brokerOf = (state: KafkaState, process: number) => state.brokers[process - state.controllers.length]
export const clientOf = (state: KafkaState, endpoint: number) =>
  state.clients[endpoint - state.controllers.length - state.brokers.length]
export const isClient = (state: KafkaState, endpoint: number) =>
  endpoint >= state.controllers.length + state.brokers.length
export const replicaOf = (broker: Broker, partition: number) => broker.replicas.find(r => r.partition === partition)

/** Why a replica leaves the ISR. */
export const LeaveReason = { None: 0, Lag: 1, Fenced: 2 } as const
