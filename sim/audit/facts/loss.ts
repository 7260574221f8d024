/** What the loss of a site takes from each workload and from what it stands on, before any other one is judged. */
import { groupBy } from '../model/group-by.ts'
import { failoverOf, stopsStorage } from '../model/infrastructure.ts'
import { countUnplacedNodes, indexSites, nodeNamesOn } from '../model/sites.ts'
import type { Setup, Workload, ZoneReport } from '../model/types.ts'
import { keyOf } from '../model/workload-id.ts'
import { mayBePublished, needsDns, productOf } from '../products/traits.ts'
import type { SimulationResult } from '../simulation/diagnosis.ts'
import type { Loss } from '../simulation/site-loss.ts'
import type { ClusterFacts, LossFacts, SiteLoss } from './facts.ts'
import { findInterrupted, findInterruptedWebhooks, findLostIngresses } from './interruptions.ts'
import { hasLeadingRole, hasSeveralPrimaries, mayLoseOtherMembers } from './tolerance.ts'
import { createVolumeAssessor } from './volumes.ts'

interface SimulatedLoss extends Loss {
  readonly api: ZoneReport['api']
  /** By order, then by workload. */
  readonly results: readonly (readonly SimulationResult[])[]
}

export function findLossFacts(setup: Setup, { site, api, blocked, results }: SimulatedLoss): SiteLoss {
  const { nodes, workloads, missing, absentNodes } = setup.cluster
  const [lostNodes, siteByNode] = [nodeNamesOn(setup, site), indexSites(setup)]
  const failover = failoverOf(setup, site)
  const assessVolume = createVolumeAssessor(setup, site)
  const lostDns = findInterrupted(workloads, 'dns', lostNodes)
  const lostIngresses = findLostIngresses(workloads, lostNodes)
  // Without an API, no pod is created for a webhook to refuse.
  const webhooks = api === 'down' ? [] : findInterruptedWebhooks(setup, site)
  const webhookTargets = new Set(webhooks.flatMap(webhook => webhook.possibleTargets))
  const isOnThreeSites = (names: readonly string[]) => new Set(names.map(name => siteByNode.get(name))).size >= 3
  const workers = nodes.filter(({ ready, nodeFields }) => ready && !nodeFields.taints?.length)
  const hasWorkersOnThreeSites = isOnThreeSites(workers.map(node => node.name))
  const lostZones = new Set(nodes.filter(node => lostNodes.has(node.name)).map(node => node.zone))
  const cluster: ClusterFacts = {
    api,
    lostNodes,
    isOnlySite: lostNodes.size === nodes.length,
    isZoneLabelled: !lostZones.has('') && nodes.every(node => lostNodes.has(node.name) || !lostZones.has(node.zone)),
    hasUnplacedNodes: countUnplacedNodes(setup) + absentNodes.length > 0,
    lacksCapacity: nodes.some(node => node.ready && node.nodeFields.allocatable?.cpu === undefined),
    losesNodeDisks: failover === 'all' && stopsStorage(setup, site),
  }

  // The pods of a namespace that the dump lacks take room. A user who accepts that gap has accepted this doubt.
  const hasUnseenPods = missing?.namespaces.some(name => !setup.answers.acceptedGaps?.includes(name)) ?? false
  const losesPods = (i: number) => workloads[i].pods.some(pod => lostNodes.has(pod.node))

  function factsOf(workload: Workload, i: number, simulated: readonly SimulationResult[]): LossFacts {
    const { pods, role, kind, signs, links = [], gates = [], calledNodes = [] } = workload
    const lostPods = pods.filter(pod => lostNodes.has(pod.node)).length
    const volumes = groupBy(new Set(pods.flatMap(pod => pod.volumes)), assessVolume)
    const [stranded, gone, unplaced] = (['stranded', 'lost', 'unknown'] as const).map(fate => volumes.get(fate) ?? [])
    return {
      cluster,
      workload,
      simulated,
      blockedBy: blocked.get(i),
      lostPods,
      lostVolumes: new Set([...stranded, ...gone].map(volume => volume.name)).size,
      goneVolumes: gone,
      unplacedVolumes: unplaced,
      isOnThreeSites: hasWorkersOnThreeSites || isOnThreeSites(pods.map(pod => pod.node)),
      movesPinnedVolume: failover !== 'none' && pods.some(pod => pod.volumes.some(volume => volume.affinity)),
      // Where the dump shows that a workload needs the DNS or an ingress, its links give a firm verdict instead.
      mayLoseDns: lostDns.length > 0 && role !== 'dns' && !needsDns(links),
      mayLoseIngress: lostIngresses.some(each => each.signs.hasUnseenRoutes) && mayBePublished(workload),
      // The lost pods of a DaemonSet are not replaced, so a webhook has nothing to refuse.
      mayLoseWebhook: webhookTargets.has(i) && !blocked.has(i) && kind !== 'DaemonSet',
      mayReachLostPods:
        [...links, ...gates].some(link => link.lacksService && link.backends.some(losesPods)) ||
        (signs.lacksService === true &&
          pods.some(pod => lostNodes.has(pod.node) && hasLeadingRole(pod)) &&
          pods.length > 1),
      lostCalledNodes: [...new Set(calledNodes.filter(names => names.every(name => lostNodes.has(name))).flat())],
      mayLoseOtherMembers: mayLoseOtherMembers(workload, workloads, lostNodes),
      hasSeveralPrimaries: lostPods > 0 && hasSeveralPrimaries(workload, workloads),
      mayLackRoom: hasUnseenPods && kind !== 'Job' && lostPods === pods.length,
    }
  }

  const splitSets = groupBy(
    [...workloads.keys()].filter(i => workloads[i].application && !productOf(workloads[i])),
    i => keyOf(workloads[i].application!),
  )
  const resultsOf = (i: number) => results.map(order => order[i])
  return {
    interrupted: { lostDns, lostIngresses, webhooks },
    workloads: workloads.map((workload, i) => factsOf(workload, i, resultsOf(i))),
    sets: [...splitSets.values()].map(positions => {
      const merged = results.map(order => mergeResults(positions.map(i => order[i])))
      return { positions, facts: factsOf(mergeMembers(positions.map(i => workloads[i])), positions[0], merged) }
    }),
  }
}

function mergeMembers(members: readonly Workload[]): Workload {
  const signs = members.flatMap(({ signs }) => Object.entries(signs).filter(([, isShown]) => isShown))
  return {
    ...members[0],
    ...members[0].application,
    desired: members.reduce((total, { desired }) => total + desired, 0),
    pods: members.flatMap(({ pods }) => pods),
    nodeFolders: [...new Set(members.flatMap(({ nodeFolders = [] }) => nodeFolders))],
    proof: members.toSorted((a, b) => (a.proof?.losses ?? 0) - (b.proof?.losses ?? 0))[0].proof,
    signs: { ...Object.fromEntries(signs), ...(members[0].isStateful && { hasMembers: true }) },
  }
}

function mergeResults(results: readonly SimulationResult[]): SimulationResult {
  const total = (key: keyof SimulationResult & `serving${string}`) => results.reduce((all, each) => all + each[key], 0)
  return {
    ...(results.find(each => each.servingAtEnd < each.servingBefore) ?? results[0]),
    servingBefore: total('servingBefore'),
    servingAfterLoss: total('servingAfterLoss'),
    servingAtEnd: total('servingAtEnd'),
    servingAfterFencing: total('servingAfterFencing'),
    outageSeconds: Math.min(...results.map(each => each.outageSeconds)),
    settledSeconds: Math.max(...results.map(each => each.settledSeconds)),
    risks: results.flatMap(each => each.risks),
  }
}
