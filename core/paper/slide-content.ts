/** What the booklet, the reading page and the export need to know to show a slide as a still picture. */
import type { Frontmatter } from '../frontmatter.ts'

/**
 * Matches once a slide has loaded, even with a layout such as `none` that has no `.slidev-layout`. Its layers are drawn
 * sooner and may hold any markup, so a patch of Slidev marks where the slide starts.
 */
export const SLIDE_CONTENT_SELECTOR = '.slidev-layout, .slide-start + :not(.slidev-slide-loading)'

/** Whether a slide has its content, and the runs and pictures that it loads. */
export function isSlideDrawn(slide: Element | null): boolean {
  if (!slide?.querySelector(SLIDE_CONTENT_SELECTOR)) return false
  const figures = slide.querySelectorAll<HTMLElement>('.run, .picture, .hypervisors')
  return [...figures].every(figure => !figure.dataset.waitfor || figure.querySelector(figure.dataset.waitfor))
}

/** Slidev clamps a click to the slide's last one. */
export const LAST_CLICK = 999_999

/** The click that shows what the slide's title says. */
export function keyClickOf({ keyClick, handoutCues, clicks }: Frontmatter): number {
  return keyClick ?? handoutCues?.at(-1) ?? clicks ?? LAST_CLICK
}

/** The clicks that a slide prints before its last one, in order. Only Slidev can count them, once it is mounted. */
export const pagesBeforeEnding = (earlierClicks: number[] | null, firstClick: number, lastClick: number): number[] =>
  [...Array.from({ length: lastClick }).keys()].slice(firstClick).filter(i => earlierClicks?.includes(i) ?? true)
