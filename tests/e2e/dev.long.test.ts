/** The development server: its first start, and synchronisation between two windows, and with another device. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Page } from 'playwright-chromium'
import { FIXTURE_PROJECT } from '../support/project.ts'
import { startDevDeck } from './dev-server.ts'
import { expectedDigest } from './frames.ts'
import { waitForSlide, displayedDigest, type Deck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

let deck: Deck
let electionSlide: OutlineSlide

beforeAll(async () => {
  deck = await startDevDeck()
  electionSlide = deck.slides.find(r => r.scenario === 'election') as OutlineSlide
})
afterAll(() => deck?.close())

/** Waits until the slide is at this click, and the hash of its simulated state matches Node's. */
async function expectClick(page: Page, click: number): Promise<void> {
  await waitForSlide(page, electionSlide.no, click)
  const expected = await expectedDigest(electionSlide.scenario as string, click)
  await expect.poll(() => displayedDigest(page, electionSlide.no)).toBe(expected)
}

it('shows its first slide without an error, having bundled the packages that pages load on demand', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}${electionSlide.no}`)
  await expectClick(page, 0)
  await context.close()
  expect(browserErrors).toEqual([])
  // The fixture's `node_modules` is a link, so Slidev believes that it is installed globally, and keeps its own cache.
  const cache = join(FIXTURE_PROJECT, 'node_modules/@slidev/cli/node_modules/.vite')
  const metadata = readFileSync(join(cache, 'deps/_metadata.json'), 'utf8')
  const { optimized } = JSON.parse(metadata) as { optimized: object }
  expect(Object.keys(optimized)).toEqual(expect.arrayContaining(['colord', 'gifenc', 'jsonc-parser', 'uqr', 'valibot']))
})

it('keeps presenter and projector in sync through key presses and reloads', async () => {
  const { context, browserErrors } = await deck.open()
  const presenter = await context.newPage()
  await presenter.goto(`${deck.url}presenter/${electionSlide.no}`)
  await expectClick(presenter, 0)
  const projector = await context.newPage()
  await projector.goto(`${deck.url}1`)
  await expectClick(projector, 0)
  await projector.keyboard.press('PageDown')
  await Promise.all([expectClick(presenter, 1), expectClick(projector, 1)])
  await presenter.bringToFront()
  await presenter.keyboard.press('PageDown')
  await Promise.all([expectClick(presenter, 2), expectClick(projector, 2)])
  await projector.reload()
  await expectClick(projector, 2)
  await presenter.reload()
  await Promise.all([expectClick(presenter, 2), expectClick(projector, 2)])
  await context.close()
  expect(browserErrors).toEqual([])
})

it('sends clicks and user actions to another device, even one that joins late', async () => {
  const [speakerDevice, otherDevice, lateDevice] = [await deck.open(), await deck.open(), await deck.open()]
  const presenter = await speakerDevice.context.newPage()
  await presenter.goto(`${deck.url}presenter/${electionSlide.no}`)
  await expectClick(presenter, 0)
  const follower = await otherDevice.context.newPage()
  await follower.goto(`${deck.url}1`)
  await expectClick(follower, 0)
  await presenter.keyboard.press('PageDown')
  await Promise.all([expectClick(presenter, 1), expectClick(follower, 1)])
  const slideIn = (page: Page) => page.locator(`#slideshow .slidev-page-${electionSlide.no}`)
  await slideIn(presenter).locator('.member[aria-label^="m2,"]').click()
  await slideIn(presenter).getByRole('menuitem', { name: 'Arrêter m2' }).click()
  const lateFollower = await lateDevice.context.newPage()
  await lateFollower.goto(`${deck.url}1`)
  for (const page of [presenter, follower, lateFollower]) {
    await waitForSlide(page, electionSlide.no, 1)
    await slideIn(page).locator('.member.down[aria-label^="m2,"]').waitFor()
    await slideIn(page).getByRole('radio', { name: 'Suite 1' }).waitFor()
  }
  await slideIn(presenter).locator('.timeline').press('End')
  await expect.poll(() => displayedDigest(presenter, electionSlide.no)).not.toBe('')
  const presenterDigest = await displayedDigest(presenter, electionSlide.no)
  for (const page of [follower, lateFollower])
    await expect.poll(() => displayedDigest(page, electionSlide.no)).toBe(presenterDigest)
  for (const { context, browserErrors } of [speakerDevice, otherDevice, lateDevice]) {
    await context.close()
    expect(browserErrors).toEqual([])
  }
})
