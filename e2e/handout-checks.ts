/** Checks the legibility of the printed handout. */
import { normalizeSpaces } from './pdf.ts'
import type { Deck } from './support.ts'

/** @param pages the text of each page of the exported PDF */
export async function findHandoutProblems(deck: Deck, pages: string[]): Promise<string[]> {
  const { context, browserErrors } = await deck.open({ viewport: { width: 794, height: 1123 } })
  const page = await context.newPage()
  await page.emulateMedia({ media: 'print' })
  await page.goto(`${deck.url}handout`)
  await page.locator('.still .scaled').first().waitFor()
  await page.waitForFunction(
    () =>
      [...document.querySelectorAll<HTMLElement>('[data-waitfor]')].every(part =>
        part.querySelector(part.dataset.waitfor || '*'),
      ),
    undefined,
    { timeout: 120_000 },
  )
  const smallTexts = await page
    .locator(
      '.scaled :is(text, p, td, th, li, code, span), .passage :is(.summary-text :is(p:not(.source), li, td), figcaption)',
    )
    .evaluateAll(elements =>
      elements.flatMap(element => {
        const text = element.textContent!.trim().slice(0, 60)
        const frame = element.closest<HTMLElement>('.scaled')
        // SVG text has its own scale.
        const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
        const frameScale = frame ? frame.getBoundingClientRect().width / frame.offsetWidth : 1
        const sizePt =
          parseFloat(getComputedStyle(element).fontSize) * 0.75 * (matrix ? Math.hypot(matrix.a, matrix.b) : frameScale)
        const minimumPt = frame ? 7 : 10
        const isTooSmall = text && element.checkVisibility({ opacityProperty: true }) && sizePt < minimumPt - 0.05
        return isTooSmall ? [`“${text}” is smaller than ${minimumPt} pt`] : []
      }),
    )
  const headings = await page.locator('main > section > h2, .lire-slide > h3').allTextContents()
  const title = await page.locator('header > h1').innerText()
  await context.close()
  // A page's footer is the deck's title and the page's number.
  const bodies = pages.map((text, i) =>
    normalizeSpaces(text)
      .replace(new RegExp(`${title} ?${i + 1}`), '')
      .trim(),
  )
  const stranded = headings.flatMap(heading => {
    const index = bodies.findIndex((body, i) => i > 0 && body.endsWith(normalizeSpaces(heading).trim()))
    return index < 0 ? [] : `page ${index + 1} ends with the heading “${heading}”`
  })
  return [...smallTexts, ...stranded, ...browserErrors]
}
