/** Steps through a deck in the replay player on an upright phone, and checks that each click fills and fits it. */
import type { Page } from 'playwright-chromium'
import { audit, AXE_SOURCE } from './audit.ts'
import { control, SCREENS } from './replay-support.ts'
import { findOverflows, waitForSlide } from './support.ts'
import type { Deck } from './support.ts'

/** A slide that is only scaled down takes about a quarter of the screen's height. */
const MIN_HEIGHT_SHARE = 1 / 3

function findSmallTexts(page: Page, no: number, minPx: number): Promise<string[]> {
  return page.locator(`#slideshow .slidev-page-${no}`).evaluate(
    (slide, min) =>
      [...slide.querySelectorAll('text, p, li, th, td, figcaption, button, pre')].flatMap(element => {
        const text = element.textContent.trim()
        const isVisible = element.checkVisibility({ opacityProperty: true }) && !element.closest('.scene-description')
        const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM()!.a : 1
        const px = scale * parseFloat(getComputedStyle(element).fontSize)
        return text && isVisible && px > 0 && px < min ? [`“${text}” in ${px.toFixed(1)} px, at least ${min}`] : []
      }),
    minPx,
  )
}

/** Returns the problems of every click. The last click of each slide is also audited for accessibility. */
export async function checkPortrait(deck: Deck, minTextPx: number): Promise<string[]> {
  const { context, browserErrors } = await deck.open(SCREENS.phone)
  await context.addInitScript(AXE_SOURCE)
  const page = await context.newPage()
  await page.goto(`${deck.url}1?replay`)
  const problems: string[] = []
  for (const { no, title, clicks } of deck.slides) {
    for (let click = 0; click <= clicks; click++) {
      if (no > 1 || click > 0) await control(page, 'Suivant').tap()
      else await control(page, 'Suivant').waitFor()
      await waitForSlide(page, no, click)
      const { height } = (await page.locator(`#slideshow .slidev-page-${no}`).boundingBox())!
      const found = [
        ...(height < MIN_HEIGHT_SHARE * SCREENS.phone.viewport.height ? [`only ${Math.round(height)} px high`] : []),
        ...(await findOverflows(page, no)),
        ...(await findSmallTexts(page, no, minTextPx)),
        ...(click === clicks ? await audit(page) : []),
        ...browserErrors.splice(0),
      ]
      problems.push(...found.map(problem => `slide ${no} “${title}” at click ${click}: ${problem}`))
    }
  }
  await context.close()
  return problems
}
