/** Judges a workload on the pods that it has left and on those that return. */
import type { WorkloadFacts } from '../facts/facts.ts'
import type { Cause, Caveat } from '../model/codes.ts'
import { isLoneDatabase } from '../products/databases.ts'
import { DATA_CAVEATS, findDoubts, isBlocking, subjectOf } from './doubt-rules.ts'
import { applyFirst, judge, type Finding, type JudgedWorkload, type WorkloadFinding } from './findings.ts'

interface Case extends WorkloadFacts {
  readonly caveats: readonly Caveat[]
  readonly blockers: readonly Caveat[]
  /** Why it ends with fewer pods than it had, if it does. */
  readonly obstacle?: Cause
}

/** With a third of the pods lost, these keep them from returning in any cluster that is spread as it should be. */
const SPREAD_CAUSES: readonly Cause[] = [
  ...(['affinity', 'spread', 'host-port', 'no-node'] as const),
  ...(['volume-zone', 'fencing', 'toleration', 'start'] as const),
]

/** The first that applies gives the finding. */
const WORKLOAD_RULES: readonly ((subject: Case) => Finding<WorkloadFinding> | false | undefined)[] = [
  function notEvaluated({ blockers }) {
    if (blockers.length === 0) return undefined
    return { kind: 'not-evaluated', blockers, outcome: 'unknown', cause: 'not-modelled', outageSeconds: null }
  },
  function controllerWithoutApi({ workload, caveats, worst }) {
    const isIdle = workload.isController && caveats.includes('api-down') && worst.servingAtEnd > 0
    return isIdle && { kind: 'idle-controller', outcome: 'manual', cause: 'api' }
  },
  function evictsLowerPriorities({ obstacle, worst }) {
    if (obstacle !== 'resources' || !worst.risks.includes('preempts')) return undefined
    const outageSeconds = worst.servingAfterLoss > 0 ? 0 : null
    return { kind: 'preempts', outcome: 'conditional', cause: obstacle, outageSeconds }
  },
  function membersMayLackQuorum({ obstacle, caveats, worst }) {
    const isAtRisk = worst.servingAtEnd > 0 && (caveats.includes('quorum') || caveats.includes('node-data'))
    const cause = obstacle === 'volume-zone' ? 'not-modelled' : obstacle
    return obstacle && isAtRisk && { kind: 'lacks-pods', obstacle, outcome: 'conditional', cause }
  },
  function doesWithoutLostPods({ obstacle, sparesLostPods }) {
    if (!obstacle || !sparesLostPods || !SPREAD_CAUSES.includes(obstacle)) return undefined
    return { kind: 'lacks-pods', obstacle, outcome: 'serving', cause: obstacle === 'spread' ? obstacle : 'none' }
  },
  function keepsSomePods({ obstacle, workload, worst }) {
    const cause = obstacle === 'fencing' && workload.hasIndependentPods ? 'stateless-set' : obstacle
    return obstacle && worst.servingAtEnd > 0 && { kind: 'lacks-pods', obstacle, outcome: 'degraded', cause }
  },
  function keepsNoPod({ obstacle, worst }) {
    const canReturn = worst.servingAfterFencing > 0 || obstacle === 'api' || obstacle === 'bare-pod'
    return obstacle && { kind: 'lacks-pods', obstacle, outcome: canReturn ? 'manual' : 'down', cause: obstacle }
  },
  function returnsAfterOutage({ workload, caveats, worst, storageReturn }) {
    if (worst.outageSeconds === 0) return undefined
    const placement = isLoneDatabase(workload) ? 'lone-database' : 'one-site'
    const cause = caveats.some(caveat => DATA_CAVEATS.includes(caveat)) ? 'lost-data' : placement
    return { kind: 'has-all-pods', outcome: 'recovers', cause: storageReturn ? 'storage-down' : cause }
  },
  () => ({ kind: 'has-all-pods', outcome: 'serving', cause: 'none' }),
]

export function judgeWorkload(facts: WorkloadFacts): JudgedWorkload {
  const { workload, worst, survivorCount } = facts
  const caveats = findDoubts(facts)
  // What the model ignores about placement only adds constraints, so it cannot save pods that no node can take.
  const blockers = caveats.filter(
    each => isBlocking(each) && !(worst.placementObstacle && subjectOf(each) === 'new-pods'),
  )
  const subject = { ...facts, caveats, blockers, obstacle: findObstacle(facts) }
  const isKnown = blockers.length === 0
  const usual = caveats.includes('quorum') ? facts.data.assumed : caveats.find(each => each === 'default-parity')
  const details = { caveats, outageSeconds: worst.outageSeconds, assumed: isKnown ? usual : undefined }
  const counts = {
    desired: workload.desired,
    before: workload.pods.length,
    afterLoss: survivorCount,
    atEnd: isKnown ? worst.servingAtEnd : survivorCount,
    afterFencing: isKnown ? worst.servingAfterFencing : survivorCount,
  }
  return { workload, facts, counts, ...judge({ ...details, ...applyFirst(WORKLOAD_RULES, subject)! }) }
}

/** `unready` means that the pods were missing before the loss. */
function findObstacle({ workload: { kind }, worst, lostPods, blockedBy, cluster }: WorkloadFacts): Cause | undefined {
  // A workload is compared with what it had before the loss, and needs no per-node pod on a node that is gone.
  const isPerNode = kind === 'DaemonSet' || kind === 'Node'
  if (worst.servingAtEnd >= Math.max(1, worst.servingBefore - (isPerNode ? lostPods : 0))) return undefined
  if (worst.servingAtEnd >= worst.servingBefore) return 'unready'
  if (cluster.isOnlySite) return 'single-site'
  if (kind === 'Pod' && worst.placementObstacle !== 'storage-down') return 'bare-pod'
  if (worst.placementObstacle) return worst.placementObstacle
  if (isPerNode) return 'no-node'
  if (blockedBy && worst.obstacle !== 'api') return blockedBy
  if (worst.obstacle === 'evictions-stopped' && cluster.isZoneLabelled) return 'zone-partly-up'
  // If tainting the lost nodes out-of-service (fencing) brings no pod back, what still blocks them after it is the real
  // cause. Stopped evictions are reported as they are.
  const isLifted = worst.servingAfterFencing > worst.servingAtEnd || worst.obstacle === 'evictions-stopped'
  return (isLifted ? undefined : worst.obstacleAfterFencing) ?? worst.obstacle ?? 'unready'
}
