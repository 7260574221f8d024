/** The site's pages are files with their own content, which stays in place when the scripts arrive. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Response } from 'playwright-chromium'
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
    for (const link of ['/lire', '/1?replay=1', '/labo']) expect(html, paths[i]).toContain(`href="${link}"`)
  }
})

it('takes a snapshot of every slide', () => {
  const hasSnapshot = (path: string) =>
    readFileSync(join(FIXTURE_DIST, path, 'index.html'), 'utf8').includes('<template data-media')
  expect(deck.slides.map(({ address }) => address).filter(path => !hasSnapshot(path))).toEqual([])
})

it.each([
  ['lire/', 390, 'main > section:nth-child(2)', '.interactive'],
  ['lire/', 1280, '.start-choices', '.interactive'],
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

it('does not download the styles that /lire already holds', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  const sheets: Response[] = []
  page.on('response', response => response.url().endsWith('.css') && sheets.push(response))
  const html = await (await page.goto(`${deck.url}lire/`))!.text()
  await page.locator('.interactive').waitFor()
  expect(sheets.length).toBeGreaterThan(0)
  const styles = await Promise.all(sheets.map(sheet => sheet.text()))
  expect(styles.filter(css => html.includes(css)).length).toBe(0)
  await context.close()
})

it('keeps in place, at every frame, the text that a reader reached before the scripts of /lire', async () => {
  const { context, browserErrors } = await deck.open({ viewport: { width: 390, height: 700 } })
  const page = await context.newPage()
  let sendScripts = () => {}
  const scripts = new Promise<void>(resolve => (sendScripts = resolve))
  await page.route('**/assets/index-*.js', route => scripts.then(() => route.continue()))
  await page.goto(`${deck.url}lire/`, { waitUntil: 'commit' })
  await page.locator('#glossaire').waitFor()
  await page.keyboard.press('Shift')
  await page.waitForFunction(() => document.fonts.status === 'loaded')
  const id = await page.locator('h3.anchor').nth(6).getAttribute('id')
  const watched = page.evaluate(async headingId => {
    const heading = () => document.getElementById(headingId!)!
    heading().scrollIntoView()
    const tops: number[] = []
    for (let isDone = false; !isDone; await new Promise(requestAnimationFrame)) {
      tops.push(heading().getBoundingClientRect().top)
      isDone = document.querySelector('.lire.interactive') !== null
    }
    return tops
  }, id)
  await page.waitForFunction(() => scrollY > 0)
  sendScripts()
  const tops = await watched
  expect(Math.max(...tops) - Math.min(...tops)).toBeLessThan(3)
  expect(await page.locator('.lire').count()).toBe(1)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('drops a prerendered page whose address leads to another', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}lire/#/chez-vous`)
  await page.locator('html[data-page="chez-vous"] #app h1').waitFor()
  expect(await page.locator('.lire').count()).toBe(0)
  await context.close()
})

it('shows every column of the comparison on a laptop', async () => {
  const { context } = await deck.open({ javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto(`${deck.url}fiche/`)
  const hiddenPx = await page.locator('.architectures:visible').evaluate(box => box.scrollWidth - box.clientWidth)
  await context.close()
  expect(hiddenPx).toBe(0)
})

it('disables the buttons of the figures until the scripts of /lire run', async () => {
  const { context } = await deck.open({ javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto(`${deck.url}lire/`)
  expect(await page.locator('figure .buttons > button:disabled').count()).toBeGreaterThan(0)
  expect(await page.locator('figure .buttons > button:enabled').count()).toBe(0)
  await context.close()
})
