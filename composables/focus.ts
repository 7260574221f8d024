/**
 * Keeps the clicker (presentation remote) and the speaker's shortcuts working. Slidev ignores keys while a button or
 * link has focus, so this module blurs a control after a click, or when a key it does not use is pressed. It also
 * neutralizes the clicker's start and stop keys (F5 and Escape).
 */
import { useEventListener } from '@vueuse/core'
import { activeElement } from './slidev.ts'

/** Text inputs do not use these keys, so they can always navigate the deck. */
const PAGE_KEYS = new Set(['PageDown', 'PageUp'])

/** Whether the key comes from the clicker. Dialogs and inputs must let such keys propagate. */
export const isPageKey = ({ key }: KeyboardEvent): boolean => PAGE_KEYS.has(key)

/** Whether a key press is a shortcut of the browser or the system. */
export const hasModifier = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean => ctrlKey || metaKey || altKey

export const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.matches('input, textarea, select') || target.isContentEditable)

/** Handles the slash key of a page outside its fields, instead of Firefox's quick find. */
export function onSlashKey(handler: () => void): void {
  useEventListener('keydown', event => {
    if (event.key !== '/' || hasModifier(event) || isField(event.target)) return
    event.preventDefault()
    handler()
  })
}

/** Returns the focused element if it is a non-text control, which would block Slidev's shortcuts. */
function focusedControl(): HTMLElement | null {
  const focused = document.activeElement
  if (!(focused instanceof HTMLElement)) return null
  const isNonTextInput =
    focused instanceof HTMLInputElement && ['range', 'checkbox', 'radio', 'button'].includes(focused.type)
  return isNonTextInput || focused.matches('button, a, summary') ? focused : null
}

function isDeckShortcut(event: KeyboardEvent, control: HTMLElement): boolean {
  const { key } = event
  if (isPageKey(event)) return true
  // Browser shortcuts and keys pressed inside a dialog are left alone.
  if (hasModifier(event) || control.closest('dialog')) return false
  if (key === 'ArrowUp' || key === 'ArrowDown') return !control.closest('[role="menu"]')
  return ['ArrowLeft', 'ArrowRight', 'Backspace'].includes(key) || (key.length === 1 && key !== ' ')
}

/**
 * Blurs controls that would block the deck's shortcuts, until the current effect scope is disposed.
 *
 * @param isShowingSlides false on other pages, where focus is left alone
 */
export function releaseFocusForShortcuts(isShowingSlides: () => boolean): void {
  function releaseAfterClick(): void {
    const control = isShowingSlides() ? focusedControl() : null
    if (control && !control.matches(':focus-visible')) control.blur()
  }
  // Blur only after the click is handled, and never remove keyboard focus.
  onCapture('pointerup', () => setTimeout(releaseAfterClick))
  onCapture('keydown', event => {
    if (!isShowingSlides()) return
    const control = focusedControl()
    if (control && isDeckShortcut(event, control)) control.blur()
    if (isPageKey(event) && document.activeElement instanceof HTMLInputElement) document.activeElement.blur()
    // Firefox fires no blur event when the focused element is removed, so Slidev's copy would stay stale.
    activeElement.value = document.activeElement
  })
}

/** Listens before any element or shortcut gets the event. */
const onCapture = <Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => void) =>
  useEventListener(window, type, listener, { capture: true })

/** Chromium's Keyboard Lock: https://wicg.github.io/keyboard-lock/ */
interface Keyboard {
  lock: (codes: string[]) => Promise<void>
  unlock: () => void
}

/**
 * Neutralizes the clicker's start key (F5 or Shift+F5), which would reload the page; Ctrl+R still reloads. Its stop key
 * (Escape) would exit full screen, so where Keyboard Lock exists, exiting takes a long press.
 */
export function neutralizeClickerKeys(): void {
  onCapture('keydown', event => {
    if (event.key === 'F5' && !hasModifier(event)) event.preventDefault()
  })
  useEventListener(document, 'fullscreenchange', () => {
    const { keyboard } = navigator as Navigator & { keyboard?: Keyboard }
    if (document.fullscreenElement) void keyboard?.lock?.(['Escape']).catch(() => {})
    else keyboard?.unlock?.()
  })
}
