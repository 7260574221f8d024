/**
 * With a public URL configured, each run in the PDF of the slides has one QR code, which reopens it on the `/labo` page
 * at the same click (cue).
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Locator } from 'playwright-chromium'
import { encode } from 'uqr'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { cueInstant, openRun } from '../../sim/run/run.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { exportDocument, exportPath } from '../../scripts/build/export.ts'
import { SLIDE_SHEETS } from '../../scripts/build/export/documents.ts'
import { withSheets } from '../../scripts/build/export/sheets.ts'
import { openEntry } from '../tools/page.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { decodeLink } from '../support/links.ts'
import { buildProject, FIXTURE_DECK, FIXTURE_PROJECT } from '../support/project.ts'
import { findCoveredCodes } from './covered-codes.ts'
import { expectedDigest } from './frames.ts'
import type * as Reader from './pages/codes.ts'
import { waitForSlide, startDeck, type Deck } from './support.ts'

declare const page: typeof Reader

const PUBLIC_URL = 'https://exemple.org/talk'
const LAB_URL = `${PUBLIC_URL}/labo#`
const QR_READER = fileURLToPath(new URL('./pages/codes.ts', import.meta.url))

let buildFolder: string
let deck: Deck
let simulationSlides: OutlineSlide[]

beforeAll(async () => {
  buildFolder = mkdtempSync(join(tmpdir(), 'deck-address-'))
  // A trailing slash must be tolerated.
  await buildProject(FIXTURE_PROJECT, ['--out', buildFolder], { DECK_URL: `${PUBLIC_URL}/` })
  deck = await startDeck(buildFolder)
  simulationSlides = deck.slides.filter(outlineSlide => outlineSlide.scenario)
})
afterAll(async () => {
  await deck?.close()
  rmSync(buildFolder, { recursive: true, force: true })
})

/** The modules of a rendered QR code, row by row; true is dark. */
function drawnModules(code: Locator): Promise<boolean[][]> {
  return code.evaluate(svg => {
    const { width } = (svg as SVGSVGElement).viewBox.baseVal
    const path = svg.querySelector('path') as SVGPathElement
    const point = (svg as SVGSVGElement).createSVGPoint()
    return Array.from({ length: width }, (_, y) =>
      Array.from({ length: width }, (_, x) => {
        point.x = x + 0.5
        point.y = y + 0.5
        return path.isPointInFill(point)
      }),
    )
  })
}

async function expectReplayLink(link: Locator, outlineSlide: OutlineSlide, click: number): Promise<void> {
  const label = `slide ${outlineSlide.no} at click ${click}`
  const href = (await link.getAttribute('href')) ?? ''
  expect(href.startsWith(LAB_URL), label).toBe(true)
  const scenario = scenarios.find(s => s.id === outlineSlide.scenario)!
  const world = await loadWorld(scenario.world)
  expect(
    decodeLink(href.split('#')[1], id => scenarios.find(s => s.id === id), world),
    label,
  ).toMatchObject({
    ok: true,
    notice: null,
    run: {
      scenario: { id: outlineSlide.scenario },
      log: [],
      cue: click,
      at: cueInstant(openRun(world, scenario), click),
    },
  })
  expect(await drawnModules(link.locator('.qr')), label).toEqual(encode(href, { ecc: 'M', border: 4 }).data)
}

it('prints a link to each run on its first page, and leaves the whole width to the others', async () => {
  await withSheets(deck.browser, { ...SLIDE_SHEETS, url: `${deck.url}print?print=cases` }, async page => {
    for (const outlineSlide of simulationSlides) {
      const pages = page.locator(`.slidev-page-${outlineSlide.no}`)
      await expectReplayLink(pages.first().locator('.run-address'), outlineSlide, 0)
      expect(await pages.locator('.run-address').count()).toBe(1)
    }
    const paddings = await page
      .locator('.run:not(:has(.qr)) :is(.stage-row, .still-row)')
      .evaluateAll(rows => rows.map(row => getComputedStyle(row).paddingRight))
    expect(new Set(paddings)).toEqual(new Set(['0px']))
    expect(await page.locator(SLIDE_SHEETS.sheetSelector).evaluateAll(findCoveredCodes)).toEqual([])
  })
})

it('points printed lab links to the public URL', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}print?print=clicks`)
  const links = page.locator('a.story-link')
  await links.first().waitFor()
  await expect.poll(() => page.locator('.print-slide-container:not(:has(.slidev-layout))').count()).toBe(0)
  expect(
    await links.evaluateAll(
      (all, prefix) => all.map(link => link.getAttribute('href') ?? '').filter(href => !href.startsWith(prefix)),
      LAB_URL,
    ),
  ).toEqual([])
  await context.close()
})

it('has Open Graph tags for the title, description and image', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(deck.url)
  const openGraph = await page
    .locator('meta[property^="og:"]')
    .evaluateAll(all =>
      Object.fromEntries(all.map(each => [each.getAttribute('property'), each.getAttribute('content')])),
    )
  expect(openGraph).toMatchObject({
    'og:title': 'Deux sites, trois voix',
    'og:url': `${PUBLIC_URL}/`,
    'og:image': `${PUBLIC_URL}/apercu.png`,
  })
  expect(openGraph['og:description']).toMatch(/^Kubernetes étendu [^"\\]+\.$/)
  const picture = await page.request.get(openGraph['og:image'].replace(`${PUBLIC_URL}/`, deck.url))
  expect(picture.headers()['content-type']).toBe('image/png')
  await context.close()
})

it('gives each page and slide its own preview image', () => {
  const images = ['lire', 'fiche', ...deck.slides.map(({ address }) => address)].map(path => {
    const [, url] = /og:image" content="(.*?)"/.exec(readFileSync(join(buildFolder, path, 'index.html'), 'utf8'))!
    return readFileSync(join(buildFolder, url.replace(PUBLIC_URL, '')), 'base64')
  })
  expect(new Set(images).size).toBe(images.length)
})

it('shows no replay link on screen', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}${simulationSlides[0].no}`)
  await waitForSlide(page, simulationSlides[0].no, 0)
  expect(await page.locator('.run-address').count()).toBe(0)
  await context.close()
})

it('gives the handout the code of the site, and each of its runs the code of its slide', async () => {
  const { context, browserErrors } = await deck.open({ viewport: { width: 1000, height: 1400 } })
  const page = await context.newPage()
  await page.emulateMedia({ media: 'print' })
  await page.goto(`${deck.url}handout?print`)
  const codes = page.locator('a:has(> .qr):not(.still *)')
  const urls = [PUBLIC_URL, ...simulationSlides.map(({ address }) => `${PUBLIC_URL}/${address}`)]
  await expect.poll(() => codes.count()).toBe(urls.length)
  for (const [i, url] of urls.entries()) expect(await codes.nth(i).getAttribute('href')).toBe(url)
  expect(await page.locator('.lire > header').textContent()).toContain(PUBLIC_URL)
  await context.close()
  expect(browserErrors).toEqual([])
})

/** The URLs of a PDF's QR codes, in order. Asserts that each code encodes the URL of its clickable link. */
async function codesOf(path: string, otherUrls: string[] = []): Promise<string[]> {
  const reader = await openEntry(deck.browser, QR_READER)
  const pages = await reader.page.evaluate(bytes => page.open(bytes), readFileSync(join(buildFolder, path), 'base64'))
  const codes = []
  for (let no = 1; no <= pages; no++) {
    const found = await reader.page.evaluate(([each, url]) => page.codesOf(each, url), [no, PUBLIC_URL] as const)
    const replayCodes = found.filter(({ href }) => href.startsWith(LAB_URL) || otherUrls.includes(href))
    codes.push(...replayCodes.map(code => ({ ...code, no })))
  }
  expect(
    codes.filter(({ text, href }) => text !== href),
    path,
  ).toEqual([])
  expect(reader.browserErrors).toEqual([])
  await reader.close()
  return codes.map(({ href }) => href)
}

it('every QR code can be scanned and opens its run at its cue', async () => {
  // The export reads the slides from the folder that it writes to.
  cpSync(FIXTURE_DECK, buildFolder, { recursive: true })
  for (const format of ['pdf', 'pdf-per-slide', 'handout', 'summary'] as const)
    await exportDocument(buildFolder, format, buildFolder)
  const challengesUrl = `${LAB_URL}defis`
  // The speakers project their backup, so it has only the codes that the slides show on stage.
  expect(await codesOf(exportPath('pdf'))).toEqual([challengesUrl])
  const codes = (await codesOf(exportPath('pdf-per-slide'))).filter(code => code !== challengesUrl)
  expect(codes).toHaveLength(simulationSlides.length)
  const sheetUrl = `${PUBLIC_URL}/fiche`
  expect(await codesOf(exportPath('summary'), [sheetUrl])).toEqual([sheetUrl])
  // The handout has one code per run. It draws only the scene, without the invitation around the last one.
  const slideUrls = simulationSlides.map(({ address }) => `${PUBLIC_URL}/${address}`)
  expect(await codesOf(exportPath('handout'), slideUrls)).toEqual(slideUrls)
  const { context, browserErrors } = await deck.open()
  const lab = await context.newPage()
  for (const [i, { no, scenario }] of simulationSlides.entries()) {
    // Only the fragment changes, so the lab opens the link without a reload.
    await lab.goto(codes[i].replace(`${PUBLIC_URL}/`, deck.url))
    const digest = await expectedDigest(scenario!, 0)
    await expect
      .poll(() => lab.locator('main.run').getAttribute('data-digest'), { message: `slide ${no}` })
      .toBe(digest)
  }
  await context.close()
  expect(browserErrors).toEqual([])
})
