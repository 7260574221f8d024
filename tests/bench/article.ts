/** What the article costs a phone: how long it blocks while it loads, and how busy and smooth it is as it scrolls. */
import { sum } from 'es-toolkit/math'
import type { Browser, Page } from 'playwright-chromium'
import { PHONE } from '../e2e/first-tap.ts'
import { summarizeRounds, type Figure, type Round } from './figures.ts'
import type { SiteUrls } from './site.ts'

const CPU_SLOWDOWN = 4
const ROUNDS = 3
/** A longer task is felt. */
const LONG_MS = 50
/** Slidev and the deck put off some work until three seconds after they have started. */
const SETTLE_MS = 5_000
const SCROLL_PX = 15_000
const SCROLL_PX_PER_SECOND = 600
const SCROLL_PX_PER_FRAME = SCROLL_PX_PER_SECOND / 60
const ARTICLE_READY_SELECTOR = '.lire.interactive'

export async function measureArticle(browser: Browser, { talk, stock }: SiteUrls): Promise<Figure[]> {
  const article = `${talk}lire/`
  const loads: Round[] = []
  const scrolls: Round[] = []
  const longFrames: Round[] = []
  for (let round = 0; round < ROUNDS; round++) {
    loads.push([
      await blockingAtLoad(browser, article, ARTICLE_READY_SELECTOR),
      await blockingAtLoad(browser, stock, '.slidev-layout'),
    ])
    scrolls.push([
      await busyWhileScrolling(browser, article, 'run'),
      await busyWhileScrolling(browser, article, 'blocked'),
    ])
    longFrames.push(await longFramesWhileScrolling(browser, article))
  }
  return [
    summarizeRounds('lire-blocking', 'ms', loads),
    summarizeRounds('lire-scroll', 'ms', scrolls),
    summarizeRounds('lire-long-frames', 'ms', longFrames),
  ]
}

/** The total blocking time: what each task takes beyond 50 ms, from the request until the page has settled. */
async function blockingAtLoad(browser: Browser, url: string, readySelector: string): Promise<number> {
  const page = await openSlowPhone(browser)
  await page.addInitScript(longMs => {
    new PerformanceObserver(tasks => {
      for (const { duration } of tasks.getEntries()) performance.mark('blocked', { detail: duration - longMs })
    }).observe({ type: 'longtask' })
  }, LONG_MS)
  await page.goto(url)
  await waitFor(page, readySelector)
  await page.waitForTimeout(SETTLE_MS)
  const blockedMs = await page.evaluate(() =>
    performance.getEntriesByName('blocked').reduce((sum, mark) => sum + (mark as PerformanceMark).detail, 0),
  )
  await page.close()
  return blockedMs
}

/**
 * The CPU time of the page's main thread while the whole article scrolls by. The steps are counted in frames, so that
 * both pages draw the same positions however busy the machine is.
 */
export async function busyWhileScrolling(browser: Browser, url: string, scripts: 'run' | 'blocked'): Promise<number> {
  const page = await browser.newPage(PHONE)
  if (scripts === 'blocked') await page.route('**/*.js', route => route.abort())
  await page.goto(url)
  if (scripts === 'run') await waitFor(page, ARTICLE_READY_SELECTOR)
  await page.waitForTimeout(SETTLE_MS)
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const reachedPx = await page.evaluate(
    async ([distance, step]) => {
      for (let top = 0; top <= distance; top += step) {
        scrollTo(0, top)
        await new Promise(requestAnimationFrame)
      }
      return scrollY
    },
    [SCROLL_PX, SCROLL_PX_PER_FRAME],
  )
  const { metrics } = await session.send('Performance.getMetrics')
  await page.close()
  if (reachedPx < SCROLL_PX) throw new Error(`The article ends at ${reachedPx} px, before the end of the scroll.`)
  return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value
}

/** The time spent in long frames, and in all frames. The scroll follows the clock, as a finger would. */
export async function longFramesWhileScrolling(browser: Browser, url: string): Promise<Round> {
  const page = await openSlowPhone(browser)
  await page.goto(url)
  await waitFor(page, ARTICLE_READY_SELECTOR)
  await page.waitForTimeout(SETTLE_MS)
  const frameTimes = await page.evaluate(
    async ([distance, speed]) => {
      const starts = [await new Promise(requestAnimationFrame)]
      for (let top = 0; top < distance; top = ((starts.at(-1)! - starts[0]) * speed) / 1_000) {
        scrollTo(0, top)
        starts.push(await new Promise(requestAnimationFrame))
      }
      return starts.slice(1).map((start, i) => start - starts[i])
    },
    [SCROLL_PX, SCROLL_PX_PER_SECOND],
  )
  await page.close()
  return [sum(frameTimes.filter(ms => ms > LONG_MS)), sum(frameTimes)]
}

function waitFor(page: Page, selector: string): Promise<unknown> {
  return page.waitForFunction(wanted => document.querySelector(wanted) !== null, selector, { polling: 250 })
}

async function openSlowPhone(browser: Browser): Promise<Page> {
  const page = await browser.newPage(PHONE)
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  return page
}
