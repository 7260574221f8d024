/** Reduces a report to what was found for each site, and narrows it to some namespaces. */
import { partition } from 'es-toolkit/array'
import { lowerFirst } from 'es-toolkit/string'
import { plural } from '../../kernel/plural.ts'
import { groupBy } from '../model/group-by.ts'
import { isSafe, isStopped, OUTCOMES } from '../model/outcomes.ts'
import type { ApplicationReport, Missing, Outcome, Report, WorkloadId, ZoneReport } from '../model/types.ts'
import { keyOf } from '../model/workload-id.ts'
import { fatalSitesText, hasStop, listStopSentences, platformText, stoppedText } from './stops.ts'
import { isProminent, listCells } from './table.ts'
import { hasOutage, isDoubtful, isReducedAtWorst, listText, OUTCOME_LABELS, shortListText } from './text.ts'
import { isEvaluated, listUnevaluatedRows, unevaluatedNamesText, unevaluatedText, unplacedText } from './unevaluated.ts'
import { isWitnessShared, needsWitness, onlyAwaitsWitness } from './witness.ts'

const MAX_NODES_NAMED = 6
const MAX_NAMESPACES_NAMED = 12
const WITNESS_CONDITION = 'si le témoin du stockage est sur un troisième site'
const SHARED_CONDITION = `Tout ce qui suit ne vaut que ${WITNESS_CONDITION}. S’il tombe avec un site, aucune VM ne redémarre.`
export const DUMP_REMINDER =
  'L’audit n’a lu qu’un export : pour prouver que rien ne s’arrête, il faut éteindre un site.'

type ShortVerdict = Pick<ApplicationReport, 'outcome' | 'summary'>

/**
 * What decides `survives` and the exit code. A conditional API only awaits the user's answers on its load balancer and
 * etcd: counting it would fail the check of clusters in which nothing was found.
 * The same goes for an application that only awaits the answer on the witness.
 */
export const listFindings = (zones: readonly ZoneReport[]) =>
  zones.flatMap(({ zone, controlPlane, applications }) =>
    [...(controlPlane.outcome === 'conditional' ? [] : [controlPlane]), ...applications]
      .filter(line => !isSafe(line) && !onlyAwaitsWitness(line))
      .map(line => ({ zone, line })),
  )

/** Lists the API, these namespaces, what they depend on, and the platform components that take applications down. */
export function keepNamespaces(report: Report, namespaces: readonly string[]): Report {
  if (namespaces.length === 0) return report
  const isChosen = ({ namespace }: WorkloadId) => namespaces.includes(namespace)
  const lines = report.zones.flatMap(zone => zone.applications)
  const linesByKey = groupBy(lines, keyOf)
  const listed = new Set(lines.filter(line => isChosen(line) || line.dependency).map(keyOf))
  // A Set's iterator also visits what is added meanwhile, so this follows whole chains.
  for (const key of listed)
    for (const provider of linesByKey.get(key)?.flatMap(line => line.dependsOn ?? []) ?? []) listed.add(keyOf(provider))
  const zones = report.zones.map(zone => ({
    ...zone,
    applications: zone.applications.filter(line => listed.has(keyOf(line))),
    workloads: zone.workloads.filter(isChosen),
  }))
  const hiddenStopCount = new Set(lines.filter(line => isStopped(line) && !listed.has(keyOf(line))).map(keyOf)).size
  const hiddenText = hiddenStopCount > 0 ? ` (${plural(hiddenStopCount, 'arrêt trouvé', 'arrêts trouvés')})` : ''
  return {
    ...report,
    namespaces,
    survives: report.isComplete && listFindings(zones).length === 0,
    zones: sortZones(zones),
    unjudged: report.unjudged?.filter(isChosen),
    alreadyBroken: report.alreadyBroken.filter(isChosen),
    notes: [`Ce rapport se limite à : ${namespaces.join(', ')}.`, ...report.notes],
    unseen: [`les autres namespaces${hiddenText}`, ...report.unseen],
  }
}

/** Worst first. Sites that share a headline are side by side, in alphabetical order. */
export const sortZones = (zones: readonly ZoneReport[]) =>
  [...groupBy(zones.toSorted(compareZones), zone => findingsText(zone)).values()].flatMap(alike =>
    alike.sort((a, b) => (`${a.siteLabel} ${a.zone}` < `${b.siteLabel} ${b.zone}` ? -1 : 1)),
  )

/** A lost API, then the most applications that stop, that are not evaluated, that are not safe, and that return. */
function compareZones(a: ZoneReport, b: ZoneReport): number {
  const compareCounts = (predicate: (line: ApplicationReport) => unknown) =>
    b.applications.filter(predicate).length - a.applications.filter(predicate).length
  return (
    Number(b.api === 'down') - Number(a.api === 'down') ||
    compareCounts(line => isStopped(line) && isProminent(line)) ||
    compareCounts(isStopped) ||
    compareCounts(line => line.outcome === 'unknown') ||
    compareCounts(line => !isSafe(line)) ||
    compareCounts(line => line.outcome === 'recovers')
  )
}

/** What the dump lacks, then what each site takes with it. */
export const listHeadlines = (report: Report): string[] => [
  ...(report.missing ? [missingText(report.missing)] : []),
  ...listSiteHeadlines(report),
]

function missingText({ namespaces, kinds }: Missing): string {
  const names = shortListText(namespaces, MAX_NAMESPACES_NAMED)
  const additions = [
    namespaces.length > 0 && `${namespaces.length > 1 ? 'les namespaces' : 'le namespace'} ${names}`,
    kinds.length > 0 && `${kinds.length > 1 ? 'les types' : 'le type'} ${listText(kinds)}`,
  ]
  return `L’export est incomplet : ajoutez-y ${additions.filter(Boolean).join(', ainsi que ')}.`
}

/** One sentence for each site, worst first. Sites with the same findings share theirs, as all do a shared condition. */
function listSiteHeadlines(report: Report): string[] {
  const { zones, isComplete, unplacedNodes } = report
  if (zones.length === 0) return [unplacedText(report)]
  if (report.absentNodes) return [absentNodesText(report.absentNodes)]
  if (zones.length === 1 && isComplete) return [`Ce cluster n’a qu’un site : sans ${zones[0].zone}, tout s’arrête.`]
  const isShared = isWitnessShared(report)
  const provisoOf = (zone: ZoneReport) =>
    needsWitness(zone) && !isShared ? `. Cela ne vaut que ${WITNESS_CONDITION}` : ''
  const sentencesOf = (some: readonly ZoneReport[]) =>
    [...groupBy(some, zone => findingsText(zone, unplacedNodes) + provisoOf(zone))].map(([text, alike]) => {
      const sites = alike.map(({ zone }) => zone)
      return `Sans ${listText(sites, 'ou')} : ${text}.`
    })
  const condition = isShared ? [SHARED_CONDITION] : []
  if (!unplacedNodes) return [...condition, ...sentencesOf(zones)]
  // Only a certain stop comes before what is not evaluated.
  const [fatal, others] = partition(zones, hasStop)
  return [...sentencesOf(fatal), unplacedText(report), ...condition, ...sentencesOf(others)]
}

const absentNodesText = (names: readonly string[]) =>
  `Pas de verdict : des pods tournent sur ${shortListText(names, MAX_NODES_NAMED)}, que l’export n’a pas. Refaites-le avec tous les nœuds.`

/** Whether the headline of some site says that no stop was found. */
export const findsNoStop = (report: Report) =>
  report.zones.some(zone => !hasStop(zone) && isEvaluated(zone, report.unplacedNodes))

/** The worst finding of the whole report. An incomplete dump is announced first, and is never safe. */
export function overallVerdict(report: Report): ShortVerdict {
  const verdict = findWorstVerdict(report)
  if (!report.missing) return verdict
  const outcome = isSafe(verdict) ? 'conditional' : verdict.outcome
  return { outcome, summary: `${missingText(report.missing)} En l’état, ${lowerFirst(verdict.summary)}` }
}

function findWorstVerdict(report: Report): ShortVerdict {
  const { zones, isComplete } = report
  if (zones.length === 0) return { outcome: 'unknown', summary: unevaluatedText(report)! }
  if (report.absentNodes) return { outcome: 'unknown', summary: absentNodesText(report.absentNodes) }
  if (zones.length === 1 && isComplete) return { outcome: 'down', summary: listHeadlines(report)[0] }
  const proviso = zones.some(needsWitness) ? ` Le reste ne tient que ${WITNESS_CONDITION}.` : ''
  const fatal = zones.filter(hasStop)
  const unevaluated = unevaluatedText(report)
  if (fatal.length > 0) {
    const sentences = [fatalSitesText(fatal), unevaluated].filter(Boolean)
    return { outcome: 'down', summary: sentences.join(' ') + proviso }
  }
  if (unevaluated) return { outcome: 'unknown', summary: unevaluated + proviso }
  const cells = zones.flatMap(zone => [zone.controlPlane, ...listCells(zone)])
  const hasApplications = zones.some(zone => zone.applications.length > 0)
  const hasOutages = cells.some(hasOutage)
  const noStop = `Aucun arrêt ${hasOutages || proviso ? 'durable ' : ''}trouvé${hasApplications ? '' : ' pour l’API'}`
  if (proviso) {
    const hasOtherDoubts = cells.some(cell => !isSafe(cell) && !onlyAwaitsWitness(cell))
    const others = hasOtherDoubts ? ', mais d’autres conditions restent' : ''
    const summary = `Tout dépend du témoin du stockage. S’il est sur un troisième site : ${lowerFirst(noStop)}${others}.`
    return { outcome: 'conditional', summary }
  }
  if (cells.some(isDoubtful)) return { outcome: 'conditional', summary: `${noStop}, sous condition.` }
  if (countCells(cells, 'degraded') > 0) return { outcome: 'degraded', summary: `${noStop}, mais un service réduit.` }
  if (hasApplications && !isComplete && !report.missing)
    return { outcome: 'conditional', summary: `${noStop}, mais l’export est incomplet.` }
  return { outcome: hasOutages ? 'recovers' : 'serving', summary: `${noStop}, quel que soit le site perdu.` }
}

/** The names for which the overall verdict has no room: what stops, then what is not evaluated. */
export function listVerdictDetails(report: Report): string[] {
  if (report.absentNodes) return []
  return [...listStopSentences(report.zones.filter(hasStop)), unevaluatedNamesText(report) ?? []].flat()
}

/** How many cells of the site's column have each outcome, worst first, as its headline counts them. */
export function tallyOutcomes(zone: ZoneReport): ShortVerdict[] {
  const cells = listCells(zone)
  const labels = { ...OUTCOME_LABELS, conditional: 'à vérifier' }
  return OUTCOMES.filter(outcome => countCells(cells, outcome) > 0).map(outcome => ({
    outcome,
    summary: `${labels[outcome]} : ${countCells(cells, outcome)}`,
  }))
}

const countCells = (cells: readonly ApplicationReport[], outcome: Outcome) =>
  cells.filter(cell => countedOutcomeOf(cell) === outcome).length

/** Every doubt on a verdict counts as `conditional`, unless it cannot stop the application. */
function countedOutcomeOf(line: ApplicationReport): Outcome {
  if (line.outcome === 'unknown') return 'unknown'
  if (isDoubtful(line)) return 'conditional'
  return isReducedAtWorst(line) ? 'degraded' : line.outcome
}

export const clusterTitle = ({ clusterName }: Report) =>
  clusterName && (/^cluster/i.test(clusterName) ? clusterName : `Cluster ${clusterName}`)

export const unseenText = ({ unseen }: Report) => `Hors de vue : ${listText(unseen)}.`

export function scopeText({ zones, unjudged, namespaces }: Report): string {
  const cells = unjudged ?? zones.slice(0, 1).flatMap(listCells)
  const platformCount = cells.filter(cell => cell.isPlatform).length
  const applications = plural(cells.length - platformCount, 'application', 'applications')
  const counts = platformCount > 0 ? `${applications}, ${platformText(platformCount)}` : applications
  return namespaces ? `${counts}, pour ${listText(namespaces)} seulement` : counts
}

/** Counts each cell of the site's column once, those of the platform included. */
function findingsText(zone: ZoneReport, unplacedNodes?: readonly string[]): string {
  const cells = listCells(zone)
  const countOf = (outcome: Outcome) => countCells(cells, outcome)
  const doubtCount = countOf('conditional')
  const hasApiOutage = zone.controlPlane.outageSeconds !== undefined
  const hasOutages = cells.some(hasOutage) || hasApiOutage || needsWitness(zone)
  function outagesAmong(outcome: Outcome): string {
    const count = countCells(cells.filter(hasOutage), outcome)
    return count > 0 ? ` (dont ${count} avec une coupure certaine)` : ''
  }
  const noStop = `aucun arrêt ${hasOutages ? 'durable ' : ''}trouvé${cells.length > 0 ? '' : ' pour l’API'}`
  const unevaluatedCount = listUnevaluatedRows([zone]).length
  const parts = [
    stoppedText(zone) ?? (isEvaluated(zone, unplacedNodes) && noStop),
    zone.api === 'unknown' && 'API non évaluée',
    unevaluatedCount > 0 && plural(unevaluatedCount, 'non évalué', 'non évalués') + outagesAmong('unknown'),
    zone.controlPlane.outcome === 'degraded' && 'aucun pod n’est remplacé',
    hasApiOutage && 'coupure de l’API',
    zone.controlPlane.outcome === 'conditional' && 'API sous condition',
    doubtCount > 0 && `${doubtCount} à vérifier${outagesAmong('conditional')}`,
    countOf('degraded') > 0 && `${countOf('degraded')} en service réduit${outagesAmong('degraded')}`,
    countOf('recovers') > 0 && plural(countOf('recovers'), 'coupure passagère', 'coupures passagères'),
  ]
  // Nothing else is left to say of a table of nodes in which a worker has no site.
  return parts.filter(Boolean).join(', ') || 'l’API survit'
}
