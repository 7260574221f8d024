/**
 * Tracks the reading position and saves it in the history entry, to restore it after a reload, Back or a rotation. It
 * is a paragraph and an offset rather than pixels, because the layout may have changed by then. The address names the
 * section being read, so that it can be shared at any time.
 */
import { nextTick, onMounted, ref, watch, type Ref } from 'vue'
import { useDebounceFn, useEventListener, useResizeObserver } from '@vueuse/core'
import { isRendered } from '../../core/visibility.ts'
import { unfold } from './unfold.ts'
import { useScrolling } from './viewport.ts'

/** Stored in `history.state`, so its keys must not change. */
interface ReadingPosition {
  /** The id of the last heading passed. */
  readonly id: string
  /** The index of the current block under that heading. */
  readonly line: number
  /** Fraction of the block above the reading line. If negative, its distance below that line in px. */
  readonly read: number
}

/** A heading counts as passed once it is this close to the top of the window. */
const HEADING_PASSED_PX = 160
/** The reading line is just under the chapter menu. */
const READING_LINE_PX = 60
const SAVE_DELAY_MS = 200
const HEADING_SELECTOR = '.lire main :is(h2[id], .summary, .lire-end, .lire-slide > .anchor)'
const BLOCK_SELECTOR = 'h2, h3, p, li, tr, dt, dd, figure'

/** The blocks of a heading's section, including the heading and collapsed blocks. */
const blocksOf = (heading: Element): Element[] =>
  [...heading.closest('article, section')!.querySelectorAll(BLOCK_SELECTOR)].filter(
    block => !block.parentElement!.closest('figure'),
  )

/** The page's URL with this anchor, or without any if `id` is empty. With hash routing, the `#/lire` part is kept. */
export function addressOf(id: string): string {
  return location.href.replace(/#(?!\/).*$|(?<=#\/.*)#.*$/, '') + (id && `#${id}`)
}

/** @param scrollToAnchor called when no position is saved: on load, and when the reader enters another anchor */
export function useReadingPosition(scrollToAnchor: (cause: 'load' | 'navigation') => void): {
  readonly headingId: Ref<string>
  readonly savePosition: () => void
} {
  /** The id of the heading last passed; empty above the first. */
  const headingId = ref('')
  let lastPosition: ReadingPosition | null = null

  /** Finding them takes a good part of a frame on a phone, so they are kept once the page is whole. */
  let allHeadings: HTMLElement[] = []
  function headings(): HTMLElement[] {
    if (allHeadings.length > 0 && allHeadings.every(each => each.isConnected)) return allHeadings
    const found = [...document.querySelectorAll<HTMLElement>(HEADING_SELECTOR)]
    if (document.querySelector('.lire.interactive')) allHeadings = found
    return found
  }

  function measurePosition(): ReadingPosition | null {
    let heading: HTMLElement | undefined
    for (const each of headings()) {
      if (!isRendered(each)) continue
      if (each.getBoundingClientRect().top >= HEADING_PASSED_PX) break
      heading = each
    }
    headingId.value = heading?.id ?? ''
    return (lastPosition = heading ? { id: heading.id, ...positionUnder(heading) } : null)
  }

  function positionUnder(heading: HTMLElement): Omit<ReadingPosition, 'id'> {
    const blocks = blocksOf(heading)
    if (!blocks.some(isRendered)) return { line: 0, read: 0 }
    const firstUnreadIndex = blocks.findIndex(
      element => isRendered(element) && element.getBoundingClientRect().bottom > READING_LINE_PX,
    )
    const blockIndex = firstUnreadIndex < 0 ? blocks.findLastIndex(isRendered) : firstUnreadIndex
    const { top, height } = blocks[blockIndex].getBoundingClientRect()
    return { line: blockIndex, read: top > READING_LINE_PX ? READING_LINE_PX - top : (READING_LINE_PX - top) / height }
  }

  /** Must be debounced: browsers allow only about a hundred history updates in 30 seconds. */
  function savePosition(): void {
    // With hash routing, a delayed call can come after the reader has left for another page.
    if (!document.querySelector('.lire')) return
    history.replaceState({ ...history.state, reading: measurePosition() }, '', addressOf(headingId.value))
  }

  function scrollToPosition(position: ReadingPosition | null): void {
    const heading = position && document.getElementById(position.id)
    if (!heading) {
      scrollTo({ top: 0, behavior: 'instant' })
      return
    }
    const blocks = blocksOf(heading)
    if ((blocks[position.line] ?? heading).closest('.fold')) unfold(heading)
    // If that block is collapsed, use the next visible one.
    const block = blocks.slice(position.line).find(isRendered) ?? heading
    const offset = block === blocks[position.line] ? position.read : 0
    const { top, height } = block.getBoundingClientRect()
    scrollTo({ top: scrollY + top - READING_LINE_PX + (offset < 0 ? offset : offset * height), behavior: 'instant' })
    measurePosition()
  }

  /** Undefined if nothing is saved; null if the reader was above the first heading. */
  const loadPosition = () => (history.state as { reading?: ReadingPosition | null } | null)?.reading

  const { isScrolling, sampledTop } = useScrolling()
  const saveSoon = useDebounceFn(savePosition, SAVE_DELAY_MS)
  watch(sampledTop, measurePosition)
  watch(isScrolling, () => {
    if (!isScrolling.value) void saveSoon()
  })
  useEventListener('resize', saveSoon, { passive: true })
  useEventListener('pagehide', savePosition)

  /** The position restored on load, reapplied until the first input because late fonts and figures move the text. */
  let initialPosition: ReadingPosition | null | undefined
  useEventListener(
    ['pointerdown', 'wheel', 'keydown'],
    () => {
      initialPosition = undefined
    },
    { passive: true },
  )

  useEventListener('popstate', async () => {
    initialPosition = undefined
    await nextTick()
    const position = loadPosition()
    if (position === undefined) return scrollToAnchor('navigation')
    // Chromium scrolls to the address's anchor after this event.
    requestAnimationFrame(() => scrollToPosition(position))
  })

  let restored = { y: 0, height: 0 }
  function restoreInitialPosition(): void {
    if (initialPosition === undefined) return
    scrollToPosition(initialPosition)
    restored = { y: scrollY, height: document.body.offsetHeight }
  }
  useResizeObserver(
    () => globalThis.document?.body,
    () => {
      if (restored.height === 0) return
      // The browser may have made up for the change, but a longer scroll is the reader's, by a link or the scroll bar.
      if (Math.abs(scrollY - restored.y) > Math.abs(document.body.offsetHeight - restored.height) + 1)
        initialPosition = undefined
      restoreInitialPosition()
    },
  )

  let lastWindowWidth = 0
  useEventListener('resize', async () => {
    // A phone's address bar changes only the height, which reflows nothing.
    if (innerWidth === lastWindowWidth) return
    lastWindowWidth = innerWidth
    const positionBeforeResize = lastPosition
    await nextTick()
    requestAnimationFrame(() =>
      scrollToPosition(initialPosition === undefined ? positionBeforeResize : initialPosition),
    )
  })

  onMounted(async () => {
    // On a phone, reading the width lays the page out, which the next frame has to do anyway.
    requestAnimationFrame(() => (lastWindowWidth = innerWidth))
    initialPosition = loadPosition()
    await nextTick()
    if (initialPosition === undefined) return scrollToAnchor('load')
    restoreInitialPosition()
  })
  return { headingId, savePosition }
}
