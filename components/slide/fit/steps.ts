/** The order in which the parts of a slide give way: the text, then the images, then the diagrams. */
import { range } from 'es-toolkit/math'
import { MIN_TEXT_PX } from '../../../core/paper/overflow.ts'

/** It gives code the 12 px of stock Slidev. */
const MIN_SCALE = 0.6
/** With steps, every window finds the same size. */
const SCALE_STEPS_PER_UNIT = 50
const SHARE_STEPS = 20

export interface Step {
  /** Of the body. */
  scale: number
  /** What an image keeps of its wanted size, from 1 to 0. */
  imageShare: number
  /** The same for a diagram. */
  diagramShare: number
  /** The size under which shrinking takes no text, in px of the slide. */
  minTextPx: number
}

/**
 * From the largest size to the smallest. Each step needs no more room than the one before it.
 *
 * @param pageScale what `zoom:` and `margins:` make of the slide before it shrinks
 */
export function stepsOf(pageScale: number): Step[] {
  const minScale = MIN_SCALE / Math.max(1, pageScale)
  const scales = range(SCALE_STEPS_PER_UNIT, Math.round(minScale * SCALE_STEPS_PER_UNIT) - 1, -1)
  const shares = range(SHARE_STEPS - 1, -1, -1).map(step => step / SHARE_STEPS)
  // A speaker who zooms out asks for smaller text, which is better than a cut slide.
  const zoomedTextSizes = range(MIN_TEXT_PX - 1, Math.floor(MIN_TEXT_PX * Math.min(1, pageScale)) - 1, -1)

  const changes: Partial<Step>[] = [
    ...scales.map(step => ({ scale: step / SCALE_STEPS_PER_UNIT })),
    ...shares.map(imageShare => ({ imageShare })),
    ...shares.map(diagramShare => ({ diagramShare })),
    ...zoomedTextSizes.map(minTextPx => ({ minTextPx })),
  ]
  let step: Step = { scale: 1, imageShare: 1, diagramShare: 1, minTextPx: MIN_TEXT_PX }
  return changes.map(change => (step = { ...step, ...change }))
}

/** The last step if none fits. */
export function firstStepThat(fits: (step: Step) => boolean, steps: readonly Step[]): Step {
  let tooLarge = -1
  let smallEnough = steps.length - 1
  while (smallEnough - tooLarge > 1) {
    const middle = Math.floor((tooLarge + smallEnough) / 2)
    if (fits(steps[middle])) smallEnough = middle
    else tooLarge = middle
  }
  return steps[smallEnough]
}
