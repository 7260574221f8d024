import { expect, it } from 'vitest'
import { architectures } from '../../../sim/catalogue/architectures.ts'
import { MINUTE } from '../../../sim/kernel/time.ts'
import { legendOf, MINOR_NOTES, sheetCell, sheetRows } from './sheet-rows.ts'

const harmless = {
  ...architectures.results.single.lostA!,
  api: 0,
  shop: 0,
  manual: false,
  lost: 0,
  losesLag: false,
  databaseLoss: 'none',
} as const
const manual = { ...harmless, shop: null, manual: true }
const copes = { lostA: harmless, linkCut: harmless, isolatedA: harmless }
const losesA = { ...copes, lostA: manual }
const RESULTS = {
  single: losesA,
  threeZero: losesA,
  twoOne: losesA,
  vmFailover: { ...copes, isolatedA: { ...manual, databaseLoss: 'writes' } },
  vmFailoverConditions: copes,
  thirdZone: { ...copes, linkCut: manual },
  thirdZoneConditions: copes,
  twoClusters: losesA,
} as const

it('shows the architectures with their settings, the recommended ones last', () => {
  const redCellsOf = ({ cells }: { cells: readonly { tone: string }[] }) => cells.filter(({ tone }) => tone === 'bad')
  expect(sheetRows(RESULTS).map(row => [row.isRecommended, redCellsOf(row).length])).toEqual([
    [false, 1],
    [false, 1],
    [true, 0],
    [true, 0],
  ])
})

it('lists the failures that need the settings, and their losses', () => {
  expect(sheetRows(RESULTS).flatMap(({ needsSettings }) => needsSettings)).toEqual([
    { failure: 'isolatedA', losesData: true },
    { failure: 'linkCut', losesData: false },
  ])
})

it('follows the results when a speaker’s scenarios change them', () => {
  const rows = sheetRows({ ...RESULTS, twoOne: { ...losesA, linkCut: manual }, thirdZoneConditions: RESULTS.thirdZone })
  expect(rows.map(({ isRecommended }) => isRecommended)).toEqual([false, false, false, false, true])
})

it('says that the green rows are advised with their settings, and what they risk without', () => {
  const { meaning, risk } = legendOf(sheetRows(RESULTS))!
  expect(meaning).toMatch(/vert.*conseillons.*condition.*réglages/)
  expect(risk).toMatch(/perdre des écritures.*lien est coupé.*coupé de tout/)
})

it('names only the risks that the results show', () => {
  const { risk } = legendOf(sheetRows({ ...RESULTS, vmFailover: copes }))!
  expect(risk).toContain('lien est coupé')
  expect(risk).not.toMatch(/écritures|coupé de tout/)
})

it('sets no condition if the green rows need no settings, and has no legend if no row is green', () => {
  const unconditional = legendOf(sheetRows({ ...RESULTS, vmFailover: copes, thirdZone: copes }))
  expect(unconditional).toEqual({ meaning: expect.not.stringContaining('réglages'), risk: '' })
  expect(legendOf(sheetRows({ ...RESULTS, vmFailoverConditions: losesA, thirdZoneConditions: losesA }))).toBeNull()
})

it('rounds times to the minute, and promises none where a person must act', () => {
  const noteOf = (minutes: number) => sheetCell({ ...harmless, shop: minutes * MINUTE }).note!
  expect([0.5, 0.85, 1.2, 2.4, 3.7].map(minutes => parseInt(noteOf(minutes)))).toEqual([1, 1, 1, 2, 4])
  expect(MINOR_NOTES).toContain(noteOf(0.4))
  expect(sheetCell({ ...manual, shop: 17 * MINUTE }).note).not.toMatch(/\d/)
})

it.each([{ lost: MINUTE }, { losesLag: true }, { databaseLoss: 'lag' } as const])('reports the loss %j', loss => {
  expect(sheetCell({ ...harmless, ...loss }).note).not.toBe(sheetCell(harmless).note)
})
