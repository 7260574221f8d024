/** Who sends to whom in the Kafka drawing, after a failure made by hand. One follower stands for those of its site. */
import { expect, it } from 'vitest'
import { exchangesIn, filmAfter } from '../../../tests/support/motion/messages.ts'
import { findMotionFaults } from '../../../tests/support/motion/rules.ts'
import { frozenScenario } from '../../../tests/support/scenarios.ts'

const CUT = { type: 'cut', from: 'A', to: 'B' }
const LOSE_A = { type: 'lose-site', site: 'A' }

it.each([
  ['a cut stops the copies', 'kafka-two-two', CUT, 1, ['b1 → b4, stopped']],
  ['a deposed leader is no longer copied', 'kafka-three-sites', CUT, 60, ['b2 → b3']],
  [
    'the producer still sends to a lost leader, as far as its site’s wall',
    'kafka-three-sites',
    LOSE_A,
    20,
    ['b2 → b3', 'producteur → b1'],
  ],
])('%s', async (_, id, action, seconds, exchanges) => {
  const frames = await filmAfter(frozenScenario(id), { actions: [action], seconds })
  expect(exchangesIn(frames)).toEqual(exchanges)
  expect(findMotionFaults(frames)).toEqual([])
})
