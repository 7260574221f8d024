/** Shrinks the cover's title and names until they fit, since speakers replace them with text of any length. */
import type { Ref } from 'vue'
import { useEventListener, useResizeObserver } from '@vueuse/core'

/** Bottom of the free corner above the drawing of site B, in canvas px. */
const CORNER_BOTTOM = 96
const MIN_NAMES_FONT_PX = 14
const MIN_TITLE_FONT_PX = 28

export function useFittedText(cover: Readonly<Ref<HTMLElement | null>>): void {
  function fit(): void {
    const root = cover.value
    if (!root) return
    shrinkWhile(
      root.querySelector('.speakers'),
      MIN_NAMES_FONT_PX,
      names => names.offsetTop + names.offsetHeight > CORNER_BOTTOM,
    )
    shrinkWhile(
      root.querySelector('h1'),
      MIN_TITLE_FONT_PX,
      title => root.scrollHeight > root.clientHeight || title.scrollWidth > title.clientWidth,
    )
  }
  // A hidden slide has no size, so this also fires when the cover is first shown.
  useResizeObserver(cover, fit)
  useEventListener(document.fonts, 'loadingdone', fit)
}

function shrinkWhile(element: HTMLElement | null, minPx: number, overflows: (element: HTMLElement) => boolean): void {
  if (!element) return
  element.style.fontSize = ''
  let sizePx = Number.parseFloat(getComputedStyle(element).fontSize)
  while (sizePx > minPx && overflows(element)) element.style.fontSize = `${--sizePx}px`
}
