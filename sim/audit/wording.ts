/** Sorts, groups and words (in French) the cluster audit's report, for both the web page and the command line. */
import { CAUSES } from './causes.ts'
import type { CutReport, Outcome, Report, WorkloadId, WorkloadReport, ZoneReport } from './types.ts'

/** Worst first. */
export const OUTCOME_LABELS: Readonly<Record<Outcome, string>> = {
  down: 'reste à l’arrêt',
  manual: 'attend une intervention',
  degraded: 'service réduit',
  unknown: 'non évalué',
  conditional: 'sous condition',
  recovers: 'revient seul',
  serving: 'continue de servir',
}
export const OUTCOMES = Object.keys(OUTCOME_LABELS) as Outcome[]

export const API_LABELS = { down: 'L’API s’arrête', unknown: 'API non évaluée', up: 'L’API survit' } as const

export const isSafe = ({ outcome }: WorkloadReport) => outcome === 'serving' || outcome === 'recovers'
export const isStopped = ({ outcome }: WorkloadReport) => outcome === 'down' || outcome === 'manual'

export const isSameWorkload = (a: WorkloadId, b?: WorkloadId) =>
  a.namespace === b?.namespace && a.kind === b.kind && a.name === b.name

export function durationText(seconds: number): string {
  const [minutes, remainingSeconds] = [Math.floor(seconds / 60), seconds % 60]
  if (minutes === 0) return `${remainingSeconds} s`
  return remainingSeconds === 0 ? `${minutes} min` : `${minutes} min ${remainingSeconds} s`
}

export function headlineOf({ survives, zones }: Report): string {
  const hasOutcome = (outcome: Outcome) =>
    zones.some(zone => zone.workloads.some(workload => workload.outcome === outcome))
  if (survives && hasOutcome('recovers')) return 'Ce cluster se remet seul de la perte d’un site, après une coupure.'
  if (survives) return 'Ce cluster survit à la perte d’un site.'
  if (zones[0]?.api === 'down') return `Ce cluster ne survit pas à la perte du site ${zones[0].zone}.`
  if (zones.some(zone => zone.workloads.some(isStopped))) return 'La perte d’un site arrête des applications.'
  if (hasOutcome('degraded')) return 'La perte d’un site laisse des applications en service réduit.'
  return 'Il reste des points à vérifier avant de conclure.'
}

export function isolationText({ zone, apiZones }: CutReport): string {
  const subject = `Lien coupé entre ${zone} et le reste`
  if (apiZones === null) return `${subject} : non évalué.`
  if (apiZones.length === 0) return `${subject} : aucun côté ne garde l’API.`
  return `${subject} : l’API reste du côté de ${apiZones.join(', ')}.`
}

export const countsText = ({ readyAfterLoss, readyAtEnd, desired }: WorkloadReport) =>
  readyAtEnd === null ? '' : `En marche : ${readyAfterLoss}/${desired} à la panne, ${readyAtEnd}/${desired} à la fin`

export const sortWorstFirst = (reports: readonly WorkloadReport[]) =>
  reports.toSorted((a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome))

/** Groups are in the order of their worst outcome. */
export function groupByCause(workloads: readonly WorkloadReport[]) {
  const sorted = sortWorstFirst(workloads)
  const causes = [...new Set(sorted.map(workload => workload.cause))]
  return causes.map(cause => ({
    cause,
    ...CAUSES[cause],
    reports: sorted.filter(workload => workload.cause === cause),
  }))
}

/** The causes that have a remedy, across all sites, each with a few of its workloads. A lost API comes first. */
export function listPriorities({ zones }: Report) {
  const reports = sortWorstFirst(zones.flatMap(zone => zone.workloads))
  const apiCause = zones.some(zone => zone.api === 'down') ? (['api'] as const) : []
  return [...new Set([...apiCause, ...reports.map(workload => workload.cause)])]
    .filter(cause => CAUSES[cause].remedy)
    .map(cause => {
      const names = [...new Set(reports.filter(workload => workload.cause === cause).map(workload => workload.name))]
      return { ...CAUSES[cause], names: names.slice(0, 3).join(', ') + (names.length > 3 ? '…' : '') }
    })
}

export function formatReport(report: Report): string {
  const sections = [[headlineOf(report)], ...report.zones.map(formatZone), report.cuts.map(isolationText), report.notes]
  return `${sections
    .filter(lines => lines.length > 0)
    .map(lines => lines.join('\n'))
    .join('\n\n')}\n`
}

function formatZone({ zone, api, apiReason, workloads }: ZoneReport): string[] {
  return [
    `Perte du site ${zone}. ${API_LABELS[api]}. ${apiReason}`,
    ...groupByCause(workloads).flatMap(({ title, remedy, slide, reports }) => [
      `  ${[`${title}.`, remedy, slide && `(diapositive /${slide})`].filter(Boolean).join(' ')}`,
      ...reports.flatMap(workload => [
        `    [${OUTCOME_LABELS[workload.outcome]}] ${workload.kind} ${workload.namespace}/${workload.name}  ${countsText(workload)}`,
        `      ${workload.reason}`,
      ]),
    ]),
  ]
}
