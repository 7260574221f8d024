/**
 * Raft elections: starting a campaign, voting and counting votes (Raft paper §5.2; etcd's raft.go hup, campaign, poll).
 * `emitNote` only records an event for the trace; `sendAfterAppend` sends once the node's state is persisted.
 */
import { lastIndex, lastTerm } from './log.ts'
import { hasUnappliedConfChange, promotable } from './membership.ts'
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  createMessage,
  emitNote,
  createRejection,
  send,
  sendAfterAppend,
  type RaftNode,
} from './node.ts'
import { majorityOf, VoteResult } from './quorum.ts'
import { broadcastAppend } from './replicate.ts'
import { isVoter, positionOf, tally } from './tracker.ts'
import { canVote, isUpToDate } from './vote.ts'
import { BY_TRANSFER, MsgType, NONE, Note, Role, Reason, type Message } from './types.ts'

/**
 * Starts an election, with a pre-vote if enabled. Does nothing on a leader, on a non-voter, or while a committed
 * configuration change is unapplied.
 */
export function campaign(node: RaftNode): void {
  if (!mayCampaign(node)) return
  if (node.config.preVote) {
    becomePreCandidate(node)
    // A pre-vote request carries the next term, but the node's own term does not change.
    askForVotes(node, MsgType.PreVote, MsgType.PreVoteResp, node.term + 1)
  } else {
    startElection(node)
  }
}

/** Campaigns at the leader's request: there is no pre-vote, and voters ignore their leader lease. */
export function campaignByTransfer(node: RaftNode): void {
  if (!mayCampaign(node)) return
  becomeCandidate(node, Reason.Transfer)
  askForVotes(node, MsgType.Vote, MsgType.VoteResp, node.term, BY_TRANSFER)
}

function mayCampaign(node: RaftNode): boolean {
  return node.role !== Role.Leader && promotable(node) && !hasUnappliedConfChange(node)
}

function startElection(node: RaftNode): void {
  becomeCandidate(node)
  askForVotes(node, MsgType.Vote, MsgType.VoteResp, node.term)
}

function askForVotes(node: RaftNode, requestType: MsgType, responseType: MsgType, term: number, context = 0): void {
  const { id: ownId } = node.config
  const request = { index: lastIndex(node.log), logTerm: lastTerm(node.log), term, context }
  for (const { id } of node.progress) {
    if (!isVoter(node, id)) continue
    // The node's own vote counts only once it is persisted, like any other.
    if (id === ownId) sendAfterAppend(node, createMessage(node, responseType, ownId, { term }))
    else send(node, createMessage(node, requestType, id, request))
  }
}

/**
 * Answers a vote request. A learner answers too: it may have been promoted without knowing it yet, and the candidate
 * may need its vote.
 */
export function handleVote(node: RaftNode, m: Message): void {
  const preVote = m.type === MsgType.PreVote
  const responseType = preVote ? MsgType.PreVoteResp : MsgType.VoteResp
  // A pre-vote for a later term is allowed even after voting. 0 turns that exception off.
  const mayVote = canVote(node, m.from, preVote ? m.term : 0)
  if (mayVote && isUpToDate(node.log, m.index, m.logTerm)) {
    if (!preVote) {
      node.electionElapsed = 0
      node.vote = m.from
    }
    emitNote(node, Note.VoteGranted, m.from, m.term, preVote ? 1 : 0)
    sendAfterAppend(node, createMessage(node, responseType, m.from, { term: m.term }))
    return
  }
  if (mayVote) emitNote(node, Note.VoteRefused, m.from, m.term, Reason.LogBehind, lastIndex(node.log))
  else if (node.vote !== NONE) emitNote(node, Note.VoteRefused, m.from, m.term, Reason.AlreadyVoted, node.vote)
  else emitNote(node, Note.VoteRefused, m.from, m.term, Reason.LeaderExists, node.lead)
  sendAfterAppend(node, createRejection(node, responseType, m.from))
}

export function handleVoteResponse(node: RaftNode, m: Message): void {
  const position = positionOf(node, m.from)
  // Ignores non-members and repeated answers. In `votes`, 0 is no answer yet, 1 is granted and -1 is rejected.
  if (position < 0 || node.votes[position] !== 0) return
  node.votes[position] = m.reject ? -1 : 1
  const grantedCount = node.votes.filter((vote, i) => vote === 1 && !node.progress[i].isLearner).length
  emitNote(node, Note.VoteCounted, m.from, m.reject ? 0 : 1, grantedCount, majorityOf(node.incoming.length))
  const result = tally(node, node.votes)
  if (result === VoteResult.Won && node.role === Role.PreCandidate) {
    startElection(node)
  } else if (result === VoteResult.Won) {
    becomeLeader(node)
    broadcastAppend(node)
  } else if (result === VoteResult.Lost) {
    becomeFollower(node, node.term, NONE, Reason.VotesLost)
  }
}
