/**
 * Builds the initial state of the Kafka simulation from a cluster description. In each cluster's metadata (`Image`),
 * brokers are already registered, topics exist, and each partition is led by its preferred replica. Controllers,
 * brokers and clients share one numbering, in that order.
 */
import { createNetwork } from '../../kernel/network.ts'
import { createProcess } from '../../kernel/process.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { streamOf } from '../../kernel/random.ts'
import type { Kernel } from '../../kernel/world.ts'
import { findLink, linkSettingsBetween } from '../../topology/description.ts'
import {
  DEFAULT_BANDWIDTH,
  DEFAULT_MESSAGE_BYTES,
  settingsOf,
  type KafkaDescription,
  type TopicDescription,
  type ProducerDescription,
} from './description.ts'
import { NO_LEADER, type Image, type Partition } from './image.ts'
import { placeReplicas } from './placement.ts'
import { createMetadataNode } from './quorum.ts'
import { ACKS_ALL, ErrorCode, type Broker, type Client, type KafkaState, type Replica } from './state.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

export function build(description: KafkaDescription, kernel: Kernel): KafkaState {
  const settings = settingsOf(description)
  const { controllers, brokers, topics } = description
  const sites = description.sites.map(s => s.name)
  const clusterNames = [...new Set(controllers.map(c => c.cluster))]
  const clusterOf = (item: { readonly cluster?: string }) => clusterNames.indexOf(item.cluster)
  const clientConfigs = clientConfigsOf(description)
  const endpoints = [...controllers, ...brokers, ...clientConfigs].map(e => ({
    name: e.name,
    site: sites.indexOf(e.site),
  }))
  const linkAt = (a: number, b: number) => findLink(description.links, sites[a], sites[b])
  const bandwidth = sites.flatMap((_, a) => sites.map((_, b) => linkAt(a, b)?.bandwidth ?? DEFAULT_BANDWIDTH))
  const partitions = topics.flatMap((t, topic) =>
    assignReplicas(description, kernel, t).map((replicas, indexInTopic) => ({ topic, replicas, indexInTopic })),
  )
  const images = clusterNames.map((_, cluster): Image => ({
    brokers: [...controllers, ...brokers].map((b, i) =>
      i >= controllers.length && clusterOf(b) === cluster ? { incarnation: 1, isFenced: false } : undefined,
    ),
    partitions: partitions.map(({ topic, replicas }) =>
      clusterOf(topics[topic]) === cluster ? initialPartition(topic, replicas) : undefined,
    ),
    topics: topics.map(t => ({
      minInsyncReplicas: t.minInsyncReplicas ?? settings.minInsyncReplicas,
      allowsUncleanElection: t.uncleanLeaderElection ?? settings.uncleanLeaderElection,
    })),
  }))
  const createMachine = (m: (typeof brokers)[number], index: number) => {
    kernel.processes.push(createProcess())
    schedule(kernel, 0, ScheduledKind.Start, NOBODY, index)
    const cluster = clusterOf(m)
    return {
      index,
      name: m.name,
      cluster,
      isDestroyed: false,
      hasPower: true,
      stoppedAt: -1,
      metadata: createMetadataNode(kernel, m.name, images[cluster]),
    }
  }
  const partitionName = ({ topic, indexInTopic }: (typeof partitions)[number]) =>
    (topics[topic].partitions ?? 1) > 1 ? `${topics[topic].name}-${indexInTopic}` : topics[topic].name
  const firstClientEndpoint = controllers.length + brokers.length
  const state: KafkaState = {
    settings,
    bandwidth: [...bandwidth],
    initialBandwidth: bandwidth,
    network: createNetwork(kernel.random, sites, endpoints, (a, b) =>
      linkSettingsBetween(description.links, sites[a], sites[b]),
    ),
    clusters: clusterNames.map((name, c) => ({
      name: name ?? '',
      initialSnapshot: createInitialSnapshot(description, images[c], c, clusterOf),
      tracedIndex: 0,
    })),
    controllers: controllers.map((c, i) => ({ ...createMachine(c, i), active: null })),
    brokers: brokers.map((b, i): Broker => ({
      ...createMachine(b, controllers.length + i),
      rack: b.rack ?? b.site,
      isrCheckedAt: 0,
      replicas: partitions.flatMap(({ replicas }, partition) =>
        replicas.includes(controllers.length + i) ? [emptyReplica(partition)] : [],
      ),
    })),
    clients: clientConfigs.map((c, index) => createClient(c, index, firstClientEndpoint + index, topics, partitions)),
    isSiteLost: sites.map(() => false),
    messages: [],
    topics: topics.map(t => ({ name: t.name, cluster: clusterOf(t) })),
    partitions: partitions.map(p => ({ cluster: clusterOf(topics[p.topic]), topic: p.topic, name: partitionName(p) })),
    lostMessageCounts: partitions.map(() => 0),
    lossyElectionCounts: partitions.map(() => 0),
    forcedElectionEpochs: partitions.map(() => -1),
  }
  for (const { index, kind, produceInterval } of state.clients) {
    if (kind === 'producer' && produceInterval > 0)
      schedule(kernel, clientConfigs[index].from ?? 0, ScheduledKind.PeriodicProduce, NOBODY, index)
    for (const { partition, correlationId } of state.clients[index].positions)
      schedule(kernel, 0, ScheduledKind.Refetch, NOBODY, { client: index, partition, correlationId })
  }
  return state
}

const initialPartition = (topic: number, replicas: readonly number[]): Partition => ({
  topic,
  replicas,
  isr: replicas,
  elr: [],
  lastKnownLeader: NO_LEADER,
  leader: replicas[0],
  leaderEpoch: 0,
  partitionEpoch: 0,
})
const emptyReplica = (partition: number): Replica => ({
  partition,
  records: [],
  highWatermark: 0,
  leaderEpoch: -1,
  hasLostRecords: false,
  destroyedMessageIds: [],
  leaderState: null,
  fetcherState: null,
})

/** Returns the process indexes of the brokers that host each partition of a topic. */
function assignReplicas(
  description: KafkaDescription,
  kernel: Kernel,
  topic: TopicDescription,
): readonly (readonly number[])[] {
  const { controllers, brokers } = description
  const indexOf = (name: string) => controllers.length + brokers.findIndex(b => b.name === name)
  const partitions = topic.partitions ?? 1
  if (topic.replicas) return Array.from({ length: partitions }, () => topic.replicas?.map(indexOf) ?? [])
  const clusterBrokers = brokers
    .filter(b => b.cluster === topic.cluster)
    .map(b => ({ index: indexOf(b.name), rack: b.rack ?? b.site }))
  return placeReplicas(
    clusterBrokers,
    topic.replicationFactor ?? settingsOf(description).defaultReplicationFactor,
    partitions,
    streamOf(kernel.random, `${topic.name}/placement`),
  )
}

/** Initial snapshot of the metadata log. Controllers are Raft voters and brokers are learners. */
function createInitialSnapshot(
  { controllers, brokers }: KafkaDescription,
  image: Image,
  cluster: number,
  clusterOf: (item: { readonly cluster?: string }) => number,
) {
  const raftIds = (items: readonly { readonly cluster?: string }[], firstIndex: number) =>
    items.flatMap((t, i) => (clusterOf(t) === cluster ? [firstIndex + i + 1] : []))
  return {
    index: 0,
    term: 0,
    data: image,
    confState: {
      voters: raftIds(controllers, 0),
      learners: raftIds(brokers, controllers.length),
      votersOutgoing: [],
      learnersNext: [],
      autoLeave: false,
    },
  }
}

/** A consumer has a `source` topic, a producer a `target`, and a mirror both. */
interface ClientConfig extends Omit<ProducerDescription, 'topic'> {
  readonly kind: Client['kind']
  readonly source?: string
  readonly target?: string
}

function clientConfigsOf({ producers, consumers, mirrors = [] }: KafkaDescription): readonly ClientConfig[] {
  return [
    ...producers.map((producer): ClientConfig => ({ ...producer, kind: 'producer', target: producer.topic })),
    ...consumers.map((consumer): ClientConfig => ({ ...consumer, kind: 'consumer', source: consumer.topic })),
    ...mirrors.map((mirror): ClientConfig => ({
      ...mirror,
      kind: 'mirror',
      source: mirror.topic,
      target: mirror.into,
    })),
  ]
}

function createClient(
  { kind, name, source, target, acks = 'all', every = 0, size = DEFAULT_MESSAGE_BYTES, retries }: ClientConfig,
  index: number,
  endpoint: number,
  topics: KafkaDescription['topics'],
  partitions: readonly { readonly topic: number }[],
): Client {
  const partitionsOf = (topicName: string | undefined) =>
    partitions.flatMap(({ topic }, p) => (topics[topic].name === topicName ? [p] : []))
  return {
    index,
    endpoint,
    name,
    kind,
    acks: acks === 'all' ? ACKS_ALL : acks,
    produceInterval: every,
    messageBytes: size,
    canRetry: retries !== 0,
    producedCount: 0,
    connections: partitions.map(() => null),
    queuedMessageIds: [],
    inFlightMessageIds: [],
    wokeAt: 0,
    flushRetryCount: 0,
    isFlushScheduled: false,
    targetPartitions: partitionsOf(target),
    positions: partitionsOf(source).map(partition => ({
      partition,
      offset: 0,
      lastEpoch: -1,
      correlationId: 0,
      readMessageIds: [],
      answeredAt: 0,
      error: ErrorCode.None,
    })),
  }
}
