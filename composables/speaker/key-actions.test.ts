/** Tests the speaker's shortcuts: the black screen, and the keys forwarded to the active simulation. */
import { afterEach, expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import { emitSimulationShortcut, endBlank, onStageKey, useBlank } from './key-actions.ts'

afterEach(() => void endBlank())

it('endBlackScreen returns true only if the screen was black', () => {
  expect(endBlank()).toBe(false)
  useBlank().set(true)
  expect(endBlank()).toBe(true)
  expect(useBlank().value.value).toBe(false)
  expect(endBlank()).toBe(false)
})

it('emitSimulationShortcut calls registered handlers, but not removed or disposed ones', () => {
  const [scoped, unscoped] = [vi.fn(), vi.fn()]
  const scope = effectScope()
  scope.run(() => onStageKey('scenario', scoped))
  const remove = onStageKey('scenario', unscoped)
  emitSimulationShortcut('actions')
  emitSimulationShortcut('scenario')
  expect([scoped, unscoped].map(f => f.mock.calls.length)).toEqual([1, 1])
  scope.stop()
  remove()
  emitSimulationShortcut('scenario')
  expect([scoped, unscoped].map(f => f.mock.calls.length)).toEqual([1, 1])
})
