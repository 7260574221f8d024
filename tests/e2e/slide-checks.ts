/** Steps through a deck and checks every click: overflow, simulated frame, text size, accessibility, console errors. */
import { SLIDE_CONTENT_SELECTOR } from '../../core/paper/slide-content.ts'
import { labelKey } from '../../core/wording/labels.ts'
import { readDeck, ROOT } from '../../scripts/deck/deck.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { FIXTURE_DECK } from '../support/project.ts'
import { audit, AXE_SOURCE } from './audit.ts'
import { measureSvgContrast } from './contrast.ts'
import { expectedDigest } from './frames.ts'
import { measureSlideText, legibilityProblems } from './legibility.ts'
import { findOverflows, waitForSlide, displayedDigest, type Deck } from './support.ts'
import { describeSlide, walkSlides } from './walk.ts'

const LAPTOP = { width: 1366, height: 768 }
/** Slides rotate through these screen sizes, so three passes cover every combination. */
export const SCREEN_SIZES = [{ width: 1920, height: 1080 }, LAPTOP, { width: 1024, height: 768 }]

/** Lists patterns and markers defined in another SVG, which vanish when that one is hidden. Runs in the browser. */
const foreignReferences = (shapes: Element[]) =>
  shapes.flatMap(shape => {
    const { fill, markerEnd } = getComputedStyle(shape)
    const id = /#([^")]+)/.exec(fill + markerEnd)?.[1]
    return id && !shape.closest('svg')!.contains(document.getElementById(id)) ? [`#${id} is not its own`] : []
  })

/** The top and height of each scene, as percentages of the slide's height. Runs in the browser. */
const scenePositions = (scenes: Element[]) =>
  scenes
    .flatMap(scene => {
      const [box, slide] = [scene, scene.closest('.slidev-page')!].map(element => element.getBoundingClientRect())
      return [box.top - slide.top, box.height].map(px => Math.round((100 * px) / slide.height))
    })
    .join()

/** Spaces are ignored, since a drawing drops those at which it breaks a line. */
export function unusedLabels(labels: object, drawnText: string): string[] {
  const compact = (text: unknown) => labelKey(String(text ?? '')).replaceAll(' ', '')
  return Object.entries(labels)
    .filter(([, replacement]) => !compact(`${drawnText}.`).includes(compact(replacement)))
    .map(([label]) => `the label “${label}” replaces no text at any click`)
}

interface CheckOptions {
  /** Index in `SCREEN_SIZES` at which the rotation starts. Without it, every slide gets a laptop's size. */
  pass?: number
  /** Slides to audit for accessibility, at their last click, and at click 0 if they have a simulation. */
  auditedSlides?: readonly OutlineSlide[]
  /** Drives the deck from a presenter's window, as on stage. */
  withPresenter?: boolean
}

/**
 * @param slidesFolder the folder of the deck's `slides.md`
 * @returns what is broken (`faults`), what is badly laid out (`problems`), and how much was checked
 */
export async function checkSlides(
  deck: Deck,
  slidesFolder: string,
  { pass, auditedSlides = [], withPresenter = false }: CheckOptions = {},
) {
  const { slides } = await readDeck(slidesFolder)
  const { context, browserErrors } = await deck.open()
  if (auditedSlides.length > 0) await context.addInitScript({ content: AXE_SOURCE })
  const page = await context.newPage()
  const problems: string[] = []
  const wrongFrames: string[] = []
  const count = { clicks: 0, comparedDigests: 0, audits: 0, svgTexts: 0 }
  let firstPosition = ''
  let drawnText = ''
  async function inspect(outlineSlide: OutlineSlide, click: number, isLastClick: boolean): Promise<void> {
    const { file, line, scenarios, frontmatter } = slides[outlineSlide.no - 1]
    const label = `${file}:${line}: ${describeSlide(outlineSlide, click)}`
    const clickProblems: string[] = []
    const resizeTo = async (viewport: typeof LAPTOP) => {
      if (page.viewportSize()?.width === viewport.width) return
      await page.setViewportSize(viewport)
      await waitForSlide(page, outlineSlide.no, click, SLIDE_CONTENT_SELECTOR)
    }
    if (pass !== undefined) await resizeTo(SCREEN_SIZES[(outlineSlide.no + pass) % SCREEN_SIZES.length])
    count.clicks += 1
    clickProblems.push(...(await findOverflows(page, outlineSlide.no)))
    // The talk's own slides must fit at their full size.
    const shrunkBodies = page.locator(`#slideshow .slidev-page-${outlineSlide.no} [data-shrunk]`)
    if (slidesFolder === ROOT && (await shrunkBodies.count()) > 0) clickProblems.push('it is too tall, and has shrunk')
    if (frontmatter.labels) {
      const text = await page.locator(`#slideshow .slidev-page-${outlineSlide.no}`).textContent()
      drawnText = `${click === 0 ? '' : drawnText}${text}`
      if (isLastClick) clickProblems.push(...unusedLabels(frontmatter.labels, drawnText))
    }
    // On a slide with a simulation, the hash of the displayed state must match the one computed in Node.
    if (outlineSlide.scenario && click <= outlineSlide.clicks) {
      const [actualDigest, expected] = [
        await displayedDigest(page, outlineSlide.no),
        await expectedDigest(scenarios?.scenario ?? outlineSlide.scenario, click),
      ]
      count.comparedDigests += 1
      const position = await page
        .locator(`#slideshow .slidev-page-${outlineSlide.no} svg.scene`)
        .evaluateAll(scenePositions)
      if (click === 0) firstPosition = position
      else if (position !== firstPosition) clickProblems.push(`the scene moves from ${firstPosition} to ${position}`)
      if (actualDigest !== expected)
        wrongFrames.push(`${label}: shows frame ${actualDigest}, Node computes ${expected}`)
      clickProblems.push(
        ...(await page
          .locator(`#slideshow .slidev-page-${outlineSlide.no} .scene :is(rect, path)`)
          .evaluateAll(foreignReferences)),
      )
      // The fixture deck is exempt: its slides put panels and text around their scenes, which scales the labels down.
      if (slidesFolder !== FIXTURE_DECK)
        clickProblems.push(...legibilityProblems(await measureSlideText(page, outlineSlide.no)))
    }
    if (auditedSlides.includes(outlineSlide) && (isLastClick || (outlineSlide.scenario && click === 0))) {
      await resizeTo(LAPTOP)
      const contrast = await measureSvgContrast(page, outlineSlide.no)
      count.audits += 1
      count.svgTexts += contrast.measured
      clickProblems.push(...(await audit(page)), ...contrast.lowContrast)
    }
    problems.push(...clickProblems.map(each => `${label}: ${each}`))
  }
  const presenter = withPresenter ? await context.newPage() : undefined
  const faults = await walkSlides(deck, page, browserErrors, inspect, { presenter })
  await context.close()
  return { faults: [...faults, ...wrongFrames], problems: [...new Set(problems)], count }
}
