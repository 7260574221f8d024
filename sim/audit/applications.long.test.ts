/**
 * Whole applications, with a worker on each of A, B and C. The expected verdicts are model-labelled from the
 * products' documentation. `reported-cases.json.br` holds dumps that an earlier release got wrong.
 */
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import {
  extend,
  NODES,
  service,
  setupOf,
  statefulSet,
  withLabels,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload, mountClaim, spreadOverZones } from './example.ts'
import { isStopped } from './model/outcomes.ts'
import { animateLoss } from './scenes/animation.ts'
import type { Answers } from './model/types.ts'
import type { MembersView } from './scenes/members.ts'
import { listFixes } from './wording/advice.ts'
import { keepNamespaces, listHeadlines } from './wording/summary.ts'
import { tableOf } from './wording/table.ts'

const PINNED = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const RELEASE = { 'app.kubernetes.io/instance': 'shop' }

const setupWith = (objects: object[][], answers?: Answers) =>
  setupOf([...NODES, createNode('c', 'C'), ...objects.flat()], answers)
const outcomesOf = (objects: object[][], answers?: Answers) =>
  Object.fromEntries(auditSite(setupWith(objects, answers), 'A').workloads.map(({ name, outcome }) => [name, outcome]))

/** A Deployment and its Service. */
const app = (name: string, nodes: string, spec = {}, labels = {}) => [
  ...createWorkload('Deployment', name, [...nodes], spec, { labels }),
  service(name, { app: name }),
]
const calling = (name: string, host: string) => app(name, 'bc', withVariables({ HOST: host }))
const database = (name: string, nodes: string, image = 'postgres', labels = {}) => [
  ...statefulSet(name, nodes, image, labels),
  service(name, { app: name }),
]

describe('the reported dumps', () => {
  const archive = readFileSync(new URL('reported-cases.json.br', import.meta.url))
  const dumps = JSON.parse(brotliDecompressSync(archive).toString()) as Record<string, object>

  it.each([
    ['database-in-another-namespace', 'c', 'keycloak', 'down'],
    ['one-statefulset-per-member', 'a', 'chk-keeper-main-0-2', 'down'],
    ['one-statefulset-per-rack', 'a', 'demo-dc1-r1-sts', 'conditional'],
    ['nfs-volume-declared-rwo', 'a', 'wiki', 'recovers'],
    ['longhorn-deletes-the-pod', 'a', 'gitea', 'recovers'],
    ['one-ceph-per-site', 'a', 'files', 'serving'],
    ['one-ceph-per-site', 'b', 'files', 'down'],
    ['cnpg-isolated-primary', 'a', 'pg', 'manual'],
    ['same-storage-two-verdicts', 'a', 'pg', 'manual'],
    ['galera-arbitrator', 'a', 'erp-mariadb-galera', 'serving'],
    ['healthy-openshift-fails', 'a', 'apiserver', 'serving'],
  ])('%s, without %s, leaves %s %s', (dump, site, name, outcome) => {
    const { workloads } = auditSite(setupOf([dumps[dump]], { storageSurvives: dump.startsWith('nfs') }), site)
    expect(workloads.find(report => report.name === name)?.outcome).toBe(outcome)
  })

  it.each(Object.keys(dumps))('%s has no animation that contradicts its verdict', dump => {
    const setup = setupOf([dumps[dump]])
    for (const zone of auditCluster(setup).zones) {
      for (const line of zone.applications.filter(each => each.name !== 'coredns')) {
        const { world, steps } = animateLoss(setup, zone.zone, line, zone)
        const { view, caption } = steps.at(-1)!
        if (world === 'members') expect((view as MembersView).groups[0].verdict).toEqual(line)
        else expect(caption.includes(' 0 pod en service'), `${line.name} ${caption}`).toBe(isStopped(line))
      }
    }
  })

  it('keeps the isolated primary of an operator older than 1.27', () => {
    const dump = JSON.parse(JSON.stringify(dumps['cnpg-isolated-primary']).replaceAll(':1.30.0', ':1.25.1')) as object
    expect(auditSite(setupOf([dump]), 'a').workloads.find(({ name }) => name === 'pg')?.caveats).toEqual([
      'synchronous',
      'no-resource',
    ])
  })

  it('names the setting of Longhorn that the dump lacks', () => {
    const dump = JSON.parse(JSON.stringify(dumps['longhorn-deletes-the-pod']).replace('"Setting"', '"Other"')) as object
    expect(auditSite(setupOf([dump]), 'a').workloads[0]).toMatchObject({
      outcome: 'manual',
      caveats: ['longhorn-policy'],
    })
  })

  it('lists under a filter the database that stops an application, with the same verdicts', () => {
    const report = auditCluster(setupOf([dumps['database-in-another-namespace']]))
    const filtered = keepNamespaces(report, ['sso'])
    expect(filtered.survives).toBe(false)
    expect(filtered.zones[0].applications).toEqual(report.zones[0].applications.filter(isStopped))
  })
})

describe('a dependency', () => {
  it.each<[string, object[][], object]>([
    [
      'stops a whole chain, and nothing beside it',
      [
        calling('front', 'api'),
        calling('api', 'db'),
        database('db', 'a'),
        calling('other', 'kept'),
        database('kept', 'b'),
      ],
      { front: 'down', api: 'down', other: 'serving' },
    ],
    ['in a cycle stops nothing by itself', [calling('x', 'y'), calling('y', 'x')], { x: 'serving', y: 'serving' }],
    [
      'in a cycle stops all with the first',
      [calling('x', 'y'), app('y', 'bc', withVariables({ A_URL: 'x', B_URL: 'db' })), database('db', 'a')],
      { x: 'down', y: 'down' },
    ],
    ['passes on an outage', [calling('web', 'api'), app('api', 'a')], { web: 'recovers' }],
    ['passes on a doubt', [calling('web', 'db'), database('db', 'aab', 'unknown')], { web: 'conditional' }],
    ['holds with its quorum', [calling('web', 'zk'), database('zk', 'abc', 'zookeeper')], { web: 'serving' }],
    ['stops with its quorum', [calling('web', 'zk'), database('zk', 'aab', 'zookeeper')], { web: 'down' }],
    [
      'on one lost member of a set is a stop, unless another is listed',
      [
        calling('one', 'zk-1'),
        calling('all', 'zk-1,zk-2'),
        ...[...'abc'].map((node, i) => database(`zk-${i + 1}`, node, 'zookeeper')),
      ],
      { 'one': 'down', 'all': 'serving', 'zk-1': 'serving' },
    ],
    [
      'on one lost pod is a doubt',
      [calling('web', 'zk-0.zk'), database('zk', 'abc', 'zookeeper')],
      { web: 'conditional' },
    ],
    [
      'is suspected within a release only',
      [app('web', 'bc', {}, RELEASE), database('db', 'a', 'postgres', RELEASE), app('other', 'bc')],
      { web: 'conditional', other: 'serving' },
    ],
    [
      'on one of two databases of a release ignores the other',
      [
        app('web', 'bc', withVariables({ HOST: 'kept' }), RELEASE),
        database('db', 'a', 'postgres', RELEASE),
        database('kept', 'b', 'postgres', RELEASE),
      ],
      { web: 'serving', kept: 'serving', db: 'down' },
    ],
    [
      'reaches Patroni through a Service without selector',
      [
        calling('web', 'acid'),
        statefulSet('acid', 'aa', 'spilo', { 'application': 'spilo', 'cluster-name': 'acid' }),
        [service('acid', {})],
      ],
      { web: 'down' },
    ],
    ['is suspected from a name', [app('wiki', 'bc'), database('wiki-db', 'a')], { wiki: 'conditional' }],
    [
      'includes the DNS',
      [calling('web', 'api'), app('api', 'bc'), app('coredns', 'a', PINNED)],
      { web: 'down', api: 'conditional' },
    ],
  ])('%s', (_, objects, outcomes) => {
    expect(outcomesOf(objects)).toMatchObject(outcomes)
  })
})

describe('an entry point', () => {
  const metadata = { namespace: 'production', name: 'route' }
  const nginx = (spec: object = PINNED) => app('nginx', 'a', spec, { 'app.kubernetes.io/name': 'ingress-nginx' })
  const traefik = app('traefik', 'bc')
  const envoy = app('envoy', 'a', PINNED, { 'gateway.networking.k8s.io/gateway-name': 'public' })
  const ingress = (ingressClassName?: string) => [
    {
      kind: 'Ingress',
      metadata,
      spec: { ingressClassName, rules: [{ http: { paths: [{ backend: { service: { name: 'web' } } }] } }] },
    },
  ]
  const gateway = [{ kind: 'Gateway', metadata: { ...metadata, name: 'public' }, spec: { gatewayClassName: 'eg' } }]
  const route = [
    {
      kind: 'HTTPRoute',
      metadata,
      spec: { parentRefs: [{ name: 'public' }], rules: [{ backendRefs: [{ name: 'web' }] }] },
    },
  ]

  it.each<[string, object[][], string, string]>([
    ['stops what it publishes, not its callers', [nginx(), traefik, ingress('nginx')], 'down', 'serving'],
    ['takes the Ingresses without class if it is alone', [nginx(), ingress()], 'down', 'serving'],
    [
      'is found by its arguments',
      [nginx({ ...PINNED, containers: [{ args: ['--ingress-class=public'] }] }), traefik, ingress('public')],
      'down',
      'serving',
    ],
    ['is a doubt if its class is unknown', [nginx(), traefik, ingress('public')], 'conditional', 'serving'],
    ['passes on its outage', [nginx({}), ingress('nginx')], 'recovers', 'serving'],
    ['spares what another publishes', [nginx(), traefik, ingress('traefik')], 'serving', 'serving'],
    ['may be an unknown controller', [app('acme-ingress', 'a', PINNED), ingress('acme')], 'down', 'serving'],
    [
      'may have routes of its own beside an Ingress',
      [app('traefik', 'a', PINNED), ingress('traefik')],
      'down',
      'conditional',
    ],
    ['of a Gateway is a doubt without its routes', [envoy, traefik, ingress('traefik')], 'serving', 'conditional'],
    ['may be a Gateway', [envoy, traefik, gateway, route], 'down', 'serving'],
    ['may have other routes if its Gateway is not exported', [envoy, traefik, route], 'down', 'conditional'],
    ['is a doubt for all in a dump without routes', [nginx()], 'conditional', 'conditional'],
  ])('%s', (_, objects, web, caller) => {
    const outcomes = outcomesOf([app('web', 'bc'), calling('caller', 'web'), database('db', 'b'), ...objects])
    expect(outcomes).toMatchObject({ web, caller, db: 'serving' })
  })
})

describe('a set', () => {
  const perZone = (nodes: string, image: string) => [...nodes].map((node, i) => statefulSet(`db-${i}`, node, image))
  const galera = (nodes: string) => statefulSet('db-0', nodes, 'x', { 'app.kubernetes.io/name': 'mariadb-galera' })
  const etcd = (nodes: string, list: string) =>
    statefulSet('db-0', nodes, 'etcd', {}, withVariables({ ETCD_INITIAL_CLUSTER: list }).containers[0])

  it.each<[string, object[][], string]>([
    ['of an unknown program, one per site', perZone('abc', 'x'), 'conditional'],
    ['of an unknown program, 2+1', perZone('aab', 'x'), 'conditional'],
    ['of an unknown program, on one site', perZone('aaa', 'x'), 'down'],
    ['of an unknown program, on the other sites', perZone('bbc', 'x'), 'serving'],
    ['of etcd, one per site', perZone('abc', 'etcd'), 'serving'],
    ['of etcd, 2+1', perZone('aab', 'etcd'), 'down'],
    ['of Galera, 1+1', [galera('ab')], 'conditional'],
    [
      'of Galera, whose arbitrator is lost too',
      [galera('ab'), app('garbd', 'a', { ...PINNED, containers: [{ name: 'garbd' }] })],
      'down',
    ],
    ['of etcd, with a member outside', [etcd('ab', 'a=http://a,b=http://b,c=http://c.example.com')], 'conditional'],
    ['of etcd, without', [etcd('ab', 'a=http://a,b=http://b')], 'down'],
    ['of RabbitMQ, one per site', [statefulSet('db-0', 'abc', 'rabbitmq')], 'conditional'],
    [
      'of Deployments, one per site, behind one Service',
      [
        ...[...'abc'].map((node, i) => app(`db-${i}`, node, i === 0 ? PINNED : {}, { tier: 'web' })),
        [service('web', { tier: 'web' })],
      ],
      'serving',
    ],
  ])('%s is judged as a whole', (_, objects, outcome) => {
    const { applications } = auditSite(setupWith(objects), 'A')
    expect(applications.map(line => line.outcome)).toEqual([outcome])
  })
})

describe('a volume', () => {
  function user(name: string, node: string, source: object, kind = 'Deployment') {
    const [claim, volume] = createVolume(name)
    return [...createWorkload(kind, name, [node], mountClaim(name)), claim, extend(volume, 'spec', source)]
  }
  const driver = [{ kind: 'CSIDriver', metadata: { name: 'files' }, spec: { attachRequired: false } }]

  it('waits for a person only if it is attached, or if its pod has a fixed name', () => {
    const objects = [
      driver,
      user('declared', 'a', { csi: { driver: 'files' } }),
      user('smb', 'a', { csi: { driver: 'smb.csi.k8s.io' } }),
      user('block', 'a', { csi: { driver: 'block' } }),
      user('named', 'a', { nfs: {} }, 'StatefulSet'),
    ]
    expect(outcomesOf(objects, { storageSurvives: true })).toEqual({
      declared: 'recovers',
      smb: 'recovers',
      block: 'manual',
      named: 'manual',
    })
  })

  it('follows the answer for its own class', () => {
    const objects = ['nas', 'san', 'open'].map(name => user(name, 'b', { storageClassName: name }))
    expect(outcomesOf(objects, { storageClasses: { nas: 'A', san: 'redundant' } })).toEqual({
      nas: 'down',
      san: 'serving',
      open: 'conditional',
    })
  })
})

describe('the first page', () => {
  it('advises only a backup on a healthy cluster, and does not say that it survives', () => {
    const report = auditCluster(
      setupWith([
        app('web', 'abc', { ...spreadOverZones('web'), ...withVariables({ HOST: 'mq' }) }),
        database('mq', 'abc', 'etcd'),
      ]),
    )
    expect([report.survives, listHeadlines(report), listFixes(report)]).toEqual([
      true,
      ['Sans A, B ou C\u00a0: aucun arrêt trouvé, API sous condition.'],
      [{ names: '', title: expect.any(String), advice: expect.stringContaining('etcd') }],
    ])
  })

  it('has one row for a release, and starts its advice with the worst finding', () => {
    const parts = ['web', 'api', 'jobs', 'admin'].map(name =>
      app(name, 'a').map((each, i) => (i === 1 ? withLabels(each, RELEASE) : each)),
    )
    const report = auditCluster(setupWith([...parts, database('zk', 'aab', 'zookeeper')]))
    const { atRisk, interrupted } = tableOf(report)
    expect([...atRisk, ...interrupted].map(([cell]) => cell.name)).toEqual(['API Kubernetes', 'zk', 'shop'])
    expect(listFixes(report)[0].names).toBe('production/zk')
  })

  it('does not doubt an application because the API stops', () => {
    expect(outcomesOf([app('web', 'bc')], { etcd: ['A'] })).toEqual({ web: 'serving' })
  })
})
