/** Workloads of the UI rendering benchmark. */
import type { ElasticDescription } from '../../sim/worlds/elasticsearch/description.ts'
import type { FleetDescription } from '../../sim/worlds/fleet/description.ts'
import type { KafkaDescription } from '../../sim/worlds/kafka/description.ts'
import { SECOND } from '../../sim/kernel/time.ts'
import type { PlatformDescription } from '../../sim/worlds/platform/description.ts'
import type { Scenario, Step } from '../../sim/run/scenario.ts'
import { sevenMemberScenario } from './cluster.ts'

export interface StageWorkload {
  readonly scenario: Scenario
  readonly panel: string
  readonly minElementCounts: Readonly<Record<string, number>>
}

const createScenario = (world: string, description: unknown, story: readonly Step[]): Scenario => ({
  id: `bench-${world}`,
  title: 'Beaucoup à la fois',
  world,
  seed: 1,
  description,
  story,
})
const steadyTrafficCue = (delayMicros: number): Step => ({ cue: 'Le trafic est établi.', plus: delayMicros })

const sites = [{ name: 'A' }, { name: 'B' }]
const oneTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)
const siteOf = (i: number) => (i % 2 === 1 ? 'A' : 'B')

/** Four brokers, two topics on all of them, two producers of ten messages a second each, and their consumers. */
const kafka: KafkaDescription = {
  sites,
  links: [],
  controllers: oneTo(3).map(i => ({ name: `k${i}`, site: siteOf(i) })),
  brokers: oneTo(4).map(i => ({ name: `b${i}`, site: siteOf(i) })),
  topics: ['commandes', 'mesures'].map(name => ({ name, replicationFactor: 4, minInsyncReplicas: 2 })),
  producers: ['commandes', 'mesures'].map((topic, i) => ({
    name: `p${i + 1}`,
    site: siteOf(i),
    topic,
    every: SECOND / 10,
    from: 2 * SECOND,
  })),
  consumers: ['commandes', 'mesures'].map((topic, i) => ({ name: `c${i + 1}`, site: siteOf(i), topic })),
}

/** Six nodes that vote and hold two indices; two clients, each a request every fifth of a second. */
const elastic: ElasticDescription = {
  sites,
  links: [],
  nodes: oneTo(6).map(i => ({ name: `n${i}`, site: siteOf(i), roles: ['master', 'data'] })),
  indices: ['logs', 'mesures'].map(name => ({ name, shards: 2, replicas: 1 })),
  clients: [
    { name: 'cA', site: 'A', nodes: ['n1', 'n3'] },
    { name: 'cB', site: 'B', nodes: ['n2', 'n4'] },
  ],
  settings: { awareness: true },
}
const elasticRequests: readonly Step[] = oneTo(100).map(i => ({
  act: { type: i % 5 === 0 ? 'count' : 'index', client: i % 2 === 0 ? 'cA' : 'cB' },
  plus: SECOND / 10,
}))

/** Three control planes, eight nodes, sixteen pods; A is lost. */
const platform: PlatformDescription = {
  sites: [...sites, { name: 'C' }],
  hosts: ['A', 'B', 'C'].map(site => ({ name: `esx-${site.toLowerCase()}`, site })),
  vms: [
    ...['b', 'a', 'c'].map((site, i) => ({ name: `cp${i + 1}`, host: `esx-${site}`, role: 'control-plane' as const })),
    ...oneTo(8).map(i => ({ name: `n${i}`, host: i % 2 === 1 ? 'esx-a' : 'esx-b', role: 'node' as const })),
  ],
  workloads: [
    { name: 'web', kind: 'deployment', replicas: 12, spread: 'soft' },
    { name: 'base', kind: 'statefulset', replicas: 4, volume: 'single' },
  ],
  service: { name: 'web', rate: 300, workload: 'web', capacity: 100 },
}

/** One cluster per site and a hub. Each site gets 20 requests/s, half of them writes, replicated every 200 ms. */
const fleet: FleetDescription = {
  sites: [...sites, { name: 'Hub' }],
  links: [],
  clusters: ['A', 'B'].map(site => ({ name: site, parts: [{ site, voters: 3, capacity: 100 }] })),
  hub: { site: 'Hub', manages: ['A', 'B'] },
  users: ['A', 'B'].map(site => ({ name: `clients ${site}`, to: site, every: SECOND / 20, writes: 2 })),
  data: { primary: 'A', copies: ['B'], mode: 'async', every: SECOND / 5, failover: 'person', silence: SECOND },
}

export const stages = {
  'stage-7x50': {
    scenario: sevenMemberScenario,
    panel: 'logs',
    minElementCounts: { '.scene .member': 7, '.panel tbody tr': 8, '.journal li': 9, '.timeline .bar': 20 },
  },
  'stage-kafka': {
    scenario: createScenario('kafka', kafka, [steadyTrafficCue(10 * SECOND)]),
    panel: 'messages',
    minElementCounts: { '.scene .broker': 4, '.panel li': 20, '.journal li': 9, '.timeline .bar': 20 },
  },
  'stage-elasticsearch': {
    scenario: createScenario('elasticsearch', elastic, [steadyTrafficCue(10 * SECOND), ...elasticRequests]),
    panel: 'cat-shards',
    minElementCounts: { '.scene .node': 6, '.panel tbody tr': 8, '.journal li': 9, '.timeline .bar': 5 },
  },
  'stage-platform': {
    scenario: createScenario('platform', platform, [
      steadyTrafficCue(25 * SECOND),
      { act: { type: 'lose-site', site: 'A' }, plus: SECOND / 100 },
    ]),
    panel: 'pods',
    minElementCounts: { '.scene .pod': 16, '.panel tbody tr': 16, '.journal li': 5, '.timeline .flag': 1 },
  },
  'stage-fleet': {
    scenario: createScenario('fleet', fleet, [
      { act: { type: 'set-policy' }, plus: 2 * SECOND },
      steadyTrafficCue(SECOND),
      { act: { type: 'lose-site', site: 'A' }, plus: SECOND / 2 },
    ]),
    panel: 'service',
    minElementCounts: { '.scene .site': 3, '.panel dt': 5, '.journal li': 2, '.timeline .bar': 20 },
  },
} as const satisfies Readonly<Record<string, StageWorkload>>

export type StageName = keyof typeof stages
