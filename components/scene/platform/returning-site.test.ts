import { expect, it } from 'vitest'
import { SECOND } from '../../../sim/kernel/time.ts'
import { startRun, threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import { withoutStaleRoutes } from './returning-site.ts'

it('hides the failures of a returning site’s old routes, and no others', () => {
  const run = startRun(
    threeSites(1, 1, {
      workloads: [{ name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] }],
      service: { name: 'web', rate: 60, workload: 'web', capacity: 100 },
    }),
  )
  run.at(30, { type: 'lose-site', site: 'A' })
  expect(withoutStaleRoutes(run.view(), 30 * SECOND).service!.failed).toBeGreaterThan(0)

  run.at(200, { type: 'restore-site', site: 'A' })
  const view = run.view()
  const { failed, routes } = withoutStaleRoutes(view, 200 * SECOND).service!
  expect(view.service!.failed).toBeGreaterThan(0)
  expect([failed, routes.map(({ entry }) => entry)]).toEqual([0, ['B', 'C']])
  expect(withoutStaleRoutes(view, 201 * SECOND)).toBe(view)
})
