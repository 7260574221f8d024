/**
 * Decides which shard copies to relocate, like Elasticsearch's Java class BalancedShardsAllocator. Copies that violate
 * zone awareness move first. Then, if the cluster is green, copies move from heavily to lightly loaded nodes.
 *
 * Simplification: only one copy of a shard moves at a time.
 */
import { candidateNodesFor, canRemain } from './deciders.ts'
import {
  CopyStatus,
  isRelocationTarget,
  relocationTargetOf,
  type ClusterState,
  type Copy,
  type ElasticState,
  type Shard,
} from './state.ts'
import { RelocationReason } from './enums.ts'

/** cluster.routing.allocation.balance.{shard,index,threshold}, in hundredths to keep weights exact. */
const BALANCE_FACTORS = { shard: 45, index: 55, threshold: 100 }
/** cluster.routing.allocation.cluster_concurrent_rebalance. It does not limit moves required by awareness. */
const MAX_CONCURRENT_REBALANCES = 2

interface Relocation {
  readonly shard: Shard
  readonly source: Copy
  readonly to: number
  /** A `RelocationReason`. */
  readonly reason: number
}

export function findRelocation(state: ElasticState, cluster: ClusterState): Relocation | undefined {
  const movable = cluster.shards
    .filter(shard => !shard.copies.some(isRelocationTarget))
    .flatMap(shard => shard.copies.filter(c => c.status === CopyStatus.Started).map(source => ({ shard, source })))
    // Replicas first: they move without a primary handoff.
    .sort((a, b) => Number(a.source.isPrimary) - Number(b.source.isPrimary))
  const isRebalanceAllowed = canRebalance(cluster)
  let best: Relocation | undefined
  let bestWeightGap = BALANCE_FACTORS.threshold
  for (const { shard, source } of movable) {
    const to = lightestNode(state, cluster, shard, candidateNodesFor(state, cluster, shard, source))
    if (to === undefined) continue
    if (!canRemain(state, cluster, shard, source)) return { shard, source, to, reason: RelocationReason.Awareness }
    const weightGap = weightOf(cluster, shard.indexId, source.node) - weightOf(cluster, shard.indexId, to)
    if (isRebalanceAllowed && weightGap > bestWeightGap) {
      best = { shard, source, to, reason: RelocationReason.Balance }
      bestWeightGap = weightGap
    }
  }
  return best
}

/** The least loaded candidate for a copy of `shard`. Node ids break ties. */
export function lightestNode(
  { nodes }: ElasticState,
  cluster: ClusterState,
  { indexId }: Shard,
  candidates: readonly number[],
): number | undefined {
  return candidates.toSorted(
    (a, b) => weightOf(cluster, indexId, a) - weightOf(cluster, indexId, b) || nodes[a].id - nodes[b].id,
  )[0]
}

/** Applies cluster.routing.allocation.allow_rebalance=indices_all_active and the concurrency limit. */
function canRebalance({ shards }: ClusterState): boolean {
  const inactive = shards.flatMap(shard => shard.copies).filter(c => c.status !== CopyStatus.Started)
  return inactive.every(isRelocationTarget) && inactive.length < MAX_CONCURRENT_REBALANCES
}

/** A node's load once running relocations have finished. Copies of this index weigh more, to spread each index. */
function weightOf({ shards }: ClusterState, indexId: number, node: number): number {
  const hosted = shards.filter(shard => shard.copies.some(c => c.node === node && !relocationTargetOf(shard, c)))
  return (
    BALANCE_FACTORS.shard * hosted.length +
    BALANCE_FACTORS.index * hosted.filter(shard => shard.indexId === indexId).length
  )
}
