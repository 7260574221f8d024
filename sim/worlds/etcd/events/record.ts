/** Copies the events that a Raft node has buffered into the simulation's event log. */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { Note, NOTE_WORDS, Reason, type RaftNode } from '../../../raft/index.ts'
import type { EtcdState, Member } from '../state.ts'
import { Code } from './index.ts'
import { raftEvents } from './raft.ts'

/** Event code of the first Raft note; the others follow in order. */
const FIRST_RAFT_EVENT_CODE = Code.RoleChanged
/** For each note, the positions of the fields that hold raft ids. */
const RAFT_ID_FIELD_POSITIONS = Object.values(raftEvents).map(({ fields }) =>
  // The first field, the reporting member, is not in the note. The type 'node' marks a member id.
  fields.slice(1).flatMap(([, kind], i) => (kind === 'node' ? [i] : [])),
)

/** Drains a node's notes into the trace, converting raft ids to machine ids. */
export function recordRaftEvents(
  { machineIds, members, availability }: EtcdState,
  kernel: Kernel,
  member: Member,
  raft: RaftNode,
): void {
  // `words` is a flat array with `NOTE_WORDS` numbers per note: its kind, then four fields.
  const { count, words } = raft.notes
  raft.notes.count = 0
  // Raft ids equal machine ids until a member is added a second time.
  if (machineIds.length !== members.length + 1) toMachineIds(machineIds, words, count)
  for (let offset = 0; offset < NOTE_WORDS * count; offset += NOTE_WORDS) {
    const noteKind = words[offset]
    if (noteKind === Note.RoleChanged || noteKind === Note.ConfChanged) availability.stale = true
    recordEvent(
      kernel,
      FIRST_RAFT_EVENT_CODE + noteKind,
      member.id,
      words[offset + 1],
      words[offset + 2],
      words[offset + 3],
      words[offset + 4],
    )
  }
}

function toMachineIds(machineIds: readonly number[], words: number[], count: number): void {
  for (let offset = 0; offset < NOTE_WORDS * count; offset += NOTE_WORDS) {
    const noteKind = words[offset]
    const lastField = words[offset + 4]
    for (const i of RAFT_ID_FIELD_POSITIONS[noteKind]) words[offset + 1 + i] = machineIds[words[offset + 1 + i]] ?? 0
    // For other refusal reasons, the last field is a raft id too: the leader, or the member that got the vote.
    if (noteKind === Note.VoteRefused && words[offset + 3] !== Reason.LogBehind)
      words[offset + 4] = machineIds[lastField] ?? 0
  }
}
