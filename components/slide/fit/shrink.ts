/**
 * The rule for a slide that is too tall or too wide. Its body shrinks as a whole, under a title that keeps its size,
 * while its pictures keep their wanted size. Only then do they go lower. `styles/fit.css` applies the result.
 */
import { blocksOf, excessHeightOf, excessWidthOf, isPicture, TOLERANCE_PX, type Block } from './measure.ts'
import { holdPicture, isLargeEnough, measurePictures, releasePictures, type Picture } from './pictures.ts'
import { holdSmallTexts, measureTexts, releaseTexts } from './small-text.ts'
import { firstStepThat, stepsOf, type Step } from './steps.ts'
import { growWrappers, measureWrappers, releaseSizes, type Wrapper } from './wrappers.ts'

/** Between the bottom of the content and the footer. */
const FOOTER_GAP_PX = 14
/** Between the right of the content and the next column, or the edge of the slide. */
const GUTTER_PX = 40

/** The cover fits its own text. */
const BODIES = ':is(.slide-start + :not(.slidev-slide-loading), .click-copy > *):not(.cover)'

export interface Fit {
  scale: number
  /** What was measured: the fit holds until one of them changes. */
  blocks: Block[]
}

/** The slides that have needed more than a look. The others are spared the restyling that `data-fitting` costs. */
const adjustedPages = new WeakSet<HTMLElement>()

/** @param pageScale what `zoom:` and `margins:` make of the slide before it shrinks */
export function fitSlide(page: HTMLElement, pageScale: number): Fit {
  const bodies = [...page.querySelectorAll<HTMLElement>(BODIES)]
  // Reading their styles also starts the transitions of a click, which `data-fitting` would skip.
  const blocks = bodies.flatMap(blocksOf)
  page.toggleAttribute('data-fitting', adjustedPages.has(page))
  const scale = fitBodies(page, pageScale, bodies, blocks)
  page.removeAttribute('data-fitting')
  return { scale, blocks }
}

/** @returns the scale of the bodies */
function fitBodies(page: HTMLElement, pageScale: number, bodies: HTMLElement[], blocks: Block[]): number {
  const pictureBlocks = blocks.filter(isPicture)
  const steps = stepsOf(pageScale)
  const [first, last] = [steps[0], steps.at(-1)!]
  let pictures: Picture[] = []
  let wrappers: Wrapper[] = []
  let wideBlocks: Block[] = []

  function apply(step: Step): void {
    page.style.setProperty('--body-scale', String(step.scale))
    page.style.setProperty('--text-floor', `${step.minTextPx / pageScale}px`)
    for (const body of bodies) body.toggleAttribute('data-shrunk', step.scale < 1)
    for (const picture of pictures) holdPicture(picture, step, page)
    growWrappers(wrappers)
  }

  function excessAt(step: Step): { height: number; width: number } {
    apply(step)
    const widths = wideBlocks.map(block => excessWidthOf(block, page, step.scale))
    return { height: excessHeightOf(blocks, page, step.scale), width: Math.max(0, ...widths) }
  }

  function fits(step: Step): boolean {
    const { height, width } = excessAt(step)
    return Math.max(height, width) <= TOLERANCE_PX
  }

  function shrink(): Step {
    const texts = bodies.flatMap(measureTexts)
    const widthsBefore = wideBlocks.map(block => excessWidthOf(block, page, 1))
    apply(last)
    holdSmallTexts(texts, last.scale * pageScale)
    // A block that is offset, or that has a box of its own too small for it, sticks out at any scale.
    wideBlocks = wideBlocks.filter(
      (block, i) => excessWidthOf(block, page, last.scale) < widthsBefore[i] - TOLERANCE_PX,
    )
    return firstStepThat(fits, steps)
  }

  releaseSizes(blocks)
  releasePictures(pictureBlocks)
  releaseTexts(page)
  apply(first)
  page.removeAttribute('data-cut')
  // An upright phone lets the slide scroll instead.
  if (getComputedStyle(page).position === 'static') return 1

  wideBlocks = blocks.filter(block => excessWidthOf(block, page, 1) > TOLERANCE_PX)
  const needsNothing = fits(first) && pictureBlocks.every(block => isLargeEnough(block, page, pageScale))
  if (needsNothing) return 1

  adjustedPages.add(page)
  page.toggleAttribute('data-fitting', true)
  // A layout without an area is itself a block, and its size is the slide's.
  wrappers = measureWrappers(blocks, pictureBlocks).filter(({ element }) => !bodies.includes(element as HTMLElement))
  pictures = measurePictures(pictureBlocks, page, pageScale)
  const step = fits(first) ? first : shrink()
  const { height, width } = excessAt(step)
  // Read by `core/paper/overflow.ts`.
  page.toggleAttribute('data-cut', height * step.scale > FOOTER_GAP_PX || width * step.scale > GUTTER_PX)
  return step.scale
}
