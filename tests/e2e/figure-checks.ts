/** Scrolls through the article and tries every choice, checking that each figure is legible and keeps its size. */
import type { BrowserContextOptions, Locator } from 'playwright-chromium'
import type { Deck } from './support.ts'

export const READER_SCREENS = {
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
  laptop: { viewport: { width: 1440, height: 800 } },
} satisfies Record<string, BrowserContextOptions>

const MIN_TEXT_PX = 12
/** Of the chapter menu, which stays at the top. */
const MENU_HEIGHT_PX = 44

/** Runs in the browser. */
function findFaults(figure: Element, { minTextPx, menuHeightPx }: Record<string, number>): string[] {
  const isShown = (element: Element) =>
    element.checkVisibility({ opacityProperty: true }) && !element.closest('.visually-hidden, .sr-only')
  const labels = [...figure.querySelectorAll('*')].filter(
    element => isShown(element) && [...element.childNodes].some(node => node instanceof Text && node.data.trim()),
  )
  const faults = labels.flatMap(label => {
    const { left, right, width } = label.getBoundingClientRect()
    const matrix = label instanceof SVGGraphicsElement ? label.getScreenCTM()! : null
    // A whole slide is scaled down by a transform. `offsetWidth` is rounded, so a small difference is no scale.
    const ratio = width / (label as HTMLElement).offsetWidth
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : ratio < 0.9 ? ratio : 1
    const px = scale * parseFloat(getComputedStyle(label).fontSize)
    const text = `“${label.textContent!.trim()}”`
    if (px > 0 && px < minTextPx) return [`${text} in ${px.toFixed(1)} px, at least ${minTextPx}`]
    return left < -1 || right > innerWidth + 1 ? [`${text} leaves the screen`] : []
  })
  for (const cell of figure.querySelectorAll('[role="cell"]'))
    if (cell.scrollWidth > cell.clientWidth + 1) faults.push(`“${cell.textContent.trim()}” leaves its column`)
  const result = figure.querySelector('.result')
  if (result && result.scrollHeight > result.clientHeight + 1) faults.push('its result does not fit its line')
  if (result && figure.clientHeight > innerHeight - menuHeightPx) faults.push('it does not fit the screen')
  return faults
}

export const heightOf = (figure: Locator): Promise<number> => figure.evaluate(element => element.clientHeight)

export async function scrollToFigure(figure: Locator): Promise<void> {
  await figure.evaluate(element => element.scrollIntoView({ block: 'center' }))
  await figure.locator('svg.scene, svg.drawing, .slidev-layout, .lane').first().waitFor()
}

/** With reduced motion, so that each figure and each choice shows its outcome at once. */
export async function checkFigures(deck: Deck, screen: BrowserContextOptions): Promise<string[]> {
  const { context, browserErrors } = await deck.open(screen)
  const page = await context.newPage()
  await page.goto(`${deck.url}lire/`)
  await page.locator('.interactive').waitFor()
  await page.evaluate(() => document.fonts.ready)
  for (const summary of await page.locator('.chapter > .fold > summary').all()) await summary.click()
  const figures = await page.locator('.lire-frame:visible').all()
  const reservedHeights = await Promise.all(figures.map(heightOf))
  const problems = figures.length === 0 ? ['the article has no figure'] : []

  for (const [i, figure] of figures.entries()) {
    const title = await figure.evaluate(element => element.closest('article')?.ariaLabel)
    const check = async (state: string) => {
      const found = await figure.evaluate(findFaults, { minTextPx: MIN_TEXT_PX, menuHeightPx: MENU_HEIGHT_PX })
      const height = await heightOf(figure)
      if (Math.abs(height - reservedHeights[i]) > 1)
        found.push(`its height goes from ${reservedHeights[i]} to ${height} px`)
      problems.push(...[...found, ...browserErrors.splice(0)].map(fault => `“${title}”, ${state}: ${fault}`))
    }
    await scrollToFigure(figure)
    await page.waitForFunction(
      element =>
        [...element!.querySelectorAll<HTMLElement>('[data-waitfor]')].every(part =>
          part.querySelector(part.dataset.waitfor || '*'),
        ),
      await figure.elementHandle(),
    )
    // With reduced motion, « Jouer » takes a run that waits straight to its key frame.
    for (const play of await figure.locator('.play').all()) await play.click()
    await check('key frame')

    const results = new Set<string>()
    const choices = await figure.locator('.choice').all()
    for (const choice of choices) {
      await choice.click()
      await choice.and(page.locator('[aria-pressed=true]')).waitFor()
      results.add(await figure.locator('.result').innerText())
      await check(`choice “${await choice.innerText()}”`)
    }
    if (results.size < choices.length) problems.push(`“${title}”: two choices have the same result`)
    if (choices.length > 0) {
      await figure.getByRole('button', { name: 'Revenir au départ' }).click()
      await figure.locator('[aria-pressed=true]').waitFor({ state: 'detached' })
      await check('start')
    }
  }
  await context.close()
  return problems
}
