import { expect, it } from 'vitest'
import { startCluster } from '../../../tests/support/cluster.ts'
import { verdictOf } from './verdict.ts'

it('names a member that has restarted on an older disk, before it panics', () => {
  const cluster = startCluster()
  const member = cluster.view().members.find(({ role }) => role === 'follower')!.name
  cluster.act({ type: 'write', client: 'c1', key: 'x', value: '1' })
  cluster.act({ type: 'crash', member }, 0)
  cluster.act({ type: 'roll-back-disk', member, entries: 1 }, 0)
  cluster.act({ type: 'restart', member }, 0)
  expect(cluster.view().members.map(({ status }) => status)).toEqual(['up', 'up', 'up'])
  expect(verdictOf(cluster.view(), cluster.at())).toMatchObject({
    tone: 'waiting',
    detail: expect.stringContaining(member),
  })
})
