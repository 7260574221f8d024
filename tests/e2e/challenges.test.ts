/** Solves a puzzle of the simulator's playground page (`/labo`), by touch on a phone and by keyboard on a desktop. */
import type { Locator, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit, AXE_SOURCE } from './audit.ts'
import { startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

it.each([
  ['touch', { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }],
  ['keyboard', { viewport: { width: 1366, height: 768 } }],
  ['keyboard, zoomed to 200 %', { viewport: { width: 720, height: 400 } }],
])('wins the first challenge by %s, and goes on to the next', async (input, options) => {
  const { context, browserErrors } = await deck.open(options)
  await context.addInitScript({ content: AXE_SOURCE })
  const page = await context.newPage()
  const activate = (target: Locator) => (input === 'touch' ? target.tap() : target.press('Enter'))
  const activateByRole = (role: Parameters<Page['getByRole']>[0], name: string | RegExp) =>
    activate(page.getByRole(role, { name }).first())
  const card = page.getByRole('region', { name: 'Défi' })

  await page.goto(`${deck.url}labo#defis`)
  const scene = page.locator('.stage-scene svg.scene')
  async function expectWholeScene(): Promise<void> {
    const { y, height } = (await scene.boundingBox())!
    expect(height).toBeGreaterThan(250)
    expect([y >= 0, y + height <= options.viewport.height]).toEqual([true, true])
  }
  await expectWholeScene()
  await activate(card.getByRole('button', { name: 'Arrêter m5' }))
  await activate(card.getByRole('button', { name: 'Arrêter m1' }))
  await card.getByText('Perdu.').waitFor()
  await scene.getByText('on peut écrire').waitFor()
  const waysBack = page.getByRole('button', { name: /Recommencer|Rejouer|Revenir/ })
  expect(await waysBack.count()).toBe(1)
  await activate(waysBack)

  await activateByRole('button', 'Indice')
  await activateByRole('button', /^Site A/)
  await activateByRole('menuitem', 'Perdre le site A')
  expect(await card.getByRole('timer').count()).toBe(0)
  await activate(card.getByRole('button', { name: 'Arrêter m5' }))
  expect(await card.getByRole('timer').innerText()).toMatch(/[45],\d\ss/)
  await activateByRole('button', 'Avancer')
  await card.getByText(/Gagné en 2/).waitFor()
  expect(await audit(page)).toEqual([])
  await expectWholeScene()

  await page.reload()
  await activateByRole('link', 'Défi suivant')
  await card.getByText('Défi 2/').waitFor()
  expect(await page.getByRole('link', { name: /gagné/ }).allInnerTexts()).toEqual([expect.stringMatching(/^1\./)])
  await context.close()
  expect(browserErrors).toEqual([])
})

it('counts a win that was awaited across a reload, but not for someone who only opens its link', async () => {
  const [player, friend] = [await deck.open(), await deck.open()]
  const page = await player.context.newPage()
  await page.goto(`${deck.url}labo#defi-ecritures`)
  for (const site of ['A', 'B']) {
    const address = page.url()
    await page.getByRole('button', { name: `Site ${site}`, exact: true }).click()
    await page.getByRole('menuitem', { name: `Perdre le site ${site}` }).click()
    await expect.poll(() => page.url()).not.toBe(address)
  }
  await page.getByRole('timer').waitFor()
  const link = page.url()
  async function finish(on: Page): Promise<[string, number]> {
    await on.getByRole('button', { name: 'Avancer' }).click()
    return [await on.locator('.challenge.won strong').innerText(), await on.getByRole('img', { name: 'gagné' }).count()]
  }
  await page.reload()
  expect(await finish(page)).toEqual([expect.stringContaining('Gagné'), 1])
  const other = await friend.context.newPage()
  await other.goto(link)
  expect(await finish(other)).toEqual([expect.stringContaining('rejoue'), 0])
  for (const { context } of [player, friend]) await context.close()
})

it('opens the menu of each site over that site', async () => {
  const { context } = await deck.open({ viewport: { width: 1600, height: 700 } })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#defis`)
  for (const name of ['A', 'B', 'C']) {
    const roof = page.getByRole('button', { name: `Site ${name}`, exact: true })
    await roof.click()
    const [site, menu] = [(await roof.boundingBox())!, (await page.getByRole('menu').boundingBox())!]
    expect(menu.x - site.x, name).toBeGreaterThan(-10)
    expect(menu.x - site.x, name).toBeLessThan(site.width / 2)
    await page.keyboard.press('Escape')
  }
  await context.close()
})
