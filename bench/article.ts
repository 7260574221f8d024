/** How much the article blocks a phone whose processor is four times slower: while it loads, and while it scrolls. */
import type { Browser, Page } from 'playwright-chromium'
import { figure, summarizeRounds, type Figure, type Round } from './figures.ts'
import type { SiteUrls } from './site.ts'

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
const CPU_SLOWDOWN = 4
const ROUNDS = 3
/** A longer task or frame is felt. */
const LONG_MS = 50
/** Slidev and the deck put off some work until three seconds after they have started. */
const SETTLE_MS = 5_000
const SCROLL_PX_PER_SECOND = 600
const SCROLL_SECONDS = 40

export async function measureArticle(browser: Browser, { talk, stock }: SiteUrls): Promise<Figure[]> {
  const rounds: Round[] = []
  for (let round = 0; round < ROUNDS; round++)
    rounds.push([
      await blockingAtLoad(browser, `${talk}lire/`, '.lire.interactive'),
      await blockingAtLoad(browser, stock, '.slidev-layout'),
    ])
  const { slowShare, playingShare } = await scrollArticle(browser, `${talk}lire/`)
  return [
    summarizeRounds('lire-blocking', 'ms', rounds),
    figure('lire-scroll', '%', 100 * slowShare),
    figure('lire-scroll-playing', '%', 100 * playingShare),
  ]
}

/** The total blocking time: what each task takes beyond 50 ms, from the request until the page has settled. */
export async function blockingAtLoad(browser: Browser, url: string, readySelector: string): Promise<number> {
  const page = await openSlowPhone(browser)
  await page.addInitScript(longMs => {
    new PerformanceObserver(tasks => {
      for (const { duration } of tasks.getEntries()) performance.mark('blocked', { detail: duration - longMs })
    }).observe({ type: 'longtask' })
  }, LONG_MS)
  await page.goto(url)
  await page.waitForFunction(selector => document.querySelector(selector) !== null, readySelector, { polling: 250 })
  await page.waitForTimeout(SETTLE_MS)
  const blockedMs = await page.evaluate(() =>
    performance.getEntriesByName('blocked').reduce((sum, mark) => sum + (mark as PerformanceMark).detail, 0),
  )
  await page.close()
  return blockedMs
}

/** The shares of the time spent in frames over 50 ms, and with a figure playing. */
export async function scrollArticle(browser: Browser, url: string, seconds = SCROLL_SECONDS) {
  const page = await openSlowPhone(browser)
  await page.goto(url)
  await page.waitForFunction(() => document.querySelector('.lire.interactive') !== null, null, { polling: 250 })
  await page.waitForTimeout(SETTLE_MS)
  const shares = await page.evaluate(
    async ([totalMs, pxPerMs, longMs]) => {
      const nextFrame = () => new Promise<number>(requestAnimationFrame)
      const playingFigures = document.getElementsByClassName('run-figure playing')
      const start = await nextFrame()
      let [now, slowMs, playingMs] = [start, 0, 0]
      while (now - start < totalMs) {
        scrollTo(0, (now - start) * pxPerMs)
        const frameMs = (await nextFrame()) - now
        now += frameMs
        // Frame times are multiples of 16.7 ms, and three of them are not over 50 ms.
        if (Math.round(frameMs) > longMs) slowMs += frameMs
        if (playingFigures.length > 0) playingMs += frameMs
      }
      return { slowShare: slowMs / (now - start), playingShare: playingMs / (now - start) }
    },
    [1_000 * seconds, SCROLL_PX_PER_SECOND / 1_000, LONG_MS],
  )
  await page.close()
  return shares
}

async function openSlowPhone(browser: Browser): Promise<Page> {
  const page = await browser.newPage(PHONE)
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  return page
}
