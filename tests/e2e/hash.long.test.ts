/** A build with hash routing, a base path and a public URL, and without notes. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { checkAudienceButton } from './pair.ts'
import { BASE, buildPublicDeck, openDeepLinks, removeBuilds, withBuildPage } from './public-builds.ts'
import { waitForSlide, startDeck } from './support.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'

const PUBLIC_URL = `exemple.org${BASE}`

let buildFolder: string
beforeAll(async () => {
  buildFolder = await buildPublicDeck(PUBLIC_URL, '--router-mode', 'hash', '--without-notes')
})
afterAll(removeBuilds)

it('works under a base path with hash routing, and says when it was built without notes', async () => {
  await withBuildPage(buildFolder, async (page, { url, slides }) => {
    await openDeepLinks(page, `${url}#/`)
    // The third slide's anchor on the reading page (`/lire`); `address` is the slide's alias.
    const thirdAnchor = `diapositive-${slides[2].address}`
    await page.goto(`${url}#/lire`)
    await page.locator('.lire.interactive').waitFor()
    expect(await page.locator('.lire header').textContent()).toContain('sans les notes')
    expect(await page.locator('.lire').getByText('Bonjour à toutes').count()).toBe(0)
    expect(await page.locator('.lire-slide').count()).toBe(slides.length)
    await page.locator('.lire-menu summary').click()
    await page.locator(`details a[href="#${thirdAnchor}"]`).click()
    expect(new URL(page.url()).hash).toBe(`#/lire#${thirdAnchor}`)
    // The anchor works in a new tab, and the scroll position survives a reload.
    const newTab = await page.context().newPage()
    await newTab.goto(page.url())
    await expect.poll(() => newTab.evaluate(() => document.activeElement?.id)).toBe(thirdAnchor)
    await newTab.close()
    await page.reload()
    await page.locator(`.lire-menu a[href$="/${slides[2].address}?replay=1"]`).click()
    await page.locator('#slideshow .slidev-page-3 .slidev-layout').waitFor()
  })
})

it('printed links of a hash-routed build open in both router modes', async () => {
  const printedLinks: string[] = []
  let simulationSlide: OutlineSlide
  await withBuildPage(buildFolder, async (page, { url, slides }) => {
    // A slide with a simulation. In print, it links to a replay of that simulation.
    simulationSlide = slides.find(slide => slide.scenario && slide.clicks > 0)!
    await page.goto(`${url}?print=cases#/print`)
    printedLinks.push(
      (await page.locator(`.slidev-page-${simulationSlide.no} a.run-address`).getAttribute('href')) ?? '',
    )
    await page.goto(`${url}?print#/handout`)
    printedLinks.push(
      (await page.locator(`.paper-figure a[href$="/${simulationSlide.address}"]`).getAttribute('href')) ?? '',
    )
  })
  expect(printedLinks.filter(each => !each.startsWith(`https://${PUBLIC_URL}#/`))).toEqual([])
  for (const deck of [await startDeck(buildFolder, BASE), await startDeck()]) {
    const { context, browserErrors } = await deck.open()
    // One window per URL: changing only the fragment would not reload the page.
    const [replayPage, slidePage] = [await context.newPage(), await context.newPage()]
    for (const [i, page] of [replayPage, slidePage].entries())
      await page.goto(printedLinks[i].replace(`https://${PUBLIC_URL}`, deck.url))
    await replayPage.locator('main.run svg.scene').waitFor()
    expect(await replayPage.locator('.error, .notice').count()).toBe(0)
    // Handout links open the slide at click 0.
    await waitForSlide(slidePage, simulationSlide!.no, 0)
    expect(browserErrors).toEqual([])
    await context.close()
    await deck.close()
  }
})

it('opens the audience window under the base path', async () => {
  await withBuildPage(buildFolder, async (page, { url, slides }) => {
    expect((await checkAudienceButton(page, slides, `${url}#/`)).url()).toContain(`${url}#/`)
  })
})
