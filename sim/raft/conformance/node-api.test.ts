/**
 * Checks a Raft node's public API against the behaviour of etcd's RawNode. The host is the code that embeds the node;
 * notes are the trace events that the node reports to it (`Note` in types.ts lists their fields `a` to `d`).
 *
 * `makeNode` creates member 1 of three; `after: [index, term]` starts it from a snapshot. `feed` (deliver messages),
 * `ticks` and `settle` (finish pending work) return the messages that the node sends.
 */
import { describe, expect, it } from 'vitest'
import {
  firstIndex,
  lastIndex,
  campaign,
  ConfChangeType,
  createNode,
  DEFAULT_LIMITS,
  EMPTY_CONF,
  ProgressState,
  forgetLeader,
  hasReady,
  MsgType,
  NONE,
  Note,
  ready,
  Role,
  step,
  StepError,
  type RaftOptions,
} from '../index.ts'
import { groupOf, nodeOf, stabilize } from '../../../tests/support/sim/raft/conformance-group.ts'
import { proposeConfChange } from '../propose.ts'
import { elect, feed, makeNode, msg, settle, takeNotes, ticks } from '../../../tests/support/sim/raft/helpers.ts'
import { status } from '../../../tests/support/sim/raft/status.ts'

describe('a message from the network (rawnode.go Step)', () => {
  // etcd's numbers for the messages that never cross the network, such as MsgHup, MsgBeat and the storage messages.
  it.each([0, 1, 10, 11, 12, 19, 20, 21, 22])('is refused if it has the local type %i', type => {
    const node = makeNode()
    expect(step(node, msg({ type: type as MsgType, from: 2, to: 1, term: 9 }))).toBe(StepError.LocalMessage)
    expect([node.term, hasReady(node)]).toEqual([0, false])
  })

  it.each([MsgType.AppResp, MsgType.VoteResp, MsgType.HeartbeatResp, MsgType.PreVoteResp, MsgType.ReadIndexResp])(
    'is refused if it is a response (type %i) from a non-member, whatever its term',
    type => {
      const node = makeNode()
      expect(step(node, msg({ type, from: 9, to: 1, term: 9, reject: true }))).toBe(StepError.PeerNotFound)
      expect(node.term).toBe(0)
      expect(step(node, msg({ type, from: 2, to: 1, term: 9, reject: true }))).toBeNull()
      expect(node.term).toBe(9)
    },
  )

  it.each([MsgType.App, MsgType.Heartbeat, MsgType.Vote])(
    'is accepted if it is a request (type %i) from an unknown node, which may be a new member',
    type => {
      const node = makeNode()
      expect(step(node, msg({ type, from: 9, to: 1, term: 1 }))).toBeNull()
      expect(node.term).toBe(1)
    },
  )

  it('keeps its sender when a follower forwards it (raft.go stepFollower)', () => {
    const node = makeNode({ id: 2 })
    feed(node, msg({ type: MsgType.Heartbeat, from: 1, to: 2, term: 1 }))
    const proposal = msg({ type: MsgType.Prop, from: 3, to: 2, entries: [{ index: 0, term: 0, type: 0, data: 'x' }] })
    expect(feed(node, proposal)).toEqual([{ ...proposal, to: 1 }])
  })

  it('returns an error for a dropped proposal', () => {
    expect(
      step(
        makeNode(),
        msg({ type: MsgType.Prop, from: 2, to: 1, entries: [{ index: 0, term: 0, type: 0, data: 'x' }] }),
      ),
    ).toBe(StepError.ProposalDropped)
  })
})

describe('the soft state', () => {
  it('produces a Ready when it changes, even if nothing else does', () => {
    const node = makeNode({ term: 1 })
    feed(node, msg({ type: MsgType.Heartbeat, from: 2, to: 1, term: 1 }))
    expect(hasReady(node)).toBe(false)
    forgetLeader(node)
    expect(hasReady(node)).toBe(true)
    expect(ready(node)).toMatchObject({
      softState: { lead: NONE, role: Role.Follower },
      hardState: null,
      messages: [],
      mustSync: false,
    })
    expect([hasReady(node), ready(node).softState]).toEqual([false, null])
  })
})

describe('forgetting the leader', () => {
  it('emits one note, even when repeated', () => {
    const node = makeNode({ term: 1 })
    feed(node, msg({ type: MsgType.Heartbeat, from: 2, to: 1, term: 1 }))
    takeNotes(node)
    forgetLeader(node)
    forgetLeader(node)
    expect(takeNotes(node)).toEqual([{ note: Note.LeaderForgotten, a: 2, b: 1, c: 0, d: 0 }])
  })

  it('lifts the lease so that an election can succeed, and is undone by the next heartbeat', () => {
    const group = groupOf(3, { checkQuorum: true, preVote: true })
    campaign(nodeOf(group, 1))
    stabilize(group)
    campaign(nodeOf(group, 3))
    stabilize(group)
    expect([nodeOf(group, 1).role, nodeOf(group, 3).role]).toEqual([Role.Leader, Role.PreCandidate])
    forgetLeader(nodeOf(group, 2))
    campaign(nodeOf(group, 3))
    stabilize(group)
    expect([nodeOf(group, 3).role, nodeOf(group, 2).lead, nodeOf(group, 1).role]).toEqual([
      Role.Leader,
      3,
      Role.Follower,
    ])
    forgetLeader(nodeOf(group, 2))
    ticks(nodeOf(group, 3), 1).forEach(m => group.inFlight.push(m))
    stabilize(group)
    expect(nodeOf(group, 2).lead).toBe(3)
  })

  it('is ignored with lease-based reads', () => {
    const node = makeNode({ term: 1, config: { readOnly: 'lease-based' } })
    feed(node, msg({ type: MsgType.Heartbeat, from: 2, to: 1, term: 1 }))
    forgetLeader(node)
    expect(node.lead).toBe(2)
  })
})

describe('inspecting a node', () => {
  it('status reports its state and, on a leader, each member’s progress', () => {
    const node = makeNode({ after: [10, 1], conf: { voters: [1, 2], learners: [3] } })
    expect(status(node)).toEqual({
      id: 1,
      role: Role.Follower,
      lead: NONE,
      term: 1,
      vote: NONE,
      commit: 10,
      applied: 10,
      leadTransferee: NONE,
      conf: { ...EMPTY_CONF, voters: [1, 2], learners: [3] },
      progress: [],
    })
    elect(node)
    const peer = { pendingSnapshot: 0, isLearner: false, inflight: 0, full: false, recentActive: false }
    expect(status(node)).toMatchObject({ role: Role.Leader, lead: 1, term: 2, vote: 1, commit: 10 })
    expect(status(node).progress).toEqual([
      { ...peer, id: 1, match: 11, next: 12, state: ProgressState.Replicate, paused: false, recentActive: true },
      { ...peer, id: 2, match: 0, next: 11, state: ProgressState.Probe, paused: true },
      { ...peer, id: 3, match: 0, next: 11, state: ProgressState.Probe, paused: true, isLearner: true },
    ])
  })

  it('the log has its bounds and the indexes handed to the host', () => {
    const node = makeNode({ after: [10, 1], log: [1, 1], commit: 11 })
    expect([firstIndex(node.log), lastIndex(node.log)]).toEqual([11, 12])
    expect(node.log).toMatchObject({
      lastSentToStorage: 12,
      applying: 10,
      pendingSnapshot: null,
      snapshot: { index: 10 },
    })
    const batch = ready(node)
    expect([batch.committed.length, node.log.applying, status(node).applied]).toEqual([1, 11, 10])
  })

  it('the election timeout can be overridden', () => {
    const node = makeNode()
    node.randomizedElectionTimeout = 3
    expect(ticks(node, 2)).toEqual([])
    expect(ticks(node, 1).map(m => m.type)).toEqual([MsgType.Vote, MsgType.Vote])
  })

  it('a structured clone behaves like the original', () => {
    const group = groupOf(3, { maxInflightMsgs: 2 })
    campaign(nodeOf(group, 1))
    stabilize(group)
    proposeConfChange(nodeOf(group, 1), {
      transition: 'joint-explicit',
      changes: [{ type: ConfChangeType.AddLearnerNode, nodeId: 3 }],
    })
    const clone = structuredClone(nodeOf(group, 1))
    const ack = msg({ type: MsgType.AppResp, from: 2, to: 1, term: 2, index: 12 })
    const outputs = [nodeOf(group, 1), clone].map(node => [settle(node), feed(node, ack), ticks(node, 1)])
    expect(outputs[1]).toEqual(outputs[0])
    expect(clone).toEqual(nodeOf(group, 1))
  })
})

describe('options', () => {
  const options: RaftOptions = { id: 1, electionTick: 10, heartbeatTick: 1, checkQuorum: true, preVote: false }
  const createWithOptions = (overrides: Partial<RaftOptions>) =>
    createNode(
      { ...options, ...overrides },
      { hardState: { term: 0, vote: NONE, commit: 0 }, snapshot: null, entries: [] },
      [0, 0],
    )

  it('take their defaults when omitted', () => {
    expect(createWithOptions({ maxInflightMsgs: 7 }).config).toEqual({
      ...DEFAULT_LIMITS,
      ...options,
      maxInflightMsgs: 7,
    })
    // As in raft.go validate, maxCommittedSizePerReady defaults to maxSizePerMsg.
    expect(createWithOptions({ maxSizePerMsg: 10 }).config).toMatchObject({
      maxSizePerMsg: 10,
      maxCommittedSizePerReady: 10,
    })
  })

  it.each<[Partial<RaftOptions>, string]>([
    [{ id: 0 }, 'cannot use none as id'],
    [{ heartbeatTick: 0 }, 'heartbeat tick must be greater than 0'],
    [{ electionTick: 1 }, 'election tick must be greater than heartbeat tick'],
    [{ maxInflightMsgs: 0 }, 'max inflight messages must be greater than 0'],
    [{ maxInflightBytes: 10 }, 'max inflight bytes must be >= max message size'],
    [{ readOnly: 'lease-based', checkQuorum: false }, 'lease-based reads need check-quorum'],
  ])('%j are rejected: %s', (overrides, reason) => {
    expect(() => createWithOptions(overrides)).toThrow(`invariant config/valid: ${reason}`)
  })

  it('a node with an empty configuration votes but does not campaign', () => {
    const node = createWithOptions({})
    expect(ticks(node, 30)).toEqual([])
    expect(feed(node, msg({ type: MsgType.Vote, from: 2, to: 1, term: 1 }))).toMatchObject([
      { type: MsgType.VoteResp, reject: false },
    ])
  })
})
