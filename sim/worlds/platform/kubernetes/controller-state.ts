/** The in-memory state of the controller manager and the scheduler, which a restart discards. */
import type { Micros } from '../../../kernel/time.ts'

/** The components that elect a leader; indexes into `PlatformState.leaderLeases`. */
export const ElectedComponent = { ControllerManager: 0, Scheduler: 1 } as const

export interface LeaderLease {
  /** VM index of the leader; -1 if there is none. */
  holder: number
  renewedAt: Micros
  /** What the component's process on each control plane last read, by VM index. */
  readonly observations: Map<number, LeaseObservation>
}

/** A Lease expires by the reader's clock: from the moment it saw the renewal, not from the renewal's timestamp. */
interface LeaseObservation {
  readonly renewedAt: Micros
  readonly observedAt: Micros
}

interface TaintQueue {
  readonly nodes: Set<number>
  nextTaintAt: Micros
  /** Time between two taints; null while evictions are stopped. */
  interval: Micros | null
  /** How many more nodes are tainted although evictions are stopped (`taintsBeforeEvictionsStop`). */
  taintsLeft: number
}

export interface ControllerManager {
  /** Identifies this leader's timers, so that those of a previous leader are ignored. */
  readonly startedAt: Micros
  /** By node index. */
  nodeLeases: LeaseObservation[]
  /** By zone index. */
  readonly taintQueues: readonly TaintQueue[]
  areAllZonesDown: boolean
  /** When each pod on a tainted node will be evicted, by pod id. */
  readonly evictionDeadlines: Map<number, Micros>
  /** When the pod garbage collector first found each deleted Node missing, by node index. */
  readonly missingSince: Map<number, Micros>
}

/** What has changed since the control loops last ran. */
export interface WorkQueue {
  isFullResync: boolean
  readonly workloads: Set<number>
  readonly podIds: Set<number>
}
