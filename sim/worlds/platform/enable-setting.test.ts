import { expect, it } from 'vitest'
import { startRun, threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import type { PlatformDescription } from './description.ts'
import { SETTINGS } from './enable-setting.ts'

const SHOP: PlatformDescription = {
  ...threeSites(1, 1),
  workloads: [
    { name: 'db', kind: 'statefulset', replicas: 2, on: ['n1', 'n2'], volume: 'zone' },
    { name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
    { name: 'op', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
  ],
  service: { name: 'web', rate: 60, workload: 'web', capacity: 200 },
  database: { workload: 'db', operator: { workload: 'op' } },
  entryPoint: { sites: ['A', 'B'] },
}

it.each([
  ['trafficDistribution', 0, ['A', 'B']],
  ['synchronous', 60, ['A', 'B']],
  ['releaseVip', 30, ['A']],
] as const)('applies %s to a link that is already cut', (setting, failed, holders) => {
  const description = structuredClone(SHOP)
  const run = startRun(description)
  run.at(5, { type: 'cut', from: 'A', to: 'B' })
  run.at(60, { type: 'enable-setting', setting })
  run.at(70)
  expect(run.view()).toMatchObject({ service: { failed }, entryPoint: { service: { holders } } })
  expect(description).toEqual(SHOP)
  expect(run.at(71, { type: 'enable-setting', setting })?.refused).toBe('setting-enabled')
})

it.each(SETTINGS)('refuses %s on a cluster that has nothing to apply it to', setting => {
  expect(startRun(threeSites(1, 1)).at(1, { type: 'enable-setting', setting })?.refused).toBe('setting-not-applicable')
})
