/**
 * Measures how the RTT to a third zone affects etcd writes. They only wait for that zone when the other two have no
 * majority on their own.
 */
import { MINUTE } from '../kernel/time.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import type { EtcdState } from '../worlds/etcd/state.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { runUntil, type Engine } from '../kernel/world.ts'
import { leaderOf, moveLeaderTo, medianWriteMs, idleClusterDescription, startCluster } from './measurement.ts'

export interface WitnessConditions {
  /** Round trip between the third zone and the two others, ms. */
  readonly rtt: number
  /** A three-site cluster. */
  readonly cluster: EtcdDescription
  /** RTT between the first two zones, ms. */
  readonly mainZonesRtt: number
}

/** Median write latency with the client and the leader on the first site, ms. Null if writes fail. */
export interface WitnessTimings {
  readonly withAllZones: number | null
  /** After the loss of the second zone. */
  readonly withoutB: number | null
  /** Leader changes during one minute without faults. A stable cluster has none. */
  readonly spuriousElections: number
}

/** Interval at which the leader is polled, µs. */
const POLL_INTERVAL = 100_000

export function measureWitness({ rtt, cluster, mainZonesRtt }: WitnessConditions): WitnessTimings {
  const [first, second, third] = cluster.sites.map(s => s.name)
  const description = idleClusterDescription(cluster, (a, b) => (a === third || b === third ? rtt : mainZonesRtt))
  const engine = startCluster(description, 1, MINUTE)
  const spuriousElections = countLeaderChanges(engine)
  if (!moveLeaderTo(engine, first)) return { withAllZones: null, withoutB: null, spuriousElections }
  const withAllZones = medianWriteMs(engine, first)
  etcd.act(engine.state, engine.kernel, { type: 'lose-site', site: second })
  runUntil(engine, engine.kernel.now + MINUTE)
  // Leadership may have moved to the third zone. Without quorum, the transfer has no effect.
  moveLeaderTo(engine, first)
  return { withAllZones, withoutB: medianWriteMs(engine, first), spuriousElections }
}

function countLeaderChanges(engine: Engine<EtcdState>): number {
  const { kernel, state } = engine
  let changes = 0
  let leader = leaderOf(state)
  for (const end = kernel.now + MINUTE; kernel.now < end;) {
    runUntil(engine, kernel.now + POLL_INTERVAL)
    const currentLeader = leaderOf(state)
    if (currentLeader !== undefined && currentLeader !== leader) changes++
    leader = currentLeader ?? leader
  }
  return changes
}
