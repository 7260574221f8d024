/**
 * Fault detection. The master (`leader`) checks each follower, and each follower the master, every second. A peer has
 * failed after three consecutive 10 s timeouts, or as soon as its connection closes.
 *
 * Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Cluster fault detection”; Java classes FollowersChecker and LeaderChecker.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { EventCode } from './events.ts'
import { markFaulty, submitTasks } from './publication.ts'
import { Mode, type ElasticState, type NodeState, type PeerCheck } from './state.ts'
import { send } from './transport.ts'
import { LeaveReason, ModeReason } from './enums.ts'
import { CHECK_SETTINGS, currentCheck, scheduleCheck } from './checks.ts'
import { becomeCandidate, becomeFollower, ensureTermAtLeast, updateMaxTermSeen } from './mode.ts'
import type { CheckId, Message } from './scheduled.ts'

export function handleCheckTimeout(state: ElasticState, kernel: Kernel, owner: NodeState, id: CheckId): void {
  const check = currentCheck(owner, id)
  if (check) recordFailure(state, kernel, owner, check)
}

function recordFailure(state: ElasticState, kernel: Kernel, owner: NodeState, check: PeerCheck): void {
  check.failureCount++
  check.seq++
  recordEvent(
    kernel,
    EventCode.CheckFailed,
    owner.index + 1,
    check.node + 1,
    check.failureCount,
    CHECK_SETTINGS.retries,
  )
  if (check.failureCount < CHECK_SETTINGS.retries) scheduleCheck(kernel, owner, check, 'CheckNext')
  else if (owner.mode === Mode.Leader) removeFollower(state, kernel, owner, check.node, LeaveReason.ChecksFailed)
  else becomeCandidate(state, kernel, owner, ModeReason.LeaderFailed)
}

function recordResponse(state: ElasticState, kernel: Kernel, owner: NodeState, id: CheckId, isRefused: boolean): void {
  const check = currentCheck(owner, id)
  if (!check) return
  if (isRefused) return recordFailure(state, kernel, owner, check)
  check.failureCount = 0
  scheduleCheck(kernel, owner, check, 'CheckNext')
}

function removeFollower(state: ElasticState, kernel: Kernel, leader: NodeState, node: number, reason: number): void {
  leader.checks = leader.checks.filter(c => c.node !== node)
  submitTasks(state, kernel, leader, { kind: 'left', node, reason })
  markFaulty(state, kernel, leader, node)
}

export function handleFollowerCheck(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const { from, term, seq } = message
  ensureTermAtLeast(state, kernel, node, from, term)
  let isRefused = term !== node.term
  if (!isRefused) {
    // The node follows the sender without waiting for the first cluster state of this term.
    if (node.acceptedState.term < node.term && node.mode !== Mode.Leader) becomeFollower(state, kernel, node, from)
    isRefused = node.mode !== Mode.Follower || node.leader !== from
  }
  send(state, kernel, node.index, from, 'FollowerCheckResponse', { term: node.term, seq, isRefused })
}

export function handleFollowerCheckResponse(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  { from, term, seq, isRefused }: Message,
): void {
  updateMaxTermSeen(state, kernel, leader, term)
  recordResponse(state, kernel, leader, { node: from, seq, term: leader.term, mode: Mode.Leader }, isRefused)
}

export function handleLeaderCheck(state: ElasticState, kernel: Kernel, node: NodeState, message: Message): void {
  const members = node.publication?.state.nodes ?? node.acceptedState.nodes
  const isRefused = node.mode !== Mode.Leader || !members.includes(message.from)
  send(state, kernel, node.index, message.from, 'LeaderCheckResponse', {
    term: message.term,
    seq: message.seq,
    isRefused,
  })
}

export function handleLeaderCheckResponse(
  state: ElasticState,
  kernel: Kernel,
  node: NodeState,
  { from, term, seq, isRefused }: Message,
): void {
  recordResponse(state, kernel, node, { node: from, seq, term, mode: Mode.Follower }, isRefused)
}

export function handleDisconnected(state: ElasticState, kernel: Kernel, node: NodeState, peer: number): void {
  if (!node.checks.some(c => c.node === peer)) return
  if (node.mode === Mode.Leader) removeFollower(state, kernel, node, peer, LeaveReason.Disconnected)
  else becomeCandidate(state, kernel, node, ModeReason.LeaderDisconnected)
}
