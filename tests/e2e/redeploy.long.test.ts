/** A page stays open while the site is published again, which replaces every script, or while the network drops. */
import { cpSync, globSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import type { App } from 'vue'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { FIXTURE_DIST } from '../support/project.ts'
import { disablePreloading, startDeck, waitForFrames, waitForSlide, type Deck } from './support.ts'

const site = mkdtempSync(join(tmpdir(), 'redeploy-'))
let deck: Deck
let laterSlide: number

function deploy(): void {
  rmSync(site, { recursive: true })
  cpSync(FIXTURE_DIST, site, { recursive: true })
}

/** Gives every script a new name, as a build does when their content changes. */
function redeploy(): void {
  const rename = (text: string) => text.replace(/(-[\w-]{8})\.js\b/g, '$1-2.js')
  for (const name of globSync('**/*.{html,js}', { cwd: site })) {
    writeFileSync(join(site, name), rename(readFileSync(join(site, name), 'utf8')))
    renameSync(join(site, name), join(site, rename(name)))
  }
}

beforeAll(async () => {
  deploy()
  deck = await startDeck(site)
  laterSlide = deck.slides.findLast(slide => slide.scenario)!.no
})
beforeEach(deploy)
afterAll(async () => {
  await deck?.close()
  rmSync(site, { recursive: true })
})

/** Opens a window on each path, and counts how many times each one has loaded since. */
async function open(...paths: string[]) {
  const { context } = await deck.open()
  onTestFinished(() => context.close())
  // The article has no preloading, and needs the clock that this stops.
  if (!paths.includes('lire/')) await context.addInitScript(disablePreloading)
  const pages: Page[] = []
  const reloads = paths.map(() => 0)
  for (const [index, path] of paths.entries()) {
    const page = await context.newPage()
    await page.goto(deck.url + path, { waitUntil: 'networkidle' })
    // On a busy machine, the network can be idle before the page has started.
    await (path === 'lire/' ? page.locator('.interactive').waitFor() : waitForSlide(page, 2, 0))
    page.on('request', request => void (request.isNavigationRequest() && reloads[index]++))
    pages.push(page)
  }
  return { context, pages, reloads }
}

/** Not with the G dialog, whose own script would be the first to fail. */
const goToLaterSlide = (page: Page) =>
  page.locator('#app').evaluate((root, no) => {
    const { $router } = (root as unknown as { __vue_app__: App }).__vue_app__.config.globalProperties
    void $router.push(location.pathname.replace(/[^/]+$/, String(no)))
  }, laterSlide)

/** Jumps to a slide whose scripts are not loaded yet, and waits until the page has asked whether the site changed. */
async function failToLoad(page: Page): Promise<void> {
  const check = page.waitForRequest(request => request.resourceType() === 'fetch')
  await goToLaterSlide(page)
  await (await (await check).response())?.finished()
  await waitForFrames(page, 30)
}

it('a slide reloads once, and shows its simulation', async () => {
  const { pages, reloads } = await open('2')
  redeploy()
  const loaded = pages[0].waitForEvent('load')
  await goToLaterSlide(pages[0])
  await loaded
  await waitForSlide(pages[0], laterSlide, 0, 'svg.scene')
  expect(reloads).toEqual([1])
})

it('the article reloads, and draws the next figures', async () => {
  const { pages, reloads } = await open('lire/')
  const [page] = pages
  const scrollUntil = (isDone: () => Promise<boolean> | boolean) =>
    expect.poll(() => page.mouse.wheel(0, 500).then(isDone), { interval: 700 }).toBe(true)
  redeploy()
  await page.mouse.move(680, 400)
  const loaded = page.waitForEvent('load')
  await scrollUntil(() => reloads[0] > 0)
  await loaded
  await page.locator('.interactive').waitFor()
  await scrollUntil(async () => (await page.locator('.interactive .lire-slide svg.scene').count()) > 0)
  expect([reloads, await page.getByRole('alert').allInnerTexts()]).toEqual([[1], []])
})

it('a link to another page still leads there', async () => {
  const { pages, reloads } = await open('lire/')
  redeploy()
  await pages[0].locator('.start-choices a[href$="/labo"]').click()
  await pages[0].locator('html[data-page="labo"] #app h1').waitFor()
  // A figure's script may have failed just before the click.
  expect(reloads[0]).toBeOneOf([1, 2])
})

it('nothing reloads while presenting; the projector does once the presenter has left', async () => {
  const { pages, reloads } = await open('presenter/2', '2')
  const [presenter, projector] = pages
  // Once the projector has followed a move, it knows of the presenter.
  await presenter.keyboard.press('ArrowUp')
  await waitForSlide(projector, 1, 0)
  redeploy()
  await failToLoad(presenter)
  await presenter.getByText('mis à jour').waitFor()
  expect(reloads).toEqual([0, 0])
  await presenter.goto('about:blank')
  await expect.poll(() => reloads[1]).toBe(1)
  await waitForSlide(projector, laterSlide, 0, 'svg.scene')
})

it('without a network, the page says so and waits, then shows the slide', async () => {
  const { context, pages, reloads } = await open('2')
  await context.setOffline(true)
  await failToLoad(pages[0])
  await pages[0].locator('.load-status').waitFor()
  expect(reloads).toEqual([0])
  await context.setOffline(false)
  await pages[0].locator(`.slidev-page-${laterSlide} svg.scene`).first().waitFor()
  await pages[0].locator('.load-status').waitFor({ state: 'detached' })
  // Some browsers remember a failed import.
  expect(reloads[0]).toBeLessThanOrEqual(1)
})

it('the presenter is told, on a phone too, for as long as the projector cannot load its slide', async () => {
  const [presenter, projector] = (await open('presenter/2', '2')).pages
  await presenter.setViewportSize({ width: 390, height: 750 })
  await projector.route('**/*', route => route.abort())
  await goToLaterSlide(presenter)
  await presenter.locator('.notice', { hasText: 'npm start' }).waitFor()
  await projector.unrouteAll()
  await projector.locator(`.slidev-page-${laterSlide} svg.scene`).first().waitFor()
  await presenter.locator('.notice').waitFor({ state: 'detached' })
})

it('nothing reloads over what a visitor has typed', async () => {
  const { pages, reloads } = await open('2')
  await pages[0].keyboard.press('g')
  await pages[0].keyboard.type('quorum')
  redeploy()
  await goToLaterSlide(pages[0])
  await pages[0].locator('.load-status', { hasText: 'rechargez' }).waitFor()
  await waitForFrames(pages[0], 30)
  expect([reloads, await pages[0].locator('input:focus').inputValue()]).toEqual([[0], 'quorum'])
})

it('nothing reloads when a script is missing from an unchanged site', async () => {
  const { pages, reloads } = await open('2')
  rmSync(join(site, 'assets'), { recursive: true })
  await failToLoad(pages[0])
  expect(reloads).toEqual([0])
})
