/** Tells a zoom from a swipe. Slidev's swipe controls call this, through a patch. */
import { useEventListener } from '@vueuse/core'

/** Browsers report a scale slightly above 1 after zooming out. */
const isZoomed = () => (window.visualViewport?.scale ?? 1) > 1.01

/** Returns whether the current gesture uses two fingers, or moves around a zoomed page. */
export function usePinch(): () => boolean {
  let hasSecondFinger = false
  useEventListener('pointerdown', ({ isPrimary }) => (hasSecondFinger = !isPrimary), { capture: true })
  useEventListener(window.visualViewport, 'resize', () =>
    document.documentElement.toggleAttribute('data-zoomed', isZoomed()),
  )
  return () => hasSecondFinger || isZoomed()
}
