/** Lets only one figure of the article play at a time. */
import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'

/** Stops the figure that is playing; null if none is. */
const stopCurrent = shallowRef<(() => void) | null>(null)

/** The figures in view that have yet to play, in the order in which they came. */
const queue = shallowRef<readonly (() => void)[]>([])

export const isAnyFigurePlaying = computed(() => stopCurrent.value !== null)

/**
 * When `isPlaying` becomes true, the figure that was playing is stopped. A figure that starts by itself should wait for
 * the returned value to be true, so that it interrupts nothing.
 *
 * @param isWaiting keeps the figure's place while it loads, so that a lower one that loads faster does not start first
 */
export function useTurnToPlay(
  isPlaying: () => boolean,
  stop: () => void,
  isWaiting = () => false,
): ComputedRef<boolean> {
  function release(): void {
    if (stopCurrent.value === stop) stopCurrent.value = null
  }
  function take(): void {
    const stopPrevious = stopCurrent.value
    stopCurrent.value = stop
    stopPrevious?.()
  }
  function leaveQueue(): void {
    queue.value = queue.value.filter(each => each !== stop)
  }
  watch(isWaiting, waiting => (waiting ? (queue.value = [...queue.value, stop]) : leaveQueue()), { immediate: true })
  onScopeDispose(leaveQueue)
  watch(isPlaying, playing => (playing ? take() : release()), { flush: 'sync' })
  onScopeDispose(release)
  return computed(() => !isAnyFigurePlaying.value && (queue.value[0] ?? stop) === stop)
}
