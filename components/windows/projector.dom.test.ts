/** Tests the guards against mouse accidents in the projected window. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import { effectScope, nextTick, ref, type EffectScope } from 'vue'
import { contextMenu, currentSlideNo, fullscreen, sharedState } from '../../tests/support/slidev-client.ts'
import { guardProjectorWindow } from './projector.ts'
import { setSession, type Session } from './session.ts'

const hasPresenter = ref(false)
const positionKey = ref('3/0')
let scope: EffectScope
beforeEach(() => {
  const session = { id: 'w', hasPresenter } as unknown as Session
  setSession(session)
  scope = effectScope()
  scope.run(() => guardProjectorWindow(session, () => positionKey.value))
})
afterEach(() => {
  scope.stop()
  setSession(null)
  hasPresenter.value = false
  fullscreen.isFullscreen.value = false
})

it('hides the presenter’s cursor when the presenter leaves', async () => {
  hasPresenter.value = true
  await nextTick()
  sharedState.cursor = { x: 1, y: 2, style: 'cursor' }
  hasPresenter.value = false
  await nextTick()
  expect(sharedState.cursor).toBeNull()
})

it('hides the cursor on the next slide, but not on the next click', async () => {
  sharedState.cursor = { x: 1, y: 2, style: 'cursor' }
  positionKey.value = '3/2'
  await nextTick()
  expect(sharedState.cursor).not.toBeNull()
  currentSlideNo.value++
  await nextTick()
  expect(sharedState.cursor).toBeNull()
})

it('closes the context menu on a key press or on navigation', async () => {
  contextMenu.value = true
  window.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
  expect(contextMenu.value).toBe(false)
  contextMenu.value = true
  positionKey.value = '3/1'
  await nextTick()
  expect(contextMenu.value).toBe(false)
})

it.each([
  ['in a single window', () => {}, false],
  [
    'with a presenter’s window',
    () => {
      hasPresenter.value = true
    },
    true,
  ],
  [
    'full screen',
    () => {
      fullscreen.isFullscreen.value = true
    },
    true,
  ],
])('blocks mouse back navigation only while presenting (%s)', async (_how, arrange, isPresenting) => {
  arrange()
  await nextTick()
  const isPrevented = (type: string, button: number) =>
    !window.dispatchEvent(new MouseEvent(type, { button, cancelable: true }))
  expect([3, 4].flatMap(button => ['mousedown', 'mouseup'].map(type => isPrevented(type, button)))).toEqual(
    Array(4).fill(isPresenting),
  )
  expect([0, 1, 2].map(button => isPrevented('mousedown', button))).toEqual([false, false, false])
  expect(document.documentElement.style.overscrollBehaviorX).toBe(isPresenting ? 'none' : '')
})
