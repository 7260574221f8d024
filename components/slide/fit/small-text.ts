/**
 * Finds the text that shrinking would make illegible: a `text-sm`, a size that the speaker wrote, or a zoomed listing.
 * `styles/fit.css` then gives it a floor.
 */
import { MIN_TEXT_PX } from '../../../core/paper/overflow.ts'
import { isPicture } from './measure.ts'

const OWN_SIZE = '--own-font-size'
const OWN_LINE_HEIGHT = '--own-line-height'

/** Marks and indices follow the text around them, and Monaco and `<AutoFitText>` measure their own. */
const LEFT_ALONE = 'sup, sub, .katex > *, .slidev-monaco-container, .slidev-auto-fit-text'
/** A computed size is rounded. */
const ROUNDING_PX = 0.05

export interface SizedText {
  element: HTMLElement
  sizePx: number
  /** In em, or `normal`. */
  lineHeight: string
}

/** Every element of a body, outside its pictures. Call it at scale 1, after `releaseTexts`. */
export function measureTexts(element: Element): SizedText[] {
  if (!(element instanceof HTMLElement) || isPicture(element) || element.matches(LEFT_ALONE)) return []
  const { fontSize, lineHeight } = getComputedStyle(element)
  const sizePx = parseFloat(fontSize)
  const ratio = parseFloat(lineHeight) / sizePx
  const text = { element, sizePx, lineHeight: Number.isFinite(ratio) ? String(ratio) : 'normal' }
  return [text, ...[...element.children].flatMap(measureTexts)]
}

/** @param scale from the body to the slide. Call it while the body has its smallest size. */
export function holdSmallTexts(texts: SizedText[], scale: number): void {
  const isTooSmall = ({ element }: SizedText) =>
    parseFloat(getComputedStyle(element).fontSize) * scale < MIN_TEXT_PX - ROUNDING_PX
  for (const { element, sizePx, lineHeight } of texts.filter(isTooSmall)) {
    element.style.setProperty(OWN_SIZE, `${sizePx}px`)
    element.style.setProperty(OWN_LINE_HEIGHT, lineHeight)
  }
}

export function releaseTexts(page: HTMLElement): void {
  for (const { style } of page.querySelectorAll<HTMLElement>(`[style*='${OWN_SIZE}']`)) {
    style.removeProperty(OWN_SIZE)
    style.removeProperty(OWN_LINE_HEIGHT)
  }
}
