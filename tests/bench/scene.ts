/** Script time per animation frame of a scene in headless Chromium. The baseline computes frames without rendering. */
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-chromium'
import { openEntry } from '../tools/page.ts'
import { frameTimeFigures, type Figure } from './figures.ts'
import type * as Entry from './pages/scene.ts'

const FRAME_COUNT = 360
const ENTRY = fileURLToPath(new URL('pages/scene.ts', import.meta.url))

/** The exports of `ENTRY`, a global that exists only in the browser. */
declare const page: typeof Entry

export async function measureScene(browser: Browser): Promise<Figure[]> {
  const tab = await openEntry(browser, ENTRY)
  const baselineTimesMs = await tab.page.evaluate(count => page.measure(false, count), FRAME_COUNT)
  const pendingTimes = tab.page.evaluate(count => page.measure(true, count), FRAME_COUNT)
  await tab.page.waitForFunction(() => page.countRenderedElements() > 0)
  const renderedTimesMs = await pendingTimes
  await tab.close()
  if (tab.browserErrors.length > 0) throw new Error(tab.browserErrors.join('\n'))
  return frameTimeFigures('scene', renderedTimesMs, baselineTimesMs)
}
