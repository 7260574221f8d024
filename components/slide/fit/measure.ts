/** Measures a slide's body as it is laid out, in pixels of the body, whatever scales it on screen. */

/** Browsers round the sizes that they report. */
export const TOLERANCE_PX = 2

/** What gives up height to the text around it. */
const PICTURES = '.run, .picture, .mermaid, .image-row, img, video, svg'
/** Their box holds all their content. */
const WHOLE_BLOCKS = `${PICTURES}, p, li, pre, table, h1, h2, h3, h4, h5, h6`
/** The boxes that the layout gives to the content. */
const AREAS = '.slidev-layout, .col-left, .col-right'

export type Block = HTMLElement | SVGElement

/** The body and the blocks in it. What is positioned by hand, or scrolls in its own box, is left out. */
export function blocksOf(block: Block): Block[] {
  const { display, position, overflowY } = getComputedStyle(block)
  const isInFlow = display !== 'none' && position !== 'absolute' && position !== 'fixed'
  if (!isInFlow) return []
  const holdsItsContent = block.matches(WHOLE_BLOCKS) || (overflowY !== 'visible' && !block.matches(AREAS))
  if (holdsItsContent) return [block]
  return [block, ...[...block.children].flatMap(child => blocksOf(child as Block))]
}

export const isPicture = (element: Element): boolean => element.matches(PICTURES)
export const isArea = (element: Element): boolean => element.matches(AREAS)

/**
 * How far the content goes past the bottom of its area, or of the slide in a layout that has none.
 *
 * @param blocks from `blocksOf`
 * @param scale that of the body
 */
export function excessHeightOf(blocks: Block[], page: HTMLElement, scale: number): number {
  const pageBox = page.getBoundingClientRect()
  const screenPxPerPx = (scale * pageBox.height) / page.offsetHeight

  /** A block that a click will move in counts at its final place, and one in a `<Transform>` at its reduced size. */
  function bottomOf(block: Block): number {
    const drawnBottom = (block.getBoundingClientRect().bottom - pageBox.top) / screenPxPerPx
    if (!(block instanceof HTMLElement)) return drawnBottom
    return Math.min(drawnBottom, topOf(block, page) + block.offsetHeight)
  }

  function limitOf(block: Block): number {
    const area = block.parentElement!.closest<HTMLElement>(AREAS)
    if (!area) return page.offsetHeight / scale
    return bottomOf(area) - parseFloat(getComputedStyle(area).paddingBottom)
  }

  const excesses = blocks.map(block => {
    // A negative margin lets a block use the slide's padding.
    const allowance = Math.max(0, -parseFloat(getComputedStyle(block).marginBottom))
    return bottomOf(block) - allowance - limitOf(block)
  })
  return Math.max(0, ...excesses)
}

/**
 * How far a text, a table or a picture goes past the right of its container or of its area. An empty box loses nothing.
 *
 * @param scale that of the body
 */
export function excessWidthOf(block: Block, page: HTMLElement, scale: number): number {
  const area = block.parentElement!.closest<HTMLElement>(AREAS)
  if (!area || !(block instanceof HTMLElement)) return 0
  const pageBox = page.getBoundingClientRect()
  const screenPxPerPx = (scale * pageBox.width) / page.offsetWidth
  const drawnRight = (contentRightOf(block) - pageBox.left) / screenPxPerPx
  // As above, a block that a click will move in counts at its final place.
  const laidOutRight = leftOf(block, page) + Math.max(block.offsetWidth, block.scrollWidth)

  const rightOf = (element: HTMLElement) => leftOf(element, page) + element.offsetWidth
  const areaLimit = rightOf(area) - parseFloat(getComputedStyle(area).paddingRight)
  // A parent with `display: contents` has no box.
  const parentLimit = block.parentElement!.offsetWidth > 0 ? rightOf(block.parentElement!) : Infinity
  return Math.max(0, Math.min(drawnRight, laidOutRight) - Math.min(areaLimit, parentLimit))
}

/** On screen. A line that cannot wrap is wider than its block. */
function contentRightOf(block: HTMLElement): number {
  if (block.matches(`${PICTURES}, table`)) return block.getBoundingClientRect().right
  const hasText = block.matches(WHOLE_BLOCKS) || hasOwnText(block)
  if (!hasText || getComputedStyle(block).overflowX !== 'visible') return -Infinity
  const range = document.createRange()
  range.selectNodeContents(block)
  return range.getBoundingClientRect().right
}

export const hasOwnText = ({ childNodes }: Element): boolean =>
  [...childNodes].some(node => node instanceof Text && node.data.trim() !== '')

function topOf(element: HTMLElement, page: HTMLElement): number {
  const parent = element.offsetParent as HTMLElement | null
  return element.offsetTop + (parent && parent !== page ? topOf(parent, page) : 0)
}

function leftOf(element: HTMLElement, page: HTMLElement): number {
  const parent = element.offsetParent as HTMLElement | null
  return element.offsetLeft + (parent && parent !== page ? leftOf(parent, page) : 0)
}
