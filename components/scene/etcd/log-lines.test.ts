import { expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../tests/support/cluster.ts'
import { logLinesOf } from './log-lines.ts'

const linesOf = (cluster: TestCluster, name: string) =>
  logLinesOf(cluster.view())[cluster.view().members.findIndex(member => member.name === name)].map(
    ({ text, state, copies }) => `${text} ${state} ${copies}`,
  )
const write = (cluster: TestCluster, member: string, value: string) =>
  cluster.act({ type: 'write', client: 'c1', member, key: 'image', value })
const namesOf = (cluster: TestCluster, role: string) =>
  cluster.view().members.flatMap(member => (member.role === role ? member.name : []))

it('follows an isolated leader’s write until it is overwritten', () => {
  const cluster = startCluster()
  const [[oldLeader], [other]] = [namesOf(cluster, 'leader'), namesOf(cluster, 'follower')]
  write(cluster, oldLeader, 'v1')
  cluster.act({ type: 'isolate', member: oldLeader }, 0)
  write(cluster, oldLeader, 'v2')
  expect(linesOf(cluster, oldLeader)).toEqual(['image: v1 committed 3', 'image: v2 uncommitted 1'])
  cluster.act({ type: 'crash', member: oldLeader }, 8_000_000)
  write(cluster, other, 'v3')
  expect(linesOf(cluster, oldLeader).at(-1)).toBe('image: v2 conflicting 1')
  expect(linesOf(cluster, other).at(-1)).toBe('image: v3 committed 2')
  cluster.act({ type: 'rejoin', member: oldLeader }, 0)
  cluster.act({ type: 'restart', member: oldLeader }, 3_000_000)
  expect(linesOf(cluster, oldLeader)).toEqual(['image: v1 committed 3', 'image: v3 committed 3'])
})

it('keeps lines aligned, and marks those that an old disk has lost, before and after the panic', () => {
  const cluster = startCluster()
  const [[leader], [follower]] = [namesOf(cluster, 'leader'), namesOf(cluster, 'follower')]
  for (const value of ['v1', 'v2', 'v3', 'v4']) write(cluster, leader, value)
  cluster.act({ type: 'crash', member: follower }, 0)
  cluster.act({ type: 'roll-back-disk', member: follower, entries: 1 }, 0)
  const expected = ['image: v2 committed 3', 'image: v3 committed 3', 'image: v4 forgotten 2']
  expect(linesOf(cluster, follower)).toEqual(expected)
  cluster.act({ type: 'restart', member: follower })
  expect(linesOf(cluster, follower)).toEqual(expected)
})
