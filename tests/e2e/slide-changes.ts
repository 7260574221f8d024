/** Watches a change of slide frame by frame. */
import type { Page } from 'playwright-chromium'
import { waitForFrames } from './support.ts'

/** Vue keeps a slide that leaves for two frames, even without a transition. */
const FRAMES_AFTER_CHANGE = 4

/** The greatest number of slides that each window draws in one frame, while `change` runs. */
export async function mostSlidesAtOnce(pages: readonly Page[], change: () => Promise<void>): Promise<number[]> {
  const counters = await Promise.all(pages.map(page => page.evaluateHandle(startCounting)))
  await change()
  await Promise.all(pages.map(page => waitForFrames(page, FRAMES_AFTER_CHANGE)))
  return Promise.all(counters.map(counter => counter.evaluate(({ stop }) => stop())))
}

/** Runs in the browser. */
function startCounting() {
  let most = 0
  let frame = requestAnimationFrame(count)
  function count(): void {
    const drawn = [...document.querySelectorAll('#slideshow > .slidev-page')].filter(slide => slide.checkVisibility())
    most = Math.max(most, drawn.length)
    frame = requestAnimationFrame(count)
  }
  return {
    stop() {
      cancelAnimationFrame(frame)
      return most
    },
  }
}
