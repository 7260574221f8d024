/**
 * Prints the handout as a booklet. Chromium can neither balance pages nor refer to one, so this chooses the page
 * breaks, prints, reads from the PDF where each anchor fell, writes those numbers in the page, and prints again.
 */
import { PDFDocument } from 'pdf-lib'
import { getDocumentProxy } from 'unpdf'
import type { Page } from 'playwright-chromium'
import { paginate } from '../../../components/handout/sheets.ts'
import { PAGE_MARGINS_MM } from '../../../components/site/pages.ts'
import { setBookmarks, type Bookmark } from './bookmarks.ts'
import { breakBefore, measureBlocks, readContents, writePageNumbers, type ContentsEntry } from './booklet-page.ts'

/** Page numbers, from 1, by anchor. */
type PageByAnchor = Record<string, number>

/** Less a millimetre, for rounding. */
const TEXT_HEIGHT_PX = ((297 - PAGE_MARGINS_MM.top - PAGE_MARGINS_MM.bottom - 1) / 25.4) * 96
/** Writing a number can move a line, and so change a number. */
const MAX_PASSES = 4

/**
 * @param page the handout, fully drawn, with its print styles
 * @throws Error if the page numbers keep changing
 */
export async function printBooklet(page: Page, print: () => Promise<Uint8Array>): Promise<Uint8Array> {
  const contents = await page.evaluate(readContents)
  let pages: PageByAnchor = {}
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    await page.evaluate(writePageNumbers, { pages, heads: runningHeadsOf(contents, pages) })
    const blocks = await page.evaluateHandle(measureBlocks)
    const heights = await blocks.evaluate(all => all.map(({ height }) => height))
    const firstBlocks = paginate(heights, TEXT_HEIGHT_PX, 0).map(({ from }) => from)
    await blocks.evaluate(breakBefore, firstBlocks.slice(1))

    const pdf = await print()
    const printed = await pagesOfAnchors(pdf)
    if (Object.entries(printed).every(([id, no]) => pages[id] === no)) return withBookmarks(pdf, contents, pages)
    pages = printed
  }
  throw new Error(`The page numbers of the handout still change after ${MAX_PASSES} passes.`)
}

/** Chromium gives a named destination to each element that a link leads to. */
async function pagesOfAnchors(pdf: Uint8Array): Promise<PageByAnchor> {
  const document = await getDocumentProxy(new Uint8Array(pdf), { verbosity: 0 })
  const pages: PageByAnchor = {}
  for (const [id, [pageRef]] of Object.entries(await document.getDestinations()))
    pages[decodeURIComponent(id)] = (await document.getPageIndex(pageRef)) + 1
  await document.destroy()
  return pages
}

/** By page, from the first: the chapter in which it ends. */
function runningHeadsOf(chapters: readonly ContentsEntry[], pages: PageByAnchor): string[] {
  const pageCount = Math.max(0, ...Object.values(pages))
  return Array.from({ length: pageCount }, (_, i) => chapters.findLast(({ id }) => pages[id] <= i + 1)?.title ?? '')
}

async function withBookmarks(pdf: Uint8Array, contents: ContentsEntry[], pages: PageByAnchor): Promise<Uint8Array> {
  const bookmarkOf = ({ id, title, children }: ContentsEntry): Bookmark => ({
    title,
    page: pages[id] - 1,
    children: children.map(bookmarkOf),
  })
  const document = await PDFDocument.load(pdf, { updateMetadata: false })
  setBookmarks(document, contents.map(bookmarkOf))
  return document.save()
}
