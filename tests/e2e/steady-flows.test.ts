/** The page's date is set by hand, so that both windows can be read at the same instant. */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { CUSTOMERS } from '../../components/scene/kit/message-ends.ts'
import { openPair, slideOf, type Pair } from './pair.ts'
import { displayedDigest, startDeck, waitForFrames, type Deck } from './support.ts'

let deck: Deck
let pair: Pair
let no: number
let now = Date.UTC(2100, 0)

beforeAll(async () => {
  deck = await startDeck()
  no = deck.slides.find(({ scenario }) => scenario === 'leader-lost')!.no
  pair = await openPair(deck, { reducedMotion: 'no-preference' })
  await pair.open(no)
  await Promise.all(pair.both.map(page => displayedDigest(page, no)))
})
afterAll(() => deck?.close())

async function advance(ms: number): Promise<void> {
  now += ms
  for (const page of pair.both) {
    await page.evaluate(time => void (Date.now = () => time), now)
    await waitForFrames(page, 3)
  }
}

const positionsIn = (page: Page) =>
  slideOf(page, no)
    .locator('.flow > g')
    .evaluateAll(shapes => shapes.map(shape => shape.getAttribute('transform')))

it('moves the same heartbeats in both windows, while the run stays at its cue', async () => {
  await advance(0)
  const [before, digest] = [await positionsIn(pair.projector), await displayedDigest(pair.projector, no)]
  await advance(500)
  const [presenter, projector] = await Promise.all(pair.both.map(positionsIn))
  expect(projector).not.toEqual(before)
  expect(presenter).toEqual(projector)
  expect(await displayedDigest(pair.projector, no)).toBe(digest)
})

it('plays a click alike after one second of rest or sixty', async () => {
  const played = []
  for (const restMs of [1_000, 60_000]) {
    await advance(restMs)
    await pair.presenter.keyboard.press('PageDown')
    await pair.settle(no, 1)
    await advance(300)
    const slide = slideOf(pair.projector, no)
    const onTheWay = await slide.locator('.run').getAttribute('data-at')
    expect(await slide.locator('.slide-caption p').textContent()).toBe('')
    await advance(30_000)
    played.push([onTheWay, await displayedDigest(pair.projector, no)])
    await pair.presenter.keyboard.press('PageUp')
    await pair.settle(no, 0)
  }
  expect(played[1]).toEqual(played[0])
})

it('keeps the heartbeats in view, but still, with reduced motion', async () => {
  await pair.projector.emulateMedia({ reducedMotion: 'reduce' })
  await advance(0)
  const before = await positionsIn(pair.projector)
  await advance(500)
  expect(before).toHaveLength(2)
  expect(await positionsIn(pair.projector)).toEqual(before)
  expect(pair.browserErrors).toEqual([])
})

it('prints the heartbeats, but no customer on its way', async () => {
  const page = pair.projector
  await page.emulateMedia({ media: 'print', reducedMotion: 'reduce' })
  expect(await slideOf(page, no).locator('.flow .message:visible').count()).toBe(2)
  await pair.open(deck.slides.find(({ scenario }) => scenario === 'mono-cp-lost')!.no)
  const customer = page.locator(`.flow [data-from="${CUSTOMERS}"]`).first()
  await customer.waitFor({ state: 'attached' })
  expect(await customer.isVisible()).toBe(false)
  await page.emulateMedia({ media: 'screen' })
  await customer.waitFor()
})
