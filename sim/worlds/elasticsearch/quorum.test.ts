/** Tests the quorum, reconfiguration and voting rules. */
import { describe, expect, it } from 'vitest'
import { createEngine } from '../../kernel/world.ts'
import type { ElasticDescription, ElasticSettings } from './description.ts'
import { canJoin, hasQuorum, voterHasNewerState, isQuorum, canWinElection, reconfigure } from './quorum.ts'
import type { ElasticState, Join } from './state.ts'
import { elasticsearch } from './world.ts'

/** Creates `count` master-eligible nodes. With `hasTiebreaker`, the last one is voting-only. */
function createCluster(count: number, settings: Partial<ElasticSettings> = {}, hasTiebreaker = false): ElasticState {
  const description: ElasticDescription = {
    sites: [{ name: 'A' }],
    links: [],
    indices: [],
    clients: [],
    settings,
    nodes: Array.from({ length: count }, (_, i) => ({
      name: `n${i}`,
      site: 'A',
      roles: hasTiebreaker && i === count - 1 ? ['master', 'voting_only'] : ['master'],
    })),
  }
  return createEngine(elasticsearch, description, { seed: 1 }).state
}

const firstNodes = (count: number) => Array.from({ length: count }, (_, i) => i)

describe('a quorum', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
    [7, 4],
  ])('of %i voters needs %i votes', (voters, needed) => {
    expect(isQuorum(firstNodes(voters), firstNodes(needed))).toBe(true)
    expect(isQuorum(firstNodes(voters), firstNodes(needed - 1))).toBe(false)
  })

  it('ignores nodes outside the voting configuration', () => {
    expect(isQuorum([0, 1, 2], [0, 3, 4])).toBe(false)
  })

  it('is required in both the committed and the new configuration', () => {
    const configs = { committedConfig: [0, 1, 2], votingConfig: [2, 3, 4] }
    expect(hasQuorum(createCluster(5), configs, [0, 1])).toBe(false)
    expect(hasQuorum(createCluster(5), configs, [3, 4])).toBe(false)
    expect(hasQuorum(createCluster(5), configs, [1, 2, 3])).toBe(true)
  })

  it('is a fixed number of votes when minimumMasterNodes is set', () => {
    const configs = { committedConfig: [0, 1, 2], votingConfig: [0, 1, 2] }
    expect(hasQuorum(createCluster(5, { minimumMasterNodes: 1 }), configs, [4])).toBe(true)
    expect(hasQuorum(createCluster(5, { minimumMasterNodes: 3 }), configs, [0, 1])).toBe(false)
  })
})

// The arguments of `reconfigure` are the state, the live nodes, the master and the current voters, by node index.
describe('the voting configuration', () => {
  it.each([
    [1, 1],
    [2, 1],
    [3, 3],
    [4, 3],
    [5, 5],
    [6, 5],
    [7, 7],
    [8, 7],
  ])('of %i live eligible nodes has %i voters', (live, voters) => {
    expect(reconfigure(createCluster(live), firstNodes(live), 0, firstNodes(live))).toHaveLength(voters)
  })

  it('prefers the master, then current voters, then the lowest node id', () => {
    const state = createCluster(4)
    for (const master of firstNodes(4))
      expect(reconfigure(state, firstNodes(4), master, firstNodes(4))).toContain(master)
    for (const newcomer of [1, 2, 3])
      expect(
        reconfigure(
          state,
          firstNodes(4),
          0,
          firstNodes(4).filter(n => n !== newcomer),
        ),
      ).not.toContain(newcomer)
    const excluded = firstNodes(4).filter(n => !reconfigure(state, firstNodes(4), 0, firstNodes(4)).includes(n))
    const nodeWithHighestId = [1, 2, 3].toSorted((a, b) => state.nodes[b].id - state.nodes[a].id)[0]
    expect(excluded).toEqual([nodeWithHighestId])
  })

  it('replaces a departed voter with a live node', () => {
    expect(reconfigure(createCluster(4), [0, 1, 3], 0, [0, 1, 2])).toEqual([0, 1, 3])
  })

  it('shrinks to three, not below', () => {
    expect(reconfigure(createCluster(5), [0, 1, 2], 0, firstNodes(5))).toEqual([0, 1, 2])
    const withTwoLiveNodes = reconfigure(createCluster(3), [0, 1], 0, [0, 1, 2])
    expect(withTwoLiveNodes).toEqual([0, 1, 2])
  })

  it('is unchanged when the new configuration would have no quorum', () => {
    expect(reconfigure(createCluster(5), [0], 0, [0, 1, 2])).toEqual([0, 1, 2])
  })

  it('replaces voters but does not shrink when auto-shrink is off', () => {
    expect(reconfigure(createCluster(5, { autoShrink: false }), [0, 1, 2], 0, firstNodes(5))).toEqual(firstNodes(5))
    expect(reconfigure(createCluster(4, { autoShrink: false }), firstNodes(4), 0, firstNodes(4))).toEqual(firstNodes(4))
    expect(reconfigure(createCluster(6, { autoShrink: false }), [0, 1, 2, 3, 5], 0, firstNodes(5))).toEqual([
      0, 1, 2, 3, 5,
    ])
  })
})

describe('a vote', () => {
  const createJoin = (from: number, acceptedTerm: number, acceptedVersion: number): Join => ({
    from,
    to: 0,
    term: 9,
    acceptedTerm,
    acceptedVersion,
  })

  it('is granted once per term', () => {
    const [node] = createCluster(1).nodes
    node.term = 4
    expect([3, 4, 5].map(term => canJoin(node, term))).toEqual([false, false, true])
  })

  it('is discarded if the voter has a newer state than the candidate', () => {
    const [node] = createCluster(1).nodes
    node.acceptedState = { ...node.acceptedState, term: 2, version: 7 }
    expect(voterHasNewerState(createJoin(1, 2, 8), node)).toBe(true)
    expect(voterHasNewerState(createJoin(1, 3, 1), node)).toBe(true)
    expect(voterHasNewerState(createJoin(1, 2, 7), node)).toBe(false)
    expect(voterHasNewerState(createJoin(1, 1, 9), node)).toBe(false)
  })

  it('elects a voting-only node only if a full master-eligible voter has an older state', () => {
    const state = createCluster(3, {}, true)
    const tiebreaker = state.nodes[2]
    tiebreaker.acceptedState = { ...tiebreaker.acceptedState, term: 2, version: 7 }
    const ownVote = createJoin(2, 2, 7)
    expect(canWinElection(state, tiebreaker, [ownVote, createJoin(0, 2, 7)])).toBe(false)
    expect(canWinElection(state, tiebreaker, [ownVote, createJoin(0, 2, 6)])).toBe(true)
    expect(canWinElection(state, tiebreaker, [ownVote])).toBe(false)
    expect(canWinElection(createCluster(3), state.nodes[0], [createJoin(0, 0, 0), createJoin(1, 0, 0)])).toBe(true)
  })
})
