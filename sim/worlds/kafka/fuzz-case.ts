/**
 * Generates a fuzz case from a seed: a Kafka cluster with crashes, pauses, link cuts, saturated links, site losses,
 * configuration changes and forced elections. Times and latencies are in µs.
 */
import { randomInt, createRandom, happens, streamOf, type Stream } from '../../kernel/random.ts'
import type { FuzzCaseOf } from '../../kernel/fuzz.ts'
import type { KafkaAction } from './actions.ts'
import type { BrokerDescription, KafkaDescription, KafkaSettings } from './description.ts'

export type FuzzCase = FuzzCaseOf<KafkaDescription, KafkaAction>
export type TimedAction = FuzzCase['actions'][number]

const SITES = ['A', 'B', 'C']

export function generateFuzzCase(seed: number, seconds = 25): FuzzCase {
  // Stream names are part of the seed: other names would generate other cases.
  const random = streamOf(createRandom(seed), 'storm')
  const until = seconds * 1_000_000
  const sites = SITES.slice(0, randomBetween(random, 2, 3))
  const brokers = Array.from({ length: randomBetween(random, 2, 5) }, (_, i): BrokerDescription => ({
    name: `b${i + 1}`,
    site: sites[i % sites.length],
  }))
  const replicationFactor = randomBetween(random, 1, brokers.length)
  const loss = pick(random, [0, 0, 0, 0.01, 0.05])
  const description: KafkaDescription = {
    sites: sites.map(name => ({ name })),
    brokers,
    links: sites.flatMap((a, i) =>
      sites.slice(i).map(b => ({
        between: [a, b] as const,
        latency: a === b ? 250 : pick(random, [500, 2_500, 20_000]),
        jitter: pick(random, [0, 300, 10_000]),
        loss,
      })),
    ),
    controllers: Array.from({ length: pick(random, [1, 3, 3, 5]) }, (_, i) => ({
      name: `k${i + 1}`,
      site: sites[i % sites.length],
    })),
    topics: [
      {
        name: 't',
        replicationFactor,
        partitions: randomBetween(random, 1, 2),
        minInsyncReplicas: randomBetween(random, 1, replicationFactor),
        uncleanLeaderElection: happens(random, 0.1),
      },
    ],
    producers: [
      { name: 'p1', site: pick(random, sites), topic: 't', every: 500_000, from: 1_500_000, size: 10_000 },
      {
        name: 'p2',
        site: pick(random, sites),
        topic: 't',
        every: 1_100_000,
        from: 1_800_000,
        size: 200_000,
        acks: pick(random, [0, 1, 'all']),
        ...(happens(random, 0.5) ? { retries: 0 } : {}),
      },
    ],
    consumers: [{ name: 'c', site: pick(random, sites), topic: 't' }],
    settings: randomSettings(random),
  }
  const machines = [...description.controllers, ...brokers].map(m => m.name)
  const actions = randomFaults(random, machines, sites, until)
  actions.push(...randomPowerCut(streamOf(createRandom(seed), 'storm/power'), brokers, until))
  const mirrorCluster = randomMirror(streamOf(createRandom(seed), 'storm/mirror'), sites, until)
  if (mirrorCluster === null) return { description, until, actions: sortByTime(actions) }
  return {
    until,
    actions: sortByTime([...actions, ...mirrorCluster.actions]),
    description: {
      ...description,
      controllers: [...description.controllers, ...mirrorCluster.controllers],
      brokers: [...brokers, ...mirrorCluster.brokers],
      topics: [...description.topics, mirrorCluster.topic],
      consumers: [...description.consumers, mirrorCluster.consumer],
      mirrors: [mirrorCluster.mirror],
    },
  }
}

const sortByTime = (actions: readonly TimedAction[]) => actions.toSorted((a, b) => a.at - b.at)

function randomPowerCut(random: Stream, brokers: readonly BrokerDescription[], until: number): TimedAction[] {
  if (!happens(random, 0.2)) return []
  const [machine, at] = [pick(random, brokers).name, randomBetween(random, 2_000_000, until)]
  return [
    { at, action: { type: 'cut-power', machine } },
    { at: at + randomBetween(random, 10_000, 8_000_000), action: { type: 'restart', machine } },
  ]
}

/** In one case out of three, adds a second cluster, a mirror that feeds it, and more faults. */
function randomMirror(random: Stream, sites: readonly string[], until: number) {
  if (!happens(random, 1 / 3)) return null
  const inOtherCluster = { cluster: 'other' } as const
  const controllers = Array.from({ length: pick(random, [1, 3]) }, (_, i) => ({
    ...inOtherCluster,
    name: `l${i + 1}`,
    site: pick(random, sites),
  }))
  const brokers = Array.from({ length: randomBetween(random, 1, 3) }, (_, i) => ({
    ...inOtherCluster,
    name: `d${i + 1}`,
    site: pick(random, sites),
  }))
  const replicationFactor = randomBetween(random, 1, brokers.length)
  const actions = randomFaults(
    random,
    [...controllers, ...brokers].map(m => m.name),
    sites,
    until,
  )
  // Saturates a link and then destroys a site, so that the mirror can be behind when its source is lost.
  if (happens(random, 0.6)) {
    const [from, to] = [pick(random, sites), pick(random, sites)]
    const at = randomBetween(random, 2_000_000, until)
    actions.push(
      { at, action: { type: 'throttle', from, to, bandwidth: 30_000 } },
      { at: at + 6_000_000, action: { type: 'burn-site', site: from } },
    )
  }
  return {
    controllers,
    brokers,
    actions,
    topic: {
      ...inOtherCluster,
      name: 'other.t',
      replicationFactor,
      minInsyncReplicas: randomBetween(random, 1, replicationFactor),
    },
    consumer: { name: 'oc', site: pick(random, sites), topic: 'other.t' },
    mirror: { name: 'mm', site: pick(random, sites), topic: 't', into: 'other.t' },
  }
}

/** Uses shorter timeouts than Kafka's, so that each can expire several times in one case. */
function randomSettings(random: Stream): Partial<KafkaSettings> {
  return {
    version: pick(random, ['3.9', '4.0', '4.1', '4.3']),
    replicaLagTimeMax: pick(random, [1_500_000, 4_000_000]),
    sessionTimeout: pick(random, [1_500_000, 4_000_000]),
    heartbeatInterval: 500_000,
    controllerTimeout: 1_500_000,
    uncleanElectionInterval: 3_000_000,
    leaderImbalanceInterval: 5_000_000,
    requestTimeout: pick(random, [2_000_000, 8_000_000]),
    deliveryTimeout: pick(random, [8_000_000, 60_000_000]),
  }
}

function randomFaults(
  random: Stream,
  machines: readonly string[],
  sites: readonly string[],
  until: number,
): TimedAction[] {
  const actions: TimedAction[] = []
  const addFault = (fault: KafkaAction, repair: KafkaAction | null) => {
    const at = randomBetween(random, 2_000_000, until)
    actions.push({ at, action: fault })
    if (repair !== null && happens(random, 0.85))
      actions.push({ at: at + randomBetween(random, 10_000, 8_000_000), action: repair })
  }
  for (let n = randomBetween(random, 3, 14); n > 0; n--) {
    const machine = pick(random, machines)
    const site = pick(random, sites)
    const [from, to] = [machine, pick(random, machines)]
    const [a, b] = [site, pick(random, sites)]
    const oneWay = happens(random, 0.4)
    switch (randomBetween(random, 0, 9)) {
      case 0:
      case 1:
        addFault({ type: 'crash', machine }, { type: 'restart', machine })
        break
      case 2:
      case 3:
        addFault({ type: 'pause', machine }, { type: 'resume', machine })
        break
      case 4:
        addFault({ type: 'cut', from, to, oneWay }, { type: 'heal', from, to, oneWay })
        break
      case 5:
        addFault({ type: 'cut', from: a, to: b, oneWay }, { type: 'heal', from: a, to: b, oneWay })
        break
      case 6:
        addFault(
          { type: 'throttle', from: a, to: b, bandwidth: pick(random, [30_000, 100_000, 300_000]) },
          { type: 'throttle', from: a, to: b },
        )
        break
      case 7:
        addFault({ type: 'lose-site', site }, { type: 'restore-site', site })
        break
      case 8:
        addFault(
          { type: 'delay', from: a, to: b, latency: pick(random, [1_000, 200_000, 2_000_000]) },
          { type: 'delay', from: a, to: b, latency: 2_500 },
        )
        break
      default:
        addRareFault(random, addFault, site)
    }
  }
  return actions
}

function addRareFault(random: Stream, addFault: (fault: KafkaAction, repair: null) => void, site: string): void {
  switch (randomBetween(random, 0, 3)) {
    case 0:
      return addFault({ type: 'burn-site', site }, null)
    case 1:
      return addFault({ type: 'elect-unclean', topic: 't' }, null)
    case 2:
      return addFault({ type: 'configure', topic: 't', minInsyncReplicas: randomBetween(random, 1, 3) }, null)
    default:
      return addFault({ type: 'configure', topic: 't', uncleanLeaderElection: happens(random, 0.5) }, null)
  }
}

/** Includes both bounds. */
const randomBetween = (random: Stream, from: number, to: number) => from + randomInt(random, to - from + 1)
const pick = <T>(random: Stream, list: readonly T[]): T => list[randomInt(random, list.length)]
