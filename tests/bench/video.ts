/** Benchmarks the video export in headless Chromium. The baseline is the video's own duration. */
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-chromium'
import type * as Entry from '../e2e/pages/share.ts'
import { openEntry } from '../tools/page.ts'
import { figure, type Figure } from './figures.ts'

const ENTRY = fileURLToPath(new URL('../e2e/pages/share.ts', import.meta.url))
const DURATION_MS = 8_000

/** The exports of `ENTRY`, a global that exists only in the browser. */
declare const page: typeof Entry

export async function measureVideo(browser: Browser): Promise<Figure> {
  const tab = await openEntry(browser, ENTRY)
  const encodingMs = await tab.page.evaluate(async durationMs => {
    const start = performance.now()
    const { type, extension } = await page.squareVideo(durationMs)
    if (type === '') throw new Error(`The export failed: ${extension}`)
    return performance.now() - start
  }, DURATION_MS)
  await tab.close()
  return figure('video', 'ms', encodingMs, DURATION_MS)
}
