/**
 * Classifies acknowledged Kafka messages: readable on the leader, on disk without a leader, saved by a mirror, or lost.
 * A message is lost when no disk has it or the current leader lacks it.
 */
import { siteNameOf } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events.ts'
import { countsAsCopy, type StorageStatus } from './mirror.ts'
import { Outcome, replicaOf, type Broker, type KafkaState, type Message, type Replica } from './state.ts'
import { newestImage } from './metadata.ts'

/** `copied`: only a mirror still has the message. `out-of-reach`: a disk has it, but the partition has no leader. */
export type DeliveryStatus = 'waiting' | 'refused' | 'unknown' | 'acknowledged' | 'copied' | 'out-of-reach' | 'lost'

/** The partition's current leader, or null if none is running. */
export function leaderOf(
  state: KafkaState,
  kernel: Kernel,
  partition: number,
): { readonly broker: Broker; readonly replica: Replica } | null {
  const latest = newestImage(state, state.partitions[partition].cluster).partitions[partition]
  const broker = state.brokers.find(b => b.index === latest?.leader)
  if (!broker || kernel.processes[broker.index].status !== ProcessStatus.Up) return null
  const replica = replicaOf(broker, partition)
  return replica !== undefined && replica.leaderState !== null && replica.leaderEpoch === latest?.leaderEpoch
    ? { broker, replica }
    : null
}

export const hasMessage = ({ records }: Replica, message: number) => records.some(r => r.messageId === message)

export function deliveryStatusOf(state: KafkaState, kernel: Kernel, message: Message): DeliveryStatus {
  if (message.outcome === Outcome.Waiting) return 'waiting'
  if (message.outcome === Outcome.Refused) return 'refused'
  if (message.outcome === Outcome.Unknown) return 'unknown'
  const status = storageStatus(state, kernel, message)
  if (status !== 'lost') return status
  const isMirrored = state.messages.some(
    m => m.copyOf === message.id && countsAsCopy(m, storageStatus(state, kernel, m)),
  )
  return isMirrored ? 'copied' : 'lost'
}

/** A committed record may be unacknowledged: its producer can give up before the ISR shrinks. */
export function countOnLeaderSiteOnly(state: KafkaState, partition: number, leaderIndex: number): number {
  const leader = state.brokers.find(broker => broker.index === leaderIndex)
  if (!leader) return 0
  const siteOf = (broker: Broker) => siteNameOf(state.network, broker.index)
  const remoteEnds = state.brokers
    .filter(broker => siteOf(broker) !== siteOf(leader) && !broker.isDestroyed)
    .map(broker => replicaOf(broker, partition)?.records.length ?? 0)
  const { records = [], highWatermark = 0 } = replicaOf(leader, partition) ?? {}
  const ids = new Set(records.slice(Math.max(0, ...remoteEnds), highWatermark).map(record => record.messageId))
  return [...ids].filter(id => state.messages[id].outcome === Outcome.Acknowledged).length
}

function storageStatus(state: KafkaState, kernel: Kernel, message: Message): StorageStatus {
  const leader = leaderOf(state, kernel, message.partition)
  if (leader !== null) return hasMessage(leader.replica, message.id) ? 'acknowledged' : 'lost'
  return isOnAnyDisk(state, message) ? 'out-of-reach' : 'lost'
}

const isOnAnyDisk = ({ brokers }: KafkaState, { id, partition }: Message) =>
  brokers.some(b => !b.isDestroyed && b.replicas.some(r => r.partition === partition && hasMessage(r, id)))

/** Traces any increase in the number of lost acknowledged messages per partition, mirror targets included. */
export function countLosses(state: KafkaState, kernel: Kernel): void {
  for (const [partition] of state.partitions.entries()) {
    const lostCount = state.messages.filter(
      m => m.partition === partition && deliveryStatusOf(state, kernel, m) === 'lost',
    ).length
    if (lostCount > state.lostMessageCounts[partition])
      recordEvent(kernel, Code.MessagesLost, partition, lostCount - state.lostMessageCounts[partition], lostCount)
    state.lostMessageCounts[partition] = Math.max(state.lostMessageCounts[partition], lostCount)
  }
}

const MAX_LOST_RECORDS = 4

export function lossView(state: KafkaState, kernel: Kernel, partition: number) {
  const lost = state.lostMessageCounts[partition]
  const isLost = (m: Message) => m.partition === partition && deliveryStatusOf(state, kernel, m) === 'lost'
  const messages = lost === 0 ? [] : state.messages.filter(isLost)
  const lastLost = messages.slice(-MAX_LOST_RECORDS).map(m => m.id + 1)
  return { lost, lastLost, erased: messages.filter(m => !isOnAnyDisk(state, m)).length }
}
