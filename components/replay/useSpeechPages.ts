/** Shows a speech that is longer than its box one page at a time, like subtitles. */
import { reactive, shallowRef, watch } from 'vue'
import { useEventListener, useResizeObserver } from '@vueuse/core'
import type { Autoplay } from './useAutoplay.ts'
import type { Position } from './usePosition.ts'

/** A line's box is a little taller than its letters. */
const TOLERANCE_PX = 2
/** Left above the first line of a page. */
const MARGIN_PX = 4
/** The last pixels of the box fade out, so a line that ends there is shown again on the next page. */
const FADED_PX = 8

export type SpeechPages = ReturnType<typeof useSpeechPages>

export function useSpeechPages(position: Position, autoplay: Autoplay) {
  /** The element that scrolls. */
  const box = shallowRef<HTMLElement | null>(null)
  const hasMore = shallowRef(false)
  const hiddenHeight = ({ scrollHeight, clientHeight }: HTMLElement) => scrollHeight - clientHeight

  function measure(): void {
    const bottom = (box.value?.getBoundingClientRect().bottom ?? 0) + TOLERANCE_PX
    hasMore.value = box.value !== null && linesAndCards(box.value).some(part => part.bottom > bottom)
  }
  useResizeObserver(
    () => (box.value ? [box.value, ...box.value.querySelectorAll<HTMLElement>(':scope > *')] : []),
    measure,
  )
  useEventListener(box, 'scroll', measure, { passive: true })

  let isScrolledByVisitor = false
  const stopScrolling = () => (isScrolledByVisitor = true)
  useEventListener(box, ['wheel', 'touchmove', 'keydown'], stopScrolling, { passive: true })
  watch(
    [() => position.key, () => autoplay.isOffScript],
    () => {
      isScrolledByVisitor = false
      box.value?.scrollTo(0, 0)
      measure()
    },
    { flush: 'post' },
  )
  // Unattended, a long speech scrolls during the middle half of its step.
  watch(
    () => autoplay.progress,
    progress =>
      box.value && !isScrolledByVisitor && box.value.scrollTo(0, hiddenHeight(box.value) * (2 * progress - 0.5)),
  )

  /** Brings to the top the first line or card that is not wholly in view. */
  function turn(): void {
    stopScrolling()
    const { top, bottom, height } = box.value!.getBoundingClientRect()
    const firstCut = linesAndCards(box.value!).find(
      part => part.bottom > bottom - FADED_PX && part.top > top + 2 * MARGIN_PX,
    )
    box.value!.scrollBy(0, Math.min(height, (firstCut?.top ?? bottom) - top) - MARGIN_PX)
    measure()
  }

  return reactive({ box, hasMore, turn })
}

function linesAndCards(box: HTMLElement): DOMRect[] {
  const lines = [...box.querySelectorAll('.speech :is(p, li)')].flatMap(paragraph => {
    const range = new Range()
    range.selectNodeContents(paragraph)
    return [...range.getClientRects()]
  })
  return [...lines, ...[...box.querySelectorAll('.replay-card')].map(card => card.getBoundingClientRect())]
}
