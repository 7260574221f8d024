/** The cells of the tables of failures: who gets up, and what a failure does to the API, the shop and the data. */
import { chancesThat, everyEndingOf, type Chance } from '../../../sim/ui/architecture.ts'
import { architectures, type Failure, type Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE } from '../../../sim/ui/numbers.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import { durationText } from './architecture-rows.ts'

export interface Cell {
  readonly icon: IconName
  readonly tone: Tone
  readonly text: string
  /** A reservation, under the text. */
  readonly note?: string
}

export interface OutcomeRow {
  readonly name: string
  /** Under the name. */
  readonly note?: string
  /** Without them, the row is a variant of the previous one. */
  readonly voters?: readonly number[]
  readonly isRecommended: boolean
  /** Null where the failure does not apply. */
  readonly cells: readonly (Cell | null)[]
}

export const FAILURE_TITLES: Readonly<Record<Failure, string>> = {
  lostA: 'A s’éteint',
  lostB: 'B s’éteint',
  lostC: 'C s’éteint',
  linkCut: 'Lien coupé',
  isolatedA: 'A coupé de tout',
}

export type Aspect = 'api' | 'shop' | 'data'

/** The longest outage that counts as brief. */
const BRIEF = 2 * MINUTE

export const GOOD = { icon: 'check-circle', tone: 'good' } as const
export const SLOW = { icon: 'hourglass-medium', tone: 'warning' } as const
export const MANUAL = { icon: 'user-gear', tone: 'bad' } as const
export const BY_CHANCE = { icon: 'warning', tone: 'warning' } as const

/** Until both the API and the shop are back. */
export const outageOf = ({ api, shop }: Pick<Outcome, 'api' | 'shop'>): number =>
  Math.max(api ?? Infinity, shop ?? Infinity)

export const whoGetsUp = ({ manual }: Outcome): Cell =>
  manual ? { ...MANUAL, text: 'vous' } : { ...GOOD, text: 'personne' }

const CHANCE_TEXTS: Record<Chance, string> = {
  router: 'du routeur',
  operator: 'de l’opérateur',
  connection: 'd’une connexion',
}

/** What follows « dépend ». A cell has room to name one chance. */
export const chancesText = (chances: readonly Chance[]) =>
  chances.length > 1 ? 'du hasard' : chances.map(chance => CHANCE_TEXTS[chance]).join()

/** What decides whether a person is needed; empty if chance does not. */
export const wakingChancesText = (outcome: Outcome) =>
  chancesText(chancesThat(outcome, (a, b) => a.manual !== b.manual))

/** Also tells a brief outage from a longer one. */
export function severityOf(outcome: Pick<Outcome, 'api' | 'shop' | 'manual'>): Tone {
  if (outcome.manual) return MANUAL.tone
  return outageOf(outcome) <= BRIEF ? GOOD.tone : SLOW.tone
}

/** The usual ending, and under it the worst of the others if chance changes the cell. */
export function cellOf(outcome: Outcome, aspect: Aspect): Cell {
  const usual = endingCell(outcome, aspect)
  // Among endings of the same severity, the longest must come first.
  const downtimeOf = (ending: Outcome) => (aspect === 'data' ? 0 : (ending[aspect] ?? 0))
  const others = everyEndingOf(outcome)
    .sort((a, b) => downtimeOf(b) - downtimeOf(a))
    .map(ending => endingCell(ending, aspect))
  const severity = ({ tone }: Cell) => ['good', 'warning', 'bad'].indexOf(tone)
  const [other] = others.filter(({ text }) => text !== usual.text).sort((a, b) => severity(b) - severity(a))
  if (!other) return usual
  return { ...usual, ...(severity(other) > severity(usual) && BY_CHANCE), note: `ou ${other.text}` }
}

function endingCell(outcome: Outcome, aspect: Aspect): Cell {
  if (aspect === 'data') return lossCell(outcome)
  const downtime = outcome[aspect]
  if (downtime === 0) return { ...GOOD, text: 'continue' }
  // What returns before a person could have decided anything has returned by itself.
  if (downtime === null || (outcome.manual && downtime >= architectures.assumed.decision))
    return { ...MANUAL, text: 'vous' }
  // « 2 min 34 »: a cell has no room for the second unit.
  const text = durationText(downtime).replace(
    /min\s(\d+)\ss$/,
    (_, seconds: string) => `min\u00A0${seconds.padStart(2, '0')}`,
  )
  return { ...(downtime <= BRIEF ? GOOD : SLOW), text }
}

const DATABASE_LOSSES: Readonly<Record<Outcome['databaseLoss'], Cell>> = {
  none: { ...GOOD, text: 'rien' },
  lag: { icon: 'warning', tone: 'warning', text: 'derniers achats' },
  writes: { icon: 'x-circle', tone: 'bad', text: 'achats' },
}

/** The text is always about the shop's database. What etcd loses is named, under it. */
function lossCell({ lost, databaseLoss }: Outcome): Cell {
  const cell = DATABASE_LOSSES[databaseLoss]
  return lost > 0 ? { ...cell, icon: 'x-circle', tone: 'bad', note: `etcd\u00A0: ${durationText(lost)}` } : cell
}
