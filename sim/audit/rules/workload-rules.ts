/**
 * Turns a workload's pod counts after a simulated site loss into its line of the audit report: outcome, cause and
 * French explanation. Caveats (factors that are not modelled) can make the outcome conditional or unknown.
 */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import type { Cause } from '../wording/causes.ts'
import { CAVEATS, caveatsWhere, type Caveat } from '../wording/caveats.ts'
import { isLoneDatabase } from '../facts/databases.ts'
import type { SimulationResult } from '../simulation/diagnosis.ts'
import type { Product } from '../facts/products.ts'
import { compareWorstFirst } from '../simulation/site-loss.ts'
import { losesPrimary, weighMajority } from '../facts/tolerance.ts'
import { hasSignOfMajority, matches, mayHoldData } from '../facts/traits.ts'
import type { Outcome, ReadyPod, Volume, VolumeFate, Workload, WorkloadReport } from '../types.ts'
import { folderQuestion, isStopped, lossText, sortWorstFirst } from '../wording/text.ts'

type StorageOutage = Pick<WorkloadReport, 'outcome' | 'caveats' | 'outageSeconds'>

const ALL_REPLICAS_LOST: StorageOutage = { outcome: 'down', caveats: [], outageSeconds: null }
/** With a third of the pods lost, these keep them from returning in any cluster that is spread as it should be. */
const SPREAD_CAUSES: readonly Cause[] = [
  'affinity',
  'spread',
  'host-port',
  'no-node',
  'volume-zone',
  'fencing',
  'toleration',
  'start',
]

export interface LossContext {
  readonly caveats: readonly Caveat[]
  readonly lostNodes: ReadonlySet<string>
  /** Every node is a VM on a stretched storage that stops. */
  readonly losesNodeDisks: boolean
  readonly assessVolume: (volume: Volume) => VolumeFate
  /** Its pods, or the cluster's workers, are on three sites or more. */
  readonly isOnThreeSites: boolean
  readonly storageOutages: ReadonlyMap<Volume, readonly StorageOutage[]>
  readonly blockedBy?: Cause
  /** How the worst of what its new pods need fares. */
  readonly wait?: Pick<WorkloadReport, 'outcome' | 'outageSeconds'>
  readonly isOnlySite: boolean
}

/** Serving pods. Where the simulation cannot be trusted, no lost pod is assumed to return. */
export type PodCounts = Readonly<Record<'desired' | 'before' | 'afterLoss' | 'atEnd' | 'afterFencing', number>>

export interface AssessedWorkload {
  readonly workload: Workload
  readonly report: WorkloadReport
  readonly counts: PodCounts
  /** For a member of a split set that is no known product: the report of the whole set. */
  readonly setReport?: WorkloadReport
}

export interface ApplicationContext {
  readonly siteOfPod: (pod: ReadyPod) => string
  readonly site: string
  /** Why nothing can act through the API, if that is so. */
  readonly controlPlaneObstacle?: 'api' | 'controllers'
  /** How long Kubernetes takes to see that a node is lost, once any outage of the API is added. */
  readonly detectionSeconds: number
  /** How long these lost nodes take to run again elsewhere. Undefined if they do not fail over. */
  readonly restartSecondsOf: (nodes: readonly string[]) => number | undefined
  /** Whether the user said that the storage system of this member survives. */
  readonly isVouchedFor: (member: Workload) => boolean
  /** Every workload of the cluster, among which operators are looked for. */
  readonly all: readonly AssessedWorkload[]
}

export const votersOf = (members: readonly AssessedWorkload[]) =>
  members.filter(({ workload }) => workload.membership?.isVoter)
export const copiesOf = (members: readonly AssessedWorkload[]) =>
  members.filter(({ workload }) => workload.membership?.holdsData)
export const operatorsOf = ({ operator }: Product, all: readonly AssessedWorkload[]) =>
  all.filter(({ workload }) => matches(operator, workload.traits))

export const nodeFoldersOf = (members: readonly AssessedWorkload[]) => [
  ...new Set(members.flatMap(({ report }) => report.nodeFolders ?? [])),
]

export const sum = (members: readonly AssessedWorkload[], key: keyof PodCounts) =>
  members.reduce((total, { counts }) => total + counts[key], 0)

export function assessWorkload(
  workload: Workload,
  simulated: readonly SimulationResult[],
  context: LossContext,
): AssessedWorkload {
  const { namespace, kind, name, desired, pods } = workload
  const lostPods = pods.filter(pod => context.lostNodes.has(pod.node)).length
  const volumes = pods.flatMap(pod => pod.volumes).map(volume => ({ ...volume, fate: context.assessVolume(volume) }))
  const lostVolumes = new Set(
    volumes.filter(({ fate }) => fate === 'stranded' || fate === 'lost').map(each => each.name),
  ).size
  const unplacedVolumes = volumes.filter(({ fate }) => fate === 'unknown')
  const { results: mounted, survivorCount } = discountStalledPods(workload, simulated, context)
  const results = mounted.map(result => discountWaitingPods(result, context))
  const [worst] = results.toSorted(compareWorstFirst)
  const candidateCaveats = new Set([
    ...caveatsWhere({
      'one-replica': unplacedVolumes.some(volume => volume.replicaCount === 1),
      'storage': unplacedVolumes.length > 0,
    }),
    ...context.caveats,
    ...results.flatMap(result => result.caveats),
    ...caveatsWhere({
      order: results.some(result => result.servingAtEnd !== worst.servingAtEnd),
      mismatch: results.some(result => result.servingBefore !== pods.length),
    }),
  ])
  // On three sites, a workload is meant to do without the pods of one of them.
  const losesOnlyItsShare = context.isOnThreeSites && survivorCount > 0 && 2 * survivorCount >= pods.length
  const keepsMajority = 2 * survivorCount > desired
  // The replicas of a known product without votes, such as Prometheus, need no majority.
  const isProvedProduct = Boolean(workload.membership && workload.proof)
  if (isProvedProduct) candidateCaveats.delete('quorum')
  const mayHold =
    candidateCaveats.has('quorum') && lostPods > 0 && keepsMajority && (context.isOnThreeSites || lostPods === 1)
  const { isSettled: holds, assumption } = mayHold ? weighMajority(workload, context.lostNodes) : { isSettled: false }
  const assumesParity = workload.traits.$replication === 'default-drives'
  if (mayHold && !holds && (assumesParity || workload.traits.$replication === 'drives')) candidateCaveats.add('parity')
  if (holds && assumesParity) candidateCaveats.add('default-parity')
  function applies(caveat: Caveat): boolean {
    const { onlyIfPodsLost, isAboutNewPods, makesOutcomeUnknown } = CAVEATS[caveat]
    if (onlyIfPodsLost && lostPods === 0) return false
    if (caveat === 'longhorn-policy') return worst.servingAtEnd === 0 && worst.servingAfterFencing > 0
    if (caveat === 'quorum' && workload.hasIndependentPods) return false
    if (caveat === 'local-disk' && candidateCaveats.has('quorum') && !holds) return true
    // A majority is enough for members that have no data to lose.
    if (caveat === 'quorum') return !holds && !(losesOnlyItsShare && keepsMajority && !mayHoldData(workload))
    return !(losesOnlyItsShare && isAboutNewPods && !makesOutcomeUnknown && caveat !== 'order')
  }
  const caveats = [...candidateCaveats].filter(applies)
  if (caveats.includes('quorum') && survivorCount > 0 && losesPrimary(workload, context.lostNodes))
    caveats.unshift('failover')
  const nodeFolders = caveats.includes('local-disk') ? workload.nodeFolders : undefined
  // A folder alone raises a doubt about the data, but none about a majority.
  if (nodeFolders && caveats.includes('quorum') && !hasSignOfMajority(workload))
    caveats[caveats.indexOf('quorum')] = 'node-data'
  const storageClasses = [...new Set(unplacedVolumes.map(volume => volume.storageClass))]
  const facts = { namespace, kind, name, desired, lostPods, lostVolumes, caveats, storageClasses, nodeFolders }
  // What the model ignores about placement only adds constraints, so it cannot save pods that no node can take.
  const blockingCaveats = caveats.filter(
    caveat => CAVEATS[caveat].makesOutcomeUnknown && !(worst.placementObstacle && CAVEATS[caveat].onlyIfPodsLost),
  )
  const counts = {
    desired,
    before: pods.length,
    afterLoss: survivorCount,
    atEnd: survivorCount,
    afterFencing: survivorCount,
  }
  if (blockingCaveats.length > 0) {
    const reason = appendCaveats(`Non évalué. ${lossText([facts])}`.trim(), blockingCaveats)
    const noCounts = { readyAfterLoss: null, readyAtEnd: null, readyAtBest: null, outageSeconds: null }
    return { workload, counts, report: { ...facts, ...noCounts, outcome: 'unknown', cause: 'not-modelled', reason } }
  }
  // Each pod of a StatefulSet may have its own share of the work, which no other takes over.
  const sparesLostPods = holds || (losesOnlyItsShare && (isProvedProduct || workload.model.kind !== 'statefulset'))
  const { outcome, cause, text } = judge(workload, { ...worst, caveats }, context, lostPods, sparesLostPods)
  const isShort = outcome === 'degraded' || isStopped({ outcome })
  return {
    workload,
    counts: { ...counts, atEnd: worst.servingAtEnd, afterFencing: worst.servingAfterFencing },
    report: {
      ...facts,
      readyAfterLoss: worst.servingAfterLoss,
      readyAtEnd: worst.servingAtEnd,
      readyAtBest: Math.max(...results.map(result => result.servingAtEnd)),
      outageSeconds: isStopped({ outcome }) ? null : worst.outageSeconds,
      assumption: caveats.includes('quorum')
        ? assumption
        : caveats.includes('default-parity')
          ? CAVEATS['default-parity'].assumption
          : undefined,
      outcome,
      cause,
      reason: appendCaveats(
        `${lossText([facts])} ${text}`.trim(),
        caveats.filter(caveat => !isShort || caveat !== 'api-down'),
        nodeFolders,
      ),
    },
  }
}

/** The members of a split set as one workload, with their results added up in each order. */
export function mergeMembers(members: readonly Workload[], results: readonly (readonly SimulationResult[])[]) {
  const workload: Workload = {
    ...members[0],
    ...members[0].application,
    desired: members.reduce((total, { desired }) => total + desired, 0),
    pods: members.flatMap(({ pods }) => pods),
    nodeFolders: [...new Set(members.flatMap(({ nodeFolders = [] }) => nodeFolders))],
    proof: members.toSorted((a, b) => (a.proof?.losses ?? 0) - (b.proof?.losses ?? 0))[0].proof,
  }
  const merged = results.map((order): SimulationResult => {
    const total = (key: keyof SimulationResult & `serving${string}`) => order.reduce((all, each) => all + each[key], 0)
    const affected = order.find(each => each.servingAtEnd < each.servingBefore) ?? order[0]
    return {
      ...affected,
      servingBefore: total('servingBefore'),
      servingAfterLoss: total('servingAfterLoss'),
      servingAtEnd: total('servingAtEnd'),
      servingAfterFencing: total('servingAfterFencing'),
      outageSeconds: Math.min(...order.map(each => each.outageSeconds)),
      settledSeconds: Math.max(...order.map(each => each.settledSeconds)),
      caveats: order.flatMap(each => each.caveats),
    }
  })
  return { workload, results: merged }
}

/** The simulator has no storage system: pods whose volume stops with the site are taken out of its counts here. */
function discountStalledPods({ pods }: Workload, results: readonly SimulationResult[], context: LossContext) {
  const outagesOf = (volume: Volume) =>
    context.assessVolume(volume) === 'lost' ? [ALL_REPLICAS_LOST] : (context.storageOutages.get(volume) ?? [])
  const outagesByPod = pods.map(pod => (context.losesNodeDisks ? [ALL_REPLICAS_LOST] : pod.volumes.flatMap(outagesOf)))
  const survivorCount = pods.filter((pod, i) => outagesByPod[i].length === 0 && !context.lostNodes.has(pod.node)).length
  const outage = sortWorstFirst(outagesByPod.flat()).at(0)
  if (outage === undefined) return { results, survivorCount }
  const discount = (result: SimulationResult): Partial<SimulationResult> =>
    isStopped(outage)
      ? {
          servingAtEnd: survivorCount,
          servingAfterFencing: outage.outcome === 'down' ? survivorCount : result.servingAfterFencing,
          placementObstacle: 'storage-down',
        }
      : {
          waitsForStorage: true,
          outageSeconds: Math.max(result.outageSeconds, survivorCount > 0 ? 0 : (outage.outageSeconds ?? 0)),
          caveats: [...result.caveats, ...caveatsWhere({ 'storage-return': outage.caveats.length > 0 })],
        }
  return {
    results: results.map(result => ({ ...result, ...discount(result), servingAfterLoss: survivorCount })),
    survivorCount,
  }
}

/** The simulator starts every pod that has a node: those that wait for a service are taken out of its counts here. */
function discountWaitingPods(result: SimulationResult, { wait, caveats }: LossContext): SimulationResult {
  const { servingAfterLoss, servingAtEnd, servingAfterFencing, outageSeconds } = result
  if (wait === undefined) return result
  if (wait.outcome === 'recovers')
    return { ...result, outageSeconds: Math.max(outageSeconds, servingAfterLoss > 0 ? 0 : (wait.outageSeconds ?? 0)) }
  if (!isStopped(wait)) {
    const isNewDoubt = servingAtEnd > servingAfterLoss && !caveats.includes('webhook')
    return { ...result, caveats: [...result.caveats, ...caveatsWhere({ start: isNewDoubt })] }
  }
  const afterFencing = wait.outcome === 'down' ? servingAfterLoss : servingAfterFencing
  if (servingAtEnd <= servingAfterLoss && servingAfterFencing <= afterFencing) return result
  return { ...result, servingAtEnd: servingAfterLoss, servingAfterFencing: afterFencing, placementObstacle: 'start' }
}

function judge(
  workload: Workload,
  result: SimulationResult,
  context: LossContext,
  lostPods: number,
  sparesLostPods: boolean,
) {
  const { servingBefore, servingAtEnd, outageSeconds, caveats } = result
  if (workload.isController && caveats.includes('api-down') && servingAtEnd > 0)
    return { outcome: 'manual', cause: 'api', text: 'Ce contrôleur ne peut rien faire sans API.' } as const
  // A workload is compared with what it had before the loss, and needs no per-node pod on a node that is gone.
  const isPerNode = workload.kind === 'DaemonSet' || workload.kind === 'Node'
  if (servingAtEnd < Math.max(1, servingBefore - (isPerNode ? lostPods : 0))) {
    const cause = causeOfShortfall(workload, result, context)
    const text = describeResult(result, cause, false)
    // The remaining pods of an unknown stateful application may have lost their quorum, their primary or data.
    if (servingAtEnd > 0 && (caveats.includes('quorum') || caveats.includes('node-data')))
      return { outcome: 'conditional', cause: cause === 'volume-zone' ? 'not-modelled' : cause, text } as const
    if (sparesLostPods && SPREAD_CAUSES.includes(cause))
      return { outcome: outcomeOfSurvivor(0, caveats), cause: cause === 'spread' ? cause : 'none', text } as const
    const isNeedlessWait = cause === 'fencing' && workload.hasIndependentPods && servingAtEnd > 0
    return {
      outcome: outcomeOfShortfall(result, cause),
      cause: isNeedlessWait ? ('stateless-set' as const) : cause,
      text,
    }
  }
  const placementCause = isLoneDatabase(workload) ? 'lone-database' : 'one-site'
  const outageCause = result.waitsForStorage ? 'storage-down' : placementCause
  const cause: Cause = outageSeconds > 0 ? outageCause : 'none'
  return { outcome: outcomeOfSurvivor(outageSeconds, caveats), cause, text: describeResult(result, cause, true) }
}

function outcomeOfSurvivor(outageSeconds: number, caveats: readonly Caveat[]): Outcome {
  if (caveats.length > 0) return 'conditional'
  return outageSeconds > 0 ? 'recovers' : 'serving'
}

export function appendCaveats(result: string, caveats: readonly Caveat[], nodeFolders: readonly string[] = []): string {
  const sentencesOf = (caveat: Caveat) =>
    caveat === 'local-disk' && nodeFolders.length > 0
      ? [CAVEATS[caveat].text, folderQuestion(nodeFolders)]
      : CAVEATS[caveat].text
  return [result, ...caveats.flatMap(sentencesOf)].join(' ')
}

function outcomeOfShortfall({ servingAtEnd, servingAfterFencing }: SimulationResult, cause: Cause): Outcome {
  if (servingAtEnd > 0) return 'degraded'
  return servingAfterFencing > 0 || ['api', 'bare-pod'].includes(cause) ? 'manual' : 'down'
}

/** Why the workload ends with fewer pods than it had. `unready` means that they were missing before the loss. */
function causeOfShortfall({ kind }: Workload, result: SimulationResult, { isOnlySite, blockedBy }: LossContext): Cause {
  if (result.servingAtEnd >= result.servingBefore) return 'unready'
  if (isOnlySite) return 'single-site'
  if (kind === 'Pod' && result.placementObstacle !== 'storage-down') return 'bare-pod'
  if (result.placementObstacle) return result.placementObstacle
  if (kind === 'DaemonSet' || kind === 'Node') return 'no-node'
  if (blockedBy && result.obstacle !== 'api') return blockedBy
  // If tainting the lost nodes out-of-service (fencing) brings no pod back, what still blocks them after it is the real
  // cause. Stopped evictions are reported as they are.
  const permanentObstacle =
    result.servingAfterFencing > result.servingAtEnd || result.obstacle === 'evictions-stopped'
      ? undefined
      : result.obstacleAfterFencing
  return permanentObstacle ?? result.obstacle ?? 'unready'
}

function describeResult(result: SimulationResult, cause: Cause, hasAllPods: boolean): string {
  const { servingAtEnd, servingAfterLoss, outageSeconds, settledSeconds } = result
  if (cause === 'unready' && servingAtEnd === 0) return 'Ne sert déjà plus.'
  if (servingAtEnd === 0)
    return cause === 'no-node' || cause === 'volume-zone'
      ? 'Aucun de ses pods ne peut être replacé.'
      : 'S’arrête et ne revient pas seul.'
  // Under a caveat, running pods do not prove that the application serves.
  const [recoveryText, noOutageText] =
    result.caveats.length > 0
      ? ['Des pods repartent', 'Des pods restent en marche']
      : ['Revient seul', 'Continue de servir']
  const serviceText =
    outageSeconds > 0 ? `${recoveryText} après environ ${spanTextOfSeconds(outageSeconds)}` : noOutageText
  if (cause === 'api' || cause === 'controllers')
    return `${serviceText}, mais une part du trafic va toujours aux pods perdus.`
  if (!hasAllPods) return `${serviceText}, mais pas au complet : ${servingAtEnd} à la fin.`
  const regainsPodsLater = servingAtEnd > servingAfterLoss && settledSeconds > outageSeconds
  return regainsPodsLater
    ? `${serviceText} ; au complet après environ ${spanTextOfSeconds(settledSeconds)}.`
    : `${serviceText}.`
}
