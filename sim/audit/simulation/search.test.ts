import { expect, it } from 'vitest'
import { controlPlanes, setupOf, specRequesting } from '../../../tests/support/sim/audit/cluster.ts'
import { createNode, createWorkload, spreadOverZones } from '../example.ts'
import { simulateOrder } from './diagnosis.ts'
import { searchOrders } from './search.ts'
import { compareWorstFirst } from './site-loss.ts'

const LOSS = { site: 'A', blocked: new Map() }
const workersOf = (zone: string) => [0, 1, 2].map(i => `${zone}${i}`)
const NODES = [
  ...controlPlanes('BCD'),
  ...[...'AB'].flatMap(zone => workersOf(zone).map(name => createNode(name, zone))),
]

/** The last of its workloads has `lostPods` pods on A, and one on B. */
function search(lostPods: number, spec = {}) {
  const lost = Array.from({ length: lostPods }, (_, i) => `A${i % 3}`)
  const setup = setupOf([
    ...NODES,
    ...createWorkload('Deployment', 'alone', ['A2']),
    ...createWorkload('Deployment', 'spread', ['A0', 'B0'], spreadOverZones('spread')),
    ...createWorkload('Deployment', 'port', ['A1', 'B1'], { containers: [{ ports: [{ hostPort: 80 }] }] }),
    ...[0, 1, 2].flatMap(i => createWorkload('Deployment', `pair${i}`, [`A${i}`, 'B2'])),
    ...createWorkload('Deployment', 'free', [...lost, 'B0'], spec),
  ])
  const { runs } = searchOrders(setup, LOSS)
  const playedOnce = setup.cluster.workloads.filter((_, i) => runs[1].results[i] === runs[2].results[i])
  return { setup, runs, playedOnce: playedOnce.map(({ name }) => name) }
}

it('plays once the workloads that no order can affect, and finds the worst result of a full search', () => {
  const { setup, runs, playedOnce } = search(105)
  expect(playedOnce).toEqual(['pair0', 'pair1', 'pair2', 'free'])
  const worstOf = (all: typeof runs) =>
    setup.cluster.workloads.map((_, i) => all.map(({ results }) => results[i]).sort(compareWorstFirst)[0])
  expect(worstOf(runs)).toEqual(worstOf(runs.map(({ order }) => simulateOrder(setup, LOSS, order))))
})

it('plays every workload in every order if few pods are lost, or if room is short', () => {
  expect(search(90).playedOnce).toEqual([])
  expect(search(105, specRequesting({ cpu: '460m' })).playedOnce).toEqual([])
})
