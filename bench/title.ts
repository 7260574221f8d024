/** How long the site takes to show a title on slow 4G. The baseline is a stock Slidev deck of one slide. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Browser } from 'playwright-chromium'
import { withBuiltDeck } from '../scripts/build/build.ts'
import { readDeck, ROOT } from '../scripts/build/deck.ts'
import { serveDist } from '../scripts/build/server.ts'
import { runSlidev } from '../scripts/build/slidev.ts'
import { figure, median, type Figure } from './figures.ts'

/** 150 ms per request and 1.6 Mbit/s; throughputs are in bytes per second. */
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
const ROUNDS = 3
const STOCK_DECK = '---\ntheme: none\nfonts: { provider: none }\n---\n\n# Title\n'

export async function measureTitles(browser: Browser): Promise<Figure[]> {
  const stock = mkdtempSync(join(tmpdir(), 'deck-stock-'))
  try {
    writeFileSync(join(stock, 'slides.md'), STOCK_DECK)
    symlinkSync(join(ROOT, 'node_modules'), join(stock, 'node_modules'), 'junction')
    await runSlidev(['build', join(stock, 'slides.md'), '--out', join(stock, 'dist')])
    const [stockMs] = await timeTitles(browser, join(stock, 'dist'), [''])
    const alias = String((await readDeck()).slides[1].frontmatter.routeAlias)
    // `?replay` gives localhost the player of a published site.
    const paths = { home: '', lire: 'lire/', fiche: 'fiche/', slide: `${alias}/?replay` }
    let times: number[] = []
    await withBuiltDeck([], async folder => void (times = await timeTitles(browser, folder, Object.values(paths))))
    return Object.keys(paths).map((name, i) => figure(`title-${name}`, 'ms', times[i], stockMs))
  } finally {
    rmSync(stock, { recursive: true, force: true })
  }
}

/** The median time to the first frame with a title, for each path, with an empty cache and a host that compresses. */
async function timeTitles(browser: Browser, folder: string, paths: string[]): Promise<number[]> {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    if (/\.(?:html|js|css)$/.test(name))
      writeFileSync(join(folder, `${name}.gz`), gzipSync(readFileSync(join(folder, name))))
  const server = await serveDist(folder, { port: 0 })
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
      await page.goto(server.url + path, { waitUntil: 'commit' })
      // The title shows once it is in the page and the page is painted. A missing entry gives NaN, which keeps waiting.
      const time = await page.waitForFunction(() =>
        Math.max(...['title', 'first-contentful-paint'].map(name => performance.getEntriesByName(name)[0]?.startTime)),
      )
      times[i].push(Number(await time.jsonValue()))
      await page.close()
    }
  }
  await server.close()
  return times.map(median)
}
