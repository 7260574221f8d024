/**
 * Failures that end before a timer, or that only a timer can reveal. One control plane per site, a shop on A and B, and
 * its database's primary on A. Every failure starts at 30 s.
 */
import { describe, expect, it } from 'vitest'
import { SECOND, startWorld, threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import type { PlatformAction } from '../platform/actions.ts'
import type { PlatformDescription } from '../platform/description.ts'
import { platformEtcd } from './world.ts'

const lose = (site: string): PlatformAction => ({ type: 'lose-site', site })
const cut = (from: string, to: string): PlatformAction => ({ type: 'cut', from, to })
const heal = (from: string, to: string): PlatformAction => ({ type: 'heal', from, to })

const shop = (overrides: Partial<PlatformDescription> = {}) =>
  threeSites(1, 1, {
    workloads: [
      { name: 'db', kind: 'statefulset', replicas: 2, on: ['n1', 'n2'], volume: 'zone' },
      { name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
      { name: 'op', kind: 'deployment', replicas: 1, on: ['n2'] },
    ],
    service: { name: 'web', rate: 60, workload: 'web', capacity: 200 },
    database: { workload: 'db', operator: { workload: 'op' } },
    entryPoint: { sites: ['A', 'B'] },
    clients: [{ name: 'admin', site: 'A' }],
    ...overrides,
  })

function fail(description: PlatformDescription, ...faults: PlatformAction[]) {
  const run = startWorld(platformEtcd, description, 2)
  for (const fault of faults) expect(run.at(30, fault)).toBeNull()
  return run
}

describe('a VIP that nobody holds', () => {
  const releasing = shop({ entryPoint: { sites: ['A', 'B'], releaseVip: true } })

  it('serves no customer until it is taken again, while the API keeps its own', () => {
    const run = fail(releasing, lose('A'))
    run.at(90)
    expect(run.view().entryPoint).toMatchObject({ service: { holders: [] }, api: { holders: ['B'] } })
    expect(run.view()).toMatchObject({ controlPlane: { answers: true }, nodes: [{}, { ready: true }] })
    run.at(180)
    const takenAt = run.events('address-moved').at(-1)!.at
    expect(takenAt).toBeGreaterThan(run.events('primary-changed')[0].at + 6)
    expect(run.events('service-restored')).toMatchObject([{ at: takenAt }])
  })

  it('keeps kubectl from an API that has its quorum back', () => {
    const run = fail(releasing, cut('A', 'B'), cut('A', 'C'), cut('B', 'C'))
    run.at(90, heal('A', 'C'))
    run.at(120)
    const takenAt = run.events('address-moved').findLast(({ address }) => address === 'api')!.at
    expect(takenAt).toBeGreaterThan(90)
    expect(run.events('api-restored').at(-1)!.at).toBe(takenAt)
  })
})

it('makes kubectl wait for a control plane behind a cut link as for a dead one', () => {
  const description = shop()
  const vms = description.vms.map(vm => (vm.name === 'cpC' ? { ...vm, host: 'hA' } : vm))
  const [ifCut, ifLost] = [cut('A', 'B'), lose('B')].map(fault => {
    const run = fail({ ...description, vms }, fault)
    for (let at = 35; at < 50; at++) run.at(at, { type: 'kubectl', client: 'admin', verb: 'get' })
    run.at(60)
    const waits = run.state.platform.requests.map(({ sentAt, endedAt }) => (endedAt - sentAt) / SECOND)
    return { waits, drops: run.events('backend-dropped') }
  })
  expect(ifCut).toEqual(ifLost)
  expect([Math.max(...ifCut.waits), ifCut.waits.at(-1)]).toEqual([5.05, 0.05])
})

it('marks NotReady the control plane that a cut link parts from the leader of etcd', () => {
  const run = fail(shop({ settings: { minor: 34 } }))
  run.at(30)
  const leaderSite = run.view().store!.leader.at(-1)!
  const otherSite = leaderSite === 'A' ? 'B' : 'A'
  run.at(30, cut(leaderSite, otherSite))
  run.at(150)
  expect(run.events('node-not-ready').map(({ node }) => node)).toEqual([`cp${otherSite}`])
})

it.each([5.001, 10, 19.999, 21])('restarts the VMs that lost their storage when a cut of %d s ends', duration => {
  const description = threeSites(1, 1, { storage: { witness: 'C', preferred: 'A' } })
  const vms = description.vms.flatMap(vm => (vm.host === 'hC' ? [] : { ...vm, disk: 'stretched' as const }))
  const run = fail({ ...description, hosts: description.hosts.slice(0, 2), vms }, cut('A', 'B'))
  run.at(30 + duration, heal('A', 'B'))
  run.at(60)
  expect(run.events('vm-booting').map(({ at }) => at)).toEqual(
    [30 + duration, 30 + duration].map(at => expect.closeTo(at)),
  )
})

describe('an old primary that returns', () => {
  function isolateAUntil(repairAt: number, description = shop()) {
    const run = fail(description, cut('A', 'B'), cut('A', 'C'))
    for (const to of ['B', 'C']) run.at(repairAt, heal('A', to))
    run.at(repairAt + 60)
    return run
  }

  // As in the recording `a-cut-off-100s-defaults`.
  it('loses the writes of its open sessions until its shutdown ends, although it has been replaced', () => {
    const run = isolateAUntil(130)
    expect(run.events('primary-changed')[0].at).toBeLessThan(130)
    const [early, late, final, later] = [200, 230, 250, 400].map(at => {
      run.at(at)
      return run.view().service!.lost
    })
    // Half of the 60 requests a second go to A's pod.
    expect(late - early).toBe(30 * 30)
    expect(later).toBe(final)
    expect(run.view()).toMatchObject({ managedDatabase: { primaries: ['db-1'] }, service: { failed: 0 } })
  })

  // The real one took its Lease again when it found an API server during its shutdown.
  it('finishes a shutdown that has begun, and is replaced only then', () => {
    const run = isolateAUntil(70)
    expect(run.events('failover-started')[0].at).toBeLessThan(80)
    expect(run.view().managedDatabase).toMatchObject({ primaries: ['db-0'], stopping: ['db-0'] })
    run.at(300)
    expect(run.events('primary-changed')[0].at).toBeGreaterThanOrEqual(run.events('primary-isolated')[0].at + 180)
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0 } })
  })

  it('stops during its failover, and comes back as a replica', () => {
    const description = shop({ database: { workload: 'db', operator: { workload: 'op' }, isolationCheck: false } })
    const startedAt = isolateAUntil(120, description).events('failover-started')[0].at
    const run = isolateAUntil(startedAt + 1, description)
    expect(run.events('primary-stopped')).toMatchObject([{ at: startedAt + 2, pod: 'db-0' }])
    expect(run.view()).toMatchObject({ managedDatabase: { primaries: ['db-1'] }, workloads: { 0: { alive: 2 } } })
  })
})
