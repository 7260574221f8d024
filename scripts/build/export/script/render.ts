/**
 * Prints the speakers' script. It is not a route of the deck, so that no build can publish it.
 *
 * Its pictures are pages of the PDF of one page per click, scaled down: they take no time to capture, and stay
 * sharp when zoomed.
 */
import { ParseSpeeds, PDFArray, PDFDict, PDFDocument, PDFName, PDFRef, PDFString, type PDFEmbeddedPage } from 'pdf-lib'
import type { Browser } from 'playwright-chromium'
import { setBookmarks, type Bookmark } from '../bookmarks.ts'
import type { Script } from './content.ts'
import { PICTURE_SCHEME, scriptHtml } from './html.ts'

/** Where a picture goes. The page is counted from 0, and the box is in points. */
interface Frame {
  page: number
  box: ReturnType<PDFArray['asRectangle']>
}

/** @throws Error when a picture has no place on the printed pages */
export async function renderScript(browser: Browser, script: Script, clicksPdf: Uint8Array): Promise<Uint8Array> {
  const clicks = await PDFDocument.load(clicksPdf, { parseSpeed: ParseSpeeds.Fastest })
  const { width, height } = clicks.getPage(0).getSize()
  const document = await PDFDocument.load(await printHtml(browser, scriptHtml(script, width / height)))
  const frames = takeFrames(document)
  const pictures = await embedPictures(
    document,
    clicks,
    script.slides.map(({ picture }) => picture),
  )
  for (const [index, { no, picture }] of script.slides.entries()) {
    const frame = frames.get(picture)
    if (!frame) throw new Error(`The picture of slide ${no} has no place in the script.`)
    document.getPage(frame.page).drawPage(pictures[index], frame.box)
  }
  setBookmarks(document, bookmarksOf(script, frames))
  return document.save()
}

async function printHtml(browser: Browser, html: string): Promise<Uint8Array> {
  await using page = await browser.newPage()
  await page.setContent(html)
  await page.evaluate(async () => void (await Promise.all([...document.fonts].map(font => font.load()))))
  return await page.pdf({ preferCSSPageSize: true, printBackground: true, tagged: true })
}

/** Removes the links that stand for pictures, and returns their positions by picture. */
function takeFrames(document: PDFDocument): Map<number, Frame> {
  const frames = new Map<number, Frame>()
  for (const [page, { node }] of document.getPages().entries()) {
    const links = node.Annots()
    for (let i = (links?.size() ?? 0) - 1; i >= 0; i--) {
      const link = links!.lookup(i, PDFDict)
      const url = link.lookupMaybe(PDFName.of('A'), PDFDict)?.lookupMaybe(PDFName.of('URI'), PDFString)?.decodeText()
      if (!url?.startsWith(PICTURE_SCHEME)) continue
      const box = link.lookup(PDFName.of('Rect'), PDFArray).asRectangle()
      frames.set(Number(url.slice(PICTURE_SCHEME.length)), { page, box })
      links!.remove(i)
    }
  }
  return frames
}

async function embedPictures(
  document: PDFDocument,
  clicks: PDFDocument,
  indexes: number[],
): Promise<PDFEmbeddedPage[]> {
  const pages = await document.copyPages(clicks, indexes)
  const contents = pages.map(({ node }) => node.get(PDFName.of('Contents')))
  const pictures = await document.embedPages(pages)
  await document.flush()
  // pdf-lib keeps each page's content beside the picture made from it, which would double the file's size.
  for (const content of contents) if (content instanceof PDFRef) document.context.delete(content)
  return pictures
}

function bookmarksOf({ slides }: Script, frames: Map<number, Frame>): Bookmark[] {
  const chapters: Required<Bookmark>[] = []
  for (const { no, title, chapter, picture } of slides) {
    const { page } = frames.get(picture)!
    if (chapter !== chapters.at(-1)?.title) chapters.push({ title: chapter, page, children: [] })
    chapters.at(-1)!.children.push({ title: `${no} · ${title}`, page })
  }
  return chapters
}
