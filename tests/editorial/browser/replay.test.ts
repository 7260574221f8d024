/** The banner that the replay shows after a visitor's failure, on the smallest phone. */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { TALK_DIST } from '../../support/project.ts'
import { ROOT } from '../../../scripts/deck/deck.ts'
import { control, findUnreachableControls, speechOf } from '../../e2e/replay-support.ts'
import { startDeck, type Deck } from '../../e2e/support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck(TALK_DIST, '/', ROOT)
})
afterAll(() => deck?.close())

async function openReplay(alias: string, { click = 0, viewport = { width: 360, height: 640 } } = {}): Promise<Page> {
  const { context, browserErrors } = await deck.open({ viewport, hasTouch: true, isMobile: true })
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const page = await context.newPage()
  await page.goto(`${deck.url}${alias}?replay=1${click > 0 ? `&clicks=${click}` : ''}`)
  await speechOf(page).waitFor()
  return page
}

const sceneOf = (page: Page) => page.locator('#app .slidev-page-active svg.scene')
const bannerOf = (page: Page) => page.locator('.verdict-line')

async function cause(page: Page, target: RegExp): Promise<void> {
  await sceneOf(page).getByRole('button', { name: target }).press('Enter')
  await page.getByRole('menuitem').first().tap()
}

it('says what the lab says of the same run, which a visitor with reduced motion plays on', async () => {
  const page = await openReplay('a-vous')
  await cause(page, /^Site B/)
  await page.getByRole('button', { name: 'Lire la suite' }).tap()
  await page.locator('.verdict-line.good').waitFor()
  const labHref = await page.locator('.replay-card').getByRole('link').getAttribute('href')
  const sentence = await bannerOf(page).textContent()
  await page.goto(new URL(labHref!, page.url()).href)
  await expect.poll(() => page.locator('.player-verdict').textContent()).toBe(sentence)
})

/** Adds words to the banner's sentence up to this length, so that a rewording of the card cannot ease the check. */
function lengthenSentence(banner: HTMLElement, { length, hasButton }: { length: number; hasButton: boolean }): void {
  const words = banner.querySelector('.words')!
  const filler = ' Un opérateur copierait un survivant, puis repartirait de lui.'.repeat(5)
  words.append(filler.slice(0, Math.max(0, length - words.textContent.length)))
  if (!hasButton) banner.querySelector('button')!.remove()
}

it.each([
  { length: 231, hasButton: false },
  { length: 140, hasButton: true },
])('fits $length characters (button: $hasButton), and moves neither the picture nor the buttons', async size => {
  const page = await openReplay('lien-coupe-pods')
  const fixedParts = [sceneOf(page), ...['button', 'a'].map(tag => page.locator(`.replay-card .actions ${tag}`))]
  const places = () => Promise.all(fixedParts.map(part => part.boundingBox()))
  await cause(page, /^Lien entre/)
  await page.locator('.replay-card .actions a').waitFor()
  const placesBefore = await places()

  await cause(page, /^Site A/)
  await bannerOf(page)
    .getByRole('button', { name: /site\sA.*lien/ })
    .waitFor()
  await bannerOf(page).evaluate(lengthenSentence, size)
  const [banner, room] = [(await bannerOf(page).boundingBox())!, (await speechOf(page).boundingBox())!]
  expect(banner.y + banner.height).toBeLessThanOrEqual(room.y + room.height)
  expect(await places()).toEqual(placesBefore)
  expect(await findUnreachableControls(page)).toEqual([])
})

it('shows the whole sentence above its button, on the narrowest phone', async () => {
  const page = await openReplay('trois-zero', { click: 3, viewport: { width: 320, height: 568 } })
  await cause(page, /^Site B/)
  await cause(page, /^Lien entre/)
  const button = bannerOf(page).getByRole('button', { name: /lien/ })
  await button.waitFor()
  const parts = [bannerOf(page).locator('.words'), button, speechOf(page)]
  const [words, advice, room] = await Promise.all(parts.map(async part => (await part.boundingBox())!))
  expect(words.y + words.height).toBeLessThanOrEqual(advice.y + 1)
  expect(advice.y + advice.height).toBeLessThanOrEqual(room.y + room.height)
})

it('keeps the title in view above a tall card, on the narrowest phone', async () => {
  const page = await openReplay('bascule-automatique', { click: 2, viewport: { width: 320, height: 568 } })
  await cause(page, /^Cluster B/)
  await bannerOf(page).getByRole('button').waitFor()
  await expect.poll(() => page.locator('#app').evaluate(app => app.scrollHeight - app.clientHeight)).toBe(0)
  expect(await findUnreachableControls(page)).toEqual([])
})

it('keeps the answer to a bet after a failure, and after a step back', async () => {
  const page = await openReplay('snapshot-vm', { click: 1, viewport: { width: 1280, height: 720 } })
  const answer = speechOf(page).getByRole('radio').first()
  await answer.tap()
  await cause(page, /^Site A/)
  await control(page, 'Reprendre').tap()
  await expect.poll(() => answer.isChecked()).toBe(true)
  await control(page, 'Précédent').tap()
  await answer.waitFor({ state: 'detached' })
  await page.keyboard.press('PageDown')
  await expect.poll(() => answer.isChecked()).toBe(true)
})

it('applies a repair in two steps with one tap, and leaves the keys to the replay', async () => {
  const page = await openReplay('site-eteint')
  await cause(page, /^Site A/)
  await cause(page, /^Site B/)
  await page.evaluate(() => (document.activeElement as SVGElement).blur())
  await bannerOf(page)
    .getByRole('button', { name: /site\sA.*site\sB/ })
    .tap()
  await expect.poll(() => bannerOf(page).innerText()).toContain('Attendez')
  await page.keyboard.press('PageDown')
  await bannerOf(page).waitFor({ state: 'detached' })
})
