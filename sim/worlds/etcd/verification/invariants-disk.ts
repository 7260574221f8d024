/**
 * Durability invariants: the hard state only moves forward (Raft paper, figure 2), and a committed entry stays on every
 * disk that holds it. Each check gets a member that just changed (`observed`) and its Raft identity (`replica`), whose
 * `lineage` records the entries that its cluster has committed. For wiped and rolled-back disks see
 * `invariant-observer.ts`.
 */
import { lastIndex, NONE, termAt, type RaftNode } from '../../../raft/index.ts'
import { defineRule, type MemberCheck, type RuleState } from './invariant-rules.ts'
import { committedEntryAt, commitIndexOf, diskBaseIndex } from './invariant-observer.ts'
import { ChangeKind, type Lineage, type Replica, type Observer, type ObservedMember } from './observer-state.ts'
import type { EtcdState, Member } from '../state.ts'

/** Term of the durable entry at an index; 0 past the end, or before the first that the disk still has. */
export function diskTermAt({ clusters }: EtcdState, { wal, data }: Member, index: number): number {
  const snapshot = wal.snapshot ?? (data === null ? null : clusters[data.cluster].origin)
  if (snapshot === null || index < snapshot.index) return 0
  return index === snapshot.index ? snapshot.term : (wal.entries[index - snapshot.index - 1]?.term ?? 0)
}

/**
 * The highest committed index that a disk holds, in its entries or its snapshot.
 *
 * @param previousIndex the previous result, from which the search starts
 */
export function durableCommitIndex(
  { state }: Observer,
  { lineage }: Replica,
  observed: ObservedMember,
  previousIndex: number,
): number {
  const commitIndex = commitIndexOf(lineage)
  // The disk may have been truncated since, so search backwards first.
  let durableIndex = Math.min(previousIndex, diskBaseIndex(state, observed) + observed.wal.entries.length)
  while (durableIndex > lineage.baseIndex && !isCommittedEntryOnDisk(state, lineage, observed, durableIndex))
    durableIndex--
  while (durableIndex < commitIndex && isCommittedEntryOnDisk(state, lineage, observed, durableIndex + 1))
    durableIndex++
  return durableIndex
}

function isCommittedEntryOnDisk(state: EtcdState, lineage: Lineage, observed: ObservedMember, index: number): boolean {
  const base = diskBaseIndex(state, observed)
  if (index < base) return true
  let observedIndex = index
  // For an entry compacted before it was observed, check the next known one: log matching implies the rest.
  while (
    observedIndex > lineage.baseIndex &&
    observedIndex < commitIndexOf(lineage) &&
    committedEntryAt(lineage, observedIndex) === null
  )
    observedIndex++
  const entry = committedEntryAt(lineage, observedIndex)
  // Check the length too: a cluster forced from an empty disk has entries of term 0, which also means "missing".
  return (
    observedIndex <= base + observed.wal.entries.length &&
    (entry === null || diskTermAt(state, observed.member, observedIndex) === entry.term)
  )
}

/** Term never goes back, nor the commit index; a vote once given stays for the term. */
function hardStateNeverRegresses(): MemberCheck {
  const previousHardStates: RuleState<{ term: number; vote: number; commit: number }> = []
  return (observed, replica) => {
    const current = observed.wal.hardState
    if (current === null) return null
    const previous = previousHardStates[replica.index]
    previousHardStates[replica.index] = current
    if (previous === undefined || previous === current) return null
    if (current.term < previous.term)
      return `${replica.name} goes back from term ${previous.term} to term ${current.term}`
    if (current.term === previous.term && previous.vote !== NONE && current.vote !== previous.vote)
      return `${replica.name} votes for ${previous.vote} and for ${current.vote} in term ${current.term}`
    return current.commit < previous.commit
      ? `${replica.name} forgets that entry ${previous.commit} is committed`
      : null
  }
}

/**
 * A committed entry never leaves a disk that has held it, and is read back on restart. With `quorum-holds-committed`,
 * this means that no crash can lose it.
 */
function committedEntriesStayOnDisk(): MemberCheck {
  const durableIndexes: RuleState<number> = []
  const lastNodes: RuleState<RaftNode> = []
  return (observed, replica, observer, sinceVersion) => {
    const { node } = observed
    const hasJustStarted = node !== null && lastNodes[replica.index] !== node
    if (observed.changeVersions[ChangeKind.Disk] <= sinceVersion && !hasJustStarted) return null
    const previousIndex = durableIndexes[replica.index]
    const durableIndex = durableCommitIndex(observer, replica, observed, previousIndex ?? replica.lineage.baseIndex)
    durableIndexes[replica.index] = durableIndex
    if (previousIndex !== undefined && durableIndex < previousIndex)
      return `${replica.name} loses entry ${durableIndex + 1} from its disk, which is committed`
    if (!hasJustStarted) return null
    lastNodes[replica.index] = node
    const entry = committedEntryAt(replica.lineage, durableIndex)
    const { log } = node
    return lastIndex(log) < durableIndex ||
      (entry !== null && durableIndex >= log.offset && termAt(log, durableIndex) !== entry.term)
      ? `${replica.name} starts without entry ${durableIndex}, which is committed and on its disk`
      : null
  }
}

/** Applied ≤ committed ≤ last index (raft.go, log.go). */
function appliedIsCommitted(): MemberCheck {
  return ({ node, member: { name, applied } }) => {
    if (node === null) return null
    const { committed } = node.log
    if (applied > committed) return `${name} has applied entry ${applied}, and ${committed} are committed`
    return committed > lastIndex(node.log)
      ? `${name} has committed entry ${committed}, and its log ends at ${lastIndex(node.log)}`
      : null
  }
}

export const diskInvariants = [
  defineRule('hard-state-forward', [ChangeKind.Disk], hardStateNeverRegresses),
  defineRule('committed-stays', [ChangeKind.Disk, ChangeKind.Role], committedEntriesStayOnDisk),
  defineRule(
    'applied-is-committed',
    [ChangeKind.Log, ChangeKind.Commit, ChangeKind.Applied],
    appliedIsCommitted,
    'all',
  ),
]
