/** Setup and locators for tests of the speaker's tools: one server per file, fresh storage per test. */
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest'
import type { BrowserContext, Page } from 'playwright-chromium'
import { waitForSlide, startDeck, type Deck } from './support.ts'

export let deck: Deck
export let context: BrowserContext
let browserErrors: string[]

export function useSpeakerDeck(): void {
  beforeAll(async () => {
    deck = await startDeck()
  })
  afterAll(() => deck?.close())
  beforeEach(async () => {
    ;({ context, browserErrors } = await deck.open())
  })
  afterEach(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
}

export async function openWindow(path: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(deck.url + path)
  await waitForSlide(page, Number(/\d+/.exec(path)?.[0]), Number(/clicks=(\d+)/.exec(path)?.[1] ?? 0))
  return page
}

export async function setElapsedTime(page: Page, seconds: number): Promise<void> {
  await page.evaluate(elapsedSeconds => {
    const timer = { status: 'running', slides: {}, startedAt: Date.now() - 1000 * elapsedSeconds, pausedAt: 0 }
    localStorage.setItem('Deux sites, trois voix / · chronomètre', JSON.stringify({ timer, savedAt: Date.now() }))
  }, seconds)
  await page.reload()
}

/** In seconds from the start of the talk. */
export const plannedStartOf = (no: number) =>
  deck.slides.filter(slide => slide.no < no).reduce((sum, { minutes, reserve }) => sum + 60 * minutes + reserve, 0)
export const plannedEndOf = (no: number) => plannedStartOf(no + 1)
export const firstOptionalSlide = () => deck.slides.find(slide => slide.optional)!

export const presenterBar = (page: Page) => page.locator('.presenter-bar')
export const pacingPanel = (page: Page) => page.getByRole('complementary', { name: 'Cadence' })
export const blankScreen = (page: Page) => page.locator('.blank-screen')
export const blankIndicator = (page: Page) => page.locator('.blank-mark')
