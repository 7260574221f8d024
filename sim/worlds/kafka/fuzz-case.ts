/**
 * Generates a fuzz case from a seed: a Kafka cluster with crashes, pauses, link cuts, saturated links, site losses,
 * configuration changes and forced elections. Times and latencies are in µs.
 */
import type { FuzzCaseOf } from '../../kernel/fuzz.ts'
import { createRandomChoices, type RandomChoices } from '../../kernel/random-choices.ts'
import type { KafkaAction } from './actions.ts'
import type { BrokerDescription, KafkaDescription, KafkaSettings } from './description.ts'

export type FuzzCase = FuzzCaseOf<KafkaDescription, KafkaAction>
export type TimedAction = FuzzCase['actions'][number]

const SITES = ['A', 'B', 'C']

export function generateFuzzCase(seed: number, until = 25_000_000): FuzzCase {
  // Stream names are part of the seed: other names would generate other cases.
  const random = createRandomChoices(seed, 'storm')
  const sites = SITES.slice(0, random.between(2, 3))
  const brokers = Array.from({ length: random.between(2, 5) }, (_, i): BrokerDescription => ({
    name: `b${i + 1}`,
    site: sites[i % sites.length],
  }))
  const replicationFactor = random.between(1, brokers.length)
  const loss = random.pick([0, 0, 0, 0.01, 0.05])
  const description: KafkaDescription = {
    sites: sites.map(name => ({ name })),
    brokers,
    links: sites.flatMap((a, i) =>
      sites.slice(i).map(b => ({
        between: [a, b] as const,
        latency: a === b ? 250 : random.pick([500, 2_500, 20_000]),
        jitter: random.pick([0, 300, 10_000]),
        loss,
      })),
    ),
    controllers: Array.from({ length: random.pick([1, 3, 3, 5]) }, (_, i) => ({
      name: `k${i + 1}`,
      site: sites[i % sites.length],
    })),
    topics: [
      {
        name: 't',
        replicationFactor,
        partitions: random.between(1, 2),
        minInsyncReplicas: random.between(1, replicationFactor),
        uncleanLeaderElection: random.chance(0.1),
      },
    ],
    producers: [
      { name: 'p1', site: random.pick(sites), topic: 't', every: 500_000, from: 1_500_000, size: 10_000 },
      {
        name: 'p2',
        site: random.pick(sites),
        topic: 't',
        every: 1_100_000,
        from: 1_800_000,
        size: 200_000,
        acks: random.pick([0, 1, 'all']),
        ...(random.chance(0.5) ? { retries: 0 } : {}),
      },
    ],
    consumers: [{ name: 'c', site: random.pick(sites), topic: 't' }],
    settings: randomSettings(random),
  }
  const machines = [...description.controllers, ...brokers].map(m => m.name)
  const actions = randomFaults(random, machines, sites, until)
  actions.push(...randomPowerCut(createRandomChoices(seed, 'storm/power'), brokers, until))
  const mirrorCluster = randomMirror(createRandomChoices(seed, 'storm/mirror'), sites, until)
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

function randomPowerCut(random: RandomChoices, brokers: readonly BrokerDescription[], until: number): TimedAction[] {
  if (!random.chance(0.2)) return []
  const [machine, at] = [random.pick(brokers).name, random.between(2_000_000, until)]
  return [
    { at, action: { type: 'cut-power', machine } },
    { at: at + random.between(10_000, 8_000_000), action: { type: 'restart', machine } },
  ]
}

/** In one case out of three, adds a second cluster, a mirror that feeds it, and more faults. */
function randomMirror(random: RandomChoices, sites: readonly string[], until: number) {
  if (!random.chance(1 / 3)) return null
  const inOtherCluster = { cluster: 'other' } as const
  const controllers = Array.from({ length: random.pick([1, 3]) }, (_, i) => ({
    ...inOtherCluster,
    name: `l${i + 1}`,
    site: random.pick(sites),
  }))
  const brokers = Array.from({ length: random.between(1, 3) }, (_, i) => ({
    ...inOtherCluster,
    name: `d${i + 1}`,
    site: random.pick(sites),
  }))
  const replicationFactor = random.between(1, brokers.length)
  const actions = randomFaults(
    random,
    [...controllers, ...brokers].map(m => m.name),
    sites,
    until,
  )
  // Saturates a link and then destroys a site, so that the mirror can be behind when its source is lost.
  if (random.chance(0.6)) {
    const [from, to] = [random.pick(sites), random.pick(sites)]
    const at = random.between(2_000_000, until)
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
      minInsyncReplicas: random.between(1, replicationFactor),
    },
    consumer: { name: 'oc', site: random.pick(sites), topic: 'other.t' },
    mirror: { name: 'mm', site: random.pick(sites), topic: 't', into: 'other.t' },
  }
}

/** Uses shorter timeouts than Kafka's, so that each can expire several times in one case. */
function randomSettings(random: RandomChoices): Partial<KafkaSettings> {
  return {
    version: random.pick(['3.9', '4.0', '4.1', '4.3']),
    replicaLagTimeMax: random.pick([1_500_000, 4_000_000]),
    sessionTimeout: random.pick([1_500_000, 4_000_000]),
    heartbeatInterval: 500_000,
    controllerTimeout: 1_500_000,
    uncleanElectionInterval: 3_000_000,
    leaderImbalanceInterval: 5_000_000,
    requestTimeout: random.pick([2_000_000, 8_000_000]),
    deliveryTimeout: random.pick([8_000_000, 60_000_000]),
  }
}

function randomFaults(
  random: RandomChoices,
  machines: readonly string[],
  sites: readonly string[],
  until: number,
): TimedAction[] {
  const actions: TimedAction[] = []
  const addFault = (fault: KafkaAction, repair: KafkaAction | null) => {
    const at = random.between(2_000_000, until)
    actions.push({ at, action: fault })
    if (repair !== null && random.chance(0.85))
      actions.push({ at: at + random.between(10_000, 8_000_000), action: repair })
  }
  for (let n = random.between(3, 14); n > 0; n--) {
    const machine = random.pick(machines)
    const site = random.pick(sites)
    const [from, to] = [machine, random.pick(machines)]
    const [a, b] = [site, random.pick(sites)]
    const oneWay = random.chance(0.4)
    switch (random.between(0, 9)) {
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
          { type: 'throttle', from: a, to: b, bandwidth: random.pick([30_000, 100_000, 300_000]) },
          { type: 'throttle', from: a, to: b },
        )
        break
      case 7:
        addFault({ type: 'lose-site', site }, { type: 'restore-site', site })
        break
      case 8:
        addFault(
          { type: 'delay', from: a, to: b, latency: random.pick([1_000, 200_000, 2_000_000]) },
          { type: 'delay', from: a, to: b, latency: 2_500 },
        )
        break
      default:
        addRareFault(random, addFault, site)
    }
  }
  return actions
}

function addRareFault(random: RandomChoices, addFault: (fault: KafkaAction, repair: null) => void, site: string): void {
  switch (random.between(0, 3)) {
    case 0:
      return addFault({ type: 'burn-site', site }, null)
    case 1:
      return addFault({ type: 'elect-unclean', topic: 't' }, null)
    case 2:
      return addFault({ type: 'configure', topic: 't', minInsyncReplicas: random.between(1, 3) }, null)
    default:
      return addFault({ type: 'configure', topic: 't', uncleanLeaderElection: random.chance(0.5) }, null)
  }
}
