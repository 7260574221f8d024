/** Prints sheets to PDF, then reads the PDF back to check that each page has the text that was visible on screen. */
import { getDocumentProxy } from 'unpdf'
import type { Browser, Page } from 'playwright-chromium'
import { redirectLocalLinks } from './paper-links.ts'
import { describePage, withSheets, type Sheet, type SheetSource } from './sheets.ts'

/**
 * Mermaid lays out diagrams in an element after the last sheet, and libraries add their own there at any time. Each
 * would add a page. They are taken out of the flow rather than removed, because Mermaid measures text there.
 */
const HIDE_AFTER_SHEETS = '#app ~ * { position: fixed !important; top: 0; width: 100%; visibility: hidden }'

export interface PrintedSheets {
  pdf: Uint8Array
  sheets: Sheet[]
}

/**
 * @param layOut makes the PDF, with as many calls to `print` as it needs
 * @throws Error naming the pages that are incomplete, on screen or in the PDF
 */
export function printSheets(
  browser: Browser,
  source: SheetSource,
  options: Parameters<Page['pdf']>[0],
  layOut = (_: Page, print: () => Promise<Uint8Array>) => print(),
): Promise<PrintedSheets> {
  return withSheets(browser, source, async (page, sheets) => {
    await page.addStyleTag({ content: HIDE_AFTER_SHEETS })
    await page.evaluate(redirectLocalLinks, source.site)
    const visibleTexts = await page.locator(source.sheetSelector).evaluateAll(findVisibleTexts)
    const pdf = await layOut(page, () => page.pdf({ preferCSSPageSize: true, printBackground: true, ...options }))
    const printedTexts = (await textsOf(pdf)).map(toComparable)
    if (!source.isFlowed && printedTexts.length !== sheets.length)
      throw new Error(`The PDF has ${printedTexts.length} pages instead of ${sheets.length}.`)
    const wholeText = printedTexts.join('')
    // A page break, with its footer, may fall inside one half of a text.
    const isPrinted = (text: string, index: number) =>
      source.isFlowed
        ? [text.slice(0, text.length / 2), text.slice(text.length / 2)].some(half => wholeText.includes(half))
        : printedTexts[index].includes(text)
    const errors = visibleTexts.flatMap((texts, index) => {
      const missing = texts.find(text => !isPrinted(toComparable(text), index))
      return missing === undefined ? [] : `${describePage(sheets, index)} misses “${missing.trim()}”`
    })
    if (errors.length > 0) throw new Error(errors.join('\n'))
    return { pdf, sheets }
  })
}

/** The text nodes of each sheet that must be found in the PDF. Runs in the browser. */
function findVisibleTexts(sheetElements: (HTMLElement | SVGElement)[]): string[][] {
  const range = document.createRange()
  /** By this element, or by an ancestor up to its sheet. */
  const isClippedOrRasterized = (box: DOMRect, element: Element, sheet: Element): boolean => {
    const { filter, overflow } = getComputedStyle(element)
    // Chromium prints filtered elements as bitmaps.
    if (filter !== 'none') return true
    if (overflow !== 'visible' && sticksOut(box, element.getBoundingClientRect())) return true
    return element !== sheet && isClippedOrRasterized(box, element.parentElement!, sheet)
  }
  const sticksOut = (box: DOMRect, clip: DOMRect) =>
    box.left < clip.left - 1 || box.right > clip.right + 1 || box.top < clip.top - 1 || box.bottom > clip.bottom + 1
  return sheetElements.map(sheet => {
    const texts: string[] = []
    const walker = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT)
    for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
      if (!text.parentElement?.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue
      range.selectNodeContents(text)
      const box = range.getBoundingClientRect()
      if (box.width > 0 && !isClippedOrRasterized(box, text.parentElement, sheet)) texts.push(text.textContent ?? '')
    }
    return texts
  })
}

/** Keeps Latin letters and digits: a PDF changes spaces and ligatures, and may draw emoji and symbols as pictures. */
function toComparable(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '')
}

export async function textsOf(pdf: Uint8Array): Promise<string[]> {
  // PDF.js takes ownership of the bytes and rejects a Buffer, so pass a copy.
  const document = await getDocumentProxy(new Uint8Array(pdf), { verbosity: 0 })
  const texts: string[] = []
  for (let no = 1; no <= document.numPages; no++) {
    const { items } = await (await document.getPage(no)).getTextContent()
    texts.push(items.map(item => ('str' in item ? `${item.str}${item.hasEOL ? ' ' : ''}` : '')).join(''))
  }
  await document.loadingTask.destroy()
  return texts
}
