/** Screenshots of the sheets of Slidev's print page. */
import type { Page } from 'playwright-chromium'

/** Yields the picture of each sheet, in order. */
export async function* captureSheets(page: Page, selector: string, type: 'png' | 'jpeg'): AsyncGenerator<Buffer> {
  const sheets = await page.locator(selector).elementHandles()
  const { width, height } = (await sheets[0].boundingBox())!
  // The screenshot of an element scrolls to it, then waits until it stops moving, on a page that holds every click.
  // Here the page is one sheet, in a window of its size.
  await page.setViewportSize({ width: Math.round(width), height: Math.round(height) })
  await page.addStyleTag({
    content: `html { overflow: hidden !important }
      ${selector}:not(.captured) { position: absolute !important; visibility: hidden; content-visibility: hidden }`,
  })
  for (const sheet of sheets) {
    const toggle = () => sheet.evaluate(element => (element as Element).classList.toggle('captured'))
    await toggle()
    yield await page.screenshot({ type, ...(type === 'jpeg' && { quality: 70 }) })
    await toggle()
  }
}
