/**
 * Prints the booklet. Chromium can neither balance pages nor refer to one, so this chooses the page
 * breaks, prints, reads from the PDF where each anchor fell, writes those numbers in the page, and prints again.
 */
import { isDeepStrictEqual } from 'node:util'
import { PDFDocument } from 'pdf-lib'
import { getDocumentProxy } from 'unpdf'
import type { Page } from 'playwright-chromium'
import { markUnusedAcronyms } from '../../../core/paper/glossary.ts'
import { paginate } from '../../../core/paper/sheets.ts'
import { PAGE_MARGINS_MM } from '../../../core/site-pages.ts'
import { setBookmarks, type Bookmark } from './bookmarks.ts'
import {
  breakAddressesAtSlashes,
  breakBefore,
  measureBlocks,
  readContents,
  writePageNumbers,
  type ContentsEntry,
} from './booklet-page.ts'

/** Page numbers, from 1, by anchor. */
type PageByAnchor = Record<string, number>

interface Place {
  id: string
  pageNo: number
  isAtTop: boolean
}

/** A destination above this is on the first line. Chromium leaves the top margin out of its height, of 842 at most. */
const TOP_PT = 820
/** Less 2 mm, for rounding and for the top margin of a first paragraph. */
const TEXT_HEIGHT_PX = ((297 - PAGE_MARGINS_MM.top - PAGE_MARGINS_MM.bottom - 2) / 25.4) * 96
/** A page that starts in the middle of a section is as bad as this much blank. */
const SPLIT_SECTION_COST_PX = TEXT_HEIGHT_PX / 5
/** Writing a number can move a line, and so change a number. */
const MAX_PASSES = 4

/**
 * @param page the booklet, fully drawn, with its print styles
 * @throws Error if the page numbers keep changing
 */
export async function printBooklet(page: Page, print: () => Promise<Uint8Array>): Promise<Uint8Array> {
  await page.evaluate(markUnusedAcronyms)
  await page.evaluate(breakAddressesAtSlashes)
  const contents = await page.evaluate(readContents)
  // A sheet has no running head, and must not give its title to the contents that follow it.
  const chapters = contents.filter(({ id }) => !id.startsWith('fiche-'))
  let pages: PageByAnchor = {}
  let heads: string[] = []
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    await page.evaluate(writePageNumbers, { pages, heads })
    const blocks = await page.evaluateHandle(measureBlocks)
    const sizes = await blocks.evaluate(all =>
      all.map(({ height, gap, hasHeading, isShortEnd }) => ({ height, gap, hasHeading, isShortEnd })),
    )
    const heights = sizes.map(({ height }) => height)
    const firstBlocks = paginate(heights, TEXT_HEIGHT_PX, {
      gaps: sizes.map(({ gap }) => gap),
      maxBlank: TEXT_HEIGHT_PX / 3,
      breakCosts: sizes.map(({ hasHeading }) => (hasHeading ? 0 : SPLIT_SECTION_COST_PX)),
      lastResorts: sizes.map(({ isShortEnd }) => isShortEnd),
    }).map(({ from }) => from)
    await blocks.evaluate(breakBefore, firstBlocks.slice(1))

    const pdf = await print()
    const places = await placesOfAnchors(pdf)
    const printed = {
      pages: Object.fromEntries(places.map(({ id, pageNo }) => [id, pageNo])),
      heads: runningHeadsOf(chapters, places),
    }
    if (isDeepStrictEqual(printed, { pages, heads })) return withBookmarks(pdf, contents, pages)
    pages = printed.pages
    heads = printed.heads
  }
  throw new Error(`The page numbers of the booklet still change after ${MAX_PASSES} passes.`)
}

/** Chromium gives a named destination to each element that a link leads to. */
async function placesOfAnchors(pdf: Uint8Array): Promise<Place[]> {
  const document = await getDocumentProxy(new Uint8Array(pdf), { verbosity: 0 })
  const places: Place[] = []
  for (const [id, [pageRef, , , y]] of await document.getDestinations())
    places.push({ id: decodeURIComponent(id), pageNo: (await document.getPageIndex(pageRef)) + 1, isAtTop: y > TOP_PT })
  await document.loadingTask.destroy()
  return places
}

/** By page, from the first: the chapter of its first line. */
function runningHeadsOf(chapters: readonly ContentsEntry[], places: readonly Place[]): string[] {
  const firstHeadedPages = chapters.map(chapter => {
    const { pageNo, isAtTop } = places.find(({ id }) => id === chapter.id)!
    return isAtTop ? pageNo : pageNo + 1
  })
  return Array.from(
    { length: Math.max(...firstHeadedPages) },
    (_, i) => chapters[firstHeadedPages.findLastIndex(pageNo => pageNo <= i + 1)]?.title ?? '',
  )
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
