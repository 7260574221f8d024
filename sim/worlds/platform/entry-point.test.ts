/** One control plane in each of three zones, a worker and a pod on A and on B. Site A is lost at 30 s. */
import { describe, expect, it } from 'vitest'
import { normalize } from '../../kernel/normalize.ts'
import { descriptionSchema } from './description-schema.ts'
import type { PlatformDescription } from './description.ts'
import { SECOND, startRun, threeSites } from './test-support.ts'
import { platform } from './world.ts'

const describeCluster = (entryPoint: PlatformDescription['entryPoint'], overrides = {}) =>
  threeSites(1, 1, {
    workloads: [{ name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] }],
    service: { name: 'web', rate: 60, workload: 'web', capacity: 100 },
    clients: [{ name: 'admin', site: 'B' }],
    entryPoint,
    ...overrides,
  })

function loseA(...cluster: Parameters<typeof describeCluster>) {
  const run = startRun(describeCluster(...cluster))
  run.at(30, { type: 'lose-site', site: 'A' })
  const viewAt = (seconds: number) => {
    run.at(seconds)
    return run.view()
  }
  return { ...run, viewAt }
}

const subnets = (...names: string[]) => ({ sites: ['A', 'B', 'C'].map((name, i) => ({ name, subnet: names[i] })) })

describe('a sole load balancer', () => {
  it('takes kubectl, the kubelets and the customers down with its site, although the controllers run', () => {
    const run = loseA({ sites: ['A'] })
    run.at(40, { type: 'kubectl', client: 'admin', verb: 'get' })
    const { controlPlane, clients, nodes, service } = run.viewAt(120)
    expect(controlPlane).toMatchObject({ up: 2, holder: 'cpB', answers: false })
    expect(controlPlane.error).toMatch(/^Unable to connect/)
    expect(clients[0].requests[0]).toMatchObject({ outcome: 'failed', answeredAt: 70 * SECOND })
    expect(nodes[1]).toMatchObject({ running: true, ready: false })
    expect(service).toMatchObject({ served: 0, failed: 60 })
    expect(run.events('api-lost')).toMatchObject([{ at: 30, entryPointDown: 1 }])
    expect(run.at(121, { type: 'delete-node', node: 'n1' })).toMatchObject({ refused: 'no-api' })
  })

  it('lets everyone in again when its site returns', () => {
    const run = loseA({ sites: ['A'] })
    run.at(120, { type: 'restore-site', site: 'A' })
    expect(run.viewAt(300)).toMatchObject({ controlPlane: { answers: true }, service: { failed: 0 } })
  })

  it('does no harm on a site that survives', () => {
    expect(loseA({ sites: ['B'] }).viewAt(120)).toMatchObject({ controlPlane: { downtime: 0 }, service: { failed: 0 } })
  })

  it.each([
    [32, false, 0],
    [33, true, 2],
  ])('in 1.%i, control planes stay Ready: %s, and %i pods are evicted', (minor, ready, evictionCount) => {
    const run = loseA({ sites: ['A'] }, { settings: { minor } })
    expect(run.viewAt(450).controlPlaneNodes[0].ready).toBe(ready)
    expect(run.events('pod-evicted')).toHaveLength(evictionCount)
  })
})

describe('a virtual IP', () => {
  it('moves within 4 s, in time for a waiting kubectl and for the kubelets, and returns with its site', () => {
    const run = loseA({ sites: ['A', 'B'] }, subnets('one', 'one', 'other'))
    run.at(31, { type: 'kubectl', client: 'admin', verb: 'get' })
    const { clients, nodes, service } = run.viewAt(120)
    expect(run.events('api-restored')).toMatchObject([{ at: 33.6 }])
    expect([clients[0].requests[0].outcome, nodes[1].ready, service?.failed]).toEqual(['ok', true, 0])
    run.at(120, { type: 'restore-site', site: 'A' })
    expect(run.viewAt(125).entryPoint?.api.sites).toEqual(['A'])
  })

  it('cannot leave its subnet', () => {
    expect(loseA({ sites: ['A', 'B'] }, subnets('one', 'two')).viewAt(600)).toMatchObject({
      controlPlane: { answers: false },
      service: { served: 0 },
      entryPoint: { isOneSubnet: false, isDown: true },
    })
  })

  it('has a holder on each side of a cut link', () => {
    const run = startRun(describeCluster({ sites: ['A', 'B'] }))
    run.at(30, { type: 'cut', from: 'A', to: 'B' })
    run.at(35)
    expect(run.view().entryPoint?.api.sites).toEqual(['A', 'B'])
  })
})

describe('a DNS record', () => {
  it.each([120, 300])('crosses subnets, but brings customers back gradually over a TTL of %i s', ttl => {
    const run = loseA({ sites: ['A', 'B'], service: 'dns', api: 'dns', ttl: ttl * SECOND }, subnets('one', 'two'))
    const updatedAt = 60
    expect(run.viewAt(updatedAt).service?.served).toBe(0)
    expect(run.viewAt(updatedAt + ttl / 2).entryPoint?.service.sites).toEqual(['B', 'A'])
    expect(run.viewAt(updatedAt + ttl - 1).controlPlane.answers).toBe(false)
    expect(run.viewAt(updatedAt + ttl + 15)).toMatchObject({ controlPlane: { answers: true }, service: { failed: 0 } })
  })

  it('does not change for an outage shorter than its health checks', () => {
    const run = loseA({ sites: ['A', 'B'], service: 'dns', ttl: 0 })
    run.at(50, { type: 'restore-site', site: 'A' })
    expect(run.viewAt(70).entryPoint?.service.sites).toEqual(['A'])
  })
})

it('rejects a load balancer on an unknown site', () => {
  expect(platform.validateDescription(describeCluster({ sites: ['D'] }))).toContain('entryPoint.sites')
})

it('reads a site without a subnet from its bare name', () => {
  const site = { name: 'B', subnet: 'two' }
  expect(normalize(descriptionSchema, { sites: ['A', site] })).toEqual({ sites: [{ name: 'A' }, site] })
})
