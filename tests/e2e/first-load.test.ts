/** What a visitor sees, and what the page fetches, between following a link and the first tap. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { PHONE } from './first-tap.ts'
import { audienceButton } from './pair.ts'
import { newPublishedPage, PUBLISHED_URL } from './replay-support.ts'
import { findJumps, openWithout } from './snapshot-checks.ts'
import { startDeck, waitForFrames, waitForSlide, type Deck, type OpenOptions } from './support.ts'

let deck: Deck
/** A slide with a run, followed by one of another world. */
let slide: Deck['slides'][number]
beforeAll(async () => {
  deck = await startDeck()
  const worlds = deck.slides.map(({ scenario }) => scenarios.find(({ id }) => id === scenario)?.world)
  slide = deck.slides.findLast((_, i) => worlds[i] && worlds[i + 1] && worlds[i] !== worlds[i + 1])!
})
afterAll(() => deck?.close())

const urlOf = (page: string) => deck.url + (page === 'the lab' ? 'labo/' : `${slide.address}/?replay`)

async function newPage(screen: OpenOptions = PHONE) {
  const { context, browserErrors } = await deck.open(screen)
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  return context.newPage()
}

it.each([
  ['a slide', 'phone', PHONE],
  ['a slide', 'laptop', {}],
  ['the lab', 'phone', PHONE],
  ['the lab', 'laptop', {}],
])('the HTML of %s shows on a %s what its scripts will draw', async (name, _, screen) => {
  expect(await findJumps(await newPage(screen), urlOf(name))).toEqual([])
})

it.each(['a slide', 'the lab'])('%s disables its controls until its scripts run', async name => {
  const page = await newPage()
  await openWithout(page, urlOf(name))
  expect(await page.getByRole('button', { disabled: true }).count()).toBeGreaterThan(0)
  expect(await page.getByRole('button', { disabled: false }).count()).toBe(0)
})

it.each([
  ['a slide', '&clicks=1'],
  ['the lab', '#archi=other'],
  ['the lab', '#etcd'],
])('%s does not show its first picture for %s', async (name, suffix) => {
  const page = await newPage()
  const sendScripts = await openWithout(page, urlOf(name) + suffix)
  expect(await page.locator('svg.scene:visible, .spoken').count()).toBe(0)
  sendScripts()
  await page.locator('#app svg.scene:visible').first().waitFor()
})

it('a slide draws itself with the scripts that its HTML names', async () => {
  const page = await newPage()
  const html = await (await fetch(urlOf('a slide'))).text()
  await page.route('**/*.js', route => html.includes(new URL(route.request().url()).pathname) && route.continue())
  await page.goto(urlOf('a slide'), { waitUntil: 'commit' })
  await waitForSlide(page, slide.no, 0, 'svg.scene')
})

it('a visitor loads the next slide with its world, and not the whole talk', async () => {
  const page = await newPage()
  const slideScripts = new Set<string>()
  page.on('request', request => /\/md-.*\.js$/.test(request.url()) && slideScripts.add(request.url()))
  await page.goto(urlOf('a slide'))
  await page
    .locator(`.slidev-page-${slide.no + 1} svg.scene`)
    .first()
    .waitFor({ state: 'attached' })
  // These are put off for as long as Slidev would put off the other slides.
  await page.waitForFunction(() =>
    performance.getEntriesByType('resource').some(({ name }) => /SpeakerTools/.test(name)),
  )
  expect(slideScripts.size).toBe(3)
})

it('the front door’s cluster answers before the article’s code arrives, then keeps its state and place', async () => {
  const page = await newPage()
  const sendScripts = await openWithout(page, `${deck.url}lire/`, '**/ArticlePage-*.js')
  const cover = page.locator('#app .lire-cover')
  await cover.getByRole('button').first().tap()
  await cover.locator('.verdict:not(:empty)').waitFor()
  const before = (await cover.locator('svg').first().boundingBox())!
  sendScripts()
  await page.locator('.interactive .front-door .verdict:not(:empty)').waitFor()
  const after = (await cover.locator('svg').first().boundingBox())!
  for (const side of ['x', 'y', 'width'] as const) expect(after[side]).toBeCloseTo(before[side], 0)
  expect(await page.locator('.front-door a[href="/chez-vous"]').count()).toBe(1)
})

it.each(['a slide', 'the lab'])('%s raises an alert when its first script is lost', async name => {
  const { context } = await deck.open(PHONE)
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.route('**/assets/helpers-*.js', route => route.abort())
  await page.goto(urlOf(name))
  await page.getByRole('alert').waitFor()
})

it.each([
  ['labo/#defis', '**/Lab-*.js'],
  ['chez-vous/', '**/AuditPage-*.js'],
])('/%s has a heading until its own script arrives', async (path, script) => {
  const page = await newPage({})
  const [sendScripts] = await Promise.all([openWithout(page, deck.url + path, script), page.waitForRequest(script)])
  await waitForFrames(page, 5)
  expect(await page.locator('h1:visible').count()).toBe(1)
  sendScripts()
  await page.locator('body:not(:has(#prerendered)) #app main').waitFor()
})

it('a reloaded projector shows no speech while its scripts load', async () => {
  const presenter = await newPublishedPage(deck)
  await presenter.goto(`${PUBLISHED_URL}presenter/${slide.address}`)
  const [projector] = await Promise.all([presenter.waitForEvent('popup'), audienceButton(presenter).click()])
  await waitForSlide(projector, slide.no, 0)
  await openWithout(projector, projector.url())
  expect(await projector.locator('.replay-speech').count()).toBe(0)
})

it('a slide that is still loading keeps the top half of a phone', async () => {
  const page = await newPage()
  const html = await (await fetch(urlOf('a slide'))).text()
  await page.route('**/md-*.js', route => html.includes(new URL(route.request().url()).pathname) && route.continue())
  await page.goto(urlOf('a slide'))
  await waitForSlide(page, slide.no, 0)
  await page.keyboard.press('ArrowDown')
  const loading = page.locator('.slidev-page-active .slidev-slide-loading')
  await expect.poll(() => loading.ariaSnapshot()).toBe('- text: Chargement…')
  expect((await page.locator('.replay-speech').boundingBox())!.y).toBeGreaterThan(300)
})
