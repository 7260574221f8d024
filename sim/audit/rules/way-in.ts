/** Judges the restrictions on a request's way in. Callers inside the cluster do not meet them, so none is passed on. */
import { uniq } from 'es-toolkit/array'
import { groupBy } from '../model/group-by.ts'
import { isStopped } from '../model/outcomes.ts'
import type { AnnouncingNodes, Restriction } from '../model/restriction.ts'
import { withFinding, type Application, type Finding, type SiteFacts } from './findings.ts'

export function checkWayIn(application: Application, site: SiteFacts): Application {
  const restrictions = application.members.flatMap(({ workload }) => workload.restrictions ?? [])
  const met = restrictions.filter(each => isMet(each, site.lostNodes))
  const silenced = met.filter(each => each.kind === 'announcement')
  const doubts = groupBy(
    met.filter(each => each.kind !== 'announcement'),
    each => each.kind,
  )
  const findings: Finding[] = [
    ...(silenced.length > 0 ? [judgeSilence(silenced, site)] : []),
    ...Array.from(doubts, ([kind, alike]) => ({ kind, caveats: [kind], sources: sourcesOf(alike) })),
  ]
  return findings.reduce(
    (judged, each) => (isStopped(judged.verdict) ? judged : withFinding(judged, each)),
    application,
  )
}

function isMet(restriction: Restriction, lostNodes: ReadonlySet<string>): boolean {
  const isLost = (node: string) => lostNodes.has(node)
  if (restriction.kind === 'unknown-field') return true
  if (restriction.kind === 'announcement') return restriction.nodes.every(isLost)
  return restriction.nodes.some(isLost) && restriction.successors.every(isLost)
}

/** Every node that announces the address is lost. It comes back if their VMs restart elsewhere. */
function judgeSilence(silenced: readonly AnnouncingNodes[], { restartSecondsOf }: SiteFacts): Finding {
  const finding = { kind: 'announcement', cause: 'announcement', sources: sourcesOf(silenced) } as const
  const certain = silenced.find(({ isCertain }) => isCertain)
  if (certain === undefined) return { ...finding, caveats: ['announcement'] }
  const outageSeconds = restartSecondsOf(certain.nodes)
  return outageSeconds ? { ...finding, outcome: 'recovers', outageSeconds } : { ...finding, outcome: 'down' }
}

const sourcesOf = (restrictions: readonly Restriction[]) => uniq(restrictions.flatMap(({ sources }) => sources))
