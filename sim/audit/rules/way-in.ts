/** Judges the restrictions on a request's way in. Callers inside the cluster do not meet them, so none is passed on. */
import { uniq } from 'es-toolkit/array'
import { groupBy } from '../model/group-by.ts'
import { isStopped } from '../model/outcomes.ts'
import { isMet, type AnnouncingNodes, type Restriction } from '../model/restriction.ts'
import { withFinding, type Application, type Finding, type SiteFacts } from './findings.ts'

export function checkWayIn(application: Application, site: SiteFacts): Application {
  const restrictions = application.members.flatMap(({ workload }) => workload.restrictions ?? [])
  const met = restrictions.filter(each => isMet(each, site.lostNodes)).flatMap(each => weighRestart(each, site))
  const silenced = met.filter(each => each.kind === 'announcement')
  // Where the pods are no longer matters once the address itself is lost.
  const losesAddress = silenced.length > 0 || met.some(each => each.kind === 'node-address')
  const others = met.filter(({ kind }) => kind !== 'announcement' && !(kind === 'local-policy' && losesAddress))
  const doubts = groupBy(others, each => each.kind)
  const findings: Finding[] = [
    ...(silenced.length > 0 ? [judgeSilence(silenced, site)] : []),
    ...Array.from(doubts, ([kind, alike]) => ({ kind, caveats: [kind], sources: sourcesOf(alike) })),
  ]
  return findings.reduce(
    (judged, each) => (isStopped(judged.verdict) ? judged : withFinding(judged, each)),
    application,
  )
}

/** A VM that restarts elsewhere keeps its address and its pods, so these are only silent until then. */
function weighRestart(restriction: Restriction, { restartSecondsOf }: SiteFacts): Restriction[] {
  if (restriction.kind !== 'node-address' && restriction.kind !== 'local-policy') return [restriction]
  const { nodes, sources, isCertain } = restriction
  if (restartSecondsOf(nodes) === undefined) return [restriction]
  return isCertain ? [{ kind: 'announcement', nodes, sources, isCertain }] : []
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
