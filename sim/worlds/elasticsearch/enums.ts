/** Numeric enumerations stored in simulated Elasticsearch events, and their readable names. */
import { enumOf } from '../../kernel/enum.ts'

const MESSAGE_NAMES = [
  'PeersRequest',
  'PeersResponse',
  'PreVoteRequest',
  'PreVoteResponse',
  'StartJoin',
  'Join',
  'Publish',
  'PublishResponse',
  'ApplyCommit',
  'CommitAck',
  'FollowerCheck',
  'FollowerCheckResponse',
  'LeaderCheck',
  'LeaderCheckResponse',
  'Disconnected',
  'ShardStarted',
  'ShardFailed',
  'ListStores',
  'Stores',
  'StartRecovery',
  'RecoveryData',
  'PrimaryOp',
  'PrimaryOpResponse',
  'Replicate',
  'ReplicateAck',
  'Read',
  'ReadResponse',
  'Request',
  'Answer',
] as const
export type MessageName = (typeof MESSAGE_NAMES)[number]
/** Message kinds, named after Elasticsearch's transport actions. */
export const Msg = Object.fromEntries(MESSAGE_NAMES.map((m, i) => [m, i])) as Readonly<Record<MessageName, number>>

/** Why a node became candidate, master or follower; also why a vote or a publication failed. */
const MODE_REASON_NAMES = {
  None: 'none',
  ElectionWon: 'won',
  LeaderFailed: 'leader-failed',
  LeaderDisconnected: 'leader-disconnected',
  HigherTerm: 'higher-term',
  NoQuorum: 'no-quorum',
  PublishTimeout: 'timeout',
  FoundLeader: 'follows',
  OtherTerm: 'other-term',
  StateBehind: 'state-behind',
  NodeStarted: 'started',
  StateTransfer: 'state-transfer',
}
export const ModeReason = enumOf(MODE_REASON_NAMES)
export const LeaveReason = { Disconnected: 0, ChecksFailed: 1, Lagging: 2 } as const
export const LossReason = { LinkCut: 0, Random: 1, NodeDown: 2 } as const
export const StopReason = { Killed: 0, SiteLost: 1 } as const
export const UnassignedReason = { Delayed: 0, ForcedAwareness: 1, NoNode: 2, NoInSyncCopy: 3, Awareness: 4 } as const
export const RelocationReason = { Awareness: 0, Balance: 1 } as const
const END_REASON_NAMES = {
  None: 'none',
  NoMaster: 'no-master',
  PrimaryInactive: 'primary-inactive',
  NotRecovered: 'not-recovered',
  ConnectionLost: 'connection-lost',
  Timeout: 'timeout',
  NoShard: 'no-shard',
  NoIndex: 'no-index',
}
export const EndReason = enumOf(END_REASON_NAMES)
export const Health = { Green: 0, Yellow: 1, Red: 2 } as const

/**
 * Names by event field type, indexed by value. These types and names appear in traces and scenario files. `why` is
 * `ModeReason`, `left` is `LeaveReason`, `kept` is `UnassignedReason` and `ended` is `EndReason`.
 */
export const ENUM_NAMES: Readonly<Record<string, readonly string[]>> = {
  message: MESSAGE_NAMES,
  mode: ['candidate', 'leader', 'follower'],
  loss: ['link-cut', 'random-loss', 'node-down'],
  stop: ['killed', 'site-lost'],
  why: Object.values(MODE_REASON_NAMES),
  left: ['disconnected', 'followers check retry count exceeded', 'lagging'],
  health: ['green', 'yellow', 'red'],
  kept: ['delayed', 'forced-awareness', 'no-node', 'no-in-sync-copy', 'awareness'],
  relocation: ['awareness', 'balance'],
  outcome: ['waiting', 'ok', 'failed', 'unknown'],
  ended: Object.values(END_REASON_NAMES),
}
