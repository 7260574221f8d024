/** The card above a simulation: the world's verdict, with the colour and the advice that its forecast gives. */
import type { Micros } from '../../../sim/ui/numbers.ts'
import type { Frame, Run } from '../../../sim/ui/run.ts'
import type { AnyRenderer, LastResort, Verdict } from '../../scene/renderer.ts'
import { listText } from '../../scene/topology/labels.ts'
import { hadNoIntervention, lastFaultOf } from '../intervention.ts'
import { Level, needsRepair, type Forecast } from './forecast.ts'
import type { Repair } from './candidates.ts'

export interface Card {
  readonly verdict: Verdict
  /** What to wait for, what an operator would do, or that nobody had to intervene. May be empty. */
  readonly next: string
  readonly repair?: Repair
  /** Where to do what `next` says. */
  readonly link?: LastResort['link']
}

/** What has been found by playing ahead. A field is undefined while it is being computed. */
export interface Findings {
  readonly forecast?: Forecast
  /** See `findRepair`. */
  readonly repair?: Repair | null
}

const WAIT = 'Attendez\u00A0: cela se fait tout seul.'

export function cardOf(renderer: AnyRenderer, run: Run, { view, at }: Frame, { forecast, repair }: Findings): Card {
  const verdict = renderer.verdictOf(view, at)
  const isGood = verdict.tone === 'good'
  // What a user's failure leads to is not known yet, so the card cannot be green.
  if (!forecast) return { verdict: isGood && run.log.length > 0 ? { ...verdict, tone: 'waiting' } : verdict, next: '' }
  if (isGood && isUnproven(verdict, forecast, lastFaultOf(run, at)?.at ?? -1) && forecast.level === Level.Whole)
    return { verdict: { tone: 'waiting', headline: 'Rien n’a encore abouti depuis la panne' }, next: WAIT }
  if (isGood && at > forecast.troubledUntil)
    return { verdict, next: hadNoIntervention(run, at) ? 'Personne n’a eu à intervenir.' : '' }
  if (verdict.over && forecast.level === Level.Whole && at > forecast.recoversAfter) return { verdict, next: '' }
  if (!needsRepair(forecast, verdict, at))
    return {
      verdict: isGood ? { tone: 'waiting', headline: 'Ce n’est pas fini' } : { ...verdict, tone: 'waiting' },
      next: forecast.level >= Level.Degraded ? WAIT : 'Attendez\u00A0: une partie du service revient toute seule.',
    }
  const tone = isGood || verdict.isDegraded ? 'waiting' : 'bad'
  const shown: Verdict = isGood ? { tone, headline: 'Le service tient, mais cela va se gâter' } : { ...verdict, tone }
  if (repair?.length === 0) return { verdict: shown, next: 'Attendez\u00A0: il est trop tôt pour réparer.' }
  if (repair !== null) return { verdict: shown, next: '', repair }
  const { text, link } = renderer.lastResortOf?.(view) ?? { text: 'Aucun geste de cette simulation ne le répare.' }
  // The lab may already be playing that scenario.
  const isShown = run.log.length === 0 && run.scenario.id === link?.scenario
  return { verdict: shown, next: text, link: isShown ? undefined : link }
}

/** Whether no request sent since the failure has succeeded yet, in a world whose clients will send one. */
const isUnproven = ({ lastSuccessAt = Infinity }: Verdict, forecast: Forecast, faultAt: Micros) =>
  lastSuccessAt < faultAt && forecast.lastSuccessAt >= faultAt

/** « Rétablir le site A et le lien A–B », or with two verbs, « Perdre le site A, puis rétablir le site B ». */
export function repairText(repair: Repair): string {
  const steps = repair.map(({ label }) => label.split(' '))
  if (steps.length > 1 && steps.every(([verb]) => verb === steps[0][0]))
    return `${steps[0][0]} ${listText(steps.map(words => words.slice(1).join(' ')))}`
  return steps.map(([verb, ...rest], i) => [i === 0 ? verb : verb.toLowerCase(), ...rest].join(' ')).join(', puis ')
}
