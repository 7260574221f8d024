/** Marks the verdicts that depend on where the stretched storage's witness is, when the user has not said so. */
import { CAVEATS } from './caveats.ts'
import type { ApplicationReport, Report, Verdict, WorkloadReport, ZoneReport } from '../types.ts'
import { isSafe, isStopped, keyOf, OUTCOMES, sortWorstFirst } from './text.ts'
import { appendCaveats } from '../rules/workload-rules.ts'

/** Takes the same loss with the witness on a third site, then on the lost one. */
export function markWitnessDoubts(best: ZoneReport, worst: ZoneReport): ZoneReport {
  const [controlPlane] = markLines([best.controlPlane], [worst.controlPlane])
  return {
    ...best,
    apiReason: controlPlane.reason,
    controlPlane,
    applications: sortWorstFirst(markLines(best.applications, worst.applications)),
    workloads: sortWorstFirst(markLines(best.workloads, worst.workloads)),
  }
}

export const needsWitness = ({ controlPlane, applications }: ZoneReport) =>
  [controlPlane, ...applications].some(line => line.caveats.includes('witness'))

/** It would be safe with the witness on a third site. */
export const onlyAwaitsWitness = ({ outcome, cause, caveats }: Verdict) =>
  outcome === 'conditional' && cause !== 'unready' && caveats[0] === 'witness'

/** Whether it concerns every application that does not stop, and not only some. */
export const isWitnessShared = ({ zones }: Report) =>
  zones.some(needsWitness) &&
  zones.every(zone =>
    zone.applications.every(line => isStopped(line) || line.outcome === 'unknown' || line.caveats.includes('witness')),
  )

/** The report to display: a condition that covers the whole table is left to the headline. No outcome changes. */
export function withoutSharedCondition(report: Report): Report {
  if (!isWitnessShared(report)) return report
  const { short, text } = CAVEATS.witness
  const shorten = (line: ApplicationReport) => ({
    ...line,
    summary: line.summary.replace(`, ${short}`, ''),
    reason: line.reason.replace(` ${text}`, ''),
  })
  const zones = report.zones.map(zone => {
    const controlPlane = shorten(zone.controlPlane)
    return { ...zone, controlPlane, apiReason: controlPlane.reason, applications: zone.applications.map(shorten) }
  })
  return { ...report, zones }
}

function markLines<Line extends ApplicationReport | WorkloadReport>(best: readonly Line[], worst: readonly Line[]) {
  const worstByKey = new Map(worst.map(line => [keyOf(line), line]))
  return best.map((line): Line => {
    const other = worstByKey.get(keyOf(line))!
    const isSlower = other.outcome === 'recovers' && other.reason !== line.reason
    if (isStopped(line) || !(isSlower || OUTCOMES.indexOf(other.outcome) < OUTCOMES.indexOf(line.outcome))) return line
    return {
      ...line,
      ...('summary' in line && { summary: `${line.summary}, ${CAVEATS.witness.short}` }),
      outcome: isSafe(line) ? 'conditional' : line.outcome,
      caveats: [...line.caveats, 'witness'],
      reason: appendCaveats(line.reason, ['witness']),
    }
  })
}
