/** A slide that is too tall or too wide shrinks, and stays legible unless the speaker is told. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { describeFaults, measureSlides } from '../../core/paper/overflow.ts'
import { runScript } from '../support/project.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'
import { buildTallSlides, leastImageHeightOf, SLIDES } from './tall-slides.ts'

const ALIASES = Object.keys(SLIDES)
const numberOf = (alias: string) => ALIASES.indexOf(alias) + 2

const root = mkdtempSync(join(realpathSync(tmpdir()), 'deck-tall-'))
let deck: Deck

beforeAll(async () => {
  await buildTallSlides(root)
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

/** With the animations, since a transition delays the sizes that the fit reads. */
async function open(path: string, viewport = { width: 1280, height: 720 }): Promise<Page> {
  const { context, browserErrors } = await deck.open({ viewport, reducedMotion: 'no-preference' })
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

/** What the room sees, in px of the 980 × 552 slide. Runs in the browser. */
function measure(slide: HTMLElement) {
  const canvas = slide.parentElement!
  const screenPxPerPx = canvas.getBoundingClientRect().width / canvas.offsetWidth
  const pageScale = slide.getBoundingClientRect().height / slide.offsetHeight / screenPxPerPx
  const body = slide.querySelector<HTMLElement>('.slidev-layout')!
  const drawnScale = body.getBoundingClientRect().height / body.offsetHeight / screenPxPerPx
  const round = (px: number) => Math.round(10 * px) / 10
  const sizeOf = (selector: string) =>
    [...body.querySelectorAll(selector)].map(each => round(drawnScale * parseFloat(getComputedStyle(each).fontSize)))[0]
  const diagram = body.querySelector('.mermaid')?.shadowRoot?.querySelector('svg')
  const image = body.querySelector('img')
  const imageBox = image?.getBoundingClientRect()
  return {
    scale: Math.round((100 * drawnScale) / pageScale) / 100,
    title: Math.round(sizeOf('h1') / pageScale),
    text: sizeOf('li, td'),
    code: sizeOf('.slidev-code'),
    smallText: sizeOf('.text-sm, [text-xs]'),
    label: diagram
      ? round((parseFloat(getComputedStyle(diagram).fontSize) * diagram.getScreenCTM()!.d) / screenPxPerPx)
      : undefined,
    image: image
      ? Math.round(
          Math.min(imageBox!.height, (imageBox!.width * image.naturalHeight) / image.naturalWidth) / screenPxPerPx,
        )
      : undefined,
  }
}

const copiesOf = (page: Page, alias: string) => page.locator(`.slidev-page-${numberOf(alias)}:visible`)

/** @returns its sizes */
async function expectFit(slide: Locator, alias: string) {
  const { keepsSize = false, warning } = SLIDES[alias]
  const state = async () => {
    const { scale, title, text, code, smallText, label, image } = await slide.evaluate(measure)
    const smallest = Math.min(...[text, code, smallText, label].filter(size => size !== undefined))
    return {
      keepsSize: scale === 1,
      warning: describeFaults((await slide.evaluateAll(measureSlides))[0]),
      title,
      isLegible: keepsSize || warning !== undefined || smallest >= 12,
      keepsImage: (image ?? 0) >= leastImageHeightOf(SLIDES[alias]),
    }
  }
  await expect.poll(state, { message: alias }).toEqual({
    keepsSize,
    warning: warning ? expect.stringMatching(warning) : null,
    title: 37,
    isLegible: true,
    keepsImage: true,
  })
  return slide.evaluate(measure)
}

/** Whether the stroke of a `v-mark` is drawn, and goes closely around its text. Runs in the browser. */
function isCircled(slide: Element): boolean {
  const stroke = slide.querySelector('.rough-annotation path')
  if (!stroke || parseFloat(getComputedStyle(stroke).strokeDashoffset) !== 0) return false
  const [circle, text] = [stroke, stroke.parentElement!.previousElementSibling!].map(each =>
    each.getBoundingClientRect(),
  )
  const gaps = (['left', 'top', 'right', 'bottom'] as const).map(side => Math.abs(circle[side] - text[side]))
  return Math.max(...gaps) < text.height * 0.75
}

/** The aliases of the slides that an output warns of. */
const namedIn = (output: string) =>
  [...output.matchAll(/la diapositive (\d+) (?:déborde|a un)/g)].map(([, no]) => ALIASES[Number(no) - 2]).sort()
const FAULTY = ALIASES.filter(alias => SLIDES[alias].warning).sort()

it('gives each slide one size, at every click, in both windows and on paper', async () => {
  const projector = await open('1?replay=0', { width: 1920, height: 1080 })
  await waitForSlide(projector, 1, 0)
  const scales: Record<string, number> = {}
  for (const alias of ALIASES)
    for (let click = 0; click <= (SLIDES[alias].clicks ?? 0); click++) {
      await projector.keyboard.press('ArrowRight')
      await waitForSlide(projector, numberOf(alias), click)
      const { scale } = await expectFit(copiesOf(projector, alias), alias)
      scales[alias] ??= scale
      expect(scale, `${alias}, click ${click}`).toBe(scales[alias])
    }

  const presenter = await open('presenter/1')
  await waitForSlide(presenter, 1, 0)
  const paper = await open('print?print=clicks')
  for (const alias of ALIASES) {
    await expectFit(presenter.locator(`.grid-section.next .slidev-page-${numberOf(alias)}`).first(), alias)
    for (let click = 0; click <= (SLIDES[alias].clicks ?? 0); click++) {
      await presenter.keyboard.press('ArrowRight')
      await waitForSlide(presenter, numberOf(alias), click)
      await expectFit(copiesOf(paper, alias).nth(click), alias)
    }
    for (const slide of [...(await copiesOf(presenter, alias).all()), ...(await copiesOf(paper, alias).all())])
      await expect.poll(async () => (await slide.evaluate(measure)).scale, { message: alias }).toBe(scales[alias])
  }
})

it('stops text and code at the sizes of stock Slidev', async () => {
  const page = await open('endless?replay=0')
  expect(await expectFit(copiesOf(page, 'endless'), 'endless')).toMatchObject({ text: 17.6, code: 12 })
})

it.each(['photo-in-a-short-box', 'photo-in-a-narrow-box'])('keeps the %s clear of the text', async alias => {
  const page = await open(`${alias}?replay=0`)
  await expectFit(copiesOf(page, alias), alias)
  const image = (await copiesOf(page, alias).locator('img').boundingBox())!
  const text = (await copiesOf(page, alias).locator('p, li').first().boundingBox())!
  const gaps = [text.y - image.y - image.height, text.x - image.x - image.width]
  expect(Math.max(...gaps)).toBeGreaterThan(-3)
})

it.each(['drawing', 'drawing-without-room'])('keeps the caption of the %s, and stays clear of the text', async alias => {
  const page = await open(`${alias}?replay=0`)
  const slide = copiesOf(page, alias)
  await expectFit(slide, alias)
  const [caption, shapes, text] = await Promise.all(
    ['.caption text', 'svg.shapes', 'li'].map(each => slide.locator(each).first().boundingBox()),
  )
  expect(caption!.height).toBeGreaterThan(34)
  expect(text!.y - shapes!.y - shapes!.height).toBeGreaterThan(-3)
})

it('does not enlarge a small image', async () => {
  const page = await open('small-image?replay=0')
  await expect.poll(async () => (await copiesOf(page, 'small-image').evaluate(measure)).image).toBe(40)
})

it('lets a tall slide scroll at its full size on an upright phone', async () => {
  const page = await open('list?replay', { width: 390, height: 664 })
  await page.locator('[data-replay="portrait"] .slidev-page-active li').first().waitFor()
  await expect.poll(() => copiesOf(page, 'list').evaluate(measure)).toMatchObject({ scale: 1, text: 17 })
})

it('leaves a wide table at its size on an upright phone', async () => {
  const page = await open('wide-table?replay', { width: 390, height: 664 })
  await page.locator('[data-replay="portrait"] .slidev-page-active td').first().waitFor()
  await expect.poll(() => copiesOf(page, 'wide-table').evaluate(measure)).toMatchObject({ scale: 1, text: 14 })
})

it.each(['long-sequence', 'diagram-without-room', 'photo-without-room'])(
  'takes the text of %s to its floor before the picture goes lower',
  async alias => {
    const page = await open(`${alias}?replay=0`)
    expect(await expectFit(copiesOf(page, alias), alias)).toMatchObject({ text: 17.6 })
  },
)

it.each(['mark', 'shrunk-mark', 'zoomed-mark'])('circles the text of %s, on screen and on paper', async alias => {
  for (const path of [`${alias}?replay=0&clicks=1`, `print?print=true&range=${numberOf(alias)}`]) {
    const page = await open(path)
    await expect.poll(() => copiesOf(page, alias).evaluate(isCircled), { message: path }).toBe(true)
  }
})

it('gives a quotation slide one bar and large text', async () => {
  const page = await open('quotation?replay=0')
  const look = await page.locator('.slidev-page-active blockquote').evaluate(quotation => ({
    bars: [quotation, quotation.parentElement!].filter(each => getComputedStyle(each).borderLeftWidth !== '0px').length,
    size: parseFloat(getComputedStyle(quotation.firstElementChild!).fontSize),
  }))
  expect(look).toEqual({ bars: 1, size: 36 })
})

it('names the slides that are cut or illegible when it exports them', async () => {
  const { ok, output } = await runScript(root, ['export', '--format', 'pdf'])
  expect(ok, output).toBe(true)
  expect(namedIn(output)).toEqual(FAULTY)
})

it('names them at the end of a build that draws the previews', async () => {
  const { ok, output } = await runScript(root, ['build', '--url', 'https://example.org/', '--out', 'site'])
  expect(ok, output).toBe(true)
  expect(namedIn(output.slice(output.indexOf('La présentation est construite')))).toEqual(FAULTY)
})
