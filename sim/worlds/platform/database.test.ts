/**
 * A shop with a pod on A and on B. Its database has the primary on A, a replica on B, and an operator on B. There is
 * one control plane per site, and the controllers run on B. Every fault happens at 30.05 s, just after the Lease
 * renewals.
 */
import { describe, expect, it } from 'vitest'
import type { PlatformAction } from './actions.ts'
import type { DatabaseDescription, PlatformDescription } from './description.ts'
import { SECOND, startRun, threeSites } from '../../../tests/support/sim/platform/helpers.ts'
import { platform } from './world.ts'

const FAULT_AT = 30.05
const LOSE_A: PlatformAction[] = [{ type: 'lose-site', site: 'A' }]
const CUT: PlatformAction[] = [{ type: 'cut', from: 'A', to: 'B' }]
const ISOLATE_A: PlatformAction[] = [...CUT, { type: 'cut', from: 'A', to: 'C' }]

interface Options {
  /** Nodes: n1 is on A, n2 on B and n3 on C. The first instance is the primary. */
  readonly instances?: string[]
  readonly operators?: string[]
  /** Moves C's control plane to A, which makes 2/1. */
  readonly isTwoOne?: boolean
  readonly database?: Partial<DatabaseDescription>
}

function describeShop({ instances = ['n1', 'n2'], operators = ['n2'], isTwoOne, database }: Options) {
  const cluster = threeSites(1, 1, {
    workloads: [
      { name: 'db', kind: 'statefulset', replicas: instances.length, on: instances, volume: 'zone' },
      { name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
      { name: 'op', kind: 'deployment', replicas: operators.length, on: operators },
    ],
    service: { name: 'web', rate: 60, workload: 'web', capacity: 200 },
    database: { workload: 'db', operator: { workload: 'op' }, ...database },
  })
  const vms = cluster.vms.map(vm => (isTwoOne && vm.name === 'cpC' ? { ...vm, host: 'hA' } : vm))
  return { ...cluster, vms: [...vms, { name: 'n3', host: 'hC', role: 'node' }] } satisfies PlatformDescription
}

function play(faults: readonly PlatformAction[], options: Options = {}, until = 330) {
  const run = startRun(describeShop(options))
  for (const fault of faults) run.at(FAULT_AT, fault)
  run.at(until)
  return { ...run, timeOf: (event: string) => run.events(event)[0]?.at }
}

describe('the operator', () => {
  it('promotes a replica once Kubernetes marks the primary not Ready, and its Lease has expired', () => {
    const run = play(LOSE_A)
    expect(run.timeOf('failover-started') - run.timeOf('node-not-ready')).toSatisfy((s: number) => s >= 0 && s <= 2)
    expect(run.timeOf('primary-changed') - run.timeOf('failover-started')).toBe(16)
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0, lost: 0 } })
  })

  it('keeps a promoted primary when the database is scaled down', () => {
    const run = startRun({ ...describeShop({}), clients: [{ name: 'admin', site: 'B' }] })
    run.at(FAULT_AT, LOSE_A[0])
    run.at(340, { type: 'restore-site', site: 'A' })
    run.at(600, { type: 'kubectl', client: 'admin', verb: 'scale', workload: 'db', replicas: 1 })
    run.at(900)
    expect(run.view().pods.flatMap(({ name }) => (name.startsWith('db-') ? name : []))).toEqual(['db-1'])
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0 } })
  })

  it('leaves a primary that it cannot reach but that is still Ready', () => {
    const run = play(CUT, {}, 900)
    expect(run.view()).toMatchObject({ primary: 'db-0', managedDatabase: { primaries: ['db-0'], promotionCount: 0 } })
    expect(run.view().nodes.every(node => node.ready)).toBe(true)
    expect(run.view().service?.served).toBeGreaterThan(0)
  })

  it.each([
    ['on C', ['n3']],
    ['that is evicted with it', ['n1', 'n2']],
  ])('replaces an evicted primary that still answers a leader %s', (_, operators) => {
    const run = startRun({ ...describeShop({ operators }), entryPoint: { sites: ['B'] } })
    run.at(FAULT_AT, CUT[0])
    run.at(370)
    expect(run.events('failover-started')).toEqual([])
    run.at(540)
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0 } })
  })

  it('leaves a primary that answers it, although its node is NotReady', () => {
    const run = startRun({ ...describeShop({ instances: ['n2', 'n3'] }), entryPoint: { sites: ['A'] } })
    run.at(FAULT_AT, LOSE_A[0])
    run.at(330)
    expect([run.view().nodes[1].ready, run.events('failover-started')]).toEqual([false, []])
  })

  it.each([
    [undefined, 'db-1'],
    [60 * SECOND, 'db-0'],
  ])('with a failoverDelay of %s, answers a restart of the primary with %s', (failoverDelay, primary) => {
    expect(play([{ type: 'crash-pod', pod: 'db-0' }], { database: { failoverDelay } }).view().primary).toBe(primary)
  })

  it('hands its Lease to its other pod 15 s after the last renewal', () => {
    const run = play(ISOLATE_A, { operators: ['n1', 'n2'] })
    expect(run.events('operator-blocked')[0]).toMatchObject({ at: 42, pod: 'op-1' })
    expect(run.events('operator-elected')).toMatchObject([{ at: 46, pod: 'op-2' }])
    expect(run.view()).toMatchObject({ primary: 'db-1', operatorBlocked: false })
  })

  it('exits without an API, and is restarted with a back-off that doubles up to 5 min', () => {
    const run = play(LOSE_A, { isTwoOne: true }, 1_100)
    const exits = run.events('operator-blocked').map(({ at }) => at)
    const startupSeconds = 10
    expect(exits.slice(1).map((at, i) => at - exits[i] - startupSeconds)).toEqual([0, 10, 20, 40, 80, 160, 300, 300])
    expect(run.view()).toMatchObject({ operatorBlocked: true, primary: 'db-0' })
    expect(run.view().pods.at(-1)).toMatchObject({ name: 'op-1', alive: false, isRestarting: true })
  })
})

describe('a primary without the API', () => {
  it('refuses new connections after 30 s, and its open sessions commit for 180 s more', () => {
    const run = play(ISOLATE_A, {}, 150)
    expect(run.view().managedDatabase).toMatchObject({ primaries: ['db-0', 'db-1'], stopping: ['db-0'] })
    run.at(330)
    expect([run.timeOf('primary-isolated'), run.timeOf('primary-stopped')]).toEqual([60, 240])
    expect(run.view().managedDatabase?.primaries).toEqual(['db-1'])
  })

  it.each([
    [undefined, 210],
    [0, 30],
  ])('with a smartShutdownTimeout of %s, loses %i s of what it confirmed alone', (smartShutdownTimeout, seconds) => {
    const run = play(ISOLATE_A, { database: { smartShutdownTimeout } })
    // A third of the requests enter through A, and half of those go to its own pod.
    expect(run.view().service?.lost).toBeCloseTo(seconds * 10, -1)
  })

  it('feeds no replica that comes back while it shuts down, so all that it confirmed alone is lost', () => {
    const run = play(ISOLATE_A, {}, 65)
    for (const to of ['B', 'C']) run.at(65, { type: 'heal', from: 'A', to })
    const uncopied = [66, 70, 80].map(at => (run.at(at), run.view().managedDatabase!.uncopied))
    expect(uncopied[0]).toBeGreaterThan(30 * 10)
    expect(uncopied).toEqual(uncopied.toSorted((a, b) => a - b))
    run.at(600)
    expect(run.view().service!.lost).toBeGreaterThan(uncopied[2])
  })

  it('goes on feeding the replica that it had, after it has left its Service', () => {
    const run = play(ISOLATE_A, { instances: ['n1', 'n1', 'n2'] }, 65)
    for (const to of ['B', 'C']) run.at(65, { type: 'heal', from: 'A', to })
    run.at(200)
    expect(run.view()).toMatchObject({ primary: '', managedDatabase: { stopping: ['db-0'], uncopied: 0 } })
  })

  it('returns as a replica, without those writes', () => {
    const run = play(ISOLATE_A)
    const { lost } = run.view().service!
    for (const to of ['B', 'C']) run.at(330, { type: 'heal', from: 'A', to })
    run.at(900)
    expect(run.events('primary-demoted')).toMatchObject([{ pod: 'db-0' }])
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0, lost }, workloads: { 0: { alive: 2 } } })
  })

  it.each([
    ['its only replica', ['n2', 'n1']],
    ['one replica of two', ['n2', 'n1', 'n3']],
  ])('stops on the surviving site if it cannot reach %s', (_, instances) => {
    const run = play(LOSE_A, { instances, isTwoOne: true })
    expect([run.timeOf('primary-stopped'), run.view().service?.served]).toEqual([240, 0])
  })

  it.each([
    ['it reaches every replica', { instances: ['n2', 'n3'] }],
    ['it has no replica', { instances: ['n2'] }],
    ['the isolation check is off', { instances: ['n2', 'n1'], database: { isolationCheck: false } }],
  ])('goes on if %s', (_, options) => {
    expect(play(LOSE_A, { ...options, isTwoOne: true }).view().service?.served).toBeGreaterThan(0)
  })
})

it('the old primary waits for its successor, whose pod is recreated although the old one is not Ready', () => {
  const run = play(LOSE_A, { operators: ['n3'] })
  run.at(330, { type: 'lose-site', site: 'B' })
  run.at(340, { type: 'restore-site', site: 'A' })
  run.at(1_200, { type: 'restore-site', site: 'B' })
  expect(run.view().service?.served).toBe(0)
  run.at(1_400)
  expect(run.view()).toMatchObject({ primary: 'db-1', service: { failed: 0, lost: 0 }, workloads: { 0: { alive: 2 } } })
})

describe('a replica that was away', () => {
  function loseBThenA(database: Options['database'], instances?: string[]) {
    const run = play([{ type: 'lose-site', site: 'B' }], { database, instances, operators: ['n3'] })
    run.at(330, LOSE_A[0])
    run.at(331, { type: 'restore-site', site: 'B' })
    run.at(1_200)
    return run.view()
  }

  it('is promoted all the same if it is asynchronous, and the loss is counted', () => {
    const { primary, service } = loseBThenA({})
    expect(primary).toBe('db-1')
    expect(service?.lost).toBeGreaterThan(240 * 60)
  })

  it('gives way to the one that has the writes', () => {
    expect(loseBThenA({ synchronous: true }, ['n1', 'n2', 'n3'])).toMatchObject({
      primary: 'db-2',
      service: { lost: 0 },
    })
  })
})

describe('synchronous replication', () => {
  const database = { synchronous: true }

  it('with an instance per site, loses nothing to an isolated primary', () => {
    const run = play(ISOLATE_A, { database, instances: ['n1', 'n2', 'n3'] })
    expect(run.view()).toMatchObject({ primary: 'db-1', service: { lost: 0 } })
    expect(run.view().service?.served).toBeGreaterThan(0)
  })

  it('with two instances, confirms nothing once a site is lost', () => {
    expect(play([{ type: 'lose-site', site: 'B' }], { database }).view().service?.served).toBe(0)
  })

  it('promotes nobody while one of the replicas is missing', () => {
    const run = startRun(describeShop({ database, instances: ['n1', 'n2', 'n3'] }))
    run.at(FAULT_AT, { type: 'cut', from: 'B', to: 'C' })
    run.at(FAULT_AT, { type: 'crash-pod', pod: 'db-0' })
    run.at(330)
    expect(run.events('failover-started')).toEqual([])
  })
})

it('rejects a setting of the operator without an operator', () => {
  const description = describeShop({ database: { operator: undefined, smartShutdownTimeout: SECOND } })
  expect(platform.validateDescription(description)).toContain('database.smartShutdownTimeout')
})

it('stops an isolated primary after its livenessProbeTimeout', () => {
  const run = play(ISOLATE_A, { database: { livenessProbeTimeout: 150 * SECOND } })
  expect(run.timeOf('primary-isolated') - FAULT_AT).toBeCloseTo(150, 0)
})

// The cut is a trial of CloudNativePG 1.30.0, whose probe failed five times in a row.
describe('a primary that is connected to the API server of B', () => {
  const apiServer = 'cpB'

  it('is replaced after a cut, and its confirmed writes are lost', () => {
    const run = play(CUT, { database: { apiServer } })
    expect(run.timeOf('primary-isolated') - FAULT_AT).toBeCloseTo(30, 0)
    expect(run.view().primary).toBe('db-1')
    expect(run.view().service!.lost).toBeGreaterThan(0)
  })

  it.each([
    [50, 1],
    [60, 0],
  ])('with a livenessProbeTimeout of %i s, stops %i time', (seconds, stops) => {
    const run = play(CUT, { database: { apiServer, livenessProbeTimeout: seconds * SECOND } })
    expect(run.events('primary-isolated')).toHaveLength(stops)
  })

  it('is replaced only once it has stopped, and confirms writes until then', () => {
    const run = play(CUT, { database: { apiServer } })
    expect(run.timeOf('primary-stopped') - run.timeOf('primary-isolated')).toBe(180)
    expect(run.timeOf('primary-changed')).toBeGreaterThanOrEqual(run.timeOf('primary-stopped'))
    const early = play(CUT, { database: { apiServer, smartShutdownTimeout: 60 * SECOND } })
    expect(run.view().service!.lost).toBeGreaterThan(2 * early.view().service!.lost)
  })

  it('serves its open sessions while it stops, although it has left its Service', () => {
    const run = play([{ type: 'lose-site', site: 'B' }], { database: { apiServer } }, 180)
    expect(run.view()).toMatchObject({ managedDatabase: { stopping: ['db-0'] }, service: { failed: 0 } })
  })

  it('restarts without a loss when B is lost', () => {
    const run = play([{ type: 'lose-site', site: 'B' }], { database: { apiServer } })
    expect(run.events('primary-stopped')).toHaveLength(1)
    expect(run.view()).toMatchObject({ primary: 'db-0', service: { failed: 0, lost: 0 } })
  })

  it.each<[string, Options]>([
    ['its replica still answers', { instances: ['n1', 'n3'], database: { apiServer } }],
    ['it is connected to C instead', { database: { apiServer: 'cpC' } }],
  ])('runs on if %s', (_, options) => {
    expect(play(CUT, options).events('primary-isolated')).toEqual([])
  })

  it('cannot name a worker instead', () => {
    expect(platform.validateDescription(describeShop({ database: { apiServer: 'n2' } }))).toContain(
      'database.apiServer',
    )
  })
})

describe('a primary whose API server is cut off twice', () => {
  it('waits for its connection again, if the first cut was too short to close it', () => {
    const run = play(CUT, { database: { apiServer: 'cpB' } }, FAULT_AT + 19)
    run.at(FAULT_AT + 20, { type: 'heal', from: 'A', to: 'B' })
    run.at(FAULT_AT + 120, CUT[0])
    run.at(FAULT_AT + 180)
    expect(run.timeOf('primary-isolated') - FAULT_AT).toBeCloseTo(150, 0)
  })
})

describe('a primary that follows its Lease, as in CloudNativePG 1.31', () => {
  const LOSE_B: PlatformAction[] = [{ type: 'lose-site', site: 'B' }]
  const LONG_LEASE = { renewDeadline: 60 * SECOND, leaseDuration: 65 * SECOND }

  it.each([
    [{}, 10, 16],
    [LONG_LEASE, 60, 66],
  ])('with %j, stops %i s after it is cut off, and its successor waits %i s', (primaryLease, stop, wait) => {
    const run = play(ISOLATE_A, { database: { primaryLease, livenessProbeTimeout: 150 * SECOND } })
    expect(run.timeOf('primary-stopped') - FAULT_AT).toBeCloseTo(stop, 0)
    expect(run.timeOf('primary-changed') - run.timeOf('failover-started')).toBe(wait)
  })

  it('serves nobody until its silent connection has timed out, then restarts', () => {
    const run = play(LOSE_B, { database: { primaryLease: {}, apiServer: 'cpB' } }, FAULT_AT + 12)
    expect(run.view().service!.served).toBe(0)
    run.at(FAULT_AT + 44)
    expect(run.view().service!.served).toBe(0)
    run.at(FAULT_AT + 90)
    expect(run.view()).toMatchObject({ primary: 'db-0', service: { failed: 0, lost: 0 } })
  })

  it('does not hand its silent connection to its successor', () => {
    const run = play(LOSE_A, { database: { primaryLease: {}, apiServer: 'cpA' } })
    expect([run.view().primary, run.events('primary-isolated')]).toEqual(['db-1', []])
  })

  it('runs on if its deadline is longer than that timeout', () => {
    expect(
      play(LOSE_B, { database: { primaryLease: LONG_LEASE, apiServer: 'cpB' } }).events('primary-isolated'),
    ).toEqual([])
  })

  it('runs on with a stale Lease while its replica answers, and stops as soon as it does not', () => {
    const run = play(CUT, { instances: ['n1', 'n3'], database: { primaryLease: {}, apiServer: 'cpB' } }, FAULT_AT + 19)
    run.at(FAULT_AT + 20, { type: 'lose-site', site: 'C' })
    run.at(FAULT_AT + 40)
    expect(run.timeOf('primary-isolated') - FAULT_AT).toBeCloseTo(22, 0)
  })
})

it('states the role of each database pod, before and after a promotion', () => {
  const rolesAt = (until: number) =>
    Object.fromEntries(
      play(LOSE_A, { instances: ['n1', 'n2', 'n3'] }, until)
        .view()
        .pods.flatMap(({ name, role }) => (role ? [[name, role]] : [])),
    )
  expect(rolesAt(31)).toEqual({ 'db-0': 'primary', 'db-1': 'replica', 'db-2': 'replica' })
  expect(rolesAt(200)).toEqual({ 'db-0': 'former-primary', 'db-1': 'promoted', 'db-2': 'replica' })
})
