/**
 * The metadata image: broker registrations, partition leaders, ISRs and topic settings. Images are immutable; applying
 * a metadata record returns a new one (Kafka's metadata/…/image, PartitionRegistration).
 */

interface Registration {
  /** Incarnation of the broker process that is registered (Kafka's broker epoch). */
  readonly incarnation: number
  /** The broker missed its heartbeats or has not caught up with the metadata. It cannot lead or join an ISR. */
  readonly isFenced: boolean
}

export interface Partition {
  readonly topic: number
  /** Process indexes of the brokers, preferred leader first. */
  readonly replicas: readonly number[]
  readonly isr: readonly number[]
  /** Eligible leader replicas: they left an ISR that fell below the minimum, and are still safe to elect (KIP-966). */
  readonly elr: readonly number[]
  /** The previous leader while the partition is offline, otherwise `NO_LEADER`. */
  readonly lastKnownLeader: number
  readonly leader: number
  /** Incremented on every leader change. */
  readonly leaderEpoch: number
  /** Incremented on every change. */
  readonly partitionEpoch: number
}

export interface TopicConfig {
  readonly minInsyncReplicas: number
  readonly allowsUncleanElection: boolean
}

export interface Image {
  /** Indexed by process. Undefined for controllers and for brokers of other clusters. */
  readonly brokers: readonly (Registration | undefined)[]
  /** Indexed by partition number. Undefined for partitions of other clusters. */
  readonly partitions: readonly (Partition | undefined)[]
  readonly topics: readonly TopicConfig[]
}

export const NO_LEADER = -1

/** The set of replicas from which a leader was elected. */
export const ElectionSource = { Isr: 0, Elr: 1, LastKnown: 2, Unclean: 3 } as const
export type ElectionSource = (typeof ElectionSource)[keyof typeof ElectionSource]

export type MetadataRecord =
  | { readonly kind: 'register'; readonly broker: number; readonly incarnation: number }
  | { readonly kind: 'fence' | 'unfence'; readonly broker: number }
  | {
      readonly kind: 'partition'
      readonly partitionIndex: number
      readonly updated: Partition
      readonly electedFrom: ElectionSource
    }
  | { readonly kind: 'config'; readonly topic: number; readonly config: TopicConfig }

export function applyRecord(image: Image, record: MetadataRecord): Image {
  switch (record.kind) {
    case 'register':
      return {
        ...image,
        brokers: image.brokers.with(record.broker, { incarnation: record.incarnation, isFenced: true }),
      }
    case 'fence':
    case 'unfence': {
      const incarnation = image.brokers[record.broker]?.incarnation ?? 0
      return {
        ...image,
        brokers: image.brokers.with(record.broker, { incarnation, isFenced: record.kind === 'fence' }),
      }
    }
    case 'partition':
      return { ...image, partitions: image.partitions.with(record.partitionIndex, record.updated) }
    case 'config':
      return { ...image, topics: image.topics.with(record.topic, record.config) }
  }
}

/** Effective min.insync.replicas, capped at the replication factor. */
export function minIsrOf(image: Image, partition: Partition): number {
  return Math.min(image.topics[partition.topic].minInsyncReplicas, partition.replicas.length)
}

export const isUnfenced = (image: Image, broker: number) => image.brokers[broker]?.isFenced === false
