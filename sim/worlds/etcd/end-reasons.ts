/**
 * The reasons why a request can end, numbered so that traces can store them. `definite` means that the request had no
 * effect; otherwise a write may have been committed, or may be later.
 */
import { ERRORS, type EtcdError } from './errors.ts'

interface EndReasonInfo {
  /** As written in scenario conditions. */
  readonly name: string
  readonly text: string
  readonly definite: boolean
  /** gRPC's Unavailable: clientv3 tries a read again elsewhere. */
  readonly unavailable: boolean
}

const definiteFailure = (name: string, { text, code }: EtcdError): EndReasonInfo => ({
  name,
  text,
  definite: true,
  unavailable: code === 'Unavailable',
})
const unknownOutcome = (name: string, error: EtcdError): EndReasonInfo => ({
  ...definiteFailure(name, error),
  definite: false,
})

const REASONS_BY_NAME = {
  None: { name: 'none', text: '', definite: true, unavailable: false },
  /** The client's deadline passed, or a proposal never found a leader. */
  Deadline: unknownOutcome('deadline', ERRORS.deadlineExceeded),
  ServerTimeout: unknownOutcome('server-timeout', ERRORS.timeout),
  /** gRPC's error when the server process exits during a request. */
  ConnectionLost: unknownOutcome('connection-lost', { text: 'error reading from server: EOF', code: 'Unavailable' }),
  /** On a member that became leader itself within two election timeouts (server.go parseProposeCtxErr). */
  LeaderFailed: unknownOutcome('leader-failed', ERRORS.timeoutLeaderFailure),
  ConnectionFailed: unknownOutcome('connection-failed', ERRORS.timeoutConnectionLost),
  LeaderChanged: unknownOutcome('leader-changed', ERRORS.leaderChanged),
  NoLeader: definiteFailure('no-leader', ERRORS.noLeader),
  NotLeader: definiteFailure('not-leader', ERRORS.notLeader),
  Unhealthy: definiteFailure('unhealthy', ERRORS.unhealthyCluster),
  NotEnoughStarted: definiteFailure('not-enough-started', ERRORS.notEnoughStartedMembers),
  LearnerRefuses: definiteFailure('learner-refuses', ERRORS.notSupportedForLearner),
  TooManyLearners: definiteFailure('too-many-learners', ERRORS.tooManyLearners),
  LearnerNotReady: definiteFailure('learner-not-ready', ERRORS.learnerNotReady),
  NotLearner: definiteFailure('not-learner', ERRORS.memberNotLearner),
  MemberNotFound: definiteFailure('member-not-found', ERRORS.memberNotFound),
  PeerUrlExists: definiteFailure('peer-url-exists', ERRORS.peerUrlExists),
  /** Not definite: the write that crosses the quota is applied despite this error (apply.go quotaApplierV3). */
  NoSpace: unknownOutcome('no-space', ERRORS.noSpace),
  BadTransferee: definiteFailure('bad-transferee', ERRORS.badLeaderTransferee),
  Stopped: definiteFailure('stopped', ERRORS.stopped),
  /** Rejected by the store or by validation; the reply holds the message. */
  Refused: { name: 'refused', text: '', definite: true, unavailable: false },
  Compacted: definiteFailure('compacted', ERRORS.compacted),
  /** The caller cancelled, e.g. with Ctrl-C (context.Canceled). */
  Interrupted: { name: 'interrupted', text: 'context canceled', definite: false, unavailable: false },
} as const satisfies Readonly<Record<string, EndReasonInfo>>

export const END_REASONS: readonly EndReasonInfo[] = Object.values(REASONS_BY_NAME)

export type EndReason = number
export const EndReason = Object.fromEntries(Object.keys(REASONS_BY_NAME).map((name, i) => [name, i])) as Readonly<
  Record<keyof typeof REASONS_BY_NAME, EndReason>
>
