import { expect, it } from 'vitest'
import { architectures } from '../../../sim/catalogue/architectures.ts'
import { MINUTE } from '../../../sim/kernel/time.ts'
import { cellOf, severityOf, whoGetsUp } from './failure-cells.ts'
import { sheetCell } from './sheet-rows.ts'

const outcome = (api: number | null, shop: number | null, manual: boolean) => ({
  ...architectures.results.single.lostA!,
  api,
  shop,
  manual,
})
const brief = outcome(0, MINUTE, false)

it('tells a brief outage from a longer one, by the slower of the API and the shop', () => {
  expect(severityOf(brief)).toBe('good')
  expect(severityOf(outcome(3 * MINUTE, MINUTE, false))).toBe('warning')
})

it('answers who gets up in the same way for every outage that ends by itself', () => {
  expect(whoGetsUp(outcome(3 * MINUTE, MINUTE, false))).toEqual(whoGetsUp(brief))
  expect(whoGetsUp(outcome(0, MINUTE, true)).tone).not.toBe(whoGetsUp(brief).tone)
})

it('gives no duration where a person must act', () => {
  const manual = outcome(17 * MINUTE, 18 * MINUTE, true)
  for (const { text } of [whoGetsUp(manual), cellOf(manual, 'api'), cellOf(manual, 'shop')])
    expect(text).not.toMatch(/\d/)
})

it('marks the cells that chance changes, and only those', () => {
  const stuck = outcome(0, null, true)
  const lucky = { ...brief, otherEndings: { router: stuck, both: stuck, routerAndConnection: stuck, all: stuck } }
  expect(cellOf(lucky, 'shop')).toMatchObject({ tone: 'warning', note: expect.stringContaining('vous') })
  expect(cellOf(lucky, 'api')).toEqual(cellOf(brief, 'api'))
  expect(sheetCell(lucky)).toMatchObject({ tone: 'warning', note: expect.stringContaining('routeur') })
})

it('gives the longest of two brief outages that chance may bring', () => {
  const lasting = (seconds: number) =>
    ({
      api: 0,
      shop: seconds * 1e6,
      lost: 0,
      losesLag: false,
      databaseLoss: 'none',
      manual: false,
      phases: [],
    }) as const
  const outcome = { ...lasting(0), otherEndings: { router: lasting(34), connection: lasting(58) } }
  expect(cellOf(outcome, 'shop').note).toContain('58')
})
