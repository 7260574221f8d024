/** What the UI shows of the simulated VMs and cluster at one time: plain data, with names instead of indexes. */
import type { Micros } from '../../kernel/time.ts'
import type { AddressKind, Disk, Drawing, PlacementRule, WorkloadDescription } from './description.ts'
import type { Part, STUCK_REASON_NAMES } from './enums.ts'
import type { PENDING_REASON_NAMES, KubeEvent } from './kubernetes/api-objects.ts'
import type { TopologySpreadConstraint } from './kubernetes/api-types.ts'
import type { KubectlCommand, DiskCopy, Recovery, RequestCounts } from './state.ts'
import type { NamedPart } from '../../topology/stopped-parts.ts'

export interface SiteView {
  readonly name: string
  readonly lost: boolean
  readonly witness: boolean
  /** It has the quorum of the stretched storage, so its hosts can read and write there. */
  readonly hasStretchedStorage: boolean
  /** The API answers a kubectl on this site. */
  readonly reachesApi: boolean
}

/** An empty site name means none. */
export interface StretchedStorageView {
  /** The two sites that hold a copy. The witness may be on one of them. */
  readonly sites: readonly string[]
  readonly preferred: string
  /** The site whose copy has missed writes. */
  readonly staleSite: string
  /** When the other site went on without it, with the witness's vote, µs; -1 if no copy is stale. */
  readonly staleSince: Micros
  readonly isResyncing: boolean
  /** A site has just lost the quorum, and no write is confirmed for a few seconds. */
  readonly isPaused: boolean
  /** The site that no longer needs the witness, since the votes were recounted. */
  readonly soleVoter: string
}

export interface LinkView {
  readonly from: string
  readonly to: string
  readonly cut: boolean
  /** µs. Absent unless it is cut. */
  readonly cutAt?: Micros
}
interface HostView {
  readonly name: string
  readonly site: string
  readonly up: boolean
  /** Cut off from the management network. */ readonly isolated: boolean
}

export interface VmView {
  readonly name: string
  readonly role: 'control-plane' | 'node' | 'app'
  readonly host: string
  readonly site: string
  readonly initialSite: string
  readonly status: 'running' | 'booting' | 'lost' | 'stuck'
  /** When the VM last stopped, began to boot or finished booting, µs. */
  readonly since: Micros
  /** When it last migrated to another site, µs; absent if it never did. */
  readonly movedAt?: Micros
  /** Why the hypervisor cannot restart it. Absent unless it is `stuck`. */
  readonly why?: (typeof STUCK_REASON_NAMES)[number]
  readonly disk: Disk
  readonly placement?: PlacementRule
  /** The VM's host is cut off from the management network. */
  readonly isolated: boolean
  /** The newest copy of each kind. Ages are in µs, rounded down to the second. */
  readonly copies: readonly {
    readonly kind: DiskCopy['kind']
    readonly site: string
    readonly age: Micros
    readonly takenAt: Micros
    /** The VM can start from this copy now. */ readonly usable: boolean
  }[]
  /** Start of the current outage, µs; -1 while the VM runs. */
  readonly lostAt: Micros
  /** The VM runs the active controller manager. */
  readonly acts: boolean
}

export interface MemberView {
  readonly name: string
  /** Empty while the member is stopped. */
  readonly role: '' | 'leader' | 'follower' | 'candidate'
  readonly votes: boolean
  /** The process has crashed although its VM runs. */
  readonly panicked: boolean
}

/** A candidate's request for a vote, or the answer, on its way to a member that will receive it. Times are in µs. */
export interface VoteMessageView {
  readonly kind: 'request' | 'granted' | 'refused'
  readonly from: string
  readonly to: string
  readonly sentAt: Micros
  readonly arrivesAt: Micros
}

export interface StoreView {
  readonly name: string
  /** Empty when there is no leader; `term` is then the highest known. */
  readonly leader: string
  readonly term: number
  readonly quorum: number
  /** Members left out of a forced new cluster have elected their own leader. The model has one set of API objects. */
  readonly isSplit: boolean
  /** Writes lost to a majority of restored disks, or to a forced new cluster. */
  readonly lostWrites: number
  /** By control plane. */
  readonly members: readonly MemberView[]
  /** Without pre-votes. */
  readonly voteMessages: readonly VoteMessageView[]
  /** The most votes that a candidate has, its own included; 0 if there is no candidate. */
  readonly candidateVotes: number
}

export interface PodView {
  readonly name: string
  readonly workload: string
  /** Empty while the pod is unscheduled. */
  readonly node: string
  /** kubectl's STATUS column. */
  readonly status: 'Running' | 'Pending' | 'ContainerCreating' | 'Terminating'
  /** kubectl's READY column. It is the kubelet's last report, so it stays 1/1 on an unreachable node. */
  readonly ready: '0/1' | '1/1'
  /** The container really runs and is ready, whatever the API says. */
  readonly alive: boolean
  /** The container has exited, and its kubelet keeps trying to restart it. */
  readonly isRestarting: boolean
  readonly why: (typeof PENDING_REASON_NAMES)[number]
  /** The scheduler's FailedScheduling message; empty unless the pod is unschedulable. */
  readonly message: string
  /** The workload's rollout revision that created this pod, from 1. */
  readonly release: number
  /** Its StatefulSet has created it again, under the same name. Absent otherwise. */
  readonly isRecreated?: true
  /** Only in the database. Its first `primary` becomes the `former-primary` once a `replica` is `promoted`. */
  readonly role?: 'primary' | 'former-primary' | 'replica' | 'promoted'
}

export interface NodeView {
  readonly name: string
  readonly site: string
  /** Values of the topology.kubernetes.io labels; empty if unset. */
  readonly zone: string
  readonly region: string
  /** False once the Node has been deleted from the API; its VM may still run. */
  readonly registered: boolean
  readonly ready: boolean
  /** The Ready condition, which becomes Unknown after the grace period. */
  readonly condition: { readonly status: 'True' | 'Unknown'; readonly reason: 'KubeletReady' | 'NodeStatusUnknown' }
  /** Effects of the taints that the node is created with, such as a control plane's NoSchedule. */
  readonly taintEffects: readonly string[]
  /** Has the unreachable:NoExecute taint. */
  readonly tainted: boolean
  readonly outOfService: boolean
  /** Time since the last Lease renewal, µs, rounded down to the second. */
  readonly silent: Micros
  /** The node's VM really runs. */
  readonly running: boolean
}

export interface EventView extends Pick<KubeEvent, 'type' | 'reason' | 'object' | 'message' | 'count'> {
  /** Ages of the first and last occurrences, µs. */
  readonly first: Micros
  readonly last: Micros
}

/** The customers' requests that enter through one site and are sent to one pod or VM. */
export interface ServiceRouteView {
  /** Empty if no site has a running worker. */
  readonly entry: string
  /** Empty if the site has nowhere to send them. */
  readonly target: string
  /** Requests per second. */
  readonly rate: number
  /** Those of an `overloaded` target fail too. */
  readonly outcome: 'served' | 'late' | 'overloaded' | 'failed'
}

export interface ServiceView extends RequestCounts {
  readonly name: string
  /** Requests per second sent by users: the sum of `served`, `degraded` and `failed`. */
  readonly rate: number
  /** The pods or VMs that traffic is routed to. */
  readonly endpoints: readonly { readonly name: string; readonly alive: boolean }[]
  readonly routes: readonly ServiceRouteView[]
  /** The rates before their latest change, and the time of that change, µs. */
  readonly previous: RequestCounts & { readonly until: Micros }
  /** Share of all requests so far that were served, on time or late, from 0 to 1. */
  readonly availability: number
  /** Total downtime, µs. Both this and the `longest` outage include the current one. */
  readonly down: Micros
  readonly longest: Micros
  /** For how long some requests have been failing, µs, rounded down to the second; 0 while none does. */
  readonly failingFor: Micros
  readonly prefersSameZone: boolean
  readonly prefersSameZoneFromStart: boolean
  /** Empty if the service runs on VMs. */
  readonly workload: string
  /** Requests that were served, then lost with a disk or in a failover of the database. */
  readonly lost: number
  /** Incoming load and capacity of each serving site, in requests per second. */
  readonly loads: readonly {
    readonly site: string
    readonly inflow: number
    readonly capacity: number
    /** The queue exceeds the users' timeout, so requests fail. */
    readonly collapsed: boolean
  }[]
}

interface WorkloadView {
  readonly name: string
  readonly kind: WorkloadDescription['kind']
  readonly replicas: number
  /** Number of its pods that really run and are ready. */
  readonly alive: number
  /** The only node that can run its pods; empty if none. */
  readonly pinned: string
  /** How long its pods stay on an unreachable node, µs; null if they are never evicted. */
  readonly evictionDelay: Micros | null
  readonly volume: NonNullable<WorkloadDescription['volume']>
  readonly topologySpreadConstraints: readonly TopologySpreadConstraint[]
}

export interface RequestView {
  readonly id: number
  readonly label: string
  /** Its `workload` is an index into the view's `workloads`. */
  readonly command: KubectlCommand
  readonly sentAt: Micros
  readonly answeredAt: Micros
  readonly outcome: 'waiting' | 'ok' | 'failed'
  /** What kubectl printed; empty unless the request failed. */
  readonly error: string
}

interface AddressView {
  readonly kind: AddressKind
  /** The sites whose load balancer some of its clients use now, lost or not. */
  readonly sites: readonly string[]
  /** The sites that hold the VIP, one on each side of a cut link, or the one that the DNS record names. */
  readonly holders: readonly string[]
  /** The sites whose load balancer failed its latest health check. */
  readonly failingChecks: readonly string[]
}

/** The sites that some of the customers' requests go through. A site is empty when there is nowhere to send them. */
export interface RequestPathView {
  /** The site of the load balancer. */
  readonly entry: string
  readonly podSite: string
  readonly databaseSite: string
  /** Of all the requests, from 0 to 1. */
  readonly share: number
  /** What does not answer; empty if everything does. An overloaded pod is in the service's `loads` instead. */
  readonly failsAt: '' | 'entry' | 'pod' | 'database'
}

export interface EntryPointView {
  /** The sites that have a load balancer. */
  readonly sites: readonly string[]
  readonly api: AddressView
  readonly service: AddressView
  /** Of the DNS records, µs. */
  readonly ttl: Micros
  readonly isOneSubnet: boolean
  /** The API's address leads to no running load balancer. */
  readonly isDown: boolean
  /** A load balancer that fails its check gives up the VIP, even if it hears no other. */
  readonly releasesVip: boolean
  /** Empty unless the service runs on pods. */
  readonly paths: readonly RequestPathView[]
}

export interface ManagedDatabaseView {
  readonly isSynchronous: boolean
  /** The running pods that take themselves for the primary. There are two until a replaced one stops. */
  readonly primaries: readonly string[]
  /** Those of them that refuse new connections, and will stop. */
  readonly stopping: readonly string[]
  /** The operator's pod that holds its Lease; empty if none. */
  readonly operatorLeader: string
  readonly promotionCount: number
  /** The pod that was last made primary, even if it is no longer behind the Service. */
  readonly lastPrimary: string
  /** The pod that the operator is promoting; empty if none. */
  readonly successor: string
  /** The requests that `lastPrimary` holds and no replica does. */
  readonly uncopied: number
  /** Of the service's `lost` requests, those from before `enable-setting` made a repaired database synchronous. */
  readonly lostBeforeSynchronous: number
  /** Of the service's `lost` requests, those that a former primary has discarded. */
  readonly erased: number
}

export interface PlatformView {
  /** Time of day at the start of the run, µs after midnight; null if the clock shows elapsed time. */
  readonly startsAt: Micros | null
  readonly hideVotes?: true
  /** Absent unless the scenario names it. */
  readonly drawing?: Drawing
  readonly sites: readonly SiteView[]
  readonly links: readonly LinkView[]
  readonly hosts: readonly HostView[]
  /** By `stop-part`. */
  readonly stoppedParts: readonly NamedPart<Part>[]
  readonly vms: readonly VmView[]
  /** Workers only. */
  readonly nodes: readonly NodeView[]
  readonly controlPlaneNodes: readonly NodeView[]
  readonly workloads: readonly WorkloadView[]
  /** The Pod objects in the API. */
  readonly pods: readonly PodView[]
  /** Recent Kubernetes Events, newest last. Ages are in µs, rounded down to the second. */
  readonly events: readonly EventView[]
  /** Containers that run though the API has no such pod any more. */
  readonly strays: readonly { readonly name: string; readonly node: string }[]
  readonly controlPlane: {
    /** Numbers of control planes: in total, running, and needed for a majority. */
    readonly members: number
    readonly up: number
    readonly quorum: number
    /** The API is up. */
    readonly answers: boolean
    /** The VM that runs the active controller manager; empty if none. */
    readonly holder: string
    /**
     * The current or latest time without an etcd leader or quorum, µs; 0 if none since a VM was last lost.
     * After a cut link has healed, the time for which it stopped the service.
     */
    readonly downtime: Micros
    /**
     * Time from the latest loss of a control plane until no request fails or stalls and the controllers run, µs; 0 if
     * none was lost. While `isDisrupted`, it is the time so far.
     */
    readonly disruption: Micros
    readonly isDisrupted: boolean
    /** How long a node may be silent before it is NotReady, µs. */
    readonly gracePeriod: Micros
    /** The start of kubectl's error message; empty while the API is up. */ readonly error: string
  }
  /** Absent unless a VM's disk is on it. */
  readonly stretchedStorage?: StretchedStorageView
  /** Absent unless the scenario describes it. */
  readonly entryPoint?: EntryPointView
  /** Null when etcd is not simulated. */
  readonly store: StoreView | null
  readonly service: ServiceView | null
  /** The database's workload; empty if none. */
  readonly database: string
  /** The database pod that receives writes; empty if none. */
  readonly primary: string
  /** The database operator's workload; empty if none. It is blocked when it exits for lack of an API. */
  readonly operator: string
  readonly operatorBlocked: boolean
  /** Absent without an operator. */
  readonly managedDatabase?: ManagedDatabaseView
  readonly recoveries: readonly (Omit<Recovery, 'vm'> & { readonly vm: string })[]
  readonly clients: readonly {
    readonly name: string
    readonly site: string
    readonly requests: readonly RequestView[]
  }[]
}

/** What the whole view and the health view have in full. */
export type CommonView = Pick<PlatformView, 'links' | 'controlPlane' | 'primary' | 'managedDatabase' | 'recoveries'>

/** The part of the view from which an outage is measured. Of the VMs, it needs only the control planes. */
export interface HealthView extends CommonView {
  readonly sites: readonly Pick<SiteView, 'name' | 'lost'>[]
  readonly vms: readonly Pick<VmView, 'role' | 'site' | 'initialSite' | 'status'>[]
  readonly entryPoint?: { readonly service: Pick<AddressView, 'holders'> }
  readonly service: Pick<ServiceView, keyof RequestCounts | 'lost'> | null
}
