/** The card above a simulation: the world's verdict, with the colour and the advice that its forecast gives. */
import { lowerFirst } from 'es-toolkit/string'
import type { Micros } from '../../../sim/ui/numbers.ts'
import type { Frame, Run } from '../../../sim/ui/run.ts'
import type { AnyRenderer, LastResort, Verdict } from '../../scene/renderer.ts'
import { listText } from '../../scene/topology/labels.ts'
import { actionsUntil, hadNoIntervention, isBeingRepaired, isFault } from '../intervention.ts'
import { verdictText } from '../verdict-text.ts'
import { Level, needsRepair, type Forecast } from './forecast.ts'
import { costOf, type Recommendation } from './repair.ts'
import type { Repair } from './steps.ts'

export interface Card {
  readonly verdict: Verdict
  /** What to wait for, what the repair costs, what an operator would do, or that none was needed. May be empty. */
  readonly next: string
  readonly repair?: Repair
  /** Where to do what `next` says. */
  readonly link?: LastResort['link']
}

/** What has been found by playing ahead. A field is undefined while it is being computed. */
export interface Findings {
  readonly forecast?: Forecast
  /** See `findRepair`. */
  readonly recommendation?: Recommendation | null
  /** The instant that the recommendation was computed for. */
  readonly searchedAt?: Micros
  /** The latest such instant at which its cost was at a peak. */
  readonly peakAt?: Micros
}

/** Characters that fit on two lines of the narrowest phone's button. */
const MAX_BUTTON_LENGTH = 52
/** What a repair loses may change with each write that is confirmed meanwhile. */
export const COST_LIFETIME_MICROS = 200_000
/** A peak of that cost may come back while the machines are still stopping and restarting. */
const UNSTEADY_MICROS = 120_000_000
const WRITE_NOUN = ['écriture confirmée', 'écritures confirmées'] as const
const WAIT = 'Attendez\u00A0: le système réagit tout seul.'

export function cardOf(renderer: AnyRenderer, run: Run, { view, at }: Frame, findings: Findings): Card {
  const { forecast, recommendation } = findings
  const verdict = renderer.verdictOf(view, at)
  const isGood = verdict.tone === 'good'
  // What a user's failure leads to is not known yet, so the card cannot be green.
  if (!forecast) return { verdict: isGood && run.log.length > 0 ? { ...verdict, tone: 'waiting' } : verdict, next: '' }
  const faultAt = actionsUntil(run, at).findLast(isFault)?.at ?? -1
  if (isGood && isUnproven(verdict, forecast, faultAt) && forecast.level === Level.Whole)
    return { verdict: { tone: 'waiting', headline: 'Rien n’a encore abouti depuis la panne' }, next: WAIT }
  if (isGood && at > forecast.troubledUntil)
    return { verdict, next: hadNoIntervention(run, at) ? 'Personne n’a eu à intervenir.' : '' }
  if (verdict.over && forecast.level === Level.Whole && at > forecast.recoversAfter) return { verdict, next: '' }
  if (!needsRepair(forecast, verdict, at)) {
    const isComingBack = forecast.level === Level.Whole && isBeingRepaired(run, at)
    const headline = isComingBack ? 'Le service revient' : 'Le service va être perturbé'
    return {
      verdict: isGood ? { tone: 'waiting', headline } : { ...verdict, tone: 'waiting' },
      next: forecast.level >= Level.Degraded ? WAIT : 'Attendez\u00A0: une partie du service revient toute seule.',
    }
  }
  const tone = isGood || verdict.isDegraded ? 'waiting' : 'bad'
  const shown: Verdict = isGood
    ? { tone, headline: 'Le service tient encore', detail: troubleText(forecast) }
    : { ...verdict, tone }
  if (recommendation === undefined) return { verdict: shown, next: '' }
  if (recommendation?.repair.length === 0)
    return { verdict: shown, next: 'Attendez\u00A0: il est trop tôt pour réparer.' }
  if (recommendation) return withRepair(renderer, shown, recommendation, isCountCurrent(findings, at))
  const { text, link } = renderer.lastResortOf?.(view) ?? { text: 'Aucun geste de cette simulation ne le répare.' }
  // The lab may already be playing that scenario.
  const isShown = run.log.length === 0 && run.scenario.id === link?.scenario
  return { verdict: shown, next: text, link: isShown ? undefined : link }
}

export const isCostUnsteady = ({ peakAt = -Infinity }: Findings, at: Micros) => at < peakAt + UNSTEADY_MICROS

/** While the run plays, an unsteady cost has changed before its number can be read. */
function isCountCurrent(findings: Findings, at: Micros): boolean {
  const { searchedAt = at } = findings
  return !isCostUnsteady(findings, at) || at < searchedAt + COST_LIFETIME_MICROS
}

/** What is going to go wrong, while all still looks well. */
function troubleText({ outcome, level }: Forecast): string {
  if (outcome.omen) return outcome.omen
  if (outcome.isSplit) return 'bientôt, les deux côtés écriront séparément'
  if (level === Level.Down) return 'il va s’arrêter'
  return level === Level.Partial ? 'une partie va s’arrêter' : 'il va se dégrader'
}

/** Says what to know before the tap. */
function withRepair(
  { writeNoun = WRITE_NOUN, countText = String }: AnyRenderer,
  verdict: Verdict,
  recommendation: Recommendation,
  showsCount: boolean,
): Card {
  const { repair, erasedCount, countsFutureWrites, isEnough } = recommendation
  const count = costOf(recommendation)
  // What is lost but not erased is on a disk that is out of reach.
  const lossText = (writes: string) =>
    erasedCount === count
      ? `Ce geste efface ${writes}\u00A0: un opérateur en ferait d’abord une copie.`
      : `Ce geste perd ${writes}\u00A0: un opérateur chercherait d’abord une copie à jour.`
  const otherCaution = repair.find(step => step.risk)?.risk ?? (isEnough ? '' : 'Ce geste n’est qu’un premier pas.')
  // Screen readers would otherwise repeat it at each change of the count.
  const spokenNext = count > 0 ? lossText(`des ${writeNoun[1]}`) : otherCaution
  const noun = writeNoun[count > 1 ? 1 : 0]
  const counted = `${countText(count)} ${noun}${countsFutureWrites ? ' ou à venir' : ''}`
  const next = count > 0 && showsCount ? lossText(counted) : spokenNext
  const spoken = `${verdict.spoken ?? verdictText(verdict)} ${spokenNext}`.trim()
  return { verdict: { ...verdict, spoken }, next, repair }
}

/** Whether no request sent since the failure has succeeded yet, in a world whose clients will send one. */
const isUnproven = ({ lastSuccessAt = Infinity }: Verdict, forecast: Forecast, faultAt: Micros) =>
  lastSuccessAt < faultAt && (forecast.outcome.lastSuccessAt ?? -1) >= faultAt

/** « Rétablir le site A et le lien A–B », or with two verbs, « Perdre le site A, puis rétablir le site B ». */
export function repairText(repair: Repair): string {
  const steps = repair.map(({ label }) => label.split(' '))
  const text = steps.every(([verb]) => verb === steps[0][0])
    ? listText(steps.map((words, i) => words.slice(i === 0 ? 0 : 1).join(' ')))
    : repair.map(({ label }, i) => (i === 0 ? label : lowerFirst(label))).join(', puis ')
  const canBeSummedUp = repair.length > 2 && repair.every(({ kind }) => kind === 'repair')
  return canBeSummedUp && text.length > MAX_BUTTON_LENGTH ? `Réparer les ${repair.length} pannes` : text
}
