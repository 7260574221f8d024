/** Script time per animation frame of a scene in headless Chromium. The baseline computes frames without rendering. */
import { fileURLToPath } from 'node:url'
import { launchBrowser } from '../scripts/build/browser.ts'
import { openEntry } from '../scripts/test/page.ts'
import { frameTimeFigures, type Figure } from './figures.ts'
import type * as Entry from './pages/scene.ts'

const FRAME_COUNT = 360
const ENTRY = fileURLToPath(new URL('pages/scene.ts', import.meta.url))

declare const page: typeof Entry

export async function measureScene(frameCount = FRAME_COUNT): Promise<Figure[]> {
  const browser = await launchBrowser()
  try {
    const tab = await openEntry(browser, ENTRY)
    const baselineTimesMs = await tab.page.evaluate(count => page.measure(false, count), frameCount)
    const pendingTimes = tab.page.evaluate(count => page.measure(true, count), frameCount)
    await tab.page.waitForFunction(() => page.countRenderedElements() > 0)
    const renderedTimesMs = await pendingTimes
    if (tab.browserErrors.length > 0) throw new Error(tab.browserErrors.join('\n'))
    return frameTimeFigures('scene', renderedTimesMs, baselineTimesMs)
  } finally {
    await browser.close()
  }
}
