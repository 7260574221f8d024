/** Numeric enumerations stored in simulated etcd events, and their readable names. */
import { END_REASONS } from '../end-reasons.ts'
import { CUT } from '../../../kernel/network.ts'
import { enumOf } from '../../../kernel/enum.ts'
import { Reason } from '../../../raft/index.ts'

const START_FAILURE_NAMES = {
  BootstrappedAlready: 'bootstrapped-already',
  NotInCluster: 'not-in-cluster',
  NoPeerReachable: 'nobody-to-ask',
  NoData: 'no-data',
  MemberListMismatch: 'no-match',
  NotAdvertised: 'not-advertised',
  NoVoterLeft: 'no-voter-left',
}
export const StartFailure = enumOf(START_FAILURE_NAMES)

const DATA_DIR_CHANGE_NAMES = {
  Wiped: 'wiped',
  RolledBack: 'rolled-back',
  Restored: 'restored',
  Forced: 'forced',
  Bootstrapped: 'bootstrapped',
  Joined: 'joined',
  Switched: 'switched',
}
export const DataDirChange = enumOf(DATA_DIR_CHANGE_NAMES)

const toKebabCase = (name: string) => name.replace(/\B[A-Z]/g, '-$&').toLowerCase()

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
  'why': Object.keys(Reason).map(toKebabCase),
  'loss': ['random-loss', 'link-cut', 'member-down', 'other-cluster', 'removed', 'by-hand'],
  'outcome': ['waiting', 'ok', 'failed', 'unknown'],
  'ended': END_REASONS.map(e => e.name),
  'change': ['add', 'remove', 'update', 'add-learner'],
  'data': Object.values(DATA_DIR_CHANGE_NAMES),
  'refused-start': Object.values(START_FAILURE_NAMES),
}

/** Why a message was dropped. `Injected`: on purpose, by a `lose-message` action. */
export const Loss = { Random: 0, Cut: 1, Down: 2, OtherCluster: 3, Removed: 4, Injected: 5 } as const
/** Why `transmit` returned no arrival time. */
export const lossReasonOf = (arrivesAt: number) => (arrivesAt === CUT ? Loss.Cut : Loss.Random)
