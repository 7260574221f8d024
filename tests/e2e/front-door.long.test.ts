/** The published site as a visitor meets it, and as a speaker projects from it. */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SITE_MENU } from '../../core/site-pages.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { measureSvgContrast } from './contrast.ts'
import { control, newPublishedPage, PUBLISHED_URL, SCREENS, slideNo, speechOf } from './replay-support.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

const choicesOf = (page: Page) => page.getByRole('navigation', { name: 'Par où commencer' }).getByRole('link')
const isDark = (page: Page) => page.evaluate(() => document.documentElement.classList.contains('dark'))

async function openDoor(page: Page, path = ''): Promise<void> {
  await page.goto(PUBLISHED_URL + path, { waitUntil: 'commit' })
  await page.locator('.lire.interactive').waitFor()
}

it.each([
  ['laptop', ''],
  ['phone', '?utm_source=lettre'],
] as const)('fits the title, the cluster and the three choices on a %s', async (screen, query) => {
  const page = await newPublishedPage(deck, SCREENS[screen])
  await openDoor(page, query)
  await page.getByRole('button', { name: 'Éteindre le site A' }).waitFor()
  expect(await choicesOf(page).locator('strong').allInnerTexts()).toEqual(Object.values(SITE_MENU))
  const last = (await choicesOf(page).last().boundingBox())!
  expect(last.y + last.height).toBeLessThanOrEqual(SCREENS[screen].viewport.height)
  for (const key of ['Space', 'ArrowRight', 'PageDown', 'Enter', 'f']) await page.keyboard.press(key)
  expect(await page.locator('#slideshow').count()).toBe(0)
})

it('announces the durations that the article and the player then show', async () => {
  const page = await newPublishedPage(deck)
  await openDoor(page)
  const minutesIn = (text: string) => Number(/(\d+)\smin/.exec(text)![1])
  const texts = await choicesOf(page).allInnerTexts()
  const [article, talk] = texts.slice(0, 2).map(minutesIn)
  await page.locator('#chapitre-1').evaluate(heading => heading.scrollIntoView())
  expect(minutesIn(await page.locator('.time-left').innerText())).toBe(article)
  await choicesOf(page).nth(1).click()
  await speechOf(page).waitFor()
  expect(minutesIn(await page.locator('.time-left').innerText())).toBe(talk)
  await control(page, /^Sommaire/).click()
  const shortVersion = page.getByRole('dialog').locator('label', { hasText: 'Version courte' })
  await shortVersion.click()
  const short = minutesIn(await shortVersion.innerText())
  expect(texts[1]).toContain(`${short} ou ${talk}`)
  expect(minutesIn(await page.locator('.time-left').innerText())).toBe(short)
})

it.each(['fiche', 'labo', 'chez-vous'])('has the same menu on /%s', async path => {
  const page = await newPublishedPage(deck)
  await page.goto(PUBLISHED_URL + path)
  const links = page.getByRole('navigation', { name: 'Pages du site' }).getByRole('link')
  await expect.poll(() => links.allInnerTexts()).toEqual(Object.values(SITE_MENU))
})

it.each(['lir', 'lire/nulle-part', '999', '0'])('answers /%s with the front door, and says why', async path => {
  const page = await newPublishedPage(deck, SCREENS.phone)
  await openDoor(page, path)
  expect(await page.getByRole('alert').innerText()).toContain(`/${path}`)
})

it('opens a slide’s number in the player', async () => {
  const page = await newPublishedPage(deck)
  await page.goto(PUBLISHED_URL + deck.slides.length)
  await speechOf(page).waitFor()
})

it('shows a word of the recovery guide that the search has found, on a phone', async () => {
  const page = await newPublishedPage(deck, SCREENS.phone)
  await openDoor(page)
  await page.keyboard.press('/')
  await page.getByRole('searchbox').fill('load-balancer')
  await page
    .getByRole('link', { name: /^Guide de reprise/ })
    .last()
    .tap()
  const tops = () =>
    page.locator('#fiche mark').evaluateAll(marks => marks.map(mark => mark.getBoundingClientRect().top))
  await expect.poll(async () => (await tops()).some(top => top > 44 && top < SCREENS.phone.viewport.height)).toBe(true)
})

it('keeps the labels of the player’s buttons inside them on a small phone', async () => {
  const page = await newPublishedPage(deck, { ...SCREENS.phone, viewport: { width: 320, height: 568 } })
  await page.goto(`${PUBLISHED_URL}follower-perdu`)
  await speechOf(page).waitFor()
  await page.locator('#slideshow .run').getByRole('button', { name: /^m1/ }).first().tap()
  await page.getByRole('menuitem').first().tap()
  await control(page, 'Reprendre').waitFor()
  const overflows = await page
    .locator('.replay-bar .controls button')
    .evaluateAll(buttons => buttons.filter(each => each.scrollWidth > each.clientWidth).map(each => each.textContent))
  expect(overflows).toEqual([])
})

it.each(['before', 'after'])('projects from the root, opened %s the presenter’s window', async order => {
  const projector = await newPublishedPage(deck, { colorScheme: 'dark' })
  const presenter = await projector.context().newPage()
  if (order === 'before') await openDoor(projector)
  await presenter.goto(`${PUBLISHED_URL}presenter/1`)
  await waitForSlide(presenter, 1, 0)
  if (order === 'after') await projector.goto(PUBLISHED_URL, { waitUntil: 'commit' })
  await projector.waitForURL(`${PUBLISHED_URL}1?replay=0`)
  await waitForSlide(projector, 1, 0)
  await projector.keyboard.press('PageDown')
  for (const page of [projector, presenter]) {
    await waitForSlide(page, 2, 0)
    expect([await speechOf(page).count(), await isDark(page)]).toEqual([0, false])
  }

  // An article that is opened by its own address is not a projector.
  const reader = await projector.context().newPage()
  await openDoor(reader, 'lire/')
  await presenter.reload()
  await waitForSlide(presenter, 2, 0)
  expect(await reader.locator('.lire').count()).toBe(1)
})

it('projects from one window after « Projeter »', async () => {
  const page = await newPublishedPage(deck, { colorScheme: 'dark' })
  await openDoor(page)
  await page.getByRole('link', { name: 'Projeter' }).click()
  await waitForSlide(page, 1, 0)
  await page.keyboard.press('PageDown')
  await waitForSlide(page, 2, 0)
  expect([await speechOf(page).count(), await isDark(page)]).toEqual([0, false])
})

it('is dark from its first paint for a reader who asks for it, and light on paper', async () => {
  const page = await newPublishedPage(deck, { colorScheme: 'dark' })
  let sendScripts = () => {}
  const scripts = new Promise<void>(resolve => (sendScripts = resolve))
  await page.route('**/assets/index-*.js', route => scripts.then(() => route.fallback()))
  await page.goto(`${PUBLISHED_URL}lire/`, { waitUntil: 'commit' })
  await page.locator('h1').first().waitFor()
  expect(await isDark(page)).toBe(true)
  sendScripts()
  await page.locator('.lire.interactive').waitFor()
  expect(await isDark(page)).toBe(true)
  await page.emulateMedia({ colorScheme: 'light' })
  await expect.poll(() => isDark(page)).toBe(false)
  await page.emulateMedia({ colorScheme: 'dark' })
  await expect.poll(() => isDark(page)).toBe(true)
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  expect(await isDark(page)).toBe(false)
})

it('keeps the contrast of a dark player, and goes back to the stage’s colours in full screen', async () => {
  const page = await newPublishedPage(deck, { colorScheme: 'dark' })
  await page.addInitScript(AXE_SOURCE)
  const no = slideNo(deck, 'follower-perdu')
  await page.goto(`${PUBLISHED_URL}${no}?clicks=1`)
  await speechOf(page).waitFor()
  await waitForSlide(page, no, 1)
  expect(await isDark(page)).toBe(true)
  expect([...(await audit(page)), ...(await measureSvgContrast(page, no)).lowContrast]).toEqual([])
  await page.keyboard.press('f')
  await expect.poll(() => isDark(page)).toBe(false)
})

it('enlarges at 200 %, without scrolling sideways', async () => {
  const page = await newPublishedPage(deck)
  await openDoor(page)
  const textPx = () => page.locator('.problem').evaluate(text => parseFloat(getComputedStyle(text).fontSize))
  const normalPx = await textPx()
  // Zooming halves the window's size in CSS pixels.
  await page.setViewportSize({ width: 683, height: 384 })
  expect(2 * (await textPx())).toBeGreaterThanOrEqual(1.5 * normalPx)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(683)
})
