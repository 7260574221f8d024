import { expect, it } from 'vitest'
import { startRun, threeSites } from '../../../tests/support/sim/platform/helpers.ts'

it('replaces the pods that a zone without workers kept Pending, once nodeTaintsPolicy is enabled', () => {
  const workloads = [{ name: 'web', kind: 'deployment', replicas: 4, spread: 'hard' }] as const
  const run = startRun(threeSites(1, 1, { workloads }))
  run.at(30)
  const pendingNames = run
    .view()
    .pods.filter(pod => pod.status === 'Pending')
    .map(pod => pod.name)
  expect(pendingNames).toHaveLength(2)

  run.at(31, { type: 'enable-setting', setting: 'nodeTaintsPolicy' })
  run.at(90)
  expect(run.view().workloads[0].alive).toBe(4)
  expect(run.view().pods.filter(pod => pendingNames.includes(pod.name))).toEqual([])
})
