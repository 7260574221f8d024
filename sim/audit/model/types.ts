/** The audit's data: the imported cluster, the user's answers and the report. */
import type { WorkloadDescription } from '../../worlds/platform/description.ts'
import type { Labels, NodeFields, NodeSelector } from '../../worlds/platform/kubernetes/api-types.ts'
import type { Cause, Caveat } from './codes.ts'
import type { Product, Traits } from './product.ts'
import type { Restriction } from './restriction.ts'
import type { NodeIdentity } from './same-cluster.ts'

export type ControlPlaneComponent = 'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler'

export interface ClusterNode extends NodeIdentity {
  readonly ready: boolean
  readonly runsApiServer: boolean
  /** OpenShift's member of etcd that has no API server. */
  readonly isArbiter: boolean
  /** It has the role of an arbiter, which may be etcd's or a storage's. */
  readonly hasUnsureVote: boolean
  readonly runsEtcd: boolean
  /** `runsEtcd` comes from the node's role alone. */
  readonly isEtcdAssumed: boolean
  /** Whether each of its control-plane pods is known to be Ready. A component that runs outside a pod is absent. */
  readonly components: Readonly<Partial<Record<ControlPlaneComponent, boolean>>>
  readonly nodeFields: NodeFields
}

export interface WorkloadId {
  readonly namespace: string
  readonly kind: string
  readonly name: string
}

/** What a workload does. `admission` may serve a fail-closed webhook; a `controller` only acts through the API. */
export type Role = 'application' | 'platform' | 'controller' | 'dns' | 'ingress' | 'admission'

export interface Membership {
  readonly product: Product
  readonly installation: string
  readonly isVoter: boolean
  readonly holdsData: boolean
  /** Only its image tells its product, so other members of its installation may not have been found. */
  readonly isUnlabelled: boolean
}

export interface Volume {
  readonly name: string
  readonly storageClass: string
  readonly csiDriver: string
  /** ReadWriteOnce or ReadWriteOncePod, unless ready pods already mount it on several nodes. */
  readonly isForOneNode?: boolean
  /** Set if it names its Ceph cluster, which Rook names after its namespace. */
  readonly cephNamespace?: string
  readonly affinity?: NodeSelector
  /** The nodes of its healthy replicas, if the dump has Longhorn's Replica objects. */
  readonly replicaNodes?: readonly string[]
  /** The number of replicas that a Longhorn volume asks for. */
  readonly replicaCount?: number
  /** The traits of each group of pods that it needs one of: NFS server, CephFS metadata servers, share manager. */
  readonly servers: readonly Labels[]
}

/**
 * `stranded`: only nodes of the lost site can mount it. `lost`: others could, but its data is gone. `unknown`: nodes of
 * both sides can mount it, which says nothing about where its data is.
 */
export type VolumeFate = 'kept' | 'stranded' | 'lost' | 'unknown'

export interface ReadyPod {
  readonly name: string
  readonly node: string
  readonly isPrimary: boolean
  /** A Service selects it, and not the other members, by a label such as `role=master`. */
  readonly isLeader?: boolean
  /** It is the only leader, and its label says that it is a primary. */
  readonly isNamedPrimary?: boolean
  readonly labels: Labels
  readonly volumes: readonly Volume[]
}

/** An admission webhook without which new pods are refused or incomplete. Numbers are positions in `workloads`. */
export interface Webhook {
  /** The workloads behind its Service or, if `areBackendsKnown` is false, those that may be. */
  readonly backends: readonly number[]
  readonly areBackendsKnown: boolean
  /** The workloads whose new pods it must admit, and those for which the dump cannot tell. */
  readonly targets: readonly number[]
  readonly possibleTargets: readonly number[]
}

export interface Endpoints {
  readonly pods: readonly ReadyPod[]
  /** With `publishNotReadyAddresses`, lost pods stay among them even if the API is up. */
  readonly keepsLostPods?: boolean
}

/** Something that a workload needs: any one of `backends`, which are positions in `Cluster.workloads`. */
export interface Link {
  readonly backends: readonly number[]
  /** False if the dump only suggests it, as when a database is in the same Helm release. */
  readonly isCertain: boolean
  /** A file or a public host name leads to it: less than a variable, but more than a shared release. */
  readonly isMentioned?: boolean
  /** The dump lacks its Service, which may select any of their pods, and keep those that are lost. */
  readonly lacksService?: boolean
  /** The dump lacks its Service, which may be an ExternalName. */
  readonly mayBeAlias?: boolean
  /** Set if its Service is in a namespace of which the dump has no object. */
  readonly absentNamespace?: string
  /** It needs no DNS. */
  readonly isByIp?: boolean
  /** It leads to an agent of the network, which passes on its outages, and none of the doubts on its own pods. */
  readonly isNetwork?: boolean
  /** Set if it leads to some pods only: those that it names, or that its Service selects for good. */
  readonly pods?: readonly string[]
  /** The pods behind each Service that it calls as a whole. */
  readonly endpoints?: readonly Endpoints[]
  /** Its Service selects the leader by a label. */
  readonly followsLeader?: boolean
  /** Its Service selects all members but the leader. `pods` are those of today. */
  readonly followsReplicas?: boolean
}

/** What a row of `proofs.ts` shows of a workload's data. */
export interface Proof {
  /** `primary`: its primary must be left. `answer`: the user must say that this storage survives. */
  readonly needs?: 'primary' | 'answer'
  /** How many members it can lose. */
  readonly losses: number
}

/** A replication setting of the dump. Its name is that of a rule, never a text of the dump. */
export interface ReplicationSetting {
  readonly name: string
  /** 0 or 1 for a switch, and NaN for a word or a hidden value. */
  readonly value: number
  /** No rule knows it, and its name is the word that drew attention to it. */
  readonly isUnknown?: boolean
}

export interface Workload extends WorkloadId {
  /** Set if it is judged with others, or as a known product. */
  readonly application?: WorkloadId
  /** The name of its Helm release or of its owner. */
  readonly release?: string
  /** What it calls. */
  readonly links?: readonly Link[]
  /** The nodes whose address it calls. One of each list is enough. */
  readonly calledNodes?: readonly (readonly string[])[]
  /** What a new pod needs in order to start, and a running one does not. */
  readonly startLinks?: readonly Link[]
  /** It uses ConfigMaps that were not exported. */
  readonly lacksConfigMaps?: boolean
  /** The resource of its operator that the dump lacks, as kubectl names it. */
  readonly absentResource?: string
  /** The proxies that publish it, if a route of the dump leads to it. */
  readonly entries?: readonly Link[]
  /** What authenticates its requests, what announces its address, and the proxies of routes that the dump lacks. */
  readonly gates?: readonly Link[]
  readonly restrictions?: readonly Restriction[]
  /** All that it does goes through the API. */
  readonly isController?: boolean
  /** Something suggests that it works through the API, but does not prove it. */
  readonly mayNeedApi?: boolean
  /** A StatefulSet whose pods keep no data and show no sign of knowing each other, such as a cache. */
  readonly hasIndependentPods?: boolean
  readonly proof?: Proof
  /** One list for each pod, resource or client that has some. */
  readonly replicationSettings?: readonly (readonly ReplicationSetting[])[]
  /** The controllers that may move the label of its leader, by position. */
  readonly operators?: readonly number[]
  /** What its operator must reach before it promotes a replica. One that the dump lacks has no backend. */
  readonly plugins?: readonly Link[]
  /** Set if it holds no data, and is judged apart from the workloads that it votes for: their positions. */
  readonly votesFor?: readonly number[]
  /** The node of the ready pod that its settings name as its primary. */
  readonly primaryNode?: string
  /** The dump has Services, and none that a route could use leads to it. */
  readonly isUnexposed?: boolean
  /** A DNS whose Service has `internalTrafficPolicy: Local`. */
  readonly isNodeLocalDns?: boolean
  readonly isStateful?: boolean
  /** The folders of the nodes that its pods use, other than the system's. */
  readonly nodeFolders?: readonly string[]
  /** Its operator's resource was read, and makes no write wait for a replica. */
  readonly isAsynchronous?: boolean
  /** How many voters its own settings list, which may include machines outside the dump. */
  readonly listedVoterCount?: number
  readonly role: Role
  readonly traits: Traits
  readonly membership?: Membership
  readonly pods: readonly ReadyPod[]
  /** Its controller already fails to create pods, for example because of a quota. */
  readonly cannotCreatePods?: boolean
  readonly desired: number
  readonly priority: number
  readonly canPreempt?: boolean
  /** The simulator's description of it. `on` lists the nodes of the pods that are ready in the dump. */
  readonly model: WorkloadDescription & { readonly on: readonly string[] }
  readonly signs: Signs
}

/** What the dump shows of a workload, and that the simulator does not model. `rules/doubt-rules.ts` reads them. */
export type Signs = Readonly<Partial<Record<LackSign | PlacementSign | StartSign | CallSign | DataSign, boolean>>>

type LackSign =
  | `lacks${'Pods' | 'Controller' | 'Volume' | 'LonghornPolicy' | 'ConfigMap' | 'Service'}`
  | 'hasUnreadField'
  | 'hasUnseenSettings'
type PlacementSign = 'hasOwnScheduler' | 'hasPodGates' | 'claimsDevices' | 'hasUnreadSelector' | 'hasOperator'
type StartSign = 'hasMixedPods' | 'hasSurplusPods' | 'hasUnreadyPods' | 'neverPullsImage' | 'hasMissingConfig'
type CallSign =
  | 'hasUnplacedCall'
  | 'hasUnseenTarget'
  | 'publishesLostPods'
  | `calls${'UnknownHost' | 'AbsentNamespace'}`
  | 'hasUnseenRoutes'
/** `hasMembers`: its pods may vote or copy each other, as they may if it `sharesNodeData`. */
type DataSign =
  'hasMembers' | 'sharesNodeData' | `${'claims' | 'mounts'}NodeFolder` | 'restartsEmpty' | 'hasScratchData'

/** Objects that can make a verdict worse, although no other object names them. */
export type UnseenKind = 'validating-webhooks' | 'mutating-webhooks' | 'routes' | 'advertisements'

/** What a dump provably lacks. `kinds` has the names that kubectl gives them. */
export type Missing = Readonly<Record<'namespaces' | 'kinds', readonly string[]>>

export interface Cluster {
  /** From the labels of its nodes, or else the name of the file. */
  readonly name?: string
  /** Files of a folder that are no kubectl output. */
  readonly skippedFiles?: readonly string[]
  readonly hasServices?: boolean
  /** What the dump has no object of. The cluster may have none, or the export may have left them out. */
  readonly unseenKinds: readonly UnseenKind[]
  readonly nodes: readonly ClusterNode[]
  readonly workloads: readonly Workload[]
  /** Pods that take room but count for no workload: unready, node helpers, or part of the control plane. */
  readonly otherPods: readonly WorkloadDescription[]
  /** The Kubernetes version, such as 34 for 1.34. */
  readonly minorVersion?: number
  readonly hasPods: boolean
  readonly missing?: Missing
  readonly webhooks: readonly Webhook[]
  /** One link to each Service, which settings that the dump lacks may name. */
  readonly services: readonly Link[]
  /** The nodes that run pods of the dump, and that it lacks. */
  readonly absentNodes: readonly string[]
  /** One of them runs a part of the control plane, whose votes therefore cannot be counted. */
  readonly lacksControlPlane: boolean
}

/** What a dump cannot tell. */
export interface Answers {
  /** The node label that names the site. By default, the zone, and the region too if it groups nodes differently. */
  readonly siteLabel?: string
  /** The only site of the API's load balancer, or `redundant`. Without an answer, the API is at best conditional. */
  readonly loadBalancer?: string
  /** Site by node name. It takes precedence over the zone label, but does not label the node. */
  readonly sites?: Readonly<Record<string, string>>
  /** A list gives the site of each member of an external etcd. By default, etcd is where the dump shows it. */
  readonly etcd?: 'stacked' | 'managed' | readonly string[]
  /** The VMs that the hypervisor restarts on another site. */
  readonly failover?: 'none' | 'control-plane' | 'all'
  /** The site of the stretched storage's witness, or `elsewhere`. Without an answer, what needs it is conditional. */
  readonly witness?: string
  /** Whether volumes that are tied to no site survive the loss of any site. */
  readonly storageSurvives?: boolean
  /** By storage class: the only site that has its data, or `redundant`. It takes precedence over `storageSurvives`. */
  readonly storageClasses?: Readonly<Record<string, string>>
  /** The namespaces and kinds that the user knows the dump to lack. */
  readonly acceptedGaps?: readonly string[]
}

/** What-if changes: control planes in three zones, failover of their VMs, or `nodeTaintsPolicy: Honor`. */
export type Fix = 'third-zone' | 'failover' | 'honor'

export interface Setup {
  readonly cluster: Cluster
  readonly answers: Answers
  readonly fixes?: readonly Fix[]
}

/** `manual` waits for a person. `conditional` survives in the simulation, but has caveats. */
export type Outcome = 'down' | 'manual' | 'degraded' | 'unknown' | 'conditional' | 'recovers' | 'serving'

export interface Verdict {
  readonly outcome: Outcome
  readonly cause: Cause
  readonly caveats: readonly Caveat[]
}

interface Line extends WorkloadId, Verdict {
  /** French sentences. */
  readonly reason: string
  /** A usual setting that the dump does not show, in French. A safe verdict never has one. */
  readonly assumption?: string
}

export interface WorkloadReport extends Line {
  readonly desired: number
  /** Ready pods on the lost site, and volumes that exist nowhere else. They are known whatever the outcome. */
  readonly lostPods: number
  readonly lostVolumes: number
  /** Pods that really serve, whatever the API believes. Null when the outcome is `unknown`. */
  readonly readyAfterLoss: number | null
  /** The settled count with no human action, in the worst of the simulated orders. */
  readonly readyAtEnd: number | null
  /** The same count in the best order. */
  readonly readyAtBest: number | null
  /** Time with no pod serving; null if it does not end or is unknown. */
  readonly outageSeconds: number | null
  /** The storage classes that the `storage` caveat is about. */
  readonly storageClasses?: readonly string[]
  /** The folders that the `local-disk` caveat is about. */
  readonly nodeFolders?: readonly string[]
}

/** One installation of a known product, which is then its `kind`, a set split into several workloads, or a workload. */
export interface ApplicationReport extends Line {
  readonly isPlatform: boolean
  /** The names of its workloads. */
  readonly workloads?: readonly string[]
  /** Its Helm release or its owner. Applications of one namespace that share it have one row in the table. */
  readonly release?: string
  /** Set if it is certainly out for a while, which its outcome may hide. Null if that time is unknown. */
  readonly outageSeconds?: number | null
  /** Set if the pods that are left serve, and others may join them, which a `conditional` outcome would hide. */
  readonly servesWhileReplaced?: true
  /** The applications that made its verdict worse. */
  readonly dependsOn?: readonly WorkloadId[]
  /** How many workloads need it, directly or not. Not set if it keeps serving. */
  readonly dependantCount?: number
  /** Set when applications suffer from its loss: what it is to them, such as « le DNS ». */
  readonly dependency?: string
  /** A few French words each: what it is made of, and the verdict. */
  readonly description: string
  readonly summary: string
}

export interface ZoneReport {
  readonly zone: string
  /** The node label whose value `zone` is. */
  readonly siteLabel: string
  readonly api: 'up' | 'down' | 'unknown'
  readonly apiReason: string
  /** The API as a line of the report. It also covers the controller manager and the scheduler. */
  readonly controlPlane: ApplicationReport
  /** Worst first. */
  readonly applications: readonly ApplicationReport[]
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
  readonly clusterName?: string
  /** Set if the report lists only these namespaces. */
  readonly namespaces?: readonly string[]
  /** No site has a finding: see `listFindings`. It says nothing of what is `unseen`. */
  readonly survives: boolean
  /** False if the input lacks nodes, sites, namespaces or a kind of object, so that nothing clears the cluster. */
  readonly isComplete: boolean
  readonly missing?: Missing
  /** Set if pods run on nodes that the input lacks. */
  readonly absentNodes?: readonly string[]
  /** Set if nodes have no site. */
  readonly unplacedNodes?: readonly string[]
  /** Set if no node has a site, which leaves `zones` empty: the rows that the table would have. */
  readonly unjudged?: readonly (WorkloadId & { readonly isPlatform: boolean })[]
  /** The workloads that lack pods before any loss. Those that have none are in no application. */
  readonly alreadyBroken: readonly (WorkloadId & { readonly ready: number; readonly desired: number })[]
  /** Worst first. */
  readonly zones: readonly ZoneReport[]
  readonly cuts: readonly CutReport[]
  /** The storage classes for which an answer is needed, or was given. */
  readonly storageClasses: readonly string[]
  /** What the audit could not see, in a few French words each. */
  readonly unseen: readonly string[]
  /** What the input lacks and what is assumed, in French. */
  readonly notes: readonly string[]
}
