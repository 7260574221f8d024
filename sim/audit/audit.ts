/**
 * Audits a user's cluster: simulates the loss of each site, then its isolation, in the Kubernetes model (`platform`).
 * Each loss is run in several eviction and scheduling orders, and the worst is reported. A caveat flags something that
 * is not modelled and could change a result. The report's fields call a site a `zone`.
 */
import { SECOND } from '../kernel/time.ts'
import { ZONE_LABEL } from '../worlds/platform/kubernetes/node-spec.ts'
import { assessApplication, groupApplications, type AssessedApplication } from './rules/product-rules.ts'
import { assessControlPlane, auditIsolation } from './rules/control-plane.ts'
import { findBlockedWorkloads, findInterrupted, findInterruptedWebhooks } from './facts/interruptions.ts'
import { groupBy } from './group-by.ts'
import { isWitnessAssumed } from './infrastructure.ts'
import { checkCount, LIMITS } from './input/limits.ts'
import { checkLeaderService } from './rules/leader-service.ts'
import { listNotes, listUnseen } from './wording/notes.ts'
import { followLinks } from './rules/propagation.ts'
import { searchOrders } from './simulation/search.ts'
import { restartSecondsOf } from './simulation/site-loss.ts'
import { countUnplacedNodes, indexSites, listSites, listSiteSetups, nodeNamesOn } from './sites.ts'
import { listFindings, sortZones } from './wording/summary.ts'
import { checkTiebreakers } from './rules/tiebreakers.ts'
import type { Report, Setup, ZoneReport } from './types.ts'
import { findStorageOutages, isSystemVouchedFor } from './facts/volumes.ts'
import { explainWait, listStartLinks, settleWaits, type Waits } from './rules/waits.ts'
import { markWitnessDoubts } from './wording/witness.ts'
import { isStopped, keyOf, sortWorstFirst } from './wording/text.ts'
import type { ApplicationContext, AssessedWorkload } from './rules/workload-rules.ts'
import { createWorkloadAssessor } from './facts/loss.ts'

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
  const openClasses = [
    ...new Set(zones.flatMap(zone => zone.workloads.flatMap(each => each.storageClasses ?? []))),
  ].sort()
  return {
    clusterName: setup.cluster.name,
    survives: isComplete && listFindings(zones).length === 0,
    isComplete,
    zones: sortZones(zones),
    alreadyBroken: workloads
      .filter(({ pods, desired, caveats }) => pods.length < desired && !caveats.includes('no-pods'))
      .map(({ namespace, kind, name, pods, desired }) => ({ namespace, kind, name, ready: pods.length, desired })),
    cuts: setups.flatMap(each => {
      const sites = listSites(each)
      // Two sites have only one link.
      return (sites.length > 2 ? sites : sites.slice(0, -1)).map(site => auditIsolation(each, site))
    }),
    storageClasses: [...new Set([...openClasses, ...Object.keys(setup.answers.storageClasses ?? {})])].sort(),
    unseen: listUnseen(setups[0], openClasses),
    notes: listNotes(setups, zones),
  }
}

export function auditSite(setup: Setup, site: string, onProgress?: (share: number) => void): ZoneReport {
  const report = assessLoss(setup, site, onProgress)
  if (!isWitnessAssumed(setup)) return report
  return markWitnessDoubts(report, assessLoss({ ...setup, answers: { ...setup.answers, witness: site } }, site))
}

function assessLoss(setup: Setup, site: string, onProgress?: (share: number) => void): ZoneReport {
  const { workloads } = setup.cluster
  const { siteLabel = ZONE_LABEL } = setup.answers
  const blocked = findBlockedWorkloads(setup, site)
  const { state, runs } = searchOrders(setup, { site, blocked }, onProgress)
  const { api, apiReason, controlPlane } = assessControlPlane(setup, site, state)

  const lostNodes = nodeNamesOn(setup, site)
  const [lostDns, lostIngresses] = (['dns', 'ingress'] as const).map(role =>
    findInterrupted(workloads, role, lostNodes),
  )
  // Without an API, no pod is created for a webhook to refuse.
  const webhooks = api === 'down' ? [] : findInterruptedWebhooks(setup, site)
  const results = runs.map(run => run.results)
  const assessAll = createWorkloadAssessor(setup, { site, api, blocked, results, lostDns, lostIngresses, webhooks })
  const siteByNode = indexSites(setup)
  const contextOf = (all: readonly AssessedWorkload[]): ApplicationContext => ({
    all,
    site,
    detectionSeconds: (controlPlane.outageSeconds ?? 0) + state.settings.nodeMonitorGracePeriod / SECOND,
    restartSecondsOf: nodes => restartSecondsOf(state, nodes),
    isVouchedFor: member => isSystemVouchedFor(setup, member),
    siteOfPod: pod => siteByNode.get(pod.node)!,
    controlPlaneObstacle: api === 'down' ? 'api' : controlPlane.cause === 'controllers' ? 'controllers' : undefined,
  })

  function assess(waits: Waits) {
    // Pods stop with what serves their volumes, which may be a file server whose own volume is on Ceph or Longhorn.
    let all = assessAll(new Map(), waits)
    let storageOutages = findStorageOutages(contextOf(all))
    if (storageOutages.size > 0) {
      storageOutages = findStorageOutages(contextOf(assessAll(storageOutages, waits)))
      all = assessAll(storageOutages, waits)
    }
    const context = contextOf(all)
    const waitByMember = new Map([...waits].map(([i, wait]) => [all[i], wait]))
    const alone = groupApplications(all).map(members =>
      explainWait(
        checkLeaderService(assessApplication(members, context), context),
        sortWorstFirst(members.flatMap(member => waitByMember.get(member) ?? [])).at(0),
      ),
    )
    const dnsPositions = lostDns.map(workload => workloads.indexOf(workload))
    const hasStaleEndpoints = context.controlPlaneObstacle !== undefined
    return {
      storageOutages,
      ...followLinks(checkTiebreakers(alone, context), { all, lostNodes, lostDns: dnsPositions, hasStaleEndpoints }),
    }
  }
  const restarting = [...workloads.keys()].filter(
    i => api !== 'down' && !blocked.has(i) && workloads[i].pods.some(pod => lostNodes.has(pod.node)),
  )
  const { applications, storageOutages } = settleWaits(listStartLinks(setup.cluster, restarting), assess)
  const stoppedStorage = new Set([...storageOutages.values()].flat().map(keyOf))
  const webhookBackends = webhooks.flatMap(({ backends }) => backends.map(i => workloads[i]))
  function toLines({ members, application, workloads: reports }: AssessedApplication) {
    // What is already down is not blamed on the loss, but programs still find it among the workloads.
    if (members.every(isAlreadyDown)) return { applications: [], reports: members.map(({ report }) => report) }
    const [{ workload, counts }] = members
    const isStorage = workload.membership?.product.csiDriver !== undefined && isStopped(application)
    const dependency = Object.entries({
      'le DNS': lostDns.includes(workload),
      'l’ingress': lostIngresses.includes(workload),
      'un webhook d’admission': webhookBackends.includes(workload) && counts.afterLoss === 0,
      'le stockage': isStorage || reports.some(report => stoppedStorage.has(keyOf(report))),
    }).find(([, applies]) => applies)?.[0]
    const volumes =
      storageOutages.size > 0 ? members.flatMap(each => each.workload.pods.flatMap(pod => pod.volumes)) : []
    const providers = volumes.flatMap(volume => storageOutages.get(volume) ?? []).map(outage => outage.provider)
    const dependsOn = [...groupBy([...(application.dependsOn ?? []), ...providers], keyOf).values()].map(([id]) => id)
    const names = members.map(each => each.workload.name)
    return {
      applications: [{ ...application, dependency, dependsOn, release: workload.release, workloads: names }],
      reports,
    }
  }
  const assessed = applications.map(toLines)
  return {
    zone: site,
    siteLabel,
    api,
    apiReason,
    controlPlane,
    applications: sortWorstFirst(assessed.flatMap(each => each.applications)),
    workloads: sortWorstFirst(assessed.flatMap(each => each.reports)),
  }
}

const isAlreadyDown = ({ workload }: AssessedWorkload) =>
  workload.pods.length === 0 && !workload.caveats.includes('no-pods')
