/** Sorts, groups and words (in French) the cluster audit's report, for both the web page and the command line. */
import { spanTextOfSeconds } from '../../kernel/durations.ts'
import { plural } from '../../kernel/plural.ts'
import { causeTextOf } from './causes.ts'
import { CAVEATS, type Caveat } from './caveats.ts'
import { groupBy } from '../group-by.ts'
import type {
  ApplicationReport,
  CutReport,
  Outcome,
  Report,
  Verdict,
  WorkloadId,
  WorkloadReport,
  ZoneReport,
} from '../types.ts'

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

const API_LABELS = { down: 'L’API s’arrête', unknown: 'API non évaluée', up: 'L’API survit' } as const

export const apiLabel = ({ api, controlPlane }: ZoneReport) =>
  controlPlane.outcome === 'conditional' ? 'API sous condition' : API_LABELS[api]

export const isSafe = ({ outcome }: Pick<Verdict, 'outcome'>) => outcome === 'serving' || outcome === 'recovers'
export const isStopped = ({ outcome }: Pick<Verdict, 'outcome'>) => outcome === 'down' || outcome === 'manual'

type Judged = Verdict & Pick<ApplicationReport, 'servesWhileReplaced'>

/** It may stop: a reduced service counts too if what is left rests on something that is not known. */
export const isDoubtful = (line: Judged) =>
  line.outcome === 'unknown' ||
  (line.outcome === 'conditional' && !isReducedAtWorst(line)) ||
  (line.outcome === 'degraded' && line.caveats.some(caveat => DOUBTS_ON_SURVIVORS.includes(caveat)))

/** Only the return of its lost pods is in doubt, so it is no worse off than if they could not return. */
export const isReducedAtWorst = ({ outcome, caveats, servesWhileReplaced }: Judged) =>
  outcome === 'conditional' &&
  servesWhileReplaced === true &&
  caveats.every(caveat => CAVEATS[caveat].isAboutNewPods || caveat === 'api-unknown' || caveat === 'no-controller')

const DOUBTS_ON_SURVIVORS: readonly Caveat[] = [
  'storage',
  'dns',
  'ingress',
  'dependency',
  'relabel',
  'leader-service',
  'witness',
  'proxy',
  'preemption',
]

const MAX_FOLDERS_NAMED = 3

const quoted = (name: string) => `«\u00a0${name}\u00a0»`
const foldersText = (folders: readonly string[]) => shortListText(folders.map(quoted), MAX_FOLDERS_NAMED)

export const folderQuestion = (folders: readonly string[]) =>
  `${foldersText(folders)} ${folders.length > 1 ? 'contiennent-ils' : 'contient-il'} des données\u202f?`

export function doubtText(
  caveat: Caveat,
  { storageClasses = [], nodeFolders = [] }: Pick<WorkloadReport, 'storageClasses' | 'nodeFolders'> = {},
): string {
  if (caveat === 'storage' && storageClasses.length > 0)
    return `${CAVEATS.storage.short} ${listText(storageClasses.map(quoted))}`
  if (caveat === 'local-disk' && nodeFolders.length > 0)
    return `si ${foldersText(nodeFolders)} ne ${nodeFolders.length > 1 ? 'contiennent' : 'contient'} pas de données`
  return CAVEATS[caveat].short
}

export const qualifiedName = ({ namespace, name }: WorkloadId) => (namespace ? `${namespace}/${name}` : name)

export const listText = (items: readonly string[], conjunction = 'et') =>
  items.length > 1 ? `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}` : items.join('')

/** The first `max` items, and how many are left out. */
export const shortListText = (items: readonly string[], max: number) =>
  listText(items.length > max ? [...items.slice(0, max), plural(items.length - max, 'autre', 'autres')] : items)

export const countBySiteText = (sites: readonly string[]) =>
  [...groupBy(sites.toSorted(), site => site)].map(([site, { length }]) => `${length} à ${site}`).join(', ')

export const brokenText = (workload: Report['alreadyBroken'][number]) =>
  `${qualifiedName(workload)} : ${plural(workload.ready, 'pod prêt', 'pods prêts')} sur ${workload.desired}`

export const keyOf = ({ namespace, kind, name }: WorkloadId) => `${namespace}/${kind}/${name}`

export const isSameWorkload = (a: WorkloadId, b?: WorkloadId) => b !== undefined && keyOf(a) === keyOf(b)

/** An application's line or, without one, that of the API. */
export const lineOf = ({ applications, controlPlane }: ZoneReport, application?: WorkloadId) =>
  applications.find(line => isSameWorkload(line, application)) ?? controlPlane

/** What is certain whatever the outcome. Empty if nothing is lost. */
export function lossText(reports: readonly Pick<WorkloadReport, 'lostPods' | 'lostVolumes' | 'desired'>[]): string {
  const [pods, volumes, desired] = (['lostPods', 'lostVolumes', 'desired'] as const).map(key =>
    reports.reduce((sum, report) => sum + report[key], 0),
  )
  const losses = [
    pods > 0 && `${plural(pods, 'pod', 'pods')} sur ${desired}`,
    volumes > 0 && plural(volumes, 'volume', 'volumes'),
  ]
  return pods + volumes > 0 ? `Perd ${losses.filter(Boolean).join(' et ')}.` : ''
}

export function summaryOf(report: WorkloadReport): string {
  const { outcome, cause, caveats, lostPods, lostVolumes, readyAfterLoss, readyAtEnd, desired, outageSeconds } = report
  if (outcome === 'unknown')
    return `non évalué : ${doubtText(caveats.find(each => CAVEATS[each].makesOutcomeUnknown)!)}`
  if (outcome === 'conditional' && caveats.includes('quorum') && readyAfterLoss! > 0) {
    if (caveats.includes('failover')) return doubtText('failover')
    if (caveats.includes('parity')) return `${readyAfterLoss} sur ${desired}, ${doubtText('parity')}`
    const fact = 2 * readyAfterLoss! > desired ? 'si ses données sont répliquées' : 'arrêt s’il lui faut une majorité'
    return `${readyAfterLoss} sur ${desired}, ${fact}`
  }
  if (outcome === 'conditional' && caveats.includes('node-data') && !caveats.includes('failover'))
    return doubtText('local-disk', report)
  if (outcome === 'conditional') return doubtText(caveats[0], report)
  const doubt = caveats.find(caveat => DOUBTS_ON_SURVIVORS.includes(caveat))
  const podsText = `${plural(readyAtEnd!, 'pod', 'pods')} sur ${desired}`
  if (outcome === 'recovers') return `coupure de ${spanTextOfSeconds(outageSeconds!)}`
  if (outcome === 'serving' && lostPods === 0) return 'pas touchée'
  if (outcome === 'serving' && readyAtEnd! < desired && report.kind !== 'DaemonSet') return `continue, avec ${podsText}`
  if (outcome === 'manual' && readyAtEnd! > 0 && cause === 'api') return 'inactif sans API'
  if (outcome === 'degraded') return doubt ? `${podsText}, ${doubtText(doubt, report)}` : podsText
  if (outcome === 'manual' && cause === 'api') return 'pas de retour sans API'
  if (isStopped(report) && cause === 'storage-down') return 'stockage arrêté'
  if (outcome === 'down' && lostVolumes > 0) return plural(lostVolumes, 'volume perdu', 'volumes perdus')
  return OUTCOME_LABELS[outcome]
}

export function isolationText({ zone, apiZones }: CutReport): string {
  const subject = `Lien coupé entre ${zone} et le reste`
  if (apiZones === null) return `${subject} : non évalué.`
  if (apiZones.length === 0) return `${subject} : aucun côté ne garde l’API.`
  return `${subject} : l’API reste du côté de ${apiZones.join(', ')}.`
}

export const sortWorstFirst = <T extends Pick<Verdict, 'outcome'>>(lines: readonly T[]) =>
  lines.toSorted((a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome))

/** The sites of the same label as this one, since a report may have both regions and zones. */
export const sitesLike = ({ siteLabel }: ZoneReport, { zones }: Pick<Report, 'zones'>) =>
  zones.filter(zone => zone.siteLabel === siteLabel)

/** Groups are in the order of their worst outcome. A doubt is never filed with what holds. */
export function groupByCause(applications: readonly ApplicationReport[], siteCount: number) {
  const groups = groupBy(sortWorstFirst(applications), line =>
    line.cause === 'none' && !isSafe(line) ? 'not-modelled' : line.cause,
  )
  return [...groups].map(([cause, lines]) => ({ cause, ...causeTextOf(cause, siteCount), lines }))
}
