/**
 * Compares the results of one test case on real Kubernetes and on the simulator. Pod statuses must be equal, and the
 * same changes must occur at nearly the same times.
 */
import { SECOND } from '../../../sim/kernel/time.ts'
import { settingsOf } from '../../../sim/worlds/platform/description.ts'
import { kindOf, subjectOf, timeOf, type Change, type Outcome } from './observation.ts'
import type { Plan } from './plan.ts'

export interface Difference {
  readonly aspect: 'status' | 'changes' | 'timing'
  readonly label: string
  readonly real: string
  readonly simulated: string
}

/** What API calls and watches may take. A real run with longer delays is discarded. */
const LATENCY_SECONDS = 3
/** A standby polls the leader's Lease every 2 to 4.4 s: one poll sees the last renewal, another sees it expired. */
const ELECTION_POLL_SECONDS = 2 * 4.4
const POD_GC_PERIOD_SECONDS = 20
/** An endpoint count that lasts less is not compared. */
const MIN_ENDPOINT_COUNT_SECONDS = 1.5

export function compareOutcomes(plan: Plan, real: Outcome, simulated: Outcome): Difference[] {
  const [realChanges, simulatedChanges] = [real, simulated].map(({ changes }) => dropBriefEndpointCounts(changes))
  return [...compareStatuses(plan, real, simulated), ...compareChanges(plan, realChanges, simulatedChanges)]
}

/** When several pods change together, the intermediate counts depend on how the controller batches its writes. */
function dropBriefEndpointCounts(changes: readonly Change[]): Change[] {
  const counts = changes.filter(change => kindOf(change) === 'endpoints')
  const lasting = counts.filter(
    (count, i) => i === counts.length - 1 || timeOf(counts[i + 1]) - timeOf(count) >= MIN_ENDPOINT_COUNT_SECONDS,
  )
  const distinct = lasting.filter((count, i) => i === 0 || subjectOf(count) !== subjectOf(lasting[i - 1]))
  return changes.filter(change => !counts.includes(change) || distinct.includes(change))
}

function compareStatuses({ checkpoints, description }: Plan, ...outcomes: [Outcome, Outcome]): Difference[] {
  return checkpoints.flatMap((at, checkpoint) =>
    description.workloads!.flatMap(({ name }): Difference[] => {
      const [real, simulated] = outcomes.map(({ statuses }) => statuses[checkpoint][name] ?? 'no pod')
      return real === simulated ? [] : [{ aspect: 'status', label: `${name} at ${at} s`, real, simulated }]
    }),
  )
}

/** Groups the changes by everything but their time. Each group must have as many on both sides, at close times. */
function compareChanges(plan: Plan, realChanges: readonly Change[], simulatedChanges: readonly Change[]): Difference[] {
  const sides = [realChanges, simulatedChanges]
  const keyOf = ([, ...key]: Change) => key.join(' ')
  const formatTimes = (changes: readonly Change[]) =>
    changes.map(([at]) => (at < 0 ? 'initially' : `${at} s`)).join(', ') || 'never'
  return [...new Set(sides.flat().map(keyOf))].flatMap((label): Difference[] => {
    const [real, simulated] = sides.map(changes => changes.filter(change => keyOf(change) === label))
    const isSameCount = real.length === simulated.length
    const isOnTime = (change: Change, i: number) =>
      Math.abs(timeOf(change) - timeOf(simulated[i])) <= toleranceSecondsOf(change, plan, realChanges)
    if (isSameCount && real.every(isOnTime)) return []
    return [
      { aspect: isSameCount ? 'timing' : 'changes', label, real: formatTimes(real), simulated: formatTimes(simulated) },
    ]
  })
}

/** The sum of the periods of the control loops that lead to a change, in seconds. Their phases are arbitrary. */
function toleranceSecondsOf([at, kind, subject]: Change, plan: Plan, realChanges: readonly Change[]): number {
  // A stopped process on loopback refuses connections at once, whereas a lost machine lets them time out.
  if (kind === 'kubectl') return subject === 'failed' ? Infinity : LATENCY_SECONDS
  const monitorPeriod = settingsOf(plan.description).nodeMonitorPeriod / SECOND
  // One pass of the node controller marks a node NotReady, and the same pass or the next one taints it.
  const monitorPasses = kind === 'elected' ? 0 : kind === 'node-not-ready' ? 1 : 2
  // 'elected' is the election of a kube-controller-manager leader.
  const followsElection = realChanges.some(([electedAt, otherKind]) => otherKind === 'elected' && electedAt <= at)
  const followsPodGc = plan.actions.some(
    step => step.at <= at && ['out-of-service', 'delete-node'].includes(step.action.type),
  )
  return (
    LATENCY_SECONDS +
    monitorPasses * monitorPeriod +
    (followsElection ? ELECTION_POLL_SECONDS : 0) +
    (followsPodGc ? POD_GC_PERIOD_SECONDS : 0)
  )
}
