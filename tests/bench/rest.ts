/** What a slide costs while the speaker talks over its steady flows. */
import type { Browser, Page } from 'playwright-chromium'
import { figure, summarizeRounds, type Figure, type Round } from './figures.ts'
import type { SiteUrls } from './site.ts'

export const RESTING_SLIDES = ['battements', 'site-eteint', 'a-vous']
const PROJECTOR = { viewport: { width: 1280, height: 720 } }
const ROUNDS = 3
const FRAME_COUNT = 300
/** Slidev preloads the other slides three seconds after it has started. */
const SETTLE_MS = 12_000
const TALK_MINUTES = 51
const FRAMES_PER_MINUTE = 3_600
const MOVING_SHAPES = '#slideshow :is(.flow .message, .timer):visible'

export async function measureRest(browser: Browser, { talk }: Pick<SiteUrls, 'talk'>): Promise<Figure[]> {
  const figures: Figure[] = []
  for (const alias of RESTING_SLIDES) {
    const slide = await browser.newPage(PROJECTOR)
    await slide.goto(talk + alias)
    await slide.waitForTimeout(SETTLE_MS)
    const shapeCount = await slide.locator(MOVING_SHAPES).count()
    if (shapeCount === 0) throw new Error(`Nothing moves on ${alias}.`)
    const bare = await openBarePage(browser, shapeCount)
    const rounds: Round[] = []
    for (let round = 0; round < ROUNDS; round++) rounds.push([await busyPerFrame(slide), await busyPerFrame(bare)])
    await bare.close()
    figures.push(summarizeRounds(`rest-${alias}`, 'ms', rounds))
    if (alias === RESTING_SLIDES.at(-1)) {
      const heapAtStart = await heapAfter(slide, 1)
      figures.push(figure('rest-memory', 'bytes', await heapAfter(slide, TALK_MINUTES), heapAtStart))
    }
    await slide.close()
  }
  return figures
}

async function openBarePage(browser: Browser, shapeCount: number): Promise<Page> {
  const page = await browser.newPage(PROJECTOR)
  await page.setContent(`<svg viewBox="0 0 1168 540">${'<circle r="20" />'.repeat(shapeCount)}</svg>`)
  await page.evaluate(() => {
    const shapes = document.querySelectorAll('circle')
    requestAnimationFrame(function move() {
      shapes.forEach((shape, i) => shape.setAttribute('transform', `translate(${(Date.now() / 4 + 90 * i) % 1168} 90)`))
      requestAnimationFrame(move)
    })
  })
  return page
}

/** The CPU time of the page's main thread, ms. */
async function busyPerFrame(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.evaluate(async count => {
    for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame)
  }, FRAME_COUNT)
  const { metrics } = await session.send('Performance.getMetrics')
  await session.detach()
  return (1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value) / FRAME_COUNT
}

/** Plays every frame of these minutes at once, by replacing the page's clock. Counts scripts' objects and the DOM. */
async function heapAfter(page: Page, minutes: number): Promise<number> {
  await page.evaluate(
    async ([frameCount, frameMs]) => {
      const realRequest = requestAnimationFrame.bind(window)
      const pending: FrameRequestCallback[] = []
      let now = Date.now()
      Date.now = () => Math.round(now)
      window.requestAnimationFrame = callback => pending.push(callback)
      await new Promise(realRequest)
      for (let frame = 0; frame < frameCount; frame++) {
        if (pending.length === 0) throw new Error('The scene has stopped moving.')
        now += frameMs
        for (const callback of pending.splice(0)) callback(performance.now())
        await (frame % 1_000 === 0 ? new Promise(realRequest) : Promise.resolve())
      }
      window.requestAnimationFrame = realRequest
      for (const callback of pending) realRequest(callback)
    },
    [minutes * FRAMES_PER_MINUTE, 60_000 / FRAMES_PER_MINUTE],
  )
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize, embedderHeapUsedSize } = await session.send('Runtime.getHeapUsage')
  return usedSize + embedderHeapUsedSize
}
