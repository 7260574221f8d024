/**
 * Simulates an etcd cluster to measure how RTT and disk latency affect write latency (for each leader site), failover
 * time and leader stability.
 */
import { quantile } from '../check/statistics.ts'
import { MINUTE, type Millis } from '../kernel/time.ts'
import type { EtcdDescription } from '../worlds/etcd/description.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { stepEngine } from '../kernel/world.ts'
import {
  leaderOf,
  moveLeaderTo,
  medianWriteMs,
  msToMicros,
  sitesWithMembers,
  idleClusterDescription,
  startCluster,
} from './measurement.ts'

export interface TimingConditions {
  /** Round trip between the sites, ms. */
  readonly rtt: number
  /** Duration of one disk sync, ms. */
  readonly fsync: number
  /** --heartbeat-interval and --election-timeout, ms. */
  readonly heartbeat: number
  readonly election: number
  readonly cluster: EtcdDescription
}

/** Medians in ms, or null if the operation mostly failed. */
export interface Timings {
  /** Write latency with the leader on each site. */
  readonly writes: readonly { readonly site: string; readonly ms: Millis | null }[]
  readonly failover: number | null
  /** Elections during one minute without faults. A stable cluster has none. */
  readonly spuriousElections: number
}

const FAILOVER_COUNT = 31

const STARTUP_TIME = 2 * MINUTE

export function measureTimings({ rtt, fsync, heartbeat, election, cluster }: TimingConditions): Timings {
  const description = idleClusterDescription(cluster, () => rtt, {
    heartbeatInterval: msToMicros(heartbeat),
    // etcd requires an election timeout of at least five heartbeats.
    electionTicks: Math.max(5, Math.round(election / heartbeat)),
    fsync: msToMicros(fsync),
    fsyncJitter: msToMicros(fsync / 10),
  })
  return {
    writes: sitesWithMembers(description).map(site => ({ site, ms: medianWriteMsFrom(description, site) })),
    failover: medianFailoverMs(description),
    spuriousElections: countSpuriousElections(description),
  }
}

function medianWriteMsFrom(description: EtcdDescription, site: string): number | null {
  const engine = startCluster(description, 1, STARTUP_TIME)
  return moveLeaderTo(engine, site) ? medianWriteMs(engine, site) : null
}

/** Median time from the leader's crash to the next election. Null if most crashes lead to none within a minute. */
function medianFailoverMs(description: EtcdDescription): number | null {
  const durationsMs: number[] = []
  for (let seed = 1; seed <= FAILOVER_COUNT; seed++) {
    const engine = startCluster(description, seed, STARTUP_TIME)
    const { state, kernel } = engine
    const leader = leaderOf(state)
    if (!leader) continue
    const crashedAt = kernel.now
    etcd.act(state, kernel, { type: 'crash', member: leader.name })
    while (!leaderOf(state) && stepEngine(engine, crashedAt + MINUTE));
    if (leaderOf(state)) durationsMs.push((kernel.now - crashedAt) / 1_000)
  }
  return durationsMs.length > FAILOVER_COUNT / 2 ? quantile(durationsMs, 0.5) : null
}

function countSpuriousElections(description: EtcdDescription): number {
  const engine = startCluster(description, 1, MINUTE)
  let elections = 0
  let leader = leaderOf(engine.state)
  while (stepEngine(engine, 2 * MINUTE)) {
    const currentLeader = leaderOf(engine.state)
    if (currentLeader && currentLeader !== leader) elections++
    leader = currentLeader
  }
  return elections
}
