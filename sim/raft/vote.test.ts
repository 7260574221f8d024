/**
 * Tests when a Raft node grants its vote. `feed` delivers a message and returns the responses. Notes are trace events:
 * in `VoteRefused`, `a` to `d` are the candidate, term, reason, and a member id or the voter's last index.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createLog } from './log.ts'
import { entries, feed, makeNode, msg, takeNotes, ticks } from '../../tests/support/sim/raft/helpers.ts'
import { MsgType, NONE, Note, Role, Reason } from './types.ts'
import { isUpToDate } from './vote.ts'

fc.configureGlobal({ seed: 20_261_120 })

/** A request to member 1 from a candidate whose log ends at (`index`, `logTerm`). */
const voteRequest = (from: number, term: number, index = 0, logTerm = 0) =>
  msg({ type: MsgType.Vote, from, to: 1, term, index, logTerm })
const heartbeat = (from: number, term: number) => msg({ type: MsgType.Heartbeat, from, to: 1, term })

describe('one vote per term', () => {
  it('goes to the first candidate that asks, and to no other', () => {
    const node = makeNode({ term: 1 })
    const [first] = feed(node, voteRequest(2, 2))
    const [second] = feed(node, voteRequest(3, 2))
    expect(first).toMatchObject({ type: MsgType.VoteResp, to: 2, term: 2, reject: false })
    expect(second).toMatchObject({ type: MsgType.VoteResp, to: 3, term: 2, reject: true })
    expect(node.vote).toBe(2)
    expect(takeNotes(node)).toContainEqual({ note: Note.VoteRefused, a: 3, b: 2, c: Reason.AlreadyVoted, d: 2 })
  })

  it('is given again to the same candidate, whose answer may have been lost', () => {
    const node = makeNode({ term: 1 })
    expect([...feed(node, voteRequest(2, 2)), ...feed(node, voteRequest(2, 2))].map(m => m.reject)).toEqual([
      false,
      false,
    ])
  })

  it('can go to another candidate in the next term', () => {
    const node = makeNode({ term: 1 })
    feed(node, voteRequest(2, 2))
    expect(feed(node, voteRequest(3, 3))).toMatchObject([{ to: 3, term: 3, reject: false }])
    expect([node.term, node.vote]).toEqual([3, 3])
  })

  it('survives a restart', () => {
    const node = makeNode({ term: 4, vote: 2 })
    expect(feed(node, voteRequest(3, 4))).toMatchObject([{ to: 3, reject: true }])
    expect(feed(node, voteRequest(2, 4))).toMatchObject([{ to: 2, reject: false }])
  })

  it('is refused to a late candidate of a term whose leader is known', () => {
    const node = makeNode({ term: 4 })
    feed(node, heartbeat(2, 4))
    expect(feed(node, voteRequest(3, 4))).toMatchObject([{ to: 3, reject: true }])
    expect(node.vote).toBe(NONE)
    expect(takeNotes(node)).toContainEqual({ note: Note.VoteRefused, a: 3, b: 4, c: Reason.LeaderExists, d: 2 })
  })

  it('is already used by a candidate, which votes for itself', () => {
    const node = makeNode({ term: 1 })
    ticks(node, 10)
    expect([node.role, node.vote]).toEqual([Role.Candidate, 1])
    expect(feed(node, voteRequest(3, 2))).toMatchObject([{ to: 3, reject: true }])
  })

  it('never answers a campaign of a past term', () => {
    const node = makeNode({ term: 5 })
    expect(feed(node, voteRequest(2, 4))).toEqual([])
    expect([node.term, node.vote]).toEqual([5, NONE])
    expect(takeNotes(node)).toContainEqual({ note: Note.StaleTerm, a: 2, b: 4, c: 5, d: 0 })
  })

  it('resets the voter’s election timer only when granted', () => {
    const node = makeNode({ log: [1, 1] })
    ticks(node, 6)
    feed(node, voteRequest(2, 1, 1, 1))
    expect(node.electionElapsed).toBe(6)
    feed(node, voteRequest(2, 1, 2, 1))
    expect(node.electionElapsed).toBe(0)
  })
})

describe('a candidate’s log', () => {
  // conformance/paper-5.4.test.ts checks the decision for every pair of short logs.
  it.each([
    { candidate: 'ends in an earlier term, though it is longer', index: 12, logTerm: 4, reject: true },
    { candidate: 'ends in the same term and is shorter', index: 3, logTerm: 5, reject: true },
    { candidate: 'ends with the same entry', index: 4, logTerm: 5, reject: false },
    { candidate: 'ends in a later term, though it is shorter', index: 2, logTerm: 6, reject: false },
  ])('is reported as behind ($reject) when it $candidate', ({ index, logTerm, reject }) => {
    const node = makeNode({ log: [2, 2, 5, 5] })
    expect(feed(node, voteRequest(3, 7, index, logTerm))).toMatchObject([{ reject }])
    const refusals = takeNotes(node).filter(n => n.note === Note.VoteRefused)
    expect(refusals).toEqual(reject ? [{ note: Note.VoteRefused, a: 3, b: 7, c: Reason.LogBehind, d: 4 }] : [])
  })

  it('is compared by last term first, then by length', () => {
    const end = fc.record({ index: fc.integer({ min: 1, max: 6 }), term: fc.integer({ min: 1, max: 4 }) })
    const endingWith = ({ index, term }: { index: number; term: number }) =>
      createLog(entries(new Array<number>(index).fill(term)), 0)
    fc.assert(
      fc.property(end, end, (a, b) => {
        const order = a.term - b.term || a.index - b.index
        expect(isUpToDate(endingWith(b), a.index, a.term)).toBe(order >= 0)
        expect(isUpToDate(endingWith(a), b.index, b.term)).toBe(order <= 0)
      }),
    )
  })
})

describe('the lease of check-quorum', () => {
  // The lease lasts 10 ticks. `draw: 9` delays the follower's own campaign until tick 19.
  const followerAfterTicks = (elapsed: number) => {
    const node = makeNode({ term: 3, draw: 9 })
    feed(node, heartbeat(2, 3))
    ticks(node, elapsed)
    takeNotes(node)
    return node
  }

  it.each([0, 1, 5, 9])(
    'ignores a vote request %i ticks after the leader’s last message, keeping the term',
    elapsed => {
      const node = followerAfterTicks(elapsed)
      expect(feed(node, voteRequest(3, 4))).toEqual([])
      expect([node.term, node.lead, node.vote, node.electionElapsed]).toEqual([3, 2, NONE, elapsed])
      expect(takeNotes(node)).toEqual([{ note: Note.LeaseHeld, a: MsgType.Vote, b: 3, c: 4, d: 10 - elapsed }])
    },
  )

  it.each([10, 11, 18])('has expired %i ticks after the leader’s last message', elapsed => {
    const node = followerAfterTicks(elapsed)
    expect(feed(node, voteRequest(3, 4))).toMatchObject([{ type: MsgType.VoteResp, to: 3, term: 4, reject: false }])
    expect([node.term, node.lead, node.vote]).toEqual([4, NONE, 3])
  })

  it('is renewed by each message from the leader', () => {
    const node = followerAfterTicks(9)
    feed(node, heartbeat(2, 3))
    ticks(node, 9)
    expect(feed(node, voteRequest(3, 4))).toEqual([])
    ticks(node, 1)
    expect(feed(node, voteRequest(3, 4))).toHaveLength(1)
  })

  it('does not apply to a member without a leader', () => {
    expect(feed(makeNode({ term: 3 }), voteRequest(3, 4))).toMatchObject([{ reject: false }])
  })

  it('applies only to vote requests: a leader with a higher term is followed at once', () => {
    const node = followerAfterTicks(3)
    feed(node, heartbeat(3, 4))
    expect([node.term, node.lead]).toEqual([4, 3])
  })

  it('does not exist without check-quorum', () => {
    const node = makeNode({ term: 3, draw: 9, config: { checkQuorum: false } })
    feed(node, heartbeat(2, 3))
    expect(feed(node, voteRequest(3, 4))).toMatchObject([{ reject: false }])
  })
})
