/** etcd ticks Raft and writes its log in one loop (server/etcdserver/raft.go), so no timer runs during an fsync. */
import { expect, it } from 'vitest'
import { act, advanceBy, followersOf, leaderOf, stableCluster } from '../../../../tests/support/sim/etcd/helpers.ts'
import { Role } from '../../../raft/index.ts'

it.each([
  ['leader', Role.Leader],
  ['follower', Role.Follower],
])('a cut-off %s keeps its role until its disk answers', (_name, role) => {
  const engine = stableCluster()
  const member = role === Role.Leader ? leaderOf(engine)! : followersOf(engine)[0]
  const { name } = member
  act(engine, { type: 'slow-disk', member: name, fsync: 30_000_000 })
  act(engine, { type: 'write', client: 'c1', member: name })
  advanceBy(engine, 50_000)
  act(engine, { type: 'isolate', member: name })
  act(engine, { type: 'slow-disk', member: name, fsync: 1_000 })
  advanceBy(engine, 29_000_000)
  expect(member.node!.role).toBe(role)
  advanceBy(engine, 6_000_000)
  expect(member.node!.role).not.toBe(role)
})
