/** Measures the sheets of the printable handout. */
import type { Deck } from './support.ts'

export interface SheetMetrics {
  readonly fillRatio: number
  /** "slide number/click" for each simulation picture on the sheet. */
  readonly picturedCues: readonly string[]
  readonly clippedTexts: readonly string[]
  readonly tooSmallTexts: readonly string[]
}

/** `pageByAlias` is read from the table of contents, and gives each slide's page number. */
export async function measureHandout(deck: Deck) {
  const session = await deck.open({ viewport: { width: 1000, height: 1400 } })
  const page = await session.context.newPage()
  await page.goto(`${deck.url}handout?print`)
  await page.locator('.title-sheet').waitFor({ state: 'attached' })
  await page.waitForFunction(
    () => [...document.querySelectorAll('.step.run .frame')].every(frame => frame.querySelector('.run[data-cue]')),
    undefined,
    { timeout: 120_000 },
  )
  const pageByAlias = new Map(
    await page
      .locator('.title-sheet nav a')
      .evaluateAll(links =>
        links.map(
          link =>
            [
              link.getAttribute('href')!.replace('#diapositive-', ''),
              Number(link.lastElementChild!.textContent),
            ] as const,
        ),
      ),
  )
  const sheets: SheetMetrics[] = await page.locator('.sheet').evaluateAll(sheetElements =>
    sheetElements.map(sheet => {
      const boxOf = (element: Element) => element.getBoundingClientRect()
      const footerTop = boxOf(sheet.querySelector('footer')!).top
      const blocks = [...sheet.querySelectorAll('.step, nav, .summary-content')]
      return {
        fillRatio: blocks.reduce((sum, block) => sum + boxOf(block).height, 0) / (footerTop - boxOf(blocks[0]).top),
        picturedCues: [...sheet.querySelectorAll<HTMLElement>('.frame .run')].map(
          run => `${run.closest('.slidev-page')!.getAttribute('data-slidev-no')}/${run.dataset.cue}`,
        ),
        tooSmallTexts: [...sheet.querySelectorAll('.step .scaled')].flatMap(frame => {
          const frameScale = frame.getBoundingClientRect().width / (frame as HTMLElement).offsetWidth
          return [...frame.querySelectorAll('text, p, td, th, li, code, span')]
            .filter(element => element.checkVisibility({ opacityProperty: true }) && element.textContent!.trim() !== '')
            .filter(element => {
              // SVG text has its own scale. One px is 0.75 pt, and 6.95 is the 7 pt minimum less rounding.
              const elementScale =
                element instanceof SVGGraphicsElement
                  ? Math.hypot(element.getScreenCTM()!.a, element.getScreenCTM()!.b)
                  : frameScale
              return parseFloat(getComputedStyle(element).fontSize) * elementScale * 0.75 < 6.95
            })
            .map(element => element.textContent!.trim().slice(0, 60))
        }),
        clippedTexts: blocks
          .filter(block => boxOf(block).bottom > footerTop || block.scrollWidth > block.clientWidth)
          .map(block => block.textContent!.trim().slice(0, 60)),
      }
    }),
  )
  await session.context.close()
  return { pageByAlias, sheets, browserErrors: session.browserErrors }
}
