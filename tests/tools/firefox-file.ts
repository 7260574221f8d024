/** Opens the single-file deck from disk in two Firefox windows and checks every click. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { launch, type Page } from 'puppeteer-core'
import { expectedDigest } from '../e2e/frames.ts'
import { isShown } from '../e2e/support.ts'
import { readDeck } from '../../scripts/build/deck.ts'
import { writeSingleFile } from '../../scripts/build/build.ts'
import { deckOutline } from '../../scripts/editorial/outline.ts'

const TIMEOUT_MS = 15_000

/** @returns the number of clicks, and those where a window fell behind or showed a different frame from Node's */
export async function checkSingleFile(executablePath: string): Promise<{ clicks: number; failures: string[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'deck-file-'))
  const file = join(folder, 'deck.html')
  await writeSingleFile(file)
  // Reduced motion skips the animation between frames.
  const browser = await launch({
    browser: 'firefox',
    executablePath,
    headless: true,
    extraPrefsFirefox: { 'ui.prefersReducedMotion': 1 },
  })
  try {
    const { rows } = await deckOutline()
    const { slides } = await readDeck()
    const windows = {
      presenter: await browser.newPage({ type: 'window' }),
      projector: await browser.newPage({ type: 'window' }),
    }
    await windows.presenter.goto(`${pathToFileURL(file).href}#/presenter/1`)
    await windows.projector.goto(`${pathToFileURL(file).href}#/1`)
    const clickStates = rows.flatMap(row => Array.from({ length: row.clicks + 1 }, (_, click) => ({ ...row, click })))
    const failures: string[] = []
    for (const [i, { no, click, scenario }] of clickStates.entries()) {
      // The hash of the state that the slide's simulation must show, computed in Node.
      const digestInNode = scenario ? await expectedDigest(slides[no - 1].scenarios?.scenario ?? scenario, click) : ''
      const waitForClick = async (page: Page) => {
        await page.waitForFunction(isShown, { timeout: TIMEOUT_MS }, [no, click] as const)
        if (scenario)
          await page.waitForFunction(
            (slide, digest) =>
              document.querySelector<HTMLElement>(`#slideshow .slidev-page-${slide} .run`)?.dataset.digest === digest,
            { timeout: TIMEOUT_MS },
            no,
            digestInNode,
          )
      }
      if (i > 0) await windows[i % 2 ? 'presenter' : 'projector'].keyboard.press('PageDown')
      for (const [name, page] of Object.entries(windows)) {
        await waitForClick(page).catch(() => {
          failures.push(`slide ${no}, click ${click}: the ${name}’s window is at ${page.url().split('#')[1]}`)
        })
      }
    }
    return { clicks: clickStates.length, failures }
  } finally {
    await browser.close()
    rmSync(folder, { recursive: true, force: true })
  }
}
