/**
 * Audits a user's cluster: simulates the loss of each site, then its isolation, in the Kubernetes model (`platform`).
 * Each loss is run in several eviction and scheduling orders, and the worst is reported. A caveat flags something that
 * is not modelled and could change a result. The report's fields call a site a `zone`.
 */
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'
import { assessApplication, groupApplications, toApplication, type ApplicationContext } from './applications.ts'
import { caveatsWhere } from './caveats.ts'
import { assessControlPlane, auditIsolation } from './control-plane.ts'
import { findBlockedWorkloads, findInterrupted, findInterruptedWebhooks } from './dependencies.ts'
import { failoverOf } from './infrastructure.ts'
import { checkCount, LIMITS } from './input/limits.ts'
import { listNotes } from './notes.ts'
import { simulateFormProducts } from './product-simulations.ts'
import { searchOrders } from './search.ts'
import { countUnplacedNodes, indexSites, listSites, listSiteSetups, nodeNamesOn } from './sites.ts'
import { compareZones, listFindings } from './summary.ts'
import type { Report, Setup, Workload, ZoneReport } from './types.ts'
import { createVolumeAssessor, findStorageOutages } from './volumes.ts'
import { isStopped, keyOf, sortWorstFirst } from './wording.ts'
import { assessWorkload, type AssessedWorkload, type LossContext } from './workload-report.ts'

/** @param onProgress receives the share of the simulations done so far */
export function auditCluster(setup: Setup, onProgress?: (share: number) => void): Report {
  const { gap, workloads } = setup.cluster
  const setups = listSiteSetups(setup)
  for (const each of setups)
    checkCount(listSites(each).length, LIMITS.sites, 'sites', 'Choisissez un autre label avec --site-label.')
  const losses = setups.flatMap(each => listSites(each).map(site => [each, site] as const))
  const zones = losses.map((loss, i) => auditSite(...loss, share => onProgress?.((i + share) / losses.length)))
  const isComplete =
    workloads.some(({ pods }) => pods.length > 0) &&
    gap !== 'unscoped' &&
    setups.every(each => countUnplacedNodes(each) === 0)
  return {
    survives: isComplete && listFindings(zones).length === 0,
    isComplete,
    zones: zones.sort(compareZones),
    alreadyBroken: workloads
      .filter(({ pods, desired, caveats }) => pods.length < desired && !caveats.includes('no-pods'))
      .map(({ namespace, kind, name, pods, desired }) => ({ namespace, kind, name, ready: pods.length, desired })),
    cuts: setups.flatMap(each => {
      const sites = listSites(each)
      // Two sites have only one link.
      return (sites.length > 2 ? sites : sites.slice(0, -1)).map(site => auditIsolation(each, site))
    }),
    notes: listNotes(setups),
  }
}

export function auditSite(setup: Setup, site: string, onProgress?: (share: number) => void): ZoneReport {
  const { nodes, workloads, database, form, gap } = setup.cluster
  const { storageSurvives = false, siteLabel = ZONE_LABEL } = setup.answers
  const blocked = findBlockedWorkloads(setup, site)
  const { state, runs } = searchOrders(setup, { site, blocked }, onProgress)
  const { api, apiReason, controlPlane } = assessControlPlane(setup, site, state)

  const lostNodes = nodeNamesOn(setup, site)
  const assessVolume = createVolumeAssessor(setup, lostNodes)
  const [lostDns, lostIngresses] = (['dns', 'ingress'] as const).map(role =>
    findInterrupted(workloads, role, lostNodes),
  )
  // Without an API, no pod is created for a webhook to refuse.
  const webhooks = api === 'down' ? [] : findInterruptedWebhooks(setup, site)
  const webhookTargets = new Set(webhooks.flatMap(webhook => webhook.possibleTargets))
  const clusterCaveats = caveatsWhere({
    'no-site': countUnplacedNodes(setup) > 0,
    'api-unknown': api === 'unknown',
    'capacity': !form && nodes.some(node => node.ready && node.nodeFields.allocatable?.cpu === undefined),
  })
  function caveatsOf({ caveats, pods, role, kind }: Workload, i: number) {
    const volumes = pods.flatMap(pod => pod.volumes)
    const unplacedVolumes = volumes.filter(volume => assessVolume(volume) === 'unknown')
    const placementCaveats = caveatsWhere({
      'one-replica': unplacedVolumes.some(volume => volume.hasOneReplica),
      'storage': unplacedVolumes.length > 0,
      'moved-volume': failoverOf(setup) !== 'none' && volumes.some(volume => volume.affinity),
      'dns': lostDns.length > 0 && role !== 'dns',
      'ingress': lostIngresses.length > 0 && role === 'application',
      'webhook': webhookTargets.has(i) && !blocked.has(i),
      // The kubelets keep a DaemonSet's pods as they are, and nothing else is asked of it.
      'api-down': api === 'down' && kind !== 'DaemonSet',
      'partial': gap !== undefined && kind !== 'Job' && pods.every(pod => lostNodes.has(pod.node)),
    })
    return [...caveats, ...placementCaveats, ...clusterCaveats].filter(
      caveat => caveat !== 'storage' || !storageSurvives,
    )
  }
  const assessAll = (storageOutages: LossContext['storageOutages']) =>
    workloads.map((workload, i) =>
      assessWorkload(
        workload,
        runs.map(run => run.results[i]),
        {
          caveats: caveatsOf(workload, i),
          lostNodes,
          isVolumeLost: volume => assessVolume(volume) === 'lost',
          storageOutages,
          blockedBy: blocked.get(i),
          isOnlySite: lostNodes.size === nodes.length,
          isDatabase: workload.name === database?.workload,
        },
      ),
    )
  const siteByNode = indexSites(setup)
  const contextOf = (all: readonly AssessedWorkload[]): ApplicationContext => ({
    all,
    site,
    storageSurvives,
    siteOfPod: pod => siteByNode.get(pod.node)!,
    controlPlaneObstacle: api === 'down' ? 'api' : controlPlane.cause === 'controllers' ? 'controllers' : undefined,
  })

  // Pods stop with what serves their volumes, which may be a file server whose own volume is on Ceph or Longhorn.
  let all = assessAll(new Map())
  let storageOutages = findStorageOutages(contextOf(all))
  if (storageOutages.size > 0) {
    storageOutages = findStorageOutages(contextOf(assessAll(storageOutages)))
    all = assessAll(storageOutages)
  }
  const stoppedStorage = new Set([...storageOutages.values()].flat().map(keyOf))
  const webhookBackends = webhooks.flatMap(({ backends }) => backends.map(i => workloads[i]))
  function assessGroup(members: readonly AssessedWorkload[]) {
    const [{ workload, counts }] = members
    const { application, workloads: reports } = assessApplication(members, contextOf(all))
    const isStorage = workload.membership?.product.csiDriver !== undefined && isStopped(application)
    const dependency = Object.entries({
      'le DNS': lostDns.includes(workload),
      'l’ingress': lostIngresses.includes(workload),
      'un webhook d’admission': webhookBackends.includes(workload) && counts.afterLoss === 0,
      'le stockage': isStorage || reports.some(report => stoppedStorage.has(keyOf(report))),
    }).find(([, applies]) => applies)?.[0]
    // What is already down is not blamed on the loss, but programs still find it among the workloads.
    return members.every(isAlreadyDown)
      ? { applications: [], reports: members.map(({ report }) => report) }
      : { applications: [{ ...application, dependency }], reports }
  }
  const assessed = groupApplications(all).map(assessGroup)
  const formReports = form ? simulateFormProducts(form, site).map(({ report }) => report) : []
  return {
    zone: site,
    siteLabel,
    api,
    apiReason,
    controlPlane,
    applications: sortWorstFirst([
      ...assessed.flatMap(each => each.applications),
      ...formReports.map(report => toApplication(report, false, ['machine', 'machines'])),
    ]),
    workloads: sortWorstFirst([...assessed.flatMap(each => each.reports), ...formReports]),
  }
}

const isAlreadyDown = ({ workload }: AssessedWorkload) =>
  workload.pods.length === 0 && !workload.caveats.includes('no-pods')
