import { expect, it } from 'vitest'
import { kafka } from '../../../sim/worlds/kafka/world.ts'
import { describeCluster, startCluster } from '../../../tests/support/sim/kafka/helpers.ts'
import { menuItemsFor } from './menu-items.ts'

it('offers to cut a link in both directions only', () => {
  const { state, kernel } = startCluster(describeCluster({ brokers: [1, 1] }))
  const items = menuItemsFor(kafka.view(state, kernel), { kind: 'link', from: 'A', to: 'B' })
  const cuts = items.flatMap(item => ('action' in item && item.action.type === 'cut' ? item.action : []))
  expect(cuts).toEqual([{ type: 'cut', from: 'A', to: 'B' }])
})
