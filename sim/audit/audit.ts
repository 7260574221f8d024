/**
 * Audits a user's cluster: simulates the loss of each site, then its isolation, in the Kubernetes model (`platform`).
 * Each loss is run in several eviction and scheduling orders, and the worst is reported. A caveat flags something that
 * is not modelled and could change a result. The report's fields call a site a `zone`.
 */
import { SECOND } from '../kernel/time.ts'
import { createEngine } from '../kernel/world.ts'
import { matchesNodeSelector, toLabelMap } from '../worlds/platform/kubernetes/selectors.ts'
import { canReachApi, controlPlanes, isRunning } from '../worlds/platform/reachability.ts'
import { majorityOf } from '../worlds/platform/rules.ts'
import type { PlatformState } from '../worlds/platform/state.ts'
import { platform } from '../worlds/platform/world.ts'
import { auditApplications } from './applications.ts'
import { caveatsWhere } from './caveats.ts'
import type { Caveat } from './caveats.ts'
import { findContentionCaveats, findObstacles } from './diagnosis.ts'
import {
  apiServers,
  describeInfrastructure,
  failoverOf,
  isControlPlaneKnown,
  listSites,
  nodesWithoutSite,
  siteOfNode,
} from './infrastructure.ts'
import { checkCount, LIMITS } from './input/limits.ts'
import { listNotes } from './notes.ts'
import { countEvictionOrders, simulateFencing, simulateLoss, startSimulation } from './site-loss.ts'
import type { CutReport, Report, Setup, Workload, ZoneReport } from './types.ts'
import { buildWorkloadReport } from './workload-report.ts'
import type { SimulationResult } from './workload-report.ts'
import { durationText, isSafe, isStopped, sortWorstFirst } from './wording.ts'

/** @param onProgress receives the share of the simulations done so far */
export function auditCluster(setup: Setup, onProgress?: (share: number) => void): Report {
  const sites = listSites(setup)
  checkCount(sites.length, LIMITS.sites, 'sites')
  const zones = sites.map((site, i) => auditSite(setup, site, share => onProgress?.((i + share) / sites.length)))
  const isComplete = setup.cluster.hasPods && nodesWithoutSite(setup).length === 0
  return {
    survives: isComplete && zones.every(zone => zone.api === 'up' && zone.workloads.every(isSafe)),
    zones: zones.sort(compareZones),
    // Two sites have only one link.
    cuts: (sites.length > 2 ? sites : sites.slice(0, -1)).map(site => auditIsolation(setup, site)),
    notes: listNotes(setup),
  }
}

export function auditSite(setup: Setup, site: string, onProgress?: (share: number) => void): ZoneReport {
  const { nodes, workloads, database, form } = setup.cluster
  const orderCount = countEvictionOrders(setup)
  const runs = Array.from({ length: orderCount }, (_, order) => {
    onProgress?.(order / orderCount)
    return simulateEvictionOrder(setup, site, order)
  })
  const { api, apiReason } = runs[0]
  const clusterCaveats = caveatsWhere({
    'no-site': nodesWithoutSite(setup).length > 0,
    'api-unknown': api === 'unknown',
    'api-down': api === 'down',
    'capacity': !form && nodes.some(node => node.ready && node.nodeFields.allocatable?.cpu === undefined),
  })
  const losesDns = workloads.some((workload, i) => isDns(workload) && runs[0].results[i].servingAfterLoss === 0)
  const lostNodes = new Set(nodes.filter(node => siteOfNode(setup, node) === site).map(node => node.name))
  const caveatsOf = createCaveatFinder(setup, lostNodes)
  const workloadReports = workloads.map((workload, i) =>
    buildWorkloadReport(
      workload,
      runs.map(run => run.results[i]),
      {
        caveats: [...caveatsOf(workload), ...clusterCaveats, ...caveatsWhere({ dns: losesDns && !isDns(workload) })],
        // `model.on` lists the node of each pod that is ready in the dump.
        lostPodCount: workload.model.on.filter(node => lostNodes.has(node)).length,
        isDatabase: workload.name === database?.workload,
      },
    ),
  )
  const applicationReports = form ? auditApplications(form, site).map(({ report }) => report) : []
  return { zone: site, api, apiReason, workloads: sortWorstFirst([...workloadReports, ...applicationReports]) }
}

const isDns = ({ model }: Workload) => model.labels?.['k8s-app'] === 'kube-dns'

function simulateEvictionOrder(setup: Setup, site: string, order: number) {
  const simulation = startSimulation(setup, site, order)
  const podStats = simulateLoss(simulation)
  const obstacles = findObstacles(simulation)
  const contentionCaveats = findContentionCaveats(simulation, setup.cluster.workloads, podStats)
  const servingAfterFencing = simulateFencing(simulation)
  const obstaclesAfterFencing = findObstacles(simulation)
  const results = podStats.map((stats, i): SimulationResult => ({
    ...stats,
    obstacle: obstacles[i],
    servingAfterFencing: servingAfterFencing[i],
    obstacleAfterFencing: obstaclesAfterFencing[i],
    caveats: contentionCaveats[i],
  }))
  return { ...assessApi(setup, simulation.engine.state), results }
}

function assessApi(setup: Setup, state: PlatformState): Pick<ZoneReport, 'api' | 'apiReason'> {
  const voters = controlPlanes(state)
  const votesText = `Il reste ${voters.filter(isRunning).length} voix sur ${voters.length}, il en faut ${majorityOf(voters.length)}.`
  if (!state.apiUp) return { api: 'down', apiReason: votesText }
  if (!isControlPlaneKnown(setup)) {
    const apiReason = setup.cluster.hasUnreadyControlPlanePod
      ? 'Un pod du control plane est déjà en panne.'
      : 'L’export ne dit pas où tournent etcd et le control plane.'
    return { api: 'unknown', apiReason }
  }
  if (setup.answers.etcd === 'managed') return { api: 'up', apiReason: 'Selon votre réponse, le fournisseur l’assure.' }
  // -1: the API never went down.
  if (state.apiLostAt < 0) return { api: 'up', apiReason: votesText }
  const outageText = durationText(Math.round((state.apiRestoredAt - state.apiLostAt) / SECOND))
  return { api: 'up', apiReason: `Elle revient après environ ${outageText} d’arrêt, par la bascule des VM.` }
}

/** Completes the importer's caveats with those that depend on the sites and on the answers about storage. */
function createCaveatFinder(setup: Setup, lostNodes: ReadonlySet<string>): (workload: Workload) => Caveat[] {
  const nodes = setup.cluster.nodes.map(({ name, nodeFields }) => ({
    name,
    labels: toLabelMap(nodeFields.labels ?? {}),
  }))
  const lostAndSurvivingNodes = [true, false].map(isLost => nodes.filter(node => lostNodes.has(node.name) === isLost))
  return ({ caveats, volumeAffinities }) =>
    [
      ...caveats,
      ...caveatsWhere({
        // A volume that both sides can mount may still be stored on the lost one.
        'storage': volumeAffinities.some(affinity =>
          lostAndSurvivingNodes.every(nodeGroup => nodeGroup.some(node => matchesNodeSelector(affinity, node))),
        ),
        'moved-volume': failoverOf(setup) !== 'none' && volumeAffinities.length > 0,
      }),
    ].filter(caveat => caveat !== 'storage' || !setup.answers.storageSurvives)
}

/** Cuts the links between the site `zone` and all others, and finds the sites that can still reach the API. */
function auditIsolation(setup: Setup, zone: string): CutReport {
  // With VM failover, the winner is the storage's preferred site, which is unknown.
  if (!isControlPlaneKnown(setup) || setup.answers.etcd === 'managed' || failoverOf(setup) !== 'none')
    return { zone, apiZones: null }
  const { description, initialActions } = describeInfrastructure(setup)
  const { state, kernel } = createEngine(platform, description, { seed: 1 })
  for (const action of initialActions) platform.act(state, kernel, action)
  for (const to of state.sites) if (to !== zone) platform.act(state, kernel, { type: 'cut', from: zone, to })
  const sitesWithQuorum = state.sites.filter((_, site) => canReachApi(state, site))
  return {
    zone,
    apiZones: apiServers(setup).some(server => sitesWithQuorum.includes(server.site)) ? sitesWithQuorum : [],
  }
}

/** Worst first: a lost API, then the most stopped workloads, then the fewest safe ones. */
function compareZones(a: ZoneReport, b: ZoneReport): number {
  return (
    Number(b.api === 'down') - Number(a.api === 'down') ||
    b.workloads.filter(isStopped).length - a.workloads.filter(isStopped).length ||
    a.workloads.filter(isSafe).length - b.workloads.filter(isSafe).length
  )
}
