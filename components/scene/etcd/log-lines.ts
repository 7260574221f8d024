/** Aligns the last writes of every member's Raft log, so that a missing or conflicting one stands out. */
import type { EtcdView, LogCell, MemberView } from '../../../sim/ui/etcd.ts'
import { formatKeyValue, isSiteLost } from './labels.ts'

const LOG_LINE_COUNT = 3

export interface LogLine {
  readonly text: string
  /**
   * `conflicting`: another member has committed a different entry at its index, so it will be overwritten. `forgotten`:
   * the others have committed it, and this member's disk was rolled back to before it. `off`: it is stopped.
   */
  readonly state: 'committed' | 'uncommitted' | 'conflicting' | 'forgotten' | 'off'
  /** Members that hold it. */
  readonly copies: number
}

/** A commit is a fact about the cluster, which a follower learns late and a stopped member may not have saved. */
export const isCommitted = ({ members }: Pick<EtcdView, 'members'>, { index, term, label }: LogCell) =>
  members.some(({ log }) => log.some(e => e.committed && e.index === index && e.term === term && e.label === label))

/** One list per member. Entries that write no key, such as the one that opens a term, are left out. */
export function logLinesOf({ members }: Pick<EtcdView, 'members'>): LogLine[][] {
  const writesOf = ({ log }: MemberView) => log.filter(entry => entry.write)
  const firstIndex = Math.max(...members.map(member => writesOf(member).at(-LOG_LINE_COUNT)?.index ?? 0))
  const shownWritesOf = (member: MemberView) => writesOf(member).filter(({ index }) => index >= firstIndex)
  const entriesAt = ({ index }: LogCell) => members.flatMap(({ log }) => log.filter(entry => entry.index === index))
  const lineOf = (entry: LogCell, state: LogLine['state']): LogLine => ({
    text: formatKeyValue(entry.label),
    state,
    copies: entriesAt(entry).filter(({ term }) => term === entry.term).length,
  })
  const stateOf = (entry: LogCell) => {
    if (isCommitted({ members }, entry)) return 'committed'
    return entriesAt(entry).some(other => other.committed && other.term !== entry.term) ? 'conflicting' : 'uncommitted'
  }
  const [mostAdvanced] = members.toSorted((a, b) => b.commit - a.commit)
  return members.map(member => {
    // A member that panics has found its log shorter than what it had acknowledged.
    const hasOldDisk = member.diskChange?.kind === 'rolled-back' || member.panic !== undefined
    const forgotten = shownWritesOf(mostAdvanced).filter(
      ({ index, committed }) =>
        hasOldDisk && committed && index > member.lastIndex && index <= (member.panic?.commit ?? index),
    )
    if (isSiteLost(members, member.site)) return shownWritesOf(member).map(entry => lineOf(entry, 'off'))
    // A log that tells what happened to its disk keeps its colours.
    const isOff = member.status === 'down' && !member.diskChange && !hasOldDisk
    return [
      ...shownWritesOf(member).map(entry =>
        lineOf(entry, isOff && isCommitted({ members }, entry) ? 'off' : stateOf(entry)),
      ),
      ...forgotten.map(entry => lineOf(entry, 'forgotten')),
    ].slice(0, LOG_LINE_COUNT)
  })
}
