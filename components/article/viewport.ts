/**
 * What a figure of the article needs to know about the screen. Each observer and each scroll listener costs time at
 * every frame of a scroll, so there are as few as possible.
 */
import { inject, ref, toValue, watch, type InjectionKey, type Ref } from 'vue'
import {
  createSharedComposable,
  defaultWindow,
  useEventListener,
  useIntersectionObserver,
  useIntervalFn,
  useMediaQuery,
  type MaybeComputedElementRef,
} from '@vueuse/core'
import { BREAKPOINTS } from '../../core/breakpoints.ts'

const SCROLL_SAMPLE_MS = 150
/** Per sample. At 100 px/s, the reader can still read the text as it moves. */
const MAX_READING_PX = 15

/** Whether the fold around a figure is open. Most figures are in a closed one, and need no observer. */
export const IS_UNFOLDED: InjectionKey<Readonly<Ref<boolean>>> = Symbol('is unfolded')

/** Follows the page's scrolling by samples. It is at rest when two samples are equal. */
export const useScrolling = createSharedComposable(() => {
  const sampledTop = ref(0)
  const isTouchScreen = useMediaQuery(BREAKPOINTS.touch)
  /** A touch screen scrolls faster than anyone reads. */
  const isSwiping = ref(false)
  const { isActive, resume, pause } = useIntervalFn(sample, SCROLL_SAMPLE_MS, { immediate: false })
  function sample(): void {
    isSwiping.value = isTouchScreen.value && Math.abs(scrollY - sampledTop.value) > MAX_READING_PX
    if (scrollY === sampledTop.value) pause()
    sampledTop.value = scrollY
  }
  useEventListener(
    () => (isActive.value ? null : defaultWindow),
    'scroll',
    () => {
      sampledTop.value = scrollY
      resume()
    },
    { passive: true },
  )
  return { isScrolling: isActive, isSwiping, sampledTop }
})

/** True once the page comes to rest with a figure in view, and until the figure leaves. Passing by starts nothing. */
export function useHasStoppedOn(isInView: Readonly<Ref<boolean>>): Readonly<Ref<boolean>> {
  const { isScrolling } = useScrolling()
  const hasStopped = ref(false)
  watch([isInView, isScrolling], () => (hasStopped.value = isInView.value && (hasStopped.value || !isScrolling.value)))
  return hasStopped
}

/**
 * True from one screen away, and until two screens away, so that scrolling back and forth redraws nothing. It does not
 * change during a swipe, since mounting a figure takes a phone several frames.
 */
export function useIsNearViewport(element: MaybeComputedElementRef): Ref<boolean> {
  const isNear = ref(false)
  const isUnfolded = inject(IS_UNFOLDED, ref(true))
  watch(isUnfolded, () => (isNear.value = false))
  const { isSwiping } = useScrolling()
  const observed = () => (isUnfolded.value && !isSwiping.value ? toValue(element) : null)
  useIntersectionObserver(observed, entries => (isNear.value = entries.at(-1)!.isIntersecting), {
    rootMargin: () => (isNear.value ? '200% 0px' : '100% 0px'),
  })
  return isNear
}

export const useIsUpright = createSharedComposable(() => useMediaQuery(BREAKPOINTS.portrait))
