/**
 * Gives the pages of a built site their own preview image: a slide's key frame, or the top of the page. Only a browser
 * knows the addresses that a slide computes, so this is also where a missing image shows.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-chromium'
import { SITE_PAGES } from '../../../core/site-pages.ts'
import { aliasesOf } from '../../../core/aliases.ts'
import { launchBrowser } from '../../deck/browser.ts'
import { readDeck, type SourceSlide } from '../../deck/deck.ts'
import { captureSheets } from '../export/capture.ts'
import { SLIDE_SHEETS } from '../export/documents.ts'
import { FaultySheetsError, withSheets } from '../export/sheets.ts'
import type { BuildReport } from '../privacy/build-report.ts'
import { stopOn } from '../privacy/refusals.ts'
import { serveDist } from '../server.ts'
import { siteUrl } from '../../deck/address.ts'
import { DEFAULT_PREVIEW } from './html.ts'
import { checkBrokenImages, PRINT_FOLDER } from './missing-images.ts'

const PREVIEW = 'apercu.jpg'
const PAGE_VIEWPORT = { width: 1200, height: 630 }

/**
 * Does nothing without a public URL: link previews need an absolute one, and drawing takes a browser and time. If it
 * fails for another reason than a missing image, the pages keep the default image.
 *
 * @throws Error naming each slide that needs an image which the site lacks
 */
export async function addPreviews(folder: string, report: BuildReport): Promise<void> {
  const { slides, headmatter } = await readDeck()
  if (!siteUrl(headmatter) || !existsSync(pageOf(folder, 'lire'))) return
  console.log('Images d’aperçu des liens…')
  await using browser = await launchBrowser().catch(warn)
  if (!browser) return
  await using cleanup = new AsyncDisposableStack()
  const { url, close } = await serveDist(folder, { port: 0 })
  cleanup.defer(close)
  const [drawing, opening] = await Promise.all([
    drawPreviews(browser, url, folder, slides).catch((error: Error) => error),
    openEachClick(browser, url, report.slidesWithImages).catch((error: Error) => error),
  ])
  const broken = [drawing, opening].flatMap(error => (error instanceof FaultySheetsError ? error.brokenImages : []))
  stopOn(checkBrokenImages(broken, { folder, url, slides, report }))
  if (drawing) warn(drawing)
}

async function drawPreviews(browser: Browser, url: string, folder: string, slides: SourceSlide[]): Promise<void> {
  const source = { ...SLIDE_SHEETS, url: `${url}${PRINT_FOLDER}?print=true&every-slide`, slides }
  await withSheets(browser, source, async page => {
    let index = 0
    for await (const image of captureSheets(page, source.sheetSelector, 'jpeg'))
      save(image, folder, aliasesOf(slides[index++].frontmatter))
  })
  const page = await browser.newPage({ viewport: PAGE_VIEWPORT, reducedMotion: 'reduce' })
  for (const name of Object.keys(SITE_PAGES).filter(path => existsSync(pageOf(folder, path)))) {
    await page.goto(url + name, { waitUntil: 'networkidle' })
    await page.locator('#prerendered').waitFor({ state: 'detached' })
    save(await page.screenshot({ type: 'jpeg', quality: 70 }), folder, [name])
  }
}

/** A preview shows one click, and another may need another image. */
async function openEachClick(browser: Browser, url: string, slideNos: readonly number[]): Promise<void> {
  if (slideNos.length === 0) return
  const query = `print=clicks&every-slide&range=${slideNos.join()}`
  await withSheets(browser, { ...SLIDE_SHEETS, url: `${url}${PRINT_FOLDER}?${query}` }, () => {})
}

/** @param paths of the pages that share the image */
function save(image: Buffer, folder: string, paths: readonly string[]): void {
  const built = paths.filter(path => existsSync(pageOf(folder, path)))
  if (built.length === 0) return
  writeFileSync(join(folder, built[0], PREVIEW), image)
  for (const file of built.map(path => pageOf(folder, path)))
    writeFileSync(file, readFileSync(file, 'utf8').replace(`/${DEFAULT_PREVIEW}"`, `/${built[0]}/${PREVIEW}"`))
}

const pageOf = (folder: string, path: string) => join(folder, path, 'index.html')

function warn({ message }: Error): undefined {
  console.warn(`warning: some pages keep the default preview image: ${message}`)
}
