/**
 * The rule for a slide that is too tall. Its pictures give up height first, down to a fifth of the slide. Then its body
 * shrinks as a whole, and its title keeps its size. `styles/fit.css` applies the scale.
 */
import { blocksOf, excessOf, isPicture, type Block } from './measure.ts'

/** From 1 down to 0.6, which gives code the 12 px of stock Slidev. With steps, every window finds the same scale. */
const SCALES = Array.from({ length: 21 }, (_, step) => (50 - step) / 50)
const MIN_PICTURE_SHARE = 1 / 5
/** Browsers round the sizes that they report. */
const TOLERANCE_PX = 2
/** Between the bottom of the content and the footer. */
const FOOTER_GAP_PX = 14

/** The cover fits its own text. */
const BODIES = ':is(.slide-start + :not(.slidev-slide-loading), .click-copy > *):not(.cover)'

export interface Fit {
  scale: number
  /** What was measured: the fit holds until one of them changes. */
  blocks: Block[]
}

/** @param mayShrink false if the speaker has chosen the slide's size */
export function fitSlide(page: HTMLElement, { mayShrink }: { mayShrink: boolean }): Fit {
  const bodies = [...page.querySelectorAll<HTMLElement>(BODIES)]
  const blocks = bodies.flatMap(blocksOf)

  function applyScale(scale: number): void {
    page.style.setProperty('--body-scale', String(scale))
    for (const body of bodies) body.toggleAttribute('data-shrunk', scale < 1)
  }

  function excessAt(scale: number): number {
    applyScale(scale)
    return excessOf(blocks, page, scale)
  }

  const pictures = blocks.filter(isPicture)
  for (const { style } of pictures) style.removeProperty('--min-picture-height')
  applyScale(1)
  keepHeights(pictures, Math.ceil(page.offsetHeight * MIN_PICTURE_SHARE))

  const scale = mayShrink ? largestScale(candidate => excessAt(candidate) <= TOLERANCE_PX) : 1
  // Read by `core/paper/overflow.ts`.
  page.toggleAttribute('data-too-tall', excessAt(scale) * scale > FOOTER_GAP_PX)
  return { scale, blocks }
}

/** Gives some height back to the pictures that the text has made too short. A small one, like a logo, stays small. */
function keepHeights(pictures: Block[], minHeight: number): void {
  const short = pictures.filter(({ clientHeight }) => clientHeight < minHeight)
  const heights = short.map(({ clientHeight }) => clientHeight)
  for (const picture of short) picture.toggleAttribute('data-own-height', true)
  const ownHeights = short.map(({ clientHeight }) => clientHeight)
  for (const [index, picture] of short.entries()) {
    picture.toggleAttribute('data-own-height', false)
    const hasGivenUpHeight = ownHeights[index] > heights[index] + TOLERANCE_PX
    if (!hasGivenUpHeight) continue
    picture.style.setProperty('--min-picture-height', `min(${ownHeights[index]}px, ${minHeight}px / var(--body-scale))`)
  }
}

/** The smallest scale if none fits. */
function largestScale(fits: (scale: number) => boolean): number {
  if (fits(1)) return 1
  let tooLarge = 0
  let smallEnough = SCALES.length - 1
  while (smallEnough - tooLarge > 1) {
    const middle = Math.floor((tooLarge + smallEnough) / 2)
    if (fits(SCALES[middle])) smallEnough = middle
    else tooLarge = middle
  }
  return SCALES[smallEnough]
}
