/**
 * The size that a picture keeps while the text around it shrinks: two fifths of the slide for an image, and legible
 * labels for a diagram. A picture that is smaller to begin with is not enlarged.
 */
import { MIN_TEXT_PX } from '../../../core/paper/overflow.ts'
import { hasOwnText, TOLERANCE_PX, type Block } from './measure.ts'
import type { Step } from './steps.ts'
import { releaseSizes } from './wrappers.ts'

/** Shares of the slide's height. No picture is taken under the second. */
const WANTED_IMAGE_HEIGHT = 2 / 5
const MIN_PICTURE_HEIGHT = 1 / 5
/**
 * A simulation arranges its own scenes and panels, which must not resize the slide. At this share, a scene under its
 * caption has legible labels.
 */
const WANTED_RUN_HEIGHT = 5 / 8

/** The labels of the deck's own drawings change at each click, so the kit's smallest size stands for them. */
const KIT_DRAWINGS = 'svg.scene, svg.shapes'
const KIT_LABEL_UNITS = 24

interface Size {
  width: number
  height: number
}

/** An image, a video, an SVG or a simulation. A row of images has several. */
interface Graphic {
  element: Block
  /** On the page, whatever the scale of the body. Null for a small image, which follows that scale. */
  wanted: Size | null
  ownHeight: number
  /** Its `max-height`, or Infinity if that is not a length. */
  ownLimit: number
  isDiagram: boolean
}

export interface Picture {
  block: Block
  graphics: Graphic[]
  /** Its height if the text took none of it. */
  ownHeight: number
  /** The height of what is not a graphic: a drawing's caption, which keeps its size like the title. */
  frameHeight: number
  hasGivenUpHeight: boolean
}

/** Whether a picture has its wanted size. If it does not, only `measurePictures` can tell whether it could. */
export const isLargeEnough = (block: Block, page: HTMLElement, pageScale: number): boolean =>
  graphicsOf(block).every(graphic => wantedShareOf(graphic, page, pageScale) <= 1)

/** Call it at scale 1, after `releasePictures`. */
export function measurePictures(blocks: Block[], page: HTMLElement, pageScale: number): Picture[] {
  const heights = blocks.map(({ clientHeight }) => clientHeight)
  for (const block of blocks) block.toggleAttribute('data-own-height', true)
  const pictures = blocks.map((block, index) => {
    const elements = graphicsOf(block)
    const ownHeight = block.clientHeight
    return {
      block,
      graphics: elements.map(element => measureGraphic(element, page, pageScale)),
      ownHeight,
      frameHeight: ownHeight - Math.max(0, ...elements.map(({ clientHeight }) => clientHeight)),
      hasGivenUpHeight: ownHeight > heights[index] + TOLERANCE_PX,
    }
  })
  for (const block of blocks) block.toggleAttribute('data-own-height', false)
  return pictures
}

/** Gives a picture its minimum size at this step, which `styles/fit.css` applies. */
export function holdPicture(picture: Picture, step: Step, page: HTMLElement): void {
  const { block, graphics, ownHeight, frameHeight, hasGivenUpHeight } = picture
  const heights = graphics.map(({ element, wanted, isDiagram }) => {
    const share = isDiagram ? step.diagramShare : step.imageShare
    // The last slide's codes come at a click, and take the height that is left so that the slide keeps its size.
    if (element.matches('.qr')) return 0
    if (!wanted) return hasGivenUpHeight ? ownHeight * share : 0
    const [width, height] = [wanted.width, wanted.height].map(px => Math.ceil((px * share) / step.scale))
    element.style.setProperty('--min-picture-width', `${width}px`)
    element.style.setProperty('--min-picture-height', `${height}px`)
    return frameHeight / step.scale + height
  })
  const lowest = Math.ceil(page.offsetHeight * MIN_PICTURE_HEIGHT) / step.scale
  const minHeight = Math.max(hasGivenUpHeight ? Math.min(ownHeight, lowest) : 0, ...heights)
  block.style.setProperty('--min-picture-height', `${minHeight}px`)
  for (const image of graphics.filter(({ isDiagram }) => !isDiagram)) limitImage(image, step, lowest)
}

/** An image that fills the width of a grid's cell neither follows the scale of the body, nor gives up height. */
function limitImage({ element, ownHeight, ownLimit }: Graphic, { imageShare, scale }: Step, lowest: number): void {
  const height = Math.max(lowest, (ownHeight * imageShare) / scale)
  if (imageShare === 1) element.style.removeProperty('--max-picture-height')
  else element.style.setProperty('--max-picture-height', `${Math.min(height, ownLimit)}px`)
}

export const releasePictures = (blocks: Block[]): void => releaseSizes(blocks.flatMap(graphicsOf))

function graphicsOf(block: Block): Block[] {
  if (block.matches('img, video, svg, .run')) return [block]
  // Mermaid draws in a shadow tree.
  if (block.shadowRoot)
    return [...block.shadowRoot.children].filter(child => child instanceof SVGElement && 'viewBox' in child) as Block[]
  return [...block.querySelectorAll<Block>(`:scope > :is(img, video), .diagram > svg, ${KIT_DRAWINGS}`)]
}

function measureGraphic(element: Block, page: HTMLElement, pageScale: number): Graphic {
  const isDiagram = element.matches('.run') || labelSizeOf(element) !== null
  const wantedShare = wantedShareOf(element, page, pageScale)
  const { width, height } = drawnSizeOf(element)
  const isSmallImage = !isDiagram && wantedShare > 1
  const share = Math.min(1, wantedShare)
  const { maxHeight } = getComputedStyle(element)
  return {
    element,
    wanted: isSmallImage ? null : { width: width * share, height: height * share },
    ownHeight: height,
    ownLimit: maxHeight.endsWith('px') ? parseFloat(maxHeight) : Infinity,
    isDiagram,
  }
}

/** The wanted size of a graphic, as a share of its present one. */
function wantedShareOf(graphic: Block, page: HTMLElement, pageScale: number): number {
  const { height } = drawnSizeOf(graphic)
  if (graphic.matches('.run')) return (page.offsetHeight * WANTED_RUN_HEIGHT) / height
  const labelUnits = labelSizeOf(graphic)
  if (labelUnits === null) return (page.offsetHeight * WANTED_IMAGE_HEIGHT) / height
  const heightUnits = (graphic as SVGSVGElement).viewBox.baseVal.height
  const labelPx = (labelUnits * height * pageScale) / heightUnits
  return MIN_TEXT_PX / labelPx
}

/** A graphic keeps its proportions, so it may not fill its box. */
function drawnSizeOf(graphic: Block): Size {
  const box = { width: graphic.clientWidth, height: graphic.clientHeight }
  const { width, height } = naturalSizeOf(graphic) ?? box
  const { objectFit } = getComputedStyle(graphic)
  if (objectFit === 'cover' || !width || !height) return box
  const scale = Math.min(box.width / width, box.height / height, objectFit === 'scale-down' ? 1 : Infinity)
  return { width: width * scale, height: height * scale }
}

function naturalSizeOf(graphic: Block): Size | null {
  if (graphic instanceof HTMLImageElement) return { width: graphic.naturalWidth, height: graphic.naturalHeight }
  if (graphic instanceof HTMLVideoElement) return { width: graphic.videoWidth, height: graphic.videoHeight }
  return graphic instanceof SVGSVGElement ? graphic.viewBox.baseVal : null
}

/** The size of a diagram's smallest label, in the units of its `viewBox`. Null for an image. */
function labelSizeOf(graphic: Block): number | null {
  if (!(graphic instanceof SVGSVGElement) || !graphic.viewBox.baseVal?.height) return null
  if (graphic.matches(KIT_DRAWINGS)) return KIT_LABEL_UNITS
  const labels = [...graphic.querySelectorAll('text, tspan, foreignObject :not(sup, sub, math *)')].filter(hasOwnText)
  const sizes = labels.map(label => parseFloat(getComputedStyle(label).fontSize))
  return sizes.length > 0 ? Math.min(...sizes) : null
}
