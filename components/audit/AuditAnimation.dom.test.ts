/** Animates the API of the example cluster. The worker's tasks run in the test's own thread. */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { collectObjects, createExample, importCluster, type Fix } from '../../sim/ui/audit.ts'
import { mockMediaQueries } from '../../tests/support/media-queries.ts'
import { loadRenderer } from '../player/worlds.ts'
import AuditAnimation from './AuditAnimation.vue'
import { tasks } from './tasks.ts'
import type { AuditWorker } from './useAuditWorker.ts'

const STEP_MS = 1_800

const setup = { cluster: importCluster(collectObjects(createExample())), answers: {} }
const selection = { site: 'Paris', siteLabel: 'topology.kubernetes.io/zone' }
const simulate = (fixes: Fix[]) => tasks.animation({ ...selection, setup: { ...setup, fixes } }, () => {})
const [withoutFix, withFix] = [simulate([]), simulate(['third-zone'])]
const { steps } = withoutFix.animation
await loadRenderer('platform')

let dialog: VueWrapper
beforeEach(() => void vi.useFakeTimers())
afterEach(() => dialog.unmount())

async function open({ reducedMotion = false, fix = undefined as Fix | undefined, fails = false } = {}): Promise<void> {
  mockMediaQueries(query => reducedMotion && query.includes('reduce'))
  const resultFor = (fixes: Fix[]) => (fixes.length > 0 ? withFix : withoutFix)
  const worker = {
    progress: ref(null),
    error: ref(fails ? 'Échec.' : ''),
    run: async (_: string, input: { setup: { fixes: Fix[] } }) => (fails ? null : resultFor(input.setup.fixes)),
  } as unknown as AuditWorker
  dialog = mount(AuditAnimation, { props: { worker, setup, selection: { ...selection, fix } } })
  await flushPromises()
}

const playButton = () => dialog.get('.controls button')
async function captionsAfter(ms: number): Promise<string[]> {
  await vi.advanceTimersByTimeAsync(ms)
  return dialog.findAll('[aria-live] strong').map(caption => caption.text())
}

it('plays each step, stops on the last, and plays again from the first', async () => {
  await open()
  expect(dialog.find('svg.scene').exists()).toBe(true)
  expect(await captionsAfter(STEP_MS - 1)).toEqual([steps[0].caption])
  expect(await captionsAfter(1)).toEqual([steps[1].caption])
  expect(await captionsAfter(steps.length * STEP_MS)).toEqual([steps.at(-1)!.caption])
  expect(playButton().text()).toBe('Jouer')
  await playButton().trigger('click')
  expect(await captionsAfter(0)).toEqual([steps[0].caption])
})

it('stays where the user pauses or drags it', async () => {
  await open()
  await playButton().trigger('click')
  expect(await captionsAfter(STEP_MS)).toEqual([steps[0].caption])
  await playButton().trigger('click')
  await dialog.get('[type="range"]').setValue(1)
  expect(await captionsAfter(STEP_MS)).toEqual([steps[1].caption])
})

it('shows the end at once with reduced motion, without and with the fix', async () => {
  await open({ reducedMotion: true, fix: 'third-zone' })
  expect(await captionsAfter(0)).toEqual([steps.at(-1)!.caption, withFix.animation.steps.at(-1)!.caption])
  expect(playButton().text()).toBe('Jouer')
})

it('keeps counting an outage of the API while the scene with the fix goes on', async () => {
  await open({ reducedMotion: true, fix: 'third-zone' })
  const [minutes] = /\d+\smin/.exec(dialog.get('.controls strong').text())!
  expect(withFix.animation.steps.at(-1)!.at).toBeGreaterThan(steps.at(-1)!.at)
  expect(dialog.get('svg.scene').text()).toContain(minutes)
})

it('starts again when a fix is ticked, and drops its scene when it is unticked', async () => {
  await open()
  await captionsAfter(STEP_MS)
  await dialog.get('[value="third-zone"]').setValue(true)
  expect(await captionsAfter(0)).toEqual([steps[0].caption, withFix.animation.steps[0].caption])
  await dialog.get('[value="third-zone"]').setValue(false)
  expect(await captionsAfter(0)).toHaveLength(1)
})

it('gives the advice of the line, and offers only the fixes that help it', async () => {
  await open()
  expect(dialog.get('.audit-notice').text()).toContain(withoutFix.advice!.advice)
  expect(dialog.findAll('[type="checkbox"]').map(box => box.attributes('value'))).toEqual(['third-zone', 'failover'])
})

it('shows the error and nothing to play if the simulation fails', async () => {
  await open({ fails: true })
  expect(dialog.get('[role="alert"]').text()).toBe('Échec.')
  expect(dialog.find('.controls').exists()).toBe(false)
})
