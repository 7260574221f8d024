/** Up to five windows open, close, reload, freeze and wake, with delayed messages and clocks that disagree. */
import * as fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import { isLongSuite } from '../../tests/support/amount.ts'
import {
  playbackOf,
  simulateWindows,
  type SimulatedWindow,
  type WindowSettings,
} from '../../tests/support/simulated-windows.ts'
import { actionLogOf } from '../player/playback/playback.ts'
import { JOIN_TIMEOUT_MS } from './joining.ts'

const MAX_WINDOWS = 5
const HOUR_MS = 3_600_000
const RUNS = { seed: 20_261_231, numRuns: isLongSuite() ? 2000 : 200 }
const EVENTS = ['open', 'open', 'close', 'reload', 'freeze', 'wake', 'touch', 'press', 'press', 'break']
const DELAYS = ['send', 'send', 'send', 'read', 'read', 'read', 'tick', 'tick', 'settle']

type Step = { kind: string; count: number; settings: WindowSettings }
type Talk = ReturnType<typeof simulateWindows>
afterEach(() => void vi.unstubAllGlobals())

const at = (no: number) => ({ no, clicks: 0, presses: [] })
const viewerAt = (no: number, clockOffsetMs = 0) => ({
  isPresenter: false,
  isVisible: true,
  clockOffsetMs,
  position: at(no),
})
const presenterAt = (no: number, clockOffsetMs = 0) => ({ ...viewerAt(no, clockOffsetMs), isPresenter: true })
const faultsOf = (window: SimulatedWindow) => actionLogOf(playbackOf(window)).map(({ id }) => id)
const leadersOf = (windows: SimulatedWindow[]) => windows.filter(({ session }) => session.isLeading.value)

const stepsOf = (kinds: string[]) =>
  fc.array(
    fc.record({
      kind: fc.constantFrom(...kinds),
      index: fc.nat(59),
      count: fc.integer({ min: 1, max: 6 }),
      settings: fc.record({
        isPresenter: fc.boolean(),
        isVisible: fc.boolean(),
        clockOffsetMs: fc.constantFrom(0, 0, 300, HOUR_MS, -HOUR_MS),
        position: fc.constantFrom(1, 30, 49).map(at),
      }),
    }),
    { maxLength: 60, size: 'max' },
  )

function perform(talk: Talk, window: SimulatedWindow | undefined, { kind, count, settings }: Step): void {
  if (kind === 'open' && talk.windows.length < MAX_WINDOWS) talk.open(settings)
  if (kind === 'tick') talk.tick()
  if (kind === 'settle') talk.settle(count * 1000)
  if (!window) return
  if (kind === 'close' || kind === 'reload') talk.close(window)
  if (kind === 'reload') talk.open(window)
  if (kind === 'freeze' || kind === 'wake') window.isFrozen = kind === 'freeze'
  if (kind === 'send' || kind === 'read') talk[kind](window, count)
  if (window.isFrozen || !window.isVisible) return
  if (kind === 'touch' || kind === 'press') talk[kind](window)
  if (kind === 'break') talk.breakSimulation(window)
}

it('live windows agree once messages settle, at most one leads, and nothing is applied twice', () => {
  const property = fc.property(stepsOf([...EVENTS, ...DELAYS]), steps => {
    const talk = simulateWindows()
    for (const step of steps) perform(talk, talk.windows[step.index % talk.windows.length], step)
    talk.settle()
    const live = talk.windows.filter(({ isFrozen }) => !isFrozen)
    expect(leadersOf(live).length).toBeLessThanOrEqual(1)
    for (const applied of live.flatMap(window => [window.position.presses, faultsOf(window)]))
      expect(applied).toEqual([...new Set(applied)])
    // Without a presenter's window, tabs are independent.
    if (!live.some(({ isPresenter }) => isPresenter)) return
    for (const window of live)
      expect([window.position.no, playbackOf(window)]).toEqual([live[0].position.no, playbackOf(live[0])])
  })
  fc.assert(property, RUNS)
})

it('the room sees each press and each fault once, and nothing else, whatever happens to other windows', () => {
  const property = fc.property(stepsOf(EVENTS), steps => {
    const talk = simulateWindows()
    const room = talk.open(viewerAt(7))
    talk.press(room)
    talk.settle()
    let expected = { no: 8, faultCount: 0 }
    for (const step of steps) {
      const isInput = ['touch', 'press', 'break'].includes(step.kind)
      const candidates = talk.windows.filter(each =>
        isInput ? each === room || (each.isPresenter && each.isVisible && !each.isFrozen) : each !== room,
      )
      const window = candidates[step.index % candidates.length]
      perform(talk, window, step)
      talk.settle()
      if (step.kind === 'press') expected = { no: expected.no + 1, faultCount: 0 }
      if (step.kind === 'break') expected.faultCount++
      expect({ no: room.position.no, faultCount: faultsOf(room).length }).toEqual(expected)
      if (isInput && window.isPresenter) expect(window.session.isLeading.value).toBe(true)
    }
  })
  fc.assert(property, { ...RUNS, numRuns: RUNS.numRuns / 2 })
})

it('the presenter opened last leads, even with a late clock, unless it was restored in the background', () => {
  const talk = simulateWindows()
  const [first, second] = [presenterAt(1, HOUR_MS), presenterAt(1), { ...presenterAt(1), isVisible: false }].map(
    settings => {
      const window = talk.open(settings)
      talk.settle()
      return window
    },
  )
  expect(leadersOf(talk.windows)).toEqual([second])
  talk.close(second)
  talk.settle()
  expect(leadersOf(talk.windows)).toEqual([first])
})

it.each([
  ['was driven', 2, 3],
  ['was only opened last', 0, 1],
])('a new presenter joins the viewer that %s, not a forgotten one', (_, pressCount, expectedNo) => {
  const talk = simulateWindows()
  talk.open(viewerAt(30))
  talk.settle()
  const room = talk.open(viewerAt(1))
  for (let i = 0; i < pressCount; i++) talk.press(room)
  talk.settle()
  talk.open(presenterAt(12))
  talk.settle()
  expect(talk.windows.map(({ position }) => position.no)).toEqual([expectedNo, expectedNo, expectedNo])
})

it.each([0, 3])('a tab frozen since the rehearsal joins the room on waking, after %i presses', pressCount => {
  const talk = simulateWindows()
  const forgotten = talk.open(presenterAt(48, HOUR_MS))
  talk.press(forgotten)
  talk.settle()
  forgotten.isFrozen = true
  const room = talk.open(viewerAt(1))
  talk.open(presenterAt(1))
  talk.settle(JOIN_TIMEOUT_MS)
  for (let i = 0; i < pressCount; i++) talk.press(room)
  talk.settle()
  forgotten.isFrozen = false
  talk.settle()
  expect(talk.windows.map(({ position }) => position.no)).toEqual(Array(3).fill(1 + pressCount))
})
