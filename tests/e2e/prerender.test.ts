/** The site's pages are files with their own content, which stays in place when the scripts arrive. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { FIXTURE_DIST } from '../support/project.ts'
import { startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

it('writes each page and slide with its own title, its text and the links to the others', () => {
  const paths = ['lire', 'fiche', ...deck.slides.map(({ address }) => address)]
  const pages = paths.map(path => readFileSync(join(FIXTURE_DIST, path, 'index.html'), 'utf8'))
  expect(new Set(pages.map(html => /<title>(.*?)</.exec(html)![1])).size).toBe(paths.length)
  for (const [i, html] of pages.entries()) {
    expect(html, paths[i]).toMatch(/<h1[^]*<p>/)
    for (const link of ['/lire', '/fiche', '/labo', '/chez-vous']) expect(html, paths[i]).toContain(`href="${link}"`)
  }
})

it.each([
  ['lire/', 390, 'main > section:nth-child(2)', '.interactive'],
  ['lire/', 390, '#glossaire', '.interactive'],
  ['fiche/', 320, '.summary-content:last-child > :last-child', '.interactive'],
  ['', 1280, 'h1', 'body:not(:has(#prerendered))'],
  ['contexte/?replay', 1280, 'h1', 'body:not(:has(#prerendered))'],
  ['contexte/?replay', 390, 'h1', 'body:not(:has(#prerendered))'],
])('/%s, %i px wide, fits and does not move when its scripts arrive', async (path, width, selector, started) => {
  const { context, browserErrors } = await deck.open({ viewport: { width, height: 700 } })
  const page = await context.newPage()
  let sendScripts = () => {}
  const scripts = new Promise<void>(resolve => (sendScripts = resolve))
  await page.route('**/assets/index-*.js', route => scripts.then(() => route.continue()))
  await page.goto(deck.url + path, { waitUntil: 'commit' })
  const position = async () => {
    const target = page.locator(`${selector}:visible`).first()
    await target.waitFor()
    await page.waitForFunction(() => document.fonts.status === 'loaded')
    return (await target.boundingBox())!
  }
  // The text far below the viewport is only laid out once the reader acts.
  if (selector === '#glossaire') await position().then(() => page.keyboard.press('Shift'))
  const before = await position()
  sendScripts()
  await page.locator(started).waitFor({ state: 'attached' })
  const after = await position()
  expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(3)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('shows every column of the comparison on a laptop', async () => {
  const { context } = await deck.open({ javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto(`${deck.url}fiche/`)
  const hiddenPx = await page.locator('.architectures:visible').evaluate(box => box.scrollWidth - box.clientWidth)
  await context.close()
  expect(hiddenPx).toBe(0)
})
