/** An idle or hidden deck runs no animation frame or timer callback, Slidev's included. The tests advance its clock. */
import { afterAll, beforeAll, expect, it, type ExpectStatic } from 'vitest'
import type { Page } from 'playwright-chromium'
import { waitForSlide, startDeck, type Deck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

/** Number of callbacks run so far, by scheduling function. */
interface Calls {
  requestAnimationFrame: number
  setTimeout: number
  setInterval: number
}

let deck: Deck
let simulationSlide: OutlineSlide
let previousSlide: OutlineSlide
let textSlide: OutlineSlide

beforeAll(async () => {
  deck = await startDeck()
  // An animated simulation slide that follows a plain one. Skip the slide next to the cover, which always animates.
  simulationSlide = deck.slides.find(
    (slide, i) => i > 1 && slide.scenario && !slide.still && !deck.slides[i - 1].scenario,
  )!
  previousSlide = deck.slides[simulationSlide.no - 2]
  textSlide = deck.slides.find(slide => slide.no > 1 && !slide.scenario && slide.clicks === 0)!
})
afterAll(() => deck?.close())

/** Init script that counts callbacks in `window.calls`. */
const COUNT_CALLBACKS_SCRIPT = `{
  const calls = window.calls = { requestAnimationFrame: 0, setTimeout: 0, setInterval: 0 }
  for (const name of Object.keys(calls)) {
    const real = window[name]
    window[name] = (callback, ...rest) => real.call(window, (...args) => { calls[name]++; return callback(...args) }, ...rest)
  }
}`

/** Opens a slide with animations enabled. */
async function openAt(slide: OutlineSlide, view = ''): Promise<{ page: Page; close: () => Promise<void> }> {
  const { context, browserErrors } = await deck.open({ reducedMotion: 'no-preference' })
  await context.clock.install()
  await context.addInitScript({ content: COUNT_CALLBACKS_SCRIPT })
  const page = await context.newPage()
  await page.goto(`${deck.url}${view}${slide.no}`)
  await waitForSlide(page, slide.no, 0)
  return {
    page,
    close: async () => {
      await context.close()
      expect(browserErrors).toEqual([])
    },
  }
}

const callsOf = (page: Page) => page.evaluate(() => ({ ...(window as unknown as { calls: Calls }).calls }))

/** Counts the callbacks that run during the next `ms` milliseconds. */
async function countCallsDuring(page: Page, ms: number): Promise<Calls> {
  const before = await callsOf(page)
  await page.clock.runFor(ms)
  const after = await callsOf(page)
  return {
    requestAnimationFrame: after.requestAnimationFrame - before.requestAnimationFrame,
    setTimeout: after.setTimeout - before.setTimeout,
    setInterval: after.setInterval - before.setInterval,
  }
}

/** Waits for seven seconds without a callback. One-off timers, such as the one hiding the pointer, expire first. */
async function expectIdle(page: Page, expect: ExpectStatic): Promise<void> {
  // This limit is part of the check: a page that stays busy for longer is not idle.
  await expect.poll(() => countCallsDuring(page, 7_000), { timeout: 60_000 }).toEqual(NO_CALLS)
}

const NO_CALLS: Calls = { requestAnimationFrame: 0, setTimeout: 0, setInterval: 0 }
const play = (page: Page) =>
  page.locator(`#slideshow .slidev-page-${simulationSlide.no}`).getByRole('button', { name: 'Lire la suite' }).click()

it.concurrent('a slide without a simulation is idle, and only its neighbours are mounted', async ({ expect }) => {
  const { page, close } = await openAt(textSlide)
  await expectIdle(page, expect)
  expect(await page.locator('#slideshow .slidev-page').count()).toBeLessThanOrEqual(3)
  await close()
})

it.concurrent('a paused simulation is idle', async ({ expect }) => {
  const { page, close } = await openAt(simulationSlide)
  // At its cue, its steady flows would go on.
  await play(page)
  await page.clock.runFor(500)
  await page.locator('#slideshow').getByRole('button', { name: 'Mettre en pause' }).click()
  await expectIdle(page, expect)
  await close()
})

it.concurrent('a playing simulation stops animating when its slide is left', async ({ expect }) => {
  const { page, close } = await openAt(simulationSlide)
  await play(page)
  const callsWhilePlaying = await countCallsDuring(page, 2_000)
  expect(callsWhilePlaying.requestAnimationFrame).toBeGreaterThan(10)
  await page.keyboard.press('PageUp')
  await waitForSlide(page, previousSlide.no, previousSlide.clicks)
  await expectIdle(page, expect)
  await close()
})

it.concurrent('a playing simulation pauses in a hidden tab and resumes when visible', async ({ expect }) => {
  const { page, close } = await openAt(simulationSlide)
  // Headless tabs are always visible, so fake the visibility change.
  const setVisibility = (state: DocumentVisibilityState) =>
    page.evaluate(to => {
      Object.defineProperty(document, 'visibilityState', { configurable: true, get: () => to })
      document.dispatchEvent(new Event('visibilitychange'))
    }, state)
  await play(page)
  await setVisibility('hidden')
  await expectIdle(page, expect)
  await setVisibility('visible')
  await expect.poll(async () => (await countCallsDuring(page, 500)).requestAnimationFrame).toBeGreaterThan(3)
  await close()
})
