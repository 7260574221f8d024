/** The presenter and projector windows stay in sync through actions and reloads in either one. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import type { Page } from 'playwright-chromium'
import { expectedDigest } from './frames.ts'
import { audienceButton, checkAudienceButton, delayMessages, jumpTo, openPair, slideOf, type Pair } from './pair.ts'
import { waitForSlide, displayedDigest, startDeck, type Deck } from './support.ts'
import { REPLY_TIMEOUT_MS } from '../../components/windows/requests.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

let deck: Deck
let leaderLostSlide: OutlineSlide
let pair: Pair
let presenter: Page
let projector: Page

beforeAll(async () => {
  deck = await startDeck()
  leaderLostSlide = deck.slides.find(r => r.scenario === 'leader-lost') as OutlineSlide
})
afterAll(() => deck?.close())

beforeEach(async () => {
  // Animations are on; frames are compared once they end.
  pair = await openPair(deck, { reducedMotion: 'no-preference' })
  ;({ presenter, projector } = pair)
  await presenter.goto(`${deck.url}presenter/${leaderLostSlide.no}`)
  await expectClick(presenter, 0)
  // A new window jumps to the presenter's slide.
  await projector.goto(`${deck.url}1`)
  await expectClick(projector, 0)
})
afterEach(async () => {
  await pair.close()
  expect(pair.browserErrors).toEqual([])
})

/** Waits until the slide is at this click, and the hash of its simulated state matches Node's. */
async function expectClick(page: Page, click: number): Promise<void> {
  await waitForSlide(page, leaderLostSlide.no, click)
  const expected = await expectedDigest(leaderLostSlide.scenario as string, click)
  await expect.poll(() => displayedDigest(page, leaderLostSlide.no)).toBe(expected)
}

async function expectBothAt(click: number): Promise<void> {
  await Promise.all(pair.both.map(page => expectClick(page, click)))
}

/** Chooses an item in a member's menu. */
async function chooseAction(page: Page, member: string, label: string): Promise<void> {
  await slideOf(page, leaderLostSlide.no).locator(`.member[aria-label^="${member},"]`).click()
  await page.getByRole('menuitem', { name: label }).click()
}

const stoppedMember = (page: Page, member: string) =>
  slideOf(page, leaderLostSlide.no).locator(`.member.down[aria-label^="${member},"]`)

it('both windows follow the presenter’s navigation', async () => {
  await presenter.bringToFront()
  await presenter.keyboard.press('PageDown')
  await expectBothAt(1)
  await presenter.keyboard.press('PageDown')
  await expectBothAt(2)
  await presenter.keyboard.press('PageUp')
  await expectBothAt(1)
  await presenter.keyboard.press('ArrowUp')
  await Promise.all(pair.both.map(page => slideOf(page, leaderLostSlide.no - 1).waitFor()))
})

it('both windows follow keys pressed on the projector', async () => {
  await projector.bringToFront()
  await projector.keyboard.press('PageDown')
  await expectBothAt(1)
  await projector.keyboard.press('ArrowRight')
  await expectBothAt(2)
  await projector.keyboard.press('PageUp')
  await expectBothAt(1)
})

it('both windows keep their position when either is reloaded', async () => {
  await presenter.bringToFront()
  await presenter.keyboard.press('PageDown')
  await presenter.keyboard.press('PageDown')
  await expectBothAt(2)
  await projector.reload()
  await expectBothAt(2)
  await presenter.reload()
  // Mouse movement makes Slidev broadcast its shared state, which must not cause navigation.
  await presenter.mouse.move(400, 300)
  await presenter.mouse.move(420, 320)
  await expectBothAt(2)
  await presenter.keyboard.press('PageDown')
  await expectBothAt(3)
})

it('a presenter window opened later jumps to the projector’s position', async () => {
  await presenter.close()
  await projector.bringToFront()
  await projector.keyboard.press('PageDown')
  await expectClick(projector, 1)
  const latePresenter = await projector.context().newPage()
  await latePresenter.goto(`${deck.url}presenter/1`)
  await Promise.all([latePresenter, projector].map(page => expectClick(page, 1)))
})

it.each([
  ['at once', 0],
  ['after the timeout', 6 * REPLY_TIMEOUT_MS],
])('a presenter window opened later does not move a projector that replies %s', async (_, replyDelayMs) => {
  await presenter.goto('about:blank')
  await delayMessages(projector, replyDelayMs)
  const visitedPaths = new Set([new URL(projector.url()).pathname])
  projector.on('framenavigated', frame => visitedPaths.add(new URL(frame.url()).pathname))
  await presenter.goto(`${deck.url}presenter/1`)
  await expectBothAt(0)
  expect([...visitedPaths]).toHaveLength(1)
})

it('the presenter follows a jump made while the projector still waits for a reply to its hello', async () => {
  // When both windows reload, the first to start gets no reply. A longer timeout keeps it waiting during the jump.
  await projector.addInitScript(replyTimeoutMs => {
    const originalSetTimeout = window.setTimeout
    Object.assign(window, {
      setTimeout: (work: () => void, ms?: number) => originalSetTimeout(work, ms === replyTimeoutMs ? 600_000 : ms),
    })
  }, REPLY_TIMEOUT_MS)
  await presenter.goto('about:blank')
  await projector.reload()
  await waitForSlide(projector, leaderLostSlide.no, 0)
  await presenter.goto(`${deck.url}presenter/${leaderLostSlide.no}`)
  await expectClick(presenter, 0)
  await jumpTo(projector, 2)
  await pair.settle(2, 0)
})

it('the presenter follows a reloaded projector’s jump to the first slide', async () => {
  await projector.reload()
  await expectClick(projector, 0)
  await jumpTo(projector, 1)
  await pair.settle(1, 0)
})

it('both windows show actions made in either, and the clicker still works', async () => {
  await projector.bringToFront()
  await chooseAction(projector, 'm2', 'Arrêter m2')
  await Promise.all(pair.both.map(page => stoppedMember(page, 'm2').waitFor({ state: 'attached' })))
  await presenter.bringToFront()
  await chooseAction(presenter, 'm3', 'Arrêter m3')
  await Promise.all(pair.both.map(page => stoppedMember(page, 'm3').waitFor({ state: 'attached' })))
  expect(await stoppedMember(projector, 'm2').count(), 'the first action is kept').toBe(1)
  await presenter.keyboard.press('PageDown')
  await expectBothAt(1)
})

it('after a click in the scene, on a control and on « Revenir au scénario », PageDown still advances', async () => {
  await projector.bringToFront()
  const slide = slideOf(projector, leaderLostSlide.no)
  await slide.getByRole('button', { name: 'Lire la suite' }).click()
  await slide.getByRole('button', { name: 'Mettre en pause' }).click()
  await chooseAction(projector, 'm3', 'Figer m3')
  await slide.getByRole('button', { name: 'Revenir au scénario' }).click()
  await expectBothAt(0)
  await projector.keyboard.press('PageDown')
  await expectBothAt(1)
})

it('the presenter’s timer survives a reload', async () => {
  await presenter.bringToFront()
  await presenter.evaluate(() => {
    localStorage.setItem(
      'Deux sites, trois voix / · chronomètre',
      JSON.stringify({
        timer: { status: 'running', slides: {}, startedAt: Date.now() - 600_000, pausedAt: 0 },
        savedAt: Date.now(),
      }),
    )
  })
  await presenter.reload()
  // The timer counts down: ten minutes into the fixture deck's 26:33.
  await expect.poll(() => presenter.locator('body').innerText()).toMatch(/1[56]\s*:\s*\d\d/)
})

it('opens one audience window from the toolbar, and another only once it is closed', async () => {
  await projector.close()
  const audience = await checkAudienceButton(presenter, deck.slides, deck.url)
  const loadedAt = await audience.evaluate(() => performance.timeOrigin)
  await audienceButton(presenter).click()
  await presenter.keyboard.press('PageUp')
  await audience.waitForURL(url => !url.searchParams.has('clicks') || url.searchParams.get('clicks') === '0')
  expect(await audience.evaluate(() => performance.timeOrigin)).toBe(loadedAt)
  expect(presenter.context().pages()).toHaveLength(2)
  await audience.close()
  await Promise.all([presenter.waitForEvent('popup'), audienceButton(presenter).click()])
})

it('says each time that the audience window was blocked, and goes on', async () => {
  await presenter.evaluate(() => void (window.open = () => null))
  for (const click of [1, 2]) {
    await audienceButton(presenter).click()
    await presenter.locator('.notice', { hasText: 'pop-up' }).getByRole('button').click()
    await presenter.keyboard.press('PageDown')
    await expectBothAt(click)
  }
})

it('walks back through the jumps of both windows with Backspace, after both are reloaded', async () => {
  const bothOn = (no: number) => Promise.all(pair.both.map(page => waitForSlide(page, no, 0)))
  await presenter.keyboard.press('PageDown')
  await expectBothAt(1)
  for (const [i, page] of pair.both.entries()) {
    await jumpTo(page, i + 1)
    await bothOn(i + 1)
  }
  await Promise.all(pair.both.map(page => page.reload()))
  await bothOn(2)
  await projector.keyboard.press('Backspace')
  await bothOn(1)
  await presenter.keyboard.press('Backspace')
  await expectBothAt(1)
  await projector.keyboard.press('Backspace')
  await projector.keyboard.press('PageDown')
  await expectBothAt(2)
})
