/** What the properties of several worlds have in common. */
import { actionsAreDrawn, bannerAgreesWithColours } from '../properties.ts'
import type { Moment } from '../types.ts'

/** They need no evidence from the world's state. */
export const SCENE_PROPERTIES = {
  'banner-agrees-with-colours': bannerAgreesWithColours,
  'actions-are-drawn': actionsAreDrawn,
}

export interface Write {
  readonly sentAt: number
  readonly isConfirmed: boolean
}
type ProbedMoment<W> = Moment<{ readonly clients: readonly unknown[] }, { readonly writes: readonly W[] }>

/** @param before the settled moment at which the probe was sent */
export const probesOf = <W extends Write>(now: ProbedMoment<W>, before: Moment): W[] =>
  now.evidence.writes.filter(({ sentAt }) => sentAt === before.at)

/** Null if the moment does not follow a probe. */
export function isEveryClientServed(now: ProbedMoment<Write>, past: readonly Moment[]): boolean | null {
  if (now.stage !== 'probed') return null
  return probesOf(now, past.at(-1)!).filter(({ isConfirmed }) => isConfirmed).length === now.view.clients.length
}
