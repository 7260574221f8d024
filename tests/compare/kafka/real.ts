/** Plays a plan on real Kafka. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaAction } from '../../../sim/worlds/kafka/actions.ts'
import {
  DEFAULT_MESSAGE_BYTES,
  type KafkaDescription,
  type TopicDescription,
} from '../../../sim/worlds/kafka/description.ts'
import { waitFor } from '../wait.ts'
import { InvalidRunError } from '../command.ts'
import { clientHostOf, Cluster } from './cluster.ts'
import type { Distribution } from './distribution.ts'
import { watchLoad, type Delay } from './load.ts'
import { readMetadata, type Metadata } from './metadata-log.ts'
import { stepsOf, type Plan } from './plan.ts'
import { formatState, type RealRun, type TopicHistory } from './recordings.ts'

/** Half of replica.lag.time.max.ms. */
const ISR_CHECK_MS = 15_000
const MAX_STALL_MS = 1_000
/** The most that a restart, or a command that holds up the next step, may take. */
const MAX_LATE_MS = 6_000
const KAFKA_STEPS: readonly KafkaAction['type'][] = ['configure', 'elect-unclean', 'restart', 'restore-site']

/** Starting is what costs CPU, so clusters start one at a time, and none plays until all have started. */
let lastStart: Promise<unknown> = Promise.resolve()

export async function playReal(plan: Plan, kafka: Distribution): Promise<RealRun> {
  const { description } = plan
  const cluster = await Cluster.open(description, kafka)
  try {
    const started = lastStart.then(() => setUp(cluster, plan, kafka))
    lastStart = started.catch(() => {})
    await started
    await lastStart
    // As in the simulator, time 0 falls on an ISR check of the first broker.
    const firstCheck = Number(/^(\d+) .*isr-expiration/m.exec(cluster.logOf(description.brokers[0].name))![1])
    const origin = firstCheck + ISR_CHECK_MS * Math.ceil((Date.now() - firstCheck) / ISR_CHECK_MS)
    const { stallMs, topicOfRecord } = await playSteps(cluster, plan, origin)
    const stopped = description.brokers.map(({ name }) => name).filter(name => !cluster.isRunning(name))
    for (const host of Object.values(cluster.hosts)) host.powerOff()

    const secondsOf = (at: number) => Math.max(0, Math.round((at - origin) / 100) / 10)
    const metadata = await readMetadata(cluster, kafka, description.controllers)
    requireStart(plan, metadata, origin)
    const historyOf = (topic: string): TopicHistory => {
      const states = metadata.states.filter(state => state.topic === topic)
      const { replicas } = states[0]
      const readers = description.consumers.filter(consumer => consumer.topic === topic).map(({ name }) => name)
      const ends = cluster.events.filter(({ type, value }) => type === 'ended' && topicOfRecord[value] === topic)
      const survivors = replicas.filter(name => !cluster.destroyed.has(name))
      return {
        replicas,
        states: states.map(({ at, leader, isr, elr }) => [secondsOf(at), formatState(leader, isr, elr)]),
        results: ends.map(({ value, detail, at }) => [value, detail, secondsOf(at)]),
        logs: Object.fromEntries(survivors.map(name => [name, cluster.recordsOn(name, topic)])),
        read: cluster.events.filter(e => e.type === 'read' && readers.includes(e.detail)).map(({ value }) => value),
      }
    }
    return {
      elections: metadata.elections.map(({ at, controller }) => [secondsOf(at), controller]),
      stallMs,
      stopped,
      topics: Object.fromEntries(description.topics.map(({ name }) => [name, historyOf(name)])),
    }
  } finally {
    cluster.close()
  }
}

/** Only load can change the active controller, a leader or an ISR before the first action. */
function requireStart({ description, start, actions }: Plan, { elections, states }: Metadata, origin: number): void {
  const isBefore = ({ at }: { at: number }) => at < origin + (actions[0]?.[0] ?? 0) * 1_000
  const clusterOf = (name: string) => description.controllers.find(controller => controller.name === name)!.cluster
  for (const name of start?.controllers ?? [])
    if (elections.findLast(e => isBefore(e) && clusterOf(e.controller) === clusterOf(name))?.controller !== name)
      throw new InvalidRunError(`${name} was no longer the active controller at the first action.`)
  for (const { name } of description.topics) {
    const { leader, isr, replicas } = states.findLast(state => isBefore(state) && state.topic === name)!
    if (leader !== replicas[0] || isr.length < replicas.length)
      throw new InvalidRunError(`${name} had lost its leader or a replica before the first action.`)
  }
}

const topicSettings = ({ minInsyncReplicas, uncleanLeaderElection }: Partial<TopicDescription>) => ({
  'min.insync.replicas': minInsyncReplicas,
  'unclean.leader.election.enable': uncleanLeaderElection,
})

const sleepUntil = (at: number) => sleep(Math.max(0, at - Date.now()))

const adminSiteOf = ({ producers, sites }: KafkaDescription) => producers[0]?.site ?? sites[0].name

async function setUp(cluster: Cluster, { description, start }: Plan, kafka: Distribution): Promise<void> {
  // Only MirrorMaker uses the offsets topic, whose default of three replicas a small cluster cannot meet.
  const offsets = 'offsets.topic.replication.factor=1\noffsets.topic.num.partitions=1'
  await cluster.start(({ site, rack = site }) => `${offsets}\n${rack && `broker.rack=${rack}`}`, start?.controllers)
  for (const topic of description.topics) {
    const placement = { ':replicas': topic.replicas?.map(cluster.idOf), ':factor': topic.replicationFactor }
    await cluster.ask(adminSiteOf(description), 'create', topic.name, { ...placement, ...topicSettings(topic) })
  }
  for (const { name, site, topic, acks, retries } of description.producers)
    await cluster.ask(site, 'producer', topic, { ':name': name, acks, retries })
  for (const { name, site, topic } of description.consumers)
    await cluster.ask(site, 'consumer', topic, { ':name': name })
  for (const { site, topic, into } of description.mirrors ?? []) {
    const [source, target] = [topic, into].map(name => description.topics.find(t => t.name === name)!.cluster)
    const host = cluster.hosts[clientHostOf(site)]
    const factors = [
      '',
      'checkpoints.topic.',
      'heartbeats.topic.',
      'offset-syncs.topic.',
      'offset.storage.',
      'status.storage.',
      'config.storage.',
    ]
    const config = [
      `clusters=${source},${target}\n${source}->${target}.enabled=true\n${source}->${target}.topics=${topic}`,
      ...[source, target].map(name => `${name}.bootstrap.servers=${cluster.bootstrapOf(name)}`),
      'plugin.discovery=service_load',
      ...factors.map(prefix => `${prefix}replication.factor=2`),
    ]
    host.write('/mirror.properties', config.join('\n'))
    const mirror = ['org.apache.kafka.connect.mirror.MirrorMaker', '/mirror.properties', '--clusters', target!]
    host.start([...kafka.java, ...mirror], '/mirror.log')
    await waitFor('MirrorMaker to start', () => host.read('/mirror.log').includes(`[${topic}-0`))
  }
}

async function playSteps(cluster: Cluster, plan: Plan, origin: number) {
  const { description } = plan
  const topicOfRecord: string[] = []
  const apply = (action: KafkaAction) => {
    if (action.type === 'configure')
      return cluster.ask(adminSiteOf(description), 'configure', action.topic, topicSettings(action))
    if (action.type === 'elect-unclean') return cluster.ask(adminSiteOf(description), 'elect', action.topic, {})
    if (action.type !== 'produce') return cluster.applyFault(action)
    const {
      name,
      site,
      topic,
      size = DEFAULT_MESSAGE_BYTES,
    } = description.producers.find(p => p.name === action.client)!
    return cluster.ask(site, 'send', topic, { ':name': name, ':id': topicOfRecord.push(topic) - 1, ':size': size })
  }
  const delays: Delay[] = []
  await sleepUntil(origin)
  const stopWatching = watchLoad(Object.values(cluster.hosts), delays)
  try {
    for (const [at, action] of [...stepsOf(plan), [plan.endAt] as const]) {
      const due = origin + at * 1_000
      if (Date.now() > due + MAX_LATE_MS) throw new InvalidRunError(`The step at ${at} s was held up.`)
      const startAt = Math.max(due, Date.now())
      await sleepUntil(startAt)
      const done = action && apply(action)
      // How long Kafka takes to start or to answer is not the machine's doing.
      if (action && !KAFKA_STEPS.includes(action.type)) await done
      delays.push({ at: due, ms: Date.now() - startAt, cause: 'a step was late by' })
      await done
    }
  } finally {
    stopWatching()
  }
  const worst = delays.reduce((a, b) => (b.ms > a.ms ? b : a))
  const stallMs = Math.round(worst.ms)
  const when = Math.round((worst.at - origin) / 1_000)
  if (stallMs > MAX_STALL_MS)
    throw new InvalidRunError(`The machine is too busy: at ${when} s, ${worst.cause} ${stallMs} ms.`)
  for (const [name, startedAt] of cluster.startedAt) {
    const logTimes = cluster.logOf(name).match(/^\d+/gm)!.map(Number)
    if (startedAt > origin && !logTimes.some(at => at > startedAt && at < startedAt + MAX_LATE_MS))
      throw new InvalidRunError(`The machine is too busy: ${name} was slow to restart.`)
  }
  return { stallMs, topicOfRecord }
}
