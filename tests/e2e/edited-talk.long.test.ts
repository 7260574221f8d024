/**
 * What CI makes of a talk that its speakers have edited: the released one, with a long value in every field
 * of `themeConfig`, bullet notes, ordinary edits that must pass and broken slides that must be named.
 */
import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BrowserContextOptions, Page } from 'playwright-chromium'
import { getDocumentProxy } from 'unpdf'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { parseDocument } from 'yaml'
import { renderDocument } from '../../scripts/build/export/documents.ts'
import { buildProject, copyProject, releasedTalk } from '../support/project.ts'
import { findOverflows, startDeck, waitForSlide, type Deck } from './support.ts'
import { walkSlides } from './walk.ts'

const NAMES = {
  speakers: 'Marie-Charlotte de La Fontaine et Jean-Baptiste Delacroix-Montgolfier',
  company: 'Compagnie générale des exemples et des hébergements réunis',
  contact: 'marie-charlotte.de-la-fontaine@compagnie-generale.example',
}

const THEME = {
  ...NAMES,
  event: 'Rencontres francophones de l’exploitation des systèmes répartis, 18 mars 2027',
  publicUrl: 'https://conferences.compagnie-generale.example/devfest-2027/deux-sites-trois-voix/',
  feedbackUrl: 'https://avis.example/devfest-2027/2027-03-18/deux-sites-trois-voix',
  sites: { A: 'Saint-Quentin-en-Yvelines', B: 'Villeneuve-d’Ascq Haute Borne', C: 'Clermont-Ferrand La Pardieu' },
  colors: { A: '#00796b', B: '#ff8c00', C: '#6a1b9a', accent: '#ad1457' },
  application: 'le portail des sinistres',
  facts: 'Faits vérifiés en septembre 2027 ; relevés sur etcd 3.7.',
  font: '/police.woff2',
  logos: ['/large.svg', '/carre.svg'],
}
const LOGO_WIDTHS = { 'large.svg': 600, 'carre.svg': 100 }
/** A monospaced font is much wider than the default one. */
const WIDE_FONT =
  '@fontsource-variable/atkinson-hyperlegible-mono/files/atkinson-hyperlegible-mono-latin-wght-normal.woff2'

const LAST_SLIDE = `# Deux sites ? Cherchez la troisième voix

<Invitation>

1. Sur deux sites, il y en a un qu’on n’a **pas le droit de perdre**.
2. Étirez si une **troisième voix**, ailleurs, peut départager.
3. Sinon, **un cluster par site**, et une bascule déjà répétée.

</Invitation>

<Speakers />`

const BULLET_NOTES = '<!--\n- un\n- [click] deux\n- [privé] chut [/privé]\n- trois\n- [click] quatre\n-->'

/** Frontmatter and content, by alias. */
const WORKING_SLIDES = {
  'clics': ['', '# Ajoutée\n\n<p v-click>Un clic non déclaré</p>'],
  'trop-long': ['', `# Déborde\n\n${'- ligne\n'.repeat(40)}`],
  'fin': ['', LAST_SLIDE],
  'liste': ['clicks: 2', `# Liste\n\n[présente](#fin) [masquée](/leader-perdu)\n\n${BULLET_NOTES}`],
  'sans-cadre': ['layout: none', 'Du texte'],
  'cote-a-cote': [
    'layout: scene\nscenario: ./scenarios/exemple.yaml\nbeside: kafka-mirror',
    '# Deux mondes\n\n<Run />',
  ],
}
const BROKEN_SLIDES = {
  'exception': ['', '# Exception\n\n{{ nothing.here }}'],
  'au-clic': ['clicks: 1', '# Au clic\n\n{{ $clicks > 0 && nothing.here }}'],
  'script': ['', '# Script\n\n<script setup>\nconsole.error("oops")\n</script>'],
  'dehors': ['', '# Dehors\n\n<iframe src="https://talk.example/" />'],
  'scene-vide': ['layout: scene\nscenario: election', '# Sans Run'],
  'figure': ['', '# Figure\n\n<Picture name="inconnue" />'],
}

const root = mkdtempSync(join(tmpdir(), 'deck-edited-talk-'))
let deck: Deck

function edit(file: string, search: string, replacement: string): void {
  const text = readFileSync(join(root, file), 'utf8')
  expect(text).toContain(search)
  writeFileSync(join(root, file), text.replace(search, replacement))
}

function fillTheme(): void {
  const [, yaml] = readFileSync(join(root, 'slides.md'), 'utf8').split(/^---\r?\n/m)
  const headmatter = parseDocument(yaml)
  for (const [key, value] of Object.entries(THEME)) headmatter.setIn(['themeConfig', key], value)
  edit('slides.md', yaml, String(headmatter))
  copyFileSync(fileURLToPath(import.meta.resolve(WIDE_FONT)), join(root, 'public', THEME.font))
  for (const [name, width] of Object.entries(LOGO_WIDTHS))
    writeFileSync(
      join(root, 'public', name),
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="100"><rect width="100%" height="100%"/></svg>`,
    )
}

async function openPage(options?: BrowserContextOptions): Promise<Page> {
  const { context } = await deck.open(options)
  onTestFinished(() => context.close())
  return context.newPage()
}

const slideAt = (alias: string) => deck.slides.find(({ address }) => address === alias)!

beforeAll(async () => {
  copyProject(root, releasedTalk())
  fillTheme()
  edit('slides.md', 'n’est pas si simple\n', 'demande une troisième voix\n')
  edit('pages/06-pannes.md', 'routeAlias: leader-perdu', 'routeAlias: leader-perdu\nhide: true')
  for (const [alias, [frontmatter, content]] of Object.entries({ ...BROKEN_SLIDES, ...WORKING_SLIDES })) {
    // A broken slide would stop the export of the handout, so it has no section there.
    const written = alias in BROKEN_SLIDES ? '\n::texte::\n' : ''
    appendFileSync(
      join(root, 'slides.md'),
      `\n---\nrouteAlias: ${alias}\n${frontmatter}\n---\n\n${content}\n${written}`,
    )
  }
  await buildProject(root)
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

it('names each broken slide by its alias, and no other', async () => {
  const { context, browserErrors } = await deck.open()
  onTestFinished(() => context.close())
  const visited: string[] = []
  const faults = await walkSlides(deck, await context.newPage(), browserErrors, async ({ address }, click) => {
    visited.push(`${address} ${click}`)
  })
  expect([...new Set(faults.map(fault => fault.slice(1).split(' ')[0]))], faults.join('\n')).toEqual(
    Object.keys(BROKEN_SLIDES),
  )
  expect(visited).toEqual(expect.arrayContaining(['clics 1', 'sans-cadre 0', 'cote-a-cote 2']))
})

it.each([
  ['a projector', '?', { width: 1024, height: 768 }],
  ['a visitor’s laptop', '?replay=0', { width: 1366, height: 768 }],
  ['the replay player', '?replay', { width: 1366, height: 768 }],
  ['a page that embeds it', '?embedded', { width: 1280, height: 720 }],
  ['a printed page', '?print=clicks', { width: 980, height: 552 }],
  ['an upright phone', '?replay', { width: 390, height: 844 }],
])('keeps long values clear of everything else on the cover and the last slides, on %s', async (_, query, viewport) => {
  const page = await openPage({ viewport })
  for (const { no, clicks } of ['accueil', 'merci', 'fin'].map(slideAt)) {
    await page.goto(`${deck.url}${no}${query}&clicks=${clicks}`)
    await waitForSlide(page, no, clicks)
    const slide = page.locator(`#slideshow .slidev-page-${no}`)
    for (const value of Object.values(NAMES)) expect(await slide.locator('.speakers').innerText()).toContain(value)
    const parts = slide.locator('.speakers, .codes, .logos')
    await expect.poll(() => parts.evaluateAll(findCovered), { message: `slide ${no}` }).toEqual([])
    expect(await findOverflows(page, no)).toEqual([])
  }
})

it('shows the speakers large on their own machine, and the site’s choices once published', async () => {
  const page = await openPage()
  const buttons = page.getByRole('navigation', { name: 'Par où commencer' })
  await page.goto(`${deck.url}1`)
  await page.locator('.live-cluster').waitFor()
  expect(await buttons.count()).toBe(0)
  const [namesPx, companyPx] = await Promise.all(
    [NAMES.speakers, NAMES.company].map(text =>
      page
        .locator('.cover')
        .getByText(text)
        .evaluate(part => parseFloat(getComputedStyle(part).fontSize)),
    ),
  )
  expect(namesPx).toBeGreaterThanOrEqual(24)
  expect(companyPx).toBeGreaterThanOrEqual(16)
  const bottomMargin = await page.locator('.cover').evaluate(cover => {
    const { bottom, height } = cover.getBoundingClientRect()
    return (bottom - cover.querySelector('.speakers')!.getBoundingClientRect().bottom) / height
  })
  expect(bottomMargin).toBeGreaterThan(0.04)

  const site = 'https://talk.test/'
  await page.route(`${site}**`, async route => {
    await route.fulfill({ response: await route.fetch({ url: route.request().url().replace(site, deck.url) }) })
  })
  await page.goto(site, { waitUntil: 'commit' })
  await page.locator('.lire.interactive').waitFor()
  await buttons.waitFor()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

it.each(['lire', 'fiche'])('fits /%s in the width of a phone', async path => {
  const page = await openPage({ viewport: { width: 320, height: 640 } })
  await page.goto(`${deck.url}${path}`)
  await page.locator('.site-page.interactive').waitFor()
  await page.locator('.speakers').getByText(NAMES.speakers).waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320)
})

it('prints the names on each page of the summary and the guide, and their logos, with nothing overlapping', async () => {
  const page = await openPage()
  await page.emulateMedia({ media: 'print' })
  await page.goto(`${deck.url}fiche`)
  await page.locator('.summary-sheet .measured').first().waitFor()
  expect(await page.locator('.summary-sheet .logos img').count()).toBe(2 * THEME.logos.length)
  const parts = page.locator('.summary-sheet > :is(footer, .logos, .sites, .continued, .sheet-code)')
  expect(await parts.evaluateAll(findCovered)).toEqual([])
  // The export fails if a page overflows.
  const credits = [NAMES.speakers, new URL(THEME.publicUrl).host, THEME.facts.split(';')[0]]
  for (const text of [...(await printedPages('summary')), ...(await printedPages('recovery'))])
    for (const credit of credits) expect(text).toContain(withoutSpaces(credit))
})

it('prints every value on the first page of the handout', async () => {
  const [titlePage] = await printedPages('handout')
  for (const value of [
    ...Object.values(NAMES),
    ...Object.values(THEME.sites),
    THEME.event,
    THEME.publicUrl.slice(0, -1),
  ])
    expect(titlePage).toContain(withoutSpaces(value))
})

it('marks only the current click’s items of bullet notes', async () => {
  const page = await openPage()
  const { no } = slideAt('liste')
  const markedTexts = () =>
    page
      .locator('.slidev-presenter .slidev-note :is(ul, li)')
      .evaluateAll(elements =>
        elements
          .filter(
            each => getComputedStyle(each).boxShadow !== 'none' || getComputedStyle(each, '::after').content !== 'none',
          )
          .map(each => each.textContent.trim()),
      )
  await page.goto(`${deck.url}presenter/${no}`)
  for (const expected of [['un'], ['deux', '[privé] chut [/privé]', 'trois']]) {
    await expect.poll(markedTexts).toEqual(expected)
    await page.keyboard.press('PageDown')
  }
  await expect.poll(markedTexts).toEqual(['quatre'])
  expect(await page.locator('.private-cue').allInnerTexts()).toEqual([expect.stringMatching(/^\S+ chut \S+$/)])
})

it('follows a slide’s link to another, and shows one to a missing slide as text', async () => {
  const page = await openPage()
  await page.goto(`${deck.url}liste`)
  const slide = page.locator(`#slideshow .slidev-page-${slideAt('liste').no}`)
  await slide.getByText('masquée').waitFor()
  expect(await slide.getByRole('link').allInnerTexts()).toEqual(['présente'])
  await slide.getByRole('link').click()
  await waitForSlide(page, slideAt('fin').no, 0)
})

/** A line of a PDF may end anywhere. */
const withoutSpaces = (text: string) => text.replaceAll(/[\s\u2060]/g, '')

/** The text of each page, without what a printer would lose within 4 mm of an edge. */
async function printedPages(format: 'summary' | 'recovery' | 'handout'): Promise<string[]> {
  const marginPt = (4 * 72) / 25.4
  const pdf = await getDocumentProxy(new Uint8Array(await renderDocument(join(root, 'dist'), root, format)))
  const texts: string[] = []
  for (let no = 1; no <= pdf.numPages; no++) {
    const page = await pdf.getPage(no)
    const { items } = await page.getTextContent()
    const printable = items.flatMap(item => {
      if (!('str' in item)) return []
      const [x, y] = item.transform.slice(4) as number[]
      return Math.min(x, y, page.view[2] - x - item.width) >= marginPt ? item.str : []
    })
    texts.push(withoutSpaces(printable.join('')))
  }
  return texts
}

/** The shapes and texts of the slide or sheet that lie under the content of these elements. Runs in the browser. */
function findCovered(elements: Element[]): string[] {
  const boxesOf = (each: Element): DOMRect[] => {
    if (!each.matches('h1, h2, p, li, footer, .codes, .logos')) return [each.getBoundingClientRect()]
    const range = document.createRange()
    range.selectNodeContents(each)
    return [...range.getClientRects()]
  }
  const overlap = (a: DOMRect, b: DOMRect) =>
    a.left < b.right - 1 && a.right > b.left + 1 && a.top < b.bottom - 1 && a.bottom > b.top + 1
  const candidates = 'svg :is(rect, circle, text), h1, h2, p, li, img, button, a, .slide-number'
  return elements.flatMap(element =>
    [...element.closest('.slidev-page, .sheet')!.querySelectorAll(candidates)]
      .filter(other => !element.contains(other) && other.checkVisibility() && !other.closest('.scene-description'))
      // A simulation's controls replace the slide's header while the pointer moves.
      .filter(other => !(element.matches('.frame-logos') && other.closest('.run-controls')))
      .filter(other => boxesOf(other).some(box => boxesOf(element).some(own => overlap(own, box))))
      .map(other => `.${element.className} covers ${other.outerHTML.slice(0, 80)}`),
  )
}
