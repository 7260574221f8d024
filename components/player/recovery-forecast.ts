/**
 * Predicts whether an outage will end without intervention, by simulating ahead on a copy of the run. If so, the status
 * banner gets the tone 'waiting' and tells the user to wait. Otherwise it gets 'bad' and tells the user to intervene.
 */
import { happensWithoutIntervention, type Run } from '../../sim/ui/run.ts'
import type { Verdict } from '../scene/renderer.ts'
import { hadNoIntervention } from './intervention.ts'

interface RecoveryForecast {
  readonly verdict: Verdict
  /** What to do or wait for, or that nobody had to intervene. May be empty. */
  readonly next: string
}

export function forecastRecovery(
  verdictOf: (view: never, at: number) => Verdict,
  run: Run,
  view: unknown,
  at: number,
): RecoveryForecast {
  const verdict = verdictOf(view as never, at)
  if (verdict.tone === 'good')
    return { verdict, next: hadNoIntervention(run, at) ? 'Personne n’a eu à intervenir.' : '' }
  if (verdict.over) return { verdict, next: '' }
  // A total outage also counts as recovered once it becomes partial.
  const hasRecovered = (laterView: unknown, laterAt: number) => {
    const { tone, over: isDataLost, isPartialOutage } = verdictOf(laterView as never, laterAt)
    return tone === 'good' || isDataLost === true || (isPartialOutage === true && !verdict.isPartialOutage)
  }
  // 'all' and 'some' are cache keys: whether all or only some users must get service back. The result is null if the
  // look-ahead gives up, and the verdict's own tone then decides.
  const willRecover =
    happensWithoutIntervention(run, at, verdict.isPartialOutage ? 'all' : 'some', hasRecovered) ??
    verdict.tone === 'waiting'
  return {
    verdict: { ...verdict, tone: willRecover ? 'waiting' : 'bad' },
    next: willRecover ? 'Attendez : cela se fait tout seul.' : (verdict.remedy ?? 'Il faut intervenir.'),
  }
}
