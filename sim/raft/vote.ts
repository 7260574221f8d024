/**
 * The voting rules: whom a member may vote for (paper §5.2), whose log is recent enough (§5.4.1), and the lease that
 * makes a member ignore candidates while its leader is active (§6; raft.go Step).
 */
import { lastIndex, lastTerm, type RaftLog } from './log.ts'
import { NONE, type NodeId } from './types.ts'
import type { RaftNode } from './node.ts'

/**
 * One vote per term, first come first served, and none once the term's leader is known. A pre-vote
 * for a later term promises nothing, so it is free.
 */
export function canVote(node: RaftNode, candidate: NodeId, preVoteTerm = 0): boolean {
  return node.vote === candidate || (node.vote === NONE && node.lead === NONE) || preVoteTerm > node.term
}

/** Is a log that ends with (index, term) at least as recent as this one? Term first, then length. */
export function isUpToDate(log: RaftLog, index: number, term: number): boolean {
  const ownTerm = lastTerm(log)
  return term > ownTerm || (term === ownTerm && index >= lastIndex(log))
}

/**
 * With check-quorum, a member ignores vote requests of any term for one election timeout after its leader's last
 * message.
 */
export function holdsLease(node: RaftNode): boolean {
  return node.config.checkQuorum && node.lead !== NONE && node.electionElapsed < node.config.electionTick
}
