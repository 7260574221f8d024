/** Judges the restrictions on a request's way in. Callers inside the cluster do not meet them, so none is passed on. */
import { uniq } from 'es-toolkit/array'
import { isStopped } from '../model/outcomes.ts'
import { withFinding, type Application, type SiteFacts } from './findings.ts'

export function checkWayIn(application: Application, { lostNodes, restartSecondsOf }: SiteFacts): Application {
  const restrictions = application.members.flatMap(({ workload }) => workload.restrictions ?? [])
  const silenced = restrictions.filter(({ nodes }) => nodes?.every(node => lostNodes.has(node)))
  const unread = restrictions.filter(({ nodes }) => nodes === undefined)
  const sourcesOf = (some: typeof restrictions) => uniq(some.flatMap(({ sources }) => sources))
  let judged = application
  if (silenced.length > 0 && !isStopped(judged.verdict)) {
    const finding = { kind: 'announcement', cause: 'announcement', sources: sourcesOf(silenced) } as const
    const certain = silenced.find(({ isCertain }) => isCertain)
    const outageSeconds = certain && restartSecondsOf(certain.nodes!)
    const stop = outageSeconds ? ({ outcome: 'recovers', outageSeconds } as const) : ({ outcome: 'down' } as const)
    judged = withFinding(judged, { ...finding, ...(certain ? stop : { caveats: ['announcement'] }) })
  }
  if (unread.length === 0 || isStopped(judged.verdict)) return judged
  return withFinding(judged, { kind: 'unknown-field', caveats: ['unknown-field'], sources: sourcesOf(unread) })
}
