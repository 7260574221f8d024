/** The presenter and projector windows, in one browser context. */
import type { Page } from 'playwright-chromium'
import { waitForSlide, type Deck, type OpenOptions } from './support.ts'

export interface Pair {
  readonly presenter: Page
  readonly projector: Page
  readonly both: readonly [presenter: Page, projector: Page]
  readonly browserErrors: readonly string[]
  readonly open: (no: number, click?: number) => Promise<void>
  /** Jumps to a slide in a new session, without the cost of loading both windows again. */
  readonly restart: (no: number, from?: Page) => Promise<void>
  readonly settle: (no: number, click: number) => Promise<void>
  readonly close: () => Promise<void>
}

export async function openPair(deck: Deck, options?: OpenOptions): Promise<Pair> {
  const { context, browserErrors } = await deck.open(options)
  const [presenter, projector] = [await context.newPage(), await context.newPage()]
  const both = [presenter, projector] as const
  const settleBoth = async (no: number, click: number) =>
    void (await Promise.all(both.map(page => waitForSlide(page, no, click))))
  return {
    presenter,
    projector,
    both,
    browserErrors,
    settle: settleBoth,
    async open(no, click = 0) {
      // A presenter's window that opens beside a projector goes to the projector's slide.
      await projector.goto('about:blank')
      await presenter.goto(`${deck.url}presenter/${no}?clicks=${click}`)
      await projector.goto(`${deck.url}${no}?clicks=${click}`)
      await settleBoth(no, click)
    },
    async restart(no, from = presenter) {
      await jumpTo(from, no)
      await settleBoth(no, 0)
      await presenter.bringToFront()
      await presenter.keyboard.press('p')
      for (const name of ['Nouvelle séance…', 'Effacer'])
        await presenter.locator('.pacing-panel').getByRole('button', { name }).click()
      await presenter.keyboard.press('p')
    },
    close: () => context.close(),
  }
}

/** Uses the G dialog. */
export async function jumpTo(page: Page, no: number): Promise<void> {
  await page.bringToFront()
  await page.keyboard.press('g')
  await page.locator('#slidev-goto-dialog input:focus').waitFor()
  await page.keyboard.type(String(no))
  await page.keyboard.press('Enter')
}

export const slideOf = (page: Page, no: number) => page.locator(`#slideshow .slidev-page-${no}`)

/** Delays all that this window sends to the others, as a busy machine would. */
export async function delayMessages(page: Page, delayMs: number): Promise<void> {
  await page.evaluate(ms => {
    const { postMessage, close } = BroadcastChannel.prototype
    // A closed channel would throw on the messages that are still delayed.
    BroadcastChannel.prototype.close = function () {
      setTimeout(() => close.call(this), ms)
    }
    BroadcastChannel.prototype.postMessage = function (message) {
      setTimeout(() => postMessage.call(this, message), ms)
    }
  }, delayMs)
}

/** Presses « Fenêtre du public » on the first slide that has a click, and drives the talk from both windows. */
export async function checkAudienceButton(presenter: Page, slides: Deck['slides'], url: string): Promise<Page> {
  const { no } = slides.find(({ clicks }) => clicks > 0)!
  await presenter.goto(`${url}presenter/${no}?clicks=1`)
  await waitForSlide(presenter, no, 1)
  const [audience] = await Promise.all([presenter.waitForEvent('popup'), audienceButton(presenter).click()])
  const bothAt = (click: number) => Promise.all([presenter, audience].map(page => waitForSlide(page, no, click)))
  await bothAt(1)
  await presenter.keyboard.press('PageUp')
  await bothAt(0)
  await audience.keyboard.press('PageDown')
  await bothAt(1)
  await presenter.locator('.slidev-presenter').waitFor()
  await audience.locator('.slidev-presenter').waitFor({ state: 'detached' })
  return audience
}

export const audienceButton = (presenter: Page) => presenter.getByRole('button', { name: 'Fenêtre du public' })
