/** The reasons why a request can end, numbered so that traces can store them. */
import { ERRORS, type EtcdError } from './errors.ts'
import { enumOf } from '../../kernel/enum.ts'

interface EndReasonInfo {
  /** As written in scenario conditions. */
  readonly name: string
  readonly text: string
  /** gRPC's Unavailable: clientv3 tries a read again elsewhere. */
  readonly unavailable: boolean
}

const fromError = (name: string, { text, code }: EtcdError): EndReasonInfo => ({
  name,
  text,
  unavailable: code === 'Unavailable',
})

const REASONS_BY_NAME = {
  None: { name: 'none', text: '', unavailable: false },
  /** The client's deadline passed, or a proposal never found a leader. */
  Deadline: fromError('deadline', ERRORS.deadlineExceeded),
  ServerTimeout: fromError('server-timeout', ERRORS.timeout),
  /** gRPC's error when the server process exits during a request. */
  ConnectionLost: fromError('connection-lost', { text: 'error reading from server: EOF', code: 'Unavailable' }),
  /** On a member that became leader itself within two election timeouts (server.go parseProposeCtxErr). */
  LeaderFailed: fromError('leader-failed', ERRORS.timeoutLeaderFailure),
  ConnectionFailed: fromError('connection-failed', ERRORS.timeoutConnectionLost),
  LeaderChanged: fromError('leader-changed', ERRORS.leaderChanged),
  NoLeader: fromError('no-leader', ERRORS.noLeader),
  NotLeader: fromError('not-leader', ERRORS.notLeader),
  Unhealthy: fromError('unhealthy', ERRORS.unhealthyCluster),
  NotEnoughStarted: fromError('not-enough-started', ERRORS.notEnoughStartedMembers),
  LearnerRefuses: fromError('learner-refuses', ERRORS.notSupportedForLearner),
  TooManyLearners: fromError('too-many-learners', ERRORS.tooManyLearners),
  LearnerNotReady: fromError('learner-not-ready', ERRORS.learnerNotReady),
  NotLearner: fromError('not-learner', ERRORS.memberNotLearner),
  MemberNotFound: fromError('member-not-found', ERRORS.memberNotFound),
  PeerUrlExists: fromError('peer-url-exists', ERRORS.peerUrlExists),
  /** The write that crosses the quota is applied despite this error (apply.go quotaApplierV3). */
  NoSpace: fromError('no-space', ERRORS.noSpace),
  BadTransferee: fromError('bad-transferee', ERRORS.badLeaderTransferee),
  Stopped: fromError('stopped', ERRORS.stopped),
  /** Rejected by the store or by validation; the reply holds the message. */
  Refused: { name: 'refused', text: '', unavailable: false },
  Compacted: fromError('compacted', ERRORS.compacted),
  /** The caller cancelled, e.g. with Ctrl-C (context.Canceled). */
  Interrupted: { name: 'interrupted', text: 'context canceled', unavailable: false },
} as const satisfies Readonly<Record<string, EndReasonInfo>>

export const END_REASONS: readonly EndReasonInfo[] = Object.values(REASONS_BY_NAME)

export type EndReason = number
export const EndReason = enumOf(REASONS_BY_NAME)
