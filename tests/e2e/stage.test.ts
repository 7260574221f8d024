/** What can go wrong on the day: a forgotten tab, a lost server, Caps Lock, and a visitor's two fingers. */
import type { Response } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { jumpTo, openPair } from './pair.ts'
import { disablePreloading, startDeck, waitForSlide, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => void (deck = await startDeck()))
afterAll(() => deck?.close())

it('the talk goes on without the server or a cache, beside a forgotten presenter', async () => {
  const pair = await openPair(deck, { preloadsTalk: true })
  onTestFinished(pair.close)
  const context = pair.presenter.context()
  const forgotten = await context.newPage()
  await forgotten.goto(`${deck.url}presenter/2`)
  await pair.open(2)
  for (const page of context.pages()) await page.locator('html[data-talk-loaded]').waitFor()
  await (await context.newCDPSession(forgotten)).send('Network.clearBrowserCache')
  await context.setOffline(true)
  const { no } = deck.slides.findLast(({ scenario, clicks }) => scenario && clicks > 1)!
  await jumpTo(pair.presenter, no)
  await pair.settle(no, 0)
  await pair.projector.bringToFront()
  await pair.projector.keyboard.press('PageDown')
  for (const page of context.pages()) await waitForSlide(page, no, 1, 'svg.scene')
  await pair.projector.keyboard.press('F')
  await pair.projector.waitForFunction(() => document.fullscreenElement)
  expect(pair.browserErrors).toEqual([])
})

it('a reloaded presenter gets the projector’s strokes, and is told if it runs another build', async () => {
  const { presenter, projector, open, close } = await openPair(deck)
  onTestFinished(close)
  await open(2)
  await presenter.locator('button:has([class*="carbon:pen"]):visible').first().click()
  await presenter.mouse.move(200, 200)
  await presenter.mouse.down()
  await presenter.mouse.move(300, 300, { steps: 3 })
  await presenter.mouse.up()
  const stroke = '#slide-content > svg path'
  await projector.locator(stroke).waitFor()

  // The page is read as another build's, whose entry script has another name.
  await presenter
    .context()
    .addInitScript(() =>
      document.addEventListener('readystatechange', () =>
        document.querySelector('script[type="module"][src]')!.setAttribute('src', '/assets/index-rebuilt.js'),
      ),
    )
  await presenter.reload()
  await presenter.locator(stroke).waitFor()
  const notice = presenter.getByText('Rechargez les deux fenêtres')
  await notice.waitFor()
  await projector.reload()
  await projector.locator(stroke).waitFor()
  await notice.waitFor({ state: 'detached' })
})

it('offers no sync of Slidev’s, and leaves that setting to the other decks of the origin', async () => {
  const { presenter, open, close } = await openPair(deck)
  onTestFinished(close)
  await open(2)
  await presenter.getByRole('button', { name: 'Dessiner' }).waitFor()
  expect(await presenter.locator('button:has(> [title="Change sync settings"])').boundingBox()).toBeNull()
  const stored = await presenter.evaluate(() => localStorage.getItem('slidev-sync-directions'))
  expect(Object.values(JSON.parse(stored!))).toEqual([true, true, true, true])
})

it('a visitor downloads no drawing library, which the presenter does', async () => {
  const { context } = await deck.open()
  onTestFinished(() => context.close())
  await context.addInitScript(disablePreloading)
  const page = await context.newPage()
  const responses: Response[] = []
  page.on('response', response => response.url().endsWith('.js') && responses.push(response))
  // Bodies are read on demand: the presenter is still loading scripts when the test closes its window.
  async function hasLibrary() {
    const scripts = await Promise.all(responses.splice(0).map(response => response.text()))
    return scripts.some(script => script.includes('[drauu]'))
  }
  await page.goto(`${deck.url}2?replay=1`, { waitUntil: 'networkidle' })
  expect(await hasLibrary()).toBe(false)
  await page.goto(`${deck.url}presenter/2`)
  await expect.poll(hasLibrary).toBe(true)
})

it('a visitor is told of a network drop, and gets the slide when it ends', async () => {
  const { context } = await deck.open()
  onTestFinished(() => context.close())
  await context.addInitScript(disablePreloading)
  const page = await context.newPage()
  await page.goto(`${deck.url}2`)
  await waitForSlide(page, 2, 0)
  await context.setOffline(true)
  const { no } = deck.slides.findLast(({ scenario }) => scenario)!
  await jumpTo(page, no)
  await page.locator('.load-status').waitFor()
  await context.setOffline(false)
  await page.locator(`.slidev-page-${no} svg.scene`).first().waitFor()
})

it('a pinch zooms the player, and does not advance', async () => {
  const { context } = await deck.open({ viewport: { width: 390, height: 750 }, isMobile: true, hasTouch: true })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${deck.url}2?replay=1`)
  await page.locator('.replay-bar').waitFor()
  const address = page.url()
  const input = await context.newCDPSession(page)
  for (let step = 0; step <= 10; step++) {
    const touchPoints = [-1, 1].map((side, id) => ({ id, x: 190 + side * (30 + 10 * step), y: 200 }))
    await input.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints })
  }
  await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await page.locator('html[data-zoomed]').waitFor()
  expect(page.url()).toBe(address)
})
