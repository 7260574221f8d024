/** Tests a deck that is built for, and served from, a sub-path (`BASE`). */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { serveDist } from '../../scripts/build/server.ts'
import { BASE, buildPublicDeck, openDeepLinks, removeBuilds, withBuildPage } from './public-builds.ts'
import { waitForSlide, displayedDigest, startDeck } from './support.ts'

let buildFolder: string
beforeAll(async () => {
  buildFolder = await buildPublicDeck('')
})
afterAll(removeBuilds)

it('a public build works under a base path', () =>
  withBuildPage(buildFolder, (page, { url }) => openDeepLinks(page, url)))

it('two decks on one origin share no slide position, simulation state or blank screen', async () => {
  const deck = await startDeck()
  const basePathServer = await serveDist(buildFolder, { port: 0, base: BASE })
  try {
    const { context, browserErrors } = await deck.open({ reducedMotion: 'no-preference' })
    // Serve the second deck from the first one's origin.
    const origin = new URL(deck.url).origin
    await context.route(
      url => url.href.startsWith(origin + BASE),
      async route => {
        await route
          .fetch({ url: route.request().url().replace(origin, new URL(basePathServer.url).origin) })
          .then(response => route.fulfill({ response }))
          // The page may close while prefetching.
          .catch(() => {})
      },
    )
    // The first slide with a simulation. Its digest is the hash of its displayed state, empty while it plays.
    const { no } = deck.slides.find(slide => slide.scenario) as OutlineSlide
    const open = async (pageUrl: string) => {
      const page = await context.newPage()
      await page.goto(pageUrl)
      await waitForSlide(page, no, 0)
      await expect.poll(() => displayedDigest(page, no)).not.toBe('')
      return page
    }
    const rootWindows = [await open(`${deck.url}presenter/${no}`), await open(`${deck.url}${no}`)]
    const basePathWindows = [await open(`${origin}${BASE}presenter/${no}`), await open(`${origin}${BASE}${no}`)]
    const digest = await displayedDigest(basePathWindows[0], no)
    await rootWindows[0].bringToFront()
    await rootWindows[0].locator(`#slideshow .slidev-page-${no} .timeline`).press('End')
    await Promise.all(
      rootWindows.map(page => expect.poll(() => displayedDigest(page, no)).not.toMatch(new RegExp(`^(${digest})?$`))),
    )
    await rootWindows[0].keyboard.press('PageDown')
    await rootWindows[0].keyboard.press('b')
    await rootWindows[1].locator('.blank-screen').waitFor()
    await Promise.all(rootWindows.map(page => waitForSlide(page, no, 1)))
    for (const page of basePathWindows) {
      await waitForSlide(page, no, 0)
      expect(await displayedDigest(page, no)).toBe(digest)
      expect(await page.locator('.blank-screen, .blank-mark').count()).toBe(0)
    }
    await basePathWindows[1].bringToFront()
    await basePathWindows[1].keyboard.press('PageDown')
    await basePathWindows[1].keyboard.press('PageDown')
    await Promise.all(basePathWindows.map(page => waitForSlide(page, no, 2)))
    for (const page of rootWindows) await waitForSlide(page, no, 1)
    await context.close()
    expect(browserErrors).toEqual([])
  } finally {
    await basePathServer.close()
    await deck.close()
  }
})
