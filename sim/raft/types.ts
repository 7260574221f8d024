/**
 * Protocol types: roles, messages, entries. Message type numbers are those of etcd's raftpb/raft.proto, so that traces
 * are comparable. etcd's local messages (MsgHup, MsgBeat, MsgCheckQuorum, MsgUnreachable, MsgSnapStatus) are function
 * calls here.
 */

/** A member's id: 1, 2, … `NONE` means no member. */
export type NodeId = number
export const NONE: NodeId = 0

/** raft.go StateType. */
export const Role = { Follower: 0, Candidate: 1, Leader: 2, PreCandidate: 3 } as const
export type Role = (typeof Role)[keyof typeof Role]

/** The implemented subset of raftpb.MessageType. */
export const MsgType = {
  Prop: 2,
  App: 3,
  AppResp: 4,
  Vote: 5,
  VoteResp: 6,
  Snap: 7,
  Heartbeat: 8,
  HeartbeatResp: 9,
  TransferLeader: 13,
  TimeoutNow: 14,
  ReadIndex: 15,
  ReadIndexResp: 16,
  PreVote: 17,
  PreVoteResp: 18,
} as const
export type MsgType = (typeof MsgType)[keyof typeof MsgType]

/** raftpb.EntryType. */
export const EntryType = { Normal: 0, ConfChange: 1, ConfChangeV2: 2 } as const
export type EntryType = (typeof EntryType)[keyof typeof EntryType]

/** A log entry. It is immutable, so logs, messages and disks can share it. */
export interface Entry {
  readonly index: number
  readonly term: number
  readonly type: EntryType
  /**
   * In a normal entry, an opaque payload; null marks the empty entry that starts a leader's term or replaces a rejected
   * configuration change. Otherwise the configuration change; null in a `ConfChangeV2` entry leaves the joint
   * configuration.
   */
  readonly data: unknown
}

/** raftpb.ConfChangeType. */
export const ConfChangeType = { AddNode: 0, RemoveNode: 1, UpdateNode: 2, AddLearnerNode: 3 } as const
export type ConfChangeType = (typeof ConfChangeType)[keyof typeof ConfChangeType]

export interface ConfChangeSingle {
  readonly type: ConfChangeType
  readonly nodeId: NodeId
}

/** A single-member change, the only kind that etcd's server uses. */
export interface ConfChange extends ConfChangeSingle {
  /** Opaque data for the host. */
  readonly context?: unknown
}

/**
 * Several changes at once. Uses joint consensus (paper §6) if there is more than one change or `transition` requests
 * it. The joint configuration is left automatically (implicit) or by a later empty change (explicit).
 */
export interface ConfChangeV2 {
  readonly transition: 'auto' | 'joint-implicit' | 'joint-explicit'
  readonly changes: readonly ConfChangeSingle[]
  /** Opaque data for the host. */
  readonly context?: unknown
}

/** A configuration (raftpb.ConfState); ids in ascending order. */
export interface ConfState {
  readonly voters: readonly NodeId[]
  /** The old voters, while a joint configuration lasts. */
  readonly votersOutgoing: readonly NodeId[]
  readonly learners: readonly NodeId[]
  /** Voters of the outgoing half that become learners when the joint configuration is left. */
  readonly learnersNext: readonly NodeId[]
  /** The leader leaves the joint configuration as soon as it is applied. */
  readonly autoLeave: boolean
}

/** The state machine as of `index`, in place of the entries up to there. Immutable. */
export interface Snapshot {
  readonly index: number
  readonly term: number
  readonly confState: ConfState
  /** Opaque data for the host. */
  readonly data: unknown
}

export interface Message {
  readonly type: MsgType
  readonly from: NodeId
  readonly to: NodeId
  /** 0 for a proposal or read that is forwarded to the leader. */
  readonly term: number
  /** App: term of the entry before `entries`; Vote: term of the last entry; AppResp: term of the hint. */
  readonly logTerm: number
  /** App: index before `entries`; AppResp: last index matched, or refused; Vote: last index. */
  readonly index: number
  readonly entries: readonly Entry[]
  readonly commit: number
  readonly reject: boolean
  /** Rejected AppResp: the index that the leader should probe next. */
  readonly rejectHint: number
  /**
   * Heartbeat and HeartbeatResp: sequence number of the latest pending read, or 0. ReadIndex and ReadIndexResp: the
   * requester's id for the read. Vote: `BY_TRANSFER` during a leadership transfer.
   */
  readonly context: number
  /** Set in Snap messages only. */
  readonly snapshot: Snapshot | null
}

/** Marks a vote request caused by a leadership transfer, which bypasses leases (raft.go campaignTransfer). */
export const BY_TRANSFER = 1

export interface HardState {
  readonly term: number
  readonly vote: NodeId
  readonly commit: number
}

/**
 * A note is a trace event that a node emits about itself; the host adds the timestamp. Each comment below lists the
 * note's fields, which are `a` to `d` in `NoteRow`.
 */
export const Note = {
  /** from role, to role, term, reason (`Reason`) */
  RoleChanged: 0,
  /** candidate, term, 1 when it is a pre-vote */
  VoteGranted: 1,
  /** candidate, term, reason (`Reason`), member voted for or own last index */
  VoteRefused: 2,
  /** voter, granted 0/1, votes so far, votes needed (of a pre-vote too) */
  VoteCounted: 3,
  /** message type, from, its term, remaining ticks of the lease: a campaign ignored silently */
  LeaseHeld: 4,
  /** old commit index, new one, term */
  Committed: 5,
  /** index of the first entry removed, its term, term of the entry that replaces it */
  ConflictRemoved: 6,
  /** from, previous index asked for, hint */
  AppendRefused: 7,
  /** from, its term, own term: a message of a past term */
  StaleTerm: 8,
  /** first index, last index, term: entries this node appended as leader */
  Appended: 9,
  /** leader, term: this node knows a new leader */
  LeaderKnown: 10,
  /** successor, term */
  TransferBegan: 11,
  /** successor, term: the transfer timed out or was replaced by another */
  TransferAborted: 12,
  /** requester, index, term: the leader has confirmed its leadership */
  ReadConfirmed: 13,
  /** voters, learners, 1 when joint, voters of the outgoing half: a configuration took effect here */
  ConfChanged: 14,
  /** index of the empty entry that replaces the change, reason (`Reason`), index of the pending change or 0 */
  ConfChangeRefused: 15,
  /** to, index, term */
  SnapshotSent: 16,
  /** index, term, leader: a snapshot replaced the whole log */
  SnapshotRestored: 17,
  /** index, term, commit index, reason (`Reason`) */
  SnapshotIgnored: 18,
  /** last compacted index, its term */
  LogCompacted: 19,
  /** leader, term: the host called `forgetLeader` */
  LeaderForgotten: 20,
  /** number of payloads, reason (`Reason`): a member that forwarded the proposal is not notified */
  ProposalDropped: 21,
  /** to, in-flight appends: no more entries are sent until one is acknowledged */
  FlowPaused: 22,
} as const
export type Note = (typeof Note)[keyof typeof Note]

export const Reason = {
  None: 0,
  /** The election timeout elapsed without a message from a leader. */
  Timeout: 1,
  Majority: 2,
  /** A majority refused. */
  VotesLost: 3,
  HigherTerm: 4,
  /** Another member leads this term. */
  LeaderOfTerm: 5,
  /** Check-quorum: no majority responded within an election timeout. */
  QuorumSilent: 6,
  AlreadyVoted: 7,
  /** In this term a leader is already known. */
  LeaderExists: 8,
  /** The candidate's log is behind. */
  LogBehind: 9,
  /** The old leader asked this member to take over. */
  Transfer: 10,
  /** An earlier configuration change may still be unapplied. */
  ChangePending: 11,
  /** A joint configuration has to be left first. */
  Joint: 12,
  /** There is no joint configuration to leave. */
  NotJoint: 13,
  /** This node is not a voter, or not in the configuration at all. */
  NotMember: 14,
  /** No leader is known. */
  NoLeader: 15,
  /** A leadership transfer is in progress. */
  Transferring: 16,
  /** The limit on uncommitted entries is reached. */
  TooMuchUncommitted: 17,
  /** Proposal forwarding is disabled. */
  NoForwarding: 18,
  /** The snapshot's index is already committed. */
  Obsolete: 19,
  /** The log already contains the snapshot's last entry, so only the commit index advances. */
  FastForward: 20,
} as const
export type Reason = (typeof Reason)[keyof typeof Reason]

export interface NoteRow {
  readonly note: Note
  readonly a: number
  readonly b: number
  readonly c: number
  readonly d: number
}

/** State that is reported to the host but not persisted (rawnode.go SoftState). */
export interface SoftState {
  readonly lead: NodeId
  readonly role: Role
}

/** A read's sequence number, which heartbeats carry, is `readsConfirmed` plus its position in `reads`, from 1. */
export interface PendingRead {
  readonly from: NodeId
  /** The requester's id for the read. */
  readonly context: number
  /** The commit index when the request arrived. */
  readonly index: number
}

/** A read confirmed for this member: it may be served once `index` is applied. */
export interface ReadState {
  readonly index: number
  readonly context: number
}

export interface Ready {
  /** The leader and this node's role, or null if neither changed. */
  readonly softState: SoftState | null
  /** Term, vote and commit index, or null if none changed. */
  readonly hardState: HardState | null
  readonly entries: readonly Entry[]
  /** Replaces the whole state, before `entries` are appended. */
  readonly snapshot: Snapshot | null
  readonly committed: readonly Entry[]
  readonly messages: readonly Message[]
  /** Reads confirmed for this member: serve each once its index is applied. */
  readonly readStates: readonly ReadState[]
  /** The node's own acknowledgements; `advance` steps them. */
  readonly toSelf: readonly Message[]
  /** Entries, term or vote changed, so the host must fsync before sending. A new commit index needs no fsync. */
  readonly mustSync: boolean
}

export type MutableReady = { -readonly [P in keyof Ready]: Ready[P] } & { messages: Message[]; toSelf: Message[] }
