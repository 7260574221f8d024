/** Plays the comparison under the durations that the build measured, which needs no worker. */
import { mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockMediaQueries } from '../../../tests/support/media-queries.ts'
import { mockScrolling } from '../../../tests/support/scrolling.ts'
import ComparisonFigure from './ComparisonFigure.vue'

/** A tenth of the animation, so that few frames are rendered. The first frame does not move the clock. */
const FRAME_MS = 900

let figure: VueWrapper
let scrollTo: ReturnType<typeof mockScrolling>

beforeEach(() => {
  // Without requestAnimationFrame: removing the stub below would put the fake one back, for every later file.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) =>
    setTimeout(() => draw(performance.now()), FRAME_MS),
  )
  vi.stubGlobal('cancelAnimationFrame', clearTimeout)
  scrollTo = mockScrolling()
})
afterEach(() => figure.unmount())

function mountFigure({ reducedMotion = false } = {}): void {
  mockMediaQueries(query => reducedMotion && query.includes('reduce'))
  figure = mount(ComparisonFigure)
}

const slider = () => figure.get<HTMLInputElement>('.clock input')
const playButton = () => figure.get('.clock button')
const chooseSecondFailure = () => figure.findAll('[aria-label="Panne"] button')[1].trigger('click')
async function progressAfter(ms: number): Promise<number> {
  await vi.advanceTimersByTimeAsync(ms)
  return Number(slider().element.value)
}

it('is complete until the reader chooses a failure, then plays faster and faster for nine seconds', async () => {
  mountFigure()
  await scrollTo('in-view')
  expect(await progressAfter(2 * FRAME_MS)).toBe(1)
  await chooseSecondFailure()
  expect(await progressAfter(6 * FRAME_MS)).toBeCloseTo(0.25)
  expect(playButton().attributes('aria-label')).toBe('Pause')
  expect(await progressAfter(6 * FRAME_MS)).toBe(1)
  expect(playButton().attributes('aria-label')).toBe('Jouer')
})

it('stops where the reader drags it, goes on from there, and starts again for another failure', async () => {
  mountFigure()
  await scrollTo('in-view')
  await slider().setValue(0.25)
  expect(await progressAfter(2 * FRAME_MS)).toBe(0.25)
  await playButton().trigger('click')
  expect(await progressAfter(2 * FRAME_MS)).toBeCloseTo(0.36)
  await chooseSecondFailure()
  expect(await progressAfter(2 * FRAME_MS)).toBeCloseTo(0.01)
})

it.each([
  ['scrolls away', () => scrollTo('far')],
  ['prints', () => dispatchEvent(new Event('beforeprint'))],
])('jumps to the end when the reader %s', async (_, interrupt) => {
  mountFigure()
  await scrollTo('in-view')
  await chooseSecondFailure()
  expect(await progressAfter(2 * FRAME_MS)).toBeLessThan(1)
  await interrupt()
  expect(await progressAfter(0)).toBe(1)
})

it('plays only on request with reduced motion', async () => {
  mountFigure({ reducedMotion: true })
  await scrollTo('in-view')
  await chooseSecondFailure()
  expect(await progressAfter(2 * FRAME_MS)).toBe(1)
  await playButton().trigger('click')
  expect(await progressAfter(2 * FRAME_MS)).toBeCloseTo(0.01)
})

it('starts with the settings on, without which three zones do not recover when A is cut off', async () => {
  mountFigure({ reducedMotion: true })
  await scrollTo('in-view')
  const statuses = () => figure.findAll('.lane .status').map(status => status.text())
  await figure.findAll('[aria-label="Panne"] button')[3].trigger('click')
  await progressAfter(FRAME_MS)
  expect(statuses().at(-2)).toContain('sans vous')
  await figure.get('.conditions input').setValue(false)
  await progressAfter(FRAME_MS)
  expect(statuses().at(-2)).not.toContain('sans vous')
})
