/** Tests that a pod stops with what serves its volume, even if the user answered that shared storage survives. */
import { expect, it } from 'vitest'
import { auditCluster } from './audit.ts'
import {
  auditWebWithoutSiteA,
  extend,
  NODES,
  NOT_READY,
  setupOf,
  webDeployment,
} from '../../tests/support/sim/audit/cluster.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import { keepNamespaces } from './wording/summary.ts'
import { tableOf } from './wording/table.ts'

const PINNED = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const RBD = { csi: { driver: 'rook-ceph.rbd.csi.ceph.com' } }
const CEPHFS = { csi: { driver: 'rook-ceph.cephfs.csi.ceph.com', volumeAttributes: { fsName: 'fs' } } }
const longhorn = (numberOfReplicas = '3') => ({
  csi: { driver: 'driver.longhorn.io', volumeHandle: 'v', volumeAttributes: { numberOfReplicas } },
})

function volumeOn(source: object, name = 'data') {
  const [claim, volume] = createVolume(name)
  return [claim, extend(volume, 'spec', { ...source, accessModes: ['ReadWriteMany'] })]
}
/** A client on the site that survives. */
const webOn = (source: object) => [...webDeployment(mountClaim('data'), ['b']), ...volumeOn(source)]
const verdictOf = (...objects: object[][]) => auditWebWithoutSiteA(objects.flat(), { storageSurvives: true })
/** Rook has a Deployment per daemon. */
const daemons = (type: string, nodes: string[], spec = {}, labels = {}) =>
  nodes.flatMap((node, i) =>
    createWorkload('Deployment', `${type}${i}`, [node], spec, {
      namespace: 'rook-ceph',
      labels: { app: `rook-ceph-${type}`, rook_file_system: 'fs', ...labels },
    }),
  )

it('stops with the quorum of Ceph', () => {
  expect(verdictOf(webOn(RBD), daemons('mon', ['a', 'a', 'b'], PINNED))).toMatchObject({
    outcome: 'down',
    cause: 'storage-down',
  })
})

it.each([
  [['a', 'a2'], ['b'], 'down'],
  [['a', 'a2'], ['b', 'b'], 'down'],
  [['a'], ['b', 'b2'], 'serving'],
  [['a'], ['b'], 'serving'],
])('with OSDs lost on %j and kept on %j is %s', (lost, kept, outcome) => {
  const nodes = [createNode('a2', 'A'), createNode('b2', 'B')]
  const osds = [...daemons('osd', lost, PINNED), ...daemons('kept', kept, {}, { app: 'rook-ceph-osd' })]
  expect(verdictOf(nodes, webOn(RBD), daemons('mon', ['b']), osds).outcome).toBe(outcome)
})

it('does not count an OSD that is already down', () => {
  const osds = daemons('osd', ['b', 'b'])
  const lost = daemons('lost', ['a'], PINNED, { app: 'rook-ceph-osd' })
  expect(verdictOf(webOn(RBD), daemons('mon', ['b']), lost, osds, [{ ...osds[3], ...NOT_READY }]).outcome).toBe('down')
})

it.each([
  ['serving', CEPHFS, daemons('mds', ['a', 'b'])],
  ['recovers', CEPHFS, daemons('mds', ['a', 'a'])],
  ['down', CEPHFS, daemons('mds', ['a', 'a'], PINNED)],
  ['serving', CEPHFS, daemons('mds', ['a'], PINNED, { rook_file_system: 'other' })],
  ['serving', RBD, daemons('mds', ['a'], PINNED)],
])('follows the metadata servers of its own CephFS: %s (%#)', (outcome, source, servers) => {
  const report = verdictOf(webOn(source), servers)
  expect([report.outcome, report.outageSeconds! > 300]).toEqual([outcome, outcome === 'recovers'])
})

it('shows the server in the report of its clients’ namespace', () => {
  const report = auditCluster(
    setupOf([...NODES, ...webOn(CEPHFS), ...daemons('mds', ['a'])], { storageSurvives: true }),
  )
  expect(tableOf(keepNamespaces(report, ['production'])).atRisk.map(([line]) => line.name)).toContain('mds0')
})

const NFS_SERVICE = {
  kind: 'Service',
  metadata: { namespace: 'production', name: 'files' },
  spec: { selector: { app: 'nfs' }, clusterIP: '198.51.100.7' },
  status: { loadBalancer: { ingress: [{ ip: '192.0.2.7' }] } },
}

it.each([
  ['down', webOn({ nfs: { server: '198.51.100.7' } })],
  ['down', webOn({ nfs: { server: '192.0.2.7' } })],
  ['down', webOn({ csi: { volumeAttributes: { server: 'files.production.svc.cluster.local' } } })],
  ['down', webDeployment({ volumes: [{ nfs: { server: '198.51.100.7' } }] }, ['b'])],
  ['serving', webOn({ nfs: { server: '192.0.2.8' } })],
])('follows an NFS server of the cluster through its Service: %s (%#)', (outcome, web) => {
  expect(verdictOf(web, [NFS_SERVICE], createWorkload('Deployment', 'nfs', ['a'], PINNED)).outcome).toBe(outcome)
})

it('stops with the storage of its NFS server', () => {
  const server = [
    NFS_SERVICE,
    ...createWorkload('Deployment', 'nfs', ['b'], mountClaim('export')),
    ...volumeOn(RBD, 'export'),
  ]
  expect(verdictOf(webOn({ nfs: { server: '198.51.100.7' } }), server, daemons('mon', ['a'], PINNED)).outcome).toBe(
    'down',
  )
})

it('waits for Longhorn’s share manager', () => {
  const manager = createWorkload('ShareManager', 'v', ['a'], {}, { labels: { 'longhorn.io/share-manager': 'v' } })
  expect(verdictOf(webOn(longhorn()), manager)).toMatchObject({ outcome: 'conditional', cause: 'storage-down' })
})

it.each([
  ['3', '', 'serving'],
  ['1', '', 'conditional'],
  ['1', 'b', 'serving'],
  ['3', 'a', 'down'],
  ['3', 'ab', 'serving'],
])('with %s Longhorn replicas, shown on "%s", is %s', (count, nodes, outcome) => {
  const replicas = [...nodes].map(nodeID => ({
    kind: 'Replica',
    metadata: { name: nodeID },
    spec: { volumeName: 'v', nodeID, healthyAt: 'x' },
  }))
  expect(verdictOf(webOn(longhorn(count)), replicas).outcome).toBe(outcome)
})
