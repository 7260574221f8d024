/** Builds what the UI shows of the Elasticsearch cluster at one instant: plain data, with names instead of ids. */
import type { Micros } from '../../kernel/time.ts'
import { isIsolated, linkViews, statusOf, type LinkView } from '../../topology/view.ts'
import { isLostInTransit } from '../../kernel/network.ts'
import type { Kernel } from '../../kernel/world.ts'
import { healthOf } from './allocation.ts'
import { ERROR_MESSAGES, requestLabelOf } from './labels.ts'
import { isWriteBlocked, localCopyOf, shardByKey } from './shards.ts'
import {
  CopyStatus,
  isRelocationTarget,
  Mode,
  NO_NODE,
  Outcome,
  fromShardKey,
  toShardKey,
  type ClusterState,
  type Copy,
  type ElasticState,
  type NodeState,
  type Request,
} from './state.ts'
import { isUp } from './transport.ts'
import { EndReason, Msg, ENUM_NAMES } from './enums.ts'
import { backoffWindow } from './discovery.ts'
import { ScheduledKind, pendingEntries } from './scheduled.ts'

export type { LinkView } from '../../topology/view.ts'

export interface CopyView {
  readonly index: string
  readonly shard: number
  /** Primary or replica, as in `_cat/shards`. */
  readonly prirep: 'p' | 'r'
  readonly state: 'STARTED' | 'RELOCATING' | 'INITIALIZING' | 'UNASSIGNED'
  readonly docs: number
  /** '' while unassigned. */
  readonly node: string
  /** Remaining allocation delay, µs. */
  readonly delay: Micros
  /** Destination node, present only while the state is RELOCATING. */
  readonly relocatingTo?: string
}

interface ElectionDrawView {
  /** From 1. */
  readonly attempt: number
  readonly startedAt: Micros
  readonly endsAt: Micros
  /** Upper bound of its random part, µs. */
  readonly window: Micros
}

export interface NodeView {
  readonly name: string
  readonly site: string
  readonly status: 'up' | 'down' | 'paused'
  /** It has never run. */
  readonly unborn?: true
  readonly isolated?: true
  readonly eligible: boolean
  readonly votingOnly: boolean
  readonly data: boolean
  /** `node.role` of _cat/nodes: "m", "mv", "d". */
  readonly roles: string
  readonly mode: 'candidate' | 'master' | 'follower'
  readonly term: number
  /** Versions of the node's last accepted and last applied cluster states. */
  readonly accepted: number
  readonly applied: number
  /** Name of the master it knows, or ''. */
  readonly master: string
  /** The node is in the latest committed voting configuration. */
  readonly voter: boolean
  /** The node rejects writes because it has no master or no cluster state yet. */
  readonly blocked: boolean
  readonly votes: number
  /** The node it voted for in its current term, or ''. */
  readonly votedFor: string
  /** Upper bound of the random delay before its next election attempt, µs. 0 if none is scheduled. */
  readonly electionWindow: Micros
  /** The wait before that attempt, µs. Null if none is scheduled. */
  readonly electionTimer: { readonly startedAt: Micros; readonly endsAt: Micros } | null
  /** Its waits before its last two attempts, oldest first. They stay once the election is over. */
  readonly electionDraws: readonly ElectionDrawView[]
  /** The nodes whose vote it has received in its current term. A master keeps them. */
  readonly votesFrom: readonly string[]
  /** When it last stopped, µs, or -1. */
  readonly stoppedAt: Micros
  /** It stopped with its site. */
  readonly isPoweredOff: boolean
  readonly copies: readonly CopyView[]
}

/** A state of the cluster, as _cat shows it. */
export interface ClusterView {
  readonly master: string
  readonly term: number
  readonly version: number
  readonly health: 'green' | 'yellow' | 'red'
  readonly nodes: readonly string[]
  /** The voting configuration, and the number of votes that a decision needs. */
  readonly voters: readonly string[]
  readonly quorum: number
  readonly shards: readonly CopyView[]
}

export interface MessageView {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly type: string
  readonly term: number
  readonly version: number
  readonly refused: boolean
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  /** The message is expected to be lost: its link was cut, or its recipient is down. */
  readonly doomed: boolean
  /** It publishes a state in which one of its recipient's replicas becomes primary. */
  readonly promotes?: true
}

export interface RequestView {
  readonly id: number
  readonly kind: 'index' | 'count'
  readonly label: string
  readonly node: string
  readonly sentAt: Micros
  /** Negative while the request is pending. */
  readonly answeredAt: Micros
  readonly outcome: 'waiting' | 'ok' | 'failed' | 'unknown'
  /** Elasticsearch's error message. Empty while pending and on success. */
  readonly error: string
  readonly docs: number
}

export interface ClientView {
  readonly name: string
  readonly site: string
  /** The nodes that it can send a request to. */
  readonly contacts: readonly string[]
  readonly requests: readonly RequestView[]
  /** Numbers of successful requests and of all requests; `requests` holds only the latest. */
  readonly ok: number
  readonly total: number
}

export interface ElasticView {
  readonly sites: readonly string[]
  readonly nodes: readonly NodeView[]
  /** The newest committed state, or null before the first. */
  readonly cluster: ClusterView | null
  /** The cluster as seen by each running master. There can be several during a split brain. */
  readonly masters: readonly ClusterView[]
  /** minimum_master_nodes, or 0 when it is not set. */
  readonly minimumMasterNodes: number
  readonly awareness: boolean
  readonly forcedZones: readonly string[]
  readonly indices: readonly { readonly name: string; readonly shards: number; readonly replicas: number }[]
  readonly messages: readonly MessageView[]
  readonly links: readonly LinkView[]
  /** When a node last stopped or a link was last cut, µs; negative if neither has happened. */
  readonly lastFailureAt: Micros
  /** When a node last applied a cluster state, as it does in every recovery, µs. */
  readonly lastStateAt: Micros
  readonly clients: readonly ClientView[]
}

const MODES = ['candidate', 'master', 'follower'] as const
const HEALTHS = ['green', 'yellow', 'red'] as const
const COPY_STATES = ['UNASSIGNED', 'INITIALIZING', 'STARTED'] as const
const OUTCOMES = ['waiting', 'ok', 'failed', 'unknown'] as const
const MAX_REQUESTS_PER_CLIENT = 12

export function view(state: ElasticState, kernel: Kernel): ElasticView {
  const newest = newestCommittedState(state)
  return {
    sites: state.network.sites,
    nodes: state.nodes.map(n => nodeView(state, kernel, n, newest)),
    cluster: newest && clusterView(state, kernel, newest),
    masters: state.nodes.flatMap(n => {
      const committed = n.mode === Mode.Leader && isUp(kernel, n.index) ? latestStateCommittedBy(state, n) : undefined
      return committed ? [clusterView(state, kernel, committed)] : []
    }),
    minimumMasterNodes: state.settings.minimumMasterNodes ?? 0,
    awareness: state.settings.awareness,
    forcedZones: state.settings.forcedZones,
    indices: state.indices.map(({ name, shards, replicas }) => ({ name, shards, replicas })),
    messages: messageViews(state, kernel),
    links: linkViews(state.network),
    lastFailureAt: Math.max(...state.network.cutAt, ...state.nodes.map(node => node.stoppedAt)),
    lastStateAt: Math.max(...state.nodes.map(node => node.appliedAt)),
    clients: state.clients.map(({ index, description: { name, site, nodes } }) => {
      const requests = state.requests.filter(r => r.client === index)
      return {
        name,
        site,
        contacts: nodes,
        requests: requests.slice(-MAX_REQUESTS_PER_CLIENT).map(r => requestView(state, r)),
        ok: requests.filter(r => r.outcome === Outcome.Ok).length,
        total: requests.length,
      }
    }),
  }
}

export function newestCommittedState({ nodes }: ElasticState): ClusterState | null {
  return nodes.reduce<ClusterState | null>(
    (best, { appliedState }) =>
      appliedState !== null &&
      (best === null ||
        appliedState.version > best.version ||
        (appliedState.version === best.version && appliedState.term > best.term))
        ? appliedState
        : best,
    null,
  )
}

/** A master's latest committed state. Looks at all nodes, because the master applies a state last. */
function latestStateCommittedBy({ nodes }: ElasticState, master: NodeState): ClusterState | undefined {
  return nodes
    .flatMap(({ appliedState }) =>
      appliedState?.term === master.term && appliedState.master === master.index ? [appliedState] : [],
    )
    .toSorted((a, b) => b.version - a.version)[0]
}

const nameOf = (state: ElasticState, node: number) => state.nodes[node]?.name ?? ''

function nodeView(state: ElasticState, kernel: Kernel, node: NodeState, newest: ClusterState | null): NodeView {
  const { name, site, isMasterEligible, isVotingOnly, isDataNode, mode, term } = node
  const isRunning = isUp(kernel, node.index)
  return {
    name,
    site: state.network.sites[site],
    status: statusOf(kernel, node.index),
    ...(kernel.processes[node.index].incarnation === 0 && { unborn: true as const }),
    ...(isIsolated(state.network, kernel, node.index) && { isolated: true as const }),
    eligible: isMasterEligible,
    votingOnly: isVotingOnly,
    data: isDataNode,
    roles: `${isDataNode ? 'd' : ''}${isMasterEligible ? 'm' : ''}${isVotingOnly ? 'v' : ''}`,
    // A voting-only node wins an election only to hand its state over. It never commits one.
    mode: isRunning && !(isVotingOnly && mode === Mode.Leader) ? MODES[mode] : 'candidate',
    term,
    accepted: node.acceptedState.version,
    applied: node.appliedState?.version ?? 0,
    master: isRunning ? nameOf(state, node.leader) : '',
    voter: votersOf(state, newest ?? node.acceptedState).includes(node.index),
    blocked: isWriteBlocked(node),
    votes: isRunning && mode === Mode.Candidate ? node.joins.length : 0,
    votedFor: isRunning && node.lastJoin?.term === term ? nameOf(state, node.lastJoin.to) : '',
    electionWindow: isRunning && node.isSchedulingElections ? backoffWindow(node.electionAttemptCount - 1) : 0,
    electionTimer: isRunning && node.isSchedulingElections ? node.electionTimer : null,
    electionDraws: isRunning ? electionDrawsOf(node) : [],
    votesFrom: isRunning ? node.joins.map(join => nameOf(state, join.from)) : [],
    stoppedAt: node.stoppedAt,
    isPoweredOff: node.isPoweredOff,
    copies: node.copies.map(c => ({
      index: state.indices[fromShardKey(c.shardKey).indexId].name,
      shard: fromShardKey(c.shardKey).shardId,
      prirep: c.isPrimary ? 'p' : 'r',
      node: name,
      docs: c.docIds.length,
      delay: 0,
      state: !c.isOpen ? 'UNASSIGNED' : c.isStarted ? 'STARTED' : 'INITIALIZING',
      ...(isRunning &&
        c.isOpen &&
        relocationView(state, shardByKey(node.appliedState, c.shardKey)?.copies ?? [], c.allocationId)),
    })),
  }
}

/** Before version 7 there is no voting configuration: every master-eligible node votes. */
function votersOf({ settings, nodes }: ElasticState, cluster: ClusterState): readonly number[] {
  if (settings.minimumMasterNodes === null) return cluster.votingConfig
  return nodes.filter(node => node.isMasterEligible).map(node => node.index)
}

function clusterView(state: ElasticState, { now }: Kernel, cluster: ClusterState): ClusterView {
  const { minimumMasterNodes } = state.settings
  return {
    master: nameOf(state, cluster.master),
    term: cluster.term,
    version: cluster.version,
    health: HEALTHS[healthOf(cluster)],
    nodes: cluster.nodes.map(n => nameOf(state, n)),
    voters: votersOf(state, cluster).map(n => nameOf(state, n)),
    quorum: minimumMasterNodes ?? Math.floor(cluster.votingConfig.length / 2) + 1,
    shards: cluster.shards.flatMap(({ indexId, shardId, copies }) =>
      copies
        .filter(c => !isRelocationTarget(c))
        .map((c): CopyView => ({
          index: state.indices[indexId].name,
          shard: shardId,
          prirep: c.isPrimary ? 'p' : 'r',
          state: COPY_STATES[c.status],
          node: nameOf(state, c.node),
          docs:
            c.node === NO_NODE || c.status !== CopyStatus.Started
              ? 0
              : (localCopyOf(state.nodes[c.node], toShardKey(indexId, shardId))?.docIds.length ?? 0),
          delay: Math.max(0, c.delayedUntil - now),
          ...relocationView(state, copies, c.allocationId),
        })),
    ),
  }
}

function relocationView(state: ElasticState, copies: readonly Copy[], allocation: number) {
  const target = copies.find(c => c.sourceAllocationId === allocation)
  return target && { state: 'RELOCATING' as const, relocatingTo: nameOf(state, target.node) }
}

function messageViews(state: ElasticState, kernel: Kernel): MessageView[] {
  const views: MessageView[] = []
  const endpointName = (i: number) => state.network.endpoints[i].name
  for (const { kind, seq, at, body } of pendingEntries(kernel.queue)) {
    if (kind !== ScheduledKind.Message) continue
    const { from, to, term, version, isRefused, sentAt, kind: type } = body
    // Not drawn: messages to self, fault detection checks and connection closures.
    if (from === to || (type >= Msg.FollowerCheck && type <= Msg.Disconnected)) continue
    views.push({
      id: seq,
      from: endpointName(from),
      to: endpointName(to),
      type: ENUM_NAMES.message[type],
      term,
      version,
      refused: isRefused,
      sentAt,
      arrivesAt: at,
      doomed: isLostInTransit(state.network, from, to, sentAt) || (to < state.nodes.length && !isUp(kernel, to)),
      ...(type === Msg.Publish && promotesReplica(body.state, state.nodes[to]) && { promotes: true as const }),
    })
  }
  return views
}

const promotesReplica = (published: ClusterState | null, { copies }: NodeState) =>
  copies.some(
    ({ isOpen, isPrimary, shardKey, allocationId }) =>
      isOpen &&
      !isPrimary &&
      shardByKey(published, shardKey)?.copies.some(copy => copy.isPrimary && copy.allocationId === allocationId),
  )

function requestView(state: ElasticState, request: Request): RequestView {
  return {
    id: request.id,
    kind: request.kind,
    label: requestLabelOf(state, request),
    node: nameOf(state, request.node),
    sentAt: request.sentAt,
    answeredAt: request.answeredAt,
    outcome: OUTCOMES[request.outcome],
    error: ERROR_MESSAGES[OUTCOMES[request.outcome] === 'ok' ? EndReason.None : request.endReason],
    docs: request.docCount,
  }
}

const electionDrawsOf = ({ previousElectionTimer, electionTimer, electionAttemptCount }: NodeState) =>
  [previousElectionTimer, electionTimer]
    .map((timer, i) => ({ ...timer, attempt: electionAttemptCount - 1 + i }))
    .filter(({ attempt }) => attempt > 0)
    .map(draw => ({ ...draw, window: backoffWindow(draw.attempt - 1) }))
