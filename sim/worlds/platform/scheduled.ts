/** The timers and messages that this world puts in the queue, and the body that each kind carries. */
import { typedQueue, type ScheduledOf } from '../../kernel/typed-queue.ts'
import type { Container } from './state.ts'

export const ScheduledKind = {
  /** HA declares a VM's host lost and restarts the VM. */
  HostDeclaredLost: 0,
  Booted: 1,
  /** Body: vm. */
  Replicate: 2,
  /** Body: vm. */
  Backup: 3,
  LeaderElectionRound: 4,
  RenewNodeLease: 5,
  /** Body: start time of the controller manager. */
  NodeMonitor: 6,
  TaintNodes: 7,
  /** Body: node. */
  EvictPods: 8,
  Reconcile: 9,
  ContainerReady: 10,
  /** The control loops go over everything: a volume may be force-detached, or Pending pods retried. */
  Resync: 11,
  OperatorRound: 12,
  /** Body: timer id. */
  QueueThreshold: 13,
  /** Body: request. */
  RequestAnswered: 14,
  Sample: 15,
  /** A host checks whether it is isolated. With `SilentHostCheck`, the primary host checks on it. */
  IsolationCheck: 16,
  SilentHostCheck: 17,
  RetryRequests: 18,
  /** Body: site. */
  PrimaryHostElectionEnd: 19,
  /** A pass of the pod garbage collector. Body: start time of the controller manager. */
  PodGc: 20,
  /** Body: component. */
  LeaderExit: 21,
  /** Body: request. */
  RequestTimeout: 22,
  /** Body: vm. */
  DropBackend: 24,
  /** Body: request. */
  ConnectTimeout: 25,
  /** Body: request. */
  WriteTimeout: 26,
  PollLeaderLease: 27,
  AddressChange: 28,
  /** The stretched storage's pause, resynchronization or vote recount ends. */
  StorageChange: 29,
  ProbePrimaries: 30,
} as const

/** A host whose heartbeats stopped. `lastHeartbeatAt` tells this outage from a later one, to ignore stale timers. */
export interface HeartbeatOutage {
  readonly host: number
  readonly lastHeartbeatAt: number
}

/** Identifies one start of a container, so that the readiness timer of a crashed one is ignored. */
export type ContainerStart = Pick<Container, 'pod' | 'startCount'>

export interface Candidate {
  readonly vm: number
  readonly component: number
  /** Stored, because building the name takes longer than a poll. */
  readonly randomStreamName: string
}

interface Bodies {
  [ScheduledKind.HostDeclaredLost]: { readonly vm: number; readonly since: number }
  [ScheduledKind.Booted]: { readonly vm: number; readonly incarnation: number }
  [ScheduledKind.Replicate]: number
  [ScheduledKind.Backup]: number
  [ScheduledKind.LeaderElectionRound]: null
  [ScheduledKind.RenewNodeLease]: null
  [ScheduledKind.NodeMonitor]: number
  [ScheduledKind.TaintNodes]: null
  [ScheduledKind.EvictPods]: number
  [ScheduledKind.Reconcile]: null
  [ScheduledKind.ContainerReady]: ContainerStart
  [ScheduledKind.Resync]: null
  [ScheduledKind.OperatorRound]: null
  [ScheduledKind.QueueThreshold]: number
  [ScheduledKind.RequestAnswered]: number
  [ScheduledKind.Sample]: null
  [ScheduledKind.IsolationCheck]: HeartbeatOutage
  [ScheduledKind.SilentHostCheck]: HeartbeatOutage
  [ScheduledKind.RetryRequests]: null
  [ScheduledKind.PrimaryHostElectionEnd]: number
  [ScheduledKind.PodGc]: number
  [ScheduledKind.LeaderExit]: number
  [ScheduledKind.RequestTimeout]: number
  [ScheduledKind.DropBackend]: number
  [ScheduledKind.ConnectTimeout]: number
  [ScheduledKind.WriteTimeout]: number
  [ScheduledKind.PollLeaderLease]: Candidate
  [ScheduledKind.AddressChange]: null
  [ScheduledKind.StorageChange]: null
  [ScheduledKind.ProbePrimaries]: null
}

export type Scheduled<Kind extends keyof Bodies = keyof Bodies> = ScheduledOf<Bodies, Kind>

export const { schedule } = typedQueue<Bodies>()
