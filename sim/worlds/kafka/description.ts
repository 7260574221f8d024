/**
 * Types, defaults and validation of a scenario's Kafka clusters. Defaults come from Kafka's KRaftConfigs,
 * ReplicationConfigs, ServerLogConfigs and ProducerConfig.
 */
import * as v from 'valibot'
import {
  fields,
  firstIssue,
  list,
  micros,
  fraction,
  text,
  integer,
  optionalBoolean,
  optionalFields,
  type DataOf,
} from '../../kernel/schema.ts'
import { linkFields, validateTopology, firstDuplicate, nameSchema, NAME_LIMIT } from '../../topology/description.ts'

export type KafkaDescription = DataOf<typeof descriptionSchema>
export type BrokerDescription = KafkaDescription['brokers'][number]
export type TopicDescription = KafkaDescription['topics'][number]
export type ProducerDescription = KafkaDescription['producers'][number]
export type KafkaSettings = Required<NonNullable<KafkaDescription['settings']>>

const DEFAULT_VERSION = '4.3'

/** Kafka's defaults with the description's overrides. ELR is enabled in new clusters since 4.1. */
export function settingsOf(description: KafkaDescription): KafkaSettings {
  const version = description.settings?.version ?? DEFAULT_VERSION
  return {
    version,
    eligibleLeaderReplicas: version !== '3.9' && version !== '4.0',
    replicaLagTimeMax: 30_000_000,
    sessionTimeout: 9_000_000,
    heartbeatInterval: 2_000_000,
    controllerTimeout: 2_000_000,
    defaultReplicationFactor: 1,
    minInsyncReplicas: 1,
    uncleanLeaderElection: false,
    uncleanElectionInterval: 300_000_000,
    leaderImbalanceInterval: 300_000_000,
    requestTimeout: 30_000_000,
    deliveryTimeout: 120_000_000,
    ...description.settings,
  }
}

/** Bytes per second. */
export const DEFAULT_BANDWIDTH = 100_000_000
export const DEFAULT_MESSAGE_BYTES = 1_000

export const LIMITS = {
  sites: 10,
  links: 55,
  controllers: 9,
  brokers: 12,
  topics: 8,
  partitions: 12,
  clients: 12,
  /** Messages per run. Producers stop at this limit. */
  messages: 20_000,
  bytes: 1_000_000_000,
} as const

const optionalDuration = v.optional(micros(1))
const optionalCount = (max: number) => v.optional(integer(1, max))

const settingsSchema = optionalFields({
  /** Kafka version, always in KRaft mode. Affects the ELR default, pre-vote and periodic elections. */
  version: v.optional(
    v.picklist(['3.9', '4.0', '4.1', '4.2', '4.3', '4.4'], 'n’est pas une version de Kafka connue ici (3.9 à 4.4)'),
  ),
  /** eligible.leader.replicas.version=1; the version's default when left out. */
  eligibleLeaderReplicas: optionalBoolean,
  /** replica.lag.time.max.ms, µs. */
  replicaLagTimeMax: optionalDuration,
  /** broker.session.timeout.ms and broker.heartbeat.interval.ms, µs. */
  sessionTimeout: optionalDuration,
  heartbeatInterval: v.optional(micros(1_000, 'est plus court qu’une milliseconde')),
  /** controller.quorum.fetch.timeout.ms, µs: the election timeout of the controllers. */
  controllerTimeout: v.optional(micros(10_000, 'est plus court que dix millisecondes')),
  /** request.timeout.ms and delivery.timeout.ms of producers, µs. */
  requestTimeout: optionalDuration,
  deliveryTimeout: optionalDuration,
  /** Topic defaults: default.replication.factor, min.insync.replicas, unclean.leader.election.enable. */
  defaultReplicationFactor: optionalCount(LIMITS.brokers),
  minInsyncReplicas: optionalCount(LIMITS.brokers),
  uncleanLeaderElection: optionalBoolean,
  /** unclean.leader.election.interval.ms, µs: how often the controller looks for partitions without a leader. */
  uncleanElectionInterval: optionalDuration,
  /** leader.imbalance.check.interval.seconds, µs: how often preferred leaders are restored. */
  leaderImbalanceInterval: optionalDuration,
})

const clientFields = { name: nameSchema, site: nameSchema, topic: nameSchema }
const processFields = {
  name: nameSchema,
  site: nameSchema,
  /** Cluster name, needed only when there are several clusters. */
  cluster: v.optional(nameSchema),
}

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, LIMITS.sites),
  links: list(
    fields({
      ...linkFields,
      loss: v.optional(fraction()),
      /** Bandwidth for record data, in bytes per second. */
      bandwidth: optionalCount(LIMITS.bytes),
    }),
    0,
    LIMITS.links,
  ),
  controllers: list(fields(processFields), 1, LIMITS.controllers),
  brokers: list(
    fields({
      ...processFields,
      /** broker.rack. Defaults to the site name. An empty string means that it is not configured. */
      rack: v.optional(text(NAME_LIMIT, 0)),
    }),
    1,
    LIMITS.brokers,
  ),
  topics: list(
    fields({
      name: nameSchema,
      cluster: v.optional(nameSchema),
      partitions: optionalCount(LIMITS.partitions),
      replicationFactor: optionalCount(LIMITS.brokers),
      /** --replica-assignment, used for every partition, preferred leader first. Defaults to rack-aware placement. */
      replicas: v.optional(list(nameSchema, 1, LIMITS.brokers)),
      minInsyncReplicas: optionalCount(LIMITS.brokers),
      uncleanLeaderElection: optionalBoolean,
    }),
    1,
    LIMITS.topics,
  ),
  producers: list(
    fields({
      ...clientFields,
      /** 0: no response. 1: the leader has the message. all: every in-sync replica has it. */
      acks: v.optional(v.picklist([0, 1, 'all'], 'doit être 0, 1 ou « all »')),
      /** Interval between messages, µs. If omitted, messages are only sent by the `produce` action. */
      every: v.optional(micros(100_000, 'est plus court qu’un dixième de seconde')),
      /** Time of the first message, µs. */
      from: v.optional(micros()),
      /** Message size in bytes. Above 16 kB, a message stands for the batches of several producers. */
      size: optionalCount(LIMITS.bytes),
      /** retries=0: an error goes straight to the application. Kafka's default: until delivery.timeout.ms. */
      retries: v.optional(v.literal(0, 'ne peut être que 0')),
    }),
    0,
    LIMITS.clients,
  ),
  consumers: list(fields(clientFields), 0, LIMITS.clients),
  /** MirrorMaker 2: reads a topic of one cluster, writes what it read to a topic of another. */
  mirrors: v.optional(list(fields({ ...clientFields, into: nameSchema }), 0, LIMITS.clients)),
  settings: settingsSchema,
})

/** Returns the first validation error as a French sentence, or null. */
export function validateDescription(candidate: unknown): string | null {
  const error = firstIssue(descriptionSchema, candidate, 'la description du cluster')
  if (error !== null) return error
  const description = candidate as KafkaDescription
  return validateNames(description) ?? validateClusters(description) ?? validateTopics(description)
}

function validateNames({
  sites,
  links,
  controllers,
  brokers,
  topics,
  producers,
  consumers,
  mirrors = [],
}: KafkaDescription): string | null {
  const endpoints = [...controllers, ...brokers, ...producers, ...consumers, ...mirrors]
  const topicNames = topics.map(t => t.name)
  const error = validateTopology(sites, endpoints, links, topicNames)
  if (error) return error
  const invalidClient = [...producers, ...consumers, ...mirrors].find(c => !topics.some(t => t.name === c.topic))
  if (invalidClient) return `« ${invalidClient.name} » s’adresse à un topic inconnu, « ${invalidClient.topic} »`
  const invalidMirror = mirrors.find(m => m.into === m.topic || !topics.some(t => t.name === m.into))
  return invalidMirror ? `« ${invalidMirror.name} » recopie vers un topic inconnu, « ${invalidMirror.into} »` : null
}

function validateClusters({ controllers, brokers, topics }: KafkaDescription): string | null {
  const orphan = [...brokers, ...topics].find(t => !controllers.some(c => c.cluster === t.cluster))
  if (orphan) return `« ${orphan.name} » est d’un cluster sans contrôleur`
  return controllers.some(c => !brokers.some(b => b.cluster === c.cluster)) ? 'un cluster n’a aucun broker' : null
}

function validateTopics(description: KafkaDescription): string | null {
  const settings = settingsOf(description)
  let partitionCount = 0
  for (const topic of description.topics) {
    partitionCount += topic.partitions ?? 1
    const brokers = description.brokers.filter(b => b.cluster === topic.cluster).map(b => b.name)
    const factor = topic.replicas?.length ?? topic.replicationFactor ?? settings.defaultReplicationFactor
    if (factor > brokers.length)
      return `le topic « ${topic.name} » veut ${factor} répliques pour ${brokers.length} brokers`
    const invalidReplica = topic.replicas?.find(b => !brokers.includes(b)) ?? firstDuplicate(topic.replicas ?? [])
    if (invalidReplica !== undefined)
      return `le topic « ${topic.name} » ne peut pas placer de réplique sur « ${invalidReplica} »`
  }
  return partitionCount > LIMITS.partitions ? `le cluster compte plus de ${LIMITS.partitions} partitions` : null
}
