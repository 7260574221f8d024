/** Tests that the period key, which clickers send, toggles the black screen once on both QWERTY and AZERTY. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import { effectScope, watch, type EffectScope, type Ref } from 'vue'
import type { NavOperations, ShortcutOptions } from '@slidev/types'
import { setKeyPressed } from '../tests/support/slidev-client.ts'
import setup from './shortcuts.ts'

let scope: EffectScope
let toggleCount = 0
beforeEach(() => {
  toggleCount = 0
  scope = effectScope()
  scope.run(() => {
    const shortcuts = setup({} as NavOperations, []) as ShortcutOptions[]
    // Like Slidev, trigger on key down.
    watch(
      shortcuts.find(({ name }) => name === 'blank_dot')!.key as Ref<boolean>,
      isDown => {
        if (isDown) toggleCount++
      },
      { flush: 'sync' },
    )
  })
})
afterEach(() => scope.stop())

function press(key: string, init: KeyboardEventInit): void {
  // `setKeyPressed` sets the key's state in the stub of Slidev's client.
  setKeyPressed(key, true)
  window.dispatchEvent(new KeyboardEvent('keydown', { key, ...init }))
  // Auto-repeat of a held key.
  window.dispatchEvent(new KeyboardEvent('keydown', { key, repeat: true, ...init }))
  window.dispatchEvent(new KeyboardEvent('keyup', { key, ...init }))
  setKeyPressed(key, false)
}

it.each([
  ['the QWERTY period', '.', { code: 'Period' }, 1],
  ['the same physical key on AZERTY', ':', { code: 'Period' }, 1],
  ['the AZERTY period', '.', { code: 'Comma', shiftKey: true }, 1],
  ['the AZERTY slash', '/', { code: 'Period', shiftKey: true }, 0],
  ['a key with Ctrl', ':', { code: 'Period', ctrlKey: true }, 0],
])('%s toggles the black screen the expected number of times', (_name, key, init, expectedCount) => {
  press(key, init)
  expect(toggleCount).toBe(expectedCount)
  press(key, init)
  expect(toggleCount).toBe(2 * expectedCount)
})
