import { afterEach, expect, it, vi } from 'vitest'
import { effectScope, nextTick, shallowRef } from 'vue'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, forkRun, frameAt, openRun } from '../../../sim/run/run.ts'
import { cardText } from '../../../tests/support/cards.ts'
import { frozenOutcome, frozenStart } from '../../../tests/support/explore/frozen.ts'
import type { Action } from '../../scene/renderer.ts'
import { useCard } from './useCard.ts'

afterEach(() => vi.useRealTimers())

async function showCard(id: string, choice?: string) {
  const { world, scenario, renderer, cue } = await (choice ? frozenOutcome(id, choice) : frozenStart(id, 0))
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const story = openRun(world, scenario)
  const shown = shallowRef({ renderer, run: story, frame: frameAt(story, cueInstant(story, cue)) })
  const scope = effectScope()
  const card = scope.run(() => useCard(() => shown.value))!
  async function play(seconds: number, action?: Action) {
    const { run: before, frame } = shown.value
    const at = frame.at + seconds * SECOND
    const run = action ? forkRun(before, [...before.log, { at, id: String(at), action }]) : before
    shown.value = { renderer, run, frame: frameAt(run, at) }
    await nextTick()
  }
  vi.runAllTimers()
  return { scope, play, tone: () => card.value!.verdict.tone, text: () => cardText(card.value!) }
}

it('searches between frames, and is not green until it knows what a failure leads to', async () => {
  const { play, tone, text } = await showCard('es-collision')
  expect(tone()).toBe('good')
  await play(0, { type: 'cut', from: 'B', to: 'C' })
  expect(tone()).toBe('waiting')
  await play(1, { type: 'lose-site', site: 'A' })
  expect(text()).not.toContain('Rétablir')
  vi.runAllTimers()
  expect(text()).toContain('Rétablir')
})

it('withdraws its advice as soon as the user acts, and stays green when a client writes', async () => {
  const { play, tone, text } = await showCard('shop-two-one')
  await play(0, { type: 'write', client: 'kubectl' })
  expect(tone()).toBe('good')
  await play(1, { type: 'lose-site', site: 'A' })
  vi.runAllTimers()
  await play(100)
  expect(text()).toContain('Rétablir le site A')
  await play(1, { type: 'restore-site', site: 'A' })
  expect(text()).not.toContain('Rétablir')
  vi.runAllTimers()
  expect(text()).toContain('Attendez')
})

it('warns as soon as a repair starts to cost writes, before the picture counts any', async () => {
  const { play, text } = await showCard('room-chooses')
  await play(0, { type: 'lose-site', site: 'C' })
  await play(0.001, { type: 'cut', from: 'A', to: 'B' })
  await play(20)
  vi.runAllTimers()
  expect(text()).toMatch(/^(?!.*efface).*Rétablir/)
  await play(15)
  vi.runAllTimers()
  expect(text()).toContain('efface')
})

it('gives the number of a cost that goes up and down only while the run is paused', async () => {
  const { play, text } = await showCard('room-chooses', 'isoler-a')
  await play(0, { type: 'lose-site', site: 'C' })
  for (const seconds of [30, 10]) {
    await play(seconds)
    vi.runAllTimers()
    expect(text()).toMatch(/efface \d/)
    await play(1)
    expect(text()).toContain('efface des')
  }
  await play(300)
  vi.runAllTimers()
  await play(1)
  expect(text()).toContain('efface 525')
})

it('stops searching once it is gone', async () => {
  const { play, scope } = await showCard('shop-two-one')
  await play(0, { type: 'lose-site', site: 'A' })
  expect(vi.getTimerCount()).toBe(1)
  scope.stop()
  expect(vi.getTimerCount()).toBe(0)
})
