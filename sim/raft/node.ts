/**
 * A member's Raft state and its role transitions (raft.go becomeX, reset). Role and term change only in this file.
 *
 * The node generates no random numbers. Its host (the code that embeds it) keeps `draws` filled with random integers in
 * [0, electionTick), and each transition consumes one. The election timeout is thus uniform in
 * [electionTick, 2·electionTick − 1] (raft.go resetRandomizedElectionTimeout).
 */
import { configOf, type RaftConfig, type RaftOptions } from './config.ts'
import { EMPTY_MEMBERSHIP, restore, type ChangeResult } from './confchange.ts'
import { append, appliedTo, createLog, lastIndex, NO_ENTRIES, type RaftLog } from './log.ts'
import { createProgress, becomeReplicate } from './progress.ts'
import { EMPTY_CONF, progressOf, setMembership, type Tracker } from './tracker.ts'
import {
  EntryType,
  MsgType,
  NONE,
  Note,
  Role,
  Reason,
  type Entry,
  type HardState,
  type Message,
  type NodeId,
  type NoteRow,
  type Snapshot,
  type SoftState,
  type PendingRead,
  type ReadState,
  type MutableReady,
} from './types.ts'

export interface RaftNode extends Tracker {
  readonly config: RaftConfig
  readonly log: RaftLog
  term: number
  vote: NodeId
  role: Role
  lead: NodeId
  electionElapsed: number
  heartbeatElapsed: number
  randomizedElectionTimeout: number
  /** Votes received as a candidate, indexed like `progress`: 0 none yet, 1 granted, -1 rejected. */
  votes: number[]
  readonly draws: number[]
  messages: Message[]
  /** Messages to send only after the entries and vote of their `ready` are persisted. */
  afterAppend: Message[]
  /** The node's messages to itself, stepped after their `ready` is persisted. */
  toSelf: Message[]
  /** Trace events that the host has not read yet. */
  readonly notes: Notes
  /** The target of a leadership transfer in progress, or `NONE`. */
  leadTransferee: NodeId
  /** No change of configuration is proposed before this index is applied. */
  pendingConfIndex: number
  /** Leader: payload bytes proposed in its term and not applied. */
  uncommittedSize: number
  /** Reads waiting for a heartbeat round, oldest first. `readsConfirmed` counts the reads confirmed before them. */
  reads: PendingRead[]
  readsConfirmed: number
  /**
   * Reads received before this leader committed an entry in its term. A deposed leader keeps them until it leads again
   * (raft.go reset does not clear pendingReadIndexMessages).
   */
  waitingReads: Message[]
  /** This member's confirmed reads, returned by the next `ready`. */
  readStates: ReadState[]
  lastHardState: HardState
  lastSoftState: SoftState
  /** The object that `takeReady` fills and returns each time. */
  readonly batch: MutableReady
}

export interface PersistedState {
  readonly hardState: HardState
  /** Provides the configuration. With null, the node knows no members until it receives a snapshot. */
  readonly snapshot: Snapshot | null
  /** All entries after the snapshot. */
  readonly entries: readonly Entry[]
  /**
   * The applied index, if it is past the snapshot: entries up to it are not returned for applying again. The
   * configuration still comes from the snapshot.
   */
  readonly applied?: number
}

/**
 * Creates a follower from its persisted state.
 *
 * @param draws random integers, which the host keeps refilled
 * @throws when the options or the persisted state are inconsistent
 */
export function createNode(
  options: RaftOptions,
  { hardState, snapshot, entries, applied }: PersistedState,
  draws: number[],
): RaftNode {
  const config = configOf(options)
  const log = createLog(entries, hardState.commit, snapshot)
  const { term, vote, commit } = hardState
  const hasHardState = term !== 0 || vote !== NONE || commit !== 0
  if (hasHardState && (commit < log.offset || commit > lastIndex(log))) {
    throw new Error(
      `invariant node/commit-on-disk: state.commit ${commit} is out of range [${log.offset}, ${lastIndex(log)}]`,
    )
  }
  const node: RaftNode = {
    config,
    log,
    term,
    vote,
    role: Role.Follower,
    lead: NONE,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    randomizedElectionTimeout: 0,
    conf: EMPTY_CONF,
    progress: [],
    incoming: [],
    outgoing: [],
    votes: [],
    draws,
    messages: [],
    afterAppend: [],
    toSelf: [],
    notes: { count: 0, words: [] },
    leadTransferee: NONE,
    pendingConfIndex: 0,
    uncommittedSize: 0,
    reads: [],
    readsConfirmed: 0,
    waitingReads: [],
    readStates: EMPTY_LIST,
    lastHardState: { term, vote, commit: log.committed },
    lastSoftState: { lead: NONE, role: Role.Follower },
    batch: {
      softState: null,
      hardState: null,
      entries: NO_ENTRIES,
      snapshot: null,
      committed: NO_ENTRIES,
      messages: [],
      readStates: EMPTY_LIST,
      toSelf: [],
      mustSync: false,
    },
  }
  const restored: ChangeResult =
    snapshot === null
      ? EMPTY_MEMBERSHIP
      : restore(snapshot.confState, { lastIndex: lastIndex(log), inflightLimits: config })
  if (restored.error !== undefined) throw new Error(`invariant node/configuration: ${restored.error}`)
  setMembership(node, restored.conf, [...restored.progress])
  if (applied !== undefined && applied > log.applied) appliedTo(log, applied)
  reset(node, node.term)
  return node
}

/** How many random draws the host must provide before each input. No input causes more transitions than this. */
export const DRAWS_AHEAD = 4

export function becomeFollower(node: RaftNode, term: number, lead: NodeId, reason: Reason): void {
  const previousRole = node.role
  const isNewTerm = term !== node.term
  reset(node, term)
  node.role = Role.Follower
  node.lead = lead
  if (previousRole !== Role.Follower || isNewTerm)
    emitNote(node, Note.RoleChanged, previousRole, Role.Follower, term, reason)
  if (lead !== NONE) emitNote(node, Note.LeaderKnown, lead, term)
}

/**
 * Term, vote and election timeout do not change, so an isolated pre-candidate campaigns at a constant period and does
 * not disrupt the group when it reconnects.
 */
export function becomePreCandidate(node: RaftNode): void {
  if (node.role === Role.Leader) throw new Error('invariant role/leader-never-candidate: a leader campaigns')
  const previousRole = node.role
  node.role = Role.PreCandidate
  node.lead = NONE
  clearVotes(node)
  emitNote(node, Note.RoleChanged, previousRole, Role.PreCandidate, node.term, Reason.Timeout)
}

export function becomeCandidate(node: RaftNode, reason: Reason = Reason.Timeout): void {
  if (node.role === Role.Leader) throw new Error('invariant role/leader-never-candidate: a leader campaigns')
  const previousRole = node.role
  reset(node, node.term + 1)
  node.vote = node.config.id
  node.role = Role.Candidate
  emitNote(node, Note.RoleChanged, previousRole, Role.Candidate, node.term, reason)
}

/** A new leader appends an empty entry, since it cannot commit entries of earlier terms directly (paper §5.4.2). */
export function becomeLeader(node: RaftNode): void {
  if (node.role === Role.Follower)
    throw new Error('invariant role/follower-never-leader: a follower leads without a vote')
  const previousRole = node.role
  reset(node, node.term)
  node.role = Role.Leader
  node.lead = node.config.id
  const ownProgress = progressOf(node, node.config.id)
  if (ownProgress === undefined) throw new Error('invariant role/leader-is-member: a stranger leads')
  becomeReplicate(ownProgress)
  ownProgress.recentActive = true
  // Assumes that an unapplied entry may be a configuration change: waiting is cheaper than scanning the log.
  node.pendingConfIndex = lastIndex(node.log)
  emitNote(node, Note.RoleChanged, previousRole, Role.Leader, node.term, Reason.Majority)
  emitNote(node, Note.LeaderKnown, node.config.id, node.term)
  appendAsLeader(node, [EMPTY_ENTRY])
}

export type ProposedEntry = Pick<Entry, 'type' | 'data'>

const EMPTY_ENTRY: ProposedEntry = { type: EntryType.Normal, data: null }

/** Adds entries to the leader's log. The leader counts towards the quorum only after persisting them itself. */
export function appendAsLeader(node: RaftNode, proposed: readonly ProposedEntry[]): void {
  const { term } = node
  const first = lastIndex(node.log) + 1
  let entries: Entry[] = EMPTY_LIST
  for (let i = 0; i < proposed.length; i++)
    entries = pushCompact(entries, { index: first + i, term, type: proposed[i].type, data: proposed[i].data })
  append(node.log, entries)
  const last = lastIndex(node.log)
  emitNote(node, Note.Appended, first, last, term)
  sendAfterAppend(node, createMessage(node, MsgType.AppResp, node.config.id, { index: last }))
}

function reset(node: RaftNode, term: number): void {
  if (node.term !== term) {
    node.term = term
    node.vote = NONE
  }
  node.lead = NONE
  node.electionElapsed = 0
  node.heartbeatElapsed = 0
  node.leadTransferee = NONE
  node.pendingConfIndex = 0
  node.uncommittedSize = 0
  node.reads = []
  node.readsConfirmed = 0
  clearVotes(node)
  const draw = node.draws.shift()
  if (draw === undefined) throw new Error('invariant node/draws-ahead: the host left the node without draws')
  node.randomizedElectionTimeout = node.config.electionTick + draw
  const last = lastIndex(node.log)
  for (let i = 0; i < node.progress.length; i++) {
    const { id, isLearner } = node.progress[i]
    node.progress[i] = createProgress(id, last + 1, isLearner, node.config)
    if (id === node.config.id) node.progress[i].match = last
  }
}

function clearVotes(node: RaftNode): void {
  node.votes = node.progress.map(() => 0)
}

type MessageFields<Name extends keyof Message> = Partial<Pick<Message, Name>>

/** Creates a message without entries. The term defaults to the node's, and the other fields to 0. */
export function createMessage(
  node: RaftNode,
  type: MsgType,
  to: NodeId,
  {
    index = 0,
    logTerm = 0,
    commit = 0,
    term = node.term,
    context = 0,
  }: MessageFields<'index' | 'logTerm' | 'commit' | 'term' | 'context'> = {},
): Message {
  return {
    type,
    from: node.config.id,
    to,
    term,
    logTerm,
    index,
    entries: NO_ENTRIES,
    commit,
    reject: false,
    rejectHint: 0,
    context,
    snapshot: null,
  }
}

export function createRejection(
  node: RaftNode,
  type: MsgType,
  to: NodeId,
  { index = 0, logTerm = 0, rejectHint = 0 }: MessageFields<'index' | 'logTerm' | 'rejectHint'> = {},
): Message {
  // Unlike a spread, `assign` keeps the hidden class that all messages share.
  return Object.assign(createMessage(node, type, to, { index, logTerm }), { reject: true, rejectHint })
}

export function send(node: RaftNode, m: Message): void {
  node.messages.push(m)
}

/** Queues a vote or append response, which must wait until the state is persisted (raft.go msgsAfterAppend). */
export function sendAfterAppend(node: RaftNode, m: Message): void {
  if (m.to === node.config.id) node.toSelf.push(m)
  else node.afterAppend.push(m)
}

/**
 * A flat buffer of trace notes, `NOTE_WORDS` numbers each (see `NoteRow`). The host reads them and sets `count` to 0.
 * The array is reused because almost every input produces a note.
 */
export interface Notes {
  count: number
  readonly words: number[]
}

/** A note's kind, then its four fields. */
export const NOTE_WORDS = 5

export function emitNote({ notes }: RaftNode, kind: Note, a = 0, b = 0, c = 0, d = 0): void {
  const { words } = notes
  const offset = NOTE_WORDS * notes.count++
  words[offset] = kind
  words[offset + 1] = a
  words[offset + 2] = b
  words[offset + 3] = c
  words[offset + 4] = d
}

export function takeNotes({ notes }: RaftNode): readonly NoteRow[] {
  const rows = Array.from({ length: notes.count }, (_, i): NoteRow => {
    const [kind, a, b, c, d] = notes.words.slice(NOTE_WORDS * i)
    return { note: kind as Note, a, b, c, d }
  })
  notes.count = 0
  return rows
}

/** A shared empty list. `pushCompact` never modifies it. */
export const EMPTY_LIST: never[] = []

/**
 * Appends an item and returns the list, which is a new one if it was empty. Most lists hold one item: `[item]`
 * allocates one slot, whereas a push onto an empty array reserves seventeen.
 */
export function pushCompact<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item]
  list.push(item)
  return list
}
