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
  readonly obstacle?: Cause
  /** After an operator has tainted the lost nodes out-of-service. */
  readonly afterFencing: number
  readonly obstacleAfterFencing?: Cause
  readonly caveats: readonly Caveat[]
}

export interface LossContext {
  readonly caveats: readonly Caveat[]
  /** The workload's ready pods on the lost site. */
  readonly lostPods: number
  readonly isDatabase: boolean
}

export function buildWorkloadReport(
  workload: Workload,
  results: readonly SimulationResult[],
  context: LossContext,
): WorkloadReport {
  const { namespace, kind, name, desired, model } = workload
  const [worst] = results.toSorted(compareWorstFirst)
  const candidates = new Set([
    ...context.caveats,
    ...results.flatMap(result => result.caveats),
    ...caveatsWhere({
      order: results.some(result => result.atEnd !== worst.atEnd),
      mismatch: results.some(result => result.before !== model.on.length),
    }),
  ])
  const caveats = [...candidates].filter(caveat => context.lostPods > 0 || !CAVEATS[caveat].onlyIfPodsLost)
  const line = { namespace, kind, name, desired, caveats }
  const blocking = caveats.filter(caveat => CAVEATS[caveat].makesOutcomeUnknown)
  if (blocking.length > 0) {
    const reason = appendCaveats('Non évalué.', blocking)
    return {
      ...line,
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
  const isComplete = worst.atEnd >= (kind === 'DaemonSet' ? Math.max(1, desired - context.lostPods) : desired)
  const interruption = context.isDatabase ? 'election' : 'one-site'
  const cause = isComplete
    ? worst.outageSeconds > 0
      ? interruption
      : 'none'
    : causeOfShortfall(workload, worst, context)
  return {
    ...line,
    readyAfterLoss: worst.afterLoss,
    readyAtEnd: worst.atEnd,
    readyAtBest: Math.max(...results.map(result => result.atEnd)),
    outageSeconds: worst.atEnd > 0 ? worst.outageSeconds : null,
    outcome: isComplete ? outcomeOfSurvivor(worst.outageSeconds, caveats) : outcomeOfShortfall(worst, cause),
    cause,
    reason: appendCaveats(
      describeResult({ ...worst, caveats }, cause, isComplete),
      caveats.filter(caveat => isComplete || caveat !== 'api-down'),
    ),
  }
}

export function outcomeOfSurvivor(outageSeconds: number, caveats: readonly Caveat[]): Outcome {
  if (caveats.length > 0) return 'conditional'
  return outageSeconds > 0 ? 'recovers' : 'serving'
}

export const appendCaveats = (result: string, caveats: readonly Caveat[]) =>
  [result, ...caveats.map(caveat => CAVEATS[caveat].text)].join(' ')

function outcomeOfShortfall({ atEnd, afterFencing }: SimulationResult, cause: Cause): Outcome {
  if (atEnd > 0) return 'degraded'
  return afterFencing > 0 || ['api', 'bare-pod', 'primary'].includes(cause) ? 'manual' : 'down'
}

function causeOfShortfall({ kind }: Workload, result: SimulationResult, { isDatabase, lostPods }: LossContext): Cause {
  if (result.atEnd >= result.before) return 'unready'
  if (kind === 'Pod') return 'bare-pod'
  if (kind === 'DaemonSet') return result.atEnd > 0 ? 'unready' : 'no-node'
  if (isDatabase && result.atEnd === 0 && lostPods < result.before) return result.obstacle === 'api' ? 'api' : 'primary'
  const permanentObstacle =
    result.afterFencing > result.atEnd || result.obstacle === 'evictions-stopped'
      ? undefined
      : result.obstacleAfterFencing
  return permanentObstacle ?? result.obstacle ?? 'unready'
}

function describeResult(result: SimulationResult, cause: Cause, isComplete: boolean): string {
  const { atEnd, afterLoss, outageSeconds, settledSeconds } = result
  if (atEnd === 0) return result.before === 0 ? 'Ne sert déjà plus.' : 'S’arrête et ne revient pas seul.'
  // Under a caveat, running pods do not prove that the application serves.
  const [recoveryText, noOutageText] =
    result.caveats.length > 0
      ? ['Des pods repartent', 'Des pods restent en marche']
      : ['Revient seul', 'Continue de servir']
  const service = outageSeconds > 0 ? `${recoveryText} après environ ${durationText(outageSeconds)}` : noOutageText
  if (cause === 'api') return `${service}, mais une part du trafic va toujours aux pods perdus.`
  if (!isComplete) return `${service}, mais pas au complet.`
  const isReplenished = atEnd > afterLoss && settledSeconds > outageSeconds
  return isReplenished ? `${service} ; au complet après environ ${durationText(settledSeconds)}.` : `${service}.`
}
