/**
 * Tests the reading page (`/lire`), the talk as an article: content, search, embedded runs, accessibility and small
 * screens.
 */
import { createRequire } from 'node:module'
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { scenarios } from '../support/scenarios.ts'
import { countForSuite, isLongSuite } from '../support/amount.ts'
import { readLink } from '../support/links.ts'
import { scrollToFigure } from './figure-checks.ts'
import { normalizeSpaces } from './pdf.ts'
import { startDeck, waitForFrames, type Deck } from './support.ts'

const AXE_PATH = createRequire(import.meta.url).resolve('axe-core')
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

let deck: Deck

beforeAll(async () => {
  deck = await startDeck()
})
afterAll(() => deck?.close())

async function openReadingPage(page: Page, path = 'lire'): Promise<void> {
  await page.goto(deck.url + path, { waitUntil: 'commit' })
  await page.locator('.interactive').waitFor()
}

/** Runs `action`, then waits until the page has saved its reading position, which it does once scrolling stops. */
async function waitForSavedPosition(page: Page, action: () => Promise<unknown>): Promise<void> {
  await page.evaluate(() => history.replaceState({ ...history.state, reading: undefined }, ''))
  await action()
  await page.waitForFunction(() => history.state.reading)
}

it('has every slide in order, under its chapter, with headings in order and its landmarks', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const titles = await page.locator('.lire-slide').evaluateAll(all => all.map(each => each.ariaLabel!))
  expect(titles.map(title => normalizeSpaces(title).trim())).toEqual(
    deck.slides.map(outlineSlide => normalizeSpaces(outlineSlide.title)),
  )
  const levels = await page
    .locator('.lire :is(h1, h2, h3, h4, h5, h6):not([aria-hidden=true] *, .sheet *)')
    .evaluateAll(all => all.map(each => Number(each.tagName[1])))
  expect(levels.filter(level => level === 1)).toEqual([1])
  expect(levels[0]).toBe(1)
  expect(levels.filter((level, i) => i > 0 && level > levels[i - 1] + 1)).toEqual([])
  // One h2 per chapter, plus the summary sheet, the glossary and the sources.
  expect(levels.filter(level => level === 2)).toHaveLength(
    new Set(deck.slides.map(outlineSlide => outlineSlide.chapter)).size + 3,
  )
  for (const landmark of ['main', 'nav[aria-label]', '[role=search][aria-label]', 'header', '.skip'])
    expect(await page.locator(`.lire ${landmark}`).count(), landmark).toBeGreaterThan(0)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('shows the speech of a slide without a written version, without private notes or markers', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const content = (await page.locator('.lire-slide').allTextContents()).map(normalizeSpaces)
  expect(content[0]).toContain('Bonjour à toutes')
  // [A] and [B] name the speakers, and [privé] … [/privé] encloses a private note.
  for (const text of content) expect(text).not.toMatch(/\[(?:click|privé|\/privé|A|B)\]|Si une scène ne bouge pas/)
  await context.close()
})

it('follows the reader with its address and its links to the lab and to the player', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const menu = page.locator('.lire-menu')
  const lab = menu.getByRole('link', { name: /^Labo/ })
  const titled = deck.slides.filter(slide => slide.no > 1)
  const [still, ...runs] = [
    titled.find(slide => !slide.scenario)!,
    ...titled.filter(slide => slide.scenario).slice(0, 3),
  ]
  for (const { address, scenario } of [still, ...runs]) {
    await page.locator(`#diapositive-${address}`).evaluate(heading => heading.scrollIntoView())
    await expect.poll(() => new URL(page.url()).hash).toBe(`#diapositive-${address}`)
    expect(await lab.count()).toBe(scenario ? 1 : 0)
    if (!scenario) continue
    const [path, fragment] = (await lab.getAttribute('href'))!.split('#')
    expect(path).toBe('/labo')
    expect(readLink(fragment, id => scenarios.find(s => s.id === id))).toMatchObject({
      ok: true,
      run: { at: 0, cue: 0, log: [], scenario: { id: scenario } },
    })
  }
  await menu.getByRole('link', { name: /^Diapositive/ }).click()
  await page.locator(`html[data-replay] #slideshow .slidev-page-${runs.at(-1)!.no} .slidev-layout`).waitFor()
  await context.close()
})

it('shows a source in place, and leads the keyboard to its note', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const call = page.getByRole('link', { name: 'Source 2', exact: true }).first()
  await call.click()
  expect(await page.locator('.term-card').textContent()).toContain(await page.locator('#source-2').textContent())
  await call.press('Enter')
  await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe('source-2')
  await context.close()
})

it('links each term of the glossary at most once', async () => {
  const { context } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const hrefs = await page.locator('.lire a.term').evaluateAll(all => all.map(a => a.getAttribute('href')!))
  expect(hrefs.length).toBeGreaterThan(10)
  expect(new Set(hrefs).size).toBe(hrefs.length)
  const ids = await page.locator('.lire-glossary dt').evaluateAll(all => all.map(each => `#${each.id}`))
  expect(hrefs.filter(href => !ids.includes(href))).toEqual([])
  await context.close()
})

it('shows a definition in place until Escape, a tap elsewhere or a timeout', async () => {
  const { context, browserErrors } = await deck.open(PHONE)
  const page = await context.newPage()
  await openReadingPage(page)
  const term = page.locator('.lire-slide a.term').first()
  const card = page.locator('.term-card')
  await term.tap()
  await card.waitFor()
  const content = normalizeSpaces((await card.locator('p').last().textContent()) ?? '')
  expect(content.length).toBeGreaterThan(20)
  expect(normalizeSpaces((await page.locator('.term-card + [role=status]').textContent()) ?? '')).toContain(content)
  // The address follows the scroll, but must not lead to the glossary.
  expect(new URL(page.url()).hash).toMatch(/^(?:#chapitre-1)?$/)
  await page.touchscreen.tap(380, 300)
  await card.waitFor({ state: 'hidden' })
  // Only the long suite waits for the ten-second timeout.
  if (isLongSuite()) {
    await term.tap()
    await card.waitFor()
    await card.waitFor({ state: 'hidden' })
  }
  await term.press('Enter')
  await card.waitFor()
  await page.keyboard.press('Escape')
  await card.waitFor({ state: 'hidden' })
  await context.close()
  expect(browserErrors).toEqual([])
})

it('plays an embedded run, and keeps user actions and scroll position across a reload', async () => {
  const { context, browserErrors } = await deck.open({ ...PHONE, reducedMotion: 'no-preference' })
  const page = await context.newPage()
  await openReadingPage(page)
  const [firstRun, secondRun] = [0, 1].map(i => page.locator('.run-figure').nth(i))
  await scrollToFigure(firstRun)
  const siteB = firstRun.getByRole('button', { name: /^Site B/ })
  await siteB.press('Enter')
  await siteB.getByText('éteint').waitFor()

  const top = () => secondRun.evaluate(each => each.getBoundingClientRect().top)
  await waitForSavedPosition(page, () => secondRun.evaluate(each => each.scrollIntoView()))
  const before = await top()
  for (const viewport of [{ width: 844, height: 390 }, PHONE.viewport])
    await waitForSavedPosition(page, () => page.setViewportSize(viewport))
  await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThan(40)

  await page.reload()
  await page.locator('.interactive').waitFor()
  await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThan(40)
  await scrollToFigure(firstRun)
  await siteB.getByText('éteint').waitFor()

  // Invalid stored state is ignored.
  await page.addInitScript(() => {
    for (const name of Object.keys(sessionStorage)) sessionStorage.setItem(name, '{"cue":1}')
  })
  await page.reload()
  await page.locator('.interactive').waitFor()
  await scrollToFigure(firstRun)
  expect(await siteB.textContent()).not.toContain('éteint')
  await context.close()
  expect(browserErrors).toEqual([])
})

it('restores the scroll position after a reload and on return from the lab or glossary', async () => {
  const { context } = await deck.open(PHONE)
  const page = await context.newPage()
  await openReadingPage(page)
  const slide = page.locator('.lire-slide').nth(20)
  const top = () => slide.evaluate(each => each.getBoundingClientRect().top)
  await waitForSavedPosition(page, () =>
    slide.evaluate(each => scrollTo(0, each.getBoundingClientRect().top + scrollY + 150)),
  )
  await expect.poll(() => page.locator('.lire-menu summary').textContent()).toContain(`${deck.slides[20].chapter} · `)
  const expectSamePosition = () => expect.poll(async () => Math.abs((await top()) + 150)).toBeLessThan(20)
  await page.reload()
  await page.locator('.interactive').waitFor()
  await expectSamePosition()
  await page.locator('.site-links a[href="/labo"]').evaluate(link => (link as HTMLElement).click())
  await page.waitForURL(/labo/)
  await page.goBack()
  await page.locator('.interactive').waitFor()
  await expectSamePosition()
  await page
    .locator('.lire-contents a[href="#glossaire"]')
    .first()
    .evaluate(link => (link as HTMLElement).click())
  await expect.poll(() => new URL(page.url()).hash).toBe('#glossaire')
  await page.goBack()
  await expectSamePosition()
  await context.close()
})

it('goes to an anchor that the reader enters in the open page, and returns on Back', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  const slides = page.locator('.lire-slide')
  const expectAtTop = (index: number) =>
    expect.poll(() => slides.nth(index).evaluate(each => Math.abs(each.getBoundingClientRect().top))).toBeLessThan(160)
  for (const index of [20, 5]) {
    const anchor = await slides.nth(index).locator('> .anchor').getAttribute('id')
    // A slide's alias is the id of no element, so the browser cannot go there by itself.
    await waitForSavedPosition(page, () => page.goto(`${deck.url}lire#${anchor!.replace('diapositive-', '')}`))
    await expectAtTop(index)
  }
  await page.goBack()
  await expectAtTop(20)
  await context.close()
  expect(browserErrors).toEqual([])
})

it.each([
  ['further down', 3000],
  ['back to the top', -1_000_000],
])('stays where a reader scrolled after a reload and before the scripts: %s', async (_, deltaY) => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page, 'lire/')
  const slides = page.locator('.lire-slide')
  await waitForSavedPosition(page, () => slides.nth(5).evaluate(slide => slide.scrollIntoView()))
  let sendScripts = () => {}
  const scripts = new Promise<void>(resolve => (sendScripts = resolve))
  await page.route('**/assets/index-*.js', route => scripts.then(() => route.continue()))
  await page.reload({ waitUntil: 'commit' })
  await page.locator('#glossaire').waitFor()
  await page.waitForFunction(() => scrollY > 0 && document.fonts.status === 'loaded')
  const currentY = () => page.evaluate(() => scrollY)
  const reloadedY = await currentY()
  await page.mouse.wheel(0, deltaY)
  const chosenY = Math.max(0, reloadedY + deltaY)
  await expect.poll(async () => Math.abs((await currentY()) - chosenY)).toBeLessThan(100)
  sendScripts()
  await page.locator('.interactive').waitFor()
  await waitForFrames(page, 5)
  expect(Math.abs((await currentY()) - chosenY)).toBeLessThan(100)
  await context.close()
  expect(browserErrors).toEqual([])
})

it('searches regardless of case and accents, leads to what it found, and clears on Escape', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await openReadingPage(page)
  await page.evaluate(() => document.querySelectorAll('.lire-slide')[19].scrollIntoView())
  await page.keyboard.press('/')
  await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe('lire-recherche')
  await page.keyboard.type('MAJORITE ecriture')
  const results = page.locator('.lire-menu .results a')
  const status = page.locator('.lire-search [role=status]')
  await expect.poll(() => page.locator('.lire-slide mark').allTextContents()).toContain('écriture')
  expect(await status.textContent()).toMatch(new RegExp(`^${await results.count()}\\s`))
  const href = (await results.first().getAttribute('href'))!
  await page.keyboard.press('Enter')
  await expect.poll(() => page.evaluate(() => `#${document.activeElement?.id}`)).toBe(href)
  expect(await results.first().isVisible()).toBe(false)
  const marks = await page.locator(`.lire-slide:has(${href}) mark`).allTextContents()
  expect(marks.map(mark => mark.toLowerCase())).toEqual(expect.arrayContaining(['majorité', 'écriture']))

  await page.keyboard.press('/')
  await page.locator('#lire-recherche').fill('fencing')
  await expect.poll(() => results.first().getAttribute('href')).toBe('#terme-eteindre-pour-de-bon')
  await page.locator('#lire-recherche').fill('zzzz')
  await expect.poll(() => status.textContent()).toBe('aucun résultat')
  await page.locator('#lire-recherche').fill('quorum')
  await page.locator('.lire-slide mark').first().waitFor()
  await page.keyboard.press('Escape')
  await expect.poll(() => page.locator('mark').count()).toBe(0)
  await context.close()
  expect(browserErrors).toEqual([])
})

// `.still` is a slide's picture, which holds a copy of the slide while it is mounted.
it('on a phone, renders only the slides near the viewport, and stops animating if the reader asks', async () => {
  const { context, browserErrors } = await deck.open({ ...PHONE, reducedMotion: 'no-preference' })
  const page = await context.newPage()
  await page.addInitScript(() => {
    const countingWindow = window as unknown as { frames: number }
    countingWindow.frames = 0
    const originalRequest = window.requestAnimationFrame.bind(window)
    window.requestAnimationFrame = callback =>
      originalRequest(now => {
        countingWindow.frames++
        callback(now)
      })
  })
  const simulationSlide = deck.slides.find(outlineSlide => outlineSlide.scenario)!
  await openReadingPage(page, `lire#diapositive-${simulationSlide.address}`)
  await page.locator('.run-figure .scene').first().waitFor()
  expect(await page.locator('.still > *, .run-figure .scene').count()).toBeLessThanOrEqual(8)
  await page.locator('.lire-menu summary').first().click()
  await page.getByRole('checkbox', { name: 'Animer le trafic' }).uncheck()
  const frames = () => page.evaluate(() => (window as unknown as { frames: number }).frames)
  // The count includes the frames that this test asks for.
  const countPageFrames = async () => {
    const before = await frames()
    await waitForFrames(page, 60)
    return (await frames()) - before - 60
  }
  await expect.poll(countPageFrames).toBe(0)
  await context.close()
  expect(browserErrors).toEqual([])
})

// CI uses the first screen size, and the long suite all three.
describe.each(
  [
    [360, 740],
    [390, 844],
    [1366, 768],
  ].slice(0, countForSuite(1, 3)),
)('at %i × %i', (width, height) => {
  it('fits the screen, and axe finds nothing serious', async () => {
    const { context, browserErrors } = await deck.open({ viewport: { width, height } })
    const page = await context.newPage()
    await openReadingPage(page)
    await page.locator('details').evaluateAll(all =>
      all.forEach(each => {
        ;(each as HTMLDetailsElement).open = true
      }),
    )
    // The summary's table and snippets scroll sideways in their own boxes.
    const overflow = await page.evaluate(() => ({
      page: document.documentElement.scrollWidth,
      out: [...document.querySelectorAll('.lire *')]
        .filter(
          each =>
            !each.closest('.still, .sheet, table *, pre[tabindex] > *') &&
            each.getBoundingClientRect().right > innerWidth + 0.5,
        )
        .map(each => each.outerHTML.slice(0, 120)),
    }))
    expect(overflow).toEqual({ page: width, out: [] })
    const smallTargets = await page
      .locator('.lire :is(a, summary, input):not(.term)')
      .evaluateAll(all =>
        all
          .filter(
            each =>
              each.checkVisibility() &&
              !each.closest('p:not(.ways), h2, h3, .summary-text, .sheet, .skip') &&
              each.getBoundingClientRect().height < 24,
          )
          .map(each => each.outerHTML.slice(0, 120)),
      )
    expect(smallTargets).toEqual([])
    await page.addScriptTag({ path: AXE_PATH })
    const found = await page.evaluate(async () => {
      const { axe } = window as unknown as {
        axe: {
          run: (
            root: Document,
            options: object,
          ) => Promise<{ violations: { id: string; impact: string; nodes: { html: string }[] }[] }>
        }
      }
      const { violations } = await axe.run(document, { resultTypes: ['violations'] })
      return violations
        .filter(({ impact }) => ['serious', 'critical'].includes(impact))
        .map(
          ({ id, nodes }) =>
            `${id}: ${nodes
              .slice(0, 3)
              .map(({ html }) => html.slice(0, 160))
              .join(' | ')}`,
        )
    })
    expect(found).toEqual([])
    await context.close()
    expect(browserErrors).toEqual([])
  })
})

describe('the root URL', () => {
  it('opens the reading page on a phone, from which the slides can be reached', async () => {
    const { context, browserErrors } = await deck.open(PHONE)
    const page = await context.newPage()
    await openReadingPage(page, '')
    expect(new URL(page.url()).pathname).toBe('/lire/')
    await page.getByRole('link', { name: 'Suivre la conférence' }).click()
    await page.locator('#slideshow .slidev-page-1 .slidev-layout').waitFor()
    expect(new URL(page.url()).pathname).toBe('/1')
    await context.close()
    expect(browserErrors).toEqual([])
  })

  it('shows a cluster on a phone that reacts to a tap without layout shift', async () => {
    const { context, browserErrors } = await deck.open({
      ...PHONE,
      viewport: { width: 360, height: 640 },
      reducedMotion: 'no-preference',
    })
    const page = await context.newPage()
    await openReadingPage(page, '')
    const { x, y, width, height } = (await page.getByRole('button', { name: 'Arrêter m1, le leader' }).boundingBox())!
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(44)
    await page.evaluate(() => document.fonts.ready)
    const below = () => page.getByRole('link', { name: 'Suivre la conférence' }).boundingBox()
    const before = await below()
    await page.touchscreen.tap(x + width / 2, y + height / 2)
    await page.locator('.lire-cover').getByText('Plus de leader depuis').waitFor()
    // The live region omits the running time, so it is announced only once.
    expect(await page.locator('.lire-cover').getByRole('status').textContent()).toMatch(/^Plus de leader\s: on vote\.$/)
    expect(await below()).toEqual(before)
    await context.close()
    expect(browserErrors).toEqual([])
  })

  it('opens the first slide on the speakers’ laptop', async () => {
    const { context } = await deck.open()
    const page = await context.newPage()
    await page.goto(deck.url)
    await page.locator('#slideshow .slidev-page-1 .slidev-layout').waitFor()
    expect(new URL(page.url()).pathname).toBe('/1')
    await context.close()
  })
})
