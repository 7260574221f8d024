/**
 * Updates the routing table of the master (`leader`): promotes an in-sync replica when a primary is lost and allocates
 * unassigned copies.
 *
 * Events number nodes from 1, hence `index + 1`.
 *
 * Sources: Elasticsearch reference, “Cluster-level shard allocation and routing settings” and “Delaying allocation when
 * a node leaves”; Java class AllocationService.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { lightestNode } from './balancer.ts'
import { candidateNodesFor, findPromotableReplica } from './deciders.ts'
import { EventCode, recordRouting } from './events.ts'
import { cancelRelocation, completeRelocation, startRelocations } from './relocation.ts'
import {
  CopyStatus,
  isRelocationTarget,
  NO_NODE,
  relocationTargetOf,
  toShardKey,
  type ClusterState,
  type Copy,
  type ElasticState,
  type NodeState,
  type Shard,
  type Task,
} from './state.ts'
import { send } from './transport.ts'
import { Health, UnassignedReason } from './enums.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

const UNASSIGNED = { node: NO_NODE, status: CopyStatus.Unassigned, allocationId: 0, delayedUntil: 0 } as const

/** At least the number of `UnassignedReason`s, so that each (shard, reason) pair has its own key. */
const LOG_KEYS_PER_SHARD = 8

/** Green if all copies are active, yellow if all primaries are active or being created, otherwise red. */
export function healthOf({ shards }: ClusterState): number {
  return shards.reduce((worst, s) => Math.max(worst, healthOfShard(s)), Health.Green as number)
}

/** As in ClusterShardHealth.getInactivePrimaryHealth, this excludes a new primary that no node can take. */
const isBeingCreated = ({ copies, inSyncIds }: Shard) =>
  inSyncIds.length === 0 && copies.some(c => c.isPrimary && c.status === CopyStatus.Initializing)

export function healthOfShard(shard: Shard): number {
  const { copies } = shard
  if (isBeingCreated(shard)) return Health.Yellow
  if (!copies.some(c => c.isPrimary && c.status === CopyStatus.Started)) return Health.Red
  return copies.every(c => c.status === CopyStatus.Started || isRelocationTarget(c)) ? Health.Green : Health.Yellow
}

export function applyRoutingTasks(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  cluster: ClusterState,
  tasks: readonly Task[],
): ClusterState {
  let { shards } = cluster
  for (const task of tasks) {
    if (task.kind === 'create') shards = addIndex(state, kernel, leader, shards, task.indexId)
    else if (task.kind === 'started')
      shards = updateShard(shards, task.shardKey, s => startCopy(kernel, leader, s, task.allocationId))
    else if (task.kind === 'failed') shards = updateShard(shards, task.shardKey, s => failCopy(kernel, leader, s, task))
  }
  const isLost = (copy: Copy) => copy.node !== NO_NODE && !cluster.nodes.includes(copy.node)
  if (shards.some(s => s.copies.some(isLost))) {
    const delayedUntil = kernel.now + state.settings.delayedTimeout
    shards = shards.map(s => (s.copies.some(isLost) ? unassignCopies(kernel, leader, s, isLost, delayedUntil) : s))
  }
  // A newly unassigned copy may have data on any node, so the cached store listings are fetched again.
  if (shards !== cluster.shards) {
    leader.storedCopiesByNode = state.nodes.map(() => null)
    leader.loggedUnassigned = []
  }
  return { ...cluster, shards }
}

function updateShard(shards: readonly Shard[], shardKey: number, update: (shard: Shard) => Shard): readonly Shard[] {
  const next = shards.map(s => (toShardKey(s.indexId, s.shardId) === shardKey ? update(s) : s))
  return next.every((s, i) => s === shards[i]) ? shards : next
}

function addIndex(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  shards: readonly Shard[],
  indexId: number,
): readonly Shard[] {
  if (shards.some(s => s.indexId === indexId)) return shards
  recordEvent(kernel, EventCode.IndexCreated, leader.index + 1, indexId)
  const { shards: shardCount, replicas } = state.indices[indexId]
  const copies = Array.from({ length: replicas + 1 }, (_, i): Copy => ({ ...UNASSIGNED, isPrimary: i === 0 }))
  return [
    ...shards,
    ...Array.from({ length: shardCount }, (_, shardId): Shard => ({
      indexId,
      shardId,
      primaryTerm: 0,
      inSyncIds: [],
      copies,
    })),
  ]
}

function startCopy(kernel: Kernel, leader: NodeState, shard: Shard, allocationId: number): Shard {
  const copy = shard.copies.find(c => c.allocationId === allocationId && c.status === CopyStatus.Initializing)
  if (!copy) return shard
  if (isRelocationTarget(copy)) return completeRelocation(kernel, leader, shard, copy)
  recordRouting(kernel, EventCode.ShardStarted, leader, shard, copy.node + 1, copy.isPrimary ? 1 : 0)
  const copies = shard.copies.map(c => (c === copy ? { ...c, status: CopyStatus.Started } : c))
  const next = { ...shard, copies, inSyncIds: [...new Set([...shard.inSyncIds, allocationId])] }
  if (healthOfShard(next) !== Health.Green) return next
  // Nodes delete their leftover data of a green shard, so those copies must leave the in-sync set.
  return { ...next, inSyncIds: next.inSyncIds.filter(id => copies.some(c => c.allocationId === id)) }
}

/**
 * Unassigns a failed copy. A stale copy (one that missed a write) also leaves the in-sync set. A primary is never
 * stale.
 */
function failCopy(
  kernel: Kernel,
  leader: NodeState,
  shard: Shard,
  { allocationId, isStale, reporter }: Extract<Task, { kind: 'failed' }>,
): Shard {
  // A former primary's writes are rejected by up-to-date copies, so its reports must be ignored.
  if (isStale && !shard.copies.some(c => c.isPrimary && c.node === reporter)) return shard
  const copy = shard.copies.find(c => c.allocationId === allocationId)
  // Nothing to do for a primary reported as stale, or for an unassigned copy that need not leave the in-sync set.
  if ((isStale && copy?.isPrimary) || (!copy && !(isStale && shard.inSyncIds.includes(allocationId)))) return shard
  const updated = copy ? unassignCopies(kernel, leader, shard, c => c === copy, 0) : shard
  return isStale ? { ...updated, inSyncIds: updated.inSyncIds.filter(a => a !== allocationId) } : updated
}

/** Unassigns copies. If the primary is one of them, promotes an in-sync replica and cancels recoveries. */
function unassignCopies(
  kernel: Kernel,
  leader: NodeState,
  shard: Shard,
  isLost: (copy: Copy) => boolean,
  delayedUntil: number,
): Shard {
  const isPrimaryLost = shard.copies.some(c => c.isPrimary && isLost(c))
  const cancelledTarget = shard.copies.find(c => isRelocationTarget(c) && (isPrimaryLost || isLost(c)))
  if (cancelledTarget)
    return unassignCopies(
      kernel,
      leader,
      cancelRelocation(kernel, leader, shard, cancelledTarget),
      isLost,
      delayedUntil,
    )
  const copies = shard.copies.flatMap((c): Copy | [] => {
    // The target of a lost replica takes its place and continues as an ordinary recovery.
    if (shard.copies.some(source => source.allocationId === c.sourceAllocationId && isLost(source)))
      return { ...c, sourceAllocationId: undefined }
    if (!isLost(c) && !(isPrimaryLost && c.status === CopyStatus.Initializing)) return c
    const hasRelocationTarget = relocationTargetOf(shard, c) !== undefined
    // Only a started copy with no replacement under way waits for its node to return. 0 means no delay.
    const copyDelayedUntil =
      !hasRelocationTarget && c.status === CopyStatus.Started && delayedUntil > kernel.now ? delayedUntil : 0
    recordRouting(
      kernel,
      EventCode.ShardUnassigned,
      leader,
      shard,
      c.node + 1,
      c.isPrimary ? 1 : 0,
      copyDelayedUntil === 0 ? 0 : copyDelayedUntil - kernel.now,
    )
    return hasRelocationTarget ? [] : { ...UNASSIGNED, isPrimary: c.isPrimary, delayedUntil: copyDelayedUntil }
  })
  const promotedPosition = isPrimaryLost ? findPromotableReplica(shard, copies) : -1
  if (promotedPosition < 0) return { ...shard, copies }
  recordRouting(kernel, EventCode.ShardPromoted, leader, shard, copies[promotedPosition].node + 1)
  return {
    ...shard,
    primaryTerm: shard.primaryTerm + 1,
    copies: copies.map((c, i) => ({ ...c, isPrimary: i === promotedPosition })),
  }
}

export function reroute(state: ElasticState, kernel: Kernel, leader: NodeState, cluster: ClusterState): ClusterState {
  let { shards, lastAllocationId } = cluster
  cluster.shards.forEach((_, shardPosition) => {
    for (const [position, copy] of shards[shardPosition].copies.entries()) {
      if (copy.status !== CopyStatus.Unassigned) continue
      const placement = copy.isPrimary
        ? choosePrimaryNode(state, kernel, leader, { ...cluster, shards }, shards[shardPosition])
        : chooseReplicaNode(state, kernel, leader, { ...cluster, shards }, shards[shardPosition], copy)
      if (placement === null) continue
      const allocationId = placement.allocationId || ++lastAllocationId
      const shard = shards[shardPosition]
      recordRouting(kernel, EventCode.ShardAssigned, leader, shard, placement.node + 1, copy.isPrimary ? 1 : 0)
      const copies = shard.copies.map((c, i): Copy =>
        i === position
          ? {
              isPrimary: c.isPrimary,
              node: placement.node,
              status: CopyStatus.Initializing,
              allocationId,
              delayedUntil: 0,
            }
          : c,
      )
      const next = { ...shard, primaryTerm: copy.isPrimary ? shard.primaryTerm + 1 : shard.primaryTerm, copies }
      shards = shards.map((s, i) => (i === shardPosition ? next : s))
    }
  })
  return startRelocations(state, kernel, leader, { ...cluster, shards, lastAllocationId })
}

interface Placement {
  readonly node: number
  /** Id of the data on the node's disk to reuse, or 0 for a new copy. */
  readonly allocationId: number
}

/** Asks the data nodes which shards they have on disk. Returns those nodes once all have answered, otherwise null. */
function fetchStoredCopies(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  { nodes }: ClusterState,
): readonly number[] | null {
  const dataNodes = nodes.filter(n => state.nodes[n].isDataNode)
  const unanswered = dataNodes.filter(n => leader.storedCopiesByNode[n] === null)
  for (const node of unanswered) send(state, kernel, leader.index, node, 'ListStores', { term: leader.term })
  return unanswered.length > 0 ? null : dataNodes
}

/** A new shard's primary can go to any node. An existing shard needs a node with in-sync data. */
function choosePrimaryNode(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  cluster: ClusterState,
  shard: Shard,
): Placement | null {
  if (shard.inSyncIds.length === 0) {
    const node = lightestNode(state, cluster, shard, candidateNodesFor(state, cluster, shard))
    return node === undefined ? null : { node, allocationId: 0 }
  }
  const shardKey = toShardKey(shard.indexId, shard.shardId)
  for (const node of fetchStoredCopies(state, kernel, leader, cluster) ?? []) {
    const storedCopy = leader.storedCopiesByNode[node]?.find(
      s => s.shardKey === shardKey && shard.inSyncIds.includes(s.allocationId),
    )
    if (storedCopy && !shard.copies.some(c => c.node === node)) return { node, allocationId: storedCopy.allocationId }
  }
  return null
}

function chooseReplicaNode(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  cluster: ClusterState,
  shard: Shard,
  copy: Copy,
): Placement | null {
  if (!shard.copies.some(c => c.isPrimary && c.status === CopyStatus.Started)) return null
  const candidates = candidateNodesFor(state, cluster, shard)
  const shardKey = toShardKey(shard.indexId, shard.shardId)
  // A node that already has data for this shard recovers faster and is exempt from the allocation delay.
  const dataNodes = fetchStoredCopies(state, kernel, leader, cluster)
  if (dataNodes === null) return null
  const nodeWithData = candidates.find(n => leader.storedCopiesByNode[n]?.some(s => s.shardKey === shardKey))
  if (nodeWithData !== undefined) return { node: nodeWithData, allocationId: 0 }
  if (copy.delayedUntil > kernel.now)
    return leaveUnassigned(kernel, leader, shard, UnassignedReason.Delayed, copy.delayedUntil - kernel.now)
  const node = lightestNode(state, cluster, shard, candidates)
  if (node !== undefined) return { node, allocationId: 0 }
  return leaveUnassigned(kernel, leader, shard, reasonForNoCandidate(state, cluster, shard))
}

/** A setting is the reason only if a node would take the copy without it. */
function reasonForNoCandidate(state: ElasticState, cluster: ClusterState, shard: Shard): number {
  const fitsWith = (change: Partial<ElasticState['settings']>) =>
    candidateNodesFor({ ...state, settings: { ...state.settings, ...change } }, cluster, shard).length > 0
  if (!fitsWith({ awareness: false })) return UnassignedReason.NoNode
  return fitsWith({ forcedZones: [] }) ? UnassignedReason.ForcedAwareness : UnassignedReason.Awareness
}

/** Logs once why a copy stays unassigned, and schedules a reroute for the end of its delay. */
function leaveUnassigned(
  kernel: Kernel,
  leader: NodeState,
  { indexId, shardId }: Shard,
  reason: number,
  delay = 0,
): null {
  const logKey = toShardKey(indexId, shardId) * LOG_KEYS_PER_SHARD + reason
  if (leader.loggedUnassigned.includes(logKey)) return null
  leader.loggedUnassigned = [...leader.loggedUnassigned, logKey]
  recordEvent(kernel, EventCode.ShardKeptUnassigned, leader.index + 1, indexId, shardId, reason)
  if (delay > 0) schedule(kernel, delay, ScheduledKind.Reroute, leader.index, null)
  return null
}
