import { expect, it } from 'vitest'
import { cueInstant, openRun } from '../../../sim/run/run.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { withActions } from '../../../tests/support/explore/visitor.ts'
import type { AnyRenderer, Loss } from '../../scene/renderer.ts'
import { withoutPastLosses } from './past-losses.ts'

const { world, scenario, renderer } = await frozenStart('shop-two-one', 0)
const story = openRun(world, scenario)
const at = cueInstant(story, 0)
const BEFORE: Loss = { count: 3, erasedCount: 0, uncounted: 10, text: '3 achats perdus' }

it.each([
  ['good', 'the same loss', {}],
  ['good', 'the same loss in other words', { text: '3 achats effacés', erasedCount: 3 }],
  ['bad', 'one more write, in the same words', { count: 4 }],
  ['bad', 'a smaller loss of another kind', { count: 2 }],
  ['bad', 'another loss that the words leave out', { uncounted: 11 }],
])('is %s after a failure that ends with %s', (tone, _, change) => {
  const run = withActions(story, at, [{ type: 'lose-site', site: 'B' }])
  const finalView = {}
  const losing: AnyRenderer = {
    ...renderer,
    verdictOf: () => ({ tone: 'bad', headline: 'Il manque des données', over: 'loss' }),
    lossOf: view => (view === finalView ? { ...BEFORE, ...change } : BEFORE),
  }
  expect(withoutPastLosses(losing, run, at).verdictOf(finalView, at).tone).toBe(tone)
})
