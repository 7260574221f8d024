/** Lists each partition's latest records, so that all replicas draw a record in the same column. */
import { maxBy } from 'es-toolkit/array'
import type { BrokerView, KafkaView, PartitionView, ReplicaView } from '../../../sim/ui/kafka.ts'

export interface RecordColumn {
  readonly number: number
  readonly isCommitted: boolean
  /** Acknowledged, then lost. */
  readonly isLost: boolean
}

const MAX_COLUMNS = 8
const ONCE_ACKNOWLEDGED_STATUSES = ['acknowledged', 'copied', 'out-of-reach', 'lost']

export function recordColumns({ partitions, brokers, clients }: KafkaView): Record<string, RecordColumn[]> {
  const confirmed = clients
    .flatMap(client => client.sent)
    .filter(({ fate }) => ONCE_ACKNOWLEDGED_STATUSES.includes(fate))
  const replicas = brokers.flatMap(broker => broker.replicas)
  const columnsOf = ({ name: partition, lastLost }: PartitionView) => {
    const logs = replicas.filter(replica => replica.partition === partition)
    const cells = logs.flatMap(log => log.cells)
    // A lost record is in no log any more, but keeps its column.
    const deliveryStatuses = new Map(confirmed.filter(m => m.partition === partition).map(m => [m.number, m.fate]))
    for (const number of lastLost) deliveryStatuses.set(number, 'lost')
    // Newer records do not push the loss out of the drawing.
    const others = [...new Set([...cells.map(cell => cell.number), ...deliveryStatuses.keys()])]
      .filter(number => !lastLost.includes(number))
      .sort((a, b) => a - b)
    return inOrderOf(maxBy(logs, ({ end }) => end)?.cells ?? [], [
      ...lastLost,
      ...others.slice(lastLost.length - MAX_COLUMNS),
    ]).map(number => ({
      number,
      isCommitted: deliveryStatuses.has(number) || cells.some(cell => cell.number === number && cell.committed),
      isLost: deliveryStatuses.get(number) === 'lost',
    }))
  }
  return Object.fromEntries(partitions.map(partition => [partition.name, columnsOf(partition)]))
}

/** Sorts by number, except that a message which was sent again may come after a later one in the log. */
function inOrderOf(log: ReplicaView['cells'], numbers: readonly number[]): number[] {
  const logged = [...new Set(log.map(({ number }) => number))].filter(number => numbers.includes(number))
  let next = 0
  return numbers.toSorted((a, b) => a - b).map(number => (logged.includes(number) ? logged[next++] : number))
}

/**
 * The columns that one log shows on a slide. A destroyed log ends at its last record, and a replica in the ISR leaves
 * no gap for the records that were lost elsewhere.
 */
export function columnsOfLog(columns: readonly RecordColumn[], { status }: BrokerView, replica: ReplicaView) {
  if (status === 'destroyed') return columns.slice(0, columns.findLastIndex(column => holds(replica, column)) + 1)
  return columns.filter(column => !column.isLost || replica.standing !== 'isr' || holds(replica, column))
}

/** Or held, until its disk was destroyed. */
export const holds = ({ cells, destroyedRecords }: ReplicaView, { number }: RecordColumn) =>
  destroyedRecords.includes(number) || cells.some(cell => cell.number === number)

/** The confirmed records that only the leader's site holds, although brokers run elsewhere. */
export function exposedRecords({ partitions, brokers }: KafkaView): number[] {
  const leader = brokers.find(({ name, status }) => name === partitions[0].leader && status === 'up')
  const remote = brokers.filter(({ site }) => site !== leader?.site)
  const count = partitions.length === 1 ? partitions[0].onLeaderSiteOnly : 0
  if (!leader || count === 0 || remote.every(({ status }) => status !== 'up')) return []
  const committed = leader.replicas.flatMap(({ cells }) => cells).filter(cell => cell.committed)
  return committed.slice(-count).map(({ number }) => number)
}
