/** Who sends to whom in the Kafka drawing, after a failure made by hand. One follower stands for those of its site. */
import { describe, expect, it } from 'vitest'
import { frozenStart } from '../../../tests/support/explore/frozen.ts'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'

const CUT = { type: 'cut', from: 'A', to: 'B' }
const LOSE_A = { type: 'lose-site', site: 'A' }
const CUT_A_C = { type: 'cut', from: 'A', to: 'C' }
const LAYOUTS = { wide: {}, narrow: { narrow: true }, portrait: { portrait: true } }

describe.each(Object.entries(LAYOUTS))('%s layout', (_, props) => {
  it.each([
    ['a cut stops the copies', 'kafka-two-two', CUT, 1, ['b1 → b4, stopped']],
    ['a cut stops the copies that pass a third controller', 'kafka-third-controller', CUT, 1, ['b1 → b4, stopped']],
    ['a cut leaves the copies to the third site', 'kafka-three-sites', CUT, 0.5, ['b1 → b2, stopped', 'b1 → b3']],
    ['a cut stops the copies to the third site', 'kafka-three-sites', CUT_A_C, 0.5, ['b1 → b2', 'b1 → b3, stopped']],
    ['a shop on a lost site sends nothing', 'kafka-three-sites', { ...LOSE_A, site: 'B' }, 30, ['b1 → b3']],
    ['a deposed leader is no longer copied', 'kafka-three-sites', CUT, 60, ['b2 → b3']],
    ['an order for a lost leader waits at its site', 'kafka-three-sites', LOSE_A, 20, ['b2 → b3', 'producteur → b1']],
  ])('%s', async (_, id, action, seconds, exchanges) => {
    const { scenario } = await frozenStart(id, 0)
    const frames = await filmAfter(scenario, { actions: [action], seconds }, props)
    expect(exchangesIn(frames)).toEqual(exchanges)
    expect(findMotionFaults(frames)).toEqual([])
  })
})
