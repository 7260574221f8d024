/** Tells which writes are lost: for every member, or for the cluster that serves. */
import type { Kernel } from '../../../kernel/world.ts'
import { EntryType, Role, type Entry } from '../../../raft/index.ts'
import { markApplied } from '../member/applied-requests.ts'
import { recover } from '../member/lifecycle.ts'
import { Outcome, type Command, type EtcdState, type Member, type Request, type SnapshotData } from '../state.ts'
import { ScheduledKind, pendingEntries } from '../scheduled.ts'

/** A write that got no answer is looked for in this many entries, at the end of each log. */
const SEARCH_DEPTH = 64

const isWrite = ({ call: { kind } }: Request) => kind === 'put' || kind === 'delete' || kind === 'txn'

/**
 * Returns a predicate for the current instant: whether a write was acknowledged or logged, and is now on no remaining
 * member and in no message in flight. The logs are scanned lazily, on first use.
 */
export function createLostWriteDetector(state: EtcdState, kernel: Kernel): (request: Request) => boolean {
  let survivors: Uint8Array | null = null
  const wasLogged = (id: number) =>
    state.members.some(({ wal }) =>
      // `replaced` holds the entries that a later leader overwrote.
      [...wal.replaced, ...wal.entries.slice(-SEARCH_DEPTH)].some(entry => requestIdOf(entry) === id),
    )
  return request => {
    const { id, outcome } = request
    if (!isWrite(request) || outcome === Outcome.Failed || !(outcome === Outcome.Ok || wasLogged(id))) return false
    survivors ??= survivingRequests(state, kernel)
    return survivors[id] === 0
  }
}

/**
 * Counts the acknowledged writes that the serving cluster lacks. After a restore or `--force-new-cluster`, they may
 * survive on the other cluster's disks. If two clusters serve, this is about the newer one.
 */
export function countMissingWrites({ members, requests, availability }: EtcdState): number {
  const [leader] = members.filter(m => isUpToDateLeader(m, members)).sort((a, b) => b.data!.lineage - a.data!.lineage)
  if (!leader || !availability.available) return 0
  const applied = new Uint8Array(requests.length)
  markApplied(applied, leader.appliedRequests)
  let count = 0
  for (let id = applied.indexOf(0); id >= 0; id = applied.indexOf(0, id + 1))
    if (requests[id].outcome === Outcome.Ok && isWrite(requests[id])) count++
  return count
}

/** It has applied the entries of all earlier terms, and no member with the same history is in a later one. */
const isUpToDateLeader = ({ node, data, appliedTerm }: Member, members: readonly Member[]) =>
  node?.role === Role.Leader &&
  appliedTerm === node.term &&
  members.every(other => !other.node || other.data!.lineage !== data!.lineage || other.node.term <= node.term)

/** By request id: 1 if a member still has it, or if it is in flight. */
function survivingRequests(state: EtcdState, kernel: Kernel): Uint8Array {
  const marks = new Uint8Array(state.requests.length)
  for (const member of state.members) {
    if (member.data === null || isRemoved(state, member)) continue
    if (member.node) {
      const { entries } = member.node.log
      markApplied(marks, member.appliedRequests)
      markLogged(marks, entries.slice(entries.findLastIndex(({ index }) => index <= member.applied) + 1))
    } else {
      const { snapshot, entries } = recover(state, member)
      markApplied(marks, (snapshot.data as SnapshotData).appliedRequests)
      markLogged(marks, entries)
    }
  }
  for (const scheduled of pendingEntries(kernel.queue))
    if (scheduled.kind === ScheduledKind.Message) markLogged(marks, scheduled.body.entries)
  return marks
}

function markLogged(marks: Uint8Array, entries: readonly Entry[]): void {
  for (const id of entries.map(requestIdOf)) if (id >= 0) marks[id] = 1
}

/** Id of the client request behind a log entry; -1 for any other entry. */
const requestIdOf = ({ type, data }: Entry) =>
  type === EntryType.Normal && data !== null ? (data as Command).request : -1

/** Whether the member is stopped and was removed from the running cluster, so its log no longer counts. */
function isRemoved({ members }: EtcdState, { node, data }: Member): boolean {
  return node === null && members.some(m => m.node !== null && m.membership.removed.includes(data!.raftId))
}
