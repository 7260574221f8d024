/** What the rules may read about the loss of a site. `loss.ts` finds `LossFacts`, and `survival.ts` adds the rest. */
import type { Cause, Caveat } from '../model/codes.ts'
import type { Signs, Verdict, Volume, Webhook, Workload, WorkloadId, ZoneReport } from '../model/types.ts'
import type { Risk } from '../simulation/contention.ts'
import type { SimulationResult } from '../simulation/diagnosis.ts'

/** What is the same for every workload. */
export interface ClusterFacts {
  /** Whether the API answers once the loss has settled. */
  readonly api: ZoneReport['api']
  /** The names of the lost site's nodes. */
  readonly lostNodes: ReadonlySet<string>
  /** The lost site has every node. */
  readonly isOnlySite: boolean
  /** The lost nodes have a zone label, which no node of another site shares. */
  readonly isZoneLabelled: boolean
  /** Some nodes have no site, or are missing from the dump. */
  readonly hasUnplacedNodes: boolean
  /** Some ready nodes do not say how much room they have. */
  readonly lacksCapacity: boolean
  /** Every node is a VM on a stretched storage that stops. */
  readonly losesNodeDisks: boolean
}

/** What the loss takes from a workload, before any other one is judged. */
export interface LossFacts {
  readonly cluster: ClusterFacts
  readonly workload: Workload
  /** One for each order of evictions, as the simulator gave it. */
  readonly simulated: readonly SimulationResult[]
  /** Why nothing can replace its lost pods, even with an API and room. */
  readonly blockedBy?: Cause
  /** How many of its ready pods are on the lost site. */
  readonly lostPods: number
  /** How many of its volumes have their data on the lost site only. */
  readonly lostVolumes: number
  /** Those that other nodes could mount, but whose data is gone. */
  readonly goneVolumes: readonly Volume[]
  /** The volumes of which nothing says where their data is. */
  readonly unplacedVolumes: readonly Volume[]
  /** Its pods, or the cluster's workers, are on three sites or more. */
  readonly isOnThreeSites: boolean
  /** VMs fail over, and one of its volumes is tied to some nodes. */
  readonly movesPinnedVolume: boolean
  /** The DNS is interrupted, and the dump does not show whether it needs it. */
  readonly mayLoseDns: boolean
  /** An ingress whose unseen routes may lead to it loses its pods or its address. */
  readonly mayLoseIngress: boolean
  /** A webhook that may have to admit its new pods is interrupted. */
  readonly mayLoseWebhook: boolean
  /** A Service that the dump lacks may lead its calls to lost pods, or select its lost leader. */
  readonly mayReachLostPods: boolean
  /** The lost nodes that one of its settings names, with no other that is left. */
  readonly lostCalledNodes: readonly string[]
  /** A neighbour that runs the same program, and may be of the same cluster, loses pods. */
  readonly mayLoseOtherMembers: boolean
  /** It loses pods, and several of its members call themselves primaries. */
  readonly hasSeveralPrimaries: boolean
  /** It loses all its pods, and those of the namespaces that the dump lacks may take the room. */
  readonly mayLackRoom: boolean
}

/** Whether pods that may vote or copy each other keep enough members. */
export interface DataFacts {
  /** It is a known product with a row of `products/proofs.ts`, so its own rules weigh its members. */
  readonly isProved: boolean
  /** It is no known product, loses members, and a proof shows that those left are enough. */
  readonly holds: boolean
  /** Set if it would hold with a usual setting, which the dump does not show. */
  readonly assumed?: Caveat
  /** It loses members, and nothing shows that it holds. */
  readonly isUnsettled: boolean
  /** The same, and it has data or a majority to lose. */
  readonly isAtRisk: boolean
  /** It loses more drives than its parity covers. */
  readonly exceedsParity?: boolean
  /** It holds only with its default parity. */
  readonly assumesParity: boolean
}

/** What is left of a workload, once the outages of its storage and of what its new pods need are known. */
export interface WorkloadFacts extends LossFacts {
  /** Those of the workload. */
  readonly signs: Signs
  readonly data: DataFacts
  /** `simulated`, without the pods whose storage stops or that cannot start. */
  readonly results: readonly SimulationResult[]
  /** The result with the fewest pods at the end, then the longest outage. */
  readonly worst: SimulationResult
  /** Set if something that its new pods need is affected. */
  readonly wait?: Wait
  /** How many of its pods keep both their node and their storage. */
  readonly survivorCount: number
  /** One of its ready pods is on the lost site. */
  readonly losesPods: boolean
  /** It loses pods, and more than the share that a workload on three sites is meant to do without. */
  readonly needsNewPods: boolean
  /** It uses a folder of its nodes, whose content its new pods or its other members may miss. */
  readonly needsNodeFolder: boolean
  /** It serves as it should even if its lost pods never return. */
  readonly sparesLostPods: boolean
  /** Set if its storage stops with the site, then returns. */
  readonly storageReturn?: Outage
  /** The simulator replaces its pods, but what they wait for is in doubt. */
  readonly mayNotStart: boolean
  /** What the competition for nodes may do to it, in any order. */
  readonly risks: readonly Risk[]
}

/** The shared services that are left without a pod, or without an address, for a while or for good. */
export interface Interruptions {
  readonly lostDns: readonly Workload[]
  readonly lostIngresses: readonly Workload[]
  readonly webhooks: readonly Webhook[]
}

export interface SiteLoss {
  readonly interrupted: Interruptions
  /** At the positions of `Cluster.workloads`. */
  readonly workloads: readonly LossFacts[]
  /** One for each set that is split into several workloads and is no known product: its members, and their sum. */
  readonly sets: readonly { readonly positions: readonly number[]; readonly facts: LossFacts }[]
}

/** How something that pods need fares. `outageSeconds` is null if the outage does not end or is unknown. */
export type Outage = Pick<Verdict, 'outcome'> & Partial<Verdict> & { readonly outageSeconds: number | null }
export type StorageOutages = ReadonlyMap<Volume, readonly (Outage & { readonly server: Workload })[]>
/** How the worst of what a workload's new pods need fares. */
export type Wait = Outage & { readonly provider?: WorkloadId }
