/** Rehearses the recovery of etcd in the lab, as someone who knows only what `help` prints. */
import type { BrowserContextOptions, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { audit, AXE_SOURCE } from './audit.ts'
import { startDeck, type Deck } from './support.ts'

const DESKTOP = { viewport: { width: 1366, height: 768 } }
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true }
const MAX_ROUNDS = 6

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

const promptOf = (page: Page) => page.getByRole('textbox', { name: /^Commande de/ })
const historyOf = (page: Page) => page.getByRole('log', { name: /^Sortie de la console/ })
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click()

/** @param stopsSurvivor whether m3, on site B, is stopped first */
async function loseSiteA(options: BrowserContextOptions, { stopsSurvivor = false } = {}) {
  const { context, browserErrors } = await deck.open({ ...options, permissions: ['clipboard-read', 'clipboard-write'] })
  await context.addInitScript({ content: AXE_SOURCE })
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#etcd`)
  if (stopsSurvivor) {
    await press(page, /^m3/)
    await page
      .getByRole('menuitem', { name: /^Arrêter/ })
      .first()
      .click()
  }
  await press(page, /^Site A/)
  await page.getByRole('menuitem', { name: 'Perdre le site A' }).click()
  await press(page, /Ouvrir la console/)
  return { page, context, browserErrors }
}

async function latestHelp(page: Page): Promise<string[]> {
  const latest = historyOf(page).locator('article').last()
  await latest.locator('.line', { hasText: /\$ help$/ }).waitFor()
  return (await latest.locator('pre').innerText()).trim().split('\n')
}

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate(copied => navigator.clipboard.writeText(copied), text)
  await promptOf(page).press('ControlOrMeta+v')
  await promptOf(page).press('Enter')
  await expect.poll(() => promptOf(page).isEditable()).toBe(true)
  expect(await historyOf(page).locator('.exit').count(), text).toBe(0)
}

async function recover(page: Page, follow: (lines: string[]) => Promise<void>): Promise<void> {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const lines = await latestHelp(page)
    await follow(lines)
    if (lines.at(-1) !== 'help') break
  }
  const health = await historyOf(page).locator('article', { hasText: 'is healthy' }).last().innerText()
  expect(health.match(/m\d(?=:2379 is healthy)/g)?.toSorted()).toEqual(['m3', 'm4', 'm5'])
  const scene = page.locator('.stage-scene svg.scene')
  await scene.getByText('éteint pour de bon').first().waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
}

/** Whether the middle of an element is on screen, with only its own drawing or form on top. Runs in the browser. */
function isUncovered(element: Element): boolean {
  const { x, y, width, height } = element.getBoundingClientRect()
  return element.closest('svg.scene, form')!.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}

const asBlock = (page: Page) => (lines: string[]) => paste(page, lines.join('\n'))
const lineByLine = (page: Page) => async (lines: string[]) => {
  for (const line of lines) await paste(page, line)
}

it.each([
  ['line by line', DESKTOP, lineByLine],
  ['as a block', DESKTOP, asBlock],
  ['line by line on a phone', PHONE, lineByLine],
  ['as a block on a phone', PHONE, asBlock],
])('recovers by pasting what help prints, %s', async (_, options, follow) => {
  const { page, context, browserErrors } = await loseSiteA(options)
  await recover(page, follow(page))
  await context.close()
  expect(browserErrors).toEqual([])
})

it('never warns of a missing copy while help recovers from a stopped survivor', async () => {
  const { page, context } = await loseSiteA(DESKTOP, { stopsSurvivor: true })
  expect((await latestHelp(page)).join()).toContain('--force-new-cluster')
  await recover(page, async lines => {
    for (const line of lines) {
      await paste(page, line)
      expect(await historyOf(page).locator('.warning').allInnerTexts(), line).toEqual([])
    }
  })
  await context.close()
})

it.each([
  [390, 664],
  [360, 560],
  [844, 340],
  [820, 1100],
])(
  'shows site B beside the console on a touch screen of %i × %i, before and after the recovery',
  async (width, height) => {
    const { page, context } = await loseSiteA({ ...PHONE, viewport: { width, height } })
    async function expectInView(names: readonly (string | RegExp)[]): Promise<void> {
      const scene = page.locator('.stage-scene')
      const targets = [...names.map(name => scene.getByRole('button', { name }).first()), promptOf(page)]
      for (const target of targets) expect(await target.evaluate(isUncovered), String(target)).toBe(true)
    }
    await latestHelp(page)
    await expectInView([/^Site B/, /^m3/])
    const bar = (await page.getByRole('group', { name: 'Commandes' }).boundingBox())!
    expect(bar.y + bar.height).toBeLessThanOrEqual(height + 1)
    await recover(page, asBlock(page))
    await expectInView([/^Site B/, /^m3/, /^m4/, /^m5/])
    await context.close()
  },
)

it('begins with the buttons while the simulation plays, and goes on from its link', async () => {
  const { page, context, browserErrors } = await loseSiteA({ ...PHONE, reducedMotion: 'no-preference' })
  await latestHelp(page)
  expect(await audit(page)).toEqual([])
  const formerLength = page.url().length
  await press(page, 'Tout taper')
  await historyOf(page).getByText('$ sleep').first().waitFor()
  // The commands take more room than any change of the instant.
  await expect.poll(() => page.url().length).toBeGreaterThan(formerLength + 100)

  // The link opens paused, while the pasted commands still run.
  const shared = await context.newPage()
  await shared.emulateMedia({ reducedMotion: 'reduce' })
  await shared.goto(page.url())
  await page.close()
  await press(shared, 'Avancer')
  await recover(shared, async () => {
    await press(shared, 'Tout taper')
    await expect.poll(() => promptOf(shared).isEditable()).toBe(true)
  })
  await context.close()
  expect(browserErrors).toEqual([])
})

it('does not count help as a move of a challenge', async () => {
  const { context } = await deck.open(DESKTOP)
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#defi-quorum`)
  await promptOf(page).fill('help')
  await promptOf(page).press('Enter')
  await latestHelp(page)
  expect(await page.locator('.challenge .moves').innerText()).toMatch(/^0/)
  await context.close()
})
