/** Copies the events that a Raft node has buffered into the simulation's event log. */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { Note, NOTE_WORDS, Reason, type RaftNode } from '../../../raft/index.ts'
import type { EtcdState, Member } from '../state.ts'
import { Code } from './index.ts'
import { raftEvents } from './raft.ts'

/** `raftEvents` lists its events in the order of `Note`, which `index.test.ts` checks. A code is this plus a note. */
const FIRST_RAFT_EVENT_CODE = Code.RoleChanged

/** A note takes `NOTE_WORDS` numbers of the flat array `words`: its kind, then four fields. Offsets from its start. */
const FIRST_FIELD = 1
const REFUSAL_REASON = FIRST_FIELD + 2
const REFUSAL_DETAIL = FIRST_FIELD + 3

/** For each kind of note, the offsets of the fields that hold raft ids. */
const RAFT_ID_OFFSETS = Object.values(raftEvents).map(({ fields }) =>
  // The first field, the reporting member, is not in the note. The type 'node' marks a member id.
  fields.slice(1).flatMap(([, kind], i) => (kind === 'node' ? [FIRST_FIELD + i] : [])),
)

/** Drains a node's notes into the trace, converting raft ids to machine ids. */
export function recordRaftEvents(
  { machineIds, members, availability }: EtcdState,
  kernel: Kernel,
  member: Member,
  raft: RaftNode,
): void {
  const { count, words } = raft.notes
  raft.notes.count = 0
  // Raft ids equal machine ids until a member is added a second time.
  if (machineIds.length !== members.length + 1) toMachineIds(machineIds, words, count)
  for (let start = 0; start < NOTE_WORDS * count; start += NOTE_WORDS) {
    const noteKind = words[start]
    if (noteKind === Note.RoleChanged || noteKind === Note.ConfChanged) availability.stale = true
    const code = FIRST_RAFT_EVENT_CODE + noteKind
    const field = start + FIRST_FIELD
    recordEvent(kernel, code, member.id, words[field], words[field + 1], words[field + 2], words[field + 3])
  }
}

/** Replaces the raft ids of the first `count` notes, in place. */
function toMachineIds(machineIds: readonly number[], words: number[], count: number): void {
  const convert = (position: number) => (words[position] = machineIds[words[position]] ?? 0)
  for (let start = 0; start < NOTE_WORDS * count; start += NOTE_WORDS) {
    const noteKind = words[start]
    for (const offset of RAFT_ID_OFFSETS[noteKind]) convert(start + offset)
    // A refused vote's detail is a raft id too (the leader, or who got the vote), unless it is the last log index.
    if (noteKind === Note.VoteRefused && words[start + REFUSAL_REASON] !== Reason.LogBehind)
      convert(start + REFUSAL_DETAIL)
  }
}
