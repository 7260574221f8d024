/**
 * Logs what a KRaft metadata record changes, as simulator events: broker status, leader, in-sync replicas (ISR) and
 * eligible leader replicas (ELR). Called once, when the first process applies the record.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events.ts'
import { ElectionSource, isUnfenced, NO_LEADER, type Image, type MetadataRecord, type Partition } from './image.ts'
import { LeaveReason, type KafkaState } from './state.ts'

export function traceMetadataRecord(
  state: KafkaState,
  kernel: Kernel,
  metadataRecord: MetadataRecord,
  before: Image,
): void {
  switch (metadataRecord.kind) {
    case 'register':
      return recordEvent(kernel, Code.Registered, metadataRecord.broker, metadataRecord.incarnation)
    case 'fence':
      return recordEvent(kernel, Code.Fenced, metadataRecord.broker)
    case 'unfence':
      return recordEvent(kernel, Code.Unfenced, metadataRecord.broker)
    case 'config': {
      const { topic, config } = metadataRecord
      return recordEvent(kernel, Code.Configured, topic, config.minInsyncReplicas, config.allowsUncleanElection ? 1 : 0)
    }
    case 'partition': {
      // Elections by `LastKnown` or `Unclean` may lose data.
      const { partitionIndex, updated, electedFrom } = metadataRecord
      if (
        updated.leader >= 0 &&
        electedFrom >= ElectionSource.LastKnown &&
        updated.leaderEpoch !== before.partitions[partitionIndex]?.leaderEpoch
      )
        state.lossyElectionCounts[partitionIndex]++
      // The topic forbids unclean elections, so an administrator forced this one.
      if (electedFrom === ElectionSource.Unclean && !before.topics[updated.topic].allowsUncleanElection)
        state.forcedElectionEpochs[partitionIndex] = updated.leaderEpoch
      tracePartitionChange(kernel, partitionIndex, before, updated, electedFrom)
    }
  }
}

function tracePartitionChange(
  kernel: Kernel,
  partitionIndex: number,
  image: Image,
  to: Partition,
  electedFrom: ElectionSource,
): void {
  const from = image.partitions[partitionIndex] as Partition
  // The record does not say why a replica left the ISR, so the reason is inferred from its broker's state.
  for (const b of difference(from.isr, to.isr))
    recordEvent(
      kernel,
      Code.IsrLeft,
      b,
      partitionIndex,
      to.isr.length,
      isUnfenced(image, b) ? LeaveReason.Lag : LeaveReason.Fenced,
    )
  for (const b of difference(to.isr, from.isr)) recordEvent(kernel, Code.IsrJoined, b, partitionIndex, to.isr.length)
  for (const b of difference(to.elr, from.elr)) recordEvent(kernel, Code.ElrJoined, b, partitionIndex, to.elr.length)
  for (const b of difference(from.elr, to.elr)) recordEvent(kernel, Code.ElrLeft, b, partitionIndex, to.elr.length)
  if (to.leaderEpoch === from.leaderEpoch) return
  if (to.leader === NO_LEADER) recordEvent(kernel, Code.Offline, partitionIndex, to.leaderEpoch)
  else recordEvent(kernel, Code.LeaderElected, to.leader, partitionIndex, to.leaderEpoch, electedFrom)
}

const difference = (brokers: readonly number[], excluded: readonly number[]) =>
  brokers.filter(b => !excluded.includes(b))
