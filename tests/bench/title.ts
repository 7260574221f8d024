/** How long the site takes to show a title on slow 4G. The baseline is a stock Slidev deck of one slide. */
import type { Browser } from 'playwright-chromium'
import { readDeck } from '../../scripts/build/deck.ts'
import { figure, median, type Figure } from './figures.ts'
import type { SiteUrls } from './site.ts'

/** 150 ms per request and 1.6 Mbit/s; throughputs are in bytes per second. */
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
const ROUNDS = 3

export async function measureTitles(browser: Browser, { talk, stock }: SiteUrls): Promise<Figure[]> {
  const [stockMs] = await timeTitles(browser, stock, [''])
  const alias = String((await readDeck()).slides[1].frontmatter.routeAlias)
  // `?replay` gives localhost the player of a published site.
  const paths = { home: '', lire: 'lire/', fiche: 'fiche/', slide: `${alias}/?replay` }
  const times = await timeTitles(browser, talk, Object.values(paths))
  return Object.keys(paths).map((name, i) => figure(`title-${name}`, 'ms', times[i], stockMs))
}

/** The median time to the first frame with a title, for each path, with an empty cache. */
async function timeTitles(browser: Browser, url: string, paths: string[]): Promise<number[]> {
  const times = paths.map((): number[] => [])
  for (let round = 0; round < ROUNDS; round++) {
    for (const [i, path] of paths.entries()) {
      const page = await browser.newPage()
      await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', SLOW_4G)
      await page.addInitScript(() => {
        new MutationObserver((_, observer) => {
          if (!document.querySelector('h1')) return
          performance.mark('title')
          observer.disconnect()
        }).observe(document, { childList: true, subtree: true })
      })
      await page.goto(url + path, { waitUntil: 'commit' })
      // The title shows once it is in the page and the page is painted. A missing entry gives NaN, which keeps waiting.
      const time = await page.waitForFunction(() =>
        Math.max(...['title', 'first-contentful-paint'].map(name => performance.getEntriesByName(name)[0]?.startTime)),
      )
      times[i].push(Number(await time.jsonValue()))
      await page.close()
    }
  }
  return times.map(median)
}
