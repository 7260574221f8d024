/** The table of the first page: one row for each Helm release or owner, and one column for each site. */
import { plural } from '../kernel/plural.ts'
import { groupBy } from './group-by.ts'
import type { ApplicationReport, Report, WorkloadId, ZoneReport } from './types.ts'
import { isDoubtful, isSameWorkload, isStopped, keyOf, OUTCOMES } from './wording.ts'

/** The verdict of a row for one site: that of its worst application, the `subject`. */
export interface Cell extends ApplicationReport {
  readonly subject: WorkloadId
}

/** One cell for each of the table's `columns`. */
export type Row = readonly Cell[]

const MAX_PARTS_NAMED = 4

export const isProminent = (line: ApplicationReport) => !line.isPlatform || line.dependency !== undefined

/** `atRisk` comes worst first, after the API. The other groups are folded. Sites are in alphabetical order. */
export function tableOf({ zones }: Report) {
  const columns = zones.toSorted((a, b) => (`${a.siteLabel} ${a.zone}` < `${b.siteLabel} ${b.zone}` ? -1 : 1))
  const rows = groupBy(columns.flatMap(listCells), keyOf)
  const rankOf = (row: Row) => Math.min(...row.map(line => OUTCOMES.indexOf(line.outcome)))
  const sorted = [...rows.values()].sort((a, b) => rankOf(a) - rankOf(b))
  const isAtRisk = (row: Row) => row.some(line => line.dependency || isStopped(line) || isDoubtful(line))
  const prominent = sorted.filter(row => row.some(isProminent))
  const others = prominent.filter(row => !isAtRisk(row))
  const hasOutage = (row: Row) => row.some(line => line.outcome === 'recovers')
  const apiRow: Row = columns.map(({ controlPlane }) => toCell([controlPlane]))
  return {
    columns,
    atRisk: [...(zones.length > 0 ? [apiRow] : []), ...prominent.filter(isAtRisk)],
    interrupted: others.filter(hasOutage),
    holding: others.filter(row => !hasOutage(row)),
    platform: sorted.filter(row => !row.some(isProminent)),
  }
}

export function listCells({ applications }: ZoneReport): Cell[] {
  return [...groupBy(applications, line => `${line.namespace}/${line.release ?? line.name}`).values()].map(toCell)
}

function toCell(parts: readonly ApplicationReport[]): Cell {
  // A helper such as an operator does not speak for the application beside it.
  const [worst, ...others] = (parts.some(isProminent) ? parts.filter(isProminent) : parts).toSorted(compareWorstFirst)
  const subject = { namespace: worst.namespace, kind: worst.kind, name: worst.name }
  if (parts.length === 1) return { ...worst, subject }
  const name = worst.release ?? worst.name
  const shortNameOf = (part: WorkloadId) =>
    part.name.startsWith(`${name}-`) ? part.name.slice(name.length + 1) : part.name
  // The row of a product and its helpers keeps the product's votes in view.
  const main = parts.find(part => part.name === name && part.description.startsWith(part.kind))
  const names = parts
    .filter(part => part !== main)
    .map(shortNameOf)
    .sort()
  const namesText = `${names.slice(0, MAX_PARTS_NAMED).join(', ')}${names.length > MAX_PARTS_NAMED ? '…' : ''}`
  const origin = findOrigin(worst, others)
  const alsoStopped = others.filter(isStopped).length
  const prefix = origin.name === name || origin.outcome === 'serving' ? '' : `${shortNameOf(origin)} : `
  return {
    ...worst,
    subject,
    kind: 'release',
    name,
    isPlatform: parts.every(part => part.isPlatform),
    dependency: parts.find(part => part.dependency)?.dependency,
    description: main ? `${main.description}, avec ${namesText}` : `${parts.length} composants : ${namesText}`,
    summary: `${prefix}${origin.summary}${alsoStopped > 0 ? ` (et ${plural(alsoStopped, 'autre arrêt', 'autres arrêts')})` : ''}`,
  }
}

/** The part of the group from which `line` inherits its verdict, if that part's own words say as much. */
function findOrigin(line: ApplicationReport, others: readonly ApplicationReport[]): ApplicationReport {
  const inherits = line.cause === 'dependency' || line.caveats.includes('dependency')
  const provider = others.find(part => inherits && isSameWorkload(part, line.dependsOn?.at(0)))
  const saysAsMuch = provider && (provider.outcome === line.outcome || (isDoubtful(provider) && isDoubtful(line)))
  return saysAsMuch
    ? findOrigin(
        provider,
        others.filter(part => part !== provider),
      )
    : line
}

/** Among equal outcomes, « dépend de X, qui s’arrête » tells of two applications, and « pas touchée » of none. */
function compareWorstFirst(a: ApplicationReport, b: ApplicationReport): number {
  const rankOf = (line: ApplicationReport) =>
    line.outcome === 'degraded' && !isDoubtful(line) ? 'conditional' : line.outcome
  const interestOf = (line: ApplicationReport) =>
    Number(isDoubtful(line)) +
    Number(isStopped(line) && line.cause === 'dependency') -
    Number(line.summary === 'pas touchée')
  return OUTCOMES.indexOf(rankOf(a)) - OUTCOMES.indexOf(rankOf(b)) || interestOf(b) - interestOf(a)
}
