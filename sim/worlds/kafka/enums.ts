/** Numeric codes used in Kafka events, and their readable names. */
import { ERROR_NAMES, type Rpc } from './state.ts'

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
