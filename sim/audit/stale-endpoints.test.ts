/** Site A is lost. Without the API, its pods stay behind their Services. Verdicts are model-labelled. */
import { describe, expect, it } from 'vitest'
import {
  controlPlanes,
  service,
  setupOf,
  staticPod,
  withLabels,
  withVariables,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { animateLoss } from './scenes/animation.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import { keepNamespaces } from './wording/summary.ts'
import { listCells } from './wording/table.ts'

const dns = (nodes: string) => createWorkload('Deployment', 'coredns', [...nodes], {}, { namespace: 'kube-system' })
const prices = (nodes: string, name = 'prices') => [
  ...createWorkload('Deployment', name, [...nodes], {}, { namespace: 'back', labels: { tier: 'prices' } }),
  service('prices', { tier: 'prices' }, {}, 'back'),
]
const caller = (name: string, host: string, nodes = 'b') => [
  ...createWorkload('Deployment', name, [...nodes], withVariables({ API_URL: `http://${host}` })),
  service(name, { app: name }),
]
const WEB = caller('web', 'prices.back.svc')
const clusterOf = (objects: object[], votes = 'AAB') =>
  setupOf([...controlPlanes(votes), ...WORKERS, staticPod('haproxy', 'cp2'), ...objects.flat()])
const webOf = (objects: object[], votes?: string) =>
  auditSite(clusterOf(objects, votes), 'A').applications.find(({ name }) => name === 'web')!

const GATED_WEB = [
  ...createWorkload('Deployment', 'web', ['b']),
  service('web', { app: 'web' }),
  ...createWorkload('Deployment', 'ingress-nginx-controller', ['b']),
  {
    kind: 'Ingress',
    metadata: {
      namespace: 'production',
      name: 'web',
      annotations: { 'nginx.ingress.kubernetes.io/auth-url': 'http://prices.back.svc/auth' },
    },
    spec: { defaultBackend: { service: { name: 'web' } } },
  },
]

it.each([
  ['the DNS', 'coredns', [dns('ab'), prices('b'), WEB]],
  ['a Deployment', 'prices', [dns('b'), prices('ab'), WEB]],
  ['one Deployment per site', 'north', [prices('a', 'north'), prices('b', 'south'), WEB]],
  ['what its provider calls', 'cart', [prices('ab'), caller('cart', 'prices.back.svc'), caller('web', 'cart')]],
  ['its authentication', 'prices', [prices('ab'), GATED_WEB]],
])('doubts a caller, only without the API, if the half-lost Service is that of %s', (_, name, objects) => {
  expect(webOf(objects)).toMatchObject({ outcome: 'conditional', cause: 'dependency', dependsOn: [{ name }] })
  expect(webOf(objects, 'ABC').outcome).toBe('serving')
})

it('doubts a caller when the API answers, but no controller manager is left to update the Services', () => {
  const objects = [prices('ab'), WEB, staticPod('kube-controller-manager', 'cp0')]
  expect(auditSite(clusterOf(objects, 'ABC'), 'A')).toMatchObject({ api: 'up', controlPlane: { cause: 'controllers' } })
  expect(webOf(objects, 'ABC')).toMatchObject({ outcome: 'conditional', dependsOn: [{ name: 'prices' }] })
})

it('trusts a Service that has no pod on the lost site', () => {
  expect(webOf([dns('b'), prices('bb'), WEB]).outcome).toBe('serving')
})

it('trusts a Service that selects only the surviving pod', () => {
  const [controller, lost, kept] = prices('ab')
  const selected = [withLabels(kept, { zone: 'north' }), service('prices', { zone: 'north' }, {}, 'back')]
  expect(webOf([controller, lost, selected, WEB]).outcome).toBe('serving')
})

it('trusts a Service that keeps each call on its node', () => {
  const local = service('prices', { tier: 'prices' }, { internalTrafficPolicy: 'Local' }, 'back')
  expect(webOf([prices('ab'), local, WEB]).outcome).toBe('serving')
})

it('still stops the caller of a Service that loses all its pods', () => {
  expect(webOf([dns('ab'), prices('aa'), WEB]).outcome).toBe('manual')
})

const RELAY = [
  ...createWorkload('Deployment', 'cart', ['a', 'b'], withVariables({ API_URL: 'http://prices.back.svc' })),
  service('cart', { app: 'cart' }, { internalTrafficPolicy: 'Local' }),
]

it.each([
  ['both causes of a doubt', [dns('ab'), WEB], ['coredns', 'prices', 'web']],
  ['the cause of a doubt that a reduced provider passes on', [RELAY, caller('web', 'cart')], ['cart', 'prices', 'web']],
  ['no Service that leaves the verdict as it is', [dns('ab'), caller('web', 'prices.back.svc', 'ab')], ['web']],
])('keeps %s in the report of the caller’s namespace', (_, objects, names) => {
  const { zones } = keepNamespaces(auditCluster(clusterOf([prices('ab'), ...objects])), ['production'])
  expect(zones[0].applications.map(({ name }) => name).sort()).toEqual(names)
})

it('blames no other application along a chain whose members each lose a pod of their own', () => {
  const chain = [dns('ab'), prices('ab'), caller('cart', 'prices.back.svc', 'ab'), caller('web', 'cart', 'ab')]
  const cells = listCells(auditSite(clusterOf(chain), 'A'))
  expect(cells).toHaveLength(4)
  for (const cell of cells) expect(cell).toMatchObject({ outcome: 'degraded', dependsOn: [], origin: undefined })
})

describe('a caller that has another doubt', () => {
  const CALL = withVariables({ API_URL: 'http://prices.back.svc' })
  const webWith = (spec: object) => createWorkload('Deployment', 'web', ['b'], spec)
  const withFiles = webWith({ ...CALL, ...mountClaim('files') })
  const STORE = createWorkload('Deployment', 'web-db', ['a'], { containers: [{ image: 'postgres' }] })

  describe.each([
    ['its storage', 'conditional', [withFiles, createVolume('files')]],
    ['a volume that the dump lacks', 'unknown', [withFiles]],
    ['a database that it may depend on', 'conditional', [webWith(CALL), STORE]],
  ])('on %s', (_, outcome, objects) => {
    const alone = webOf([dns('b'), prices('b'), ...objects])

    it.each([
      ['coredns', [dns('ab'), prices('b')]],
      ['prices', [dns('b'), prices('ab')]],
    ])('keeps that doubt first, and names the half-lost %s', (name, providers) => {
      const report = keepNamespaces(auditCluster(clusterOf([...providers, ...objects])), ['production'])
      const { applications } = report.zones.find(({ zone }) => zone === 'A')!
      expect(applications.map(line => line.name)).toContain(name)
      expect(applications.find(line => line.name === 'web')).toMatchObject({
        outcome,
        cause: alone.cause,
        caveats: [...new Set([...alone.caveats, 'dependency'])],
        dependsOn: [...alone.dependsOn!, { name }],
        summary: expect.stringMatching(`^${alone.summary}.+pods perdus`),
        reason: expect.stringContaining(name),
      })
    })
  })

  it('says that a call is only guessed', () => {
    const store = createWorkload('Deployment', 'web-db', ['b'], { containers: [{ image: 'postgres' }] })
    const { summary } = webOf([dns('ab'), webWith(mountClaim('files')), createVolume('files'), store])
    expect(summary).toMatch(/stockage.+peut-être.+pods perdus/)
  })

  it('blames only the provider that stops, and not the DNS, if it may make no call at all', () => {
    expect(webOf([dns('ab'), webWith({}), STORE])).toMatchObject({
      outcome: 'conditional',
      dependsOn: [{ name: 'web-db' }],
    })
  })
})

it('keeps the verdict and the scene of a caller that is half lost itself', () => {
  const web = createWorkload('Deployment', 'web', ['a', 'b'], withVariables({ API_URL: 'http://prices.back.svc' }))
  const objects = [dns('ab'), prices('b'), web]
  const line = webOf(objects)
  expect(line).toMatchObject({ outcome: 'degraded', cause: 'api', caveats: [], dependsOn: [] })
  expect(animateLoss(clusterOf(objects), 'A', line).world).toBe('platform')
})

describe('a DNS with a pod on each node', () => {
  const OPENSHIFT = { namespace: 'openshift-dns', labels: { 'dns.operator.openshift.io/daemonset-dns': 'default' } }
  const openShiftDns = [
    ...createWorkload('DaemonSet', 'dns-default', ['a', 'b'], {}, OPENSHIFT),
    service('dns-default', OPENSHIFT.labels, {}, OPENSHIFT.namespace),
  ]
  const coreDns = createWorkload('DaemonSet', 'coredns', ['a', 'b'], {}, { namespace: 'kube-system' })
  const exposed = (name: string, port: number, internalTrafficPolicy: string) =>
    service(name, { app: 'coredns' }, { ports: [{ port }], internalTrafficPolicy }, 'kube-system')
  const localDns = [...coreDns, exposed('kube-dns', 53, 'Local')]
  const webOn = (nodes: string) => [createNode('c', 'B'), ...caller('web', 'prices.back.svc', nodes)]

  it.each([
    ['on OpenShift', [openShiftDns, WEB]],
    ['on OpenShift, if the caller names its Service', [openShiftDns, caller('web', 'dns-default.openshift-dns.svc')]],
    ['behind a Local Service', [localDns, WEB]],
    ['behind a Local Service, and another for its metrics', [localDns, exposed('metrics', 9153, 'Cluster'), WEB]],
  ])('gets no lookup on its lost pods %s', (_, objects) => {
    expect(webOf([prices('b'), ...objects])).toMatchObject({ outcome: 'serving', dependsOn: [] })
  })

  it.each([
    ['on OpenShift, from a node that has none', 'dns-default', [openShiftDns, webOn('c')]],
    ['on OpenShift, if one pod of the caller is on such a node', 'dns-default', [openShiftDns, webOn('bc')]],
    ['behind an ordinary Service', 'coredns', [coreDns, exposed('kube-dns', 53, 'Cluster'), WEB]],
    ['if only one of its Services is Local', 'coredns', [localDns, exposed('upstream', 53, 'Cluster'), WEB]],
  ])('gets lookups on its lost pods %s', (_, name, objects) => {
    expect(webOf([prices('b'), ...objects])).toMatchObject({ outcome: 'conditional', dependsOn: [{ name }] })
  })

  it('is no cause of the doubt that another Service brings', () => {
    expect(webOf([openShiftDns, prices('ab'), WEB]).dependsOn).toMatchObject([{ name: 'prices' }])
  })
})
