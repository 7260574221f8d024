/** Test helpers for the replay player, which shows a visitor the slides with their spoken text, on any device. */
import type { BrowserContextOptions, Locator, Page } from 'playwright-chromium'
import { expect, onTestFinished } from 'vitest'
import { readLink } from '../support/links.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { findScenario } from './frames.ts'
import { openContext, waitForSlide, type Deck } from './support.ts'

export const SCREENS = {
  laptop: { viewport: { width: 1366, height: 768 } },
  /** What Safari's toolbars leave of a 390 × 844 screen. */
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
} satisfies Record<string, BrowserContextOptions>

/** An address that is not the speakers' machine. */
export const PUBLISHED_URL = 'https://talk.test/'

/** A page whose browser gets the deck at `PUBLISHED_URL`. The test must end without a browser error. */
export async function newPublishedPage(deck: Deck, options?: BrowserContextOptions): Promise<Page> {
  const { context, browserErrors } = await openContext(deck.browser, PUBLISHED_URL, options)
  await context.route(`${PUBLISHED_URL}**`, async route => {
    await route.fulfill({
      response: await route.fetch({ url: route.request().url().replace(PUBLISHED_URL, deck.url) }),
    })
  })
  onTestFinished(async () => {
    const errors = [...browserErrors]
    await context.unrouteAll({ behavior: 'ignoreErrors' })
    await context.close()
    expect(errors).toEqual([])
  })
  return context.newPage()
}

const INPUTS = {
  mouse: (target: Locator) => target.click(),
  touch: (target: Locator) => target.tap(),
  async keyboard(target: Locator) {
    const { keyboard } = target.page()
    for (let tabs = 0; !(await target.evaluate(element => element === document.activeElement)); tabs++) {
      expect(tabs, `Tab never reaches ${target}`).toBeLessThan(80)
      await keyboard.press('Tab')
    }
    await keyboard.press('Enter')
  },
}

export const control = (page: Page, name: string | RegExp) =>
  page.locator('.replay-player').getByRole('button', { name, exact: true })
/** Of the running player, and not of the page's snapshot. */
export const speechOf = (page: Page) =>
  page.locator('body > .replay-player').getByRole('region', { name: 'Ce qui se dit' })
export const slideNo = (deck: Deck, alias: string) => deck.slides.find(row => row.address === alias)!.no

const hasHiddenSpeech = (page: Page) => page.locator('.replay-speech.has-more').isVisible()

/** Presses « Suivant » until the end of the speech is in view, and returns the number of presses. */
export async function readToEnd(page: Page, press = INPUTS.touch): Promise<number> {
  let presses = 0
  for (; await hasHiddenSpeech(page); presses++) {
    expect(presses, 'the end of the speech is never reached').toBeLessThan(15)
    await press(control(page, 'Suivant'))
  }
  return presses
}

/** The button that leads to the next step, once the speech is read. */
export const nextControl = (page: Page) => control(page, /^(?:Suivant|Sans parier)$/)

/** Lists the controls of the bar and the cards, such as a bet's, that are clipped or covered without scrolling. */
export const findUnreachableControls = (page: Page) =>
  page.locator(':is(.replay-bar, .replay-card) :is(button, a):visible').evaluateAll(controls =>
    controls.flatMap(each => {
      const { left, right, top, bottom } = each.getBoundingClientRect()
      const isHit = (y: number) => each.contains(document.elementFromPoint((left + right) / 2, y))
      const isReachable = left >= 0 && right <= innerWidth && isHit(top + 2) && isHit(bottom - 2)
      return isReachable ? [] : [`“${each.textContent.trim()}” is clipped or covered`]
    }),
  )

/**
 * Advances one click, injects a fault, shares it, resumes the talk, opens a chapter, then leaves and returns.
 */
export async function visitPlayer(deck: Deck, screen: keyof typeof SCREENS, input: keyof typeof INPUTS): Promise<void> {
  const { context, browserErrors } = await deck.open(SCREENS[screen])
  await context.addInitScript(AXE_SOURCE)
  const page = await context.newPage()
  const press = INPUTS[input]
  const no = slideNo(deck, 'follower-perdu')
  await page.goto(`${deck.url}${no}?replay`)
  const spoken = speechOf(page).locator('.spoken')
  const firstSpeech = await spoken.innerText()
  await waitForSlide(page, no, 0)
  await readToEnd(page, press)
  await press(nextControl(page))
  await waitForSlide(page, no, 1)
  expect(await spoken.innerText()).not.toBe(firstSpeech)

  const run = page.locator(`.slidev-page-${no} .run`)
  const [scene, speech] = [(await run.locator('svg.scene').boundingBox())!, (await speechOf(page).boundingBox())!]
  expect(scene.height).toBeGreaterThan(300)
  const captionBox = (await run.locator('.slide-caption').boundingBox())!
  expect(captionBox.y >= scene.y + scene.height || captionBox.y + captionBox.height <= scene.y).toBe(true)
  expect(speech.x >= scene.x + scene.width || speech.y >= scene.y + scene.height).toBe(true)
  expect(await run.getByRole('button', { name: 'Événement suivant' }).count()).toBe(0)
  expect(await audit(page)).toEqual([])

  await press(run.getByRole('button', { name: /^m1/ }).first())
  await press(page.getByRole('menuitem').first())
  const caption = () => run.locator('.slide-caption').innerText()
  await control(page, 'Reprendre').waitFor()
  await expect.poll(() => page.locator('.replay-card .verdict-line').innerText()).not.toBe('')
  const labHref = await page.locator('.replay-card').getByRole('link', { name: 'Labo' }).getAttribute('href')
  expect(readLink(labHref!.split('#')[1], findScenario)).toMatchObject({ run: { log: [{ action: { member: 'm1' } }] } })
  expect(await findUnreachableControls(page)).toEqual([])
  await press(control(page, 'Partager'))
  expect(await page.locator('#share-link').inputValue()).toContain(labHref)
  await press(page.getByRole('dialog').getByRole('button', { name: 'Fermer' }))
  const captionOffScript = await caption()
  await press(control(page, 'Reprendre'))
  await expect.poll(caption).not.toBe(captionOffScript)

  await press(control(page, /^Sommaire/))
  expect(await audit(page)).toEqual([])
  await press(page.getByRole('dialog').locator('summary').first())
  await press(page.getByRole('dialog').locator('details').getByRole('button').first())
  await press(control(page, /^Continuer/))
  await waitForSlide(page, no, 1)

  // A phone that opens the root gets the reading page, which has the same choices.
  await page.goto(deck.url)
  // Only its scripts know where the visitor stopped.
  if (screen === 'phone') await page.locator('.lire.interactive').waitFor()
  await press(page.getByRole('link', { name: 'Suivre la conférence' }))
  await waitForSlide(page, no, 1)
  await speechOf(page).waitFor()
  expect(browserErrors).toEqual([])
  await context.close()
}
