/** Checks that another browser engine makes of the slides of `tall-slides.ts` what Chromium does. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describeFaults, measureSlides, type DrawnSlide } from '../../core/paper/overflow.ts'
import { serveDist } from '../../scripts/build/server.ts'
import { buildTallSlides, leastImageHeightOf, SLIDES } from '../e2e/tall-slides.ts'
import { waitForClick } from './engine-talk.ts'
import type { Engine, Tab } from './engine.ts'

/** A diagram or an image comes after its slide. */
const ATTEMPTS = 50
const POLL_MS = 200

/** @returns the slides that have a wrong warning, or too small an image */
export async function checkTallSlides(engine: Engine): Promise<string[]> {
  const root = mkdtempSync(join(realpathSync(tmpdir()), 'deck-tall-'))
  try {
    await buildTallSlides(root)
    const server = await serveDist(join(root, 'dist'), { port: 0 })
    return await checkEachSlide(engine, server.url).finally(server.close)
  } finally {
    rmSync(root, { recursive: true })
  }
}

async function checkEachSlide(engine: Engine, url: string): Promise<string[]> {
  const tab = await engine.open(`${url}1?replay=0`)
  await waitForClick([tab], { no: 1, click: 0 })
  const failures: string[] = []
  for (const [index, [alias, { clicks = 0 }]] of Object.entries(SLIDES).entries()) {
    const no = index + 2
    for (let click = 0; click <= clicks; click++) {
      await tab.pressPageDown()
      await waitForClick([tab], { no, click })
    }
    let failure = await failureOf(tab, alias, no)
    for (let attempt = 1; failure && attempt < ATTEMPTS; attempt++) {
      await sleep(POLL_MS)
      failure = await failureOf(tab, alias, no)
    }
    if (failure) failures.push(`${alias}: ${failure}`)
  }
  await tab.close()
  return failures
}

async function failureOf(tab: Tab, alias: string, no: number): Promise<string | null> {
  const slide = `document.querySelector('#slideshow .slidev-page-${no}')`
  const [drawn] = (await tab.evaluate(`(${measureSlides})([${slide}])`)) as DrawnSlide[]
  const [warning, expected] = [describeFaults(drawn), SLIDES[alias].warning]
  const isWarningRight = expected ? expected.test(warning ?? '') : warning === null
  if (!isWarningRight) return warning ?? 'no warning'
  const imageHeight = (await tab.evaluate(`(${imageHeightOf})(${slide})`)) as number
  return imageHeight < leastImageHeightOf(SLIDES[alias]) ? `its image is ${imageHeight} px high` : null
}

/** In px of the slide. Runs in the browser. */
function imageHeightOf(slide: HTMLElement): number {
  const canvas = slide.parentElement!
  const screenPxPerPx = canvas.getBoundingClientRect().height / canvas.offsetHeight
  return Math.round((slide.querySelector('img')?.getBoundingClientRect().height ?? 0) / screenPxPerPx)
}
