import { expect, it } from 'vitest'
import { controlPlanes, setupOf, specRequesting } from '../../../tests/support/sim/audit/cluster.ts'
import { createNode, createWorkload, spreadOverZones } from '../example.ts'
import { simulateOrder } from './diagnosis.ts'
import { searchOrders } from './search.ts'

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
    ...createWorkload('Deployment', 'free', [...lost, 'B0'], spec),
  ])
  const { runs } = searchOrders(setup, LOSS)
  const playedOnce = setup.cluster.workloads.filter((_, i) => runs[1].results[i] === runs[0].results[i])
  return { setup, runs, playedOnce: playedOnce.map(({ name }) => name) }
}

it('plays once the workloads that no order can affect, with the counts and the outages of a full search', () => {
  const { setup, runs, playedOnce } = search(105)
  expect(playedOnce).toEqual(['free'])
  const summaryOf = ({ results }: (typeof runs)[number]) => results.map(each => ({ ...each, settledSeconds: 0 }))
  expect(runs.map(summaryOf)).toEqual(runs.map(({ order }) => summaryOf(simulateOrder(setup, LOSS, order, false))))
})

it('plays every workload in every order if few pods are lost, or if room is short', () => {
  expect(search(90).playedOnce).toEqual([])
  expect(search(105, specRequesting({ cpu: '460m' })).playedOnce).toEqual([])
})
