/** The advice of the first page: what to change or to check: what stays down, then what most others depend on. */
import { uniq } from 'es-toolkit/array'
import { lowerFirst } from 'es-toolkit/string'
import { groupBy } from '../model/group-by.ts'
import { isSafe, isStopped, OUTCOMES } from '../model/outcomes.ts'
import type { ApplicationReport, Report, WorkloadId, ZoneReport } from '../model/types.ts'
import { qualifiedName } from '../model/workload-id.ts'
import { causeTextOf, QUORUM_CAUSES, type CauseText } from './causes.ts'
import { CAVEATS } from './caveats.ts'
import { isProminent } from './table.ts'
import { hasOutage, isDoubtful, lineOf, shortListText, sitesLike } from './text.ts'
import { needsWitness } from './witness.ts'

interface Finding {
  readonly text: CauseText
  /** Lower comes first: see `rankOf`. */
  readonly rank: readonly number[]
  readonly isStop: boolean
  readonly name?: string
}

const MAX_NAMES_PER_FIX = 8
/** A dump shows only some of the applications that need the DNS, an ingress, a webhook or the storage. */
const UNSEEN_DEPENDANTS = 3

const DRILL = 'En préproduction, arrêtez les nœuds d’un site et regardez si ces applications répondent encore.'

const BACKUP = 'Sauvegardez etcd hors du cluster, et répétez la reprise.'

/** For a cluster that outlives any site. Its etcd may be out of the user's reach. */
const backupOf = ({ zones }: Report) =>
  zones.some(zone => zone.controlPlane.description)
    ? BACKUP
    : `${BACKUP} Si un fournisseur le gère, sauvegardez les objets du cluster.`

/** A doubt is settled first, if there is a quicker way than a drill. */
function ownAdviceOf(line: ApplicationReport, siteCount: number): CauseText {
  const { outcome, cause, caveats } = line
  const ofCause = causeTextOf(cause, siteCount)
  if (outcome !== 'conditional' && outcome !== 'unknown') return ofCause
  // Where there is a sign of a quorum, the question is no longer whether a folder holds data.
  const open = caveats.filter(caveat => caveat !== 'local-disk' || !caveats.includes('quorum'))
  const advice =
    open.map(caveat => CAVEATS[caveat].check).find(Boolean) ?? (hasOutage(line) ? ofCause.advice : undefined)
  return advice && advice === ofCause.advice ? ofCause : { title: '', advice: advice ?? DRILL }
}

/** What to change or to check for one line. A line that suffers from another gets the advice of that one. */
export function adviceOf(zone: ZoneReport, siteCount: number, application?: WorkloadId): CauseText | undefined {
  const first = lineOf(zone, application)
  const lines = new Set([first])
  // A Set's iterator also visits what is added meanwhile, so this follows whole chains.
  for (const line of lines) {
    const { cause, dependsOn = [] } = line
    if (line !== zone.controlPlane && followsApi(line, zone)) lines.add(zone.controlPlane)
    else if (cause === 'dependency' || cause === 'start') for (const id of dependsOn) lines.add(lineOf(zone, id))
    else {
      const text = ownAdviceOf(line, siteCount)
      if (text.advice)
        return line === first ? text : { ...text, advice: `${qualifiedName(line)}\u00a0: ${lowerFirst(text.advice)}` }
    }
  }
  return undefined
}

const followsApi = ({ cause }: ApplicationReport, { controlPlane }: Pick<ZoneReport, 'controlPlane'>) =>
  cause === 'api' || cause === 'controllers' || (cause === 'storage-down' && controlPlane.cause === 'witness')

/** @param maxOthers how many pieces of advice may follow those about a stop, which are all given */
export function listFixes(report: Report, maxOthers = 3): (CauseText & { readonly names: string })[] {
  const precautions = listPrecautions(report).map(step => ({ ...step, title: '', names: '' }))
  const ofCauses =
    report.zones.length === 1 ? [{ ...causeTextOf('single-site', 1), names: '' }] : listAdvice(report, maxOthers)
  const backups = precautions.length === 0 ? [{ title: '', advice: backupOf(report), names: '' }] : []
  const fixes: (CauseText & { names: string })[] = [...precautions, ...ofCauses, ...backups]
  // A plan is linked once, from its first step.
  return fixes.map((fix, i, all) =>
    all.findIndex(({ plan }) => plan === fix.plan) < i ? { ...fix, plan: undefined } : fix,
  )
}

/** What a cluster on one or two sites can do at once, without another site. */
function listPrecautions(report: Report): { advice: string; plan?: string }[] {
  const sites = report.zones.filter(zone => sitesLike(zone, report).length <= 2)
  if (report.zones.length === 1)
    return [{ advice: `Sauvegardez etcd et vos données hors du site ${sites[0].zone}, et répétez leur restauration.` }]
  const vital = sites.filter(({ controlPlane }) => ['quorum', 'witness'].includes(controlPlane.cause))
  if (vital.length === 0 && !sites.some(zone => zone.api === 'unknown' || needsWitness(zone))) return []
  const site = vital.length === 1 && vital[0].controlPlane.cause === 'quorum' ? vital[0].zone : undefined
  const backup = `Sauvegardez etcd ${site ? `hors du site ${site}` : 'sur les deux sites'}, et répétez la reprise.`
  const primary = `Gardez le primaire de chaque base avec la majorité d’etcd${site ? `, à ${site}` : ''}.`
  // If both sites are vital, neither has the majority.
  return [{ advice: backup, plan: 'deja-etire' }, ...(vital.length < 2 ? [{ advice: primary }] : [])]
}

function listAdvice(report: Report, maxOthers: number) {
  const all = report.zones.flatMap(zone => listFindings(zone, sitesLike(zone, report).length))
  const sorted = all.toSorted((a, b) => a.rank.map((figure, i) => figure - b.rank[i]).find(Boolean) ?? 0)
  const groups = [...groupBy(sorted, finding => finding.text.advice).values()]
  const stopCount = groups.filter(([first]) => first.isStop).length
  return groups.slice(0, stopCount + maxOthers).map(alike => {
    const names = uniq(alike.flatMap(({ name }) => name ?? []))
    return { ...alike[0].text, names: shortListText(names, MAX_NAMES_PER_FIX) }
  })
}

function listFindings(zone: ZoneReport, siteCount: number): Finding[] {
  const { controlPlane, applications } = zone
  const withOneQuorum = (line: ApplicationReport) =>
    QUORUM_CAUSES.includes(line.cause) ? ({ ...line, cause: 'quorum' } as const) : line
  const apiFinding = {
    text: controlPlane.caveats.includes('witness')
      ? { title: '', advice: CAVEATS.witness.check }
      : causeTextOf(controlPlane.cause, siteCount),
    rank: [-1],
    isStop: true,
    name: controlPlane.cause === 'quorum' ? 'etcd' : undefined,
  }
  // What waits for the API gets the advice of the API, and what suffers from another application that of this one.
  const findings = applications
    .filter(line => line.outcome !== 'serving' && line.cause !== 'dependency' && !followsApi(line, zone))
    .filter(line => isProminent(line) || !isSafe(line))
    .map(line => ({
      text: ownAdviceOf(withOneQuorum(line), siteCount),
      rank: rankOf(line),
      isStop: isStopped(line),
      name: qualifiedName(line),
    }))
  return [apiFinding, ...findings].filter(({ text }) => text.advice)
}

/** Stops, then the most dependants, applications before the platform, doubts, and the worst outcome. */
const rankOf = (line: ApplicationReport) => [
  Number(!isStopped(line)),
  -(line.dependantCount ?? 0) - (line.dependency ? UNSEEN_DEPENDANTS : 0),
  Number(!isProminent(line)),
  Number(!isDoubtful(line)),
  OUTCOMES.indexOf(line.outcome),
]
