/**
 * Number of attempts that an Elasticsearch election takes with two distant candidates, by simulation and by formula.
 * The formula ignores pre-vote: each candidate starts at a random time in its backoff window, and one wins if the two
 * times differ by at least the network delay.
 */
import { expect, it } from 'vitest'
import type { Millis } from '../../kernel/time.ts'
import type { ElasticDescription } from './description.ts'
import { Mode } from './state.ts'
import { elasticsearch } from './world.ts'
import { createEngine, runUntil, stepEngine } from '../../kernel/world.ts'
import { backoffWindow } from './discovery.ts'

/** Probability that an election succeeds within `attempts` attempts. `delayMs` is the one-way latency. */
function winProbabilityByFormula(delayMs: Millis, attempts: number): number {
  let allFailProbability = 1
  for (let attempt = 0; attempt < attempts; attempt++) {
    // Two uniform times in a window w differ by at least d with probability (1 − d / w)².
    const marginFraction = Math.max(0, 1 - (delayMs * 1_000) / backoffWindow(attempt))
    allFailProbability *= 1 - marginFraction * marginFraction
  }
  return 1 - allFailProbability
}

const STARTUP_TIME = 10_000_000
const ELECTION_DEADLINE = 60_000_000

/** Kills the master of three nodes that are `delayMs` apart, and returns the attempts its successor needed. */
function simulateAttemptCount(delayMs: Millis, seed: number): number {
  const sites = ['A', 'B', 'C']
  const description: ElasticDescription = {
    sites: sites.map(name => ({ name })),
    links: [
      ['A', 'B'],
      ['A', 'C'],
      ['B', 'C'],
    ].map(([a, b]) => ({ between: [a, b] as const, latency: Math.round(delayMs * 1_000) })),
    nodes: sites.map(site => ({ name: `es-${site}`, site, roles: ['master'] })),
    indices: [],
    clients: [],
  }
  const engine = createEngine(elasticsearch, description, { seed })
  runUntil(engine, STARTUP_TIME)
  const { nodes } = engine.state
  const oldMaster = nodes.find(n => n.mode === Mode.Leader)
  if (!oldMaster) throw new Error(`seed ${seed}: no master within ${STARTUP_TIME} µs`)
  elasticsearch.act(engine.state, engine.kernel, { type: 'crash', node: oldMaster.name })
  const findNewMaster = () => nodes.find(n => n !== oldMaster && n.mode === Mode.Leader)
  while (!findNewMaster() && stepEngine(engine, STARTUP_TIME + ELECTION_DEADLINE));
  const winner = findNewMaster()
  if (!winner) throw new Error(`seed ${seed}: no new master within ${ELECTION_DEADLINE} µs`)
  // The counter includes the next attempt, which is scheduled in advance.
  return winner.electionAttemptCount - 1
}

it.each([5, 20, 50])('at %i ms, elections end as soon as the formula says, within five points', delayMs => {
  const attemptCounts = Array.from({ length: 1_000 }, (_, i) => simulateAttemptCount(delayMs, i + 1))
  for (const attempts of [1, 2, 3]) {
    const share = attemptCounts.filter(count => count <= attempts).length / attemptCounts.length
    expect(Math.abs(share - winProbabilityByFormula(delayMs, attempts))).toBeLessThan(0.05)
  }
})

// The formula reads the simulator's backoff windows, so these figures also check them.
it.each([
  [5, [0.902, 0.995, 0.9998]],
  [10, [0.81, 0.982, 0.999]],
  [20, [0.64, 0.932, 0.991]],
  [50, [0.25, 0.67, 0.9]],
])('at %i ms, the formula gives the figures for windows of 100, 200 and 300 ms', (delayMs, shares) => {
  shares.forEach((share, i) => expect(winProbabilityByFormula(delayMs, i + 1)).toBeCloseTo(share, 2))
})
