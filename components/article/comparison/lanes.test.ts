import { expect, it } from 'vitest'
import { architectures } from '../../../sim/catalogue/architectures.ts'
import { worstOf } from '../../../sim/architecture/harm.ts'
import { MINUTE, SECOND } from '../../../sim/kernel/time.ts'
import { SHEET_FAILURES, sheetCell } from '../../figure/chart/sheet-rows.ts'
import { horizonOf, spansOf, statusAt } from './lanes.ts'

const { twoOne, thirdZone, twoClusters } = architectures.results
const iconsAt = (outcome: Parameters<typeof statusAt>[0], minutes: number[]) =>
  minutes.map(minute => statusAt(outcome, minute * MINUTE, 5 * MINUTE).icon)

function withWorstEnding(usualSeconds: number, worstSeconds: number) {
  const usual = { ...thirdZone.lostA!, api: 17 * SECOND, shop: usualSeconds * SECOND }
  return { ...usual, otherEndings: { router: { ...usual, shop: worstSeconds * SECOND } } }
}

it('stops the clock after the last recovery, and gives short and endless outages one scale', () => {
  expect(horizonOf([thirdZone.lostA!, twoOne.lostA!])).toBeGreaterThan(twoOne.lostA!.shop!)
  expect(horizonOf([thirdZone.linkCut!])).toBe(5 * MINUTE)
  expect(horizonOf([twoClusters.linkCut!])).toBe(5 * MINUTE)
})

it('draws the customers’ outage at its measured length', () => {
  const [outage, after] = spansOf(thirdZone.lostA!, 'served', 10 * MINUTE)
  expect(outage).toEqual({ level: 'bad', share: thirdZone.lostA!.shop! / (10 * MINUTE) })
  expect(after.share + outage.share).toBeCloseTo(1)
})

it('shows a person only where one is needed, and once awake', () => {
  expect(iconsAt(twoOne.lostA!, [1, 6, 30])).toEqual(['smiley-sad', 'user-gear', 'user-gear'])
  expect(iconsAt(thirdZone.lostA!, [1, 6])).toEqual(['smiley-sad', 'check-circle'])
  expect(iconsAt(thirdZone.linkCut!, [1, 6])).toEqual(['smiley-meh', 'user-gear'])
})

it('says that an outage was the API’s when no customer saw it', () => {
  const textWith = (shop: number) => statusAt({ ...thirdZone.lostA!, api: MINUTE, shop }, 5 * MINUTE, 5 * MINUTE).text
  expect(textWith(0)).toContain('API')
  expect(textWith(MINUTE)).not.toContain('API')
})

it('shows no green when another ending makes a brief outage long', () => {
  const brief = { ...thirdZone.lostA!, api: 0, shop: MINUTE }
  const statusWith = (shop: number) =>
    statusAt({ ...brief, otherEndings: { connection: { ...brief, shop } } }, 5 * MINUTE, 5 * MINUTE)
  expect(statusWith(MINUTE).tone).toBe('good')
  expect(statusWith(4 * MINUTE)).toMatchObject({ tone: 'warning', text: expect.stringMatching(/4\smin/) })
})

it.each([
  ['alone stops the sales', 0, 20],
  ['is the one that the sheet rounds to a minute', 10, 34],
])('gives the worst ending when it %s', (_, usualSeconds, worstSeconds) => {
  const outcome = withWorstEnding(usualSeconds, worstSeconds)
  expect(statusAt(outcome, 5 * MINUTE, 5 * MINUTE).text).toContain(String(worstSeconds))
})

it('ends green exactly where the sheet does, and where no ending needs a person', () => {
  const results = Object.values(architectures.results).flatMap(each => SHEET_FAILURES.map(failure => each[failure]!))
  // No frozen scenario has an ending that is worse than the usual one, yet still brief.
  for (const outcome of [...results, withWorstEnding(0, 20), withWorstEnding(10, 34)]) {
    const isGreen = statusAt(outcome, 600 * MINUTE, 5 * MINUTE).tone === 'good'
    expect([sheetCell(outcome).tone === 'good', !worstOf(outcome).manual]).toEqual([isGreen, isGreen])
  }
})
