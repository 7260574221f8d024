/** Tests the shortcuts with key events. Clickers send the period key, on both QWERTY and AZERTY. */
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

/** Sends a key event during which Slidev runs a shortcut or not. Returns whether the browser also gets the key. */
function reachesBrowser(init: KeyboardEventInit, shortcut?: () => void, type = 'keydown'): boolean {
  if (shortcut) document.body.addEventListener(type, shortcut, { once: true })
  return document.body.dispatchEvent(new KeyboardEvent(type, { bubbles: true, cancelable: true, ...init }))
}

const wrapped = (fn = () => {}) => scope.run(() => setup({} as NavOperations, [{ key: 'x', fn }]))![0].fn

it('keeps from the browser a key that runs a shortcut, even held, and the keys of Quick Find', () => {
  expect(reachesBrowser({ key: 'g' }, wrapped())).toBe(false)
  expect(reachesBrowser({ key: 'g', repeat: true })).toBe(false)
  expect(['/', "'", 'z'].map(key => reachesBrowser({ key }))).toEqual([false, false, true])
  expect(reachesBrowser({ key: 'g', ctrlKey: true }, wrapped())).toBe(true)
})

it('runs no shortcut when Shift is released before Space', () => {
  let runCount = 0
  const shortcut = wrapped(() => void runCount++)
  reachesBrowser({ key: ' ', shiftKey: true }, shortcut)
  reachesBrowser({ key: 'Shift' }, shortcut, 'keyup')
  expect(runCount).toBe(1)
})
