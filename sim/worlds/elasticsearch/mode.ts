/** Changes of a node's term and mode that any message can cause (Coordinator). `elections.ts` makes a master. */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { retryPendingRequests } from './clients.ts'
import { EventCode } from './events.ts'
import { Mode, NO_NODE, type ElasticState, type Join, type NodeState } from './state.ts'
import { send } from './transport.ts'
import { ModeReason } from './enums.ts'
import { findPeers, stopScheduler } from './discovery.ts'
import { startLeaderCheck } from './checks.ts'

/** Every mode transition goes through this function, so that it is traced. */
export function changeMode(kernel: Kernel, node: NodeState, to: Mode, reason: number, leader: number): void {
  const from = node.mode
  node.mode = to
  node.leader = leader
  recordEvent(kernel, EventCode.ModeChanged, node.index + 1, from, to, node.term, reason, leader + 1)
}

export function becomeCandidate(state: ElasticState, kernel: Kernel, node: NodeState, reason: number): void {
  changeMode(kernel, node, Mode.Candidate, reason, NO_NODE)
  failPublication(kernel, node, reason)
  node.checks = []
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
  if (node.mode === Mode.Leader) node.checks = []
  changeMode(kernel, node, Mode.Follower, ModeReason.FoundLeader, leader)
  failPublication(kernel, node, ModeReason.FoundLeader)
  leaveCandidacy(node)
  node.tasks = []
  startLeaderCheck(kernel, node, leader)
  retryPendingRequests(state, kernel, node)
}

export function leaveCandidacy(node: NodeState): void {
  stopScheduler(node)
  node.discoveryGeneration++
  node.peers = []
}

/** What a node forgets when it restarts. */
export const createVolatileState = () =>
  ({
    mode: Mode.Candidate,
    leader: NO_NODE,
    maxTermSeen: 0,
    appliedState: null,
    joins: [],
    lastJoin: null,
    hasWonElection: false,
    pendingJoiners: [],
    peers: [],
    isSchedulingElections: false,
    checks: [],
    publication: null,
    tasks: [],
    appliedVersionByNode: [],
    storedCopiesByNode: [],
    loggedUnassigned: [],
    isReconcileScheduled: false,
    replications: [],
    unreachablePeers: [],
    pendingRequests: [],
  }) satisfies Partial<NodeState>

export function startCoordinator(state: ElasticState, kernel: Kernel, node: NodeState): void {
  Object.assign(node, createVolatileState(), { maxTermSeen: node.term })
  becomeCandidate(state, kernel, node, ModeReason.NodeStarted)
}

export const voteOf = (node: NodeState, to: number): Join => ({
  from: node.index,
  to,
  term: node.term,
  acceptedTerm: node.acceptedState.term,
  acceptedVersion: node.acceptedState.version,
})

/** The node's vote in its current term, if it went to `to`. */
export const currentVoteFor = ({ lastJoin, term }: NodeState, to: number) =>
  lastJoin?.to === to && lastJoin.term === term ? lastJoin : null

/** Enters a term and votes for `to`. No other function changes a node's term. */
export function joinInTerm(state: ElasticState, kernel: Kernel, node: NodeState, to: number, term: number): void {
  node.term = term
  node.maxTermSeen = Math.max(node.maxTermSeen, term)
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

function failPublication(kernel: Kernel, node: NodeState, reason: number): void {
  const { publication } = node
  if (publication === null) return
  node.publication = null
  const { term, version } = publication.state
  if (!publication.isCommitted) recordEvent(kernel, EventCode.PublicationFailed, node.index + 1, term, version, reason)
}
