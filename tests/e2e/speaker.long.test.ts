/** Slower tests of the speaker's tools: stray keys, late windows, window sizes, accessibility and French controls. */
import axe from 'axe-core'
import type { Page } from 'playwright-chromium'
import { expect, it } from 'vitest'
import {
  presenterBar,
  blankScreen,
  context,
  deck,
  plannedEndOf,
  plannedStartOf,
  blankIndicator,
  openWindow,
  pacingPanel,
  setElapsedTime,
  useSpeakerDeck,
} from './speaker-support.ts'
import { slideOf } from './pair.ts'
import { waitForSlide, currentSlideNo } from './support.ts'

useSpeakerDeck()

it('the timer bar and the pacing panel fit the presenter view at each window size', async () => {
  const page = await openWindow('presenter/24')
  await setElapsedTime(page, plannedEndOf(24) + 600)
  await presenterBar(page).waitFor()
  await page.keyboard.press('p')
  for (const [width, height] of [
    [1366, 768],
    [1920, 1080],
    [1024, 768],
  ])
    await expectFits(page, width, height)
})

async function expectFits(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height })
  await waitForSlide(page, 24, 0)
  const boxes = await Promise.all(
    ['nav', '.presenter-bar', '.pacing-panel', '.grid-section.note'].map(each =>
      page.locator(each).first().boundingBox(),
    ),
  )
  const [nav, timer, panelBox, notes] = boxes.map(box => box!)
  expect(timer.x, 'the bar and the navigation').toBeGreaterThanOrEqual(nav.x + nav.width)
  expect(timer.x + timer.width).toBeLessThanOrEqual(width)
  expect(panelBox.y).toBeGreaterThanOrEqual(0)
  expect(panelBox.y + panelBox.height).toBeLessThanOrEqual(timer.y)
  expect(panelBox.x + panelBox.width, 'the panel and the notes').toBeLessThanOrEqual(notes.x)
}

it('the audience view shows the pacing panel only after P is pressed', async () => {
  const page = await openWindow('10')
  await setElapsedTime(page, plannedStartOf(10) + 75)
  await page.locator('.announcer').waitFor({ state: 'attached' })
  expect(await pacingPanel(page).count()).toBe(0)
  await page.keyboard.press('p')
  await expect.poll(() => pacingPanel(page).innerText()).toMatch(/retard 1:\d\d/)
  const shorten = pacingPanel(page).getByRole('button', { name: /Raccourcir/ })
  const [proposedNo] = (await shorten.getAttribute('title'))!.match(/\d+/)!
  expect(deck.slides[Number(proposedNo) - 1].optional).toBe(true)
  await pacingPanel(page).getByRole('button', { name: 'Mettre le chronomètre en pause' }).click()
  await page.keyboard.press('PageDown')
  await page.waitForURL(url => url.href !== `${deck.url}10`)
  await page.keyboard.press('p')
  await expect.poll(() => pacingPanel(page).count()).toBe(0)
})

it('a reloaded or newly opened window stays blanked', async () => {
  const [presenter, projector] = [await openWindow('presenter/3'), await openWindow('3')]
  await presenter.bringToFront()
  await presenter.keyboard.press('b')
  await projector.reload()
  await blankScreen(projector).waitFor()
  await presenter.reload()
  await blankIndicator(presenter).waitFor()
  await context.newPage().then(page => page.goto(`${deck.url}3`).then(() => blankScreen(page).waitFor()))
})

it('jumping to a slide keeps the projector blanked', async () => {
  const [presenter, projector] = [await openWindow('presenter/3'), await openWindow('3')]
  await presenter.bringToFront()
  await presenter.keyboard.press('b')
  await blankScreen(projector).waitFor()
  await presenter.keyboard.press('g')
  await presenter.locator('#slidev-goto-input').fill('12')
  await presenter.keyboard.press('Enter')
  await slideOf(projector, 12).waitFor()
  expect(await blankScreen(projector).isVisible()).toBe(true)
  await presenter.keyboard.press('PageDown')
  await blankScreen(projector).waitFor({ state: 'detached' })
  expect(await currentSlideNo(projector)).toBe(12)
})

it.each(['presenter/24', '24'])('F5, Shift+F5 and Escape do not reload or leave %s', async path => {
  const page = await openWindow(`${path}`)
  const address = page.url()
  await page.evaluate(() => {
    Object.assign(window, { prevented: [] as boolean[] })
    window.addEventListener('keydown', event => {
      if (event.key === 'F5') (window as unknown as { prevented: boolean[] }).prevented.push(event.defaultPrevented)
    })
  })
  for (const key of ['F5', 'Shift+F5', 'Escape', 'Escape']) await page.keyboard.press(key)
  // A reload would have cleared the list.
  expect(await page.evaluate(() => (window as unknown as { prevented: boolean[] }).prevented)).toEqual([true, true])
  expect(page.url()).toBe(address)
  // Ctrl+F5 still reloads.
  await page.keyboard.press('Control+F5')
  expect(await page.evaluate(() => (window as unknown as { prevented?: boolean[] }).prevented?.at(-1) ?? false)).toBe(
    false,
  )
})

it.each([
  ['presenter/24', '.slidev-note'],
  ['24?replay', '.spoken'],
])('the keys that change the step of %s do not also scroll its text', async (path, text) => {
  const page = await openWindow(path)
  await page.locator(text).first().click()
  const prevented = await page.evaluateHandle(() => {
    const keys: string[] = []
    window.addEventListener('keydown', event => event.defaultPrevented && keys.push(event.code))
    return keys
  })
  const keys = ['PageDown', 'PageUp', 'Space']
  for (const key of keys) await page.keyboard.press(key)
  expect(await prevented.jsonValue()).toEqual(keys)
})

it('Escape closes the overview and leaves the presenter where it is', async () => {
  const page = await openWindow('presenter/3')
  await page.keyboard.press('o')
  const close = page.getByRole('button', { name: 'Fermer' })
  await close.waitFor()
  await page.keyboard.press('Escape')
  await close.waitFor({ state: 'hidden' })
  expect(await currentSlideNo(page)).toBe(3)
})

it('translates Slidev’s controls into French in both windows', async () => {
  const presenter = await openWindow('presenter/3')
  const audience = await openWindow('3')
  // Labels, tooltips and placeholders of the controls, without slides, notes or numbers.
  const controlTexts = (page: Page) =>
    page.evaluate(() =>
      [...document.querySelectorAll('#app *, body > .z-nav *')]
        .filter(element => !element.closest('.slidev-slide-content, .slidev-note, .speaker'))
        // A style hides this menu.
        .filter(element => !element.closest('[title="Change sync settings"]'))
        .flatMap(element => [
          element.getAttribute('title'),
          element.getAttribute('placeholder'),
          ...(element.childElementCount === 0 ? [element.textContent] : []),
        ])
        .filter(text => /\p{L}{2}/u.test(text ?? ''))
        .map(text => text!.trim()),
    )
  const english =
    /\b(?:the|slide|slides|show|hide|enter|close|current|next|mode|mirror|font|resize|click|clicks|goto|options|toggle|settings|sync|cursor|draw|wake|brightness|invert|end|presenter|drawing|brush|undo|undefined)\b/i
  for (const page of [presenter, audience]) {
    await page.bringToFront()
    await page.getByRole('button', { name: 'Vue d’ensemble' }).waitFor({ state: 'attached' })
    await page.locator('nav').getByRole('button', { name: 'Réglages', exact: true }).last().dispatchEvent('click')
    await page.getByText('Écran allumé').waitFor({ state: 'attached' })
    const texts = await controlTexts(page)
    expect(texts.length).toBeGreaterThan(20)
    expect(texts.filter(text => english.test(text))).toEqual([])
  }
  await presenter.bringToFront()
  expect(await presenter.title()).toBe('Présentateur – Deux sites, trois voix')
  await presenter.getByRole('button', { name: 'Dessiner' }).click()
  await presenter.getByRole('button', { name: 'Gomme' }).waitFor()
  expect((await controlTexts(presenter)).filter(text => english.test(text))).toEqual([])
})

it('disables the speaker tools in print and embedded modes', async () => {
  // The clock belongs to the context, and two pages that install it at once can collide.
  await context.clock.install()
  await Promise.all(
    ['3?print', '3?embedded'].map(async path => {
      const page = await context.newPage()
      await page.goto(deck.url + path)
      await page.locator('.slidev-page-3 .slidev-layout').waitFor({ state: 'attached' })
      await page.keyboard.press('b')
      await page.keyboard.press('p')
      // The tools would load three seconds after the page.
      await page.clock.runFor(3500)
      await page.waitForLoadState('networkidle')
      expect(await page.locator('.announcer, .speaker, .blank-screen, .blank-mark').count(), path).toBe(0)
    }),
  )
})

it('two windows share one visit log, even when one is reloaded or closed', async () => {
  const [presenter, projector] = [await openWindow('presenter/10'), await openWindow('10')]
  await projector.keyboard.press('p')
  await pacingPanel(projector).waitFor()
  await presenter.bringToFront()
  await presenter.getByRole('button', { name: 'Lancer le chronomètre' }).click()
  const loggedSlides = (page: Page) =>
    page
      .evaluate(() => {
        const visitLog = JSON.parse(localStorage.getItem('Deux sites, trois voix / · passages') ?? '{}') as {
          visits?: { slide: string }[]
        }
        return visitLog.visits?.map(({ slide }) => slide) ?? []
      })
      .then(slides => slides.map(address => deck.slides.find(outlineSlide => outlineSlide.address === address)?.no))
  const goToNextSlide = async (page: Page, no: number) => {
    await page.bringToFront()
    await page.keyboard.press('ArrowDown')
    await Promise.all([presenter, projector].filter(each => !each.isClosed()).map(each => slideOf(each, no).waitFor()))
  }
  await goToNextSlide(presenter, 11)
  await goToNextSlide(presenter, 12)
  await expect.poll(() => loggedSlides(presenter)).toEqual([10, 11, 12])
  await presenter.reload()
  await presenterBar(presenter).waitFor()
  await goToNextSlide(presenter, 13)
  await expect.poll(() => loggedSlides(projector)).toEqual([10, 11, 12, 13])
  await presenter.close()
  await goToNextSlide(projector, 14)
  await expect.poll(() => loggedSlides(projector)).toEqual([10, 11, 12, 13, 14])
})

it('an audit finds nothing serious in the bar, the panel, the overlay and the rehearsals', async () => {
  const audit = async (page: Page, include: string): Promise<string[]> => {
    await page.evaluate(axe.source)
    return page.evaluate(async selector => {
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(selector)
      return violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))
    }, include)
  }
  const presenter = await openWindow('presenter/24')
  await setElapsedTime(presenter, plannedEndOf(24) + 75)
  await presenterBar(presenter).waitFor()
  await presenter.keyboard.press('p')
  await pacingPanel(presenter).getByText('Touches').click()
  expect(await audit(presenter, '.presenter-bar')).toEqual([])
  expect(await audit(presenter, '.pacing-panel')).toEqual([])
  const audience = await openWindow('24')
  await audience.keyboard.press('p')
  await pacingPanel(audience).waitFor()
  expect(await audit(audience, '.pacing-overlay')).toEqual([])
  const titles = deck.slides.map(({ title }) => title)
  await audience.evaluate(all => {
    const seconds = Object.fromEntries(all.map((title, i) => [title, 20 + 3 * i]))
    localStorage.setItem(
      'Deux sites, trois voix / · répétitions',
      JSON.stringify([
        { startedAt: 1e12, seconds },
        { startedAt: 2e12, seconds },
      ]),
    )
  }, titles)
  await audience.goto(`${deck.url}repetition`)
  await audience.getByRole('row').nth(deck.slides.length).waitFor()
  expect(await audit(audience, '.rehearsals')).toEqual([])
  expect(await audience.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
})
