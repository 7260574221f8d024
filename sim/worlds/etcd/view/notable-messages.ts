/**
 * Tells the messages that explain a result from Raft's housekeeping, such as a new term's empty entry. A slide draws
 * only the former, so a click spends time only on them.
 */
import { readFields } from '../../../kernel/event-table.ts'
import type { Kernel, SlowMotion } from '../../../kernel/world.ts'
import {
  ConfChangeType,
  EntryType,
  lastIndex,
  majorityOf,
  MsgType,
  Role,
  type ConfChange,
  type Entry,
  type Message,
  type RaftNode,
} from '../../../raft/index.ts'
import { hostEvents } from '../events/host.ts'
import { Code } from '../events/index.ts'
import { raftEvents } from '../events/raft.ts'
import { votersOf } from '../member/membership.ts'
import { pendingEntries, ScheduledKind, type Scheduled } from '../scheduled.ts'
import type { Command, EtcdState, Member } from '../state.ts'

/** `decisive`: its arrival may commit an entry, elect a leader, bring a member up to date or stop it. */
export type Significance = 'routine' | 'notable' | 'decisive'

const TRIP_MS = { notable: 1_000, decisive: 1_500 }
const LOG_CHANGE_PAUSE: SlowMotion = { virtualDuration: 0, playbackMs: 500 }

export function significanceOf(
  state: EtcdState,
  { body, from, owner }: Scheduled<typeof ScheduledKind.Message>,
): Significance {
  const receiver = state.members[owner].node
  if (receiver !== null) return significanceFor(receiver, body)
  // A call to the dead matters only if the living are too few to answer it.
  const isCall = body.type === MsgType.Vote || body.type === MsgType.PreVote
  return isCall && !hasRunningMajority(state, state.members[from - 1]) ? 'notable' : 'routine'
}

/** See `World.clickSlowMotionOf`. */
export function clickSlowMotionOf(
  state: EtcdState,
  kernel: Kernel,
  code: number,
  fields: ArrayLike<number>,
): SlowMotion | null | undefined {
  if (code === Code.MessageSent) {
    const { from, to, message, delay } = readFields(hostEvents['message-sent'], fields)
    const significance = pendingEntries(kernel.queue)
      .filter(entry => entry.kind === ScheduledKind.Message)
      .filter(entry => entry.from === from && entry.owner === to - 1)
      .filter(({ at, body }) => at === kernel.now + delay && body.type === message)
      .map(entry => significanceOf(state, entry))
      .find(each => each !== 'routine')
    if (!significance) return null
    // A busy cluster has too many acknowledgements to show them all.
    const isEssential = significance === 'decisive' && message !== MsgType.AppResp && message !== MsgType.App
    return { virtualDuration: delay, playbackMs: TRIP_MS[significance], isEssential }
  }
  if (code === Code.Committed) {
    const { member, before, index } = readFields(raftEvents.committed, fields)
    return pauseOnLeaderLog(state.members[member - 1], before, index)
  }
  if (code === Code.Appended) {
    const { member, first, last } = readFields(raftEvents.appended, fields)
    return pauseOnLeaderLog(state.members[member - 1], first - 1, last)
  }
  if (code === Code.SyncBegan) {
    const { member } = readFields(hostEvents['sync-began'], fields)
    const entries = state.members[member - 1].readyInProgress?.entries ?? []
    if (entries.length > 0 && !entries.some(isRequested)) return null
  }
  return undefined
}

const pauseOnLeaderLog = ({ node }: Member, after: number, upTo: number) =>
  node?.role === Role.Leader && hasRequestBetween(node, after, upTo) ? LOG_CHANGE_PAUSE : null

function significanceFor(
  receiver: RaftNode,
  { type, from, term, entries, index, commit, reject, context }: Message,
): Significance {
  switch (type) {
    case MsgType.Heartbeat:
      if (commit > lastIndex(receiver.log)) return 'decisive'
      // It deposes a leader that had been cut off.
      if (receiver.role === Role.Leader && term > receiver.term) return 'notable'
      return context > 0 ? 'notable' : 'routine'
    case MsgType.HeartbeatResp:
      return context > 0 ? 'notable' : 'routine'
    case MsgType.App:
      // Entries that would leave a gap are refused, and sent again.
      if (!entries.some(isRequested) || index > lastIndex(receiver.log)) return 'routine'
      return entries.some(entry => isRequested(entry) && entry.index <= commit) ? 'decisive' : 'notable'
    case MsgType.Prop:
      return entries.some(isRequested) ? 'notable' : 'routine'
    case MsgType.AppResp:
      if (reject || !receiver.conf.voters.includes(from)) return 'routine'
      return hasRequestBetween(receiver, receiver.log.committed, index) ? 'decisive' : 'routine'
    case MsgType.VoteResp:
      if (receiver.role !== Role.Candidate) return 'routine'
      return reject ? 'notable' : 'decisive'
    case MsgType.PreVoteResp:
      return receiver.role === Role.PreCandidate ? 'notable' : 'routine'
    default:
      return 'notable'
  }
}

/** A client's request, or a member's removal. For a member that joins, what matters is the copy that it receives. */
const isRequested = ({ type, data }: Entry) =>
  type === EntryType.Normal
    ? data !== null && (data as Command).body.kind !== 'publish'
    : (data as ConfChange).type === ConfChangeType.RemoveNode

function hasRequestBetween({ log: { entries } }: RaftNode, after: number, upTo: number): boolean {
  const positionAfter = (index: number) => Math.max(0, index + 1 - (entries[0]?.index ?? 0))
  return entries.slice(positionAfter(after), positionAfter(upTo)).some(isRequested)
}

function hasRunningMajority({ members }: EtcdState, candidate: Member): boolean {
  const voters = votersOf(candidate)
  return voters.filter(({ machineId }) => members[machineId - 1]?.node).length >= majorityOf(voters.length)
}
