/** An application that is out until the DNS is back never has to do without the DNS. */
import type { LossFacts, SiteLoss } from '../facts/facts.ts'
import type { Application, Effect } from './findings.ts'

/** The audit's durations are this exact: pods that are lost together return in any order. */
const PRECISION_SECONDS = 30

/**
 * The facts without the doubt on the DNS of those applications. Undefined if there is none.
 * @param dns how the worst of the interrupted DNS workloads fares
 * @param outages the certain outage of each application, in seconds
 */
export function liftDnsDoubts(
  loss: SiteLoss,
  dns: Effect | undefined,
  applications: readonly Application[],
  outages: readonly (number | null | undefined)[],
): SiteLoss | undefined {
  if (dns?.outcome !== 'recovers') return undefined
  const outlastsDns = (seconds?: number | null) => !!seconds && seconds + PRECISION_SECONDS >= dns.outageSeconds
  const members = applications.filter((_, i) => outlastsDns(outages[i])).flatMap(each => each.members)
  const cleared = new Set(members.filter(({ facts }) => facts.mayLoseDns).map(({ workload }) => workload))
  if (cleared.size === 0) return undefined
  const lift = (facts: LossFacts, position: number) =>
    cleared.has(loss.workloads[position].workload) ? { ...facts, mayLoseDns: false } : facts
  return {
    ...loss,
    workloads: loss.workloads.map(lift),
    sets: loss.sets.map(({ positions, facts }) => ({ positions, facts: lift(facts, positions[0]) })),
  }
}
