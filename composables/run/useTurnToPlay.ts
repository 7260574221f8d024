/** Lets only one figure of the article play at a time. */
import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'

/** Stops the figure that is playing; null if none is. */
const stopCurrent = shallowRef<(() => void) | null>(null)

export const isAnyFigurePlaying = computed(() => stopCurrent.value !== null)

/**
 * When `isPlaying` becomes true, the figure that was playing is stopped. A figure that starts by itself should wait for
 * the returned value to be true, so that it interrupts nothing.
 */
export function useTurnToPlay(isPlaying: () => boolean, stop: () => void): ComputedRef<boolean> {
  function release(): void {
    if (stopCurrent.value === stop) stopCurrent.value = null
  }
  function take(): void {
    const stopPrevious = stopCurrent.value
    stopCurrent.value = stop
    stopPrevious?.()
  }
  watch(isPlaying, playing => (playing ? take() : release()), { flush: 'sync' })
  onScopeDispose(release)
  return computed(() => !isAnyFigurePlaying.value)
}
