/** Builds the data for `LogTable.vue`: the latest log entries and their state on each member. */
import type { EtcdView, LogCell, MemberView } from '../../../../sim/ui/etcd.ts'

/** Matches the number of log entries per member in a view. */
const MAX_ROWS = 8

export type EntryState = LogCell | 'snapshot' | 'absent'

/** The last rows, newest last; none while every log is empty. Cells are in the order of the members. */
function rowsOf({ members }: Pick<EtcdView, 'members'>) {
  const last = Math.max(0, ...members.map(m => m.lastIndex))
  const first = Math.max(1, last - MAX_ROWS + 1)
  return Array.from({ length: last - first + 1 }, (_, i) => ({
    index: first + i,
    cells: members.map(m => entryAt(m, first + i)),
  }))
}

function entryAt(member: MemberView, index: number): EntryState {
  const cell = member.log.find(c => c.index === index)
  if (cell) return cell
  return index < member.firstIndex ? 'snapshot' : 'absent'
}

export function tableOf(view: Pick<EtcdView, 'members'>) {
  const leader = leaderOf(view)
  const columns = view.members.map(({ name, status, commit, applied }) => ({
    name,
    isDown: status === 'down',
    commit,
    applied,
    /** The leader's progress record for this member. Null if there is no leader or it does not track the member. */
    progress: leader?.progress.find(p => p.name === name) ?? null,
  }))
  return { columns, rows: rowsOf(view), leaderName: leader?.name ?? '' }
}

/** The leader of the highest term, whose view of the others is shown. */
function leaderOf({ members }: Pick<EtcdView, 'members'>): MemberView | undefined {
  return members.filter(m => m.role === 'leader' && m.status !== 'down').sort((a, b) => b.term - a.term)[0]
}

export function describeCell(cell: EntryState, applied: number): string {
  if (cell === 'absent') return 'absente'
  if (cell === 'snapshot') return 'dans le snapshot'
  return [
    `mandat ${cell.term}`,
    cell.label || 'entrée vide',
    cell.committed ? 'commitée' : 'pas commitée',
    ...(cell.durable ? [] : ['pas encore sur disque']),
    ...(cell.index <= applied ? ['appliquée'] : []),
  ].join(', ')
}
