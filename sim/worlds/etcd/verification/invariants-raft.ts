/**
 * The five safety properties of the Raft paper (extended version, figure 3). Each check gets a member that just changed
 * and returns a violation message or null. Members are compared within a lineage: the log history that a bootstrap,
 * restore or --force-new-cluster starts. Each rule remembers entries for as long as any log or disk holds them.
 *
 * They imply three invariants of etcd-io/raft's tla/etcdraft.tla: MoreThanOneLeaderInv, LogMatchingInv and
 * LeaderCompletenessInv. The last uses the term in which an entry was committed rather than the entry's own, because an
 * old leader need not hold entries that later leaders commit.
 */
import { lastIndex, Role, termAt, type Entry, type RaftLog, type RaftNode } from '../../../raft/index.ts'
import {
  getAtLogIndex,
  setAtLogIndex,
  defineRule,
  tablesByLineage,
  type MemberCheck,
  type RuleState,
} from './invariant-rules.ts'
import { commitIndexOf, isSameEntry } from './invariant-observer.ts'
import { ChangeKind, type Lineage } from './observer-state.ts'

/** At most one leader can be elected in a given term (§5.2). */
function electionSafety(): MemberCheck {
  const leaders = new Map<Lineage, Map<number, { raftId: number; name: string }>>()
  return ({ term }, { lineage, raftId, name }) => {
    const byTerm = leaders.get(lineage) ?? new Map<number, { raftId: number; name: string }>()
    if (byTerm.size === 0) leaders.set(lineage, byTerm)
    const firstLeader = byTerm.get(term)
    if (firstLeader === undefined) byTerm.set(term, { raftId, name })
    else if (firstLeader.raftId !== raftId) return `${firstLeader.name} and ${name} both lead term ${term}`
    return null
  }
}

/** Logs change at their end, so the backward search for changes stops after this many unchanged entries in a row. */
const UNCHANGED_RUN_LENGTH = 8

/** A leader never overwrites or deletes entries in its log; it only appends (§5.3). */
function leaderAppendOnly(): MemberCheck {
  const previousLogs: RuleState<{ node: RaftNode; term: number; lastLogIndex: number; tail: readonly Entry[] }> = []
  return (observed, { name }) => {
    const { node } = observed
    if (node === null) return null
    const { log, term } = node
    const previous = previousLogs[observed.index]
    previousLogs[observed.index] = {
      node,
      term,
      lastLogIndex: lastIndex(log),
      tail: log.entries.slice(-UNCHANGED_RUN_LENGTH),
    }
    if (previous === undefined || previous.node !== node || previous.term !== term) return null
    const isIntact =
      lastIndex(log) >= previous.lastLogIndex &&
      previous.tail.every(entry => entry.index <= log.offset || log.entries[entry.index - log.offset - 1] === entry)
    return isIntact ? null : `${name}, leader of term ${term}, changed its own log`
  }
}

interface SeenEntry {
  readonly entry: Entry
  readonly previousTerm: number
  /** An entry of another term seen at the same index. */
  readonly next: SeenEntry | undefined
}

/** If two logs hold an entry of the same index and term, they are identical up to it (§5.3). */
function logMatching(): MemberCheck {
  const tableOf = tablesByLineage<SeenEntry>()
  const previousLogs: RuleState<{ log: RaftLog; offset: number; entries: Entry[] }> = []
  return (observed, { lineage, name }) => {
    if (observed.node === null) return null
    const { log } = observed.node
    let previous = previousLogs[observed.index]
    if (previous === undefined || previous.log !== log)
      previousLogs[observed.index] = previous = { log, offset: log.offset, entries: [] }
    if (log.offset !== previous.offset) {
      previous.entries.splice(0, log.offset - previous.offset)
      previous.offset = log.offset
    }
    const table = tableOf(lineage)
    const firstChanged = firstChangedPosition(previous.entries, log.entries)
    if (previous.entries.length > firstChanged) previous.entries.length = firstChanged
    for (let i = firstChanged; i < log.entries.length; i++) {
      const entry = log.entries[i]
      previous.entries.push(entry)
      // Comparing the previous entry's term proves by induction that the prefixes are equal.
      const previousTerm = i === 0 ? log.offsetTerm : log.entries[i - 1].term
      const index = log.offset + i + 1
      if (entry.index !== index) return `${name} holds entry ${entry.index} at index ${index}`
      const seenAtIndex = getAtLogIndex(table, index)
      let sameTermEntry = seenAtIndex
      while (sameTermEntry !== undefined && sameTermEntry.entry.term !== entry.term) sameTermEntry = sameTermEntry.next
      if (sameTermEntry === undefined) setAtLogIndex(table, index, { entry, previousTerm, next: seenAtIndex })
      else if (sameTermEntry.previousTerm !== previousTerm || !isSameEntry(sameTermEntry.entry, entry)) {
        return `${name} holds another entry ${index} of term ${entry.term} than the first seen`
      }
    }
    return null
  }
}

function firstChangedPosition(previous: readonly Entry[], current: readonly Entry[]): number {
  let position = Math.min(previous.length, current.length)
  let unchangedCount = 0
  for (let i = position - 1; i >= 0 && unchangedCount < UNCHANGED_RUN_LENGTH; i--) {
    if (previous[i] === current[i]) {
      unchangedCount++
    } else {
      unchangedCount = 0
      position = i
    }
  }
  return position
}

/** If an entry is committed in a term, it is in the logs of the leaders of all higher terms (§5.4). */
function leaderCompleteness(): MemberCheck {
  const progressByMember: RuleState<{ node: RaftNode; term: number; checkedIndex: number }> = []
  return (_, { lineage }, { observedMembers }) => {
    for (let i = 0; i < observedMembers.length; i++) {
      const observed = observedMembers[i]
      const { node, replica } = observed
      if (observed.role !== Role.Leader || node === null || replica?.lineage !== lineage) continue
      let progress = progressByMember[observed.index]
      if (progress === undefined || progress.node !== node || progress.term !== node.term)
        progressByMember[observed.index] = progress = { node, term: node.term, checkedIndex: lineage.baseIndex }
      const { checkedIndex } = progress
      const commitIndex = commitIndexOf(lineage)
      if (checkedIndex === commitIndex) continue
      progress.checkedIndex = commitIndex
      const missingIndex = firstMissingCommittedIndex(node, lineage, checkedIndex)
      if (missingIndex > 0)
        return `${replica.name} leads term ${node.term} without entry ${missingIndex}, committed in term ${lineage.commitTerms[missingIndex - lineage.baseIndex - 1]}`
    }
    return null
  }
}

/** First entry after `afterIndex`, committed in a term before the leader's, that its log lacks; 0: none. */
function firstMissingCommittedIndex(
  { log, term }: RaftNode,
  { baseIndex, committedEntries, commitTerms }: Lineage,
  afterIndex: number,
): number {
  for (let i = Math.max(afterIndex, baseIndex, log.offset) - baseIndex; i < committedEntries.length; i++) {
    const entry = committedEntries[i]
    // Entries before the log's offset are skipped: a snapshot covers them.
    if (entry !== null && commitTerms[i] < term && termAt(log, entry.index) !== entry.term) return entry.index
  }
  return 0
}

/** No two members apply different entries at the same index (§5.4.3). */
function stateMachineSafety(): MemberCheck {
  const tableOf = tablesByLineage<Entry>()
  const progressByMember: RuleState<{ node: RaftNode; applied: number }> = []
  return (observed, { lineage, name }) => {
    const {
      node,
      member: { applied, appliedTerm },
    } = observed
    if (node === null) return null
    const { log } = node
    let progress = progressByMember[observed.index]
    if (progress === undefined || progress.node !== node)
      progressByMember[observed.index] = progress = { node, applied: 0 }
    const previousApplied = progress.applied
    if (applied < previousApplied) return `${name} applied entry ${applied} after entry ${previousApplied}`
    progress.applied = applied
    const table = tableOf(lineage)
    // Entries covered by a snapshot cannot be compared; only the last applied term is checked below.
    for (let i = Math.max(previousApplied, log.offset); i < applied; i++) {
      const entry = log.entries[i - log.offset]
      if (entry === undefined) return `${name} applied entry ${i + 1} which its log does not hold`
      const firstApplied = getAtLogIndex(table, i + 1)
      if (firstApplied === undefined) setAtLogIndex(table, i + 1, entry)
      else if (!isSameEntry(firstApplied, entry)) return `${name} applied another entry ${i + 1} than the first applied`
    }
    const lastApplied = getAtLogIndex(table, applied)
    return lastApplied !== undefined && lastApplied.term !== appliedTerm
      ? `${name} applied entry ${applied} of term ${appliedTerm}, the first to apply it one of term ${lastApplied.term}`
      : null
  }
}

export const raftInvariants = [
  defineRule('election-safety', [ChangeKind.Role], electionSafety, 'leaders'),
  defineRule('leader-append-only', [ChangeKind.Log], leaderAppendOnly, 'leaders'),
  defineRule('log-matching', [ChangeKind.Log], logMatching),
  defineRule('leader-completeness', [ChangeKind.Lineage, ChangeKind.Role], leaderCompleteness),
  defineRule('state-machine-safety', [ChangeKind.Applied], stateMachineSafety),
]
