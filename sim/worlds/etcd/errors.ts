/**
 * etcd's error messages and their gRPC codes (api/v3rpc/rpctypes/error.go, mapped in
 * server/etcdserver/api/v3rpc/util.go). The messages are never translated.
 */

/** The names of gRPC's status codes that etcd uses (google.golang.org/grpc/codes). */
type GrpcCode =
  | 'DeadlineExceeded'
  | 'FailedPrecondition'
  | 'InvalidArgument'
  | 'NotFound'
  | 'OutOfRange'
  | 'ResourceExhausted'
  | 'Unavailable'
  | 'Unknown'

export interface EtcdError {
  readonly text: string
  readonly code: GrpcCode
}

const ERRORS_BY_NAME = {
  // Invalid requests.
  emptyKey: { code: 'InvalidArgument', text: 'etcdserver: key is not provided' },
  tooManyOps: { code: 'InvalidArgument', text: 'etcdserver: too many operations in txn request' },
  duplicateKey: { code: 'InvalidArgument', text: 'etcdserver: duplicate key given in txn request' },
  requestTooLarge: { code: 'InvalidArgument', text: 'etcdserver: request is too large' },

  // The store.
  compacted: { code: 'OutOfRange', text: 'etcdserver: mvcc: required revision has been compacted' },
  futureRevision: { code: 'OutOfRange', text: 'etcdserver: mvcc: required revision is a future revision' },
  noSpace: { code: 'ResourceExhausted', text: 'etcdserver: mvcc: database space exceeded' },
  leaseNotFound: { code: 'NotFound', text: 'etcdserver: requested lease not found' },
  leaseExists: { code: 'FailedPrecondition', text: 'etcdserver: lease already exists' },
  leaseTtlTooLarge: { code: 'OutOfRange', text: 'etcdserver: too large lease TTL' },

  // Leaders, time and load.
  noLeader: { code: 'Unavailable', text: 'etcdserver: no leader' },
  notLeader: { code: 'FailedPrecondition', text: 'etcdserver: not leader' },
  leaderChanged: { code: 'Unavailable', text: 'etcdserver: leader changed' },
  timeout: { code: 'Unavailable', text: 'etcdserver: request timed out' },
  timeoutLeaderFailure: {
    code: 'Unavailable',
    text: 'etcdserver: request timed out, possibly due to previous leader failure',
  },
  timeoutConnectionLost: {
    code: 'Unavailable',
    text: 'etcdserver: request timed out, possibly due to connection lost',
  },
  badLeaderTransferee: { code: 'FailedPrecondition', text: 'etcdserver: bad leader transferee' },
  stopped: { code: 'Unavailable', text: 'etcdserver: server stopped' },
  /** The client's own deadline. */
  deadlineExceeded: { code: 'DeadlineExceeded', text: 'context deadline exceeded' },
  /** The server's deadline for a write that never found a leader: it surfaces unmapped (recorded on 3.4). */
  proposalDeadlineExceeded: { code: 'Unknown', text: 'context deadline exceeded' },

  // Members.
  memberNotFound: { code: 'NotFound', text: 'etcdserver: member not found' },
  peerUrlExists: { code: 'FailedPrecondition', text: 'etcdserver: Peer URLs already exists' },
  /** Declared as FailedPrecondition, but util.go maps it to the client-side error type, so it is sent as Unknown. */
  notEnoughStartedMembers: {
    code: 'Unknown',
    text: 'etcdserver: re-configuration failed due to not enough started members',
  },
  unhealthyCluster: { code: 'Unavailable', text: 'etcdserver: unhealthy cluster' },
  memberNotLearner: { code: 'FailedPrecondition', text: 'etcdserver: can only promote a learner member' },
  learnerNotReady: {
    code: 'FailedPrecondition',
    text: 'etcdserver: can only promote a learner member which is in sync with leader',
  },
  tooManyLearners: { code: 'FailedPrecondition', text: 'etcdserver: too many learner members in cluster' },
  /** FailedPrecondition in newer versions; Unavailable is what 3.4 answered, and what makes its clients retry. */
  notSupportedForLearner: { code: 'Unavailable', text: 'etcdserver: rpc not supported for learner' },
} as const satisfies Record<string, EtcdError>

export type ErrorName = keyof typeof ERRORS_BY_NAME

for (const error of Object.values(ERRORS_BY_NAME)) Object.freeze(error)

export const ERRORS: { readonly [Name in ErrorName]: (typeof ERRORS_BY_NAME)[Name] } = Object.freeze(ERRORS_BY_NAME)

/** Messages that a member logs when it exits or fails to start (server.go, bootstrap.go, raft's log.go). */
export const FATAL_MESSAGES = {
  removed: 'the member has been permanently removed from the cluster',
  noVoterLeft: 'panic: removed all voters',
  bootstrapped: (member: string) => `member ${member} has already been bootstrapped`,
  outOfRange: (commit: number, last: number) => `tocommit(${commit}) is out of range [lastIndex(${last})]`,
} as const
