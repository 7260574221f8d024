/** Tests the choices that a slide offers: the first is the default, and the second stops m2. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import { shallowRef } from 'vue'
import { registerSlideScenarios } from '../../player/playback/slide-scenarios.ts'
import type { SlideRoute } from '../../../composables/slidev.ts'
import { withChoice } from '../../../sim/run/choices.ts'
import { digestOf } from '../../../sim/run/digest.ts'
import { cueInstant, frameAt, openRun } from '../../../sim/run/run.ts'
import { scenarioWithChoices } from '../../../tests/support/choices.ts'
import {
  advanceTimers,
  displayedDigest,
  goToClick,
  LONG_WAIT_MS,
  mountLoadedRun,
  reduceMotion,
  registerSlideHooks,
  run,
  world,
} from '../../../tests/support/slide-run.ts'
import { clicks, drawingEnabled, resetSlide, showOverview } from '../../../tests/support/slidev-client.ts'

const scenario = { ...scenarioWithChoices, choices: scenarioWithChoices.choices!.slice(0, 2) }

registerSlideHooks()
beforeEach(() => {
  const slide = { meta: { slide: { frontmatter: { customScenarios: [scenario] } } } } as unknown as SlideRoute
  registerSlideScenarios(shallowRef([slide]))
  resetSlide({ scenario: scenario.id, choices: true })
})
afterEach(() => {
  registerSlideScenarios(shallowRef([]))
  drawingEnabled.value = showOverview.value = false
})

function digestOfCue(cue: number, choice?: string): string {
  const reference = openRun(world, withChoice(scenario, choice))
  return digestOf(frameAt(reference, cueInstant(reference, cue)))
}

async function press(init: KeyboardEventInit, ms = LONG_WAIT_MS): Promise<void> {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { bubbles: true, ...init }))
  await advanceTimers(ms)
}

it.each([{ key: '2' }, { key: 'é', code: 'Digit2' }])('%j plays the second choice in place of the click', async key => {
  await mountLoadedRun()
  await press(key)
  expect([clicks.value, displayedDigest()]).toEqual([1, digestOfCue(1, 'stop-m2')])
  await goToClick(2)
  expect(displayedDigest()).toBe(digestOfCue(2))
})

it('restarts from the first cue for a second choice, even during the first', async () => {
  await mountLoadedRun()
  await goToClick(1, 1_000)
  expect(run.get('.choice-bar [aria-pressed="true"]').text()).toContain('m1')
  await press({ key: '2' })
  expect([clicks.value, displayedDigest()]).toEqual([1, digestOfCue(1, 'stop-m2')])
})

it('shows the outcome at once with reduced motion', async () => {
  reduceMotion()
  await mountLoadedRun()
  await press({ key: '2' }, 0)
  expect(displayedDigest()).toBe(digestOfCue(1, 'stop-m2'))
})

it.each<[string, KeyboardEventInit, (() => unknown)?]>([
  ['a digit without a choice', { key: '3' }],
  ['a browser shortcut', { key: '2', ctrlKey: true }],
  ['the keypad’s arrow', { key: 'ArrowDown', code: 'Numpad2' }],
  ['a digit while drawing', { key: '2' }, () => (drawingEnabled.value = true)],
  ['a digit in the overview', { key: '2' }, () => (showOverview.value = true)],
  ['a digit on a slide without `choices`', { key: '2' }, () => resetSlide({ scenario: scenario.id })],
])('ignores %s', async (_, key, prepare) => {
  prepare?.()
  await mountLoadedRun()
  await press(key)
  expect([clicks.value, displayedDigest()]).toEqual([0, digestOfCue(0)])
})

it.each([0, 2])('plays the choice again after going to click %i and back', async click => {
  await mountLoadedRun()
  await press({ key: '2' })
  await goToClick(click)
  expect(displayedDigest()).toBe(digestOfCue(click))
  await goToClick(1)
  expect(displayedDigest()).toBe(digestOfCue(1, 'stop-m2'))
})

it('shows which choice the clicker will play, until another one is picked', async () => {
  await mountLoadedRun()
  for (const [key, member] of [
    ['2', 'm2'],
    ['1', 'm1'],
  ]) {
    await press({ key })
    await goToClick(0)
    expect(run.get('.choice-bar [aria-pressed="true"]').text()).toContain(member)
  }
  await goToClick(1)
  expect(displayedDigest()).toBe(digestOfCue(1))
})
