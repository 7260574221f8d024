/** Numeric enumerations stored in simulated etcd events, and their readable names. */
import { END_REASONS } from '../end-reasons.ts'
import { CUT } from '../../../kernel/network.ts'

/**
 * The names of each enumeration's values, indexed by value. The keys are the field types of the event tables: `why` is
 * Raft's `Reason`, `ended` is `EndReason`, `change` is `ConfChangeType`, `data` is `DataDirChange` and `refused-start`
 * is `StartFailure`.
 */
export const ENUM_NAMES: Readonly<Record<string, readonly string[]>> = {
  'role': ['follower', 'candidate', 'leader', 'pre-candidate'],
  'message': [
    'MsgHup',
    'MsgBeat',
    'MsgProp',
    'MsgApp',
    'MsgAppResp',
    'MsgVote',
    'MsgVoteResp',
    'MsgSnap',
    'MsgHeartbeat',
    'MsgHeartbeatResp',
    'MsgUnreachable',
    'MsgSnapStatus',
    'MsgCheckQuorum',
    'MsgTransferLeader',
    'MsgTimeoutNow',
    'MsgReadIndex',
    'MsgReadIndexResp',
    'MsgPreVote',
    'MsgPreVoteResp',
  ],
  'why': [
    'none',
    'timeout',
    'majority',
    'votes-lost',
    'higher-term',
    'leader-of-term',
    'quorum-silent',
    'already-voted',
    'leader-exists',
    'log-behind',
    'transfer',
    'change-pending',
    'joint',
    'not-joint',
    'not-member',
    'no-leader',
    'transferring',
    'too-much-uncommitted',
    'no-forwarding',
    'obsolete',
    'fast-forward',
  ],
  'loss': ['random-loss', 'link-cut', 'member-down', 'other-cluster', 'removed', 'by-hand'],
  'outcome': ['waiting', 'ok', 'failed', 'unknown'],
  'ended': END_REASONS.map(e => e.name),
  'change': ['add', 'remove', 'update', 'add-learner'],
  'data': ['wiped', 'rolled-back', 'restored', 'forced', 'bootstrapped', 'joined', 'switched'],
  'refused-start': [
    'bootstrapped-already',
    'not-in-cluster',
    'nobody-to-ask',
    'no-data',
    'no-match',
    'not-advertised',
    'no-voter-left',
  ],
}

/** Why a message was dropped. `Injected`: on purpose, by a `lose-message` action. */
export const Loss = { Random: 0, Cut: 1, Down: 2, OtherCluster: 3, Removed: 4, Injected: 5 } as const
/** Why `transmit` returned no arrival time. */
export const lossReasonOf = (arrivesAt: number) => (arrivesAt === CUT ? Loss.Cut : Loss.Random)

export const DataDirChange = {
  Wiped: 0,
  RolledBack: 1,
  Restored: 2,
  Forced: 3,
  Bootstrapped: 4,
  Joined: 5,
  Switched: 6,
} as const
export const StartFailure = {
  BootstrappedAlready: 0,
  NotInCluster: 1,
  NoPeerReachable: 2,
  NoData: 3,
  MemberListMismatch: 4,
  NotAdvertised: 5,
  NoVoterLeft: 6,
} as const
