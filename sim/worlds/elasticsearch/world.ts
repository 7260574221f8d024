/**
 * Entry point of the simulated Elasticsearch cluster: master election, cluster state publication, shard allocation and
 * client requests.
 */
import { NOBODY } from '../../kernel/queue.ts'
import type { Kernel, World } from '../../kernel/world.ts'
import { actionMethods, actionSchemas, startNode, type ElasticAction } from './actions.ts'
import { build } from './build.ts'
import {
  handleCheckTimeout,
  handleDisconnected,
  handleFollowerCheck,
  handleFollowerCheckResponse,
  handleLeaderCheck,
  handleLeaderCheckResponse,
} from './fault-detection.ts'
import {
  handleConnectionLost,
  handleAnswer,
  handleClientDeadline,
  handlePrimaryOpResponse,
  handleRead,
  handleReadResponse,
  handleRequest,
  handleRequestTimeout,
  retryPendingRequests,
  handlePeerLost,
} from './clients.ts'
import { descriptionSchema, validateDescription, type ElasticDescription } from './description.ts'
import {
  attemptElection,
  handleJoin,
  handlePeersResponse,
  handlePreVoteRequest,
  handlePreVoteResponse,
  handleStartJoin,
  handlePublishResponse,
} from './elections.ts'
import { EVENT_GROUPS, eventMethods } from './events.ts'
import { explainRefusal, modelLimits } from './french.ts'
import { inspect } from './inspect.ts'
import {
  handleApplyCommit,
  handleCommitAck,
  handleLagTimeout,
  handlePublish,
  handlePublishTimeout,
  submitTasks,
  handleShardReport,
  handleStores,
} from './publication.ts'
import {
  requestRecovery,
  failCopiesOnPeer,
  handleListStores,
  handleReconcileTimer,
  handleRecoveryDone,
  handleRecoveryData,
  handleReplicate,
  handleReplicateAck,
  handleReplicationRetry,
  handleStartRecovery,
  handlePrimaryOp,
} from './shards.ts'
import { Mode, SHARED_PROPERTIES, type ElasticState, type NodeState } from './state.ts'
import { holdWhilePaused, isUp, refuseConnection, dropIfLinkWasCut } from './transport.ts'
import { newestCommittedState, view, type ElasticView } from './view.ts'
import { Msg, ENUM_NAMES } from './enums.ts'
import { findPeers, forgetPeer, handlePeersRequest } from './discovery.ts'
import { handleCheckNext } from './checks.ts'
import { ScheduledKind, schedule, type Message, type Scheduled } from './scheduled.ts'

export const elasticsearch: World<ElasticDescription, ElasticState, ElasticAction, ElasticView> = {
  id: 'elasticsearch',
  messageSentEvent: 'message-sent',
  ...eventMethods,
  valueLabels: valueNamesOf,
  validateDescription,
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
  handle,
  deferWhilePaused: holdWhilePaused,
  view,
  groups: EVENT_GROUPS,
  inspect,
  modelLimits,
  explainRefusal,
  // A silent master is replaced after a minute, and a missing copy a minute later.
  stepTimeout: 300_000_000,
  immutableProperties: SHARED_PROPERTIES,
}
export default elasticsearch

function valueNamesOf(state: ElasticState, kind: string): readonly string[] | null {
  if (kind === 'node') return ['nobody', ...state.nodes.map(n => n.name), ...state.clients.map(c => c.description.name)]
  if (kind === 'client') return state.clients.map(c => c.description.name)
  if (kind === 'index') return state.indices.map(i => i.name)
  if (kind === 'site') return state.network.sites
  return ENUM_NAMES[kind] ?? null
}

/** Index creation is retried at this interval until it is committed, µs. */
const CREATE_INDEX_RETRY_DELAY = 1_000_000

function handle(state: ElasticState, kernel: Kernel, { kind, owner, body }: Scheduled): void {
  const node = state.nodes[owner]
  switch (kind) {
    case ScheduledKind.Message:
      return receive(state, kernel, body)
    case ScheduledKind.Start:
      return isUp(kernel, body) ? undefined : startNode(state, kernel, state.nodes[body])
    case ScheduledKind.FindPeers:
      return findPeers(state, kernel, node, body)
    case ScheduledKind.Election:
      return attemptElection(state, kernel, node, body)
    case ScheduledKind.CheckNext:
      return handleCheckNext(state, kernel, node, body)
    case ScheduledKind.CheckTimeout:
      return handleCheckTimeout(state, kernel, node, body)
    case ScheduledKind.PublishTimeout:
      return handlePublishTimeout(state, kernel, node, body)
    case ScheduledKind.LagTimeout:
      return handleLagTimeout(state, kernel, node, body)
    case ScheduledKind.Reroute:
      return submitTasks(state, kernel, node, { kind: 'reroute' })
    case ScheduledKind.CreateIndex:
      return createIndex(state, kernel, body)
    case ScheduledKind.RecoveryDone:
      return handleRecoveryDone(state, kernel, node, body)
    case ScheduledKind.ReconcileCopies:
      return handleReconcileTimer(state, kernel, node)
    case ScheduledKind.RecoveryRetry:
      return requestRecovery(state, kernel, node, body)
    case ScheduledKind.ReplicationRetry:
      return handleReplicationRetry(state, kernel, node, body)
    case ScheduledKind.RetryRequests:
      return retryPendingRequests(state, kernel, node)
    case ScheduledKind.RequestTimeout:
      return handleRequestTimeout(state, kernel, node, body)
    case ScheduledKind.ClientDeadline:
      return handleClientDeadline(state, kernel, body)
    default:
      throw new Error(`invariant elasticsearch/due-known: unknown scheduled event kind ${kind satisfies never}`)
  }
}

function createIndex(state: ElasticState, kernel: Kernel, indexId: number): void {
  if (newestCommittedState(state)?.shards.some(s => s.indexId === indexId)) return
  const master = state.nodes.find(
    n => n.mode === Mode.Leader && isUp(kernel, n.index) && n.appliedState?.term === n.term,
  )
  if (master) submitTasks(state, kernel, master, { kind: 'create', indexId })
  schedule(kernel, CREATE_INDEX_RETRY_DELAY, ScheduledKind.CreateIndex, NOBODY, indexId)
}

function receive(state: ElasticState, kernel: Kernel, message: Message): void {
  if (dropIfLinkWasCut(state, kernel, message)) return
  if (message.to >= state.nodes.length) return deliverToClient(state, kernel, message)
  if (!isUp(kernel, message.to)) return refuseConnection(state, kernel, message)
  const node = state.nodes[message.to]
  if (node.unreachablePeers.length > 0) node.unreachablePeers = node.unreachablePeers.filter(p => p !== message.from)
  MESSAGE_HANDLERS[message.kind](state, kernel, node, message)
}

function deliverToClient(state: ElasticState, kernel: Kernel, message: Message): void {
  if (message.kind === Msg.Answer) handleAnswer(state, kernel, message)
  else handleConnectionLost(state, kernel, state.clients[message.to - state.nodes.length], message.from)
}

type Handler = (state: ElasticState, kernel: Kernel, node: NodeState, message: Message) => void

const MESSAGE_HANDLERS: Readonly<Record<number, Handler>> = {
  [Msg.PeersRequest]: handlePeersRequest,
  [Msg.PeersResponse]: handlePeersResponse,
  [Msg.PreVoteRequest]: handlePreVoteRequest,
  [Msg.PreVoteResponse]: handlePreVoteResponse,
  [Msg.StartJoin]: handleStartJoin,
  [Msg.Join]: handleJoin,
  [Msg.Publish]: handlePublish,
  [Msg.PublishResponse]: handlePublishResponse,
  [Msg.ApplyCommit]: handleApplyCommit,
  [Msg.CommitAck]: handleCommitAck,
  [Msg.FollowerCheck]: handleFollowerCheck,
  [Msg.FollowerCheckResponse]: handleFollowerCheckResponse,
  [Msg.LeaderCheck]: handleLeaderCheck,
  [Msg.LeaderCheckResponse]: handleLeaderCheckResponse,
  [Msg.Disconnected]: handleConnectionClosed,
  [Msg.ShardStarted]: handleShardReport,
  [Msg.ShardFailed]: handleShardReport,
  [Msg.ListStores]: handleListStores,
  [Msg.Stores]: handleStores,
  [Msg.StartRecovery]: handleStartRecovery,
  [Msg.RecoveryData]: handleRecoveryData,
  [Msg.PrimaryOp]: handlePrimaryOp,
  [Msg.PrimaryOpResponse]: handlePrimaryOpResponse,
  [Msg.Replicate]: handleReplicate,
  [Msg.ReplicateAck]: handleReplicateAck,
  [Msg.Read]: handleRead,
  [Msg.ReadResponse]: handleReadResponse,
  [Msg.Request]: handleRequest,
}

function handleConnectionClosed(state: ElasticState, kernel: Kernel, node: NodeState, { from }: Message): void {
  forgetPeer(state, kernel, node, from)
  handleDisconnected(state, kernel, node, from)
  failCopiesOnPeer(state, kernel, node, from)
  handlePeerLost(state, kernel, node, from)
}
