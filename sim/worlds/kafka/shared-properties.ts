import { IMMUTABLE_RAFT_PROPERTIES } from '../../raft/immutable.ts'

/** Immutable properties, which state snapshots share instead of copying. */
export const SHARED: readonly string[] = [
  // In scheduled events.
  'body',
  // In Raft nodes.
  ...IMMUTABLE_RAFT_PROPERTIES,
  'notes[]',
  // In `KafkaState`.
  'pendingIsrChange',
  'settings',
  'initialSnapshot',
  'image',
  'draft',
  'records[]',
  'delayedFetches[]',
  'delayedProduces[]',
  'targetPartitions',
  'initialBandwidth',
  'partitions',
  'topics',
]
