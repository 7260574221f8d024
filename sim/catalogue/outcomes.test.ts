import { expect, it } from 'vitest'
import type { Scenario } from '../run/scenario.ts'
import { SECOND, threeSites } from '../../tests/support/sim/platform/helpers.ts'
import { openRun, frameAt } from '../run/run.ts'
import { platformEtcd } from '../worlds/platform-etcd/world.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import type { Durations } from './durations.ts'
import { architectureWith, measureFailure, measureFailures, withFailure } from './outcomes.ts'

/** Loses A at 30 s. Control plane cpC is on `thirdSite`, and the customers enter through `entrySites`. */
function loseA(thirdSite: string, entrySites: string[], ...repairs: object[]): Scenario {
  const cluster = threeSites(1, 1, {
    workloads: [{ name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] }],
    service: { name: 'web', rate: 60, workload: 'web', capacity: 100 },
    entryPoint: { sites: entrySites },
  })
  const vms = cluster.vms.map(vm => (vm.name === 'cpC' ? { ...vm, host: `h${thirdSite}` } : vm))
  const story = [
    { plus: 30 * SECOND, act: { type: 'lose-site', site: 'A' } },
    ...repairs.map(act => ({ plus: 60 * SECOND, act })),
    { plus: 90 * SECOND, cue: 'Fin.' },
  ]
  return { id: 'a', title: 'A', world: 'platform-etcd', seed: 2, description: { ...cluster, vms }, story } as Scenario
}

const measureAll = (scenario: Scenario) => measureFailures(scenario, 20 * SECOND)
const measure = (scenario: Scenario) => measureFailure(scenario, 'lostA', 20 * SECOND)

it('times the API and the shop apart', async () => {
  const { api, shop, phases, ...rest } = await measure(loseA('C', ['A', 'B']))
  // The API waits for the load balancer's checks, and the shop for the dead pod's node to be NotReady.
  expect(api! / SECOND).toSatisfy((seconds: number) => seconds >= 15 && seconds < 25)
  expect(shop! / SECOND).toSatisfy((seconds: number) => seconds > 40 && seconds < 80)
  expect(rest).toEqual({ lost: 0, losesLag: false, databaseLoss: 'none', manual: false })
  expect(phases.at(-1)).toEqual({ from: shop, api: 'up', served: 'all', voters: [0, 1, 1] })
  expect(phases.find(phase => phase.api === 'up')!.from).toBe(api)
})

it('gives no time to what never comes back', async () => {
  expect(await measure(loseA('C', ['A']))).toMatchObject({ api: null, shop: null })
})

it('brings 2/1 back from its survivor, without loss, once a person has acted', async () => {
  const {
    api,
    shop,
    phases: _phases,
    ...rest
  } = await measure(loseA('A', ['A', 'B'], { type: 'force-new-cluster', vm: 'cpB' }))
  expect(api).toBeGreaterThan(60 * SECOND)
  expect(shop).toBeGreaterThan(api!)
  expect(rest).toEqual({ lost: 0, losesLag: true, databaseLoss: 'none', manual: true })
})

it('plays the other failures with nobody acting, and says when a person would have to', async () => {
  const { lostB, lostC, linkCut, isolatedA } = await measureAll(loseA('C', ['A', 'B']))
  expect(lostB!.shop! / SECOND).toSatisfy((seconds: number) => seconds > 40 && seconds < 80)
  expect([lostB!.manual, lostC]).toMatchObject([false, { shop: 0, manual: false }])
  // B's pod stays in the endpoints, and the customers stay on A.
  expect([linkCut, isolatedA]).toMatchObject([
    { shop: null, manual: true },
    { shop: null, manual: true },
  ])
})

it('delays a manual recovery by as much as the assumed decision', async () => {
  const file = loseA('A', ['A', 'B'], { type: 'force-new-cluster', vm: 'cpB' })
  const story = file.story.map((step, i) => (i === 1 ? { ...step, plus: '$decision' } : step))
  const [fast, slow] = await Promise.all(
    [60, 180].map(async seconds => {
      const durations = { decision: seconds * SECOND, vmStart: 20 * SECOND } as Durations
      return measure(await architectureWith({ ...file, story }, durations))
    }),
  )
  expect((slow.api! - fast.api!) / SECOND).toBeCloseTo(120, -1)
})

it('plays the failure that it measures', async () => {
  const scenario = loseA('C', ['A', 'B'])
  const { shop } = await measureFailure(scenario, 'lostB', 20 * SECOND)
  const run = openRun(platformEtcd, withFailure(scenario, 'lostB'))
  const failedAfter = (time: number) => frameAt<PlatformView>(run, 30 * SECOND + time).view.service!.failed
  expect([failedAfter(shop! - SECOND) > 0, failedAfter(shop!)]).toEqual([true, 0])
})
