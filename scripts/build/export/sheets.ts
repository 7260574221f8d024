/** Opens a printable route of the built deck and checks that its sheets, one per exported page, are fully rendered. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, Page } from 'playwright-chromium'
import { measureSlides } from '../../../core/paper/overflow.ts'
import type { SourceSlide } from '../../deck/deck.ts'
import type { SiteUrls } from './paper-links.ts'
import { noteFaults } from './slide-warnings.ts'
import { replaceVideos } from './videos.ts'

export interface SheetSource {
  url: string
  sheetSelector: string
  /** Matches inside a sheet once its content is rendered. */
  readySelector: string
  /** The style sheets to apply; Slidev's print page is laid out for the screen. */
  media?: 'screen' | 'print'
  /** The sheets are sections of a text, which the browser breaks into pages. */
  isFlowed?: boolean
  /** Extra CSS for the export. */
  style?: string
  /** Changes the page once it is rendered. */
  prepare?: (page: Page) => Promise<void>
  /** Device pixel ratio, for screenshots. */
  scale?: number
  /** The deck's, so that an error can name a file and a line. With them, a cut or illegible slide is noted. */
  slides?: readonly Pick<SourceSlide, 'file' | 'line'>[]
  /** Without it, a PDF has no link to the site's files. */
  site?: SiteUrls
}

export interface Sheet {
  /** Of a section of the booklet, or of a page of contents. */
  title?: string
  /** From 1. */
  slide?: number
  click?: number
  /** Of the slide that it shows, or whose text it is. */
  source?: Pick<SourceSlide, 'file' | 'line'>
}

export interface BrokenImage extends Pick<Sheet, 'slide'> {
  url: string
}

/** Some pages show an error, or lack an image. */
export class FaultySheetsError extends Error {
  brokenImages: BrokenImage[]

  constructor(message: string, brokenImages: BrokenImage[]) {
    super(message)
    this.brokenImages = brokenImages
  }
}

interface Faults {
  alert?: string
  /** The URLs of the images that do not load. */
  broken: string[]
}

/** Longest wait without a new sheet. A busy machine can take this long to simulate a scenario. */
const STALL_TIMEOUT_MS = 120_000
const POLL_INTERVAL_MS = 250

/**
 * Calls `use` once every sheet is rendered, then closes the page.
 *
 * @throws Error naming the pages that do not render, show an error or lack an image
 */
export async function withSheets<T>(
  browser: Browser,
  source: SheetSource,
  use: (page: Page, sheets: Sheet[]) => T | Promise<T>,
): Promise<T> {
  await using page = await browser.newPage({ deviceScaleFactor: source.scale })
  page.setDefaultTimeout(STALL_TIMEOUT_MS)
  await page.emulateMedia({ media: source.media ?? 'screen' })
  await page.goto(source.url)
  const sheets = await waitForSheets(page, source)
  const blankVideoCounts = await page.locator(source.sheetSelector).evaluateAll(replaceVideos)
  for (const [index, count] of blankVideoCounts.entries())
    if (count > 0)
      console.warn(
        `warning: ${describePage(sheets, index)} has a video that this browser cannot read: give it a “poster” image.`,
      )
  const faults = await page.locator(source.sheetSelector).evaluateAll(findFaults)
  // This comes first, since a build goes on without an image of another site.
  if (source.slides && sheets[0].slide !== undefined) {
    await page.evaluate(waitForLayout)
    const drawnSlides = await page.locator(source.sheetSelector).evaluateAll(measureSlides)
    for (const [index, drawn] of drawnSlides.entries()) noteFaults(sheets[index], drawn)
  }
  throwOnFaults(faults, sheets)
  if (source.style) await page.addStyleTag({ content: source.style })
  await source.prepare?.(page)
  await page.evaluate(waitForLayout)
  return await use(page, sheets)
}

/** `pages/06-pannes.md:12: page 152 (slide 46, click 0)` */
export function describePage(sheets: readonly Sheet[], index: number): string {
  const { slide, click, title, source } = sheets[index]
  const place = source ? `${source.file}:${source.line}: ` : ''
  if (title) return `${place}“${title}”`
  return `${place}page ${index + 1}${slide === undefined ? '' : ` (slide ${slide}, click ${click})`}`
}

function throwOnFaults(faults: readonly Faults[], sheets: readonly Sheet[]): void {
  const texts = faults.map(({ alert, broken }) => [
    ...(alert ? [`says: ${alert}`] : []),
    ...broken.map(url => `has an image that is missing or unreadable: ${url.slice(0, 120)}`),
  ])
  // A broken logo is on every page: name only the first.
  const firstPageWith = (text: string) => texts.findIndex(ofSheet => ofSheet.includes(text))
  const messages = [...new Set(texts.flat())].map(text => `${describePage(sheets, firstPageWith(text))} ${text}`)
  const brokenImages = faults.flatMap(({ broken }, index) => broken.map(url => ({ url, slide: sheets[index].slide })))
  if (messages.length > 0) throw new FaultySheetsError(messages.join('\n'), brokenImages)
}

async function waitForSheets(page: Page, { sheetSelector, readySelector, slides }: SheetSource): Promise<Sheet[]> {
  let mostRendered = 0
  let lastProgressAt = Date.now()
  for (;;) {
    const states = await page.evaluate(readStates, { sheetSelector, readySelector })
    const sheets = states.map(({ id, title, sectionNo }): Sheet => {
      const sheet = parseSheetId(id)
      const source = slides?.[(sheet.slide ?? sectionNo) - 1]
      return { ...sheet, title, source }
    })
    const renderedCount = states.filter(({ isRendered }) => isRendered).length
    if (renderedCount === states.length && renderedCount > 0) return sheets
    if (renderedCount > mostRendered) [mostRendered, lastProgressAt] = [renderedCount, Date.now()]
    if (Date.now() - lastProgressAt > STALL_TIMEOUT_MS) {
      if (states.length === 0) throw new Error(`The deck does not open at ${page.url()}.`)
      const pending = states.flatMap(({ isRendered }, index) => (isRendered ? [] : describePage(sheets, index)))
      throw new Error(`Not rendered after ${STALL_TIMEOUT_MS / 1000} s:\n${pending.join('\n')}`)
    }
    await sleep(POLL_INTERVAL_MS)
  }
}

/** A slide is fitted in the frame after the one that lays out its fonts and images. Runs in the browser. */
async function waitForLayout(): Promise<void> {
  await document.fonts.ready
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame)
}

/** Slidev gives slide 46 at click 0 the id `046-01`. */
function parseSheetId(id: string): Sheet {
  const match = /^(\d+)-(\d+)$/.exec(id)
  return match ? { slide: Number(match[1]), click: Number(match[2]) - 1 } : {}
}

/** Runs in the browser. It finds and reads the sheets in one step, because a slide adds its clicks when it loads. */
function readStates({ sheetSelector, readySelector }: Omit<SheetSource, 'url'>) {
  return [...document.querySelectorAll(sheetSelector)].map(sheet => ({
    id: sheet.id,
    title: sheet.getAttribute('aria-label') ?? undefined,
    sectionNo: Number(sheet.getAttribute('data-no')),
    isRendered:
      sheet.querySelector(readySelector) !== null &&
      sheet.querySelector('.slidev-slide-loading') === null &&
      [...sheet.querySelectorAll('[data-waitfor]')].every(part =>
        part.querySelector(part.getAttribute('data-waitfor') || '*'),
      ) &&
      [...sheet.querySelectorAll('.mermaid')].every(diagram => (diagram.shadowRoot ?? diagram).querySelector('svg')),
  }))
}

/** Loads every image, CSS backgrounds included. Returns each sheet's alerts and broken images. Runs in the browser. */
function findFaults(sheets: Element[]): Promise<Faults[]> {
  const imageUrls = (element: Element): string[] => {
    if (element instanceof HTMLImageElement) return [element.currentSrc || element.src]
    if (element instanceof SVGImageElement) return [element.href.baseVal]
    if (element instanceof SVGElement) return []
    const urls = getComputedStyle(element).backgroundImage.matchAll(/url\("((?:[^"\\]|\\.)*)"\)/g)
    return [...urls].map(([, url]) => url.replaceAll(/\\(.)/g, '$1'))
  }
  const checkImage = (url: string) =>
    new Promise<string[]>(resolve => {
      const image = new Image()
      image.onload = () => resolve([])
      image.onerror = () => resolve([url && image.src])
      image.src = url
    })
  for (const image of document.images) image.loading = 'eager'
  return Promise.all(
    sheets.map(async sheet => {
      const alert = sheet.querySelector('[role="alert"]')?.textContent?.trim()
      const broken = await Promise.all([...sheet.querySelectorAll('*')].flatMap(imageUrls).map(checkImage))
      return { alert, broken: broken.flat() }
    }),
  )
}
