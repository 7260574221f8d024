/** The figures that explain a wait or a refusal come from the simulated cluster. */
import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { startRun, threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import { refusalOf, spreadCountOf } from './spread.ts'
import { awaitedPodOf, evictionWaitText } from './workload-fates.ts'

it('computes the skew that refuses a pod, until the lost zone no longer counts', () => {
  const on = ['n1', 'n2', 'n3', 'n4']
  const run = startRun(
    threeSites(2, 2, { workloads: [{ name: 'web', kind: 'deployment', replicas: 4, on, spread: 'hard' }] }),
  )
  run.at(30, { type: 'lose-site', site: 'A' })
  run.at(500)
  expect(refusalOf(run.view())).toEqual({ site: 'B', count: 3, least: 0, skew: 3 })
  run.at(501, { type: 'enable-setting', setting: 'nodeTaintsPolicy' })
  run.at(600)
  expect([refusalOf(run.view()), spreadCountOf(run.view(), 'A'), spreadCountOf(run.view(), 'B')]).toEqual([
    null,
    null,
    4,
  ])
})

it('gives the cluster’s own delays, then the pod that a StatefulSet waits for', () => {
  const run = startRun(
    threeSites(1, 1, {
      workloads: [{ name: 'db', kind: 'statefulset', replicas: 1, on: ['n1'] }],
      settings: { nodeMonitorGracePeriod: 20 * SECOND, defaultUnreachableTolerationSeconds: 120 },
    }),
  )
  run.at(30, { type: 'lose-site', site: 'A' })
  run.at(100)
  expect(evictionWaitText(run.view(), 'A').match(/\d+/g)).toEqual(['20', '2'])
  run.at(300)
  expect([evictionWaitText(run.view(), 'A'), awaitedPodOf(run.view(), 'db')?.name]).toEqual(['', 'db-0'])
})
