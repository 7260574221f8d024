/** Reads from a view what an outcome records. The lab's picture reads the API and the loss here too. */
import type { FleetView } from '../worlds/fleet/view.ts'
import type { HealthView, PlatformView } from '../worlds/platform/view.ts'
import type { Chance } from './endings.ts'
import type { LastingOutage, Outcome, Phase } from './outcome.ts'

export type View = PlatformView | FleetView

export interface Health extends Pick<Outcome, 'lost' | 'databaseLoss'> {
  readonly phase: Omit<Phase, 'from'>
  /** The router only chooses between two holders, and the operator only acts without a Ready primary. */
  readonly mayDecide: Readonly<Record<Chance, boolean>>
}

/** It is `slow` while some of its requests fail or stall, or no controller runs. */
export function apiLevelOf({ controlPlane: { answers, isDisrupted, holder } }: HealthView): 'up' | 'slow' | 'down' {
  if (!answers) return 'down'
  return isDisrupted || holder === '' ? 'slow' : 'up'
}

/** A shorter outage is etcd's election, which is only the start of what clients notice. */
export const ELECTION_LIMIT_MICROS = 10_000_000

/** Without customers, a scene counts the seconds of disruption, so it cannot also say that the API answers. */
export const isApiShownDisrupted = ({ controlPlane: { answers, isDisrupted, downtime }, service }: PlatformView) =>
  answers && isDisrupted && !service && downtime < ELECTION_LIMIT_MICROS

/** The platform gives replicas no lag, so it is inferred from the promotion of an asynchronous one. */
export function databaseLossOf({ service, managedDatabase }: HealthView): 'none' | 'lag' | 'writes' {
  if (service !== null && service.lost > 0) return 'writes'
  return managedDatabase && managedDatabase.promotionCount > 0 && !managedDatabase.isSynchronous ? 'lag' : 'none'
}

const servedOf = (served: number, failed: number) => (failed === 0 ? 'all' : served > 0 ? 'some' : 'none')

const votersOf = ({ sites, vms }: HealthView) =>
  sites.map(
    ({ name }) => vms.filter(vm => vm.site === name && vm.role === 'control-plane' && vm.status === 'running').length,
  )

export function healthOf(view: HealthView | FleetView): Health {
  if ('clusters' in view) return fleetHealthOf(view)
  const { service, entryPoint, recoveries } = view
  return {
    phase: {
      api: apiLevelOf(view),
      served: service ? servedOf(service.served + service.degraded, service.failed) : 'none',
      voters: votersOf(view),
    },
    lost: Math.max(0, ...recoveries.map(({ rpo }) => rpo)),
    databaseLoss: databaseLossOf(view),
    mayDecide: {
      router: (entryPoint?.service.holders.length ?? 0) > 1,
      operator: mayOperatorAct(view),
      connection: mayConnectionMatter(view),
    },
  }
}

/** When the API returns, the operator may see a stopped primary before any controller takes it out of its Service. */
function mayOperatorAct({ managedDatabase, primary, controlPlane }: HealthView): boolean {
  if (!managedDatabase || controlPlane.up < controlPlane.quorum) return false
  return !managedDatabase.primaries.includes(primary) || managedDatabase.stopping.includes(primary)
}

/** A has lost B's API server, and may have another. Without any, its primary stops whichever one it was using. */
function mayConnectionMatter(view: HealthView): boolean {
  const [a, b, ...others] = view.sites
  const isReachedFromA = ({ name, lost }: typeof a) => !lost && !isCut(view, a.name, name)
  if (a.lost || !b || isReachedFromA(b)) return false
  const hasServerOnB = view.vms.some(vm => vm.role === 'control-plane' && vm.initialSite === b.name)
  return hasServerOnB && (votersOf(view)[0] >= view.controlPlane.quorum || others.some(isReachedFromA))
}

function fleetHealthOf({ sites, clusters, users, data }: FleetView): Health {
  const deciding = clusters.filter(cluster => cluster.decides)
  const failing = users.filter(({ downSince }) => downSince >= 0).length
  return {
    phase: {
      api: deciding.length > 0 ? 'up' : 'down',
      served: servedOf(users.length - failing, failing),
      voters: sites.map(({ name }) => deciding.find(cluster => cluster.sites.includes(name))?.voters ?? 0),
    },
    lost: 0,
    databaseLoss: data.lostWrites > 0 ? 'lag' : 'none',
    mayDecide: { router: false, operator: false, connection: false },
  }
}

/** Undefined unless the view is that of a shop behind load balancers, with an operator. */
export function lastingOutageOf(view: View): LastingOutage | undefined {
  if ('clusters' in view || !view.entryPoint || !view.managedDatabase) return undefined
  const { sites, nodes, pods, entryPoint, managedDatabase, controlPlane } = view
  const { lastPrimary, primaries, isSynchronous, promotionCount } = managedDatabase
  const primaryNode = nodes.find(node => pods.some(pod => pod.name === lastPrimary && pod.node === node.name))
  const primary = primaries.includes(lastPrimary) ? 'running' : primaryNode?.running ? 'exited' : 'off'
  // When the storage has stopped every instance, they restart together, and the primary keeps its role.
  const hasRunningInstance = pods.some(({ workload, alive }) => workload === view.database && alive)
  const mayBeReplaced = primary === 'exited' || (primary === 'off' && hasRunningInstance)
  return {
    ...healthOf(view).phase,
    reachableVotes: reachableVotesOf(view),
    quorum: controlPlane.quorum,
    isStorageStopped: view.stretchedStorage !== undefined && !sites.some(site => site.hasStretchedStorage),
    areWorkersReady: nodes.every(node => node.ready),
    holders: entryPoint.service.holders,
    failingPaths: entryPoint.paths.filter(path => path.failsAt !== ''),
    primarySite: primaryNode?.site ?? '',
    primary,
    isRepairRisky: mayBeReplaced && !isSynchronous && promotionCount === 0,
  }
}

const isCut = ({ links }: HealthView, a: string, b: string) =>
  links.some(({ from, to, cut }) => cut && ((from === a && to === b) || (from === b && to === a)))

function reachableVotesOf(view: PlatformView): number {
  const names = view.sites.map(({ name }) => name)
  const voters = votersOf(view)
  const reachedFrom = (site: string) =>
    voters.reduce((sum, count, i) => sum + (isCut(view, site, names[i]) ? 0 : count), 0)
  return Math.max(0, ...names.filter((_, i) => voters[i] > 0).map(reachedFrom))
}
