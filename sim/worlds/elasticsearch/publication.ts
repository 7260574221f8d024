/**
 * Two-phase publication of the cluster state. Nodes accept and persist a state. It is committed once a quorum of both
 * the last committed and the new voting configuration has accepted it. The master (`leader`) publishes one batch of
 * tasks at a time and applies the state last.
 *
 * Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Publishing the cluster state”; Java classes Publication and CoordinationState.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { healthOf, reroute, applyRoutingTasks } from './allocation.ts'
import { EventCode } from './events.ts'
import { canCommit, hasQuorum, isQuorum, reconfigure } from './quorum.ts'
import { reconcileCopies } from './shards.ts'
import { retryPendingRequests } from './clients.ts'
import { Mode, type ClusterState, type ElasticState, type NodeState, type Publication, type Task } from './state.ts'
import { send } from './transport.ts'
import { LeaveReason, ModeReason, Msg } from './enums.ts'
import { startFollowerChecks } from './checks.ts'
import { becomeCandidate, becomeFollower, ensureTermAtLeast, updateMaxTermSeen, currentVoteFor } from './mode.ts'
import { ScheduledKind, schedule, type Message } from './scheduled.ts'

/** cluster.publish.timeout and cluster.follower_lag.timeout, µs. */
const PUBLISH_TIMEOUT = 30_000_000
const LAG_TIMEOUT = 90_000_000

const toBitmask = (nodes: readonly number[]) => nodes.reduce((bits, n) => bits | (1 << n), 0)

export function submitTasks(state: ElasticState, kernel: Kernel, leader: NodeState, ...tasks: readonly Task[]): void {
  if (leader.mode !== Mode.Leader) return
  leader.tasks = [...leader.tasks, ...tasks]
  runTasks(state, kernel, leader)
}

function runTasks(state: ElasticState, kernel: Kernel, leader: NodeState): void {
  if (leader.mode !== Mode.Leader || leader.publication !== null || leader.tasks.length === 0) return
  const tasks = leader.tasks
  leader.tasks = []
  const next = computeNextState(state, kernel, leader, tasks)
  if (next !== null) publish(state, kernel, leader, next)
}

/** Returns the next cluster state, or null if the tasks change nothing. */
function computeNextState(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  tasks: readonly Task[],
): ClusterState | null {
  const previous = leader.acceptedState
  const isNewlyElected = tasks.some(t => t.kind === 'elected')
  let mustPublish = isNewlyElected
  const nodes = new Set(previous.nodes)
  if (isNewlyElected) nodes.add(leader.index)
  for (const task of tasks) {
    if (task.kind === 'joined') {
      // Publish even if the node is already a member: it needs a publication to complete its join.
      mustPublish = true
      if (nodes.has(task.node)) continue
      nodes.add(task.node)
      leader.storedCopiesByNode[task.node] = null
      recordEvent(kernel, EventCode.NodeJoined, leader.index + 1, task.node + 1, nodes.size)
    } else if (task.kind === 'left' && nodes.delete(task.node)) {
      leader.storedCopiesByNode[task.node] = null
      recordEvent(kernel, EventCode.NodeLeft, leader.index + 1, task.node + 1, task.reason, nodes.size)
    }
  }
  const members = [...nodes].sort((a, b) => a - b)
  const base = { ...previous, master: leader.index, nodes: members }
  const rerouted = reroute(state, kernel, leader, applyRoutingTasks(state, kernel, leader, base, tasks))
  // Only one reconfiguration can be in progress.
  const isConfigCommitted = previous.votingConfig.join() === previous.committedConfig.join()
  const votingConfig =
    isConfigCommitted && !isNewlyElected ? bestVotingConfig(state, leader, members) : previous.votingConfig
  const hasChanged =
    mustPublish ||
    members.join() !== previous.nodes.join() ||
    rerouted.shards !== previous.shards ||
    votingConfig.join() !== previous.votingConfig.join()
  if (!hasChanged) return null
  if (votingConfig.join() !== previous.votingConfig.join()) {
    const eligible = members.filter(n => state.nodes[n].isMasterEligible)
    recordEvent(
      kernel,
      EventCode.ConfigChanged,
      leader.index + 1,
      previous.version + 1,
      votingConfig.length,
      eligible.length,
      toBitmask(votingConfig),
    )
  }
  return { ...rerouted, term: leader.term, version: previous.version + 1, votingConfig }
}

function bestVotingConfig(state: ElasticState, leader: NodeState, members: readonly number[]): readonly number[] {
  const voters = leader.joins.map(j => j.from)
  const liveVoters = members.filter(n => state.nodes[n].isMasterEligible && voters.includes(n))
  const votingConfig = reconfigure(state, liveVoters, leader.index, leader.acceptedState.votingConfig)
  return state.settings.minimumMasterNodes !== null || isQuorum(votingConfig, voters)
    ? votingConfig
    : leader.acceptedState.votingConfig
}

function publish(state: ElasticState, kernel: Kernel, leader: NodeState, next: ClusterState): void {
  const publication: Publication = {
    state: next,
    votes: [],
    acceptedBy: [],
    appliedBy: [],
    faultyNodes: [],
    isCommitted: false,
  }
  leader.publication = publication
  startFollowerChecks(state, kernel, leader, next.nodes)
  recordEvent(
    kernel,
    EventCode.Published,
    leader.index + 1,
    next.term,
    next.version,
    next.nodes.length,
    next.votingConfig.length,
  )
  // If the targets cannot form a quorum, the master steps down before sending anything.
  if (!canReachQuorum(state, publication)) return becomeCandidate(state, kernel, leader, ModeReason.NoQuorum)
  schedule(kernel, PUBLISH_TIMEOUT, ScheduledKind.PublishTimeout, leader.index, next.version)
  // A voting-only master only hands its state over, to the nodes that can replace it.
  const isSkipped = (node: number) =>
    leader.isVotingOnly &&
    node !== leader.index &&
    (!state.nodes[node].isMasterEligible || state.nodes[node].isVotingOnly)
  for (const node of next.nodes)
    if (!isSkipped(node))
      send(state, kernel, leader.index, node, 'Publish', { term: next.term, version: next.version, state: next })
  for (const node of next.nodes) if (isSkipped(node)) markFaulty(state, kernel, leader, node)
}

export function handlePublish(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const next = message.state!
  ensureTermAtLeast(state, kernel, node, message.from, next.term)
  const { acceptedState } = node
  if (next.term !== node.term || (next.term === acceptedState.term && next.version <= acceptedState.version)) {
    recordEvent(kernel, EventCode.PublishRefused, node.index + 1, message.from + 1, next.term, next.version)
    send(state, kernel, node.index, message.from, 'PublishResponse', {
      isRefused: true,
      term: node.term,
      version: next.version,
    })
    return
  }
  node.acceptedState = next
  if (message.from !== node.index) becomeFollower(state, kernel, node, message.from)
  const join = currentVoteFor(node, message.from)
  send(state, kernel, node.index, message.from, 'PublishResponse', { term: node.term, version: next.version, join })
}

function currentPublication(leader: NodeState, version: number): Publication | null {
  const { publication } = leader
  return leader.mode === Mode.Leader && publication !== null && publication.state.version === version
    ? publication
    : null
}

export function recordPublishResponse(state: ElasticState, kernel: Kernel, leader: NodeState, message: Message): void {
  const publication = currentPublication(leader, message.version)
  if (publication === null) return
  // A voting-only master only transfers its state. It treats responses as failures, so that it steps down.
  if (message.isRefused || (leader.isVotingOnly && message.from !== leader.index))
    return markFaulty(state, kernel, leader, message.from)
  if (publication.faultyNodes.includes(message.from)) return
  publication.acceptedBy = [...publication.acceptedBy, message.from]
  if (state.nodes[message.from].isMasterEligible) publication.votes = [...publication.votes, message.from]
  if (publication.isCommitted) return sendCommit(state, kernel, leader, publication, message.from)
  if (canCommit(state, publication)) commit(state, kernel, leader, publication)
}

function commit(state: ElasticState, kernel: Kernel, leader: NodeState, publication: Publication): void {
  publication.isCommitted = true
  const { term, version, votingConfig } = publication.state
  recordEvent(
    kernel,
    EventCode.Committed,
    leader.index + 1,
    term,
    version,
    publication.votes.length,
    votingConfig.length,
  )
  for (const node of publication.acceptedBy) sendCommit(state, kernel, leader, publication, node)
  completeIfDone(state, kernel, leader, publication)
}

function sendCommit(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  { state: { term, version } }: Publication,
  node: number,
): void {
  if (node !== leader.index) send(state, kernel, leader.index, node, 'ApplyCommit', { term, version })
}

export function handleApplyCommit(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const { acceptedState } = node
  if (message.term !== node.term || acceptedState.term !== message.term || acceptedState.version !== message.version)
    return
  applyAcceptedState(state, kernel, node)
  send(state, kernel, node.index, message.from, 'CommitAck', { term: message.term, version: message.version })
}

function applyAcceptedState(state: ElasticState, kernel: Kernel, node: NodeState): void {
  if (node.acceptedState.committedConfig !== node.acceptedState.votingConfig)
    node.acceptedState = { ...node.acceptedState, committedConfig: node.acceptedState.votingConfig }
  node.appliedState = node.acceptedState
  node.appliedAt = kernel.now
  const { term, version } = node.appliedState
  recordEvent(kernel, EventCode.Applied, node.index + 1, term, version, healthOf(node.appliedState))
  reconcileCopies(state, kernel, node)
  retryPendingRequests(state, kernel, node)
}

export function handleCommitAck(state: ElasticState, kernel: Kernel, leader: NodeState, message: Message): void {
  if (leader.mode !== Mode.Leader || message.term !== leader.term) return
  leader.appliedVersionByNode[message.from] = Math.max(leader.appliedVersionByNode[message.from], message.version)
  const publication = currentPublication(leader, message.version)
  if (publication === null) return
  publication.appliedBy = [...publication.appliedBy, message.from]
  completeIfDone(state, kernel, leader, publication)
}

/** Stops waiting for a node. The master steps down if the remaining nodes cannot commit the publication. */
export function markFaulty(state: ElasticState, kernel: Kernel, leader: NodeState, node: number): void {
  const { publication } = leader
  if (
    publication === null ||
    publication.faultyNodes.includes(node) ||
    publication.appliedBy.includes(node) ||
    !publication.state.nodes.includes(node)
  )
    return
  publication.faultyNodes = [...publication.faultyNodes, node]
  if (publication.isCommitted) return completeIfDone(state, kernel, leader, publication)
  if (!canReachQuorum(state, publication))
    becomeCandidate(state, kernel, leader, leader.isVotingOnly ? ModeReason.StateTransfer : ModeReason.NoQuorum)
}

function canReachQuorum(state: ElasticState, { state: published, faultyNodes }: Publication): boolean {
  const remaining = published.nodes.filter(n => state.nodes[n].isMasterEligible && !faultyNodes.includes(n))
  return hasQuorum(state, published, remaining)
}

function completeIfDone(state: ElasticState, kernel: Kernel, leader: NodeState, publication: Publication): void {
  const pendingNodes = publication.state.nodes.filter(
    n => n !== leader.index && !publication.appliedBy.includes(n) && !publication.faultyNodes.includes(n),
  )
  if (pendingNodes.length === 0 && publication.isCommitted) completePublication(state, kernel, leader, publication)
}

function completePublication(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  { state: published }: Publication,
): void {
  leader.publication = null
  // -1 differs from every health, so a master that had applied no state always records one.
  const previousHealth = leader.appliedState === null ? -1 : healthOf(leader.appliedState)
  applyAcceptedState(state, kernel, leader)
  const health = healthOf(published)
  if (previousHealth !== health)
    recordEvent(kernel, EventCode.HealthChanged, leader.index + 1, Math.max(0, previousHealth), health)
  leader.appliedVersionByNode[leader.index] = published.version
  if (published.nodes.some(n => leader.appliedVersionByNode[n] < published.version))
    schedule(kernel, LAG_TIMEOUT, ScheduledKind.LagTimeout, leader.index, published.version)
  updateMaxTermSeen(state, kernel, leader, leader.maxTermSeen)
  // The new state may allow a reconfiguration or further allocations.
  submitTasks(state, kernel, leader, { kind: 'reroute' })
}

export function handlePublishTimeout(state: ElasticState, kernel: Kernel, leader: NodeState, version: number): void {
  const publication = currentPublication(leader, version)
  if (publication === null) return
  if (publication.isCommitted) completePublication(state, kernel, leader, publication)
  else becomeCandidate(state, kernel, leader, ModeReason.PublishTimeout)
}

export function handleLagTimeout(state: ElasticState, kernel: Kernel, leader: NodeState, version: number): void {
  if (leader.mode !== Mode.Leader) return
  const lagging = leader.acceptedState.nodes.filter(n => n !== leader.index && leader.appliedVersionByNode[n] < version)
  submitTasks(
    state,
    kernel,
    leader,
    ...lagging.map(node => ({ kind: 'left' as const, node, reason: LeaveReason.Lagging })),
  )
}

export function handleShardReport(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  { kind, from, term, shardKey, allocationId, isRefused: isClosed }: Message,
): void {
  if (term !== leader.term) return
  submitTasks(
    state,
    kernel,
    leader,
    kind === Msg.ShardStarted
      ? { kind: 'started', shardKey, allocationId }
      : { kind: 'failed', shardKey, allocationId, isStale: !isClosed, reporter: from },
  )
}

export function handleStores(state: ElasticState, kernel: Kernel, leader: NodeState, message: Message): void {
  if (leader.mode !== Mode.Leader || message.term !== leader.term || leader.storedCopiesByNode[message.from] !== null)
    return
  leader.storedCopiesByNode[message.from] = message.storedCopies
  submitTasks(state, kernel, leader, { kind: 'reroute' })
}
