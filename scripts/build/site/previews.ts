/** Gives the pages of a built site their own preview image: a slide's key frame, or the top of the page. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-chromium'
import { SITE_PAGES } from '../../../core/site-pages.ts'
import { aliasesOf } from '../../../core/aliases.ts'
import { launchBrowser } from '../../deck/browser.ts'
import { readDeck } from '../../deck/deck.ts'
import { captureSheets } from '../export/capture.ts'
import { SLIDE_SHEETS } from '../export/documents.ts'
import { withSheets } from '../export/sheets.ts'
import { serveDist } from '../server.ts'
import { siteUrl } from '../../deck/address.ts'
import { DEFAULT_PREVIEW } from './html.ts'

const PREVIEW = 'apercu.jpg'
const PAGE_VIEWPORT = { width: 1200, height: 630 }

/**
 * Does nothing without a public URL: link previews need an absolute one, and drawing takes a browser and time. If it
 * fails, the pages keep the default image.
 */
export async function addPreviews(folder: string): Promise<void> {
  const { slides, headmatter } = await readDeck()
  const pageOf = (path: string) => join(folder, path, 'index.html')
  if (!siteUrl(headmatter) || !existsSync(pageOf('lire'))) return

  function save(image: Buffer, paths: string[]): void {
    const [first] = paths.filter(path => existsSync(pageOf(path)))
    if (!first) return
    writeFileSync(join(folder, first, PREVIEW), image)
    for (const file of paths.map(pageOf).filter(existsSync))
      writeFileSync(file, readFileSync(file, 'utf8').replace(`/${DEFAULT_PREVIEW}"`, `/${first}/${PREVIEW}"`))
  }

  console.log('Images d’aperçu des liens…')
  const server = await serveDist(folder, { port: 0 })
  let browser: Browser | undefined
  try {
    browser = await launchBrowser()
    const source = { ...SLIDE_SHEETS, url: `${server.url}print?print=true&every-slide` }
    await withSheets(browser, source, async page => {
      let index = 0
      for await (const image of captureSheets(page, source.sheetSelector, 'jpeg'))
        save(image, aliasesOf(slides[index++].frontmatter))
    })
    const page = await browser.newPage({ viewport: PAGE_VIEWPORT, reducedMotion: 'reduce' })
    for (const name of Object.keys(SITE_PAGES).filter(path => existsSync(pageOf(path)))) {
      await page.goto(server.url + name, { waitUntil: 'networkidle' })
      await page.locator('#prerendered').waitFor({ state: 'detached' })
      save(await page.screenshot({ type: 'jpeg', quality: 70 }), [name])
    }
  } catch (error) {
    console.warn(`warning: some pages keep the default preview image: ${(error as Error).message}`)
  } finally {
    await Promise.all([browser?.close(), server.close()])
  }
}
