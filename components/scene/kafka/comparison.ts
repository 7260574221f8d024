/** Derives alternatives to a Kafka configuration, which the lab page simulates beside the original. */
import type { KafkaDescription, TopicDescription } from '../../../sim/ui/kafka.ts'
import type { ComparisonVariant } from '../renderer.ts'
import { variantOf } from '../variant.ts'

type Variant = ComparisonVariant<KafkaDescription>

export function variantsOf(description: KafkaDescription): readonly Variant[] {
  const { topics, producers, settings } = description
  const allowsUnclean = topics.some(t => t.uncleanLeaderElection ?? settings?.uncleanLeaderElection ?? false)
  const usesAcksAll = producers.some(p => (p.acks ?? 'all') === 'all')
  const acks: 1 | 'all' = usesAcksAll ? 1 : 'all'
  const electionTitle = allowsUnclean ? 'Sans élection unclean' : 'Avec élection unclean'
  const otherElection = variantOf(description, 'unclean', electionTitle, {
    topics: topics.map(t => ({ ...t, uncleanLeaderElection: !allowsUnclean })),
  })
  const otherAcks = variantOf(description, 'acks', `Avec acks=${acks}`, {
    producers: producers.map(p => ({ ...p, acks })),
  })
  return [...minIsrVariants(description), otherElection, ...(producers.length > 0 ? [otherAcks] : [])]
}

/** Changes min.insync.replicas on the first replicated topic, and on the others that have the same value. */
function minIsrVariants(description: KafkaDescription): readonly Variant[] {
  const { topics, settings } = description
  const replicationFactorOf = (t: TopicDescription) =>
    t.replicas?.length ?? t.replicationFactor ?? settings?.defaultReplicationFactor ?? 1
  const minIsr = (t: TopicDescription) => t.minInsyncReplicas ?? settings?.minInsyncReplicas ?? 1
  const replicatedTopic = topics.find(t => replicationFactorOf(t) > 1)
  if (!replicatedTopic) return []
  const before = minIsr(replicatedTopic)
  const after = otherMinimum(before, replicationFactorOf(replicatedTopic))
  const withNewMinimum = (t: TopicDescription) =>
    replicationFactorOf(t) > 1 && minIsr(t) === before ? { ...t, minInsyncReplicas: after } : t
  return [variantOf(description, 'min-isr', `Avec minimum ${after}`, { topics: topics.map(withNewMinimum) })]
}

/** Picks a contrasting minimum. From 2: 3 with four or more replicas, which forces a cross-site copy, otherwise 1. */
function otherMinimum(minIsr: number, replicationFactor: number): number {
  if (minIsr !== 2) return 2
  return replicationFactor > 3 ? 3 : 1
}
