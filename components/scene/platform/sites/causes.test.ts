/** The figures that explain a wait or a refusal come from the simulated cluster. */
import { expect, it } from 'vitest'
import { startRun, threeSites } from '../../../../tests/support/sim/platform/helpers.ts'
import { layoutOf } from './choose-layout.ts'
import { refusalOf, spreadCountOf } from './spread.ts'
import { markXsOf } from './member-routes.ts'

it('computes the skew that refuses a pod, until the lost zone no longer counts', () => {
  const on = ['n1', 'n2', 'n3', 'n4']
  const run = startRun(
    threeSites(2, 2, { workloads: [{ name: 'web', kind: 'deployment', replicas: 4, on, spread: 'hard' }] }),
  )
  run.at(30, { type: 'lose-site', site: 'A' })
  run.at(500)
  expect(refusalOf(run.view())).toEqual({ site: 'B', count: 3, least: 0 })
  run.at(501, { type: 'enable-setting', setting: 'nodeTaintsPolicy' })
  run.at(600)
  expect([refusalOf(run.view()), spreadCountOf(run.view(), 'A'), spreadCountOf(run.view(), 'B')]).toEqual([
    null,
    null,
    4,
  ])
})

it.each(['A', 'C', 'B'])('puts the missing vote under %s when that site is lost', site => {
  const run = startRun(threeSites(0, 0))
  run.at(30, { type: 'lose-site', site })
  run.at(100)
  for (const mode of ['wide', 'narrow'] as const) {
    const layout = layoutOf(run.view(), { mode })
    const { x, width } = layout.sites[site]
    expect(layout.width / 2 + markXsOf(run.view(), layout, 1).at(-1)!).toBeCloseTo(x + width / 2, -2)
  }
})
