/** The cover's live cluster: interactive for a visitor, automatic during a talk, and loaded lazily. */
import { gzipSync } from 'node:zlib'
import type { Request } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isLongSuite } from '../support/amount.ts'
import { stating } from '../support/stating.ts'
import { waitForSlide, startDeck, disablePreloading, type Deck } from './support.ts'

let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

const WITH_ANIMATIONS = { reducedMotion: 'no-preference' } as const

it('lets a visitor stop a site or members and move a vote, shows the outcome and offers three ways to continue', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(deck.url)
  await page.getByText('Éteignez-moi').click()
  await expect.poll(() => page.locator('.verdict').innerText()).toEqual(stating('personne', 'écrire', 1, 3, 2, '…'))
  await page.getByRole('button', { name: 'Rallumer le site A' }).press('Enter')
  await expect.poll(() => page.locator('.verdict').innerText()).toMatch(/est leader/)
  await page.reload()
  await page.getByRole('button', { name: 'Arrêter m1' }).click()
  await expect
    .poll(() => page.locator('.verdict').innerText())
    .toBeOneOf(['m2', 'm3'].map(leader => stating(leader, 'est leader', 2, 3, 'suffisent', '…')))
  const newLeaderNo = /^m(.)/.exec(await page.locator('.verdict').innerText())![1]
  await page.getByRole('button', { name: `Arrêter m${newLeaderNo}` }).click()
  await expect.poll(() => page.locator('.verdict').innerText()).toEqual(stating('personne', 'écrire', 1, 3, 2, '…'))
  await page.getByRole('button', { name: 'Relancer m1' }).press('Enter')
  await expect.poll(() => page.locator('.verdict').innerText()).toMatch(/est leader/)
  await page.getByRole('button', { name: 'Éteindre le site A' }).press('Enter')
  await page.getByRole('button', { name: '3ᵉ zone' }).press('Space')
  await page.getByText('Éteignez-moi').click()
  await expect
    .poll(() => page.locator('.verdict').innerText())
    .toBeOneOf(['m2', 'm3'].map(leader => stating(leader, 'est leader', 2, 3, 'suffisent', '…')))
  const startLinks = page.getByRole('navigation', { name: 'Par où commencer' })
  await startLinks.waitFor()
  expect(
    await startLinks
      .getByRole('link')
      .evaluateAll(links => links.map(link => new URL((link as HTMLAnchorElement).href).pathname)),
  ).toEqual(['/lire', '/1', '/labo'])
  await page.keyboard.press('PageDown')
  await waitForSlide(page, 2, 0)
  await page.keyboard.press('PageUp')
  await startLinks.getByRole('link', { name: 'Suivre la conférence' }).click()
  await page.getByRole('button', { name: 'Suivant', exact: true }).click()
  await waitForSlide(page, 2, 0)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('hides the visitor prompts during a talk, and advances on the first click', async () => {
  const { context, browserErrors } = await deck.open(WITH_ANIMATIONS)
  const presenter = await context.newPage()
  await presenter.goto(`${deck.url}presenter/1`)
  const projector = await context.newPage()
  await projector.goto(`${deck.url}1`)
  await projector.locator('.live-cluster').waitFor()
  await expect.poll(() => projector.locator('.start-links').count()).toBe(0)
  expect(await projector.locator('.asks').count()).toBe(0)
  // The automatic failover is slow, so only the long suite waits for it.
  if (isLongSuite()) {
    await projector.locator('.live-cluster .stopped').waitFor()
    await projector.locator('.live-cluster .leader').waitFor()
  }
  expect(await projector.locator('.verdict').count()).toBe(0)
  await presenter.keyboard.press('PageDown')
  await waitForSlide(projector, 2, 0)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('loads the static picture before the simulation, each within its size budget', async () => {
  const { context } = await deck.open()
  await context.addInitScript(disablePreloading)
  const page = await context.newPage()
  // In the order of the requests: the simulation's files are fetched together, and may arrive in any order.
  const scripts: Request[] = []
  page.on('request', request => {
    if (request.url().endsWith('.js')) scripts.push(request)
  })
  await page.goto(deck.url)
  await page.locator('.live-cluster').waitFor()
  const sizes = await Promise.all(scripts.map(async script => gzipSync(await (await script.response())!.body()).length))
  await context.close()
  const simulationIndex = scripts.findIndex(script => script.url().includes('LiveCluster'))
  const totalKb = (part: number[]) => part.reduce((a, b) => a + b, 0) / 1000
  const [staticKb, simulationKb] = [totalKb(sizes.slice(0, simulationIndex)), totalKb(sizes.slice(simulationIndex))]
  console.log(`Cover: ${staticKb.toFixed(1)} kB of JavaScript, then ${simulationKb.toFixed(1)} kB, gzipped.`)
  expect(simulationIndex).toBeGreaterThan(0)
  expect(staticKb).toBeLessThanOrEqual(208)
  expect(simulationKb).toBeLessThanOrEqual(150)
})
