/** Names the entries of a Raft log, as the views show them. */
import { ConfChangeType, EntryType, NONE, type ConfChange, type Entry } from '../../../raft/index.ts'
import { labelOf } from '../clients/calls.ts'
import { listedName } from '../member/membership.ts'
import type { ChangeContext, Command, EtcdState } from '../state.ts'

/** Member name for a raft id; empty for `NONE` and for a member without a machine. */
export const nameOfRaftId = (state: EtcdState, raftId: number) =>
  raftId === NONE || state.machineIds[raftId] === 0 ? '' : state.members[state.machineIds[raftId] - 1].name

export const isWrite = ({ type, data }: Entry) =>
  type === EntryType.Normal && data !== null && ['put', 'delete'].includes((data as Command).body.kind)

/** Short label of an entry: "x=7", "+m4"; empty for a term's empty entry. */
export function entryLabel(state: EtcdState, { type, data }: Entry): string {
  if (type === EntryType.Normal) {
    const command = data as Command | null
    if (command === null) return ''
    return command.body.kind === 'publish'
      ? nameOfRaftId(state, command.body.raftId)
      : command.body.kind === 'alarm'
        ? 'alarme'
        : labelOf(command.body)
  }
  const { type: change, context } = data as ConfChange
  const { member: machineId, address, promote } = context as ChangeContext
  const sign = change === ConfChangeType.RemoveNode ? '−' : change === ConfChangeType.UpdateNode ? '→' : '+'
  return `${promote ? '↑' : sign}${listedName(state, { machineId, address })}`
}
