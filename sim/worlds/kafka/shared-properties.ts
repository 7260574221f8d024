/** Immutable properties, which state snapshots share instead of copying. */
export const SHARED: readonly string[] = [
  // In scheduled events.
  'body',
  // In Raft nodes.
  'afterAppend[]',
  'toSelf[]',
  'notes[]',
  'entries[]',
  'tail',
  'snapshot',
  'pending',
  'conf',
  'incoming',
  'outgoing',
  'lastHardState',
  'lastSoftState',
  'readStates[]',
  'hardState',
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
