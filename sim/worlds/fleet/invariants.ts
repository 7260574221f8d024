/**
 * Safety invariants of the multi-cluster (fleet) simulation: quorum, database failover and hub policies, compared with
 * the independent model in `oracle.ts`.
 */
import type { Invariant } from '../../kernel/world.ts'
import { REQUEST_TIMEOUT } from './description.ts'
import { trackWrites, majorityGroups, areConnected, trackVoters, type WriteHistory } from './oracle.ts'
import { runsDatabase, type FleetState, type DatabaseNode } from './state.ts'

const nameOf = (state: FleetState, { site }: Pick<DatabaseNode, 'site'>) => state.sites[site].name

const historyInvariant = (
  id: string,
  check: (state: FleetState, history: WriteHistory) => string | null,
): Invariant<FleetState> => ({
  id,
  start: () => {
    const history = trackWrites()
    return (state, kernel) => check(state, history(state, kernel.now))
  },
})

/** Whether the strategy guarantees a single writer. Manual and timeout-based promotions do not. */
const guaranteesSingleWriter = ({
  description: {
    data: { failover, mode },
  },
}: FleetState) => failover === 'fencing' || failover === 'arbiter' || (failover === 'operator' && mode === 'sync')
const latestPrimary = ({ nodes }: FleetState) =>
  nodes
    .filter(n => n.role === 'primary')
    .reduce<DatabaseNode | undefined>((a, b) => (a && a.epoch > b.epoch ? a : b), undefined)

export const invariants: readonly Invariant<FleetState>[] = [
  {
    // A cluster reports quorum exactly when a majority of its voters are connected.
    id: 'decides-by-majority',
    start: () => {
      const readVoters = trackVoters()
      return state => {
        const { after: voters } = readVoters(state)
        const offender = state.clusters.find(
          (c, i) =>
            c.hasQuorum !== majorityGroups(state, i, voters[i]).length > 0 ||
            c.parts.some(p => p.voters !== (voters[i].get(p.site) ?? 0)),
        )
        return offender
          ? `Le cluster ${offender.name} se dit ${offender.hasQuorum ? 'maître de décider' : 'sans majorité'} : ses voix disent le contraire.`
          : null
      }
    },
  },
  {
    // Restoring quorum while other members run would create two clusters.
    id: 'restored-alone',
    start: () => {
      const readVoters = trackVoters()
      return state => {
        const { before, after } = readVoters(state)
        const splitCluster = state.clusters.find((_, i) =>
          [...before[i]].some(([site, voters]) => voters > 0 && !after[i].has(site) && state.sites[site].isUp),
        )
        return splitCluster
          ? `Le cluster ${splitCluster.name} est restauré alors que d’autres membres vivent : il y en a deux.`
          : null
      }
    },
  },
  // A single-writer strategy loses no acknowledged write.
  historyInvariant('nothing-lost', (state, { lostWriteCount }) =>
    guaranteesSingleWriter(state) && lostWriteCount > 0
      ? `Des écritures confirmées sont perdues : ${lostWriteCount}, sous « ${state.description.data.failover} ».`
      : null,
  ),
  // With a single-writer strategy, a replaced primary acknowledges no write.
  historyInvariant('one-serves', (state, { staleWriters }) =>
    guaranteesSingleWriter(state) && staleWriters.length > 0
      ? `${staleWriters.map(site => state.sites[site].name).join(', ')} confirme une écriture, et un autre règne.`
      : null,
  ),
  // Every in-sync replica has all acknowledged writes.
  historyInvariant('sync-keeps-all', (state, { ackTimes, hasFirstWrites }) => {
    if (state.description.data.mode !== 'sync' || !guaranteesSingleWriter(state)) return null
    const primary = latestPrimary(state)
    const laggingReplica = state.nodes.find(
      node =>
        primary?.syncReplicas.includes(node.site) &&
        node.epoch === primary.epoch &&
        !hasFirstWrites(node, ackTimes.length),
    )
    return laggingReplica
      ? `${nameOf(state, laggingReplica)} n’a pas les ${ackTimes.length} écritures confirmées, et le primaire l’attend.`
      : null
  }),
  // The latest primary has all acknowledged writes that were not reported as lost.
  historyInvariant('primary-has-all', (state, { ackTimes, hasFirstWrites }) => {
    const primary = latestPrimary(state)
    return primary && !hasFirstWrites(primary, ackTimes.length)
      ? `${nameOf(state, primary)} règne sans les ${ackTimes.length} écritures confirmées.`
      : null
  }),
  {
    // Each epoch has at most one primary.
    id: 'one-reign',
    start: () => {
      const primaryByEpoch = new Map<number, number>()
      return state => {
        for (const { role, epoch, site } of state.nodes) {
          if (role !== 'primary' || !runsDatabase(state, site)) continue
          if ((primaryByEpoch.get(epoch) ?? site) !== site) return `Deux primaires d’un même règne, ${epoch}.`
          primaryByEpoch.set(epoch, site)
        }
        return null
      }
    },
  },
  {
    // Each promotion meets the precondition of its failover strategy.
    id: 'promoted-by-right',
    start: () => {
      const history = trackWrites()
      const readVoters = trackVoters()
      const connectedSince = new Map<DatabaseNode, number>()
      return (state, kernel) => {
        const { failover, silence } = state.description.data
        const { promotions } = history(state, kernel.now)
        const { after: voters } = readVoters(state)
        // Tracks since when the arbiter has been continuously connected to each node.
        const arbiter = state.nodes.find(n => n.role === 'arbiter')
        for (const n of state.nodes) {
          if (!arbiter || !areConnected(state, n.site, arbiter.site)) connectedSince.delete(n)
          else if (!connectedSince.has(n)) connectedSince.set(n, kernel.now)
        }
        const offender = promotions.find(({ node, oldPrimary }) => {
          switch (failover) {
            case 'operator':
              return !state.clusters.some((_, i) =>
                majorityGroups(state, i, voters[i]).some(
                  group => group.includes(node.site) && !(oldPrimary && group.includes(oldPrimary.site)),
                ),
              )
            case 'fencing':
              return state.nodes.some(
                n => n !== node && n.role === 'primary' && runsDatabase(state, n.site) && !n.isSuspended,
              )
            // Five heartbeats are sent per timeout, so one must have arrived within two timeouts.
            case 'arbiter':
              return (
                oldPrimary !== undefined &&
                connectedSince.has(oldPrimary) &&
                kernel.now - connectedSince.get(oldPrimary)! > 2 * silence
              )
            default:
              return false
          }
        })
        return offender
          ? `${nameOf(state, offender.node)} devient primaire sans la preuve que « ${failover} » demande.`
          : null
      }
    },
  },
  // The reported RPO and number of lost writes match those computed from the responses to users.
  historyInvariant('rpo-counts', ({ metrics, writeAckTimes }, { lostWriteCount, rpo, ackTimes }) => {
    if (writeAckTimes.length !== ackTimes.length || writeAckTimes.at(-1) !== ackTimes.at(-1))
      return `${ackTimes.length} écritures ont été confirmées, ${writeAckTimes.length} sont comptées.`
    if (metrics.lostWrites !== lostWriteCount)
      return `${lostWriteCount} écritures confirmées sont perdues, ${metrics.lostWrites} sont comptées.`
    return metrics.rpo === rpo ? null : `Le RPO est de ${rpo} µs, ${metrics.rpo} est affiché.`
  }),
  {
    // A cluster applies only policies that its hub has issued, and never returns to an older one.
    id: 'hub-does-not-run',
    start: () => {
      let previousVersions: readonly number[] | null = null
      return ({ hub, clusters }) => {
        const versions = clusters.map(c => c.policyVersion)
        const isAheadOfHub = clusters.some(c => c.policyVersion > (c.isRegistered ? (hub?.policyVersion ?? 0) : 0))
        const hasRegressed = previousVersions?.some((p, i) => versions[i] < p) ?? false
        previousVersions = versions
        return isAheadOfHub
          ? 'Un cluster applique une règle que personne ne lui a demandée.'
          : hasRegressed
            ? 'Une règle a reculé.'
            : null
      }
    },
  },
  {
    id: 'deploys-need-quorum',
    start: () => {
      const readVoters = trackVoters()
      let before: readonly { revision: number; policyVersion: number }[] | null = null
      return state => {
        const { after: voters } = readVoters(state)
        const changedIndex = state.clusters.findIndex(
          (c, i) =>
            before !== null && (c.revision !== before[i].revision || c.policyVersion !== before[i].policyVersion),
        )
        before = state.clusters.map(({ revision, policyVersion }) => ({ revision, policyVersion }))
        return changedIndex >= 0 && majorityGroups(state, changedIndex, voters[changedIndex]).length === 0
          ? `Le cluster ${state.clusters[changedIndex].name} a changé sans majorité.`
          : null
      }
    },
  },
  {
    // Every user request is counted as served, failed or pending, and none outlives its timeout.
    id: 'requests-are-told',
    start:
      () =>
      ({ userGroups, pendingRequests }, { now }) => {
        const allCounted = userGroups.every(
          (u, i) =>
            u.sentCount === u.servedCount + u.failedCount + pendingRequests.filter(r => r.userGroup === i).length,
        )
        return allCounted && pendingRequests.every(r => now - r.sentAt <= REQUEST_TIMEOUT)
          ? null
          : 'Des requêtes ne sont ni servies, ni échouées, ni en attente.'
      },
  },
]
