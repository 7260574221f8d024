/**
 * Peer discovery and master election. A candidate that has discovered a quorum waits a random time, runs a pre-vote,
 * then requests joins (votes) in a new term. A node joins one candidate per term. "Leader" means the elected master.
 *
 * `kernel` holds the virtual clock, the timers and the event log. Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Quorum-based decision making”; Java classes Coordinator, CoordinationState,
 * PreVoteCollector and ElectionSchedulerFactory.
 */
import { ELECTION_TIMING } from './constants.ts'
import { randomInt } from '../../kernel/random.ts'
import { schedule } from '../../kernel/world.ts'
import type { Kernel } from '../../kernel/world.ts'
import { startFollowerChecks, startLeaderCheck } from './fault-detection.ts'
import { retryPendingRequests } from './clients.ts'
import { EventCode, recordEvent } from './events.ts'
import { failPublication, submitTasks } from './publication.ts'
import { canJoin, hasQuorum, voterHasNewerState, canWinElection } from './quorum.ts'
import { ScheduledKind, Mode, NO_NODE } from './state.ts'
import type { ElasticState, Join, NodeState } from './state.ts'
import { send } from './transport.ts'
import type { Message } from './transport.ts'
import { ModeReason } from './enums.ts'

/** discovery.find_peers_interval, discovery.request_peers_timeout, µs. */
const FIND_PEERS_INTERVAL = 1_000_000
const REQUEST_PEERS_TIMEOUT = 3_000_000

/** Upper bound of the random delay before a zero-based election attempt, µs. */
export const backoffWindow = (attempt: number) =>
  Math.min(ELECTION_TIMING.max, ELECTION_TIMING.initial + attempt * ELECTION_TIMING.backOff)

/** Every mode transition goes through this function, so that it is traced. */
function changeMode(kernel: Kernel, node: NodeState, to: Mode, reason: number, leader: number): void {
  const from = node.mode
  node.mode = to
  node.leader = leader
  recordEvent(kernel, EventCode.ModeChanged, node.index + 1, from, to, node.term, reason, leader + 1)
}

export function becomeCandidate(state: ElasticState, kernel: Kernel, node: NodeState, reason: number): void {
  changeMode(kernel, node, Mode.Candidate, reason, NO_NODE)
  failPublication(kernel, node, reason)
  node.leaderCheck = null
  node.followerChecks = []
  node.tasks = []
  node.pendingJoiners = []
  node.peers = []
  stopScheduler(node)
  node.discoveryGeneration++
  findPeers(state, kernel, node, node.discoveryGeneration)
  retryPendingRequests(state, kernel, node)
}

export function becomeFollower(state: ElasticState, kernel: Kernel, node: NodeState, leader: number): void {
  if (node.mode === Mode.Follower && node.leader === leader) return
  changeMode(kernel, node, Mode.Follower, ModeReason.FoundLeader, leader)
  failPublication(kernel, node, ModeReason.FoundLeader)
  leaveCandidacy(node)
  node.followerChecks = []
  node.tasks = []
  startLeaderCheck(kernel, node, leader)
  retryPendingRequests(state, kernel, node)
}

function becomeLeader(state: ElasticState, kernel: Kernel, node: NodeState): void {
  changeMode(kernel, node, Mode.Leader, ModeReason.ElectionWon, node.index)
  leaveCandidacy(node)
  node.leaderCheck = null
  node.appliedVersionByNode = state.nodes.map(() => 0)
  node.storedCopiesByNode = state.nodes.map(() => null)
  node.loggedUnassigned = []
  startFollowerChecks(state, kernel, node, node.acceptedState.nodes)
  submitTasks(
    state,
    kernel,
    node,
    { kind: 'elected' },
    ...[...new Set([...node.joins.map(j => j.from), ...node.pendingJoiners])].map(n => ({
      kind: 'joined' as const,
      node: n,
    })),
  )
  node.pendingJoiners = []
}

function leaveCandidacy(node: NodeState): void {
  stopScheduler(node)
  node.discoveryGeneration++
  node.peers = []
}

/** Resets the volatile state of a node that has just started. */
export function startCoordinator(state: ElasticState, kernel: Kernel, node: NodeState): void {
  Object.assign(node, {
    mode: Mode.Candidate,
    leader: NO_NODE,
    maxTermSeen: node.term,
    appliedState: null,
    hasJoinedSinceStart: false,
    joins: [],
    lastJoin: null,
    hasWonElection: false,
    pendingJoiners: [],
    peers: [],
    isSchedulingElections: false,
    leaderCheck: null,
    followerChecks: [],
    publication: null,
    tasks: [],
    appliedVersionByNode: [],
    storedCopiesByNode: [],
    loggedUnassigned: [],
    isReconcileScheduled: false,
    replications: [],
    pendingRequests: [],
  } satisfies Partial<NodeState>)
  becomeCandidate(state, kernel, node, ModeReason.NodeStarted)
}

/** Polls the master-eligible nodes every second until a master is found. */
export function findPeers(state: ElasticState, kernel: Kernel, node: NodeState, generation: number): void {
  if (node.discoveryGeneration !== generation || node.mode !== Mode.Candidate) return
  for (const peer of state.nodes) {
    if (peer.isMasterEligible && peer !== node)
      send(state, kernel, node.index, peer.index, 'PeersRequest', { term: node.term })
  }
  updateElectionScheduler(state, kernel, node)
  schedule(kernel, FIND_PEERS_INTERVAL, ScheduledKind.FindPeers, node.index, generation)
}

function recordPeer(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  if (!state.nodes[peer].isMasterEligible) return
  node.peers = [...node.peers.filter(p => p.node !== peer), { node: peer, lastSeenAt: kernel.now }]
  updateElectionScheduler(state, kernel, node)
}

function discoveredPeers(kernel: Kernel, node: NodeState): readonly number[] {
  const recentPeers = node.peers.filter(p => kernel.now - p.lastSeenAt <= REQUEST_PEERS_TIMEOUT).map(p => p.node)
  return node.isMasterEligible ? [node.index, ...recentPeers] : recentPeers
}

/** Runs the election scheduler only while the discovered peers form a quorum. */
function updateElectionScheduler(state: ElasticState, kernel: Kernel, node: NodeState): void {
  const canElect =
    node.mode === Mode.Candidate &&
    node.isMasterEligible &&
    hasQuorum(state, node.acceptedState, discoveredPeers(kernel, node))
  if (canElect === node.isSchedulingElections) return
  stopScheduler(node)
  if (!canElect) return
  node.isSchedulingElections = true
  node.electionAttemptCount = 0
  scheduleElection(kernel, node, 0)
}

function stopScheduler(node: NodeState): void {
  node.isSchedulingElections = false
  node.schedulerGeneration++
  node.preVote = { round: node.preVote.round + 1, joins: [], isFinished: true }
}

function scheduleElection(kernel: Kernel, node: NodeState, minDelay: number): void {
  const window = backoffWindow(node.electionAttemptCount++)
  // A whole number of milliseconds, from 1 to the window, converted to µs.
  const delay = minDelay + 1_000 * (1 + randomInt(node.electionRandom, window / 1_000))
  recordEvent(kernel, EventCode.ElectionScheduled, node.index + 1, node.electionAttemptCount, delay, window)
  schedule(kernel, delay, ScheduledKind.Election, node.index, node.schedulerGeneration)
}

/** Starts a pre-vote. The next attempt is scheduled first, in case this one gets no response. */
export function attemptElection(state: ElasticState, kernel: Kernel, node: NodeState, generation: number): void {
  if (node.schedulerGeneration !== generation || !node.isSchedulingElections) return
  scheduleElection(kernel, node, ELECTION_TIMING.duration)
  if (node.mode !== Mode.Candidate) return
  node.preVote = { round: node.preVote.round + 1, joins: [], isFinished: false }
  recordEvent(kernel, EventCode.PreVoteBegan, node.index + 1, node.term, node.electionAttemptCount - 1)
  for (const peer of discoveredPeers(kernel, node))
    send(state, kernel, node.index, peer, 'PreVoteRequest', { term: node.term, seq: node.preVote.round })
}

const voteOf = (node: NodeState, to: number): Join => ({
  from: node.index,
  to,
  term: node.term,
  acceptedTerm: node.acceptedState.term,
  acceptedVersion: node.acceptedState.version,
})

export function handlePreVoteRequest(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  updateMaxTermSeen(state, kernel, node, message.term)
  if (node.leader !== NO_NODE && node.leader !== message.from) {
    recordEvent(kernel, EventCode.PreVoteRefused, node.index + 1, message.from + 1, node.leader + 1)
    send(state, kernel, node.index, message.from, 'PreVoteResponse', {
      isRefused: true,
      seq: message.seq,
      term: node.term,
    })
    return
  }
  send(state, kernel, node.index, message.from, 'PreVoteResponse', {
    seq: message.seq,
    term: node.term,
    join: voteOf(node, message.from),
  })
}

export function handlePreVoteResponse(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  updateMaxTermSeen(state, kernel, node, message.term)
  const { preVote } = node
  if (node.mode !== Mode.Candidate || message.seq !== preVote.round || preVote.isFinished || message.join === null)
    return
  if (voterHasNewerState(message.join, node)) {
    recordEvent(kernel, EventCode.VoteDiscarded, node.index + 1, message.from + 1, node.term, ModeReason.StateBehind)
    return
  }
  preVote.joins = [...preVote.joins, message.join]
  if (!canWinElection(state, node, preVote.joins)) return
  preVote.isFinished = true
  startElection(state, kernel, node)
}

function startElection(state: ElasticState, kernel: Kernel, node: NodeState): void {
  const term = Math.max(node.term, node.maxTermSeen) + 1
  recordEvent(kernel, EventCode.ElectionBegan, node.index + 1, term)
  for (const peer of discoveredPeers(kernel, node)) send(state, kernel, node.index, peer, 'StartJoin', { term })
}

export function handleStartJoin(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  if (canJoin(node, message.term)) return joinInTerm(state, kernel, node, message.from, message.term)
  recordEvent(kernel, EventCode.JoinRefused, node.index + 1, message.from + 1, message.term, node.term)
}

/** Enters a term and votes for `to`. No other function changes a node's term. */
function joinInTerm(state: ElasticState, kernel: Kernel, node: NodeState, to: number, term: number): void {
  node.term = term
  node.maxTermSeen = Math.max(node.maxTermSeen, term)
  node.hasJoinedSinceStart = true
  node.joins = []
  node.hasWonElection = false
  const join = voteOf(node, to)
  node.lastJoin = join
  if (node.isMasterEligible) recordEvent(kernel, EventCode.Joined, node.index + 1, to + 1, term)
  if (node.mode !== Mode.Candidate) becomeCandidate(state, kernel, node, ModeReason.HigherTerm)
  send(state, kernel, node.index, to, 'Join', { term, join })
}

export function ensureTermAtLeast(
  state: ElasticState,
  kernel: Kernel,
  node: NodeState,
  from: number,
  term: number,
): void {
  if (term > node.term) joinInTerm(state, kernel, node, from, term)
}

/** Records a peer's term. A master that sees a higher one moves to it once its publication is complete. */
export function updateMaxTermSeen(state: ElasticState, kernel: Kernel, node: NodeState, term: number): void {
  node.maxTermSeen = Math.max(node.maxTermSeen, term)
  if (node.mode !== Mode.Leader || node.maxTermSeen <= node.term || node.publication !== null) return
  ensureTermAtLeast(state, kernel, node, node.index, node.maxTermSeen)
}

/** Handles a request to join the cluster, which may carry a vote for this term. */
export function handleJoin(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  updateMaxTermSeen(state, kernel, node, message.term)
  if (message.join !== null && node.isMasterEligible) countVote(state, kernel, node, message.join)
  if (node.mode === Mode.Leader) {
    submitTasks(state, kernel, node, { kind: 'joined', node: message.from })
  } else if (node.mode === Mode.Candidate && !node.pendingJoiners.includes(message.from)) {
    node.pendingJoiners = [...node.pendingJoiners, message.from]
  }
}

/** Counts a valid vote for this node, which becomes master once it has a quorum. */
export function countVote(state: ElasticState, kernel: Kernel, node: NodeState, join: Join): void {
  if (
    join.to !== node.index ||
    join.term !== node.term ||
    !node.hasJoinedSinceStart ||
    node.joins.some(j => j.from === join.from)
  )
    return
  if (!state.nodes[join.from].isMasterEligible) return
  if (voterHasNewerState(join, node)) {
    recordEvent(kernel, EventCode.VoteDiscarded, node.index + 1, join.from + 1, join.term, ModeReason.StateBehind)
    return
  }
  node.joins = [...node.joins, join]
  if (node.hasWonElection) return
  recordEvent(
    kernel,
    EventCode.VotesCounted,
    node.index + 1,
    node.term,
    node.joins.length,
    node.acceptedState.votingConfig.length,
  )
  if (!canWinElection(state, node, node.joins)) return
  node.hasWonElection = true
  if (node.mode === Mode.Candidate) becomeLeader(state, kernel, node)
}

export function handlePeersRequest(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  if (node.mode === Mode.Candidate) recordPeer(state, kernel, node, message.from)
  send(state, kernel, node.index, message.from, 'PeersResponse', { term: node.term, leader: node.leader })
}

export function handlePeersResponse(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  if (node.mode !== Mode.Candidate) return
  recordPeer(state, kernel, node, message.from)
  if (message.leader !== message.from) return
  ensureTermAtLeast(state, kernel, node, message.from, message.term)
  const { lastJoin } = node
  const join = lastJoin !== null && lastJoin.to === message.from && lastJoin.term === node.term ? lastJoin : null
  send(state, kernel, node.index, message.from, 'Join', { term: node.term, join })
}

/** Removes a discovered peer whose connection has closed. */
export function forgetPeer(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  if (!node.peers.some(p => p.node === peer)) return
  node.peers = node.peers.filter(p => p.node !== peer)
  updateElectionScheduler(state, kernel, node)
}
