/** The audit's data: the imported cluster, the user's answers and the report. */
import type { DatabaseDescription, WorkloadDescription } from '../worlds/platform/description.ts'
import type { NodeFields, NodeSelector } from '../worlds/platform/kubernetes/api-types.ts'
import type { Cause } from './causes.ts'
import type { Caveat } from './caveats.ts'
import type { Form } from './form.ts'

export interface ClusterNode {
  readonly name: string
  /** Empty without a zone label. */
  readonly zone: string
  readonly ready: boolean
  readonly runsApiServer: boolean
  readonly runsEtcd: boolean
  readonly nodeFields: NodeFields
}

export interface WorkloadId {
  readonly namespace: string
  readonly kind: string
  readonly name: string
}

export interface Workload extends WorkloadId {
  readonly desired: number
  readonly priority: number
  /** The simulator's description of it. `on` lists the nodes of the pods that are ready in the dump. */
  readonly model: WorkloadDescription & { readonly on: readonly string[] }
  /** What the simulator does not model about it. */
  readonly caveats: readonly Caveat[]
  /** The node affinity of each of its volumes that has one. */
  readonly volumeAffinities: readonly NodeSelector[]
}

export interface Cluster {
  readonly nodes: readonly ClusterNode[]
  readonly workloads: readonly Workload[]
  /** Pods that take room but count for no workload: unready, terminating, or part of the control plane. */
  readonly otherPods: readonly WorkloadDescription[]
  /** The Kubernetes version, such as 34 for 1.34. */
  readonly minorVersion?: number
  readonly hasPods: boolean
  readonly hasUnreadyControlPlanePod: boolean
  readonly database?: DatabaseDescription
  /** Set when the cluster comes from the form. */
  readonly form?: Form
}

/** What a dump cannot tell. */
export interface Answers {
  /** Site by node name. It takes precedence over the zone label, but does not label the node. */
  readonly sites?: Readonly<Record<string, string>>
  /** A list gives the site of each member of an external etcd. By default, etcd is where the dump shows it. */
  readonly etcd?: 'stacked' | 'managed' | readonly string[]
  /** The VMs that the hypervisor restarts on another site. */
  readonly failover?: 'none' | 'control-plane' | 'all'
  /** Whether volumes that are tied to no site survive the loss of any site. */
  readonly storageSurvives?: boolean
}

/** What-if changes: control planes in three zones, failover of their VMs, or `nodeTaintsPolicy: Honor`. */
export type Fix = 'third-zone' | 'failover' | 'honor'

/** Everything that an audit takes as input. */
export interface Setup {
  readonly cluster: Cluster
  readonly answers: Answers
  readonly fixes?: readonly Fix[]
}

/** `manual` waits for a person. `conditional` survives in the simulation, but has caveats. */
export type Outcome = 'down' | 'manual' | 'degraded' | 'unknown' | 'conditional' | 'recovers' | 'serving'

export interface WorkloadReport extends WorkloadId {
  readonly desired: number
  /** Pods that really serve, whatever the API believes. Null when the outcome is `unknown`. */
  readonly readyAfterLoss: number | null
  /** The settled count with no human action, in the worst of the simulated orders. */
  readonly readyAtEnd: number | null
  /** The same count in the best order. */
  readonly readyAtBest: number | null
  readonly outcome: Outcome
  /** Time with no pod serving; null if it does not end or is unknown. */
  readonly outageSeconds: number | null
  readonly cause: Cause
  readonly caveats: readonly Caveat[]
  /** French sentences. */
  readonly reason: string
}

/** The result of losing one site. */
export interface ZoneReport {
  readonly zone: string
  readonly api: 'up' | 'down' | 'unknown'
  readonly apiReason: string
  /** Worst first. */
  readonly workloads: readonly WorkloadReport[]
}

export interface CutReport {
  /** The site that is cut off from all others. */
  readonly zone: string
  /** The sites that keep the API; null if unknown. */
  readonly apiZones: readonly string[] | null
}

export interface Report {
  /** The API and every workload survive the loss of any site, and nothing is unknown or conditional. */
  readonly survives: boolean
  /** Worst first. */
  readonly zones: readonly ZoneReport[]
  readonly cuts: readonly CutReport[]
  /** What the input lacks and what is assumed, in French. */
  readonly notes: readonly string[]
}
