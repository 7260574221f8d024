/** Tests when `<Run>`, the simulation embedded in a slide, lazily loads the simulator. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockMediaQueries } from '../../../tests/support/media-queries.ts'
import { loadWorldOf } from '../../player/playback/runs.ts'
import { scenarioOf } from '../../player/playback/scenario-lookup.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { currentSlideNo, isPrintMode, page, renderContext, resetSlide } from '../../../tests/support/slidev-client.ts'
import Run from './Run.vue'

let run: VueWrapper

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  mockMediaQueries(() => false)
  resetSlide({ scenario: 'replication' })
  await loadWorldOf(scenarioOf('replication') as Scenario)
})
afterEach(() => {
  run.unmount()
  vi.restoreAllMocks()
  vi.useRealTimers()
})

const waitForImports = async () => {
  await flushPromises()
  await vi.dynamicImportSettled()
  await flushPromises()
}
const isLoaded = () => run.find('.scene').exists()

it('loads the run immediately on the active slide', async () => {
  run = mount(Run)
  expect(run.get('[role="status"]').text()).toBe('Chargement de la simulation…')
  await waitForImports()
  expect(isLoaded()).toBe(true)
})

it.each([
  [
    'printed',
    () => {
      isPrintMode.value = true
    },
  ],
  [
    'previewed',
    () => {
      renderContext.value = 'previewNext'
    },
  ],
])('loads the run immediately on a %s slide', async (_, enter) => {
  currentSlideNo.value = page.value + 1
  enter()
  run = mount(Run)
  await waitForImports()
  expect(isLoaded()).toBe(true)
})

it('loads a background slide’s run when the slide becomes active', async () => {
  currentSlideNo.value = page.value - 1
  run = mount(Run)
  await waitForImports()
  expect(isLoaded()).toBe(false)
  expect(run.get('.run').attributes('data-waitfor')).toContain('.scene')
  currentSlideNo.value++
  await waitForImports()
  expect(isLoaded()).toBe(true)
})

it('preloads a background slide’s run after three seconds', async () => {
  currentSlideNo.value = page.value - 1
  run = mount(Run)
  await waitForImports()
  expect(isLoaded()).toBe(false)
  vi.advanceTimersByTime(3_000)
  await waitForImports()
  expect(isLoaded()).toBe(true)
})
