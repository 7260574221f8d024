/** Fuzzes the Elasticsearch simulation: each seed generates a random cluster, faults and client requests. */
import { expect, it } from 'vitest'
import { describeFuzzCases } from '../../../tests/support/fuzz.ts'
import { findSharedMutation } from '../../../tests/support/sim/check/keyframes.ts'
import { createEngine, stepEngine } from '../../kernel/world.ts'
import { fuzz } from './fuzz.ts'
import { generateFuzzCase } from './fuzz-case.ts'
import { newestCommittedState } from './view.ts'
import { elasticsearch } from './verification.ts'

describeFuzzCases({
  world: elasticsearch,
  seeds: 500,
  seconds: 60,
  generate: seed => generateFuzzCase(seed, 60_000_000),
  fuzz,
})

it('fuzz cases cover even and odd cluster sizes and voting configurations', () => {
  const covered = { eligibleCounts: new Set<number>(), voterCounts: new Set<number>(), shrinksFromEvenSize: 0 }
  for (let seed = 1; seed <= 60; seed++) {
    const { description, actions, until } = generateFuzzCase(seed, 30_000_000)
    const engine = createEngine(elasticsearch, description, { seed })
    const { state } = engine
    let previousVoterCount = 0
    const sample = () => {
      const cluster = newestCommittedState(state)
      if (cluster === null) return
      covered.eligibleCounts.add(cluster.nodes.filter(n => state.nodes[n].isMasterEligible).length)
      covered.voterCounts.add(cluster.votingConfig.length)
      if (previousVoterCount % 2 === 0 && previousVoterCount > cluster.votingConfig.length)
        covered.shrinksFromEvenSize++
      previousVoterCount = cluster.votingConfig.length
    }
    for (const { at, action } of actions) {
      while (stepEngine(engine, at)) sample()
      elasticsearch.act(state, engine.kernel, action)
    }
    while (stepEngine(engine, until)) sample()
  }
  expect([...covered.eligibleCounts].toSorted()).toEqual([1, 2, 3, 4, 5])
  expect([...covered.voterCounts].toSorted()).toEqual([1, 2, 3, 4, 5])
  expect(covered.shrinksFromEvenSize).toBeGreaterThan(20)
})

/**
 * State snapshots do not copy the properties listed in `immutableProperties`. Returns the path of one that changed, or
 * null.
 */
const findMutation = (seed: number, immutableProperties = elasticsearch.immutableProperties) => {
  const { description, actions, until } = generateFuzzCase(seed, 30_000_000)
  return findSharedMutation(
    createEngine({ ...elasticsearch, immutableProperties }, description, { seed }),
    actions,
    until,
  )
}

it('never mutates state shared with snapshots, and detects a mutable property declared as shared', () => {
  for (let seed = 1; seed <= 12; seed++) expect(findMutation(seed), `seed ${seed}`).toBeNull()
  for (const name of ['copies[]', 'checks[]', 'pendingRequests[]']) {
    expect(
      [1, 2, 3, 4, 5, 6].some(seed => findMutation(seed, [...elasticsearch.immutableProperties, name]) !== null),
      name,
    ).toBe(true)
  }
})
