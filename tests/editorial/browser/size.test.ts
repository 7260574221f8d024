/** Download budgets of the built talk, for an audience on a slow network. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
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
  const { context } = await deck.open()
  await context.addInitScript(disablePreloading)
  const page = await context.newPage()
  const transferred = new Map<string, number>()
  const pending: Promise<void>[] = []
  page.on('response', response => {
    const { pathname } = new URL(response.url())
    pending.push(
      response.body().then(body => {
        // Static hosts compress their responses, but the local server does not.
        transferred.set(pathname, COMPRESSED.test(pathname) ? body.length : gzipSync(body).length)
      }),
    )
  })
  await page.goto(`${deck.url}1`, { waitUntil: 'networkidle' })
  if ((await readDeck()).slides[0].frontmatter.layout === 'cover') await page.locator('.live-cluster').waitFor()
  await Promise.all(pending)
  await context.close()

  const bytesOf = (suffix: string): number =>
    [...transferred].filter(([path]) => path.endsWith(suffix)).reduce((total, [, size]) => total + size, 0)
  console.log(
    `First slide: ${formatKb(bytesOf('.js'))} of JavaScript, ${formatKb(bytesOf('.woff2'))} of fonts, ${formatKb(bytesOf(''))} in all, ${transferred.size} files, gzipped.`,
  )
  expect(bytesOf('.js')).toBeGreaterThan(0)
  // Includes the cover's simulation, which is loaded lazily.
  expect(bytesOf('.js'), 'Move heavy components off the first two slides').toBeLessThanOrEqual(370 * KB)
  expect(bytesOf('.woff2')).toBeGreaterThan(0)
  expect(bytesOf(''), 'Use smaller logos and cover images').toBeLessThanOrEqual(450 * KB)
})

it('the whole deck stays within its size budget', () => {
  const sizes = readdirSync(DIST, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => statSync(join(entry.parentPath, entry.name)).size)
  const total = sizes.reduce((sum, size) => sum + size, 0)
  console.log(`dist/: ${formatKb(total)} in ${sizes.length} files.`)
  expect(total, 'Shrink the images, and delete unused files from public/').toBeLessThanOrEqual(4500 * KB)
})

function formatKb(bytes: number): string {
  return `${(bytes / KB).toFixed(1)} kB`
}
