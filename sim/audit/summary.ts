/** Reduces a report to what a manager reads: one sentence, a table of applications against sites, and a few fixes. */
import { plural } from '../kernel/plural.ts'
import { CAUSES, type Cause } from './causes.ts'
import { groupBy } from './group-by.ts'
import type { ApplicationReport, Report, WorkloadId, ZoneReport } from './types.ts'
import { isDoubtful, isSafe, isStopped, keyOf, listText, OUTCOMES, qualifiedName } from './wording.ts'

/** One application, with its verdict for each of the table's `columns`. */
export type Row = readonly ApplicationReport[]

const MAX_FIXES = 3
const MAX_NAMES_PER_FIX = 6
const QUORUM_CAUSES: readonly Cause[] = ['quorum', 'kafka-quorum', 'elastic-quorum']
/** How much a fix gains for each line that it concerns. */
const WEIGHTS = { shared: 30, stopped: 10, other: 2, platform: 1 }

export const listFindings = (zones: readonly ZoneReport[]) =>
  zones.flatMap(({ zone, controlPlane, applications }) =>
    [controlPlane, ...applications].filter(line => !isSafe(line)).map(line => ({ zone, line })),
  )

/** Keeps the API, these namespaces, and the platform components that take applications down. */
export function keepNamespaces(report: Report, namespaces: readonly string[]): Report {
  if (namespaces.length === 0) return report
  const isChosen = ({ namespace }: WorkloadId) => namespaces.includes(namespace)
  const shared = new Set(report.zones.flatMap(zone => zone.applications.filter(line => line.dependency).map(keyOf)))
  const zones = report.zones.map(zone => ({
    ...zone,
    applications: zone.applications.filter(line => isChosen(line) || shared.has(keyOf(line))),
    workloads: zone.workloads.filter(isChosen),
  }))
  return {
    ...report,
    survives: report.isComplete && listFindings(zones).length === 0,
    zones: zones.sort(compareZones),
    alreadyBroken: report.alreadyBroken.filter(isChosen),
    notes: [`Ce rapport se limite à : ${namespaces.join(', ')}.`, ...report.notes],
  }
}

/** Worst first: a lost API, then the most stopped applications, then the most that are not safe. */
export function compareZones(a: ZoneReport, b: ZoneReport): number {
  const compareCounts = (predicate: (line: ApplicationReport) => unknown) =>
    b.applications.filter(predicate).length - a.applications.filter(predicate).length
  return (
    Number(b.api === 'down') - Number(a.api === 'down') ||
    compareCounts(line => isStopped(line) && isProminent(line)) ||
    compareCounts(isStopped) ||
    compareCounts(line => !isSafe(line))
  )
}

export function headlineOf({ survives, isComplete, zones, alreadyBroken }: Report): string {
  const lines = zones.flatMap(zone => [zone.controlPlane, ...zone.applications])
  if (survives && lines.some(line => line.outcome === 'recovers' && (isProminent(line) || line.kind === 'API')))
    return 'Ce cluster se remet seul de la perte d’un site, après une coupure.'
  if (survives)
    return alreadyBroken.length > 0
      ? 'La perte d’un site n’arrête rien de plus.'
      : 'Ce cluster survit à la perte d’un site.'
  if (zones.length === 1 && isComplete) return `Ce cluster n’a qu’un site : sans ${zones[0].zone}, tout s’arrête.`
  if (lines.some(isStopped)) return `Sans ${zones[0].zone}, ${stoppedText(zones[0])}.`
  if (lines.some(line => line.outcome === 'degraded')) return 'La perte d’un site laisse un service réduit.'
  return 'Il reste des points à vérifier avant de conclure.'
}

function stoppedText({ api, applications }: ZoneReport): string {
  const stopped = applications.filter(isStopped)
  const ownCount = stopped.filter(line => !line.isPlatform && !line.dependency).length
  const shared = new Set([...(api === 'down' ? ['l’API'] : []), ...stopped.flatMap(line => line.dependency ?? [])])
  const count = shared.size + ownCount || stopped.length
  const subjects = [...shared, ...(ownCount > 0 ? [`${ownCount} de vos applications`] : [])]
  const subject = listText(subjects) || platformText(count)
  return `${subject} ${count > 1 ? 's’arrêtent' : 's’arrête'}`
}

/** `atRisk` comes worst first, after the API. The two other groups are folded. Sites are in alphabetical order. */
export function tableOf({ zones }: Report) {
  const columns = zones.toSorted((a, b) => (`${a.siteLabel} ${a.zone}` < `${b.siteLabel} ${b.zone}` ? -1 : 1))
  const rows = groupBy(
    columns.flatMap(zone => zone.applications),
    keyOf,
  )
  const rankOf = (row: Row) => Math.min(...row.map(line => OUTCOMES.indexOf(line.outcome)))
  const sorted = [...rows.values()].sort((a, b) => rankOf(a) - rankOf(b))
  const isAtRisk = (row: Row) => row.some(line => line.dependency || isStopped(line) || isDoubtful(line))
  const prominent = sorted.filter(row => row.some(isProminent))
  return {
    columns,
    atRisk: [...(zones.length > 0 ? [columns.map(zone => zone.controlPlane)] : []), ...prominent.filter(isAtRisk)],
    holding: prominent.filter(row => !isAtRisk(row)),
    platform: sorted.filter(row => !row.some(isProminent)),
  }
}

export function scopeText({ zones }: Report): string {
  const lines = zones.at(0)?.applications ?? []
  const platformCount = lines.filter(line => line.isPlatform).length
  return `${plural(lines.length - platformCount, 'application', 'applications')}, ${platformText(platformCount)}`
}

const platformText = (count: number) => plural(count, 'composant de plateforme', 'composants de plateforme')

/** The remedies that change most, across all sites. What waits for the API counts for the remedy of the API. */
export function listFixes({ zones }: Report) {
  const fixes = new Map<Cause, { gain: number; names: Set<string> }>()
  for (const { controlPlane, applications } of zones) {
    for (const line of [
      controlPlane,
      ...applications.filter(isProminent),
      ...applications.filter(each => !isProminent(each) && isStopped(each)),
    ]) {
      const waitsForApi = line !== controlPlane && (line.cause === 'api' || line.cause === 'controllers')
      const ownCause = waitsForApi ? controlPlane.cause : line.cause
      const cause = QUORUM_CAUSES.includes(ownCause) ? 'quorum' : ownCause
      if (!CAUSES[cause].remedy) continue
      const fix = fixes.get(cause) ?? { gain: 0, names: new Set() }
      fixes.set(cause, fix)
      fix.gain += line === controlPlane ? WEIGHTS.shared : weightOf(line)
      if (line === controlPlane && cause === 'quorum') fix.names.add('etcd')
      else if (line !== controlPlane && !waitsForApi) fix.names.add(qualifiedName(line))
    }
  }
  return [...fixes]
    .sort(([, a], [, b]) => b.gain - a.gain)
    .slice(0, MAX_FIXES)
    .map(([cause, { names }]) => {
      const hiddenCount = names.size - MAX_NAMES_PER_FIX
      const shownNames = [...names].slice(0, MAX_NAMES_PER_FIX)
      return {
        ...CAUSES[cause],
        names: listText(hiddenCount > 0 ? [...shownNames, plural(hiddenCount, 'autre', 'autres')] : shownNames),
      }
    })
}

function weightOf(line: ApplicationReport): number {
  if (line.dependency) return WEIGHTS.shared
  if (line.isPlatform) return WEIGHTS.platform
  return isStopped(line) ? WEIGHTS.stopped : WEIGHTS.other
}

const isProminent = (line: ApplicationReport) => !line.isPlatform || line.dependency !== undefined
