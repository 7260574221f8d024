/**
 * Tests the replay player, which shows a visitor the slides with their spoken text: on every screen and input, on a
 * published site, read aloud and unattended.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { control, newPublishedPage, PUBLISHED_URL, slideNo, speechOf, visitPlayer } from './replay-support.ts'
import { waitForSlide, currentSlideNo, startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck.close())

/** A page with animations, which must end the test without a browser error. */
async function newPage(): Promise<Page> {
  const { context, browserErrors } = await deck.open({ reducedMotion: 'no-preference' })
  onTestFinished(async () => {
    const errors = [...browserErrors]
    await context.close()
    expect(errors).toEqual([])
  })
  return context.newPage()
}

/** Runs in the browser. Playwright's own clock would hold on to memory. */
function accelerateClocks(factor: number): void {
  for (const clock of [Date, performance]) {
    const now = clock.now.bind(clock)
    const start = now()
    clock.now = () => start + factor * (now() - start)
  }
}

it.each([
  ['laptop', 'mouse'],
  ['laptop', 'keyboard'],
  ['phone', 'keyboard'],
] as const)('follows the talk on a %s by %s', (screen, input) => visitPlayer(deck, screen, input))

it('opens on a published slide, except in full screen or when dismissed', async () => {
  const page = await newPublishedPage(deck)
  await page.goto(`${PUBLISHED_URL}contexte`)
  await speechOf(page).waitFor()
  await page.keyboard.press('f')
  await speechOf(page).waitFor({ state: 'detached' })
  await page.keyboard.press('f')
  await speechOf(page).waitFor()
  await page.keyboard.press('?')
  await page.getByRole('dialog', { name: 'Touches' }).waitFor()
  await page.keyboard.press('Escape')
  await control(page, /^Sommaire/).click()
  await control(page, /^Diapositives seules/).click()
  await speechOf(page).waitFor({ state: 'detached' })
})

it('pauses when the simulation is touched, and plays on after « Reprendre »', async () => {
  const page = await newPage()
  const no = slideNo(deck, 'follower-perdu')
  await page.goto(`${deck.url}${no}?replay`)
  await waitForSlide(page, no, 0)
  await control(page, 'Lecture').click()
  await page.getByRole('button', { name: /^m1/ }).first().click()
  await page.getByRole('menuitem').first().click()
  await control(page, 'Reprendre').click()
  await page.evaluate(accelerateClocks, 10)
  await waitForSlide(page, no, 2)
})

it('tells a result only with its picture, which « Suivant » and the arrow key show before moving on', async () => {
  const page = await newPage()
  const no = slideNo(deck, 'follower-perdu')
  await page.goto(`${deck.url}${no}?replay`)
  await waitForSlide(page, no, 0)
  const spoken = speechOf(page).locator('.spoken')
  await spoken.waitFor()
  // No animation can then end by itself.
  await page.evaluate(accelerateClocks, 0.001)
  const presses = [() => control(page, 'Suivant').click(), () => page.keyboard.press('ArrowRight')]
  for (const [previousClick, press] of presses.entries()) {
    await page.keyboard.press('PageDown')
    await expect.poll(() => spoken.textContent()).toBe('')
    await press()
    await expect.poll(() => spoken.textContent()).not.toBe('')
    await waitForSlide(page, no, previousClick + 1)
  }
})

it('stops the heartbeats of a resting scene on « Pause »', async () => {
  const page = await newPage()
  const no = slideNo(deck, 'follower-perdu')
  await page.goto(`${deck.url}${no}?replay`)
  await waitForSlide(page, no, 0)
  const moves = () =>
    page.locator(`.slidev-page-${no} svg.scene`).evaluate(async scene => {
      const before = scene.innerHTML
      for (let frame = 0; frame < 40; frame++) await new Promise(requestAnimationFrame)
      return scene.innerHTML !== before
    })
  await control(page, 'Lecture').click()
  await control(page, 'Pause').click()
  expect(await moves()).toBe(false)
  await control(page, 'Reprendre').click()
  expect(await moves()).toBe(true)
})

it('finds a slide from the menu, and typing does not drive the player', async () => {
  const page = await newPage()
  await page.goto(`${deck.url}contexte?replay`)
  await speechOf(page).waitFor()
  await page.keyboard.press('c')
  await page.getByRole('searchbox').waitFor()
  await page.keyboard.type('follower perdu')
  await page.keyboard.press('Enter')
  await waitForSlide(page, slideNo(deck, 'follower-perdu'), 0)
  await page.keyboard.press('ArrowRight')
  await waitForSlide(page, slideNo(deck, 'follower-perdu'), 1)
})

it('remembers the visitor’s bet on a site layout, and reveals the result on a later slide', async () => {
  const page = await newPage()
  await page.goto(`${deck.url}faites-vos-jeux?replay&clicks=1`)
  await page.getByRole('radio', { name: 'Non' }).click()
  await page.goto(`${deck.url}trois-sites?replay`)
  await speechOf(page).waitFor()
  const result = page.getByText(/2\/2.*répondu «\sNon\s».*pari gagné/)
  expect(await result.count()).toBe(0)
  await control(page, 'Suivant').click()
  await result.waitFor()
})

it.each([true, false])('offers to read aloud only with a local voice (local: %s)', async isLocal => {
  const page = await newPage()
  await page.addInitScript(localService => {
    // Headless browsers have no voice. As in a real synthesizer, a pause holds the next utterance.
    let pending: SpeechSynthesisUtterance | null = null
    let isPaused = false
    Object.defineProperty(SpeechSynthesisUtterance.prototype, 'voice', { set() {} })
    Object.assign(speechSynthesis, {
      getVoices: () => [{ lang: 'fr-FR', localService }],
      speak: (utterance: SpeechSynthesisUtterance) => (pending = utterance),
      pause: () => (isPaused = true),
      resume: () => (isPaused = false),
    })
    setInterval(() => {
      if (!pending || isPaused) return
      document.body.dataset.spoken = pending.text
      for (const type of ['start', 'end']) pending.dispatchEvent(new Event(type))
      pending = null
    }, 50)
  }, isLocal)
  await page.goto(`${deck.url}1?replay`)
  await speechOf(page).waitFor()
  const option = page.getByRole('checkbox', { name: 'Lire à voix haute' })
  expect(await option.count()).toBe(Number(isLocal))
  if (!isLocal) return
  await option.check()
  await control(page, 'Lecture').click()
  await page.waitForURL(/clicks=1/)
  await page.waitForFunction(() =>
    document.querySelector('.spoken')!.textContent!.includes(document.body.dataset.spoken!.slice(0, 15)),
  )
})

it('plays to the end unattended, and a further replay takes no more memory', async () => {
  const page = await newPage()
  const devtools = await page.context().newCDPSession(page)
  await page.goto(`${deck.url}1?replay`)
  await page.evaluate(accelerateClocks, 100)
  const heapBytes: number[] = []
  // The first pass loads the slides and fills the caches.
  for (const button of ['Lecture', 'Revoir', 'Revoir']) {
    await control(page, button).click()
    await control(page, 'Pause').waitFor()
    await control(page, 'Revoir').waitFor({ timeout: 280_000 })
    expect(await currentSlideNo(page)).toBe(deck.slides.findLast(row => !row.appendix)!.no)
    await devtools.send('HeapProfiler.collectGarbage')
    heapBytes.push((await devtools.send('Runtime.getHeapUsage')).usedSize)
  }
  expect(heapBytes[2]).toBeLessThan(1.05 * heapBytes[1])
})
