/** Words what the audit has not evaluated. A headline may say that it found no stop only if there is nothing here. */
import { uniq } from 'es-toolkit/array'
import { plural } from '../../kernel/plural.ts'
import type { Report, ZoneReport } from '../model/types.ts'
import { listText, shortListText } from './text.ts'

/** Beyond this many characters of node names, a phone's headline is too long to read at once. */
const MAX_HEADLINE_NAMES_LENGTH = 40
const MAX_NAMED = 12

/** The names of the table's rows in which an application has no verdict. */
export function listUnevaluatedRows(zones: readonly ZoneReport[]): string[] {
  const lines = zones.flatMap(zone => zone.applications).filter(line => line.outcome === 'unknown')
  return uniq(lines.map(line => `${line.namespace}/${line.release ?? line.name}`))
}

export const isEvaluated = (zone: ZoneReport, unplacedNodes?: readonly string[]) =>
  !unplacedNodes && zone.api !== 'unknown' && listUnevaluatedRows([zone]).length === 0

/** The sentence of the page's headline. Undefined if everything was evaluated. */
export function unevaluatedText(report: Report): string | undefined {
  const { zones, unplacedNodes } = report
  if (unplacedNodes) return unplacedText(report, countHeadlineNames(unplacedNodes))
  const rowCount = listUnevaluatedRows(zones).length
  const sentences = [
    hasUnknownApi(report) && 'L’API n’est pas évaluée : indiquez où tourne le control plane.',
    rowCount === 1 && 'Une application n’est pas évaluée.',
    rowCount > 1 && 'Des applications ne sont pas évaluées.',
  ]
  return sentences.filter(Boolean).join(' ') || undefined
}

/** The names for which `unevaluatedText` has no room. */
export function unevaluatedNamesText({ zones, unplacedNodes }: Report): string | undefined {
  if (unplacedNodes) {
    const areAllNamed = countHeadlineNames(unplacedNodes) === unplacedNodes.length
    return areAllNamed ? undefined : `Nœuds sans site : ${shortListText(unplacedNodes, MAX_NAMED)}.`
  }
  const rows = listUnevaluatedRows(zones)
  return rows.length > 0 ? `Non évalué : ${shortListText(rows, MAX_NAMED)}.` : undefined
}

/** What the nodes without a site keep the audit from evaluating, and their names. */
export function unplacedText(report: Report, maxNamed = MAX_NAMED): string {
  const { unplacedNodes = [] } = report
  const otherCount = unplacedNodes.length - maxNamed
  const others = otherCount > 0 ? [`de ${plural(otherCount, 'autre nœud', 'autres nœuds')}`] : []
  const names = listText([...unplacedNodes.slice(0, maxNamed), ...others])
  return `${unplacedEffectText(report)} : indiquez le site de ${names}.`
}

function unplacedEffectText(report: Report): string {
  if (report.zones.length === 0) return 'Rien n’est évalué'
  const hasUnknownRows = listUnevaluatedRows(report.zones).length > 0
  if (hasUnknownRows && hasUnknownApi(report)) return 'L’API et les applications ne sont pas évaluées'
  if (hasUnknownRows) return 'Les applications ne sont pas évaluées'
  return hasUnknownApi(report) ? 'L’API n’est pas évaluée' : 'Seule l’API est évaluée'
}

const hasUnknownApi = ({ zones }: Report) => zones.some(zone => zone.api === 'unknown')

/** The first name is always given, however long it is. */
function countHeadlineNames(names: readonly string[]): number {
  const firstTooLong = names.findIndex((_, i) => names.slice(0, i + 1).join(', ').length > MAX_HEADLINE_NAMES_LENGTH)
  return firstTooLong === -1 ? names.length : Math.max(1, firstTooLong)
}
