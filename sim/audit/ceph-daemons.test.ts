/** What Ceph serves stops with Ceph. Site A is lost, and the user says that the storage's pools survive. */
import { describe, expect, it } from 'vitest'
import { auditWithoutSiteA, extend, service, withVariables } from '../../tests/support/sim/audit/cluster.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'

const STORAGE = 'rook-ceph'
const SOCKETS = { volumes: [{ hostPath: { path: '/var/lib/rook/exporter' } }] }

/** One monitor on each of `monitors`, and one OSD on each site. Rook pins them. */
function ceph(monitors: string): object[] {
  const members = (type: string, nodes: string) =>
    [...nodes].flatMap((node, i) => {
      const spec = { nodeSelector: { 'topology.kubernetes.io/zone': node.toUpperCase() } }
      const labels = { app: `rook-ceph-${type}` }
      return createWorkload('Deployment', `${type}-${i}`, [node], spec, { namespace: STORAGE, labels })
    })
  return [createNode('c', 'C'), ...members('mon', monitors), ...members('osd', 'abc')]
}

const daemon = (app: string, nodes: string, spec = {}, namespace = STORAGE) => [
  ...createWorkload('Deployment', 'daemon', [...nodes], { ...SOCKETS, ...spec }, { namespace, labels: { app } }),
  service('daemon', { app }, { clusterIP: '10.96.0.9' }, namespace),
]
const CLIENT = createWorkload('Deployment', 'web', ['b'], withVariables({ HOST: `daemon.${STORAGE}` }))

function outcomesOf(...objects: object[][]) {
  const { applications } = auditWithoutSiteA(objects.flat(), { storageSurvives: true })
  return Object.fromEntries(applications.map(({ name, outcome }) => [name, outcome]))
}

describe.each(['rgw', 'mds', 'nfs', 'nvmeof', 'mgr', 'rbd-mirror', 'fs-mirror'])('the daemon %s', type => {
  it.each([
    ['aab', 'b', 'down'],
    ['aab', 'ab', 'down'],
    ['abc', 'ab', 'serving'],
    ['abc', 'a', 'recovers'],
  ])('with monitors on %s and its pods on %s, is %s, as is its client', (monitors, nodes, outcome) => {
    const outcomes = outcomesOf(ceph(monitors), daemon(`rook-ceph-${type}`, nodes), CLIENT)
    expect(outcomes).toMatchObject({ daemon: outcome, web: outcome })
  })
})

it('recognises a gateway by its image and its container', () => {
  const gateway = daemon('s3', 'b', { containers: [{ name: 'rgw', image: 'quay.io/ceph/ceph:v19' }] })
  expect(outcomesOf(ceph('aab'), gateway).daemon).toBe('down')
})

it('ties neither the operator nor the gateway of another namespace to this Ceph', () => {
  expect(outcomesOf(ceph('aab'), daemon('rook-ceph-operator', 'b')).daemon).toBe('serving')
  expect(outcomesOf(ceph('aab'), daemon('rook-ceph-rgw', 'b', {}, 'other')).daemon).toBe('serving')
})

it.each([
  ['aab', 'down'],
  ['abc', 'serving'],
])('with monitors on %s, what mounts a plain NFS volume of Ceph is %s', (monitors, outcome) => {
  const [claim, volume] = createVolume('files')
  const share = extend(volume, 'spec', { accessModes: ['ReadWriteMany'], nfs: { server: '10.96.0.9' } })
  const web = createWorkload('Deployment', 'web', ['b'], mountClaim('files'))
  expect(outcomesOf(ceph(monitors), daemon('rook-ceph-nfs', 'b'), [claim, share], web).web).toBe(outcome)
})

it('does not take the link to Ceph for a call through the DNS', () => {
  const dns = createWorkload('Deployment', 'coredns', ['a'], {}, { namespace: 'kube-system' })
  expect(outcomesOf(ceph('abc'), daemon('rook-ceph-rgw', 'b'), dns).daemon).toBe('conditional')
})
