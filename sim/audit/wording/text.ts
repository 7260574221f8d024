/** Sorts, groups and words (in French) the cluster audit's report, for both the web page and the command line. */
import { plural } from '../../kernel/plural.ts'
import type { Caveat } from '../model/codes.ts'
import { groupBy } from '../model/group-by.ts'
import { isSafe, sortWorstFirst } from '../model/outcomes.ts'
import type { ApplicationReport, CutReport, Outcome, Report, Verdict, WorkloadId, ZoneReport } from '../model/types.ts'
import { isSameWorkload, qualifiedName } from '../model/workload-id.ts'
import { subjectOf } from '../rules/doubt-rules.ts'
import type { Impact, Members } from '../rules/findings.ts'
import { sum } from '../rules/members.ts'
import { causeTextOf } from './causes.ts'
import { CAVEATS } from './caveats.ts'

/** `summary` is a few words for the table, and `reason` whole sentences. */
export interface Text {
  readonly summary: string
  readonly reason: string
}

export const OUTCOME_LABELS: Readonly<Record<Outcome, string>> = {
  down: 'reste à l’arrêt',
  manual: 'attend une intervention',
  degraded: 'service réduit',
  unknown: 'non évalué',
  conditional: 'sous condition',
  recovers: 'revient seul',
  serving: 'continue de servir',
}

const API_LABELS = { down: 'L’API s’arrête', unknown: 'API non évaluée', up: 'L’API survit' } as const

export const apiLabel = ({ api, controlPlane }: ZoneReport) =>
  controlPlane.outcome === 'conditional' ? 'API sous condition' : API_LABELS[api]

type Line = Verdict & Pick<ApplicationReport, 'servesWhileReplaced'>

/** It may stop: a reduced service counts too if what is left rests on something that is not known. */
export const isDoubtful = (line: Line) =>
  line.outcome === 'unknown' ||
  (line.outcome === 'conditional' && !isReducedAtWorst(line)) ||
  (line.outcome === 'degraded' && line.caveats.some(concernsSurvivors))

/** It is out for a while, whatever else its verdict says. */
export const hasOutage = ({ outcome, outageSeconds }: Pick<ApplicationReport, 'outcome' | 'outageSeconds'>) =>
  outcome === 'recovers' || outageSeconds !== undefined

/** Only the return of its lost pods is in doubt, so it is no worse off than if they could not return. */
export const isReducedAtWorst = ({ outcome, caveats, servesWhileReplaced }: Line) =>
  outcome === 'conditional' &&
  servesWhileReplaced === true &&
  caveats.every(caveat => subjectOf(caveat) === 'new-pods' || HARMLESS_CAVEATS.includes(caveat))

/** These are about the service, and yet say nothing against the pods that are left. */
const HARMLESS_CAVEATS: readonly Caveat[] = ['api-unknown', 'no-controller']

export const concernsSurvivors = (caveat: Caveat) =>
  subjectOf(caveat) === 'service' && caveat !== 'api-down' && !HARMLESS_CAVEATS.includes(caveat)

const MAX_NAMED = 3

const quoted = (name: string) => `«\u00a0${name}\u00a0»`
const foldersText = (folders: readonly string[]) => shortListText(folders.map(quoted), MAX_NAMED)

const nodeFoldersOf = (members: Members) => [
  ...new Set(members.flatMap(({ facts, workload }) => (facts.needsNodeFolder && workload.nodeFolders) || [])),
]
export const openClassesOf = (members: Members) => [
  ...new Set(members.flatMap(({ facts }) => facts.unplacedVolumes.map(volume => volume.storageClass))),
]

/** The fact that would settle a caveat, with the storage classes or the folders of these members. */
export function doubtText(caveat: Caveat, members: Members): string {
  const [classes, folders] = [openClassesOf(members), nodeFoldersOf(members)]
  if (caveat === 'storage' && classes.length > 0) return `${CAVEATS.storage.short} ${listText(classes.map(quoted))}`
  const nodes = [...new Set(members.flatMap(({ facts }) => facts.lostCalledNodes))]
  if (caveat === 'node-address' && nodes.length > 0)
    return `${CAVEATS[caveat].short} (${shortListText(nodes, MAX_NAMED)})`
  const rival = members.flatMap(({ facts }) => facts.results).find(result => result.rival)?.rival
  if (caveat === 'contention' && rival) return `si ${rival} lui laisse de la place`
  if (caveat === 'no-resource') return `selon ses réglages : exportez ${members[0].workload.absentResource}`
  if (caveat === 'local-disk' && folders.length > 0)
    return `si ${foldersText(folders)} ne ${folders.length > 1 ? 'contiennent' : 'contient'} pas de données`
  return CAVEATS[caveat].short
}

export function appendCaveats(result: string, caveats: readonly Caveat[], members: Members = []): string {
  const folders = nodeFoldersOf(members)
  const question = `${foldersText(folders)} ${folders.length > 1 ? 'contiennent-ils' : 'contient-il'} des données\u202f?`
  const sentencesOf = (caveat: Caveat) =>
    caveat === 'local-disk' && folders.length > 0 ? [CAVEATS[caveat].text, question] : CAVEATS[caveat].text
  return [result, ...caveats.flatMap(sentencesOf)].join(' ')
}

/** The usual setting with which the verdict would be safe, if it has no other caveat. */
export const soleAssumptionOf = ({ assumed, caveats = [] }: Impact) =>
  caveats.length === 1 && caveats[0] === assumed ? CAVEATS[assumed].assumption : undefined

export const listText = (items: readonly string[], conjunction = 'et') =>
  items.length > 1 ? `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}` : items.join('')

/** The first `max` items, and how many are left out. */
export const shortListText = (items: readonly string[], max: number) =>
  listText(items.length > max ? [...items.slice(0, max), plural(items.length - max, 'autre', 'autres')] : items)

export const countBySiteText = (sites: readonly string[]) =>
  [...groupBy(sites.toSorted(), site => site)].map(([site, { length }]) => `${length} à ${site}`).join(', ')

export const brokenText = (workload: Report['alreadyBroken'][number]) =>
  `${qualifiedName(workload)} : ${plural(workload.ready, 'pod prêt', 'pods prêts')} sur ${workload.desired}`

/** An application's line or, without one, that of the API. */
export const lineOf = ({ applications, controlPlane }: ZoneReport, application?: WorkloadId) =>
  applications.find(line => isSameWorkload(line, application)) ?? controlPlane

/** What is certain whatever the outcome. Empty if nothing is lost. */
export function lossText(members: Members): string {
  const [pods, volumes] = (['lostPods', 'lostVolumes'] as const).map(key =>
    members.reduce((total, { facts }) => total + facts[key], 0),
  )
  const losses = [
    pods > 0 && `${plural(pods, 'pod', 'pods')} sur ${sum(members, 'desired')}`,
    volumes > 0 && plural(volumes, 'volume', 'volumes'),
  ]
  return pods + volumes > 0 ? `Perd ${losses.filter(Boolean).join(' et ')}.` : ''
}

export function isolationText({ zone, apiZones }: CutReport): string {
  const subject = `Lien coupé entre ${zone} et le reste`
  if (apiZones === null) return `${subject} : non évalué.`
  if (apiZones.length === 0) return `${subject} : aucun côté ne garde l’API.`
  return `${subject} : l’API reste du côté de ${apiZones.join(', ')}.`
}

/** The sites of the same label as this one, since a report may have both regions and zones. */
export const sitesLike = ({ siteLabel }: ZoneReport, { zones }: Pick<Report, 'zones'>) =>
  zones.filter(zone => zone.siteLabel === siteLabel)

/** Groups are in the order of their worst outcome. A doubt is never filed with what holds. */
export function groupByCause(applications: readonly ApplicationReport[], siteCount: number) {
  const groups = groupBy(sortWorstFirst(applications), line =>
    line.cause === 'none' && !isSafe(line) ? 'not-modelled' : line.cause,
  )
  return [...groups].map(([cause, lines]) => {
    const text = causeTextOf(cause, siteCount)
    // On three sites, the advice depends on what stops the API, and comes with its own line.
    return { cause, ...(cause === 'api' && siteCount > 2 ? { title: text.title } : text), lines }
  })
}
