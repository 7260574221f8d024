/**
 * The properties of a node that copies of its host's state may share, in the syntax of sim/kernel/clone.ts. Names apply
 * at any depth, so `messages[]` is left to each host: Kafka has messages of its own, which change.
 */
export const IMMUTABLE_RAFT_PROPERTIES: readonly string[] = [
  'afterAppend[]',
  'toSelf[]',
  'entries[]',
  'snapshot',
  'conf',
  'incoming',
  'outgoing',
  'lastHardState',
  'lastSoftState',
  'readStates[]',
  'hardState',
]
