/**
 * Routing table transitions of a shard relocation. The target is an extra initializing copy that recovers from the
 * primary and receives its writes. The source keeps serving until the target has started, so health does not change.
 *
 * `leader` is the master. Events number nodes from 1, hence `+ 1`.
 */
import type { Kernel } from '../../kernel/world.ts'
import { findRelocation } from './balancer.ts'
import { EventCode, recordRouting } from './events.ts'
import { CopyStatus, type ClusterState, type Copy, type ElasticState, type NodeState, type Shard } from './state.ts'

export function startRelocations(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  cluster: ClusterState,
): ClusterState {
  const relocation = findRelocation(state, cluster)
  if (!relocation) return cluster
  const { shard, source, to, reason } = relocation
  recordRouting(kernel, EventCode.ShardRelocating, leader, shard, source.node + 1, to + 1, reason)
  const target: Copy = {
    isPrimary: false,
    node: to,
    status: CopyStatus.Initializing,
    allocationId: cluster.lastAllocationId + 1,
    delayedUntil: 0,
    sourceAllocationId: source.allocationId,
  }
  const shards = cluster.shards.map(s => (s === shard ? { ...s, copies: [...s.copies, target] } : s))
  return startRelocations(state, kernel, leader, { ...cluster, shards, lastAllocationId: target.allocationId })
}

/** Replaces the source with its recovered target. Unlike a promotion, moving a primary keeps the primary term. */
export function completeRelocation(kernel: Kernel, leader: NodeState, shard: Shard, target: Copy): Shard {
  const source = shard.copies.find(c => c.allocationId === target.sourceAllocationId)!
  const { node, allocationId } = target
  recordRouting(kernel, EventCode.ShardRelocated, leader, shard, source.node + 1, node + 1)
  return {
    ...shard,
    inSyncIds: [...shard.inSyncIds.filter(id => id !== source.allocationId), allocationId],
    copies: shard.copies.filter(c => c !== target).map(c => (c === source ? { ...source, node, allocationId } : c)),
  }
}

/** Drops the target. The source stays where it is. */
export function cancelRelocation(kernel: Kernel, leader: NodeState, shard: Shard, target: Copy): Shard {
  recordRouting(kernel, EventCode.ShardRelocationCancelled, leader, shard, target.node + 1)
  return { ...shard, copies: shard.copies.filter(c => c !== target) }
}
