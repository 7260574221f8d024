/** Keeps a slide fitted wherever Slidev draws it: in both windows, in previews, in the article and on paper. */
import { computed, onBeforeUnmount, onMounted, shallowRef, type ComputedRef } from 'vue'
import { useCurrentElement, useEventListener, useResizeObserver } from '@vueuse/core'
import type { Frontmatter } from '../../../core/frontmatter.ts'
import { fitOf } from '../../../core/theme/margins.ts'
import { FITTED_EVENT } from './marks.ts'
import type { Block } from './measure.ts'
import { fitSlide } from './shrink.ts'

/**
 * For Slidev's `SlideWrapper`.
 *
 * @returns the scale of the slide's body, with its zoom and its margins, which `v-drag` and Magic Move must know
 */
export function useSlideScale(frontmatter: () => Frontmatter): ComputedRef<number> {
  const root = useCurrentElement<HTMLElement>()
  const pageScale = computed(() => Number(frontmatter().zoom ?? 1) * fitOf(frontmatter().margins))
  const bodyScale = shallowRef(1)

  onMounted(() => {
    const page = root.value
    const observed = new WeakSet<Block>()
    let frame = 0
    // A font or a component may come late. Resizing a block inside its own observer would be an error.
    const resizes = new ResizeObserver(() => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(fit)
    })
    const additions = new MutationObserver(fit)
    additions.observe(page, { childList: true })

    function fit(): void {
      const isShown = page.offsetHeight > 0
      if (!isShown) return
      const { scale, blocks } = fitSlide(page, pageScale.value)
      bodyScale.value = scale
      page.dispatchEvent(new Event(FITTED_EVENT))
      for (const block of blocks.filter(each => !observed.has(each))) {
        observed.add(block)
        resizes.observe(block)
      }
      // Mermaid draws in a shadow tree.
      for (const block of blocks) additions.observe(block.shadowRoot ?? block, { childList: true })
    }

    // A slide has no size until it is shown. This runs before its first frame is painted.
    useResizeObserver(page, fit)
    // An image that has been left no height does not resize its block.
    useEventListener(page, ['load', 'loadedmetadata'], fit, { capture: true })
    onBeforeUnmount(() => {
      resizes.disconnect()
      additions.disconnect()
      cancelAnimationFrame(frame)
    })
  })

  return computed(() => pageScale.value * bodyScale.value)
}
