/** Checks that a slide is legible from the back of a room: amount of text, size of the caption and labels. */
import type { Page } from 'playwright-chromium'

interface SlideTextMetrics {
  readonly items: readonly string[]
  /** Font size in px on a 1280 px slide, and line count. Absent on a slide without a run. */
  readonly caption?: { readonly text: string; readonly size: number; readonly lines: number }
  /** The texts of the scene, with their font size in px on a 1280 px slide. */
  readonly labels: readonly { readonly text: string; readonly size: number }[]
}

export function measureSlideText(page: Page, no: number): Promise<SlideTextMetrics> {
  return page.evaluate(slideNo => {
    const slide = document.querySelector(`#slideshow .slidev-page-${slideNo}`)!
    const TEXT_ITEM_SELECTOR = 'text, p, td, th, li, h1, h2, h3, button, a, label, summary, dt, dd, figcaption, pre'
    const IGNORED_SELECTOR = '.frame-source, .frame-mark, .scene-description, style, script, defs, title'

    const isVisible = (element: Element): boolean => {
      if (
        element.closest(IGNORED_SELECTOR) ||
        !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      )
        return false
      const { width, height } = element.getBoundingClientRect()
      return width > 2 && height > 2
    }
    const zoom = 1280 / slide.getBoundingClientRect().width
    /** Font size after transforms, in px on a 1280 px slide. */
    const sizeOf = (element: Element): number => {
      const size = parseFloat(getComputedStyle(element).fontSize)
      if (element instanceof SVGGraphicsElement) {
        const { a, b } = element.getScreenCTM()!
        return zoom * size * Math.hypot(a, b)
      }
      const html = element as HTMLElement
      return zoom * size * (html.offsetWidth ? html.getBoundingClientRect().width / html.offsetWidth : 1)
    }
    const textOf = (element: Element) => (element.textContent ?? '').replace(/\s+/g, ' ').trim()

    const items = new Set<Element>()
    const walker = document.createTreeWalker(slide, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const parent = walker.currentNode.parentElement!
      if (walker.currentNode.textContent!.trim() !== '' && isVisible(parent))
        items.add(parent.closest(TEXT_ITEM_SELECTOR) ?? parent)
    }

    const caption = slide.querySelector('.run-caption p')
    const labels = [...slide.querySelectorAll('svg.scene text')]
      .filter(isVisible)
      .map(text => ({ text: textOf(text), size: sizeOf(text) }))
    const range = document.createRange()
    if (caption) range.selectNodeContents(caption)
    const size = caption ? sizeOf(caption) : 0
    return {
      items: [...items].map(textOf),
      ...(caption
        ? {
            caption: {
              text: textOf(caption),
              size,
              lines: Math.round((zoom * range.getBoundingClientRect().height) / (size * 1.15)),
            },
          }
        : {}),
      labels,
    }
  }, no)
}

const MAX_TEXT_ITEMS = 40
const CAPTION_LIMITS = { size: 34, characters: 75 }
const MIN_LABEL_PX = 24
/** Allows for rounding when the slide is scaled. */
const TOLERANCE_PX = 0.5

export function legibilityProblems({ items, caption, labels }: SlideTextMetrics): string[] {
  const problems: string[] = []
  if (items.length > MAX_TEXT_ITEMS) problems.push(`${items.length} pieces of text, at most ${MAX_TEXT_ITEMS}`)
  if (!caption) return [...problems, 'no caption']
  if (caption.size < CAPTION_LIMITS.size - TOLERANCE_PX)
    problems.push(`a caption of ${caption.size.toFixed(1)} px, at least ${CAPTION_LIMITS.size}`)
  if (caption.lines > 1 || caption.text.length > CAPTION_LIMITS.characters)
    problems.push(`a caption of ${caption.text.length} characters on ${caption.lines} lines`)
  return [
    ...problems,
    ...labels
      .filter(({ size }) => size < MIN_LABEL_PX - TOLERANCE_PX)
      .map(({ text, size }) => `“${text}” in ${size.toFixed(1)} px, at least ${MIN_LABEL_PX}`),
  ]
}
