/**
 * Failure detection between the database's primary and its replicas (role `copy`). A peer is suspected after the
 * `silence` timeout. What follows depends on the failover strategy: nothing (`person`, manual), self-promotion
 * (`probe`), promotion by the Kubernetes `operator`, `fencing` of the peer, or a vote by the `arbiter`, which is
 * requested by a `ballot` message and granted by a `voice` message.
 *
 * A node's `waitingSince` is when it began to fail over, to fence or to wait for its peers, or -1 if it is not waiting.
 */
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { dropReplica } from './replication.ts'
import { fence } from './fencing.ts'
import { Code } from './events.ts'
import { send } from './transport.ts'
import { promote } from './epochs.ts'
import {
  runsDatabase,
  clusterAt,
  quorumSites,
  nodeAt,
  canReach,
  type Message,
  type FleetState,
  type DatabaseNode,
} from './state.ts'

export function detectFailures(state: FleetState, kernel: Kernel): void {
  const { failover, silence } = state.description.data
  for (const node of state.nodes) {
    if (!runsDatabase(state, node.site) || node.role === 'arbiter') continue
    if (node.role === 'copy') {
      hearArbiter(state, kernel, node)
      const primaryIndex = state.nodes.findIndex(n => n.site === node.primarySite)
      if (kernel.now - node.lastContactAt[primaryIndex] > silence) handlePrimaryTimeout(state, kernel, node)
    } else {
      state.nodes.forEach((replica, i) => {
        if (
          replica !== node &&
          node.syncReplicas.includes(replica.site) &&
          kernel.now - node.lastContactAt[i] > silence
        )
          handleReplicaTimeout(state, kernel, node, replica)
      })
      // A restarted primary resumes writes if no peer reports a newer epoch in time. With fencing it waits for its
      // peer, which may have been primary meanwhile (corosync's wait_for_all).
      if (node.isSuspended && failover !== 'fencing' && kernel.now - node.waitingSince > silence)
        node.isSuspended = false
    }
  }
}

/**
 * Stands for the keepalives between a replica and the arbiter: it takes a timeout to miss them, and they tell the
 * arbiter that a replica no longer wants the vote that it was given, because its primary has returned.
 */
function hearArbiter(state: FleetState, kernel: Kernel, replica: DatabaseNode): void {
  const index = state.nodes.findIndex(n => n.role === 'arbiter')
  if (index < 0 || !canReach(state, replica.site, state.nodes[index].site)) return
  replica.lastContactAt[index] = kernel.now
  const arbiter = state.nodes[index]
  if (arbiter.votedFor !== replica.site || arbiter.epoch !== replica.epoch || replica.waitingSince >= 0) return
  if (!state.messagesInFlight.some(({ kind }) => kind === 'voice')) arbiter.votedFor = -1
}

function handlePrimaryTimeout(state: FleetState, kernel: Kernel, replica: DatabaseNode): void {
  const { failover, silence, arbiter } = state.description.data
  const isFirstTimeout = replica.waitingSince < 0
  if (isFirstTimeout) {
    replica.waitingSince = kernel.now
    recordEvent(kernel, Code.Suspected, replica.site, replica.primarySite)
  }
  switch (failover) {
    case 'person':
      return
    case 'probe':
      return promote(state, kernel, replica, 'probe')
    case 'operator':
      return promoteByOperator(state, kernel, replica)
    case 'arbiter': {
      const arbiterSite = state.sites.findIndex(s => s.name === arbiter)
      // An isolated replica loses quorum. Only its primary can restore it, not a diskless arbiter (DRBD 9).
      const arbiterIndex = state.nodes.findIndex(n => n.site === arbiterSite)
      if (kernel.now - replica.lastContactAt[arbiterIndex] > silence) replica.announcedSyncReplicas = []
      if (replica.announcedSyncReplicas.includes(replica.site))
        send(state, kernel, 'ballot', replica.site, arbiterSite, { primarySite: replica.primarySite })
      return
    }
    // The replica waits one more timeout, so that the primary wins a fencing race (Pacemaker's priority-fencing-delay).
    // A replica that does not know itself to be in sync never fences.
    case 'fencing':
      if (
        !isFirstTimeout &&
        replica.announcedSyncReplicas.includes(replica.site) &&
        kernel.now - replica.waitingSince > silence
      )
        fence(state, kernel, replica, replica.primarySite)
  }
}

/** Promotes the most advanced eligible replica on the side that has quorum, unless the primary is on that side. */
function promoteByOperator(state: FleetState, kernel: Kernel, replica: DatabaseNode): void {
  const cluster = clusterAt(state, replica.site)
  const majoritySites = cluster ? quorumSites(state, cluster) : []
  const primary = state.nodes.find(n => n.role === 'primary' && n.epoch === state.epoch)
  if (!majoritySites.includes(replica.site) || (primary && majoritySites.includes(primary.site))) return
  const inSync = primary?.syncReplicas ?? []
  const candidates = state.nodes.filter(
    n =>
      n.role === 'copy' &&
      majoritySites.includes(n.site) &&
      (state.description.data.mode === 'async' || inSync.includes(n.site)),
  )
  const [mostAdvanced] = candidates.toSorted((a, b) => b.epoch - a.epoch || b.seq - a.seq)
  if (mostAdvanced) promote(state, kernel, mostAdvanced, 'operator')
}

/** Lets a synchronous primary continue without a replica that has timed out, if the strategy allows it. */
function handleReplicaTimeout(state: FleetState, kernel: Kernel, primary: DatabaseNode, replica: DatabaseNode): void {
  const { failover, mode, silence } = state.description.data
  if (mode === 'async') return
  const cluster = clusterAt(state, primary.site)
  switch (failover) {
    case 'person':
      return
    case 'probe':
      return dropReplica(state, kernel, primary, replica.site)
    case 'operator': {
      const majoritySites = cluster ? quorumSites(state, cluster) : []
      // A primary from an older epoch must not continue alone.
      if (
        primary.epoch === state.epoch &&
        majoritySites.includes(primary.site) &&
        !majoritySites.includes(replica.site)
      )
        dropReplica(state, kernel, primary, replica.site)
      return
    }
    case 'arbiter':
      if (!primary.replicasToDrop.includes(replica.site))
        primary.replicasToDrop = [...primary.replicasToDrop, replica.site]
      return
    case 'fencing':
      if (primary.waitingSince < 0 || kernel.now - primary.waitingSince > silence)
        fence(state, kernel, primary, replica.site)
  }
}

/** The arbiter votes for one in-sync replica, and only if it has also lost contact with the primary. */
export function onVoteRequest(state: FleetState, kernel: Kernel, { from, to, body }: Message<'ballot'>): void {
  const arbiter = nodeAt(state, to) as DatabaseNode
  const { primarySite } = body
  const primaryIndex = state.nodes.findIndex(n => n.site === primarySite)
  // `votedFor` is -1 until the arbiter votes in this epoch. It repeats its vote if the same replica asks again.
  const mayVote =
    arbiter.votedFor < 0 &&
    kernel.now - arbiter.lastContactAt[primaryIndex] > state.description.data.silence &&
    arbiter.announcedSyncReplicas.includes(from)
  if (arbiter.primarySite !== primarySite || !(mayVote || arbiter.votedFor === from)) return
  arbiter.votedFor = from
  send(state, kernel, 'voice', to, from, { primarySite })
}

export function onVote(state: FleetState, kernel: Kernel, { to, body }: Message<'voice'>): void {
  const node = nodeAt(state, to) as DatabaseNode
  const { primarySite } = body
  if (node.role === 'copy' && node.waitingSince >= 0 && node.primarySite === primarySite)
    promote(state, kernel, node, 'arbiter')
}
