/** Gathers what the loss of a site means for each workload, beyond its pod counts, and has each one assessed. */
import { caveatsWhere } from '../wording/caveats.ts'
import { hasUnseenRoutes, mayBePublished } from './interruptions.ts'
import type { SimulationResult } from '../simulation/diagnosis.ts'
import { groupBy } from '../group-by.ts'
import { failoverOf, stopsStorage } from '../infrastructure.ts'
import type { Loss } from '../simulation/site-loss.ts'
import { countUnplacedNodes, indexSites, nodeNamesOn } from '../sites.ts'
import { hasSeveralPrimaries, mayLoseOtherMembers } from './tolerance.ts'
import { needsApi, needsDns, productOf } from './traits.ts'
import type { Setup, Webhook, Workload, ZoneReport } from '../types.ts'
import { createVolumeAssessor } from './volumes.ts'
import { keyOf, sortWorstFirst } from '../wording/text.ts'
import { assessWorkload, mergeMembers, type AssessedWorkload, type LossContext } from '../rules/workload-rules.ts'

interface SimulatedLoss extends Loss {
  readonly api: ZoneReport['api']
  /** By order, then by workload. */
  readonly results: readonly (readonly SimulationResult[])[]
  /** What is left without a pod. */
  readonly lostDns: readonly Workload[]
  readonly lostIngresses: readonly Workload[]
  readonly webhooks: readonly Webhook[]
}

/** Returns a function, because outages of storage and waits are known only once their providers are assessed. */
export function createWorkloadAssessor(setup: Setup, simulated: SimulatedLoss) {
  const { nodes, workloads, gap } = setup.cluster
  const { site, api, blocked, results, lostDns, lostIngresses, webhooks } = simulated
  const lostNodes = nodeNamesOn(setup, site)
  const failover = failoverOf(setup, site)
  const losesNodeDisks = failover === 'all' && stopsStorage(setup, site)
  const assessVolume = createVolumeAssessor(setup, site)
  const losesUnroutedIngress = lostIngresses.some(ingress => hasUnseenRoutes(setup.cluster, ingress))
  const webhookTargets = new Set(webhooks.flatMap(webhook => webhook.possibleTargets))
  const clusterCaveats = caveatsWhere({
    'no-site': countUnplacedNodes(setup) > 0,
    'api-unknown': api === 'unknown',
    'capacity': nodes.some(node => node.ready && node.nodeFields.allocatable?.cpu === undefined),
  })
  function caveatsOf(workload: Workload, i: number) {
    const { caveats, pods, role, kind, links = [] } = workload
    const placementCaveats = caveatsWhere({
      'moved-volume': failover !== 'none' && pods.some(pod => pod.volumes.some(volume => volume.affinity)),
      // Where the dump shows that a workload needs the DNS or an ingress, `followLinks` gives a firm verdict instead.
      'dns': lostDns.length > 0 && role !== 'dns' && !needsDns(links),
      'ingress': losesUnroutedIngress && mayBePublished(workload),
      // The lost pods of a DaemonSet are not replaced, so a webhook has nothing to refuse.
      'webhook': webhookTargets.has(i) && !blocked.has(i) && kind !== 'DaemonSet',
      'members': mayLoseOtherMembers(workload, workloads, lostNodes),
      'primaries': pods.some(pod => lostNodes.has(pod.node)) && hasSeveralPrimaries(workload, workloads),
      'api-down': api === 'down' && needsApi(workload),
      'partial': gap !== undefined && kind !== 'Job' && pods.every(pod => lostNodes.has(pod.node)),
    })
    return [...caveats, ...placementCaveats, ...clusterCaveats]
  }
  const siteByNode = indexSites(setup)
  const countSites = (names: readonly string[]) => new Set(names.map(name => siteByNode.get(name))).size
  const workers = nodes.filter(({ ready, nodeFields }) => ready && !nodeFields.taints?.length)
  const hasWorkersOnThreeSites = countSites(workers.map(node => node.name)) >= 3
  const splitSets = groupBy(
    [...workloads.keys()].filter(i => workloads[i].application && !productOf(workloads[i])),
    i => keyOf(workloads[i].application!),
  )
  return function assessAll(
    storageOutages: LossContext['storageOutages'],
    waits: ReadonlyMap<number, LossContext['wait']>,
  ): AssessedWorkload[] {
    const lossOf = (workload: Workload, i: number): LossContext => ({
      caveats: caveatsOf(workload, i),
      lostNodes,
      losesNodeDisks,
      assessVolume,
      storageOutages,
      blockedBy: blocked.get(i),
      wait: waits.get(i),
      isOnlySite: lostNodes.size === nodes.length,
      isOnThreeSites: hasWorkersOnThreeSites || countSites(workload.pods.map(pod => pod.node)) >= 3,
    })
    const all = workloads.map((workload, i) =>
      assessWorkload(
        workload,
        results.map(order => order[i]),
        lossOf(workload, i),
      ),
    )
    for (const positions of splitSets.values()) {
      const members = positions.map(i => workloads[i])
      const { workload, results: merged } = mergeMembers(
        members,
        results.map(order => positions.map(i => order[i])),
      )
      const loss = lossOf(workload, positions[0])
      const caveats = [
        ...loss.caveats,
        ...members.flatMap(each => each.caveats),
        ...caveatsWhere({ quorum: workload.isStateful }),
      ]
      const wait = sortWorstFirst(positions.flatMap(i => waits.get(i) ?? [])).at(0)
      const { report } = assessWorkload(workload, merged, { ...loss, caveats, wait })
      for (const i of positions) all[i] = { ...all[i], setReport: report }
    }
    return all
  }
}
