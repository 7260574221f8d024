/** Peer discovery, and the random delay before each election attempt once the discovered peers form a quorum. */
import { ELECTION_TIMING } from './constants.ts'
import { randomInt } from '../../kernel/random.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { EventCode } from './events.ts'
import { hasQuorum } from './quorum.ts'
import { Mode, type ElasticState, type NodeState } from './state.ts'
import { send } from './transport.ts'
import { ScheduledKind, schedule, type Message } from './scheduled.ts'

/** discovery.find_peers_interval, discovery.request_peers_timeout, µs. */
const FIND_PEERS_INTERVAL = 1_000_000

const REQUEST_PEERS_TIMEOUT = 3_000_000

/** Upper bound of the random delay before a zero-based election attempt, µs. */
export const backoffWindow = (attempt: number) =>
  Math.min(ELECTION_TIMING.max, ELECTION_TIMING.initial + attempt * ELECTION_TIMING.backOff)

export function findPeers(state: ElasticState, kernel: Kernel, node: NodeState, generation: number): void {
  if (node.discoveryGeneration !== generation || node.mode !== Mode.Candidate) return
  for (const peer of state.nodes) {
    if (peer.isMasterEligible && peer !== node)
      send(state, kernel, node.index, peer.index, 'PeersRequest', { term: node.term })
  }
  updateElectionScheduler(state, kernel, node)
  schedule(kernel, FIND_PEERS_INTERVAL, ScheduledKind.FindPeers, node.index, generation)
}

export function recordPeer(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  if (!state.nodes[peer].isMasterEligible) return
  node.peers = [...node.peers.filter(p => p.node !== peer), { node: peer, lastSeenAt: kernel.now }]
  updateElectionScheduler(state, kernel, node)
}

export function discoveredPeers(kernel: Kernel, node: NodeState): readonly number[] {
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

export function stopScheduler(node: NodeState): void {
  node.isSchedulingElections = false
  node.schedulerGeneration++
  node.preVote = { round: node.preVote.round + 1, joins: [], isFinished: true }
}

export function scheduleElection(kernel: Kernel, node: NodeState, minDelay: number): void {
  const window = backoffWindow(node.electionAttemptCount++)
  // A whole number of milliseconds, from 1 to the window, converted to µs.
  const delay = minDelay + 1_000 * (1 + randomInt(node.electionRandom, window / 1_000))
  recordEvent(kernel, EventCode.ElectionScheduled, node.index + 1, node.electionAttemptCount, delay, window)
  node.previousElectionTimer = node.electionTimer
  node.electionTimer = { startedAt: kernel.now, endsAt: kernel.now + delay }
  schedule(kernel, delay, ScheduledKind.Election, node.index, node.schedulerGeneration)
}

export function handlePeersRequest(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  if (node.mode === Mode.Candidate) recordPeer(state, kernel, node, message.from)
  send(state, kernel, node.index, message.from, 'PeersResponse', { term: node.term, leader: node.leader })
}

export function forgetPeer(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  if (!node.peers.some(p => p.node === peer)) return
  node.peers = node.peers.filter(p => p.node !== peer)
  updateElectionScheduler(state, kernel, node)
}
