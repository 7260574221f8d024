/**
 * Edits a copy of the deck as the guides of docs/orateurs describe, builds and exports it, and checks every output.
 *
 * The edited slides are in `edited-deck/`. They have images, a hidden slide (« Masquée »), a slide that the 30-minute
 * version leaves out (« Coupée », `--cut 30`), text revealed by a click (« Révélation »), a Mermaid diagram (« Lyon »),
 * a private note (« Confidence »), and a simulation at `/mon-cas` whose first caption the frontmatter replaces. Some
 * slides lack their planned duration (`minutes:`).
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import JSZip from 'jszip'
import { PDFDocument, PDFName, PDFRawStream } from 'pdf-lib'
import type { Locator } from 'playwright-chromium'
import { getDocumentProxy } from 'unpdf'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { TIMEOUT_MS } from '../support/deadline.ts'
import { SLIDE_CONTENT_SELECTOR } from '../../core/paper/slide-content.ts'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { parseFormats } from '../../scripts/build/export.ts'
import { textsOf } from '../../scripts/build/export/print.ts'
import { runScript } from '../support/project.ts'
import { createEditedProject, IMAGES, VIDEO_WIDTH } from './edited-deck/project.ts'
import { linkedPagesOf } from './pdf.ts'
import { findOverflows, openFile, startDeck, type Deck } from './support.ts'

const TITLES = [
  'Couverture',
  'Images',
  'Grande photo',
  'Hauteur fixe',
  'À droite',
  'Fond',
  'Code',
  'Scénario',
  'Divers',
  'Diapositive 10',
  'Question',
]
/** The PDF and the PPTX have one page per Slidev click. This is the index of each slide's first page. */
const FIRST_PAGES = [0, 1, 2, 3, 4, 5, 6, 9, 12, 14, 15]
const PAGE_COUNT = 16
/** The presenter's timer starts at the sum of the remaining slides' `minutes:`. */
const TALK_LENGTH = /^\s*6:00\s*$/
const CHAPTERS = ['1 · Images', '2 · Textes', 'Annexes']
/** Pairs of a slide's number and its image. */
const SLIDE_IMAGES = [
  [3, IMAGES.photo],
  [4, IMAGES.rack],
  [5, IMAGES.plan],
  [6, IMAGES.backdrop],
] as const

const root = mkdtempSync(join(tmpdir(), 'deck-edited-'))
const exportedFile = (suffix: string) =>
  join(root, ['.html', '-script.pdf'].includes(suffix) ? 'private' : 'exports', `deux-sites-trois-voix-30min${suffix}`)

beforeAll(async () => {
  const browser = await launchBrowser()
  await createEditedProject(root, browser).finally(() => browser.close())
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

it('fails “npm run outline” on a link to a deleted slide, and only advises a missing duration', async () => {
  const guideFile = join(root, 'docs/reprise.md')
  const guide = readFileSync(guideFile)
  onTestFinished(() => writeFileSync(guideFile, guide))
  appendFileSync(guideFile, '\n[Le taint](#trois-classes)\n')
  expect(await runScript(root, ['outline'])).toEqual({
    ok: false,
    output: expect.stringMatching(/^docs.reprise.md.*lien[^]*^attention\s: pages.second.md:1: .*minutes/m),
  })
})

it('builds a site under a base path, with warnings', async () => {
  const { ok, output } = await runScript(root, ['build', '--cut', '30', '--base', '/talk/'])
  expect(ok, output).toBe(true)
  expect(output).toContain('attention : pages/second.md:1: il manque « minutes »')
  await checkInBrowser(await startDeck(join(root, 'dist'), '/talk/'))
})

it('does not take a slide that only shows its logo for a loaded one', async () => {
  const deck = await startDeck(join(root, 'dist'), '/talk/')
  onTestFinished(deck.close)
  const page = await deck.browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MS)
  await page.route('**/md-*.js', () => {})
  await page.goto(`${deck.url}print?print=true`, { waitUntil: 'commit' })
  await page.locator('.print-slide-container .frame-logos').first().waitFor()
  expect(await page.locator(SLIDE_CONTENT_SELECTOR).count()).toBe(0)
})

/** Runs `npm start` until it serves the deck, and returns what it printed. */
async function start(): Promise<string> {
  const child = spawn(process.execPath, ['scripts/build/serve.ts', '--cut', '30', '--port', '0'], { cwd: root })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text
      if (output.includes('presenter/1')) child.kill()
    })
  await once(child, 'close')
  return output
}

it('starts with a build, then without, and warns both times', async () => {
  const builtAt = () => statSync(join(root, 'private/site/index.html')).mtimeMs
  const first = await start()
  expect(first).toMatch(/localhost:\d+\/presenter/)
  const firstBuiltAt = builtAt()
  const second = await start()
  expect(builtAt()).toBe(firstBuiltAt)
  const warningsOf = (output: string) => output.split('\n').filter(line => line.startsWith('attention'))
  expect(warningsOf(second).join()).toContain('minutes')
  expect(warningsOf(second)).toEqual(warningsOf(first))
})

describe('the export', () => {
  beforeAll(async () => {
    const { ok, output } = await runScript(root, ['export', '--cut', '30', '--format', 'all'])
    expect(ok, output).toBe(true)
    expect(output).toMatch(/warning: \S+:\d+: page 16 \(slide 11.* video/)
  })

  it('writes a single file that needs no other', async () => {
    await checkInBrowser(await openFile(exportedFile('.html')))
  })

  it.each(['.pdf', '-diapositives.pdf', '-livret.pdf'])(
    'puts the images and the visible slides in %s',
    async suffix => {
      const bytes = readFileSync(exportedFile(suffix))
      const text = (await textsOf(bytes)).join(' ')
      for (const expectedText of [...CHAPTERS, 'Révélation', 'Lyon']) expect(text).toContain(expectedText)
      expect(text).not.toMatch(/\*\*|Masquée|Coupée|Confidence/)
      const widths = (await PDFDocument.load(bytes)).context
        .enumerateIndirectObjects()
        .flatMap(([, object]) => (object instanceof PDFRawStream ? Number(object.dict.get(PDFName.of('Width'))) : []))
      expect(widths).toEqual(
        expect.arrayContaining([IMAGES.logo.width, VIDEO_WIDTH, ...SLIDE_IMAGES.map(([, { width }]) => width)]),
      )
    },
  )

  it.each([
    ['.pdf', FIRST_PAGES],
    // Only the scenario has several pages. The contents follow the cover, and a divider precedes the appendix.
    ['-diapositives.pdf', [0, 2, 3, 4, 5, 6, 7, 8, 11, 12, 14]],
  ])('bookmarks the first page of each slide in %s', async (suffix, pages) => {
    const pdf = await getDocumentProxy(new Uint8Array(readFileSync(exportedFile(suffix))))
    const bookmarks = await pdf.getOutline()
    expect(bookmarks.map(({ title }) => title)).toEqual(TITLES)
    const targets = bookmarks.map(({ dest }) => (dest as Parameters<typeof pdf.getPageIndex>)[0])
    expect(await Promise.all(targets.map(target => pdf.getPageIndex(target)))).toEqual(pages)
    expect(pdf.numPages).toBe(pages.at(-1)! + 1)
  })

  it('links the contents to each chapter and to the divider, and the divider to the appendix', async () => {
    const pdf = readFileSync(exportedFile('-diapositives.pdf'))
    expect(await linkedPagesOf(pdf, 1)).toEqual([2, 7, 13])
    expect(await linkedPagesOf(pdf, 13)).toEqual([14])
  })

  it.each(['.pdf', '-diapositives.pdf', '-livret.pdf'])('prints the key frame’s own caption in %s', async suffix => {
    expect((await textsOf(readFileSync(exportedFile(suffix)))).join(' ')).toContain('Légende remplacée.')
  })

  it('gives each click of the PPTX its picture and its notes, without private notes', async () => {
    const zip = await JSZip.loadAsync(readFileSync(exportedFile('.pptx')))
    const pictures = await Promise.all(zip.file(/media\/.*png$/).map(file => file.async('base64')))
    expect(new Set(pictures).size).toBe(PAGE_COUNT)
    const notes = await Promise.all(zip.file(/notesSlide\d+\.xml$/).map(file => file.async('string')))
    const pagesWith = (text: string) => notes.flatMap((note, index) => (note.includes(text) ? index + 1 : []))
    expect(['Avant le clic', 'Après le clic', 'Confidence', '[click]'].map(pagesWith)).toEqual([[7], [8], [], []])
  })

  it('prints the script of the cut, with its pictures, times and private cues', async () => {
    const text = (await textsOf(readFileSync(exportedFile('-script.pdf')))).join(' ')
    expect(text).toMatch(/30\smin.*6:00.*Avant le clic.*clic\s1.*Après le clic.*Confidence/)
    for (const expectedText of [...CHAPTERS, ...TITLES, 'Légende remplacée.']) expect(text).toContain(expectedText)
    expect(text).not.toMatch(/\*\*|Masquée|Coupée|\[click\]/)
  })

  it('never writes the script with DECK_PUBLIC', async () => {
    const previous = readFileSync(exportedFile('-script.pdf'))
    const result = await runScript(root, ['export', '--cut', '30', '--format', 'script'], { DECK_PUBLIC: '1' })
    expect(result).toEqual({ ok: false, output: expect.stringContaining('DECK_PUBLIC') })
    expect(readFileSync(exportedFile('-script.pdf')).equals(previous)).toBe(true)
    vi.stubEnv('DECK_PUBLIC', '1')
    onTestFinished(() => void vi.unstubAllEnvs())
    for (const options of [undefined, ['all']]) {
      expect(parseFormats(options)).toContain('pdf')
      expect(parseFormats(options)).not.toContain('script')
    }
  })

  it('writes the other formats when one cannot be written', async () => {
    for (const suffix of ['.pdf', '-livret.pdf']) rmSync(exportedFile(suffix))
    mkdirSync(exportedFile('.pdf'))
    const { ok, output } = await runScript(root, ['export', '--cut', '30', '--format', 'pdf,handout'])
    expect(ok).toBe(false)
    expect(output).toContain('30min.pdf was not written')
    expect(await textsOf(readFileSync(exportedFile('-livret.pdf')))).not.toEqual([])
  })

  it('fails on a corrupt image and keeps the previous file', async () => {
    const previous = readFileSync(exportedFile('.html'))
    writeFileSync(join(root, IMAGES.plan.path), 'not an image')
    const result = await runScript(root, ['export', '--cut', '30', '--format', 'html'])
    expect(result).toEqual({ ok: false, output: expect.stringMatching(/slide 5.* has an image that is missing/) })
    expect(readFileSync(exportedFile('.html')).equals(previous)).toBe(true)
  })

  it('names the line of a missing image', async () => {
    appendFileSync(join(root, 'slides.md'), '\n![](/absente.png)\n')
    const result = await runScript(root, ['export'])
    expect(result).toEqual({ ok: false, output: expect.stringMatching(/erreur.: slides\.md:\d+: .*absente\.png/) })
  })
})

/** Checks the slides, the presenter's timer and the reading page on a phone. */
async function checkInBrowser(deck: Deck): Promise<void> {
  onTestFinished(deck.close)
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  for (const [no, { width }] of SLIDE_IMAGES) {
    await page.goto(`${deck.url}${no}`)
    const slide = page.locator(`#slideshow .slidev-page-${no}`)
    await expect.poll(() => imageWidths(slide)).toEqual(expect.arrayContaining([width, IMAGES.logo.width]))
    const overflow = await slide.locator('.slidev-layout').evaluate(box => box.scrollHeight - box.clientHeight)
    expect(overflow).toBe(0)
    if (width !== IMAGES.rack.width) continue
    const box = (await slide.getByAltText('Une baie').boundingBox())!
    expect(box.width / box.height).toBeCloseTo(IMAGES.rack.width / IMAGES.rack.height)
  }
  expect(await imageWidths(page.locator('#slide-content'))).toContain(IMAGES.badge.width)

  await page.goto(`${deck.url}presenter/${TITLES.length}`)
  await page.locator('.slidev-note').getByText('remove <ID>').waitFor()
  const video = page.locator(`#slideshow .slidev-page-${TITLES.length} video`).first()
  await expect.poll(() => video.evaluate(each => (each as HTMLVideoElement).videoWidth)).toBe(VIDEO_WIDTH)
  expect(await findOverflows(page, TITLES.length)).toEqual([])

  await page.goto(`${deck.url}mon-cas`)
  await page.getByText('Légende remplacée.').first().waitFor()
  await page.goto(`${deck.url}presenter/1`)
  await page.getByText(TALK_LENGTH).first().waitFor()

  await page.setViewportSize({ width: 390, height: 760 })
  await page.goto(`${deck.url}lire`)
  await page.locator('.interactive').waitFor()
  await expect.poll(() => page.locator('h2[id^="chapitre"]').allInnerTexts()).toEqual(CHAPTERS)
  expect(await page.locator('.lire-slide').evaluateAll(all => all.map(each => each.ariaLabel))).toEqual(TITLES)
  for (const [no, { width }] of SLIDE_IMAGES) {
    const article = page.locator('.lire-slide').nth(no - 1)
    await article.locator('.still').scrollIntoViewIfNeeded()
    await expect.poll(() => imageWidths(article)).toContain(width)
  }
  expect(browserErrors).toEqual([])
}

/** Natural widths of the images and CSS backgrounds inside an element. Rejects if one does not load. */
function imageWidths(container: Locator): Promise<number[]> {
  return container.locator('*').evaluateAll(elements => {
    const urls = elements.flatMap(element =>
      element instanceof HTMLImageElement
        ? element.src
        : (/url\("(.*?)"\)/.exec(getComputedStyle(element).backgroundImage)?.[1] ?? []),
    )
    return Promise.all(
      urls.map(async src => {
        const image = Object.assign(new Image(), { src })
        await image.decode()
        return image.naturalWidth
      }),
    )
  })
}
