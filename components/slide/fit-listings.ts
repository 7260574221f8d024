/** Shrinks a slide's listings until it fits. Counting lines would miss those that wrap, and the text around them. */
import { onMounted, onUpdated, type Ref } from 'vue'
import { useEventListener, useResizeObserver } from '@vueuse/core'

/** The size of code in stock Slidev. */
const MIN_SIZE_PX = 12
/** Read by `styles/deck.css`. */
const LIMIT = '--code-size-limit'

/** @param steps those of a Magic Move, which keeps the size that its longest step needs */
export function useFitListings(listing: Ref<HTMLElement | undefined>, steps?: readonly { code: string }[]): void {
  const page = () => listing.value?.closest<HTMLElement>('.slidev-page')
  const fit = () => fitListings(page())
  if (steps) {
    const lineCount = Math.max(...steps.map(({ code }) => code.split('\n').length))
    onMounted(() => listing.value?.style.setProperty('--step-lines', String(lineCount)))
  } else onUpdated(fit)
  // A slide has no size until it is shown, and its fonts and images may come later.
  useResizeObserver(page, fit)
  useEventListener(page, 'load', fit, { capture: true })
  useEventListener(() => page()?.ownerDocument.fonts, 'loadingdone', fit)
}

function fitListings(page: HTMLElement | null | undefined): void {
  if (!page?.offsetHeight) return
  const listings = [...page.querySelectorAll('.slidev-code-wrapper')]
  const measure = () => Math.max(0, ...listings.map(listing => excessOf(listing, page)))
  page.classList.add('fitting-listings')
  page.style.setProperty(LIMIT, `${MIN_SIZE_PX}px`)
  // What overflows even then, such as the other column, is no reason to shrink.
  const tolerance = measure() + 1
  page.style.removeProperty(LIMIT)
  let size = Math.max(
    ...[...page.querySelectorAll('.slidev-code')].map(code => parseInt(getComputedStyle(code).fontSize)),
  )
  while (size > MIN_SIZE_PX && measure() > tolerance) page.style.setProperty(LIMIT, `${--size}px`)
  page.classList.remove('fitting-listings')
}

/** How far a listing, or what it pushes down, goes into the slide's bottom margin, in px of the slide. */
function excessOf(listing: Element, page: HTMLElement): number {
  const layout = listing.closest('.slidev-layout') ?? page
  const bottoms = [...layout.querySelectorAll('*')]
    .filter(({ parentElement }) => parentElement!.contains(listing.parentElement))
    .filter(element => getComputedStyle(element).position !== 'absolute')
    .map(element => element.getBoundingClientRect().bottom)
  const { bottom, height } = page.getBoundingClientRect()
  const scale = height / page.offsetHeight
  return (Math.max(...bottoms) - bottom) / scale + parseFloat(getComputedStyle(layout).paddingBottom)
}
