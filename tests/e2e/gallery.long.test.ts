/**
 * Opens each built-in scenario from the gallery of the `/labo` page. At each cue, the hash of the displayed state
 * (frame digest) must match the one computed in Node.
 */
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { frameAt, openRun, playStory } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { startDeck, type Deck } from './support.ts'

let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

/** The time and frame digest of each cue, computed in Node. */
async function framesInNode(scenario: Scenario): Promise<string[]> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  playStory(run)
  return run.cues.map(({ at }) => `${at} ${digestOf(frameAt(run, at))} drawn`)
}

/** The time and frame digest of each cue in the page, stepping with the "next cue" button. */
const framesInPage = (page: Page, title: string) =>
  page.evaluate(async cardTitle => {
    const waitFor = async <T>(condition: () => T | null | undefined | false | ''): Promise<T> => {
      for (let tries = 0; tries < 900; tries++) {
        const found = condition()
        if (found) return found
        await new Promise(done => requestAnimationFrame(done))
      }
      throw new Error(
        `${cardTitle}: waited in vain for ${condition}; the page says ${document.querySelector('main.run')?.textContent?.slice(0, 200)}`,
      )
    }
    const query = (selector: string) => document.querySelector<HTMLElement>(selector)
    location.hash = 'histoires'
    const search = (await waitFor(() => query('.gallery input'))) as HTMLInputElement
    search.value = cardTitle
    search.dispatchEvent(new Event('input'))
    const card = await waitFor(() =>
      [...document.querySelectorAll<HTMLElement>('.gallery a')].find(
        a => a.querySelector('strong')?.textContent === cardTitle,
      ),
    )
    card.click()
    const nextCueButton = await waitFor(() => [...document.querySelectorAll<HTMLButtonElement>('.cues button')].at(-1))
    const frames: string[] = []
    for (let lastDigest = ''; ;) {
      const { dataset } = query('main.run')!
      const digest = await waitFor(
        () =>
          dataset.digest !== lastDigest &&
          query('.cues span')!.textContent.startsWith(`${frames.length + 1} sur`) &&
          dataset.digest,
      )
      frames.push(
        `${dataset.at} ${digest} ${query('svg.scene')!.querySelectorAll('text').length > 2 ? 'drawn' : 'empty'}`,
      )
      if (nextCueButton.disabled) return frames
      lastDigest = digest
      nextCueButton.click()
    }
  }, title)

it('plays each gallery scenario to its last cue, with the frames that Node computes', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.goto(`${deck.url}labo#histoires`)
  await page.locator('.gallery').waitFor()
  const mismatches: string[] = []
  for (const scenario of scenarios) {
    const [inNode, inPage] = [await framesInNode(scenario), await framesInPage(page, scenario.title)]
    for (const [cue, frame] of inNode.entries())
      if (inPage[cue] !== frame) mismatches.push(`${scenario.id}, cue ${cue}: ${inPage[cue]} instead of ${frame}`)
    if (inPage.length !== inNode.length)
      mismatches.push(`${scenario.id}: ${inPage.length} cues instead of ${inNode.length}`)
  }
  await context.close()
  expect(mismatches).toEqual([])
  expect(browserErrors).toEqual([])
})
