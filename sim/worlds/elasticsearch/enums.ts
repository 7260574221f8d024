/** Numeric enumerations stored in simulated Elasticsearch events, and their readable names. */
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
export const ModeReason = {
  None: 0,
  ElectionWon: 1,
  LeaderFailed: 2,
  LeaderDisconnected: 3,
  HigherTerm: 4,
  NoQuorum: 5,
  PublishTimeout: 6,
  FoundLeader: 7,
  OtherTerm: 8,
  StateBehind: 9,
  NodeStarted: 10,
  StateTransfer: 11,
} as const
export const LeaveReason = { Disconnected: 0, ChecksFailed: 1, Lagging: 2 } as const
export const LossReason = { LinkCut: 0, Random: 1, NodeDown: 2 } as const
export const StopReason = { Killed: 0, SiteLost: 1 } as const
export const UnassignedReason = { Delayed: 0, ForcedAwareness: 1, NoNode: 2, NoInSyncCopy: 3, Awareness: 4 } as const
export const RelocationReason = { Awareness: 0, Balance: 1 } as const
export const EndReason = {
  None: 0,
  NoMaster: 1,
  PrimaryInactive: 2,
  NotRecovered: 3,
  ConnectionLost: 4,
  Timeout: 5,
  NoShard: 6,
  NoIndex: 7,
} as const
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
  why: [
    'none',
    'won',
    'leader-failed',
    'leader-disconnected',
    'higher-term',
    'no-quorum',
    'timeout',
    'follows',
    'other-term',
    'state-behind',
    'started',
    'state-transfer',
  ],
  left: ['disconnected', 'followers check retry count exceeded', 'lagging'],
  health: ['green', 'yellow', 'red'],
  kept: ['delayed', 'forced-awareness', 'no-node', 'no-in-sync-copy', 'awareness'],
  relocation: ['awareness', 'balance'],
  outcome: ['waiting', 'ok', 'failed', 'unknown'],
  ended: [
    'none',
    'no-master',
    'primary-inactive',
    'not-recovered',
    'connection-lost',
    'timeout',
    'no-shard',
    'no-index',
  ],
}
