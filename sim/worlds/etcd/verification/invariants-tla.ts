/**
 * The invariants of etcd-io/raft's TLA+ specification (tla/etcdraft.tla) that the Raft paper's five safety properties
 * do not cover. Members are compared within a lineage: the log history that a bootstrap, restore or --force-new-cluster
 * starts. VotesGrantedInv is omitted: the specification disables it with a counterexample.
 *
 * Each check gets the member that just changed (`observed`), its Raft identity in the lineage (`replica`) and the view
 * of all members (`observer`). It returns a violation message or null. `log.offset` is the last compacted index.
 */
import {
  lastIndex,
  majorityOf,
  NONE,
  progressOf,
  Role,
  termAt,
  type ConfState,
  type NodeId,
  type RaftLog,
  type RaftNode,
} from '../../../raft/index.ts'
import { defineRule, type MemberCheck, type RuleState } from './invariant-rules.ts'
import { committedEntryAt, commitIndexOf } from './invariant-observer.ts'
import { ChangeKind, type Lineage, type Observer, type ObservedMember } from './observer-state.ts'
import { durableCommitIndex, diskTermAt } from './invariants-disk.ts'

/** LogInv: what two members know to be committed never conflicts. */
function committedLogsAgree(): MemberCheck {
  const progressByMember: RuleState<{ node: RaftNode; index: number }> = []
  return (observed, { lineage, name }) => {
    const { node } = observed
    if (node === null) return null
    const { log } = node
    let lastChecked = progressByMember[observed.index]
    if (lastChecked === undefined || lastChecked.node !== node)
      progressByMember[observed.index] = lastChecked = { node, index: 0 }
    const from = Math.max(lastChecked.index, log.offset - 1)
    lastChecked.index = log.committed
    for (let i = Math.max(from, lineage.baseIndex) + 1; i <= log.committed; i++) {
      const firstCommitted = committedEntryAt(lineage, i)
      if (firstCommitted !== null && termAt(log, i) !== firstCommitted.term)
        return `${name} has committed another entry ${i} than ${lineage.lastCommitter?.name ?? 'the first'} and others`
    }
    return null
  }
}

/** ElectionSafetyInv: nobody has more entries of a leader's term than the leader. */
function leaderHasAllEntriesOfItsTerm(): MemberCheck {
  return (observed, _, observer) =>
    observed.node === null
      ? null
      : checkPeers(
          observer,
          observed,
          other => checkNotAheadOfLeader(other, observed) ?? checkNotAheadOfLeader(observed, other),
        )
}

function checkNotAheadOfLeader(observed: ObservedMember, leader: ObservedMember): string | null {
  const { role, term } = leader
  if (role !== Role.Leader) return null
  const leaderLastIndex = lastIndexOfTerm((leader.node as RaftNode).log, term)
  const memberLastIndex = lastIndexOfTerm((observed.node as RaftNode).log, term)
  return memberLastIndex > leaderLastIndex
    ? `${observed.replica?.name} holds entry ${memberLastIndex} of term ${term}, whose leader ${leader.replica?.name} ends at ${leaderLastIndex}`
    : null
}

function lastIndexOfTerm(log: RaftLog, term: number): number {
  let i = lastIndex(log)
  while (i > log.offset && termAt(log, i) > term) i--
  return termAt(log, i) === term ? i : 0
}

/**
 * QuorumLogInv, applied to disks: every quorum includes a member whose disk holds all committed entries. Checked when
 * the commit index or the configuration changes, using the configuration of the member that committed first. A member
 * whose disk was wiped is in no quorum; one that was added but never started counts as holding nothing.
 */
function quorumHoldsCommitted(): MemberCheck {
  const durableIndexes: RuleState<number> = []
  const lastCheckedByLineage = new Map<Lineage, { commitIndex: number; conf: ConfState }>()
  return (_, { lineage }, observer) => {
    const node = lineage.lastCommitter?.host?.node
    if (!node) return null
    const commitIndex = commitIndexOf(lineage)
    let lastChecked = lastCheckedByLineage.get(lineage)
    if (lastChecked === undefined)
      lastCheckedByLineage.set(lineage, (lastChecked = { commitIndex: -1, conf: node.conf }))
    if (lastChecked.commitIndex === commitIndex && lastChecked.conf === node.conf) return null
    lastChecked.commitIndex = commitIndex
    lastChecked.conf = node.conf
    const { voters } = node.conf
    return hasQuorumWithoutEntry(observer, lineage, voters, commitIndex, durableIndexes)
      ? `entry ${commitIndex} is committed, and a quorum of ${voters.join(' ')} does not hold it on disk`
      : null
  }
}

function hasQuorumWithoutEntry(
  observer: Observer,
  lineage: Lineage,
  voters: readonly NodeId[],
  index: number,
  durableIndexes: RuleState<number>,
): boolean {
  const majority = majorityOf(voters.length)
  let votersWithoutEntry = 0
  // Stop as soon as the remaining voters cannot complete a majority.
  for (let i = 0; i < voters.length && votersWithoutEntry + voters.length - i >= majority; i++) {
    const replica = lineage.replicas.get(voters[i])
    // A voter without a replica never started. One without a `host` has had its disk wiped.
    if (replica === undefined) {
      votersWithoutEntry++
    } else if (replica.host === null) {
      if (!replica.hasPersisted) votersWithoutEntry++
    } else {
      const durableIndex = durableCommitIndex(
        observer,
        replica,
        replica.host,
        durableIndexes[replica.index] ?? lineage.baseIndex,
      )
      durableIndexes[replica.index] = durableIndex
      if (durableIndex < index) votersWithoutEntry++
    }
  }
  return votersWithoutEntry >= majority
}

/** MoreUpToDateCorrectInv: a log at least as up to date as another holds all of the other's committed entries. */
function upToDateHoldsCommitted(): MemberCheck {
  const logEnds: RuleState<{ node: RaftNode; index: number; term: number }> = []
  return (observed, { lineage }, observer, sinceVersion) => {
    const { node } = observed
    if (node === null) return null
    const { log } = node
    const index = lastIndex(log)
    const term = termAt(log, index)
    let logEnd = logEnds[observed.index]
    // If this log only grew and its commit index is unchanged, no other log can newly violate the rule against it.
    const hasOnlyGrown =
      logEnd !== undefined && logEnd.node === node && isPositionAtLeast(term, index, logEnd.term, logEnd.index)
    if (logEnd === undefined || logEnd.node !== node) logEnds[observed.index] = logEnd = { node, index, term }
    logEnd.index = index
    logEnd.term = term
    // A change version above `sinceVersion` means that this aspect has changed since the previous check.
    const violation =
      hasOnlyGrown && observed.changeVersions[ChangeKind.Commit] <= sinceVersion
        ? null
        : checkPeers(observer, observed, other => checkHoldsCommits(other, observed))
    if (violation !== null) return violation
    return observed.changeVersions[ChangeKind.Log] > sinceVersion && !hasAllCommittedEntries(lineage, log)
      ? checkPeers(observer, observed, other => checkHoldsCommits(observed, other))
      : null
  }
}

/** The first violation that `check` finds with another running member of the same lineage. */
function checkPeers(
  { observedMembers }: Observer,
  observed: ObservedMember,
  check: (other: ObservedMember) => string | null,
): string | null {
  for (let i = 0; i < observedMembers.length; i++) {
    const other = observedMembers[i]
    if (other === observed || other.node === null || other.replica?.lineage !== observed.replica?.lineage) continue
    const violation = check(other)
    if (violation !== null) return violation
  }
  return null
}

/** Reports a running member that is as up to date as `committer` but lacks its committed entries. */
function checkHoldsCommits(holder: ObservedMember, committer: ObservedMember): string | null {
  const { log } = holder.node as RaftNode
  const { log: committerLog } = committer.node as RaftNode
  const index = Math.min(committerLog.committed, lastIndex(committerLog))
  return index > log.offset && termAt(log, index) !== termAt(committerLog, index) && isUpToDate(log, committerLog)
    ? `${holder.replica?.name} is as up to date as ${committer.replica?.name}, and lacks entry ${index}, which that one knows to be committed`
    : null
}

/** Whether the log holds the last committed entry, and so (by `log-matching`) all earlier ones. */
function hasAllCommittedEntries(lineage: Lineage, log: RaftLog): boolean {
  const commitIndex = commitIndexOf(lineage)
  const entry = committedEntryAt(lineage, commitIndex)
  return entry !== null && termAt(log, commitIndex) === entry.term
}

/** The comparison of §5.4.1, reimplemented so that a bug in sim/raft cannot hide itself. */
function isUpToDate(log: RaftLog, otherLog: RaftLog): boolean {
  const [index, otherIndex] = [lastIndex(log), lastIndex(otherLog)]
  return isPositionAtLeast(termAt(log, index), index, termAt(otherLog, otherIndex), otherIndex)
}

function isPositionAtLeast(term: number, index: number, otherTerm: number, otherIndex: number): boolean {
  return term > otherTerm || (term === otherTerm && index >= otherIndex)
}

/**
 * A weaker CommittedIsDurableInv: a leader counts itself for an entry of its term only once that is on its disk. The
 * strict form does not hold in etcd, where followers may sync before the leader (Ongaro's thesis, §10.2.1).
 */
function leaderCountsDurable(): MemberCheck {
  return ({ node, member }, { name }, { state }) => {
    if (node === null) return null
    const match = progressOf(node, node.config.id)?.match ?? NONE
    if (termAt(node.log, match) !== node.term || diskTermAt(state, member, match) === node.term) return null
    return `${name} leads term ${node.term} and counts itself for entry ${match}, which is not on its disk`
  }
}

export const tlaInvariants = [
  defineRule('committed-logs-agree', [ChangeKind.Commit], committedLogsAgree),
  defineRule('leader-holds-most', [ChangeKind.Log, ChangeKind.Role], leaderHasAllEntriesOfItsTerm),
  defineRule('quorum-holds-committed', [ChangeKind.Lineage, ChangeKind.Configuration], quorumHoldsCommitted),
  defineRule('up-to-date-holds-committed', [ChangeKind.Log, ChangeKind.Commit], upToDateHoldsCommitted),
  defineRule(
    'leader-counts-durable',
    [ChangeKind.Log, ChangeKind.Disk, ChangeKind.Commit, ChangeKind.Role],
    leaderCountsDurable,
    'leaders',
  ),
]
