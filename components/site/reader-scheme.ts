/**
 * Follows the reader's dark mode. Slidev's own scheme reads `isDarkForReader`, through a patch, so this module must not
 * import Slidev.
 */
import { shallowRef, watchEffect } from 'vue'
import { usePreferredDark } from '@vueuse/core'
import { READER_DARK_CLASS } from '../../core/theme/reader-scheme.ts'

/** A prerendered page has set the class before its first paint. */
export const isDarkForReader = shallowRef(globalThis.document?.documentElement.classList.contains(READER_DARK_CLASS))

/** Whether the window shows a page of the site or the player, rather than something projected or printed. */
export const isRead = shallowRef(isDarkForReader.value)

export function followReaderScheme(): void {
  const prefersDark = usePreferredDark()
  watchEffect(() => {
    isDarkForReader.value = isRead.value && prefersDark.value
    document.documentElement.classList.toggle(READER_DARK_CLASS, isDarkForReader.value)
  })
}

/** Whether the page already has this scheme. If so, it gets Slidev's `light` class, which prerendering leaves out. */
export function keepsScheme(isDark: boolean): boolean {
  const { classList } = document.documentElement
  if (classList.contains('dark') !== isDark) return false
  classList.toggle('light', !isDark)
  return true
}
