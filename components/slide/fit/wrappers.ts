/**
 * A picture that keeps its size may outgrow a box around it, such as a `<div class="h-60">`, and cover its neighbour.
 * That box then grows with it.
 */
import { isArea, TOLERANCE_PX, type Block } from './measure.ts'

/** Centred content shows only half of what sticks out, so each round removes half of the rest. */
const MAX_ROUNDS = 6

export interface Wrapper {
  element: Block
  /** What stuck out of it before any picture was held. */
  ownSpill: { width: number; height: number }
}

/** The innermost first. Call it at scale 1, before any picture is held. */
export function measureWrappers(blocks: Block[], pictures: Block[]): Wrapper[] {
  const holdsPicture = (block: Block) => pictures.some(picture => picture !== block && block.contains(picture))
  const wrappers = blocks.filter(block => holdsPicture(block) && !isArea(block))
  return wrappers.reverse().map(element => ({ element, ownSpill: spillOf(element) }))
}

export function growWrappers(wrappers: Wrapper[]): void {
  releaseSizes(wrappers.map(({ element }) => element))
  for (const wrapper of wrappers) {
    let round = 0
    while (round < MAX_ROUNDS && grow(wrapper)) round++
  }
}

/** Removes the sizes that `styles/fit.css` applies to a picture or to a box around it. */
export function releaseSizes(elements: Block[]): void {
  for (const { style } of elements)
    for (const name of ['--min-picture-width', '--min-picture-height', '--max-picture-height'])
      style.removeProperty(name)
}

/** @returns whether it had to grow */
function grow({ element, ownSpill }: Wrapper): boolean {
  const spill = spillOf(element)
  const [extraWidth, extraHeight] = [spill.width - ownSpill.width, spill.height - ownSpill.height]
  const [isTooNarrow, isTooShort] = [extraWidth > TOLERANCE_PX, extraHeight > TOLERANCE_PX]
  const { style, clientWidth, clientHeight } = element
  if (isTooNarrow) style.setProperty('--min-picture-width', `${clientWidth + extraWidth}px`)
  if (isTooShort) style.setProperty('--min-picture-height', `${clientHeight + extraHeight}px`)
  return isTooNarrow || isTooShort
}

const spillOf = ({ scrollWidth, clientWidth, scrollHeight, clientHeight }: Block) => ({
  width: scrollWidth - clientWidth,
  height: scrollHeight - clientHeight,
})
