/** The sheet's comparison: each architecture with its settings, and the failures that need those settings. */
import { worstOf } from '../../../sim/ui/architecture.ts'
import type { architectures, Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE } from '../../../sim/ui/numbers.ts'
import { ARCHITECTURES, durationText, withConditions } from './architecture-rows.ts'
import { BY_CHANCE, outageOf, wakingChancesText, whoGetsUp, type Cell, type OutcomeRow } from './failure-cells.ts'

export const SHEET_FAILURES = ['lostA', 'linkCut', 'isolatedA'] as const
export const SHEET_HEADINGS = ['A s’éteint', 'Le lien A–B est\u00A0coupé', 'A tourne, coupé\u00A0de\u00A0tout']
const CLAUSES = { lostA: 'si A s’éteint', linkCut: 'si le lien est coupé', isolatedA: 'si A est coupé de tout' }
const NO_OUTAGE = 'aucun arrêt'
const BRIEF_OUTAGE = 'arrêt bref'
/** The slide leaves these out: a few seconds without the API may cost the customers nothing. */
export const MINOR_NOTES = [NO_OUTAGE, BRIEF_OUTAGE]
type SheetFailure = (typeof SHEET_FAILURES)[number]

export interface SheetRow extends OutcomeRow {
  readonly voters: readonly number[]
  readonly cells: readonly Cell[]
  /** The failures that may need a person without the architecture's settings, and none with them. */
  readonly needsSettings: readonly { readonly failure: SheetFailure; readonly losesData: boolean }[]
}

/** The recommended architectures come last. The others share a row when they have the same sites and cells. */
export function sheetRows(results: typeof architectures.results): SheetRow[] {
  const rows = ARCHITECTURES.map(({ id, name, voters }): SheetRow => {
    const [plain, tuned] = [results[id], results[withConditions(id)]]
    return {
      name,
      voters,
      isRecommended: SHEET_FAILURES.every(failure => !mayWake(tuned[failure]!)),
      note: tuned === plain ? undefined : 'avec ses réglages',
      cells: SHEET_FAILURES.map(failure => sheetCell(tuned[failure]!)),
      needsSettings: SHEET_FAILURES.filter(failure => mayWake(plain[failure]!) && !mayWake(tuned[failure]!)).map(
        failure => ({ failure, losesData: losesData(plain[failure]!) }),
      ),
    }
  })
  return mergeAlike(rows).sort((a, b) => Number(a.isRecommended) - Number(b.isRecommended))
}

/**
 * What the green rows mean and on what condition, then what they risk otherwise. The frame is named too, for a sheet
 * printed in black and white. Null if no row is green.
 */
export function legendOf(rows: readonly SheetRow[]): { meaning: string; risk: string } | null {
  const advised = rows.filter(row => row.isRecommended)
  if (advised.length === 0) return null
  const meaning = 'Encadré en vert\u00A0: ce que nous conseillons'
  // All the architectures share one sentence: a second one would make a speaker's full sheet overflow.
  const cases = advised.flatMap(row => row.needsSettings)
  if (cases.length === 0) return { meaning: `${meaning}.`, risk: '' }
  const failures = SHEET_FAILURES.filter(each => cases.some(({ failure }) => failure === each))
  const when = failures.map(failure => CLAUSES[failure]).join(', ou ')
  const loss = cases.some(each => each.losesData) ? ' et de perdre des écritures' : ''
  return {
    meaning: `${meaning}, à condition d’appliquer les réglages.`,
    risk: `Sans eux, vous risquez de vous lever${loss} ${when}.`,
  }
}

/** Times are rounded, since the start of a VM is only assumed, and none is promised where a person must act. */
export function sheetCell(outcome: Outcome): Cell {
  const loss = losesData(outcome) ? ['écritures perdues'] : []
  const chances = wakingChancesText(outcome)
  if (chances) return { ...BY_CHANCE, text: 'ça dépend', note: [chances, ...loss].join(', ') }
  return {
    ...whoGetsUp(outcome),
    note: [...(outcome.manual ? [] : [outageText(outageOf(worstOf(outcome)))]), ...loss].join(', '),
  }
}

/** To the nearest minute, on the sheet and on the slide alike. */
export function outageText(outage: number): string {
  if (outage === 0) return NO_OUTAGE
  const minutes = Math.round(outage / MINUTE)
  return minutes === 0 ? BRIEF_OUTAGE : `${durationText(minutes * MINUTE)} d’arrêt`
}

const mayWake = (outcome: Outcome) => worstOf(outcome).manual

function losesData(outcome: Outcome): boolean {
  const { lost, losesLag, databaseLoss } = worstOf(outcome)
  return lost > 0 || losesLag || databaseLoss !== 'none'
}

function mergeAlike(rows: readonly SheetRow[]): SheetRow[] {
  const keyOf = ({ voters, cells, needsSettings }: SheetRow) => JSON.stringify([voters.length, cells, needsSettings])
  const merged: SheetRow[] = []
  for (const row of rows) {
    const previous = merged.at(-1)
    const isAlike = previous && !row.isRecommended && keyOf(previous) === keyOf(row)
    if (isAlike) merged[merged.length - 1] = { ...row, name: `${previous.name}, ${row.name}` }
    else merged.push(row)
  }
  return merged
}
