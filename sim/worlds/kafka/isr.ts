/**
 * In-sync replica rules (Partition.scala): joining, leaving, the high watermark and min.insync.replicas.
 * A follower's `logEndOffset` is the one that the leader knows, or -1 before its first fetch.
 */
import type { Kernel } from '../../kernel/world.ts'
import { isUnfenced, minIsrOf, type Partition } from './image.ts'
import type { Broker, FollowerState, KafkaState, LeaderState, Replica } from './state.ts'

export const partitionAt = (broker: Broker, replica: Replica) =>
  broker.metadata.image.partitions[replica.partition] as Partition

/** Union of the committed ISR and the pending one. Waiting for the larger set is always safe (KIP-497). */
export function maximalIsr({ isr }: Partition, { pendingIsrChange }: LeaderState): readonly number[] {
  return pendingIsrChange === null ? isr : [...new Set([...isr, ...pendingIsrChange.isr])]
}

/** The lowest log end offset in the ISR. It does not advance while the ISR is below the minimum (KIP-966). */
export function highWatermarkOf(state: KafkaState, kernel: Kernel, broker: Broker, replica: Replica): number {
  const partition = partitionAt(broker, replica)
  const leaderState = replica.leaderState as LeaderState
  if (partition.isr.length < minIsrOf(broker.metadata.image, partition)) return replica.highWatermark
  const awaitedBrokers = maximalIsr(partition, leaderState)
  let minEndOffset = replica.records.length
  for (const f of leaderState.followers) {
    // Also wait for a caught-up follower outside the ISR, or it might never reach the high watermark and join.
    const isAboutToJoin = () =>
      isUnfenced(broker.metadata.image, f.broker) &&
      f.logEndOffset >= 0 &&
      kernel.now - f.caughtUpAt <= state.settings.replicaLagTimeMax
    if (awaitedBrokers.includes(f.broker) || isAboutToJoin()) minEndOffset = Math.min(minEndOffset, f.logEndOffset)
  }
  return Math.max(replica.highWatermark, minEndOffset)
}

export function hasMinIsr(broker: Broker, replica: Replica, isr: readonly number[]): boolean {
  return isr.length >= minIsrOf(broker.metadata.image, partitionAt(broker, replica))
}

/** A follower may join the ISR once it reaches both the high watermark and the start of the leader's epoch. */
export function mayJoin(replica: Replica, { logEndOffset }: FollowerState): boolean {
  return logEndOffset >= replica.highWatermark && logEndOffset >= (replica.leaderState as LeaderState).epochStartOffset
}

/** In-sync followers that have not caught up within replica.lag.time.max.ms. */
export function laggingFollowers(
  { settings }: KafkaState,
  kernel: Kernel,
  replica: Replica,
  isr: readonly number[],
): readonly number[] {
  const end = replica.records.length
  return (replica.leaderState as LeaderState).followers
    .filter(
      f => isr.includes(f.broker) && f.logEndOffset !== end && kernel.now - f.caughtUpAt > settings.replicaLagTimeMax,
    )
    .map(f => f.broker)
}
