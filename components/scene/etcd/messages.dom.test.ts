import { expect, it } from 'vitest'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'
import { boundsOf, byClass, parseShapes, textsIn } from '../../../tests/support/motion/shapes.ts'

const CUT = { type: 'cut', from: 'A', to: 'B' }
const scenarioOf = async (id: string): Promise<Scenario> => (await frozenStart(id, 0)).scenario

it.each([
  ['shop-write', CUT, ['m1 → m2', 'm1 → m3, stopped', 'm3 → m1, stopped', 'm3 → m2, stopped']],
  ['shop-write', { type: 'lose-site', site: 'A' }, ['m3 → m1', 'm3 → m2']],
  ['shop-split-brain', CUT, ['m1 → m2', 'm1 → m3, stopped', 'm3 → m1, stopped', 'm3 → m2, stopped']],
])('draws who sends to whom in %s after %o', async (id, action, exchanges) => {
  const frames = await filmAfter(await scenarioOf(id), { actions: [action], seconds: 10 }, { focus: [] })
  expect(exchangesIn(frames)).toEqual(exchanges)
  expect(findMotionFaults(frames)).toEqual([])
  for (const layout of ['narrow', 'portrait']) {
    const onPhone = await filmAfter(
      await scenarioOf(id),
      { actions: [action], seconds: 10 },
      { focus: [], [layout]: true },
    )
    expect(findMotionFaults(onPhone), layout).toEqual([])
  }
})

it('draws the calls that one cut stops in one place', async () => {
  const frames = await filmAfter(await scenarioOf('shop-write'), { actions: [CUT], seconds: 10 }, { focus: [] })
  const placeCounts = frames.map(
    ({ markup }) => new Set(byClass(parseShapes(markup), 'call').map(call => boundsOf(call).left)).size,
  )
  expect(Math.max(...placeCounts)).toBe(1)
})

it('draws a backup with the value that it saved, not the latest one', async () => {
  const [{ markup }] = await filmAfter(await scenarioOf('shop-restore'), { actions: [], seconds: 0 })
  const [backup] = byClass(parseShapes(markup), 'backup')
  expect(markup).toContain('v2')
  expect(textsIn(backup).at(-1)!.text).toContain('v1')
})
