/** Download budgets of the built talk, for an audience on a slow network. */
import { gzipSync } from 'node:zlib'
import type { Response } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startDeck, disablePreloading, type Deck } from '../../e2e/support.ts'
import { DIST } from '../../../scripts/build/build.ts'
import { readDeck, ROOT } from '../../../scripts/build/deck.ts'

const KB = 1000
/** Formats that are compressed already. */
const COMPRESSED = /\.(?:woff2|png|jpe?g|webp|avif)$/

let deck: Deck
beforeAll(async () => {
  deck = await startDeck(DIST, '/', ROOT)
})
afterAll(() => deck?.close())

it('the first slide stays within its download budget', async () => {
  const hasCover = (await readDeck()).slides[0].frontmatter.layout === 'cover'
  const bytesOf = await download('1', hasCover ? '.live-cluster' : '.slidev-layout')
  expect(bytesOf('.js')).toBeGreaterThan(0)
  // Includes the cover's simulation, which is loaded lazily.
  expect(bytesOf('.js'), 'Move heavy components off the first two slides').toBeLessThanOrEqual(370 * KB)
  expect(bytesOf('.woff2')).toBeGreaterThan(0)
  expect(bytesOf(''), 'Use smaller logos and cover images').toBeLessThanOrEqual(450 * KB)
})

it.each([
  ['lire', '.interactive .lire-slide', 750],
  ['labo', 'svg.scene', 500],
])('/%s stays within its download budget', async (path, selector, budgetKb) => {
  const bytesOf = await download(path, selector)
  expect(bytesOf('.js')).toBeGreaterThan(0)
  expect(bytesOf(''), 'Shrink the images, or load the new code on demand').toBeLessThanOrEqual(budgetKb * KB)
})

/** Opens a page until `selector` shows. The result gives the gzipped size of its files whose names end in `suffix`. */
async function download(path: string, selector: string): Promise<(suffix: string) => number> {
  const { context } = await deck.open()
  await context.addInitScript(disablePreloading)
  const page = await context.newPage()
  const transferred = new Map<string, number>()
  const responses: Response[] = []
  page.on('response', response => responses.push(response))
  await page.goto(deck.url + path, { waitUntil: 'networkidle' })
  await page.locator(selector).first().waitFor()
  for (const response of responses) {
    const { pathname } = new URL(response.url())
    const body = await response.body()
    // Static hosts compress their responses, but the local server does not.
    transferred.set(pathname, COMPRESSED.test(pathname) ? body.length : gzipSync(body).length)
  }
  await context.close()

  const bytesOf = (suffix: string): number =>
    [...transferred].filter(([path]) => path.endsWith(suffix)).reduce((total, [, size]) => total + size, 0)
  console.log(
    `/${path}: ${formatKb(bytesOf('.js'))} of JavaScript, ${formatKb(bytesOf('.woff2'))} of fonts, ${formatKb(bytesOf(''))} in all, ${transferred.size} files, gzipped.`,
  )
  return bytesOf
}

function formatKb(bytes: number): string {
  return `${(bytes / KB).toFixed(1)} kB`
}
