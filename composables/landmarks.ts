/**
 * Patches accessibility gaps in Slidev's pages at run time, since we do not own its templates: adds ARIA landmarks,
 * makes the notes scrollable by keyboard, and fixes the nested buttons of `MenuButton.vue`.
 */
import { nextTick, watch } from 'vue'
import { useNav } from './slidev.ts'

const ATTRIBUTES: readonly (readonly [selector: string, attributes: Readonly<Record<string, string>>])[] = [
  ['#slideshow', { 'role': 'main', 'aria-label': 'Diapositive' }],
  ['.slidev-presenter .grid-section.next', { 'role': 'region', 'aria-label': 'Diapositive suivante' }],
  ['.slidev-presenter .grid-section.note', { 'role': 'region', 'aria-label': 'Notes' }],
  ['.slidev-presenter .slidev-note', { tabindex: '0' }],
  // Slidev's drawing layer.
  ['.slidev-slide-content > svg', { 'aria-hidden': 'true' }],
]

function addLandmarks(): void {
  for (const [selector, attributes] of ATTRIBUTES) {
    for (const element of document.querySelectorAll(selector)) {
      for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
    }
  }
  for (const inner of document.querySelectorAll<HTMLButtonElement>('nav button > button')) {
    // The outer button handles the click but gets its accessible name from the inner one. Disabling the inner button
    // keeps that name and removes it from the tab order.
    inner.disabled = true
    inner.style.pointerEvents = 'none'
  }
}

/** Time allowed for Slidev's lazy components to load. */
const LAZY_LOAD_DELAY_MS = 2_000

/** Reapplies the patches on navigation, because Slidev recreates its pages and notes. */
export function maintainLandmarks(): void {
  const nav = useNav()
  watch(
    [nav.isPlaying, nav.isPresenter, nav.currentSlideNo],
    (_now, _before, onCleanup) => {
      void nextTick(() => addLandmarks())
      const timer = setTimeout(addLandmarks, LAZY_LOAD_DELAY_MS)
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true, flush: 'post' },
  )
}
