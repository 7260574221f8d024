/**
 * Prevents mouse accidents on the projector: a stale presenter cursor, a context menu left open, or back navigation out
 * of the deck.
 */
import { watch, watchEffect } from 'vue'
import { useEventListener } from '@vueuse/core'
import { useIsPresenting } from './useIsPresenting.ts'
import type { Session } from './session.ts'
import { closeContextMenu, sharedState, useNav } from '../../composables/slidev.ts'

/** `MouseEvent.button` 3 is back, and 4 is forward. */
const FIRST_HISTORY_BUTTON = 3

/**
 * Applies until the current effect scope is disposed.
 *
 * @param positionKey changes with the slide or click
 */
export function guardProjectorWindow(session: Session, positionKey: () => string): void {
  watch(session.hasPresenter, isPresent => {
    if (!isPresent) sharedState.cursor = null
  })
  // It pointed at something on the last slide. Moving the mouse brings it back.
  watch(useNav().currentSlideNo, () => (sharedState.cursor = null))

  useEventListener(window, 'keydown', closeContextMenu, { capture: true })
  watch(positionKey, closeContextMenu)

  const isPresenting = useIsPresenting()
  for (const type of ['mousedown', 'mouseup', 'auxclick'] as const) {
    useEventListener(
      window,
      type,
      event => {
        if (isPresenting.value && event.button >= FIRST_HISTORY_BUTTON) event.preventDefault()
      },
      { capture: true },
    )
  }
  // Disables the touchpad's swipe-to-go-back gesture.
  watchEffect(() => {
    document.documentElement.style.overscrollBehaviorX = isPresenting.value ? 'none' : ''
  })
}
