/**
 * Rules for where a shard copy may be placed and which copy may become primary.
 *
 * Sources: Elasticsearch's Java classes SameShardAllocationDecider and AwarenessAllocationDecider.
 */
import {
  CopyStatus,
  isRelocationTarget,
  NO_NODE,
  relocationTargetOf,
  type ClusterState,
  type Copy,
  type ElasticState,
  type Shard,
} from './state.ts'

/** Position in `copies` of a replica that holds every acknowledged write, or -1. */
export function findPromotableReplica({ inSyncIds }: Shard, copies: readonly Copy[]): number {
  return copies.findIndex(c => c.status === CopyStatus.Started && inSyncIds.includes(c.allocationId))
}

/** Data nodes without a copy of the shard, in a zone that has room. `movingCopy` does not count in its zone. */
export function candidateNodesFor(
  state: ElasticState,
  cluster: ClusterState,
  shard: Shard,
  movingCopy?: Copy,
): readonly number[] {
  return cluster.nodes.filter(
    node =>
      state.nodes[node].isDataNode &&
      !shard.copies.some(c => c.node === node) &&
      zoneHasRoom(state, cluster, shard, node, movingCopy),
  )
}

/** False if the copy's zone holds more than its share, which happens when another zone returns. */
export function canRemain(state: ElasticState, cluster: ClusterState, shard: Shard, copy: Copy): boolean {
  return zoneHasRoom(state, cluster, shard, copy.node, copy)
}

function zoneHasRoom(
  state: ElasticState,
  cluster: ClusterState,
  shard: Shard,
  node: number,
  ignoredCopy?: Copy,
): boolean {
  const { nodes, settings, network } = state
  if (!settings.awareness) return true
  const zones = new Set([
    ...cluster.nodes.filter(n => nodes[n].isDataNode).map(n => nodes[n].site),
    ...settings.forcedZones.map(zone => network.sites.indexOf(zone)),
  ])
  const copies = shard.copies.filter(c => !isRelocationTarget(c))
  const isInZone = (copy?: Copy) =>
    copy !== undefined && copy.node !== NO_NODE && nodes[copy.node].site === nodes[node].site
  // A relocating copy counts in both zones, because its relocation can still be cancelled.
  const occupants = copies.filter(c => c !== ignoredCopy && (isInZone(c) || isInZone(relocationTargetOf(shard, c))))
  return occupants.length < Math.ceil(copies.length / zones.size)
}
