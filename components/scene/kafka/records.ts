/** Lists each partition's latest records, so that all replicas draw a record in the same column. */
import type { KafkaView } from '../../../sim/worlds/kafka/view.ts'

export interface RecordColumn {
  readonly number: number
  readonly isCommitted: boolean
  readonly isLost: boolean
}

const MAX_COLUMNS = 8
const ONCE_ACKNOWLEDGED_STATUSES = ['acknowledged', 'copied', 'out-of-reach', 'lost']

export function recordColumns({ partitions, brokers, clients }: KafkaView): Record<string, RecordColumn[]> {
  const confirmed = clients
    .flatMap(client => client.sent)
    .filter(({ fate }) => ONCE_ACKNOWLEDGED_STATUSES.includes(fate))
  const replicas = brokers.flatMap(broker => broker.replicas)
  const columnsOf = (partition: string) => {
    const cells = replicas.flatMap(replica => (replica.partition === partition ? replica.cells : []))
    // A lost record is in no log any more, but keeps its column.
    const deliveryStatuses = new Map(confirmed.filter(m => m.partition === partition).map(m => [m.number, m.fate]))
    return [...new Set([...cells.map(cell => cell.number), ...deliveryStatuses.keys()])]
      .sort((a, b) => a - b)
      .slice(-MAX_COLUMNS)
      .map(number => ({
        number,
        isCommitted: deliveryStatuses.has(number) || cells.some(cell => cell.number === number && cell.committed),
        isLost: deliveryStatuses.get(number) === 'lost',
      }))
  }
  return Object.fromEntries(partitions.map(({ name }) => [name, columnsOf(name)]))
}
