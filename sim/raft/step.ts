/**
 * A node's inputs (raft.go Step, stepLeader, stepCandidate, stepFollower, tickElection, tickHeartbeat). A message's
 * term is checked first: a higher term makes the node a follower, and a lower one is answered only when the sender
 * would otherwise be stuck.
 *
 * `emitNote` records a trace event; `Note` in types.ts lists the fields of each kind.
 */
import { handleAppend, handleHeartbeat } from './append.ts'
import { campaign, campaignByTransfer, handleVote, handleVoteResponse } from './campaign.ts'
import { lastIndex } from './log.ts'
import { promotable } from './membership.ts'
import {
  becomeFollower,
  createMessage,
  emitNote,
  createRejection,
  send,
  sendAfterAppend,
  type RaftNode,
} from './node.ts'
import { proposeEntries } from './propose.ts'
import { handleReadAsLeader } from './reads.ts'
import { broadcastHeartbeat, checkQuorum, handleAppendResponse, handleHeartbeatResponse } from './replicate.ts'
import { handleSnapshot } from './snapshot.ts'
import { positionOf, progressOf } from './tracker.ts'
import { abortTransfer, sendTimeoutNow, transferLeader } from './transfer.ts'
import { holdsLease } from './vote.ts'
import { BY_TRANSFER, MsgType, NONE, Note, Role, Reason, type Message } from './types.ts'

export function tick(node: RaftNode): void {
  node.electionElapsed++
  if (node.role !== Role.Leader) {
    if (node.electionElapsed >= node.randomizedElectionTimeout && promotable(node)) {
      node.electionElapsed = 0
      campaign(node)
    }
    return
  }
  node.heartbeatElapsed++
  if (node.electionElapsed >= node.config.electionTick) {
    node.electionElapsed = 0
    if (node.config.checkQuorum && !checkQuorum(node)) {
      becomeFollower(node, node.term, NONE, Reason.QuorumSilent)
      return
    }
    if (node.leadTransferee !== NONE) abortTransfer(node)
  }
  if (node.heartbeatElapsed >= node.config.heartbeatTick) {
    node.heartbeatElapsed = 0
    broadcastHeartbeat(node)
  }
}

/** Reasons for refusing a message, with etcd's error texts. */
export const StepError = {
  LocalMessage: 'raft: cannot step raft local message',
  PeerNotFound: 'raft: cannot step as peer not found',
  ProposalDropped: 'raft proposal dropped',
} as const
export type StepError = (typeof StepError)[keyof typeof StepError]

/**
 * Handles a message from the network and returns null or an error (rawnode.go Step). Local message types and responses
 * from non-members are refused.
 */
export function step(node: RaftNode, m: Message): StepError | null {
  if (isResponse(m.type)) {
    if (positionOf(node, m.from) < 0) return StepError.PeerNotFound
  } else if (isLocal(m.type)) {
    return StepError.LocalMessage
  }
  return dispatch(node, m) ? null : StepError.ProposalDropped
}

/** Hup 0, Beat 1, Unreachable 10 to CheckQuorum 12, and those of asynchronous storage from 19 on. */
const isLocal = (type: number) =>
  type < MsgType.Prop || (type > MsgType.HeartbeatResp && type < MsgType.TransferLeader) || type > MsgType.PreVoteResp

const RESPONSE_TYPE_MASK = [
  MsgType.AppResp,
  MsgType.HeartbeatResp,
  MsgType.VoteResp,
  MsgType.PreVoteResp,
  MsgType.ReadIndexResp,
].reduce((bits, type) => bits | (1 << type), 0)
const isResponse = (type: number) => type < 32 && ((RESPONSE_TYPE_MASK >> type) & 1) !== 0

/** Handles the node's own acknowledgement, after the acknowledged state is persisted. */
export function stepOwn(node: RaftNode, m: Message): void {
  dispatch(node, m)
}

/** Returns false if a proposal was dropped. Appends and heartbeats, the frequent types, take a fast path. */
function dispatch(node: RaftNode, m: Message): boolean {
  // Term 0 marks a forwarded proposal or read, which is valid in any term.
  if (m.term !== node.term && m.term > 0 && !handleOtherTerm(node, m)) return true
  if (
    m.type !== MsgType.App &&
    m.type !== MsgType.AppResp &&
    m.type !== MsgType.Heartbeat &&
    m.type !== MsgType.HeartbeatResp
  )
    return dispatchInfrequent(node, m)
  if (node.role === Role.Leader) stepLeader(node, m)
  else stepNonLeader(node, m)
  return true
}

function dispatchInfrequent(node: RaftNode, m: Message): boolean {
  if (m.type === MsgType.Vote || m.type === MsgType.PreVote) handleVote(node, m)
  else if (m.type === MsgType.ReadIndex) receiveRead(node, m)
  else if (m.type === MsgType.TransferLeader) transferLeader(node, m.from)
  else if (m.type === MsgType.Prop) return proposeEntries(node, m.entries, m.from)
  else if (node.role === Role.Leader) stepLeader(node, m)
  else stepNonLeader(node, m)
  return true
}

/** Handles a message whose term differs from the node's. Returns false if it needs no further processing. */
function handleOtherTerm(node: RaftNode, m: Message): boolean {
  if (m.term > node.term) {
    const isVoteRequest = m.type === MsgType.Vote || m.type === MsgType.PreVote
    if (isVoteRequest && m.context !== BY_TRANSFER && holdsLease(node)) {
      emitNote(node, Note.LeaseHeld, m.type, m.from, m.term, node.config.electionTick - node.electionElapsed)
      return false
    }
    // Pre-vote requests and grants carry a future term, which is not adopted. A rejection carries a real term.
    if (m.type !== MsgType.PreVote && !(m.type === MsgType.PreVoteResp && !m.reject)) {
      const isFromLeader = m.type === MsgType.App || m.type === MsgType.Heartbeat || m.type === MsgType.Snap
      becomeFollower(node, m.term, isFromLeader ? m.from : NONE, Reason.HigherTerm)
    }
    return true
  }
  if (m.from !== node.config.id) emitNote(node, Note.StaleTerm, m.from, m.term, node.term)
  // A stale leader is told the current term so that it steps down. A stale candidate gets no response.
  if ((node.config.checkQuorum || node.config.preVote) && (m.type === MsgType.Heartbeat || m.type === MsgType.App)) {
    sendAfterAppend(node, createMessage(node, MsgType.AppResp, m.from))
  } else if (m.type === MsgType.PreVote) {
    sendAfterAppend(node, createRejection(node, MsgType.PreVoteResp, m.from))
  }
  return false
}

function receiveRead(node: RaftNode, m: Message): void {
  if (node.role === Role.Leader) handleReadAsLeader(node, m)
  else if (node.lead !== NONE) send(node, { ...m, to: node.lead })
}

/** Makes a follower forget its leader, so that an election can succeed sooner (raft.go MsgForgetLeader). */
export function forgetLeader(node: RaftNode): void {
  // Lease-based reads rely on followers honouring the lease, so they must not forget the leader.
  if (node.role !== Role.Follower || node.lead === NONE || node.config.readOnly === 'lease-based') return
  emitNote(node, Note.LeaderForgotten, node.lead, node.term)
  node.lead = NONE
}

function stepLeader(node: RaftNode, m: Message): void {
  const progress = progressOf(node, m.from)
  if (progress === undefined) return
  if (m.type === MsgType.AppResp) {
    const hasMatchAdvanced = handleAppendResponse(node, progress, m)
    // The transfer target has caught up and can now campaign.
    if (hasMatchAdvanced && m.from === node.leadTransferee && progress.match === lastIndex(node.log))
      sendTimeoutNow(node, m.from)
  } else if (m.type === MsgType.HeartbeatResp) {
    handleHeartbeatResponse(node, progress, m)
  }
}

function stepNonLeader(node: RaftNode, m: Message): void {
  if (m.type === MsgType.App || m.type === MsgType.Heartbeat || m.type === MsgType.Snap) handleLeaderMessage(node, m)
  else stepNonLeaderInfrequent(node, m)
}

function handleLeaderMessage(node: RaftNode, m: Message): void {
  if (node.role !== Role.Follower) becomeFollower(node, m.term, m.from, Reason.LeaderOfTerm)
  node.electionElapsed = 0
  if (node.lead !== m.from) {
    node.lead = m.from
    emitNote(node, Note.LeaderKnown, m.from, m.term)
  }
  if (m.type === MsgType.App) handleAppend(node, m)
  else if (m.type === MsgType.Heartbeat) handleHeartbeat(node, m)
  else handleSnapshot(node, m)
}

function stepNonLeaderInfrequent(node: RaftNode, m: Message): void {
  if (m.type === MsgType.TimeoutNow && node.role === Role.Follower) {
    campaignByTransfer(node)
  } else if (m.type === MsgType.ReadIndexResp && node.role === Role.Follower) {
    node.readStates = [...node.readStates, { index: m.index, context: m.context }]
  } else if (
    (m.type === MsgType.VoteResp && node.role === Role.Candidate) ||
    (m.type === MsgType.PreVoteResp && node.role === Role.PreCandidate)
  ) {
    handleVoteResponse(node, m)
  }
}
