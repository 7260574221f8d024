/** The single-file build, opened from disk without a server or network. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { withoutRegionMarks } from '../../core/region-marks.ts'
import { ROOT } from '../../scripts/deck/deck.ts'
import { buildProject, FIXTURE_PROJECT } from '../support/project.ts'
import { checkAudienceButton, openPair, slideOf } from './pair.ts'
import { openFile, waitForSlide, displayedDigest, startDeck, type Deck } from './support.ts'

let folder: string
let deck: Deck
let servedDeck: Deck

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'deck-file-'))
  // The file name has spaces, an accent and parentheses.
  const file = join(folder, 'Notre présentation (2).html')
  await buildProject(FIXTURE_PROJECT, ['--single-file', '--out', file])
  deck = await openFile(file)
  servedDeck = await startDeck()
})
afterAll(async () => {
  await deck?.close()
  await servedDeck?.close()
  rmSync(folder, { recursive: true, force: true })
})

it('is a single file', () => {
  expect(readdirSync(folder)).toHaveLength(1)
})

/** Box, style and text of each visible element. Skips 1 px screen-reader text, which updates with a delay. */
const appearanceOf = (page: Page, no: number) =>
  slideOf(page, no).evaluate(slide =>
    [...slide.querySelectorAll('*')]
      .filter(each => each.checkVisibility() && each.getBoundingClientRect().width > 2)
      .map(each => {
        const { x, y, width, height } = each.getBoundingClientRect()
        const { color, backgroundColor, fontFamily, fontSize, fontWeight } = getComputedStyle(each)
        return [
          each.tagName,
          ...[x, y, width, height].map(Math.round),
          color,
          backgroundColor,
          fontFamily,
          fontSize,
          fontWeight,
          each.childElementCount > 0 ? '' : each.textContent,
        ].join(' ')
      }),
  )

it('keeps two windows in sync at every click, and looks like the served deck', async () => {
  const pair = await openPair(deck)
  const { context, browserErrors } = await servedDeck.open()
  const servedPage = await context.newPage()
  await pair.open(1)
  // The cover looks different unless a presenter window is open.
  await (await context.newPage()).goto(`${servedDeck.url}presenter/1`)
  await servedPage.goto(`${servedDeck.url}1`)
  for (const { no, clicks, scenario } of deck.slides) {
    for (let click = 0; click <= clicks; click++) {
      if (no > 1 || click > 0)
        await Promise.all([pair.both[(no + click) % 2], servedPage].map(page => page.keyboard.press('PageDown')))
      await Promise.all([pair.settle(no, click), waitForSlide(servedPage, no, click)])
      const label = `slide ${no} at click ${click}`
      if (scenario)
        for (const page of pair.both)
          await expect
            .poll(() => displayedDigest(page, no), { message: label })
            .toBe(await displayedDigest(servedPage, no))
      await expect
        .poll(
          async () => {
            const [fromFile, fromServer] = await Promise.all(
              [pair.projector, servedPage].map(page => appearanceOf(page, no)),
            )
            return fromFile.length === 0 ? ['nothing'] : fromFile.filter((line, i) => line !== fromServer[i])
          },
          { message: label },
        )
        .toEqual([])
    }
  }
  expect([...pair.browserErrors, ...browserErrors]).toEqual([])
  await pair.close()
  await context.close()
})

it('includes the lab, shared links, the reading page and the licences', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}labo`)
  await page.locator('.architecture-lab svg.scene').waitFor()
  await page.getByRole('link', { name: 'Histoires' }).click()
  const galleryCard = page.locator('.gallery li a').first()
  await galleryCard.scrollIntoViewIfNeeded()
  await galleryCard.locator('svg.scene').waitFor()
  await galleryCard.click()
  await page.locator('main.run svg.scene').waitFor()
  const link = page.url()
  await page.goto('about:blank')
  await page.goto(link)
  await page.locator('main.run svg.scene').waitFor()
  await page.getByRole('link', { name: 'Lire l’article' }).click()
  await page.locator('.lire-slide').first().waitFor()
  const [licences] = await Promise.all([
    context.waitForEvent('page'),
    page.getByRole('link', { name: 'Licences des logiciels et des polices' }).click(),
  ])
  await licences.waitForLoadState()
  expect(await licences.locator('body').textContent()).toMatch(/open font license/i)
  await page.getByRole('link', { name: 'Suivre la conférence' }).click()
  await waitForSlide(page, 1, 0)
  await context.close()
  expect(browserErrors).toEqual([])
})

it.each(['reprise.sh', 'reglages/haproxy.cfg'])('downloads its own copy of %s from the summary', async file => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}fiche`)
  const link = page.getByRole('link', { name: basename(file), exact: true }).first()
  const [download] = await Promise.all([page.waitForEvent('download'), link.click()])
  expect(download.suggestedFilename()).toBe(basename(file))
  const source = readFileSync(join(ROOT, 'public', file), 'utf8')
  expect(readFileSync(await download.path(), 'utf8')).toBe(withoutRegionMarks(source))
  await context.close()
})

it('runs its workers from the page’s own script', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}chez-vous`)
  await page.getByText('Exemple fictif').first().waitFor()
  // One reads the dump, and the other audits it.
  expect(page.workers()).toHaveLength(2)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('opens the audience window from the same file', async () => {
  const { context, browserErrors } = await deck.open()
  await checkAudienceButton(await context.newPage(), deck.slides, deck.url)
  await context.close()
  expect(browserErrors).toEqual([])
})
