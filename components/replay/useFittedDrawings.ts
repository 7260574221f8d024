/**
 * On an upright phone, shrinks the slide's drawings until the slide fits above the speech, as long as their text stays
 * legible. If it is still too tall, its title scrolls out of view rather than the end of its drawing.
 */
import { watch } from 'vue'
import { useEventListener, useResizeObserver } from '@vueuse/core'
import { isPortrait } from '../../composables/replay/state.ts'
import type { Position } from './usePosition.ts'

/** Just over 12, so that rounding keeps the text at 12 px. */
const MIN_TEXT_PX = 12.05
/** The usual size of a label, which may appear later in the step. */
const LABEL_UNITS = 24
/** Narrower drawings are icons or tiles, which the styles lay out. */
const MIN_WIDTH_SHARE = 0.8

export function useFittedDrawings(position: Position): void {
  const frame = document.getElementById('app')!
  const slides = document.getElementById('slideshow')!
  let drawings: SVGSVGElement[] = []

  function fit(): void {
    for (const drawing of drawings) drawing.style.maxHeight = ''
    drawings = isPortrait.value ? wideDrawings(slides) : []
    // `portrait.css` gives the frame what the speech and the bar leave.
    const excess = frame.scrollHeight - frame.clientHeight
    if (excess <= 0 || drawings.length === 0) return
    const sizes = drawings.map(drawing => ({ height: drawing.clientHeight, minScale: minScaleOf(drawing) }))
    const scale = 1 - excess / sizes.reduce((sum, { height }) => sum + height, 0)
    for (const [i, { height, minScale }] of sizes.entries())
      drawings[i].style.maxHeight = `${height * Math.max(scale, minScale)}px`
    const [first, last] = [drawings[0], drawings.at(-1)!].map(drawing => drawing.getBoundingClientRect())
    frame.scrollBy(0, Math.min(first.top, last.bottom - frame.clientHeight))
  }

  // Resizing inside the observer's callback would make the browser report a loop.
  const fitSoon = () => requestAnimationFrame(fit)
  useResizeObserver(slides, fitSoon)
  useEventListener(window, 'resize', fitSoon)
  watch(
    [() => position.key, isPortrait],
    () => {
      frame.scrollTo(0, 0)
      fitSoon()
    },
    { flush: 'post' },
  )
}

function wideDrawings(slides: HTMLElement): SVGSVGElement[] {
  return [...slides.querySelectorAll<SVGSVGElement>('svg[viewBox]:not(svg svg)')].filter(
    drawing => drawing.clientWidth >= MIN_WIDTH_SHARE * slides.clientWidth,
  )
}

/** The share of its size under which a drawing's smallest text would be too small. */
function minScaleOf(drawing: SVGSVGElement): number {
  const pixelsPerUnit = (element: SVGGraphicsElement) => {
    const { a, b } = element.getScreenCTM()!
    return Math.hypot(a, b)
  }
  const textSizes = [...drawing.querySelectorAll<SVGTextElement>('text, tspan')]
    .map(text => parseFloat(getComputedStyle(text).fontSize) * pixelsPerUnit(text))
    .filter(size => size > 0)
  return MIN_TEXT_PX / Math.min(LABEL_UNITS * pixelsPerUnit(drawing), ...textSizes)
}
