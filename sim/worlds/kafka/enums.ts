/** Numeric codes used in Kafka events, and their readable names. */
import type { Rpc } from './state.ts'

const RPC_KINDS = [
  'raft',
  'heartbeat',
  'alter-partition',
  'alter-refused',
  'fetch',
  'fetched',
  'produce',
  'produced',
  'broken',
] as const
export const RPC_CODES = Object.fromEntries(RPC_KINDS.map((kind, code) => [kind, code])) as Readonly<
  Record<Rpc['kind'], number>
>

/** Why an RPC was lost. `Sender` means that the sender stopped during the transfer. */
export const LossReason = { Random: 0, Cut: 1, Down: 2, Sender: 3 } as const

/** Kafka's error names, indexed by `ErrorCode`. */
export const ERROR_NAMES = [
  'NONE',
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'NETWORK_EXCEPTION',
  'LEADER_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
  'OFFSET_OUT_OF_RANGE',
  'OFFSET_NOT_AVAILABLE',
  'NOT_CONTROLLER',
  'INVALID_UPDATE_VERSION',
  'INELIGIBLE_REPLICA',
  'DUPLICATE_BROKER_REGISTRATION',
  'TIMEOUT_EXCEPTION',
] as const

/**
 * Names indexed by code, for each kind of event field. `why` is the cause of a controller's change of `role`, `how` the
 * set that a partition leader was elected from, and `leave` the reason for leaving the in-sync replicas (ISR).
 */
export const ENUM_NAMES: Readonly<Record<string, readonly string[]>> = {
  rpc: RPC_KINDS,
  role: ['follower', 'candidate', 'leader', 'pre-candidate'],
  why: ['none', 'timeout', 'majority', 'votes-lost', 'higher-term', 'leader-of-term', 'quorum-silent'],
  loss: ['random-loss', 'link-cut', 'process-down', 'sender-down'],
  how: ['isr', 'elr', 'last-known', 'unclean'],
  leave: ['none', 'lag', 'fenced'],
  outcome: ['waiting', 'acknowledged', 'refused', 'unknown'],
  error: ERROR_NAMES,
}
