/** The etcd clusters that the benchmarks simulate. */
import type { EtcdDescription } from '../../sim/worlds/etcd/description.ts'
import { etcd } from '../../sim/worlds/etcd/verification/verification.ts'
import type { EtcdState } from '../../sim/worlds/etcd/state.ts'
import { createEngine, runUntil, type Engine } from '../../sim/kernel/world.ts'
import { SECOND, type Micros } from '../../sim/kernel/time.ts'
import type { Scenario } from '../../sim/run/scenario.ts'

/** By this time a leader is elected and the client is writing. */
export const STEADY_STATE_AT: Micros = 3 * SECOND

/** `size` members, three in five on site A. With `writeInterval`, a client writes at that interval. */
export function clusterOf(size: number, writeInterval?: Micros): EtcdDescription {
  const names = Array.from({ length: size }, (_, i) => `m${i + 1}`)
  return {
    sites: [{ name: 'A' }, { name: 'B' }],
    links: [],
    members: names.map((name, i) => ({ name, site: i % 5 < 3 ? 'A' : 'B' })),
    clients:
      writeInterval === undefined
        ? []
        : [{ name: 'c1', site: 'A', endpoints: names, every: writeInterval, from: 2 * SECOND }],
  }
}

export const idleCluster: EtcdDescription = clusterOf(5)

/** Twenty writes a second. */
export const busyCluster: EtcdDescription = clusterOf(5, SECOND / 20)

/** The busy cluster as a scenario, whose only step (in `story`) is a cue once traffic has started. */
export const busyScenario: Scenario = {
  id: 'bench',
  title: 'Cinq membres, vingt écritures par seconde',
  world: 'etcd',
  seed: 1,
  description: busyCluster,
  story: [{ cue: 'Le trafic est établi.', plus: STEADY_STATE_AT }],
}

export const sevenMemberScenario: Scenario = {
  ...busyScenario,
  id: 'bench-7x50',
  title: 'Sept membres, cinquante écritures par seconde',
  description: clusterOf(7, SECOND / 50),
}

/** Runs a cluster until `STEADY_STATE_AT`. Its trace of events is hashed but not stored. */
export function createSteadyEngine(description: EtcdDescription): Engine<EtcdState> {
  const engine = createEngine(etcd, description, { seed: 1 })
  runUntil(engine, STEADY_STATE_AT)
  return engine
}

/** Advances by `duration` and returns the number of Raft messages delivered. */
export function runAndCountMessages(engine: Engine<EtcdState>, duration: Micros): number {
  const before = engine.state.deliveredMessageCount
  runUntil(engine, engine.kernel.now + duration)
  return engine.state.deliveredMessageCount - before
}
