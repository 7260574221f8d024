/**
 * Tests a deck written by a speaker (`fixtures/authoring`), built with this project's layouts, components and scripts.
 * Slide 2 plays a simulation from a YAML file, captioned « Deuxième repère » at click 1. Slide 3, « Une légende »,
 * replaces a built-in caption with « Légende <b>remplacée</b> ». Slide 4 is plain text, at `/prose`.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { readDeck, ROOT } from '../../scripts/deck/deck.ts'
import { readArrowLabels } from '../support/mermaid-labels.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { findOverflows, waitForSlide, startDeck, type Deck } from './support.ts'

const root = mkdtempSync(join(tmpdir(), 'deck-authoring-'))
let deck: Deck

beforeAll(async () => {
  copyProject(root, join(ROOT, 'tests/e2e/fixtures/authoring'))
  await buildProject(root)
  deck = await startDeck(join(root, 'dist'))
})

afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

async function openPage(path: string, options?: BrowserContextOptions): Promise<Page> {
  const { context, browserErrors } = await deck.open(options)
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

const waitForText = (page: Page, text: string) => page.getByText(text).filter({ visible: true }).first().waitFor()

/** Jumps to the slide that matches `query` in the G dialog. */
async function search(page: Page, query: string): Promise<void> {
  await page.keyboard.press('g')
  await page.locator('#slidev-goto-input:focus').fill(query)
  await page.keyboard.press('Enter')
}

it('fits a long cover, Mermaid diagrams and the built-in layouts on their slides', async () => {
  const page = await openPage('1')
  for (const [index, { content }] of (await readDeck(root)).slides.entries()) {
    await waitForSlide(page, index + 1, 0)
    if (content.includes('```mermaid')) await page.locator(`.slidev-page-${index + 1} .mermaid svg`).waitFor()
    expect.soft(await findOverflows(page, index + 1), `slide ${index + 1}`).toEqual([])
    await page.keyboard.press('ArrowDown')
  }
})

it('draws a simulation beside a column of text at more than two thirds of its full size', async () => {
  async function scaleAt(no: number): Promise<number> {
    const page = await openPage(String(no))
    await waitForSlide(page, no, 0)
    return page.locator(`.slidev-page-${no} svg.scene`).evaluate((scene: SVGSVGElement) => scene.getScreenCTM()!.a)
  }
  const splitNo =
    (await readDeck(root)).slides.findIndex(({ frontmatter }) => frontmatter.routeAlias === 'commentee') + 1
  expect((await scaleAt(splitNo)) / (await scaleAt(2))).toBeGreaterThan(2 / 3)
})

it('keeps the label of a Mermaid block beside its arrow', async () => {
  const page = await openPage('tall')
  const labels = await page.locator('.mermaid svg.flowchart').first().evaluate(readArrowLabels)
  expect(labels).toEqual([{ text: 'non', faults: [] }])
})

it('does not paint over global-bottom.vue', async () => {
  const page = await openPage('prose')
  await waitForSlide(page, 4, 0)
  const before = await page.screenshot()
  await page.locator('.fixture-footer').evaluate(footer => footer.remove())
  expect((await page.screenshot()).equals(before)).toBe(false)
})

it('plays a scenario file in both windows, jumps with G and returns from the other window', async () => {
  const presenter = await openPage('presenter/2')
  await waitForSlide(presenter, 2, 0)
  const projector = await presenter.context().newPage()
  await projector.goto(`${deck.url}2`)
  const bothAt = (no: number, click: number) =>
    Promise.all([presenter, projector].map(page => waitForSlide(page, no, click)))
  await bothAt(2, 0)
  // A search without a match stays on the slide and leaves the arrow keys working.
  await search(presenter, 'introuvable')
  await presenter.keyboard.press('ArrowRight')
  await bothAt(2, 1)
  await waitForText(projector, 'Deuxième repère')
  await search(presenter, 'legende')
  await bothAt(3, 0)
  await projector.keyboard.press('PageDown')
  await waitForText(projector, 'Légende <b>remplacée</b>')
  // Backspace returns to the position before the jump.
  await projector.keyboard.press('Backspace')
  await bothAt(2, 1)
})

it('has the custom captions on the reading page and in the handout, and a printed link that replays the scenario file', async () => {
  const page = await openPage('1')
  for (const path of ['lire', 'handout?print']) {
    await page.goto(deck.url + path)
    for (const caption of ['Deuxième repère', 'Légende <b>remplacée</b>'])
      await page.getByText(caption).first().waitFor({ state: 'attached' })
  }
  await page.goto(`${deck.url}print?print=cases`)
  const link = await page.locator('a.run-address').first().getAttribute('href')
  await page.goto(link!.replace('https://talk.example/', deck.url))
  await expect.poll(() => page.title()).toMatch(/^cas /)
})

it('gives a phone room for the notes and a large Next button', async () => {
  const page = await openPage('presenter/2', { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true })
  await waitForSlide(page, 2, 0)
  const next = page.locator('.phone-controls .primary')
  expect((await next.boundingBox())!.height).toBeGreaterThan(80)
  expect((await page.locator('.slidev-note').boundingBox())!.height).toBeGreaterThan(300)
  await next.tap()
  await waitForSlide(page, 2, 1)
})

it('leads a former alias to the slide that lists it', async () => {
  const page = await openPage('ancienne-prose?clicks=3')
  await page.waitForURL(`${deck.url}prose`)
  await waitForSlide(page, 4, 0)
})
