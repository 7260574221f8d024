/** Builds what the UI draws of the simulated sites, clusters and database at one instant, with names instead of ids. */
import type { Micros } from '../../kernel/time.ts'
import { isCut, settingsOf } from '../../kernel/network.ts'
import type { Kernel } from '../../kernel/world.ts'
import type { Failover } from './description.ts'
import { lastCommonSeq, mayServe } from './epochs.ts'
import { canWriteFrom } from './requests.ts'
import {
  runsDatabase,
  canReach,
  clusterAt,
  quorumSites,
  nodeAt,
  majorityOf,
  activePrimaries,
  type FleetState,
  type MessageKind,
  type Role,
} from './state.ts'
import type { NamedPart } from '../../topology/stopped-parts.ts'
import type { Part } from './parts.ts'

export interface SiteView {
  readonly name: string
  readonly up: boolean
  /** The site's BMC is reachable, even if the machine is off. */
  readonly managed: boolean
  /** Name of the cluster on this site, or ''. */
  readonly cluster: string
  readonly voters: number
  /** The site is on the side of its cluster that has quorum. */
  readonly decides: boolean
  readonly capacity: number
  readonly holder: DatabaseNodeView | null
  readonly hub: { readonly up: boolean; readonly policy: number } | null
}

/** A site's database node. `epoch` numbers the primary that it follows, and `seq` its last write. */
export interface DatabaseNodeView {
  readonly role: Role
  readonly epoch: number
  readonly seq: number
  /** Number of acknowledged writes that the node lacks. */
  readonly behind: number
  /** Number of writes that no other node has. */
  readonly uncopied: number
  /** Number of writes that it discarded when it last stepped down as primary. Null if it never has. */
  readonly discarded: number | null
  /** The node considers itself primary but rejects writes. */
  readonly silent: boolean
  /** The replica has lost contact with its primary. */
  readonly doubts: boolean
  /** The share of its timeout that is left to a replica that cannot reach its primary. Otherwise null. */
  readonly timeoutLeft: number | null
}

export interface ClusterView {
  readonly name: string
  readonly sites: readonly string[]
  readonly registered: boolean
  /** Version of the hub policy that the cluster has applied, or 0. */
  readonly policy: number
  /** Number of changes accepted by the cluster's API. */
  readonly revision: number
  /** The cluster has quorum, which takes `needed` of its `voters`. */
  readonly decides: boolean
  readonly voters: number
  readonly needed: number
  /** Quorum was manually restored on a single site. */
  readonly restored: boolean
}

export interface UsersView {
  readonly name: string
  readonly to: string
  /** The site that a health check sends them to while it answers. Null if only a person moves them. */
  readonly preferred: string | null
  readonly sent: number
  readonly served: number
  readonly failed: number
  /** Time since which writes have been failing, µs, or -1. */
  readonly downSince: Micros
  /** Number of pending requests. */
  readonly waiting: number
  /** A write sent now would be confirmed. `downSince` changes only once one has ended. */
  readonly canWrite: boolean
  /** Between two requests, µs. */
  readonly interval: Micros
}
export interface LinkView {
  readonly from: string
  readonly to: string
  readonly cut: boolean
  readonly latency: Micros
}
export interface FlightView {
  readonly id: number
  /** The message's type. */
  readonly parcel: MessageKind
  /** Name of a site or a user group. */
  readonly from: string
  readonly to: string
  readonly sentAt: Micros
  readonly arrivesAt: Micros
}

export interface FleetView {
  readonly sites: readonly SiteView[]
  readonly links: readonly LinkView[]
  readonly clusters: readonly ClusterView[]
  readonly users: readonly UsersView[]
  /** By `stop-part`. */
  readonly stoppedParts: readonly NamedPart<Part>[]
  readonly messages: readonly FlightView[]
  readonly data: {
    readonly mode: 'async' | 'sync'
    readonly failover: Failover
    /** The failure detection timeout, µs. */
    readonly silence: Micros
    /** Sites that accept writes. More than one means split brain. */
    readonly primaries: readonly string[]
    /** Number of acknowledged writes. */
    readonly acked: number
    /** Includes those of a replaced primary that has stopped, which will discard them when it comes back. */
    readonly lostWrites: number
    /** Those that a former primary has discarded. */
    readonly erasedWrites: number
    /** The RPO, the RTO and the time at which the primary was lost are in µs, or -1 until measured. */
    readonly rpo: Micros
    readonly rto: Micros
    readonly lostAt: Micros
    /** The RTO of the outage that the last promotion ended, or -1. Unlike `rto`, a later outage leaves it as it is. */
    readonly failoverRto: Micros
  }
}

export function view(state: FleetState, kernel: Kernel): FleetView {
  const { sites, clusters, userGroups, messagesInFlight, metrics, network, description, writeAckTimes } = state
  const stoppedNodes = state.nodes.filter(node => !runsDatabase(state, node.site))
  const nameOf = (address: number) => (address >= 0 ? sites[address].name : userGroups[-1 - address].name)
  return {
    sites: sites.map(({ name, isUp: up, isBmcReachable: managed }, i) => {
      const cluster = clusterAt(state, i)
      const part = cluster?.parts.find(p => p.site === i)
      return {
        name,
        up,
        managed,
        cluster: cluster?.name ?? '',
        voters: part?.voters ?? 0,
        capacity: part?.capacity ?? 0,
        decides: cluster !== undefined && quorumSites(state, cluster).includes(i),
        holder: databaseNodeView(state, kernel, i),
        hub: state.hub?.site === i ? { up: state.hub.isUp && up, policy: state.hub.policyVersion } : null,
      }
    }),
    links: sites.flatMap((a, i) =>
      sites.slice(i + 1).map((b, k) => ({
        from: a.name,
        to: b.name,
        cut: isCut(network, i, i + 1 + k),
        latency: settingsOf(network, i, i + 1 + k).latency,
      })),
    ),
    clusters: clusters.map(c => {
      const voters = c.parts.reduce((sum, p) => sum + p.voters, 0)
      return {
        name: c.name,
        sites: c.parts.map(p => sites[p.site].name),
        registered: c.isRegistered,
        policy: c.policyVersion,
        revision: c.revision,
        decides: c.hasQuorum,
        voters,
        needed: majorityOf(voters),
        restored: c.wasQuorumRestored,
      }
    }),
    users: userGroups.map((u, i) => ({
      name: u.name,
      to: sites[u.targetSite].name,
      preferred: u.entrySites.length > 0 ? sites[u.entrySites[0]].name : null,
      sent: u.sentCount,
      served: u.servedCount,
      failed: u.failedCount,
      canWrite: canWriteFrom(state, kernel, u.targetSite) && u.lastWrite?.result !== 'overload',
      interval: u.requestInterval,
      downSince: u.writesFailingSince,
      waiting: state.pendingRequests.filter(r => r.userGroup === i).length,
    })),
    stoppedParts: state.stoppedParts,
    messages: messagesInFlight.map(({ id, kind: parcel, from, to, sentAt, arrivesAt }) => ({
      id,
      parcel,
      from: nameOf(from),
      to: nameOf(to),
      sentAt,
      arrivesAt,
    })),
    data: {
      mode: description.data.mode,
      failover: description.data.failover,
      silence: description.data.silence,
      primaries: activePrimaries(state).map(node => sites[node.site].name),
      acked: writeAckTimes.length,
      lostWrites: metrics.lostWrites + stoppedNodes.reduce((sum, node) => sum + node.staleWriteCount, 0),
      erasedWrites: metrics.erasedWrites,
      rpo: metrics.rpo,
      rto: metrics.rto,
      lostAt: metrics.primaryLostAt,
      failoverRto: metrics.failoverRto,
    },
  }
}

function databaseNodeView(state: FleetState, kernel: Kernel, site: number): DatabaseNodeView | null {
  const node = nodeAt(state, site)
  if (!node) return null
  const { role, epoch, seq, waitingSince, isSuspended, primarySite, lastContactAt } = node
  const silence = kernel.now - lastContactAt[state.nodes.findIndex(other => other.site === primarySite)]
  const isStillHearing = state.messagesInFlight.some(({ from, to }) => from === primarySite && to === site)
  const isCutOff = !isStillHearing && role === 'copy' && state.sites[site].isUp && !canReach(state, site, primarySite)
  const sharedSeqs = state.nodes.map(other => (other === node ? 0 : lastCommonSeq(state.epochOrigins, node, other)))
  return {
    role,
    epoch,
    seq,
    behind: role === 'arbiter' ? 0 : Math.max(0, state.writeAckTimes.length - seq),
    uncopied: seq - Math.max(...sharedSeqs),
    discarded: node.discardedWriteCount,
    silent: isSuspended || (role === 'primary' && !mayServe(state, kernel, node)),
    doubts: role === 'copy' && waitingSince >= 0,
    timeoutLeft: isCutOff ? Math.max(0, 1 - silence / state.description.data.silence) : null,
  }
}
