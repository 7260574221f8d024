/**
 * Slidev's overview and next-slide preview show each simulation frozen at the right click. The hash (digest) of the
 * displayed state is compared with one computed in Node.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { expectedDigest } from './frames.ts'
import { allDigests, waitForSlide, startDeck, type Deck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

let deck: Deck
let simulationSlides: OutlineSlide[]

beforeAll(async () => {
  deck = await startDeck()
  simulationSlides = deck.slides.filter(r => r.scenario)
})
afterAll(() => deck?.close())

it('the overview shows each simulation at its last click', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}overview`)
  const expected = await Promise.all(
    simulationSlides.map(slide => expectedDigest(slide.scenario as string, slide.clicks)),
  )
  expect(await allDigests(page, expected.length)).toEqual(expected)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('the presenter’s preview shows the next click without advancing the slide', async () => {
  const firstSlide = simulationSlides[0]
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}presenter/${firstSlide.no}`)
  await waitForSlide(page, firstSlide.no, 0)
  const visibleDigests = () =>
    page
      .locator('.run')
      .evaluateAll(all => all.filter(r => r.checkVisibility()).map(r => (r as HTMLElement).dataset.digest))
  const expected = [
    await expectedDigest(firstSlide.scenario as string, 0),
    await expectedDigest(firstSlide.scenario as string, 1),
  ]
  await expect.poll(visibleDigests).toEqual(expected)
  await context.close()
  expect(browserErrors).toEqual([])
})
