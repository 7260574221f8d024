/** A speaker who has one window, on a mirrored screen, and what that window shows over the slide. */
import type { Locator, Page } from 'playwright-chromium'
import { expect, it } from 'vitest'
import { slideOf } from './pair.ts'
import { context, deck, openWindow, pacingPanel, useSpeakerDeck } from './speaker-support.ts'
import { currentSlideNo, waitForSlide } from './support.ts'

useSpeakerDeck()

/** Leaves the cover before the speaker's tools have arrived, as a quick first press does. */
async function leaveCoverAtOnce(query = ''): Promise<Page> {
  const page = await context.newPage()
  const tools = Promise.withResolvers<void>()
  await page.route('**/SpeakerTools-*.js', route => tools.promise.then(() => route.continue()))
  await page.goto(deck.url + query)
  await waitForSlide(page, 1, 0)
  await expect
    .poll(async () => {
      if ((await currentSlideNo(page)) === 1) await page.keyboard.press('ArrowRight')
      return currentSlideNo(page)
    })
    .toBe(2)
  tools.resolve()
  await page.locator('.announcer').waitFor({ state: 'attached' })
  return page
}

async function isTimerRunning(page: Page): Promise<boolean> {
  await page.keyboard.press('p')
  await pacingPanel(page).getByRole('timer').waitFor()
  return pacingPanel(page).getByRole('button', { name: 'Mettre le chronomètre en pause' }).isVisible()
}

async function edgesOf(part: Locator) {
  const { x, y, width, height } = (await part.boundingBox())!
  return { left: x, right: x + width, top: y, bottom: y + height }
}

const etcdSlideNo = () => deck.slides.find(({ scenario }) => scenario === 'leader-lost')!.no

it('starts the timer at the first press, without P', async () => {
  expect(await isTimerRunning(await leaveCoverAtOnce())).toBe(true)
})

it('starts the timer when the cover is left after the tools have loaded', async () => {
  const page = await openWindow('1')
  await page.locator('.announcer').waitFor({ state: 'attached' })
  await page.keyboard.press('ArrowDown')
  await waitForSlide(page, 2, 0)
  expect(await isTimerRunning(page)).toBe(true)
})

it.each(['?replay=1', '?replay=0'])('starts no timer for a visitor of /%s', async query => {
  await leaveCoverAtOnce(query)
  expect(await isTimerRunning(await openWindow('2'))).toBe(false)
})

it('keeps the timer clear of a simulation’s controls', async () => {
  const page = await openWindow(String(etcdSlideNo()))
  await page.keyboard.press('p')
  const controls = await edgesOf(slideOf(page, etcdSlideNo()).locator('.run-controls'))
  expect((await edgesOf(pacingPanel(page))).top).toBeGreaterThan(controls.bottom)
})

it.each(['.member', '.site-name'])('keeps every item on the slide in the menu of each %s', async selector => {
  const page = await openWindow(String(etcdSlideNo()))
  const slide = slideOf(page, etcdSlideNo())
  const menu = slide.getByRole('menu')
  const { bottom } = await edgesOf(slide)
  await slide.locator(selector).first().waitFor()
  for (const target of await slide.locator(selector).all()) {
    await target.click()
    await expect.poll(async () => (await edgesOf(menu)).bottom).toBeLessThanOrEqual(bottom)
    for (const more of await menu.getByRole('menuitem', { name: 'Autres actions' }).all()) await more.click()
    await menu.evaluate(list => list.scrollTo(0, list.scrollHeight))
    await expect.poll(async () => (await edgesOf(menu.getByRole('menuitem').last())).bottom).toBeLessThanOrEqual(bottom)
    await page.keyboard.press('Escape')
    await menu.waitFor({ state: 'hidden' })
  }
})
