/** Writes sim/raft's values in the notation of etcd-io/raft's expected outputs, one string per line. */
import {
  asV2,
  EntryType,
  ProgressState,
  MsgType,
  Role,
  type ConfChange,
  type ConfChangeSingle,
  type ConfChangeType,
  type ConfState,
  type Entry,
  type Message,
  type Progress,
  type Ready,
  type Snapshot,
} from '../../../sim/raft/index.ts'
import { isFull } from '../../../sim/raft/inflights.ts'
import { isPaused } from '../../../sim/raft/progress.ts'

/** Indexed by `ConfChangeType`: voter, remove, update, learner. */
const CHANGE_LETTERS = 'vrul'

export const constantName = (constants: Record<string, number>, value: number) =>
  Object.keys(constants).find(key => constants[key] === value)
export const indent = (lines: readonly string[]) => lines.map(line => `  ${line}`)
const joinNonEmpty = (...words: (string | false)[]) => words.filter(Boolean).join(' ')
const section = (title: string, lines: readonly string[]) => (lines.length > 0 ? [`${title}:`, ...lines] : [])

/** "v2 r1" adds voter 2 and removes member 1. */
export function parseChanges(input: string): ConfChangeSingle[] {
  return (input.match(/\S+/g) ?? []).map(word => ({
    type: CHANGE_LETTERS.indexOf(word[0]) as ConfChangeType,
    nodeId: Number(word.slice(1)),
  }))
}

export function formatEntry({ term, index, type, data }: Entry): string {
  const content =
    type === EntryType.Normal
      ? [JSON.stringify(data ?? '')]
      : asV2(data as ConfChange | null).changes.map(change => CHANGE_LETTERS[change.type] + change.nodeId)
  return joinNonEmpty(`${term}/${index} Entry${constantName(EntryType, type)}`, ...content)
}

export function formatMessage(message: Message): string[] {
  const { from, to, type, term, logTerm, index, commit, snapshot } = message
  const entries = message.entries.map(formatEntry)
  const head = joinNonEmpty(
    `${from}->${to} Msg${constantName(MsgType, type)} Term:${term} Log:${logTerm}/${index}`,
    message.reject && `Rejected (Hint: ${message.rejectHint})`,
    commit > 0 && `Commit:${commit}`,
    entries.length === 1 && `Entries:[${entries[0]}]`,
  )
  if (entries.length > 1) return [`${head} Entries:[`, ...indent(entries), ']']
  return snapshot ? [head, `  Snapshot: ${formatSnapshot(snapshot)}`] : [head]
}

export function formatReady({
  softState,
  hardState,
  entries,
  snapshot,
  committed,
  messages,
  mustSync,
}: Ready): string[] {
  const lines = [
    softState && `Lead:${softState.lead} State:State${constantName(Role, softState.role)}`,
    hardState &&
      joinNonEmpty(
        `HardState Term:${hardState.term}`,
        hardState.vote > 0 && `Vote:${hardState.vote}`,
        `Commit:${hardState.commit}`,
      ),
    ...section('Entries', entries.map(formatEntry)),
    snapshot && `Snapshot ${formatSnapshot(snapshot)}`,
    ...section('CommittedEntries', committed.map(formatEntry)),
    ...section('Messages', messages.flatMap(formatMessage)),
  ].filter(line => line !== null)
  return lines.length > 0 ? section(`Ready MustSync=${mustSync}`, lines) : ['<empty Ready>']
}

export function formatProgress(progress: Progress): string {
  const { id, flow, match, next, pendingSnapshot, inflights } = progress
  return joinNonEmpty(
    `${id}: State${constantName(ProgressState, flow)} match=${match} next=${next}`,
    progress.isLearner && 'learner',
    isPaused(progress) && 'paused',
    pendingSnapshot > 0 && `pendingSnap=${pendingSnapshot}`,
    !progress.recentActive && 'inactive',
    inflights.count > 0 && `inflight=${inflights.count}${isFull(inflights) ? '[full]' : ''}`,
  )
}

export function formatConfiguration({ voters, votersOutgoing, learners, learnersNext, autoLeave }: ConfState): string {
  const list = (prefix: string, ids: readonly number[]) => (ids.length > 0 ? `${prefix}(${ids.join(' ')})` : '')
  return joinNonEmpty(
    list('voters=', voters) + list('&&', votersOutgoing),
    list('learners=', learners),
    list('learners_next=', learnersNext),
    autoLeave && 'autoleave',
  )
}

function formatSnapshot({ index, term, confState: conf }: Snapshot): string {
  const groups = {
    Voters: conf.voters,
    VotersOutgoing: conf.votersOutgoing,
    Learners: conf.learners,
    LearnersNext: conf.learnersNext,
  }
  const lists = Object.entries(groups).map(([name, ids]) => `${name}:[${ids.join(' ')}]`)
  return `Index:${index} Term:${term} ConfState:${lists.join(' ')} AutoLeave:${conf.autoLeave}`
}
