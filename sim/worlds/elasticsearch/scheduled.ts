/** The timers and messages that this world puts in the queue, and the body that each kind carries. */
import { typedQueue, type ScheduledOf } from '../../kernel/typed-queue.ts'
import type { ClusterState, Join, LocalCopy, Mode, StoredCopy } from './state.ts'

export const ScheduledKind = {
  Message: 0,
  /** Body: node. */
  Start: 1,
  /** Body: generation. */
  FindPeers: 2,
  /** Body: generation. */
  Election: 3,
  CheckNext: 4,
  CheckTimeout: 5,
  /** Body: cluster state version. */
  PublishTimeout: 6,
  /** Body: cluster state version. */
  LagTimeout: 7,
  Reroute: 8,
  /** Body: index id. */
  CreateIndex: 9,
  /** Body: allocation id. */
  RecoveryDone: 10,
  /** Body: replication id. */
  ReplicationRetry: 11,
  /** Body: request id. */
  RequestTimeout: 12,
  /** Body: request id. */
  ClientDeadline: 13,
  RecoveryRetry: 14,
  ReconcileCopies: 15,
  RetryRequests: 16,
} as const

/** Identifies the check that a timer or a response belongs to, so that stale ones can be ignored. */
export interface CheckId {
  readonly node: number
  readonly seq: number
  /** The term and mode of the node that checks. */
  readonly term: number
  readonly mode: Mode
}

/** One shape for all messages. Each kind uses only some of the fields. */
export interface Message {
  readonly kind: number
  readonly from: number
  readonly to: number
  readonly sentAt: number
  readonly term: number
  readonly version: number
  readonly isRefused: boolean
  /** A write was refused because the two nodes disagree on where the primary is. */
  readonly isMisrouted: boolean
  readonly join: Join | null
  readonly state: ClusterState | null
  readonly leader: number
  /** Sequence number of a check, pre-vote round or replication; the document count in answers to reads. */
  readonly seq: number
  readonly shardKey: number
  readonly allocationId: number
  readonly requestId: number
  readonly docIds: readonly number[]
  readonly storedCopies: readonly StoredCopy[]
}

interface Bodies {
  [ScheduledKind.Message]: Message
  [ScheduledKind.Start]: number
  [ScheduledKind.FindPeers]: number
  [ScheduledKind.Election]: number
  [ScheduledKind.CheckNext]: CheckId
  [ScheduledKind.CheckTimeout]: CheckId
  [ScheduledKind.PublishTimeout]: number
  [ScheduledKind.LagTimeout]: number
  [ScheduledKind.Reroute]: null
  [ScheduledKind.CreateIndex]: number
  [ScheduledKind.RecoveryDone]: number
  [ScheduledKind.ReplicationRetry]: number
  [ScheduledKind.RequestTimeout]: number
  [ScheduledKind.ClientDeadline]: number
  [ScheduledKind.RecoveryRetry]: Pick<LocalCopy, 'shardKey' | 'allocationId'>
  [ScheduledKind.ReconcileCopies]: null
  [ScheduledKind.RetryRequests]: null
}

export type Scheduled<Kind extends keyof Bodies = keyof Bodies> = ScheduledOf<Bodies, Kind>

export const { schedule, enqueue, pendingEntries } = typedQueue<Bodies>()
