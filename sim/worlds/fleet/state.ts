/**
 * State of the fleet world (clusters on several sites, their users and one replicated database), as plain data. Sites,
 * clusters and user groups are indexed in description order.
 */
import type { Network } from '../../kernel/network.ts'
import type { Micros } from '../../kernel/time.ts'
import type { ImmutableProperties } from '../../kernel/clone.ts'
import type { FleetDescription } from './description.ts'
import { isStopped, type NamedPart } from '../../topology/stopped-parts.ts'
import { controlPlaneNames, type Part } from './parts.ts'

export interface Site {
  readonly name: string
  isUp: boolean
  /** The machines' management controllers (BMC) answer unless the site has no power. */
  isBmcReachable: boolean
  /** Start of the one-second window over which the site's capacity is counted. */
  windowStartedAt: Micros
  requestsInWindow: number
}

export interface Cluster {
  readonly name: string
  /** On each site: the control plane nodes that vote, and the requests per second that can be served. */
  readonly parts: { readonly site: number; voters: number; readonly capacity: number }[]
  /** With the management hub. */
  isRegistered: boolean
  /** Version of the hub policy that the cluster has applied, or 0. */
  policyVersion: number
  /** Number of changes accepted by the cluster's API. */
  revision: number
  hasQuorum: boolean
  wasQuorumRestored: boolean
}

export type Role = 'primary' | 'copy' | 'arbiter'

/** Where an epoch's history branches from its parent's. Both fields are 0 for the first epoch. */
export interface EpochOrigin {
  readonly parentEpoch: number
  readonly branchSeq: number
}

export interface DatabaseNode {
  readonly site: number
  role: Role
  /** Latest epoch known to this node. The highest epoch wins. */
  epoch: number
  /** Sequence number of the node's last write, starting at 1. */
  seq: number
  /** Site of the primary known to this node. */
  primarySite: number
  /** Last contact with each node, by node index. For a heartbeat response, the time the heartbeat was sent. */
  lastContactAt: Micros[]
  /** Last sequence number confirmed by each node, by node index. */
  confirmedSeq: number[]
  /** In-sync replica sites, as last announced by the primary. Only they can fence or get the arbiter's vote. */
  announcedSyncReplicas: readonly number[]
  /** On the arbiter: the site it voted for in this epoch, or -1. */
  votedFor: number
  /** Replicas that the primary will drop once the arbiter has been informed. */
  replicasToDrop: readonly number[]
  /** On the primary: sites of the replicas that must confirm a synchronous write. */
  syncReplicas: readonly number[]
  /** The primary has dropped all its replicas, so it keeps quorum even if the arbiter fails. */
  isLastInSync: boolean
  /** The primary has restarted and rejects writes, because it may have been replaced. */
  isSuspended: boolean
  /** Writes acknowledged after a newer primary was promoted. */
  staleWriteCount: number
  /** Writes that the node discarded when it last stepped down as primary, or null if it never has. */
  discardedWriteCount: number | null
  /** Time at which the node began a failover or began waiting for its peers, or -1. */
  waitingSince: Micros
  fenceAttempts: number
}

interface UserGroup {
  readonly name: string
  targetSite: number
  /** The sites that a health check chooses from, the preferred one first. Empty if only a person moves the group. */
  entrySites: readonly number[]
  /** When that check last chose `targetSite`. */
  targetConfirmedAt: Micros
  readonly requestInterval: Micros
  readonly requestsPerWrite: number
  sentCount: number
  servedCount: number
  failedCount: number
  consecutiveFailures: { read: number; write: number }
  /** Send time of the first failed write since the last successful one, or -1. */
  writesFailingSince: Micros
  /** The most recently sent write that has ended, or null before the first. */
  lastWrite: { readonly sentAt: Micros; readonly result: RequestResult } | null
}

export interface Request {
  readonly id: number
  readonly userGroup: number
  readonly isWrite: boolean
  readonly sentAt: Micros
}

/** A write applied on the primary but not acknowledged yet. */
export interface PendingWrite {
  readonly request: Request
  readonly seq: number
  readonly epoch: number
  readonly site: number
}

export type RequestResult = 'served' | 'overload' | 'timeout' | 'no-primary'
export type LogPosition = Readonly<Pick<DatabaseNode, 'epoch' | 'seq'>>

interface Heartbeat {
  readonly epoch: number
  readonly sentAt: Micros
  readonly syncReplicas: readonly number[]
}

export interface MessageBodies {
  /** A user's request, its response, and a write forwarded to the primary. */
  request: Request
  answer: { readonly request: Request; readonly result: RequestResult }
  forward: Request
  /** Replicated writes, and their confirmation. */
  copy: LogPosition
  copied: LogPosition
  /** A heartbeat and its response. */
  beat: Heartbeat
  alive: Heartbeat & { readonly primarySite: number }
  /** A power-off order to a BMC, and its confirmation. */
  fence: null
  fenced: null
  /** A vote request to the arbiter, and the vote. */
  ballot: { readonly primarySite: number }
  voice: { readonly primarySite: number }
  /** An agent's poll of the hub, and the policy sent back. */
  poll: { readonly cluster: number }
  orders: { readonly cluster: number; readonly policy: number }
}

export type MessageKind = keyof MessageBodies

/** A message in flight. An address is a site index, or `-1 - i` for user group i. */
export type Message<Kind extends MessageKind = MessageKind> = {
  [K in Kind]: {
    readonly id: number
    readonly kind: K
    readonly from: number
    readonly to: number
    readonly sentAt: Micros
    readonly arrivesAt: Micros
    readonly body: MessageBodies[K]
  }
}[Kind]

interface RecoveryMetrics {
  /** Time at which the primary was lost, or -1. */
  primaryLostAt: Micros
  /** Time from `primaryLostAt` to the next successful write, or -1 until then. */
  rto: Micros
  /** The epoch of the primary that was lost at `primaryLostAt`. */
  lostEpoch: number
  /** The `rto` of the outage that the last promotion ended, or -1 if it ended none. */
  failoverRto: Micros
  /** Time span of the acknowledged writes lost by the last promotion, or -1 before any promotion. */
  rpo: Micros
  lostWrites: number
  /** Those that a former primary has since discarded. */
  erasedWrites: number
}

export interface FleetState {
  readonly description: FleetDescription
  readonly network: Network
  readonly sites: Site[]
  readonly clusters: Cluster[]
  hub: { readonly site: number; isUp: boolean; policyVersion: number } | null
  readonly userGroups: UserGroup[]
  readonly nodes: DatabaseNode[]
  /** Acknowledgement times of the writes in the current epoch's history, indexed by sequence number - 1. */
  writeAckTimes: Micros[]
  epoch: number
  /** Indexed by epoch - 1. */
  readonly epochOrigins: EpochOrigin[]
  stoppedParts: readonly NamedPart<Part>[]
  pendingRequests: Request[]
  pendingWrites: PendingWrite[]
  messagesInFlight: Message[]
  lastRequestId: number
  lastMessageId: number
  readonly metrics: RecoveryMetrics
}

/** Properties with immutable values, which saved copies of the state can share. `name[]` means its items. */
export const SHARED: ImmutableProperties = [
  'messagesInFlight[]',
  'pendingRequests[]',
  'pendingWrites[]',
  'epochOrigins[]',
  'description',
]

export const majorityOf = (voters: number) => Math.floor(voters / 2) + 1

export const runsDatabase = (state: FleetState, site: number) =>
  state.sites[site].isUp && !isStopped(state, 'database', state.sites[site].name)

/** The application reads from the database of its own site. */
export const answersUsers = (state: FleetState, site: number) =>
  runsDatabase(state, site) && !isStopped(state, 'app', state.sites[site].name)

/** Leaves out the control planes that were stopped one by one, whatever the state of their site. */
export const startedVoters = (state: FleetState, { site, voters }: { site: number; voters: number }) =>
  controlPlaneNames(state.sites[site].name, voters).filter(name => !isStopped(state, 'control-plane', name)).length

export function canReach({ sites, network }: FleetState, from: number, to: number): boolean {
  return sites[from].isUp && sites[to].isUp && (from === to || network.siteCuts[from * network.sites.length + to] === 0)
}

/**
 * Sites on the side of the cluster that has quorum, or an empty list. The first is a voting site that reaches all the
 * others, as a leader would.
 */
export function quorumSites(state: FleetState, { parts }: Cluster): readonly number[] {
  const totalVoters = parts.reduce((sum, p) => sum + p.voters, 0)
  for (const { site, voters } of parts) {
    if (startedVoters(state, { site, voters }) === 0) continue
    const reachableParts = parts
      .filter(p => canReach(state, site, p.site) && canReach(state, p.site, site))
      .sort((a, b) => Number(b.site === site) - Number(a.site === site))
    if (reachableParts.reduce((sum, p) => sum + startedVoters(state, p), 0) >= majorityOf(totalVoters))
      return reachableParts.map(p => p.site)
  }
  return []
}

export const clusterAt = ({ clusters }: FleetState, site: number) =>
  clusters.find(c => c.parts.some(p => p.site === site))
export const nodeAt = ({ nodes }: FleetState, site: number) => nodes.find(n => n.site === site)
/** Running nodes that consider themselves primary and have not suspended writes. */
export const activePrimaries = (state: FleetState) =>
  state.nodes.filter(n => n.role === 'primary' && runsDatabase(state, n.site) && !n.isSuspended)
