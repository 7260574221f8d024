/**
 * Tests when the replay player (the slides with their spoken text, for a visitor) appears, and one visit.
 * `replay.long.test.ts` has the other screens and inputs.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import {
  control,
  findUnreachableControls,
  readToEnd,
  SCREENS,
  slideNo,
  speechOf,
  visitPlayer,
} from './replay-support.ts'
import { firstBetOf } from './bets.ts'
import { mostSlidesAtOnce } from './slide-changes.ts'
import { findOverflows, waitForSlide, startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck.close())

it('follows the talk by touch on a phone', () => visitPlayer(deck, 'phone', 'touch'))

it('fits the quorum board, a long speech and a picture on an upright phone, and restores the slide when it is turned', async () => {
  const { context, browserErrors } = await deck.open(SCREENS.phone)
  const page = await context.newPage()
  // The board places control planes on two sites, starting with two on A and one on B.
  const [boardSlideNo, pictureSlideNo] = [slideNo(deck, 'faites-vos-jeux'), slideNo(deck, 'contexte')]
  await page.goto(`${deck.url}${boardSlideNo}?replay`)
  await speechOf(page).waitFor()
  const addButton = page.getByRole('button', { name: 'Un control plane de plus sur B' })
  expect((await addButton.boundingBox())!.height).toBeGreaterThanOrEqual(44)
  await addButton.tap()
  await page.getByRole('button', { name: 'cp4, site B' }).waitFor()
  expect(await findOverflows(page, boardSlideNo)).toEqual([])

  // « Suivant » turns the pages of a long speech, the last of which is the bet, before it leaves the step.
  expect(await readToEnd(page)).toBeGreaterThan(0)
  await control(page, 'Sans parier').waitFor()
  await waitForSlide(page, boardSlideNo, 0)
  expect(await findUnreachableControls(page)).toEqual([])
  const lastLine = speechOf(page).locator('.spoken p').last()
  const [line, bet] = [(await lastLine.boundingBox())!, (await page.locator('.replay-card').boundingBox())!]
  expect(line.y + line.height).toBeLessThanOrEqual(bet.y + 8)

  await page.goto(`${deck.url}${pictureSlideNo}?replay`)
  const drawing = page.locator(`.slidev-page-${pictureSlideNo} .picture-drawing`)
  const aspectRatio = () => drawing.boundingBox().then(box => box!.width / box!.height)
  await expect.poll(aspectRatio).toBeLessThan(1)
  await page.setViewportSize({ width: 844, height: 390 })
  await expect.poll(aspectRatio).toBeGreaterThan(2)
  expect(browserErrors).toEqual([])
  await context.close()
})

it('loads only on request on localhost, checks a quiz answer, and closes when a presenter window opens', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  const downloads: string[] = []
  context.on('request', request => /\/replay-.*\.js/.test(request.url()) && downloads.push(request.url()))
  await page.goto(deck.url)
  await waitForSlide(page, 1, 0)
  expect(downloads).toEqual([])
  await page.getByRole('link', { name: 'Suivre la conférence' }).click()
  await control(page, 'Suivant').waitFor()
  expect(downloads).toHaveLength(1)

  await page.goto(`${deck.url}${slideNo(deck, 'faites-vos-jeux')}?replay`)
  // The quiz asks whether one control plane out of three may decide alone, so « Oui » is wrong.
  await page.getByRole('radio', { name: 'Oui' }).click()
  await control(page, /^Vérifier/).click()
  await page.getByText(/2\/1.*répondu «\sOui\s».*pari perdu/).waitFor()
  await page
    .locator('.board')
    .getByText(/quorum perdu/)
    .waitFor()

  await (await context.newPage()).goto(`${deck.url}presenter/1?replay`)
  await speechOf(page).waitFor({ state: 'detached' })
  // One download per page load of the visitor's window, and none by the presenter's.
  expect(downloads).toHaveLength(2)
  expect(browserErrors).toEqual([])
  await context.close()
})

it.each(['laptop', 'phone'] as const)('draws one slide at a time on a %s', async screen => {
  const { context } = await deck.open(SCREENS[screen])
  const page = await context.newPage()
  const no = slideNo(deck, 'faites-vos-jeux')
  await page.goto(`${deck.url}${no}?replay`)
  await speechOf(page).waitFor()
  const counts = await mostSlidesAtOnce([page], async () => {
    await control(page, 'Précédent').click()
    await waitForSlide(page, no - 1, deck.slides[no - 2].clicks)
  })
  expect(counts).toEqual([1])
  await context.close()
})

it('keeps a bet on a simulation across a reload, before and after its result', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  const { no, resultClick } = firstBetOf(deck)
  await page.goto(`${deck.url}${no}?replay&clicks=${resultClick - 1}`)
  const card = page.locator('body > .replay-player .replay-card')
  await card.getByRole('radio').last().click()
  await page.reload()
  await expect.poll(() => card.getByRole('radio').last().getAttribute('aria-checked')).toBe('true')
  await readToEnd(page, target => target.click())
  await control(page, 'Suivant').click()
  const result = await card.getByRole('status').filter({ hasText: 'Vous avez répondu' }).innerText()
  await page.reload()
  await expect.poll(() => card.getByRole('status').innerText()).toBe(result)
  expect(browserErrors).toEqual([])
  await context.close()
})

it('offers the player on a bare slide when the mouse moves, unless a presenter’s window is open', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}contexte`)
  await waitForSlide(page, slideNo(deck, 'contexte'), 0)
  // Any key loads the window's tools at once.
  await page.keyboard.press('Shift')
  const offer = page.locator('.replay-offer')
  await offer.waitFor({ state: 'attached' })
  expect(await offer.isVisible()).toBe(false)

  const presenter = await context.newPage()
  await presenter.goto(`${deck.url}presenter/contexte`)
  await offer.waitFor({ state: 'detached' })
  await presenter.close({ runBeforeUnload: true })
  await page.reload()
  await offer.waitFor({ state: 'attached' })
  await page.mouse.move(300, 300, { steps: 3 })
  await offer.getByRole('button').click()
  await speechOf(page).waitFor()
  expect(browserErrors).toEqual([])
  await context.close()
})
