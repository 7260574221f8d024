/**
 * The platform's state, as plain data. What really runs (VMs, containers) is kept apart from what the API believes
 * (`ApiObjects`), because the two diverge when a site is lost.
 */
import type { Micros } from '../../kernel/time.ts'
import type {
  AddressKind,
  AddressName,
  Disk,
  PlacementRule,
  PlatformDescription,
  PlatformSettings,
  WorkloadDescription,
} from './description.ts'
import type { ApiObjects } from './kubernetes/api-objects.ts'
import type { ControllerManager, LeaderLease, WorkQueue } from './kubernetes/controller-state.ts'
import type { NodeSpec } from './kubernetes/node-spec.ts'
import type { PodSpec } from './kubernetes/pod-spec.ts'
import type { NamedPart } from '../../topology/stopped-parts.ts'
import type { Part } from './enums.ts'

/** A `Lost` VM becomes `Stuck` when the hypervisor finds no host on which to restart it. */
export const VmPhase = { Running: 0, Booting: 1, Lost: 2, Stuck: 3 } as const
export type VmPhase = (typeof VmPhase)[keyof typeof VmPhase]

export interface Host {
  readonly name: string
  readonly site: number
  readonly capacity: number
  up: boolean
  /** The host is cut off from the management network. */
  isolated: boolean
  /** -1 while heartbeats are arriving normally. */
  lastHeartbeatAt: Micros
}

/** A primary host of vSphere HA. */
export interface PrimaryHost {
  readonly host: number
  readonly electedAt: Micros
}

/** Sites are indexes. A site or a time of -1 means none. */
export interface StretchedStorage {
  /** Some VM has its disk on it. */
  readonly isInUse: boolean
  /** The two sites that hold copies of disks, stretched or replicated. */
  readonly dataSites: readonly number[]
  readonly witness: number
  /** The site that gets the witness's vote when both ask for it. */
  readonly preferred: number
  /** The data sites that have a quorum. */
  activeSites: readonly number[]
  /** The site whose copy has missed writes. */
  staleSite: number
  staleSince: Micros
  /** The site that has a majority on its own, since the votes were recounted. */
  soleVoter: number
  /** Until then no write is confirmed, and a site that has lost the quorum keeps its VMs. */
  pausedUntil: Micros
  resyncEndsAt: Micros
  recountAt: Micros
}

/** The number of requests written, in units of 10⁻⁹, and the time of the last write. */
export interface DiskContents {
  readonly writtenRequests: number
  readonly writtenAt: Micros
}

export interface DiskCopy {
  /** A snapshot lives with the machine's own disk, and is lost with it. */
  readonly kind: 'replica' | 'backup' | 'snapshot'
  readonly site: number
  readonly takenAt: Micros
  readonly data: DiskContents
  /** The API objects at that time, for a sole control plane. */
  readonly objects: ApiObjects | null
}

/** A container that really runs, whether or not the API still has its pod. */
export interface Container {
  readonly pod: number
  readonly workload: number
  readonly ordinal: number
  /** The process has started, and has not exited since. */
  ready: boolean
  /** When `ready` last became true. */
  readyAt: Micros
  startCount: number
  /** Exits in a row, which set the kubelet's back-off. */
  exitCount: number
  /** Failures in a row of its liveness probe. */
  failedProbes: number
  /** When the kubelet asked it to stop; -1 if it has not. */
  stoppingSince: Micros
}

export interface Vm {
  readonly index: number
  /** Node index; -1 for a VM outside the cluster. */
  readonly node: number
  readonly name: string
  readonly role: 'control-plane' | 'node' | 'app'
  readonly disk: Disk
  readonly bootDuration: Micros
  /** The site on which it starts, and to which its `placement` rule ties it. */
  readonly homeSite: number
  readonly placement: PlacementRule | undefined
  host: number
  phase: VmPhase
  phaseStartedAt: Micros
  /** When it last migrated to another site; absent if it never did. */
  movedAt?: Micros
  /** A `StuckReason`; meaningful only in the `Stuck` phase. */
  stuckReason: number
  /** Start of the current outage; -1 while the VM runs. */
  lostAt: Micros
  /** In the `Lost` phase: when HA can first know of it. At once for a lost disk, after a timeout for a lost host. */
  lossNoticedAt: Micros
  data: DiskContents
  copies: DiskCopy[]
  /** Null unless the VM is being started from a copy instead of its own disk. */
  bootCopy: DiskCopy | null
  containers: Container[]
}

/** A ReadWriteOnce volume: one per StatefulSet ordinal, or one (ordinal 0) for any other workload. */
export interface Volume {
  readonly workload: number
  readonly ordinal: number
  /** The only site that can mount the volume; -1 for any. */
  site: number
  /** The node that the volume is attached to; -1 if none. */
  attachedNode: number
  /** When the controller first saw the attachment unused; -1 while a pod uses it. */
  releasedAt: Micros
}

/** A pod or host that serves requests. Rates are in 10⁻³ requests per second, the backlog in 10⁻⁹ requests. */
export interface Server {
  readonly id: number
  readonly capacity: number
  inflow: number
  /** Ordinal of the database instance that it writes to; -1 without a database. */
  databaseOrdinal: number
  backlog: number
  /** The wait in the queue exceeds the users' timeout, so every request fails. */
  isOverloaded: boolean
}

export interface RequestCounts {
  readonly served: number
  readonly degraded: number
  readonly failed: number
}

export interface Traffic {
  /** Requests per second sent by users. */
  rate: number
  servers: Server[]
  /** Current rates, in 10⁻³ requests per second. */
  flow: RequestCounts
  /** The rates until `flowChangedAt`. */
  previousFlow: RequestCounts
  flowChangedAt: Micros
  /** Totals up to `accumulatedUntil`, in 10⁻⁹ requests. */
  total: RequestCounts
  accumulatedUntil: Micros
  /** Total duration of past outages. `downSince` is the start of the current one, or -1. */
  totalDowntime: Micros
  downSince: Micros
  /** Since when some requests fail. It has no meaning while none does. */
  failingSince: Micros
  longestOutage: Micros
  /** The part of `totalDowntime` since a link was last cut. */
  downtimeSinceCut: Micros
  /** Requests that were written and then lost with a disk, in units of 10⁻⁹. */
  lostRequests: number
  /** Id of the latest timer for a queue overloading or draining. Earlier timers are ignored. */
  queueTimerId: number
}

export const RESOURCES = ['pods', 'nodes', 'events'] as const
export type Resource = (typeof RESOURCES)[number]

export type KubectlCommand =
  | { readonly verb: 'get'; readonly resource: Resource }
  | { readonly verb: 'create' }
  | { readonly verb: 'deploy'; readonly workload: number }
  | { readonly verb: 'scale'; readonly workload: number; readonly replicas: number }

export interface KubectlRequest {
  readonly client: number
  readonly command: KubectlCommand
  readonly text: string
  /** What kubectl prints if the request fails. */
  error: string
  readonly sentAt: Micros
  endedAt: Micros
  outcome: number
}
export const RequestOutcome = { Waiting: 0, Ok: 1, Failed: 2 } as const

/** A value that becomes `next` at `changesAt`. */
export interface Delayed<T> {
  value: T
  next: T
  changesAt: Micros
}

/** The address of the API or of the service, which leads to one of the sites' load balancers. */
export interface Address {
  readonly name: AddressName
  readonly kind: AddressKind
  /** By site, the verdict of the health checks of its load balancer. */
  readonly isHealthy: readonly Delayed<boolean>[]
  /** By site, whether it holds the VIP or is named by the DNS record. */
  readonly isHolder: readonly Delayed<boolean>[]
  /** The site that each group of clients uses: by client site for the API, by DNS cache for the service. */
  readonly clientRoutes: readonly Delayed<number>[]
}

/** What the volume of one database pod holds. */
export interface DatabaseInstance {
  /** Its own belief, which the API may contradict. */
  isPrimary: boolean
  /** In units of 10⁻⁹. */
  writtenRequests: number
  /** The ordinal of the primary whose writes it was last receiving; -1 for none. */
  streamsFrom: number
}

export interface ManagedDatabase {
  /** Workload indexes. */
  readonly workload: number
  readonly operatorWorkload: number
  /** By ordinal. */
  readonly instances: Map<number, DatabaseInstance>
  /** By any primary, in units of 10⁻⁹. */
  confirmedRequests: number
  /** `holder` is a pod id, or -1. */
  operatorLease: { holder: number; readonly renewedAt: Micros }
  /** The primary's connection to `apiServer`; null once given up. `silentSince` is -1 while that VM answers. */
  apiConnection: { readonly vm: number; silentSince: Micros } | null
  /** When the operator first found the primary failing; -1 while it is not. */
  primaryFailingSince: Micros
  /** The pod that the operator has chosen as the next primary, and when it may take over. */
  promotion: { readonly pod: number; readonly at: Micros } | null
  promotionCount: number
  /** The requests that were already lost when a repaired database was made synchronous, in units of 10⁻⁹. */
  lostBeforeSynchronous: number
  /** The lost requests that a former primary has discarded, in units of 10⁻⁹. */
  erasedRequests: number
}

export interface Recovery {
  readonly vm: number
  readonly kind: 'restart' | DiskCopy['kind']
  readonly rpo: Micros
  readonly rto: Micros
  /** When the VM finished booting. */
  readonly at: Micros
}

export interface PlatformState {
  description: PlatformDescription
  readonly settings: PlatformSettings
  readonly prefersSameZoneFromStart: boolean
  workloads: readonly WorkloadDescription[]
  readonly sites: readonly string[]
  isSiteLost: boolean[]
  stoppedParts: readonly NamedPart<Part>[]
  /** A symmetric site-by-site matrix, flattened; 1 where the link is cut. */
  linkCuts: number[]
  /** When each link of `linkCuts` was last cut. */
  readonly linkCutTimes: Micros[]
  hosts: Host[]
  /** Oldest first. There are several only while a link is cut. */
  primaryHosts: PrimaryHost[]
  /** By site, when its hosts will have elected a primary; -1 if they are not electing one. */
  readonly hostElectionEnds: Micros[]
  readonly stretchedStorage: StretchedStorage
  vms: Vm[]
  /** VM index of each Node, control planes included. */
  readonly nodes: readonly number[]
  /** VM indexes. */
  readonly controlPlanes: readonly number[]
  /** By node index. */
  readonly nodeSpecs: readonly NodeSpec[]
  readonly nodesByName: ReadonlyMap<string | undefined, number>
  /** By workload index. */
  podSpecs: readonly PodSpec[]
  readonly zones: readonly string[]
  /** By pod id. */
  readonly podNames: string[]
  /** Highest number used after each pod name prefix. */
  readonly podNameCounters: Map<string, number>
  /** Pods bound so far, by workload: the position in its `prefer` list. */
  readonly bindingCounts: number[]
  /** Containers that are ready, by workload. Pods stay Ready in the API after their node is lost. */
  readonly readyCounts: number[]
  objects: ApiObjects
  /** By claim; see `volumeOf`. */
  readonly volumes: Map<number, Volume>
  /** By `ElectedComponent`. */
  readonly leaderLeases: readonly LeaderLease[]
  controllerManager: ControllerManager
  /**
   * Whether each control plane's etcd member would acknowledge a write, and whether it believes that there is a leader.
   * Null when etcd is not simulated.
   */
  store: { serving: readonly boolean[]; readonly knowsLeader: boolean[] } | null
  /** The VM whose etcd member was restarted as a cluster of one; -1 if none was. */
  forcedVm: number
  /** Whether at least one API server has quorum, and can be reached through the entry point. */
  apiUp: boolean
  /** When `apiUp` last became false, and true; -1 if it never did. */
  apiLostAt: number
  apiRestoredAt: number
  /** By site. `dropTimes`: when each silent control plane was or will be dropped. Keys and `lastBackend` are VMs. */
  readonly loadBalancers: readonly { readonly dropTimes: Map<number, Micros>; lastBackend: number }[]
  /**
   * From when a control plane last fell silent until no request fails or stalls and the controllers run. `endedAt` is
   * -1 while it is unknown, and may be in the future.
   */
  disruption: { readonly startedAt: Micros; endedAt: Micros } | null
  /** Null without an `entryPoint`. */
  readonly addresses: Readonly<Record<AddressName, Address>> | null
  /** The pod ids that each site's kube-proxy last received. */
  routes: { servicePods: readonly number[]; databasePod: number }[]
  traffic: Traffic
  requests: KubectlRequest[]
  /** Commands that are waiting for the API, by request id. */
  readonly blockedRequests: Map<number, KubectlCommand>
  recoveries: Recovery[]
  /** Names of the pods that were removed without their kubelet's confirmation. */
  readonly forceDeletedPodNames: Set<string>
  /** Null unless the database has an operator. */
  readonly database: ManagedDatabase | null
  /** Null while no pass of the control loops is scheduled. */
  workQueue: WorkQueue | null
  /** The first trace row not yet turned into Kubernetes Events. */
  nextEventRow: number
  /** API availability and traffic must be recomputed. */
  needsRefresh: boolean
}

/** Immutable properties, which state snapshots share instead of copying. `name[]` means the items of `name`. */
export const IMMUTABLE_PROPERTIES = [
  'description',
  'settings',
  'podNames[]',
  'copies[]',
  'data',
  'bootCopy',
  'recoveries[]',
  'flow',
  'total',
  'routes[]',
  'endpoints',
  'events',
  'events[]',
  'nodeSpecs',
  'nodesByName',
  'podSpecs',
] as const
