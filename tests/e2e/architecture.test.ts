/** « Tester mon architecture », the screen that `/labo` opens on. */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startDeck, type Deck } from './support.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click()

it('explains a damaged link, lets a visitor break a site by hand, and keeps the settings on Back', async () => {
  const { context, browserErrors } = await deck.open({ reducedMotion: 'reduce' })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#archi=1&clusters=1&cp=1-1`)
  await page.getByRole('alert').getByText('abîmé').waitFor()
  expect(await page.getByRole('banner').getByRole('heading', { level: 1 }).count()).toBe(1)

  const siteA = page.locator('svg.scene').getByRole('button', { name: /^Site A/ })
  await siteA.press('Enter')
  await page.locator('.gesture-status').getByText('1 voix sur 3').waitFor()
  await siteA.press('Enter')
  await page.locator('svg.scene .site.off').waitFor({ state: 'detached' })

  await press(page, 'Un control plane de plus sur C')
  await page.getByRole('link', { name: 'Histoires' }).click()
  await page.locator('.gallery').waitFor()
  expect(await page.getByRole('link', { name: 'Tester mon architecture' }).count()).toBe(1)
  await page.goBack()
  await page.getByRole('button', { name: 'Trois zones', pressed: true }).waitFor()
  await context.close()
  expect(browserErrors).toEqual([])
})

it('Back closes a dialog and keeps the settings, and a closed dialog leaves no step behind', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}labo`)
  await press(page, 'Un control plane de plus sur C')
  for (const close of [() => page.goBack(), () => press(page, 'Fermer')]) {
    await press(page, 'Voir les réglages')
    await page.getByRole('dialog').waitFor()
    await close()
    await page.waitForFunction(() => !document.querySelector('dialog') && !history.state.isPanel)
    expect(await page.getByRole('button', { name: 'Trois zones', pressed: true }).count()).toBe(1)
  }
  await page.goBack()
  await page.getByRole('button', { name: 'Trois zones', pressed: false }).waitFor()

  await page.goto(`${deck.url}labo#etcd`)
  await press(page, 'Partager…')
  await page.getByRole('dialog').waitFor()
  await page.goBack()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
  await page.locator('.lab-stage').waitFor()
  await context.close()
  expect(browserErrors).toEqual([])
})
