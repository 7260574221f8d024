/** Tests the validation of a simulated cluster's initial layout (its description) and of the actions applied to it. */
import { describe, expect, it } from 'vitest'
import { platform } from './world.ts'
import { validateDescription } from './description-schema.ts'
import { threeSites } from '../../../tests/support/sim/platform/helpers.ts'

const valid = threeSites(1, 1, {
  workloads: [{ name: 'web', kind: 'deployment', replicas: 1 }],
  service: { name: 'web', rate: 10, workload: 'web', capacity: 5 },
})

describe('validateDescription', () => {
  it('accepts a valid description', () => {
    expect(validateDescription(valid)).toBeNull()
  })

  it.each([
    ['a host on no site', { ...valid, hosts: [{ name: 'hA', site: 'Z' }, ...valid.hosts.slice(1)] }, 'hosts.hA.site'],
    ['a name twice', { ...valid, hosts: [...valid.hosts, { name: 'cpA', site: 'A' }] }, 'cpA'],
    ['a machine on no host', { ...valid, vms: [{ name: 'x', host: 'nowhere', role: 'node' }] }, 'vms.x.host'],
    [
      'a pod on no node',
      { ...valid, workloads: [{ name: 'web', kind: 'deployment', replicas: 1, on: ['hA'] }] },
      'workloads.web.on',
    ],
    ['a database that is no StatefulSet', { ...valid, database: { workload: 'web' } }, 'database.workload'],
    ['a service that nobody serves', { ...valid, service: { name: 'web', rate: 10 } }, 'service'],
    ['pods without a capacity', { ...valid, service: { name: 'web', rate: 10, workload: 'web' } }, 'service.capacity'],
    ['a Deployment without replicas', { ...valid, workloads: [{ name: 'web', kind: 'deployment' }] }, 'replicas'],
    ['a malformed quantity', { ...valid, vms: [{ ...valid.vms[0], allocatable: { memory: '16GB' } }] }, 'memory'],
    ['labels given as a list', { ...valid, vms: [{ ...valid.vms[0], labels: ['a'] }] }, 'labels'],
    ['a lease shorter than its renew deadline', { ...valid, settings: { leaderElectLeaseDuration: 5e6 } }, 'Lease'],
    ['an unknown field', { ...valid, racks: [] }, 'racks'],
    ['a replication more often than any product does', { ...valid, storage: { every: 299_000_000 } }, 'storage.every'],
    ['too many nodes', threeSites(40, 40), 'vms'],
    ['no control plane', { ...valid, vms: valid.vms.filter(vm => vm.role === 'node') }, 'control plane'],
  ])('rejects %s and names the field', (_, description, path) => {
    expect(validateDescription(description)).toContain(path)
  })
})

describe('validateAction', () => {
  it.each([
    [{ type: 'lose-site', site: 'A' }, null],
    [{ type: 'kubectl', client: 'c', verb: 'scale', workload: 'web', replicas: 3 }, null],
    [{ type: 'kubectl', client: 'c', verb: 'get' }, null],
    [{ type: 'kubectl', client: 'c', verb: 'edit' }, 'verb'],
    [{ type: 'kubectl', client: 'c', verb: 'scale', workload: 'web', replicas: -1 }, 'replicas'],
    [{ type: 'lose-site', site: 'A', more: 1 }, 'more'],
    [{ type: 'unplug' }, 'type'],
    [null, 'action'],
  ])('%j: %s', (action, error) => {
    if (error === null) expect(platform.validateAction(action)).toBeNull()
    else expect(platform.validateAction(action)).toContain(error)
  })
})
