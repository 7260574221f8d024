/**
 * Restores keyboard focus when the focused element is removed, hidden or disabled. Focus returns to the most recently
 * focused element that is still usable.
 */
import type { Ref } from 'vue'
import { useEventListener, useMutationObserver } from '@vueuse/core'
import { isRendered } from '../../core/visibility.ts'

const HISTORY_SIZE = 8

const isUsable = (element: HTMLElement | SVGElement) =>
  element.isConnected && !element.matches(':disabled') && isRendered(element)

/**
 * @param page the element to observe
 * @param fallback receives focus when no earlier element is usable
 */
export function useFocusRecovery(page: Readonly<Ref<HTMLElement | null>>, fallback: () => HTMLElement | null): void {
  let focusHistory: (HTMLElement | SVGElement)[] = []

  useEventListener(document, 'focusin', ({ target }) => {
    if (target instanceof HTMLElement || target instanceof SVGElement)
      focusHistory = [...focusHistory.filter(element => element !== target), target].slice(-HISTORY_SIZE)
  })
  // After a click elsewhere, focus was moved on purpose and must not be restored.
  useEventListener(document, 'pointerdown', () => {
    focusHistory = focusHistory.filter(isUsable)
  })

  function restoreFocus(): void {
    const lastFocused = focusHistory.at(-1)
    const active = document.activeElement
    if (
      !lastFocused ||
      isUsable(lastFocused) ||
      (active !== null && active !== document.body && active !== lastFocused)
    )
      return
    // If the element is still in the page, prefer a sibling button.
    const sibling = lastFocused.isConnected
      ? lastFocused.parentElement?.querySelector<HTMLElement>('button:enabled')
      : null
    const replacement = sibling ?? focusHistory.findLast(isUsable) ?? fallback()
    focusHistory = focusHistory.filter(isUsable)
    replacement?.focus()
  }
  useMutationObserver(page, restoreFocus, { childList: true, subtree: true, attributeFilter: ['disabled'] })
}
