/** A lost pod returns only if what it needs in order to start is up. That may itself have to start, and so on. */
import type { AssessedApplication } from './product-rules.ts'
import type { Effect } from './propagation.ts'
import type { Cluster, Link, WorkloadId } from '../types.ts'
import { isStopped, keyOf, qualifiedName } from '../wording/text.ts'

/** How the worst of what a workload's new pods need fares. */
export interface Wait extends Pick<Effect, 'outcome' | 'outageSeconds'> {
  readonly provider?: WorkloadId
}

/** By position of workload. */
export type Waits = ReadonlyMap<number, Wait>

/** Each pass follows one more link of a chain. Beyond this, the end of the chain stays in doubt. */
const MAX_PASSES = 12

/** What each of these workloads needs in order to start, admission included, by position. */
export function listStartLinks({ workloads, webhooks }: Cluster, positions: readonly number[]): Map<number, Link[]> {
  const links = new Map(positions.map(i => [i, [...(workloads[i].startLinks ?? [])]]))
  for (const { backends, areBackendsKnown, targets, possibleTargets } of webhooks) {
    const certain = new Set(targets)
    // A DaemonSet's pod only restarts with its VM, which needs no admission.
    const recreated = possibleTargets.filter(i => workloads[i].kind !== 'DaemonSet')
    for (const i of areBackendsKnown ? recreated : []) links.get(i)?.push({ backends, isCertain: certain.has(i) })
  }
  return new Map([...links].filter(([, { length }]) => length > 0))
}

/**
 * Assesses the cluster until the waits no longer change. Each starts as a doubt, which only a provider that is up
 * lifts: pods that wait for each other thus keep it.
 */
export function settleWaits<T extends { readonly worstEffectOf: (links: readonly Link[]) => Effect | undefined }>(
  startLinks: ReadonlyMap<number, readonly Link[]>,
  assess: (waits: Waits) => T,
): T {
  const signatureOf = (waits: Waits) => JSON.stringify([...waits])
  let waits: Waits = new Map([...startLinks.keys()].map(i => [i, { outcome: 'conditional', outageSeconds: 0 }]))
  for (let pass = 1; ; pass++) {
    const assessment = assess(waits)
    const next = new Map<number, Wait>()
    for (const [i, links] of startLinks) {
      const effect = assessment.worstEffectOf(links)
      if (effect === undefined || effect.outcome === 'serving') continue
      const { namespace, kind, name } = effect.provider.application
      next.set(i, { outcome: effect.outcome, outageSeconds: effect.outageSeconds, provider: { namespace, kind, name } })
    }
    if (pass === MAX_PASSES || signatureOf(next) === signatureOf(waits)) return assessment
    waits = next
  }
}

/** Names what the application waits for, if that changed its verdict. */
export function explainWait(assessed: AssessedApplication, { provider }: Partial<Wait> = {}): AssessedApplication {
  const { application, members, workloads } = assessed
  const isDoubt = application.caveats.includes('start')
  const isHeld = members.some(({ report }) => report.cause === 'start') && application.outcome !== 'serving'
  if (provider === undefined || !(isDoubt || isHeld)) return assessed
  const name = provider.namespace === application.namespace ? provider.name : qualifiedName(provider)
  const needed = keyOf(provider) === keyOf(application) ? 'un autre de ses pods' : name
  const clause = `ne redémarre ${isHeld ? '' : 'peut-être '}pas sans ${needed}`
  const isOnlyFinding = isStopped(application) ? application.cause === 'start' : application.caveats[0] === 'start'
  const reason = `${application.reason} Un pod perdu ${clause}.`
  return {
    ...assessed,
    application: {
      ...application,
      reason,
      summary: isOnlyFinding ? clause : `${application.summary}, ${clause}`,
      dependsOn: [...(application.dependsOn ?? []), provider],
    },
    workloads: workloads.map(report => ({ ...report, reason })),
  }
}
