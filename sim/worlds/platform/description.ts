/**
 * The platform part of a scenario: sites, hypervisor hosts, VMs and their disks, the workloads of one Kubernetes
 * cluster, and a service with its users. Defaults are those of vSphere HA and Kubernetes 1.32.
 */
import type { NodeFields, PersistentVolume, PodFields } from './kubernetes/api-types.ts'

interface HostDescription {
  readonly name: string
  readonly site: string
  /** Requests per second that the service's VMs on this host can serve in total. */
  readonly capacity?: number
}

/**
 * Which hosts can read a VM's disk.
 * - `local`: its own host only.
 * - `site`: any host of its site.
 * - `replicated`: like `site`, with a periodic copy on the other site.
 * - `stretched`: hosts of both sites, as long as the storage has a majority with its witness.
 */
export type Disk = 'local' | 'site' | 'replicated' | 'stretched'

/**
 * A VM-Host affinity rule that ties a VM to the site on which it starts. With `should`, the hypervisor restarts it
 * elsewhere if it has to, and later moves it back. With `must`, it never runs elsewhere.
 */
export type PlacementRule = 'should' | 'must'

/** Control planes and workers (role `node`) are Kubernetes Nodes; an `app` VM is outside the cluster. */
export interface VmDescription extends NodeFields {
  readonly name: string
  readonly host: string
  readonly role: 'control-plane' | 'node' | 'app'
  readonly disk?: Disk
  readonly placement?: PlacementRule
  /** Boot time, µs. */
  readonly boot?: number
}

export interface WorkloadDescription extends PodFields {
  readonly name: string
  /** `pod` stands for pods without an owner, which are never replaced. */
  readonly kind: 'deployment' | 'statefulset' | 'daemonset' | 'pod'
  /** Required for a Deployment or StatefulSet; defaults to 1 for `pod`. A DaemonSet has one pod per eligible node. */
  readonly replicas?: number
  /** Nodes of the initial pods, by ordinal. These pods bypass the scheduler, which then places the others. */
  readonly on?: readonly string[]
  /**
   * Replays a real scheduler's choices: the workload's n-th binding, initial pods included, goes to the n-th node of
   * this list if that node passes the filters.
   */
  readonly prefer?: readonly string[]
  /**
   * Time between the evictions of this workload's pods from one node, µs; 0 by default. Replays a real race in which
   * the first replacement is scheduled while the next pod still counts in the lost zone.
   */
  readonly evictionInterval?: number
  /** `terminationGracePeriodSeconds: 0`: an evicted pod is removed without waiting for its kubelet. */
  readonly hasNoGracePeriod?: boolean
  /** Names of the initial pods, by ordinal. A StatefulSet always names its pods itself. */
  readonly podNames?: readonly string[]
  readonly podManagementPolicy?: 'OrderedReady' | 'Parallel'
  /** Volumes that are already bound: one per StatefulSet ordinal, or one shared by all pods of any other kind. */
  readonly persistentVolumes?: readonly PersistentVolume[]
  /** The only node that can run the pods, for example because of its hardware. Shorthand for a `nodeSelector`. */
  readonly pinned?: string
  /**
   * `zone` is ReadWriteOnce and stays on the site where it was created. `single` is ReadWriteOnce and available on
   * every site. `shared` is ReadWriteMany.
   */
  readonly volume?: 'none' | 'zone' | 'shared' | 'single'
  /**
   * Shorthand for a zone spread constraint with maxSkew 1. `hard` is DoNotSchedule, `honor` adds nodeTaintsPolicy:
   * Honor, and `soft` is ScheduleAnyway.
   */
  readonly spread?: 'hard' | 'honor' | 'soft'
  /** From container start to ready, µs. */
  readonly start?: number
}

interface ServiceDescription {
  readonly name: string
  /** Requests per second sent by users. */
  readonly rate: number
  /** The service runs either on a workload, with a `capacity` in requests per second per pod, or on `vms`. */
  readonly workload?: string
  readonly capacity?: number
  readonly vms?: readonly string[]
  /** How long a user waits before giving up, µs. */
  readonly patience?: number
  /** With `PreferSameZone`, a request stays in the zone that it enters, as long as the Service has a pod there. */
  readonly trafficDistribution?: 'PreferSameZone'
}

export interface DatabaseDescription {
  /** A StatefulSet: pod 0 is the primary, unless the operator has promoted another. */
  readonly workload: string
  /** The workload that runs the database operator, and the interval between two probes of the primary, µs. */
  readonly operator?: { readonly workload: string; readonly every?: number }
  /**
   * The rest are settings of the operator. This one makes a write wait for one replica, and a failover for all of
   * them (`method: any`, `number: 1`, `failoverQuorum: true`).
   */
  readonly synchronous?: boolean
  /** How long the primary must stay not Ready before it is replaced, µs; 0 by default. */
  readonly failoverDelay?: number
  /** Whether a primary stops when it reaches neither the API nor some other instance. True by default. */
  readonly isolationCheck?: boolean
  /** How long that check must fail, µs; three probes by default. */
  readonly livenessProbeTimeout?: number
  /** How long its open sessions can then still commit, µs. */
  readonly smartShutdownTimeout?: number
  /**
   * Makes that check follow CloudNativePG 1.31, which ignores the two previous delays. The primary closes its sessions
   * once it has not renewed its Lease for `renewDeadline`. Unless it releases it, a successor waits `leaseDuration`.
   */
  readonly primaryLease?: { readonly renewDeadline?: number; readonly leaseDuration?: number }
  /** The control plane to which that check is first connected. By default, it always finds one that answers. */
  readonly apiServer?: string
}

/** How clients follow a load balancer to another site: by a virtual IP, the default, or by a DNS record. */
export const ADDRESS_KINDS = ['vip', 'dns'] as const
export type AddressKind = (typeof ADDRESS_KINDS)[number]
export const ADDRESS_NAMES = ['api', 'service'] as const
export type AddressName = (typeof ADDRESS_NAMES)[number]

interface EntryPointDescription {
  /** The sites that have a load balancer, the preferred one first. */
  readonly sites: readonly string[]
  /** For kubectl, kubelets and kube-proxy, and for the service's users. */
  readonly api?: AddressKind
  readonly service?: AddressKind
  /** Of the DNS records, µs. */
  readonly ttl?: number
  /** `http`, the default, checks the API's /healthz or the service through the load balancer. `tcp` only connects. */
  readonly probe?: 'http' | 'tcp'
  /**
   * A load balancer that fails a check gives up that VIP even if it hears no other (a script without `weight`). The API
   * and the service each have their own VIP, and only the service's check goes to the database.
   */
  readonly releaseVip?: boolean
  /** The site to which the upstream router sends customers while several hold the VIP. By default, the first. */
  readonly upstream?: string
}

interface StorageDescription {
  /** Replication interval, µs: 5 min to 24 h, as in vSphere Replication. */
  readonly every?: number
  /** Site of the stretched storage's witness. The `preferred` site keeps the storage when the link is cut. */
  readonly witness?: string
  readonly preferred?: string
  /** Time for a copy of the stretched storage to catch up once it is back, µs. */
  readonly resync?: number
  /**
   * Backups of all VMs except workers, stored on site `to`. The time of the first (default: one interval), the interval
   * and the restore duration are in µs.
   */
  readonly backup?: { readonly first?: number; readonly every: number; readonly to: string; readonly restore: number }
}

export interface PlatformSettings {
  /** Kubernetes minor version. It selects the default grace period and the wording of scheduler messages. */
  readonly minor: number
  /** kubeadm's feature gate, on since 1.33: a control plane's kubelet talks only to its own API server. */
  readonly controlPlaneKubeletLocalMode: boolean
  /** Whether nodes have the topology.kubernetes.io/zone label, which must be set manually on-premises. */
  readonly zones: boolean
  /** Kubelets renew their leases within this time of each other, µs. */
  readonly leaseSpread: number
  /** Whether the hypervisor restarts a lost host's VMs automatically. vSphere HA is licensed separately. */
  readonly ha: boolean
  /** Interval between two traffic samples, µs. */
  readonly sample: number
  /** Time of day at which the run starts, µs after midnight. Without it, the clock shows elapsed time. */
  readonly startsAt?: number
  /** Draws neither the count of votes nor the leader, for an audience that does not know them yet. */
  readonly hideVotes?: boolean
  /** Without it, the drawing is inferred from what the cluster has. */
  readonly drawing?: Drawing
  /** --node-monitor-period, µs. */
  readonly nodeMonitorPeriod: number
  /** --node-monitor-grace-period, µs. */
  readonly nodeMonitorGracePeriod: number
  /** --node-eviction-rate: nodes tainted NoExecute per second and per zone. */
  readonly nodeEvictionRate: number
  /** Interval between two renewals of a node's Lease, µs. */
  readonly nodeLeaseRenewInterval: number
  /** --default-unreachable-toleration-seconds. */
  readonly defaultUnreachableTolerationSeconds: number
  /** --leader-elect-lease-duration of the controller manager and the scheduler, µs. */
  readonly leaderElectLeaseDuration: number
  /** --leader-elect-renew-deadline, µs. */
  readonly leaderElectRenewDeadline: number
  /** --leader-elect-retry-period, µs. */
  readonly leaderElectRetryPeriod: number
  /** --pod-max-in-unschedulable-pods-duration of the scheduler, µs. */
  readonly pendingPodRetryDelay: number
  /**
   * Nodes that are still tainted when evictions stop in a partly lost zone. The real controller queues nodes before it
   * evaluates their zone, and up to two get through in the recordings.
   */
  readonly taintsBeforeEvictionsStop: number
  /** Time for a watch to deliver a change, µs. Only the audit sets it, to play a large cluster in fewer passes. */
  readonly watchDelay?: number
}

export interface PlatformDescription {
  /** A virtual IP moves only between sites with the same `subnet`, or with none. */
  readonly sites: readonly { readonly name: string; readonly subnet?: string }[]
  readonly hosts: readonly HostDescription[]
  readonly vms: readonly VmDescription[]
  readonly storage?: StorageDescription
  readonly workloads?: readonly WorkloadDescription[]
  readonly service?: ServiceDescription
  readonly database?: DatabaseDescription
  /** Without it, clients reach any running site at once. */
  readonly entryPoint?: EntryPointDescription
  readonly clients?: readonly { readonly name: string; readonly site: string }[]
  readonly settings?: Partial<PlatformSettings>
}

export function settingsOf(description: PlatformDescription): PlatformSettings {
  const minor = description.settings?.minor ?? 32
  return {
    minor,
    controlPlaneKubeletLocalMode: minor >= 33,
    zones: true,
    leaseSpread: 10_000_000,
    ha: true,
    sample: 10_000_000,
    nodeMonitorPeriod: 5_000_000,
    nodeMonitorGracePeriod: minor >= 32 ? 50_000_000 : 40_000_000,
    nodeEvictionRate: 0.1,
    nodeLeaseRenewInterval: 10_000_000,
    defaultUnreachableTolerationSeconds: 300,
    leaderElectLeaseDuration: 15_000_000,
    leaderElectRenewDeadline: 10_000_000,
    leaderElectRetryPeriod: 2_000_000,
    pendingPodRetryDelay: 300_000_000,
    taintsBeforeEvictionsStop: 0,
    ...description.settings,
  }
}

/** These defaults, in µs, are illustrative and not measured. */
export const DEFAULT_BOOT_DURATION = 120_000_000
export const DEFAULT_STARTUP_DURATION = 10_000_000
export const DEFAULT_REQUEST_TIMEOUT = 10_000_000
export const DEFAULT_DNS_TTL = 300_000_000
export const DEFAULT_RESYNC_DURATION = 120_000_000

/** CloudNativePG's defaults, µs. */
export const DEFAULT_PROBE_PERIOD = 10_000_000
export const DEFAULT_SMART_SHUTDOWN_TIMEOUT = 180_000_000

export const LIMITS = {
  sites: 3,
  hosts: 20,
  vms: 60,
  workloads: 40,
  replicas: 30,
  clients: 6,
  name: 20,
  podName: 63,
  rate: 100_000,
} as const

export const DRAWINGS = ['sites', 'requests', 'entry-point', 'storage', 'spread'] as const
export type Drawing = (typeof DRAWINGS)[number]
