/** Tells the writes that were lost before a visitor's failure from those that it, or its repair, loses. */
import { once } from 'es-toolkit/function'
import type { Micros } from '../../../sim/ui/numbers.ts'
import { engineBefore, viewOf, type Frame, type Run } from '../../../sim/ui/run.ts'
import type { AnyRenderer, Loss, Verdict } from '../../scene/renderer.ts'
import { actionsUntil, isFault } from '../intervention.ts'

/** By run, then by instant, since each count replays a part of the run. */
const losses = new WeakMap<Run, Map<Micros, Loss>>()

function lossBefore(renderer: AnyRenderer, run: Run, at: Micros): Loss {
  const byInstant = losses.get(run) ?? new Map<Micros, Loss>()
  losses.set(run, byInstant)
  if (!byInstant.has(at)) byInstant.set(at, renderer.lossOf(viewOf(engineBefore(run, at))))
  return byInstant.get(at)!
}

/** A count that has fallen is another loss too: Kubernetes counts etcd's writes only until the customers lose some. */
const isNewLoss = (now: Loss, before: Loss) =>
  now.count !== before.count || (now.uncounted ?? 0) > (before.uncounted ?? 0)

/** An outage can hide a loss, which its repair then shows again without being the cause. Counted only if asked. */
export const earlierLossOf = (renderer: AnyRenderer, run: Run, at: Micros) =>
  once(() => {
    const faults = actionsUntil(run, at, run.log).filter(isFault)
    return Math.max(0, ...faults.map(fault => lossBefore(renderer, run, fault.at).count))
  })

/**
 * Once the visitor has broken something, the question is whether the service holds. An earlier loss, and requests that
 * failed during the outage, then no longer colour the verdict, which still names that loss. A new loss does, and so
 * does the answer to a request that the visitor has just sent.
 */
export function withoutPastLosses(renderer: AnyRenderer, run: Run, at: Micros): AnyRenderer {
  const actions = actionsUntil(run, at, run.log)
  const firstFault = actions.find(isFault)
  if (!firstFault) return renderer
  const hasJustAsked = ['client', 'intervention'].includes(actions.at(-1)!.kind)
  function verdictOf(view: unknown, now: Micros): Verdict {
    const verdict = renderer.verdictOf(view, now)
    const isPast = verdict.over === 'loss' || (verdict.over === 'request' && !hasJustAsked)
    if (!isPast) return verdict
    const loss = renderer.lossOf(view)
    if (isNewLoss(loss, lossBefore(renderer, run, firstFault!.at))) return verdict
    const detail = loss.text ? `${loss.text}, avant cette panne` : 'rien de confirmé n’a été perdu'
    return { tone: 'good', headline: 'Le service fonctionne', detail }
  }
  return { ...renderer, verdictOf }
}

/** The verdict from which the card starts, for a picture or a video that is shared. */
export const verdictAt = (renderer: AnyRenderer, run: Run, { view, at }: Frame) =>
  withoutPastLosses(renderer, run, at).verdictOf(view, at)
