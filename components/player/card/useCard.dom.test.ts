import { afterEach, expect, it, vi } from 'vitest'
import { effectScope, nextTick, shallowRef } from 'vue'
import { SECOND } from '../../../sim/kernel/time.ts'
import { cueInstant, forkRun, frameAt, openRun } from '../../../sim/run/run.ts'
import { cardText } from '../../../tests/support/cards.ts'
import { frozenOutcome, frozenStart } from '../../../tests/support/explore/frozen.ts'
import type { Action } from '../../scene/renderer.ts'
import { useCard } from './useCard.ts'

afterEach(() => vi.useRealTimers())

/** @param start a cue, or the name of a choice */
async function showCard(id: string, start: number | string = 0) {
  const { world, scenario, renderer, cue } = await (typeof start === 'string'
    ? frozenOutcome(id, start)
    : frozenStart(id, start))
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const story = openRun(world, scenario)
  const shown = shallowRef({ renderer, run: story, frame: frameAt(story, cueInstant(story, cue)) })
  const scope = effectScope()
  const { card, confirmRepair } = scope.run(() => useCard(() => shown.value))!
  async function play(seconds: number, action?: Action) {
    const { run: before, frame } = shown.value
    const at = frame.at + seconds * SECOND
    const run = action ? forkRun(before, [...before.log, { at, id: String(at), action }]) : before
    shown.value = { renderer, run, frame: frameAt(run, at) }
    await nextTick()
  }
  vi.runAllTimers()
  return { scope, play, confirmRepair, tone: () => card.value!.verdict.tone, text: () => cardText(card.value!) }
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

const LOSE_C = { type: 'lose-site', site: 'C' }

it.each([
  ['cut-link-cured', 1, LOSE_C, 20],
  ['two-clusters-probe', 0, { type: 'cut', from: 'A', to: 'B' }, 5],
])('%s: answers a press with a warning if the repair has begun to lose writes', async (id, cue, fault, seconds) => {
  const { play, text, confirmRepair } = await showCard(id, cue)
  await play(0, fault)
  await play(seconds)
  vi.runAllTimers()
  // This starts a search, which is still under way at the press and finds no loss.
  await play(2)
  await play(30)
  expect(text()).toMatch(/^(?!.*efface).*Rétablir/)
  expect(confirmRepair()).toEqual([])
  expect(text()).toMatch(/efface \d/)
  vi.runAllTimers()
  expect(text()).toMatch(/efface \d/)
  expect(confirmRepair()).not.toEqual([])
})

it('accepts a press on a repair that still loses nothing', async () => {
  const { play, confirmRepair } = await showCard('cut-link-cured', 1)
  await play(0, LOSE_C)
  await play(10)
  vi.runAllTimers()
  await play(5)
  expect(confirmRepair().map(({ action }) => action.type)).toEqual(['restore-site', 'heal'])
})

it('accepts a press on a warning whose number has grown', async () => {
  const { play, text, confirmRepair } = await showCard('two-clusters-probe')
  await play(0, { type: 'cut', from: 'A', to: 'B' })
  await play(30)
  vi.runAllTimers()
  await play(90)
  expect(text()).toContain('efface 81 ')
  expect(confirmRepair()).toHaveLength(1)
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
