/** The table of the first page: one row for each Helm release or owner, and one column for each site. */
import { sortBy } from 'es-toolkit/array'
import { groupBy } from '../model/group-by.ts'
import { isStopped, rankOf } from '../model/outcomes.ts'
import type { ApplicationReport, Report, WorkloadId, ZoneReport } from '../model/types.ts'
import { keyOf, qualifiedName, toWorkloadId } from '../model/workload-id.ts'
import { PRODUCTS } from '../products/products.ts'
import { hasOutage, isDoubtful, listText } from './text.ts'

/** The verdict of a row for one site: that of its worst application. `subject` is the one that its summary is about. */
export interface Cell extends ApplicationReport {
  readonly subject: WorkloadId
  /** The application of another row with which the failure starts. */
  readonly origin?: ApplicationReport
}

/** One cell for each of the table's `columns`. */
export type Row = readonly Cell[]

/** The applications of one site's report, by `keyOf`. */
type Lines = ReadonlyMap<string, ApplicationReport>

const MAX_PARTS_NAMED = 4
const MAX_STOPS_NAMED = 3
const PRODUCT_KINDS = new Set(PRODUCTS.filter(({ voters, copies }) => voters ?? copies).map(({ name }) => name))

export const isProminent = (line: ApplicationReport) => !line.isPlatform || line.dependency !== undefined

/** `atRisk` comes worst first, after the API. The other groups are folded. Sites are in the order of the report. */
export function tableOf({ zones: columns }: Report) {
  const rows = groupBy(columns.flatMap(listCells), keyOf)
  const sorted = sortBy([...rows.values()], [row => Math.min(...row.map(rankOf))])
  const isAtRisk = (row: Row) => row.some(line => line.dependency || isStopped(line) || isDoubtful(line))
  const prominent = sorted.filter(row => row.some(isProminent))
  const others = prominent.filter(row => !isAtRisk(row))
  const apiRow: Row = columns.map(({ controlPlane }) => toCell([controlPlane], new Map()))
  return {
    columns,
    atRisk: [...(columns.length > 0 ? [apiRow] : []), ...prominent.filter(isAtRisk)],
    interrupted: others.filter(row => row.some(hasOutage)),
    holding: others.filter(row => !row.some(hasOutage)),
    platform: sorted.filter(row => !row.some(isProminent)),
  }
}

/** What a site's headline says. It names applications before the platform, then causes before their effects. */
export function listStops(zone: ZoneReport) {
  const needed = zone.applications.filter(isStopped).flatMap(line => line.dependency ?? [])
  const services = [...new Set([...(zone.api === 'down' ? ['l’API'] : []), ...needed])]
  const rows = listCells(zone).filter(cell => isStopped(cell) && !services.includes(cell.dependency ?? ''))
  const sorted = sortBy(rows, [cell => Number(cell.isPlatform), cell => Number(cell.origin !== undefined)])
  return { services, named: sorted.slice(0, MAX_STOPS_NAMED), others: sorted.slice(MAX_STOPS_NAMED) }
}

export function listCells({ applications, workloads }: ZoneReport): Cell[] {
  const lines = new Map(applications.map(line => [keyOf(line), line]))
  const rows = groupBy(applications, line => `${line.namespace}/${line.release ?? line.name}`)
  const withLosses = new Set(workloads.filter(each => each.lostPods > 0).map(each => `${each.namespace}/${each.name}`))
  const isAffected = ({ outcome, namespace, workloads: names = [] }: ApplicationReport) =>
    outcome !== 'serving' || names.some(name => withLosses.has(`${namespace}/${name}`))
  const compare = (a: ApplicationReport, b: ApplicationReport) =>
    compareWorstFirst(a, b) || Number(isAffected(b)) - Number(isAffected(a))
  return [...rows.values()].map(parts => toCell(parts.toSorted(compare), lines))
}

/** @param parts worst first */
function toCell(parts: readonly ApplicationReport[], lines: Lines): Cell {
  const [worst] = parts
  // Of the failures that explain the verdict, the row tells the one that takes the most parts with it.
  const chains = parts.filter(part => severityOf(part) === severityOf(worst)).map(part => traceFailure(part, lines))
  const [[chain]] = [...groupBy(chains, each => each.at(-1)).values()].sort((a, b) => b.length - a.length)
  const [told, first] = [chain.findLast(line => parts.includes(line))!, chain.at(-1)!]
  const origin = first === told ? undefined : first
  const isOriginNamed =
    !origin || told.caveats.includes('dependency-data') || (chain.at(-2) === told && told.cause !== 'storage-down')
  const cell = {
    ...worst,
    origin,
    subject: toWorkloadId(told),
    summary: isOriginNamed ? told.summary : `${told.summary}, à cause de ${qualifiedName(first)}`,
  }
  if (parts.length === 1) return cell
  const name = worst.release ?? worst.name
  const shortNameOf = (part: WorkloadId) =>
    part.name.startsWith(`${name}-`) ? part.name.slice(name.length + 1) : part.name
  // The row of a product and its helpers keeps the product's votes in view.
  const main = parts.find(part => part.name === name && PRODUCT_KINDS.has(part.kind))
  const names = parts.flatMap(part => (part === main ? [] : shortNameOf(part))).sort()
  const namesText = `${names.slice(0, MAX_PARTS_NAMED).join(', ')}${names.length > MAX_PARTS_NAMED ? '…' : ''}`
  function alsoText(label: string, test: (part: ApplicationReport) => boolean): string {
    const others = parts.filter(part => part !== told && test(part)).map(shortNameOf)
    return others.length > 0 ? ` (${label} pour ${listText(others)})` : ''
  }
  const prefix = origin || told.name === name || told.outcome === 'serving' ? '' : `${shortNameOf(told)} : `
  // One part in doubt and another reduced make a reduced service that may stop.
  const isReducedToo = isDoubtful(worst) && parts.some(part => part.outcome === 'degraded')
  return {
    ...cell,
    ...(isReducedToo && { outcome: 'degraded', caveats: [...worst.caveats, 'dependency'] }),
    kind: 'release',
    name,
    isPlatform: parts.every(part => part.isPlatform),
    outageSeconds: parts.find(part => part.outageSeconds !== undefined)?.outageSeconds,
    dependency: parts.find(part => part.dependency)?.dependency,
    description: main ? `${main.description}, avec ${namesText}` : `${parts.length} composants : ${namesText}`,
    summary: `${prefix}${cell.summary}${alsoText('arrêt aussi', isStopped)}${alsoText(hasOutage(told) ? 'coupure aussi' : 'coupure', hasOutage)}`,
  }
}

/** From `line` to the application with which its failure starts. Each one's verdict explains that of the previous. */
function traceFailure(line: ApplicationReport, lines: Lines): ApplicationReport[] {
  // A Set's iterator also visits what is added meanwhile, and a cycle adds nothing.
  const chain = new Set([line])
  for (const each of chain) {
    const provider = (each.dependsOn ?? [])
      .flatMap(id => lines.get(keyOf(id)) ?? [])
      .find(other => (isStopped(each) ? severityOf(other) <= severityOf(each) : severityOf(other) === severityOf(each)))
    if (provider) chain.add(provider)
  }
  return [...chain]
}

/** Lower is worse. A doubt may be a stop, so it comes before a service that is only reduced. */
const severityOf = (line: ApplicationReport) =>
  isDoubtful(line) ? rankOf({ outcome: 'degraded' }) - 0.5 : rankOf(line)

/** Among equal verdicts, an application comes before its helpers. */
const compareWorstFirst = (a: ApplicationReport, b: ApplicationReport) =>
  severityOf(a) - severityOf(b) || rankOf(a) - rankOf(b) || Number(isProminent(b)) - Number(isProminent(a))
