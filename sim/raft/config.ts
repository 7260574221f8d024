/** A Raft node's options and their defaults (etcd's raft.go Config). */
import type { NodeId } from './types.ts'

/** Sizes are bytes as `size.ts` counts them. */
export interface RaftLimits {
  /** Maximum size of an append. At least one entry is always sent, so 0 means one entry at a time. */
  readonly maxSizePerMsg: number
  /** Maximum size of the committed entries in one `Ready` (at least one entry). Defaults to `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady: number
  /** Uncommitted payload size above which a leader drops proposals. Empty proposals are always accepted. */
  readonly maxUncommittedEntriesSize: number
  readonly maxInflightMsgs: number
  /** Soft limit on in-flight payload bytes per member: one append may exceed it. */
  readonly maxInflightBytes: number
  readonly disableProposalForwarding: boolean
  /** Accepts every proposed configuration change; the host must validate them. */
  readonly disableConfChangeValidation: boolean
  /** A leader steps down when it applies its own removal or demotion. etcd: off. */
  readonly stepDownOnRemoval: boolean
  /**
   * After a rejection, the leader may probe below the follower's match index and resend acknowledged entries, as in
   * etcd 3.4 and 3.5 (MaybeDecrTo goes down to 1). Since raft v3.6.0 it stops at match + 1.
   */
  readonly probesBelowMatch: boolean
  /** `lease-based` is unsafe if clocks drift, and needs check-quorum. etcd: safe. */
  readonly readOnly: 'safe' | 'lease-based'
  /**
   * A leader that is the only voter delays reads until it has committed in its term, like any other leader. Off by
   * default, because etcd-io/raft answers at once (raft.go IsSingleton), although that read may be stale.
   */
  readonly loneReadsWait: boolean
}

/** Appends of 1 MiB as in etcd (server/etcdserver/raft.go); the other values follow raft.go and its examples. */
export const DEFAULT_LIMITS: RaftLimits = Object.freeze({
  maxSizePerMsg: 1024 * 1024,
  maxCommittedSizePerReady: 1024 * 1024,
  maxUncommittedEntriesSize: Infinity,
  maxInflightMsgs: 256,
  maxInflightBytes: Infinity,
  disableProposalForwarding: false,
  disableConfChangeValidation: false,
  stepDownOnRemoval: false,
  probesBelowMatch: false,
  readOnly: 'safe',
  loneReadsWait: false,
})

interface RaftTiming {
  readonly id: NodeId
  /** Ticks without a leader before campaigning, before randomisation. etcd: 10. */
  readonly electionTick: number
  /** Ticks between heartbeats. etcd: 1. */
  readonly heartbeatTick: number
  /** etcd: always true. */
  readonly checkQuorum: boolean
  /** Checks that an election can be won before raising the term (Ongaro's thesis, §9.6). etcd: on since 3.5.0. */
  readonly preVote: boolean
}

export type RaftOptions = RaftTiming & Partial<RaftLimits>
export type RaftConfig = RaftTiming & RaftLimits

/** Fills in the defaults; throws when the options contradict each other (raft.go validate). */
export function configOf(options: RaftOptions): RaftConfig {
  const { maxSizePerMsg = DEFAULT_LIMITS.maxSizePerMsg } = options
  const config = { ...DEFAULT_LIMITS, maxCommittedSizePerReady: maxSizePerMsg, ...options }
  const fail = (reason: string) => {
    throw new Error(`invariant config/valid: ${reason}`)
  }
  if (config.id === 0) fail('cannot use none as id')
  if (config.heartbeatTick <= 0) fail('heartbeat tick must be greater than 0')
  if (config.electionTick <= config.heartbeatTick) fail('election tick must be greater than heartbeat tick')
  if (config.maxInflightMsgs <= 0) fail('max inflight messages must be greater than 0')
  if (config.maxInflightBytes < config.maxSizePerMsg) fail('max inflight bytes must be >= max message size')
  if (config.readOnly === 'lease-based' && !config.checkQuorum) fail('lease-based reads need check-quorum')
  return config
}
