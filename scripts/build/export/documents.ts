/** The documents that a browser renders from a built deck. */
import { pathToFileURL } from 'node:url'
import { PDFDocument } from 'pdf-lib'
import type { Page } from 'playwright-chromium'
import { assignChapters } from '../../../core/chapters.ts'
import { SLIDE_CONTENT_SELECTOR } from '../../../core/paper/slide-content.ts'
import { exportedClicksOf, isExported } from '../../deck/export-key.ts'
import { PUBLISHED_PDFS } from '../../../core/site-pages.ts'
import { siteUrl } from '../../deck/address.ts'
import { launchBrowser } from '../../deck/browser.ts'
import { selectedCut } from '../../deck/cut.ts'
import { readDeck, type SourceDeck } from '../../deck/deck.ts'
import { downloadFiles, isSettingsFile, recoveryFiles, SHIPPED_SETTINGS } from '../downloads.ts'
import { hasFlag } from '../../deck/options.ts'
import { plainTitle } from '../../deck/plain-text.ts'
import { hasGuide } from '../recovery-guide.ts'
import { serveDist } from '../server.ts'
import { readingOf } from '../reading/plugin.ts'
import { attachFiles, readAttachments, type Attachments } from './attachments.ts'
import { printBooklet } from './booklet.ts'
import { setBookmarks } from './bookmarks.ts'
import { nameAttachments, redirectArticleLinks } from './paper-links.ts'
import { renderPptx } from './pptx.ts'
import { printSheets, type PrintedSheets } from './print.ts'
import { scriptOf } from './script/content.ts'
import { renderScript } from './script/render.ts'
import { withSheets, type SheetSource } from './sheets.ts'

export type DocumentFormat = 'pdf' | 'pdf-per-slide' | 'handout' | 'summary' | 'recovery' | 'timing' | 'script' | 'pptx'

/** What the documents of one built deck share, so that it is rendered once. */
export interface RenderCache {
  /** The slides, printed with one page per click, if the script and the backup have the same pages. */
  clicks?: PrintedSheets
  /** The recovery guide's PDF, which the sheet and the booklet carry. */
  guide?: Uint8Array
}

export const SLIDE_SHEETS = {
  sheetSelector: '.print-slide-container',
  readySelector: SLIDE_CONTENT_SELECTOR,
  // Slidev also breaks the page after the last slide.
  style: '.print-slide-container:last-child { break-after: auto }',
}

/** `/fiche` has the sheets of two documents. */
const sheetsOf = (format: 'summary' | 'recovery'): SheetSource => ({
  url: 'fiche?print',
  sheetSelector: `.sheet[data-format='${format}']`,
  readySelector: '.measured',
  media: 'print',
  style: `.sheet:not([data-format='${format}']) { display: none }`,
})

/** They leave out what a slide's `export` key excludes. */
const FILTERED_FORMATS: DocumentFormat[] = ['pdf', 'pdf-per-slide', 'handout', 'pptx']

const GUIDE_PDF = PUBLISHED_PDFS.find(({ format }) => format === 'recovery')!.file

const SOURCES: Record<DocumentFormat, SheetSource> = {
  'pdf': { ...SLIDE_SHEETS, url: 'print?print=clicks' },
  'pdf-per-slide': { ...SLIDE_SHEETS, url: 'print?print=cases' },
  'script': { ...SLIDE_SHEETS, url: 'print?print=clicks&every-slide' },
  'pptx': { ...SLIDE_SHEETS, url: 'print?print=clicks' },
  'handout': {
    url: 'handout?print',
    sheetSelector: '.interactive .chapter:not(.screen-only) .lire-slide, .sheet',
    readySelector: '.passage, .measured',
    media: 'print',
    isFlowed: true,
  },
  'summary': sheetsOf('summary'),
  'recovery': sheetsOf('recovery'),
  'timing': { url: 'minutage?print', sheetSelector: '.sheet', readySelector: 'h1' },
}

/**
 * Renders one document in its own browser, so that a crash affects no other.
 *
 * @param folder a built deck
 * @param root the folder of its `slides.md`
 * @throws Error when there is no browser or a page is incomplete
 */
export async function renderDocument(
  folder: string,
  root: string,
  format: DocumentFormat,
  cache: RenderCache = {},
): Promise<Uint8Array> {
  if (format === 'recovery' && cache.guide) return cache.guide
  const deck = await readDeck(root)
  if (FILTERED_FORMATS.includes(format) && !deck.slides.some(({ frontmatter }) => isExported(frontmatter)))
    throw new Error('Aucune diapositive à exporter : en tête de slides.md, « export: false » vaut pour toutes.')
  const attachments = await attachmentsOf(folder, root, format, cache)
  await using cleanup = new AsyncDisposableStack()
  const server = await serveDist(folder, { port: 0 })
  cleanup.defer(server.close)
  const source = {
    ...SOURCES[format],
    url: server.url + SOURCES[format].url + (hasFlag('without-appendix') ? rangeOfTalk(deck) : ''),
    slides: deck.slides,
    site: { local: server.url, published: siteUrl(deck.headmatter) },
  }
  await using browser = await launchBrowser()
  if (format === 'pptx') return await renderPptx(browser, source, deck)
  if (format === 'pdf-per-slide') return await withBookmarks(await printSheets(browser, source, { tagged: true }), deck)
  if (format === 'pdf' || format === 'script') {
    const clicks = cache.clicks ?? (await printSheets(browser, source, { tagged: true }))
    if (deck.slides.every(({ frontmatter }) => exportedClicksOf(frontmatter) === null)) cache.clicks = clicks
    if (format === 'pdf') return await withBookmarks(clicks, deck)
    return await renderScript(browser, scriptOf(deck, clicks.sheets, selectedCut()), clicks.pdf)
  }
  const prepare = async (page: Page) => {
    await page.evaluate(nameAttachments, { names: Object.keys(attachments), guideName: GUIDE_PDF })
    await page.evaluate(redirectArticleLinks)
  }
  const { pdf } = await (format === 'handout'
    ? printSheets(browser, { ...source, prepare }, { tagged: true }, printBooklet)
    : printSheets(browser, { ...source, prepare }, { outline: true, tagged: true }))
  const document = await PDFDocument.load(pdf, { updateMetadata: false })
  // The guide is printed from the sheet's page, whose title it would otherwise take.
  if (format === 'recovery') document.setTitle(`${String(deck.headmatter.title)} · Guide de reprise`)
  await attachFiles(document, attachments)
  return await document.save()
}

/** The parameter with which Slidev prints only the slides before the appendix. */
function rangeOfTalk({ slides }: SourceDeck): string {
  return `&range=1-${assignChapters(slides).filter(({ appendix }) => !appendix).length}`
}

/** The speakers' build also has a setting that only a private cue names. */
async function offeredFiles(folder: string, root: string): Promise<string[]> {
  const isShipped = (file: string) => !isSettingsFile(file) || SHIPPED_SETTINGS.includes(file)
  const files = downloadFiles(folder)
  const text = files.every(isShipped) ? '' : JSON.stringify(await readingOf(root))
  return files.filter(file => isShipped(file) || [file, encodeURI(file)].some(name => text.includes(name)))
}

async function attachmentsOf(
  folder: string,
  root: string,
  format: DocumentFormat,
  cache: RenderCache,
): Promise<Attachments> {
  if (format === 'recovery') return readAttachments(folder, recoveryFiles(folder))
  if (format !== 'summary' && format !== 'handout') return {}
  const files = readAttachments(folder, await offeredFiles(folder, root))
  if (!hasGuide()) return files
  cache.guide ??= await renderDocument(folder, root, 'recovery')
  return { [GUIDE_PDF]: cache.guide, ...files }
}

/**
 * Opens every slide of the single-file deck, to catch corrupt images and paths computed at run time.
 * Without a browser it only warns, because producing that file needs none.
 */
export async function verifySingleFile(file: string): Promise<void> {
  await using browser = await launchBrowser().catch(() => undefined)
  if (!browser) return console.warn('warning: no browser was found, so the HTML file has not been opened to check it.')
  const url = `${pathToFileURL(file).href}?print=true&every-slide#/print`
  const { slides } = await readDeck()
  await withSheets(browser, { ...SLIDE_SHEETS, url, slides }, () => {})
}

async function withBookmarks({ pdf, sheets }: PrintedSheets, { slides, headmatter }: SourceDeck): Promise<Uint8Array> {
  const document = await PDFDocument.load(pdf)
  if (typeof headmatter.info === 'string') document.setSubject(headmatter.info.trim())
  // Page numbers come from the rendered sheets: only Slidev knows how many clicks a code block adds.
  const bookmarks = slides.map(({ title }, index) => ({
    title: plainTitle(title, index + 1),
    page: sheets.findIndex(({ slide }) => slide === index + 1),
  }))
  const ofPrintedSlides = bookmarks.filter(({ page }) => page >= 0)
  setBookmarks(document, ofPrintedSlides)
  return document.save()
}
