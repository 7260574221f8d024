/** Raft paper §5.1: terms are a logical clock. `feed` delivers a message and lets the node finish its pending work. */
import { describe, expect, it } from 'vitest'
import { campaign } from '../campaign.ts'
import type { RaftNode } from '../node.ts'
import { status } from '../../../tests/support/sim/raft/status.ts'
import { elect, entries, feed, makeNode, msg, settle, termsOf } from '../../../tests/support/sim/raft/helpers.ts'
import { MsgType, Role } from '../types.ts'

const TERM = 6
const { App, AppResp, Heartbeat, HeartbeatResp, Snap, TimeoutNow, Vote, VoteResp } = MsgType

function createNodeInRole(role: Role): RaftNode {
  // Without check-quorum, so that no leader lease hides a vote request.
  const config = { checkQuorum: false, preVote: role === Role.PreCandidate }
  const incrementsTerm = role === Role.Candidate || role === Role.Leader
  const node = makeNode({ term: incrementsTerm ? TERM - 1 : TERM, config })
  if (role === Role.Leader) elect(node)
  else if (role !== Role.Follower) campaign(node)
  settle(node)
  expect(node).toMatchObject({ role, term: TERM })
  return node
}

describe.each(Object.entries(Role))('a node in the %s role', (_, role) => {
  it('becomes a follower in any later term that a request or response carries', () => {
    for (const type of [App, AppResp, Heartbeat, HeartbeatResp, Vote, VoteResp]) {
      for (const term of [TERM + 1, TERM + 20]) {
        const node = createNodeInRole(role)
        feed(node, msg({ type, from: 3, to: 1, term }))
        expect(node, `message type ${type}`).toMatchObject({ role: Role.Follower, term })
      }
    }
  })

  it('is not changed by a message of any earlier term', () => {
    const node = createNodeInRole(role)
    const stateOf = () => ({ ...status(node), log: termsOf(node) })
    const before = stateOf()
    for (const type of [App, AppResp, Heartbeat, HeartbeatResp, Snap, TimeoutNow, Vote, VoteResp]) {
      for (let term = 1; term < TERM; term++) {
        feed(node, msg({ type, from: 3, to: 1, term, entries: type === App ? entries([term]) : [], commit: 1 }))
        expect(stateOf(), `message type ${type} of term ${term}`).toEqual(before)
      }
    }
  })
})
