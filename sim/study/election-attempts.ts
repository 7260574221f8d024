/**
 * Number of attempts that an Elasticsearch election takes with two distant candidates, by simulation and by formula.
 * The formula ignores pre-vote: each candidate starts at a random time in its backoff window, and one wins if the two
 * times differ by at least the network delay.
 */
import type { Millis } from '../kernel/time.ts'
import type { ElasticDescription } from '../worlds/elasticsearch/description.ts'
import { Mode } from '../worlds/elasticsearch/state.ts'
import { elasticsearch } from '../worlds/elasticsearch/world.ts'
import { createEngine, runUntil, stepEngine } from '../kernel/world.ts'
import { backoffWindow } from '../worlds/elasticsearch/discovery.ts'

/** Probability that an election succeeds within `attempts` attempts. `delayMs` is the one-way latency. */
export function winProbabilityByFormula(delayMs: Millis, attempts: number): number {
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
export function simulateAttemptCount(delayMs: Millis, seed: number): number {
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

/** Fraction of elections won within 1, 2, … `attempts` attempts. `attemptCounts` has one item per election. */
export const cumulativeWinRates = (attemptCounts: readonly number[], attempts: number): readonly number[] =>
  Array.from({ length: attempts }, (_, i) => attemptCounts.filter(n => n <= i + 1).length / attemptCounts.length)
