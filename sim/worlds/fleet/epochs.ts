/**
 * Epochs of the replicated database. An epoch is the tenure of one primary, like a Raft term. Promoting a replica (role
 * `copy`) starts a new one, and a primary that learns of a newer epoch steps down. Also determines when a primary may
 * acknowledge writes.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { FAILOVERS, type Failover } from './description.ts'
import { Code } from './events.ts'
import {
  runsDatabase,
  majorityOf,
  type FleetState,
  type DatabaseNode,
  type EpochOrigin,
  type LogPosition,
} from './state.ts'

/** Counts the primary itself and the peers that responded within the failure detection timeout. */
function countVotes(state: FleetState, kernel: Kernel, primary: DatabaseNode): number {
  const { silence } = state.description.data
  return state.nodes.filter((n, i) => n === primary || kernel.now - primary.lastContactAt[i] <= silence).length
}

/**
 * Whether the node may acknowledge writes. With an arbiter, the primary needs a majority unless it is the last in-sync
 * node (LINBIT, “DRBD Quorum Implementation Updates”).
 */
export function mayServe(state: FleetState, kernel: Kernel, node: DatabaseNode): boolean {
  if (node.role !== 'primary' || node.isSuspended) return false
  return (
    state.description.data.failover !== 'arbiter' ||
    node.isLastInSync ||
    countVotes(state, kernel, node) >= majorityOf(state.nodes.length)
  )
}

/** Highest sequence number that every in-sync replica is known to have. */
export function replicatedSeq({ nodes }: FleetState, primary: DatabaseNode): number {
  return Math.min(
    Infinity,
    ...nodes.flatMap((n, i) => (primary.syncReplicas.includes(n.site) ? [primary.confirmedSeq[i]] : [])),
  )
}

/**
 * Sequence number of the last write that two histories share. Like a PostgreSQL timeline, each epoch branches from the
 * last write that its primary had.
 */
export function lastCommonSeq(epochOrigins: readonly EpochOrigin[], one: LogPosition, other: LogPosition): number {
  if (one.epoch === other.epoch) return Math.min(one.seq, other.seq)
  const [older, newer] = one.epoch < other.epoch ? [one, other] : [other, one]
  const { parentEpoch, branchSeq } = epochOrigins[newer.epoch - 1]
  return lastCommonSeq(epochOrigins, older, { epoch: parentEpoch, seq: Math.min(newer.seq, branchSeq) })
}

/**
 * Makes the node primary of a new epoch. Acknowledged writes that it lacks are lost, and the time they span is the RPO.
 * `writeAckTimes` has one entry per write, and is cut or extended to match the new primary's history.
 */
export function promote(state: FleetState, kernel: Kernel, node: DatabaseNode, strategy: Failover): void {
  const { writeAckTimes, metrics } = state
  const oldPrimary = state.nodes.find(n => n.role === 'primary' && n.epoch === state.epoch)
  const retainedWrites = lastCommonSeq(state.epochOrigins, { epoch: state.epoch, seq: writeAckTimes.length }, node)
  const lostWrites = writeAckTimes.length - retainedWrites
  metrics.rpo =
    lostWrites === 0
      ? 0
      : writeAckTimes[writeAckTimes.length - 1] - (retainedWrites > 0 ? writeAckTimes[retainedWrites - 1] : 0)
  metrics.lostWrites += lostWrites
  metrics.failoverRto = -1
  state.epoch++
  state.epochOrigins.push({ parentEpoch: node.epoch, branchSeq: node.seq })
  writeAckTimes.length = retainedWrites
  // Writes that only the new primary's history has count as acknowledged from now on.
  while (writeAckTimes.length < node.seq) writeAckTimes.push(kernel.now)
  Object.assign(node, {
    role: 'primary',
    epoch: state.epoch,
    primarySite: node.site,
    isSuspended: false,
    waitingSince: -1,
    replicasToDrop: [],
    syncReplicas: [],
    isLastInSync: strategy === 'arbiter',
    fenceAttempts: 0,
    staleWriteCount: 0,
  })
  node.confirmedSeq = state.nodes.map(() => 0)
  node.lastContactAt = state.nodes.map(() => kernel.now)
  recordEvent(
    kernel,
    Code.Promoted,
    node.site,
    state.epoch,
    lostWrites,
    metrics.rpo,
    FAILOVERS.indexOf(strategy),
    oldPrimary?.site ?? node.site,
  )
  if (oldPrimary && runsDatabase(state, oldPrimary.site) && !oldPrimary.isSuspended && strategy !== 'arbiter')
    recordEvent(kernel, Code.TwoPrimaries, oldPrimary.site, node.site)
}

/**
 * Adopts an epoch and discards divergent writes. An older primary steps down, losing the writes it acknowledged after
 * it was replaced.
 */
export function adoptEpoch(
  state: FleetState,
  kernel: Kernel,
  node: DatabaseNode,
  epoch: number,
  primarySite: number,
): void {
  const keptSeq = lastCommonSeq(state.epochOrigins, node, { epoch, seq: node.seq })
  if (node.role === 'primary' && epoch > node.epoch) {
    recordEvent(kernel, Code.Demoted, node.site, node.staleWriteCount)
    state.metrics.lostWrites += node.staleWriteCount
    node.role = 'copy'
    node.discardedWriteCount = node.seq - keptSeq
    // A synchronous primary also discards writes that it never confirmed.
    state.metrics.erasedWrites = Math.min(
      state.metrics.erasedWrites + node.discardedWriteCount,
      state.metrics.lostWrites,
    )
    node.staleWriteCount = 0
    node.isSuspended = false
    node.replicasToDrop = []
    state.pendingWrites = state.pendingWrites.filter(p => p.site !== node.site)
  }
  if (epoch > node.epoch) node.votedFor = -1
  node.seq = keptSeq
  node.epoch = epoch
  node.primarySite = primarySite
  node.waitingSince = -1
  node.fenceAttempts = 0
}
