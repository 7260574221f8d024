/** What a band says of its workload comes from the simulated cluster. */
import { expect, it } from 'vitest'
import { SECOND } from '../../../../../sim/kernel/time.ts'
import { startRun, threeSites } from '../../../../../tests/support/sim/platform/helpers.ts'
import { cut, lose } from '../../../../../tests/support/sim/platform/shop.ts'
import { fateOf, healthOf } from './fates.ts'

function startCluster() {
  const run = startRun(
    threeSites(1, 1, {
      workloads: [
        { name: 'web', kind: 'deployment', replicas: 1, on: ['n1'] },
        { name: 'db', kind: 'statefulset', replicas: 1, on: ['n1'] },
        { name: 'cache', kind: 'statefulset', replicas: 1, on: ['n2'] },
      ],
      service: { name: 'web', rate: 60, workload: 'web', capacity: 100 },
      settings: { nodeMonitorGracePeriod: 20 * SECOND, defaultUnreachableTolerationSeconds: 120 },
    }),
  )
  function fatesAt(seconds: number, site: string) {
    run.at(seconds)
    const view = run.view()
    return view.workloads.map(workload => fateOf(view, workload, site))
  }
  return { run, fatesAt }
}

it('gives the cluster’s own delays, then asks about the pod of a StatefulSet only', () => {
  const { run, fatesAt } = startCluster()
  run.at(30, lose('A'))
  expect(fatesAt(35, 'B')[1]!.text).toMatch(/\b20\b/)
  expect(fatesAt(100, 'B').map(fate => fate?.text.match(/\d+/g))).toEqual([['2'], ['2'], undefined])
  expect(fatesAt(300, 'B')).toMatchObject([{ tone: 'good' }, { icon: 'question' }, undefined])
})

it('credits the taint with the pod that it released, and not with one that never moved', () => {
  const { run, fatesAt } = startCluster()
  run.at(30, lose('A'))
  run.at(300, { type: 'out-of-service', node: 'n1' })
  expect(fatesAt(400, 'B').slice(1)).toEqual([
    { tone: 'good', text: expect.stringContaining('intervention') },
    undefined,
  ])
})

it('shows no workload as well while a cut keeps customers from its pod, and says on which side', () => {
  const { run, fatesAt } = startCluster()
  const healths = () => run.view().workloads.map(workload => healthOf(run.view(), workload))
  run.at(10, cut('A', 'C'))
  run.at(12)
  expect(healths()).toEqual(['good', 'good', 'good'])
  run.at(13, cut('A', 'B'))
  expect(fatesAt(14, 'A').map(fate => fate?.text.at(-1))).toEqual([undefined, undefined, 'B'])
  expect(healths()).toEqual(['warning', 'warning', 'warning'])
})

it('shows a workload as degraded while a Service still sends requests to its pod on a lost site', () => {
  const workloads = ['web', 'api'].map(name => ({ name, kind: 'deployment' as const, replicas: 2, on: ['n1', 'n2'] }))
  const run = startRun(
    threeSites(1, 1, { workloads, service: { name: 'web', rate: 60, workload: 'web', capacity: 100 } }),
  )
  function healthAt(seconds: number) {
    run.at(seconds)
    return healthOf(run.view(), run.view().workloads[1])
  }
  run.at(30, lose('B'))
  // The node becomes NotReady between these two times, which withdraws its endpoint.
  expect([35, 120].map(healthAt)).toEqual(['warning', 'good'])
})

it('promises no replacement while the API is down', () => {
  const { run, fatesAt } = startCluster()
  run.at(30, lose('A'))
  run.at(31, lose('C'))
  expect(fatesAt(100, 'B')).toEqual([undefined, undefined, undefined])
})
