/**
 * Master election. A candidate that has discovered a quorum waits a random time, runs a pre-vote, then requests joins
 * (votes) in a new term. A node joins one candidate per term. "Leader" means the elected master.
 *
 * Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Quorum-based decision making”; Java classes Coordinator, CoordinationState,
 * PreVoteCollector and ElectionSchedulerFactory.
 */
import { ELECTION_TIMING } from './constants.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { EventCode } from './events.ts'
import { submitTasks, recordPublishResponse } from './publication.ts'
import { canJoin, voterHasNewerState, canWinElection } from './quorum.ts'
import { Mode, NO_NODE, type ElasticState, type Join, type NodeState } from './state.ts'
import { send } from './transport.ts'
import { ModeReason } from './enums.ts'
import { recordPeer, discoveredPeers, scheduleElection } from './discovery.ts'
import { startFollowerChecks } from './checks.ts'
import {
  changeMode,
  leaveCandidacy,
  voteOf,
  joinInTerm,
  ensureTermAtLeast,
  updateMaxTermSeen,
  currentVoteFor,
} from './mode.ts'
import type { Message } from './scheduled.ts'

function becomeLeader(state: ElasticState, kernel: Kernel, node: NodeState): void {
  changeMode(kernel, node, Mode.Leader, ModeReason.ElectionWon, node.index)
  leaveCandidacy(node)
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

function countVote(state: ElasticState, kernel: Kernel, node: NodeState, join: Join): void {
  // A node that has restarted counts no vote until it has voted again.
  if (join.to !== node.index || join.term !== node.term || node.lastJoin === null) return
  if (!state.nodes[join.from].isMasterEligible || node.joins.some(j => j.from === join.from)) return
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

export function handlePeersResponse(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  if (node.mode !== Mode.Candidate) return
  recordPeer(state, kernel, node, message.from)
  if (message.leader !== message.from) return
  ensureTermAtLeast(state, kernel, node, message.from, message.term)
  const join = currentVoteFor(node, message.from)
  send(state, kernel, node.index, message.from, 'Join', { term: node.term, join })
}

/** A response to a publication may also carry a vote, or reveal a higher term. */
export function handlePublishResponse(state: ElasticState, kernel: Kernel, leader: NodeState, message: Message): void {
  if (message.isRefused) updateMaxTermSeen(state, kernel, leader, message.term)
  else if (message.join !== null) countVote(state, kernel, leader, message.join)
  recordPublishResponse(state, kernel, leader, message)
}
