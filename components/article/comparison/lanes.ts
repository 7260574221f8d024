/** What the article's comparison draws and says for one architecture, at a time since the failure (µs). */
import { worstOf } from '../../../sim/ui/architecture.ts'
import type { Outcome, Phase } from '../../../sim/ui/catalogue.ts'
import { MINUTE } from '../../../sim/ui/numbers.ts'
import { durationText } from '../../figure/chart/architecture-rows.ts'
import {
  BY_CHANCE,
  MANUAL,
  outageOf,
  severityOf,
  wakingChancesText,
  whoGetsUp,
  type Cell,
} from '../../figure/chart/failure-cells.ts'
import { outageText } from '../../figure/chart/sheet-rows.ts'

/** Short outages share one scale, so that their bars compare. It is also how long an endless one is followed. */
const MIN_HORIZON = 5 * MINUTE

const LEVELS = { up: 'good', slow: 'partial', down: 'bad', all: 'good', some: 'partial', none: 'bad' } as const

/** Where the clock stops: the whole minute that follows the last recovery, change or loss. */
export function horizonOf(outcomes: readonly Outcome[]): number {
  const ends = outcomes
    .map(outcome =>
      Math.max(
        Number.isFinite(outageOf(outcome)) ? outageOf(outcome) : outcome.phases.at(-1)!.from,
        outcome.databaseLossAt ?? 0,
      ),
    )
    .map(end => 1.05 * end)
  return Math.ceil(Math.max(MIN_HORIZON, ...ends) / MINUTE) * MINUTE
}

export const phaseAt = ({ phases }: Outcome, time: number): Phase => phases.findLast(({ from }) => from <= time)!

/** The spans of one bar, as shares of the clock. */
export function spansOf({ phases }: Outcome, part: 'api' | 'served', horizon: number) {
  const changes = phases.filter((phase, i) => phase.from < horizon && phase[part] !== phases[i - 1]?.[part])
  return changes.map((phase, i) => ({
    level: LEVELS[phase[part]],
    share: ((changes[i + 1]?.from ?? horizon) - phase.from) / horizon,
  }))
}

/** @param awakeAt when a person has woken up and decided, if one is needed */
export function statusAt(outcome: Outcome, time: number, awakeAt: number): Cell {
  const outage = outageOf(outcome)
  const chances = wakingChancesText(outcome)
  if (chances && time >= (outcome.manual ? awakeAt : outage))
    return { ...(outcome.manual ? MANUAL : BY_CHANCE), text: `dépend ${chances}` }
  if (time >= outage) {
    const who = whoGetsUp(outcome)
    if (hasWorseEnding(outcome)) {
      const worst = worstOf(outcome)
      const mayLastLong = severityOf(worst) !== severityOf(outcome)
      return { ...(mayLastLong ? BY_CHANCE : who), text: `au pire ${durationText(outageOf(worst))}, sans vous` }
    }
    const text = outage === 0 ? 'aucun arrêt' : `${durationText(outage)}, ${outcome.manual ? 'avec vous' : 'sans vous'}`
    // The bar shows only the customers, so it would not explain this duration.
    return { ...who, text: outage > 0 && outcome.shop === 0 ? `API\u00A0: ${text}` : text }
  }
  if (outcome.manual && time >= awakeAt)
    return { ...MANUAL, text: outage === Infinity ? 'on vous attend' : 'vous réparez' }
  const { api, served } = phaseAt(outcome, time)
  if (served === 'none') return { icon: 'smiley-sad', tone: 'bad', text: 'aucun client servi' }
  if (served === 'some') return { icon: 'smiley-meh', tone: 'warning', text: 'des clients échouent' }
  return { icon: 'smiley', tone: 'good', text: api === 'up' ? 'clients servis' : 'API perturbée' }
}

/** Whether the ending that is drawn would understate the worst one, which the sheet gives. */
function hasWorseEnding(outcome: Outcome): boolean {
  const worst = worstOf(outcome)
  if (severityOf(worst) !== severityOf(outcome)) return true
  if (outcome.manual) return false
  const onlyWorstStopsSales = outcome.shop === 0 && worst.shop !== 0
  return onlyWorstStopsSales || outageText(outageOf(worst)) !== outageText(outageOf(outcome))
}
