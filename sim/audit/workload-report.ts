/**
 * Turns a workload's pod counts after a simulated site loss into its line of the audit report: outcome, cause and
 * French explanation. Caveats (factors that are not modelled) can make the outcome conditional or unknown.
 */
import type { Cause } from './causes.ts'
import { CAVEATS, caveatsWhere } from './caveats.ts'
import type { Caveat } from './caveats.ts'
import { compareWorstFirst } from './site-loss.ts'
import type { ServingPodStats } from './site-loss.ts'
import type { Outcome, Workload, WorkloadReport } from './types.ts'
import { durationText } from './wording.ts'

/** One workload in one simulation. The loss is simulated several times, with different eviction orders. */
export interface SimulationResult extends ServingPodStats {
  /** What keeps pods from returning, if anything does. */
  readonly obstacle?: Cause
  /** After an operator has tainted the lost nodes out-of-service. */
  readonly servingAfterFencing: number
  readonly obstacleAfterFencing?: Cause
  readonly caveats: readonly Caveat[]
}

export interface LossContext {
  readonly caveats: readonly Caveat[]
  /** The workload's ready pods that were on the lost site. */
  readonly lostPodCount: number
  readonly isDatabase: boolean
}

export function buildWorkloadReport(
  workload: Workload,
  results: readonly SimulationResult[],
  context: LossContext,
): WorkloadReport {
  const { namespace, kind, name, desired, model } = workload
  const [worst] = results.toSorted(compareWorstFirst)
  const candidateCaveats = new Set([
    ...context.caveats,
    ...results.flatMap(result => result.caveats),
    ...caveatsWhere({
      order: results.some(result => result.servingAtEnd !== worst.servingAtEnd),
      // `model.on` has one entry per pod that is ready in the dump, which the simulation must reproduce.
      mismatch: results.some(result => result.servingBefore !== model.on.length),
    }),
  ])
  const caveats = [...candidateCaveats].filter(caveat => context.lostPodCount > 0 || !CAVEATS[caveat].onlyIfPodsLost)
  const commonFields = { namespace, kind, name, desired, caveats }
  const blockingCaveats = caveats.filter(caveat => CAVEATS[caveat].makesOutcomeUnknown)
  if (blockingCaveats.length > 0) {
    const reason = appendCaveats('Non évalué.', blockingCaveats)
    return {
      ...commonFields,
      readyAfterLoss: null,
      readyAtEnd: null,
      readyAtBest: null,
      outageSeconds: null,
      outcome: 'unknown',
      cause: 'not-modelled',
      reason,
    }
  }
  // A DaemonSet needs no pod on a node that is gone.
  const hasAllPods =
    worst.servingAtEnd >= (kind === 'DaemonSet' ? Math.max(1, desired - context.lostPodCount) : desired)
  const outageCause = context.isDatabase ? 'election' : 'one-site'
  const cause = hasAllPods
    ? worst.outageSeconds > 0
      ? outageCause
      : 'none'
    : causeOfShortfall(workload, worst, context)
  return {
    ...commonFields,
    readyAfterLoss: worst.servingAfterLoss,
    readyAtEnd: worst.servingAtEnd,
    readyAtBest: Math.max(...results.map(result => result.servingAtEnd)),
    outageSeconds: worst.servingAtEnd > 0 ? worst.outageSeconds : null,
    outcome: hasAllPods ? outcomeOfSurvivor(worst.outageSeconds, caveats) : outcomeOfShortfall(worst, cause),
    cause,
    reason: appendCaveats(
      describeResult({ ...worst, caveats }, cause, hasAllPods),
      caveats.filter(caveat => hasAllPods || caveat !== 'api-down'),
    ),
  }
}

export function outcomeOfSurvivor(outageSeconds: number, caveats: readonly Caveat[]): Outcome {
  if (caveats.length > 0) return 'conditional'
  return outageSeconds > 0 ? 'recovers' : 'serving'
}

export const appendCaveats = (result: string, caveats: readonly Caveat[]) =>
  [result, ...caveats.map(caveat => CAVEATS[caveat].text)].join(' ')

function outcomeOfShortfall({ servingAtEnd, servingAfterFencing }: SimulationResult, cause: Cause): Outcome {
  if (servingAtEnd > 0) return 'degraded'
  return servingAfterFencing > 0 || ['api', 'bare-pod', 'primary'].includes(cause) ? 'manual' : 'down'
}

/** Why the workload ends with fewer pods than desired. `unready` means that they were missing before the loss. */
function causeOfShortfall(
  { kind }: Workload,
  result: SimulationResult,
  { isDatabase, lostPodCount }: LossContext,
): Cause {
  if (result.servingAtEnd >= result.servingBefore) return 'unready'
  if (kind === 'Pod') return 'bare-pod'
  if (kind === 'DaemonSet') return result.servingAtEnd > 0 ? 'unready' : 'no-node'
  // A database replica survived, but nothing promoted it.
  if (isDatabase && result.servingAtEnd === 0 && lostPodCount < result.servingBefore)
    return result.obstacle === 'api' ? 'api' : 'primary'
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
  if (servingAtEnd === 0) return result.servingBefore === 0 ? 'Ne sert déjà plus.' : 'S’arrête et ne revient pas seul.'
  // Under a caveat, running pods do not prove that the application serves.
  const [recoveryText, noOutageText] =
    result.caveats.length > 0
      ? ['Des pods repartent', 'Des pods restent en marche']
      : ['Revient seul', 'Continue de servir']
  const serviceText = outageSeconds > 0 ? `${recoveryText} après environ ${durationText(outageSeconds)}` : noOutageText
  if (cause === 'api') return `${serviceText}, mais une part du trafic va toujours aux pods perdus.`
  if (!hasAllPods) return `${serviceText}, mais pas au complet.`
  const regainsPodsLater = servingAtEnd > servingAfterLoss && settledSeconds > outageSeconds
  return regainsPodsLater
    ? `${serviceText} ; au complet après environ ${durationText(settledSeconds)}.`
    : `${serviceText}.`
}
