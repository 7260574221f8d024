/** What is left of a workload, once the outages of its storage and of what its new pods need are known. */
import { isStopped, sortWorstFirst } from '../model/outcomes.ts'
import type { Volume } from '../model/types.ts'
import { mayHoldData, usesNodeFolder } from '../products/traits.ts'
import type { SimulationResult } from '../simulation/diagnosis.ts'
import { compareWorstFirst } from '../simulation/site-loss.ts'
import type { DataFacts, LossFacts, Outage, StorageOutages, Wait, WorkloadFacts } from './facts.ts'
import { weighMajority } from './tolerance.ts'

const ALL_REPLICAS_LOST: Outage = { outcome: 'down', outageSeconds: null }

export function findWorkloadFacts(loss: LossFacts, storageOutages: StorageOutages, wait?: Wait): WorkloadFacts {
  const { workload, cluster, lostPods } = loss
  const { pods, signs } = workload
  const outagesOf = (volume: Volume) =>
    loss.goneVolumes.includes(volume) ? ALL_REPLICAS_LOST : (storageOutages.get(volume) ?? [])
  const outagesByPod = pods.map(pod => (cluster.losesNodeDisks ? [ALL_REPLICAS_LOST] : pod.volumes.flatMap(outagesOf)))
  const survivorCount = pods.filter((pod, i) => outagesByPod[i].length === 0 && !cluster.lostNodes.has(pod.node)).length
  const storageOutage = sortWorstFirst(outagesByPod.flat()).at(0)
  const results = loss.simulated.map(each => discountWait(discountStorage(each, survivorCount, storageOutage), wait))
  const [worst] = results.toSorted(compareWorstFirst)
  // On three sites, a workload is meant to do without the pods of one of them.
  const losesOnlyItsShare = loss.isOnThreeSites && survivorCount > 0 && 2 * survivorCount >= pods.length
  const data = weighData(loss, survivorCount, losesOnlyItsShare)
  const needsNewPods = lostPods > 0 && !losesOnlyItsShare
  return {
    ...loss,
    signs,
    data,
    results,
    worst,
    wait,
    survivorCount,
    losesPods: lostPods > 0,
    needsNewPods,
    needsNodeFolder: usesNodeFolder(workload) && (needsNewPods || data.isUnsettled),
    // Each pod of a StatefulSet may have its own share of the work, which no other takes over.
    sparesLostPods: data.holds || (losesOnlyItsShare && (data.isProved || workload.model.kind !== 'statefulset')),
    storageReturn: storageOutage && !isStopped(storageOutage) ? storageOutage : undefined,
    mayNotStart: wait?.outcome === 'conditional' && results.some(each => each.servingAtEnd > each.servingAfterLoss),
    risks: results.flatMap(each => each.risks),
  }
}

/** Whether pods that may vote or copy each other keep enough members. */
function weighData(loss: LossFacts, left: number, isItsShare: boolean): DataFacts {
  const { workload, lostPods, isOnThreeSites } = loss
  const { signs, membership, proof, desired, traits, hasIndependentPods } = workload
  // The replicas of a known product without votes, such as Prometheus, need no majority.
  const isProved = Boolean(membership && proof)
  const losesMembers = lostPods > 0 && !isProved && Boolean(signs.hasMembers || signs.sharesNodeData)
  const keepsMajority = 2 * left > desired
  const mayHold = losesMembers && keepsMajority && (isOnThreeSites || lostPods === 1)
  const { isSettled: holds, assumed } = mayHold ? weighMajority(loss) : { isSettled: false }
  // A majority is enough for members that have no data to lose.
  const hasNothingToLose = hasIndependentPods || (isItsShare && keepsMajority && !mayHoldData(workload))
  return {
    isProved,
    holds,
    assumed,
    isUnsettled: losesMembers && !holds,
    isAtRisk: losesMembers && !holds && !hasNothingToLose,
    exceedsParity: mayHold && !holds && traits.$replication?.endsWith('drives'),
    assumesParity: holds && traits.$replication === 'default-drives',
  }
}

/** The simulator has no storage system: pods whose volume stops with the site are taken out of its counts here. */
function discountStorage(result: SimulationResult, survivorCount: number, outage?: Outage): SimulationResult {
  if (outage === undefined) return result
  const stalled = { ...result, servingAfterLoss: survivorCount }
  if (!isStopped(outage)) return prolong(stalled, outage)
  const servingAfterFencing = outage.outcome === 'down' ? survivorCount : result.servingAfterFencing
  return { ...stalled, servingAtEnd: survivorCount, servingAfterFencing, placementObstacle: 'storage-down' }
}

/** The simulator starts every pod that has a node: those that wait for a service are taken out of its counts here. */
function discountWait(result: SimulationResult, wait?: Outage): SimulationResult {
  if (wait?.outcome === 'recovers') return prolong(result, wait)
  if (wait === undefined || !isStopped(wait)) return result
  const { servingAfterLoss, servingAtEnd, servingAfterFencing } = result
  const afterFencing = wait.outcome === 'down' ? servingAfterLoss : servingAfterFencing
  if (servingAtEnd <= servingAfterLoss && servingAfterFencing <= afterFencing) return result
  return { ...result, servingAtEnd: servingAfterLoss, servingAfterFencing: afterFencing, placementObstacle: 'start' }
}

const prolong = (result: SimulationResult, { outageSeconds }: Outage): SimulationResult =>
  result.servingAfterLoss > 0
    ? result
    : { ...result, outageSeconds: Math.max(result.outageSeconds, outageSeconds ?? 0) }
