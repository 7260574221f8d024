/** What the audit cannot see makes a doubt, and what the dump does say raises no false alarm. */
import { describe, expect, it } from 'vitest'
import {
  cloudNativePg,
  controlPlanes,
  endpoints,
  extend,
  NODES,
  NOT_READY,
  service,
  setupOf,
  specRequesting,
  statefulSet,
  staticPod,
  webDeployment,
  withVariables,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import type { Answers } from './model/types.ts'
import { listFixes } from './wording/advice.ts'

const namespace = 'production'
const lineOf = (objects: object[], name = 'web', nodes = NODES, answers?: Answers) =>
  auditSite(setupOf([...nodes, ...objects], answers), 'A').applications.find(line => line.name === name)!

/** The API is lost with A. */
const TWO_SITES = [...controlPlanes('AAB'), ...WORKERS, staticPod('haproxy', 'cp2')]
const LOST_DB = [...statefulSet('db', 'a', 'acme'), service('db', { app: 'db' })]
const WEB = [...webDeployment({}, ['b']), service('web', { app: 'web' })]
const ON_A = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const callerWith = (variables: Record<string, string>) => webDeployment(withVariables(variables), ['b'])

describe('an address', () => {
  it.each([
    'Server=tcp:db,1433;Database=shop',
    'Data Source=db\\SQLEXPRESS;Initial Catalog=shop',
    'jdbc:oracle:thin:@db:1521:shop',
    'jdbc:oracle:thin:@//db/shop',
    'jdbc:sqlserver://;serverName=db;databaseName=shop',
    '(ADDRESS=(PROTOCOL=TCP)(HOST = db)(PORT = 1521))',
    'shop:secret@tcp(db:3306)/shop',
    'pgsql:host=db;dbname=shop',
    '<host>db</host>',
    '{"url":"http:\\/\\/db\\/shop"}',
    'http%3A%2F%2Fdb%3A8080',
    'srv:_sql._tcp.db.production.svc',
    'main/db:5432',
    'db 5432',
  ])('is followed in %s', value => {
    expect(lineOf([...LOST_DB, ...callerWith({ CONNECTION: value })]).outcome).toBe('down')
  })

  it.each(['db', 'primary:db', 'cache+db', '${STORE:-db}'])('is at most probable in %s', value => {
    expect(lineOf([...LOST_DB, ...callerWith({ STORE: value })]).outcome).toBe('conditional')
  })

  it.each(['db://example.org', 'https://example.org/db', 'https://db:secret@example.org', '/srv/db', 'db=1'])(
    'is not the scheme, the user, the path or the key in %s',
    value => expect(lineOf([...LOST_DB, ...callerWith({ STORE_URL: value })]).outcome).toBe('serving'),
  )
})

it('passes on an outage through a probable link', () => {
  const cache = [...createWorkload('Deployment', 'cache', ['a']), service('cache', { app: 'cache' })]
  expect(lineOf([...cache, ...callerWith({ STORE: 'cache' })])).toMatchObject({
    outcome: 'recovers',
    summary: expect.stringContaining('peut-être'),
  })
})

const ingress = (ingressClassName: string) => ({
  kind: 'Ingress',
  metadata: { namespace, name: 'web' },
  spec: { ingressClassName, defaultBackend: { service: { name: 'web' } } },
})

describe('lost pods behind a Service', () => {
  it.each([
    [{ publishNotReadyAddresses: true }, 'conditional'],
    [{ publishNotReadyAddresses: true, clusterIP: 'None' }, 'serving'],
    [{}, 'serving'],
  ])('with %j leave its caller %s', (spec, outcome) => {
    const api = [...createWorkload('Deployment', 'api', ['a', 'b']), service('api', { app: 'api' }, spec)]
    expect(lineOf([...api, ...callerWith({ API_URL: 'http://api' })]).outcome).toBe(outcome)
  })

  it('get the requests of the ingress that publishes them', () => {
    const web = [...webDeployment(), service('web', { app: 'web' }, { publishNotReadyAddresses: true })]
    expect(lineOf([...web, ingress('alb')]).caveats).toEqual(['lost-endpoints'])
  })

  it.each([
    ['Deployment', 'LoadBalancer', 'Cluster', 'conditional'],
    ['DaemonSet', 'NodePort', 'Cluster', 'conditional'],
    ['DaemonSet', 'LoadBalancer', 'Local', 'serving'],
  ])(
    'of an ingress %s (%s, %s) leave what it publishes %s without the API',
    (kind, type, externalTrafficPolicy, outcome) => {
      const proxy = [
        ...createWorkload(kind, 'ingress-nginx-controller', ['a', 'b']),
        service('front', { app: 'ingress-nginx-controller' }, { type, externalTrafficPolicy }),
      ]
      expect(lineOf([...proxy, ...WEB, ingress('nginx')], 'web', TWO_SITES).outcome).toBe(outcome)
    },
  )
})

describe('the way in', () => {
  const door = (name: string, node: string, spec = {}, namespace = 'edge') => [
    ...createWorkload('Deployment', name, [node], node === 'a' ? ON_A : {}, { namespace }),
    service(name, { app: name }, spec, namespace),
  ]
  const controller = createWorkload('Deployment', 'acme-ingress-controller', ['b'], {}, { namespace: 'edge' })

  it.each([
    ['has the name of the class', door('acme', 'a')],
    ['has only a load balancer', door('front', 'a', { type: 'LoadBalancer' })],
    ['is beside its controller', [...controller, ...door('front', 'a', { type: 'NodePort' })]],
  ])('is a doubt when a proxy that %s stops', (_, proxy) => {
    expect(lineOf([...proxy, ...WEB, ingress('acme')]).outcome).toBe('conditional')
  })

  it('is no doubt when the proxy of the class is left, whatever else stops', () => {
    const others = [...door('acme', 'b', { type: 'LoadBalancer' }), ...door('mail', 'a', { type: 'NodePort' }, 'mail')]
    expect(lineOf([...others, ...WEB, ingress('acme')]).outcome).toBe('serving')
  })

  it.each([
    [{ HTTP: 1, HTTPS: 1 }, 'serving'],
    [{ HTTPS: 2 }, 'conditional'],
    [{ HTTPS: 1, TCP: 1 }, 'conditional'],
  ])('with one HTTPRoute and the counts %j leaves another application %s', (counts, outcome) => {
    const listeners = Object.entries(counts).map(([name, attachedRoutes]) => ({ name, protocol: name, attachedRoutes }))
    const [metadata, labels] = [{ namespace, name: 'front' }, { 'gateway.networking.k8s.io/gateway-name': 'front' }]
    const gateway = [
      ...createWorkload('Deployment', 'front', ['a'], ON_A, { labels }),
      { kind: 'Gateway', metadata, spec: { gatewayClassName: 'acme', listeners }, status: { listeners } },
      { kind: 'HTTPRoute', metadata, spec: { parentRefs: [{ name: 'front' }] } },
    ]
    expect(lineOf([...gateway, ...WEB]).outcome).toBe(outcome)
  })
})

const cluster = (spec = {}) => ({
  kind: 'Cluster',
  metadata: { namespace, name: 'db' },
  spec: { instances: 2, ...spec },
})

describe('a missing object', () => {
  const reference = { name: 'settings', key: 'url' }
  it.each([
    { containers: [{ envFrom: [{ configMapRef: reference }] }] },
    { containers: [{ env: [{ name: 'URL', valueFrom: { configMapKeyRef: reference } }] }] },
    { volumes: [{ projected: { sources: [{ configMap: reference }] } }] },
  ])('read by %j is a doubt only if a Service is affected', spec => {
    const web = createWorkload('Deployment', 'web', ['b'], spec, { namespace: 'shop' })
    expect(lineOf([...LOST_DB, ...web]).caveats).toEqual(['no-config'])
    expect(lineOf([...statefulSet('db', 'b', 'acme'), service('db', { app: 'db' }), ...web]).outcome).toBe('serving')
  })

  it('that is the Service of an address is a doubt if a workload without one stops', () => {
    const objects = [...statefulSet('db', 'a', 'acme'), service('web', { app: 'web' })]
    expect(lineOf([...objects, ...callerWith({ DB_HOST: 'orders' })]).outcome).toBe('conditional')
    const others = callerWith({ RUN: 'sleep 3600', BACKUPS: 's3://orders', LOG_TARGET: 'stdout' })
    expect(lineOf([...objects, ...others]).outcome).toBe('serving')
  })

  it('that is the only Service makes the dump incomplete, and is no doubt if it has no Endpoints', () => {
    const objects = [...NODES, ...statefulSet('db', 'a', 'acme'), ...callerWith({ STORE: 'db' })]
    const all = [...objects, endpoints('kubernetes', [], 'default')]
    const report = auditCluster(setupOf([...all, endpoints('db', ['db-0'])]))
    expect([report.isComplete, report.missing?.kinds]).toEqual([false, ['services']])
    expect(
      auditCluster(setupOf([...all, service('other', { app: 'other' }), endpoints('old', ['deleted-0'])])).isComplete,
    ).toBe(true)
    expect([all, objects].map(each => lineOf(each).outcome)).toEqual(['serving', 'conditional'])
  })

  it('that is the node port of a registry is a doubt on new pods', () => {
    const pulling = (port: number) => webDeployment({ containers: [{ image: `localhost:${port}/web` }] }, ['a'])
    expect([30500, 5001].map(port => lineOf(pulling(port)).caveats)).toEqual([['start-call'], []])
  })

  it('of an operator is named, and is a doubt once a member is lost', () => {
    const labels = { 'app.kubernetes.io/name': 'percona-xtradb-cluster', 'app.kubernetes.io/component': 'pxc' }
    const [set, ...rest] = statefulSet('db-pxc', 'abb', 'percona-xtradb-cluster', labels)
    const owner = { kind: 'PerconaXtraDBCluster', name: 'db' }
    const objects = [extend(set, 'metadata', { ownerReferences: [owner] }), ...rest]
    expect(lineOf(objects, 'db-pxc').summary).toContain('perconaxtradbclusters')
    expect(lineOf([...objects, { ...owner, metadata: { namespace, name: 'db' } }], 'db-pxc').outcome).toBe('serving')
  })
})

it.each([
  ['/data', {}, 'conditional'],
  ['/var/lib/registry', {}, 'conditional'],
  ['/bitnami/acme', {}, 'conditional'],
  ['/srv', { env: [{ name: 'APP_DATA_DIR', value: '/srv/files' }] }, 'conditional'],
  ['/metrics', { args: ['--storage.tsdb.path=/metrics'] }, 'conditional'],
  ['/srv', {}, 'recovers'],
  ['/srv', { env: [{ name: 'CACHE_DATA_DIR', value: '/srv' }] }, 'recovers'],
  ['/tmp', {}, 'recovers'],
  ['/var/lib/nginx', {}, 'recovers'],
  ['/data/cache', {}, 'recovers'],
])('an emptyDir on %s with %j leaves its workload %s', (mountPath, container, outcome) => {
  const containers = [{ image: 'acme', volumeMounts: [{ name: 'files', mountPath }], ...container }]
  expect(lineOf(webDeployment({ containers, volumes: [{ name: 'files', emptyDir: {} }] }, ['a'])).outcome).toBe(outcome)
})

describe('a dump that is not one whole cluster', () => {
  const dns = (uid: string) => extend(service('kube-dns', {}, {}, 'kube-system'), 'metadata', { uid })

  it('is refused if an object has two uids, but not if it is listed twice', () => {
    expect(() => setupOf([...NODES, dns('1'), dns('2')])).toThrow('plusieurs clusters')
    expect(() => setupOf([...NODES, dns('1'), dns('1')])).not.toThrow()
  })

  it('is incomplete if a pod runs on an absent node, and counts no vote if that is a control plane', () => {
    const worker = auditCluster(setupOf([...NODES, ...webDeployment({}, ['b', 'gone'])]))
    expect(worker).toMatchObject({
      isComplete: false,
      absentNodes: ['gone'],
    })
    const { zones } = auditCluster(setupOf([...NODES, ...WEB, staticPod('etcd', 'cp0'), staticPod('etcd', 'gone')]))
    expect(zones.map(zone => zone.api)).toEqual(['unknown', 'unknown', 'unknown'])
  })
})

describe('what the dump says', () => {
  it.each([
    ['A', 'down'],
    ['AAB', 'unknown'],
  ])('k3s servers on %s without the etcd role leave the API %s', (sites, api) => {
    const servers = controlPlanes(sites).map(node =>
      extend(node, 'status', { nodeInfo: { kubeletVersion: 'v1.34.3+k3s1' } }),
    )
    expect(auditSite(setupOf([...servers, ...WORKERS]), 'A').api).toBe(api)
  })

  it('only the CoreDNS behind kube-dns resolves names, even in kube-system', () => {
    const coreDns = (name: string, node: string) =>
      createWorkload('DaemonSet', name, [node], { containers: [{ image: 'coredns' }] }, { namespace: 'kube-system' })
    const objects = [...coreDns('inner', 'b'), ...coreDns('outer', 'a'), ...WEB]
    const resolvedBy = (app: string) => lineOf([...objects, service('kube-dns', { app }, {}, 'kube-system')])
    expect([resolvedBy('inner').caveats, resolvedBy('outer').caveats]).toEqual([[], ['dns']])
  })

  it('a StatefulSet without a grace period waits for its volume to be detached, and for nobody else', () => {
    const set = createWorkload('StatefulSet', 'web', ['a'], { ...mountClaim('web'), terminationGracePeriodSeconds: 0 })
    const { workloads } = auditSite(setupOf([...NODES, ...set, ...createVolume('web')], { storageSurvives: true }), 'A')
    expect(workloads[0].outcome).toBe('recovers')
    expect(workloads[0].outageSeconds).toBeGreaterThan(300 + 360)
  })

  it.each([
    [{}, '9', 'conditional'],
    [{ preemptionPolicy: 'Never' }, '9', 'down'],
    [{}, '1', 'down'],
  ])('a pod of high priority with %j, beside one of low priority that holds %s CPUs, is %s', (spec, cpu, outcome) => {
    const neighbours = [
      ...createWorkload('Deployment', 'low', ['b'], { ...specRequesting({ cpu }), priority: -1 }),
      ...createWorkload('Deployment', 'high', ['b'], {
        ...specRequesting({ cpu: `${15 - Number(cpu)}` }),
        priority: 9,
      }),
    ]
    const web = webDeployment({ ...specRequesting({ cpu: '9' }), priority: 5, ...spec }, ['a'])
    expect(lineOf([...neighbours, ...web]).outcome).toBe(outcome)
  })

  it.each([
    [true, 'bb', 'serving'],
    [true, 'bba', 'manual'],
    [false, 'bb', 'manual'],
  ])('Patroni with failsafe_mode %s and its members on %s is %s without the API', (isOn, nodes, outcome) => {
    const annotations = { config: JSON.stringify({ failsafe_mode: isOn }) }
    const config = { apiVersion: 'v1', kind: 'Endpoints', metadata: { namespace, name: 'db-config', annotations } }
    const members = statefulSet('db', nodes, 'spilo', { 'application': 'spilo', 'cluster-name': 'db' })
    expect(lineOf([...members, config], 'db', TWO_SITES).outcome).toBe(outcome)
  })

  it.each([
    [1, 'serving'],
    [2, 'conditional'],
  ])('CloudNativePG that waits for %i standbys and keeps one is %s', (number, outcome) => {
    const resource = cluster({ instances: 4, postgresql: { synchronous: { method: 'any', number } } })
    expect(lineOf([...cloudNativePg('bbaa'), resource], 'db').outcome).toBe(outcome)
  })
})

describe('the advice', () => {
  const adviceOn = (objects: object[], answers: Answers = {}) =>
    listFixes(auditCluster(setupOf(objects, { loadBalancer: 'redundant', etcd: 'stacked', ...answers })))
      .map(({ advice }) => advice)
      .join('\n')

  it('is to repair a control plane, not to spread votes that are spread', () => {
    const [first, ...others] = NODES
    const advice = adviceOn([{ ...first, ...NOT_READY }, ...others, ...WEB])
    expect(advice).toContain('Remettez en service')
    expect(advice).not.toContain('Répartissez')
  })

  it('is to spread an operator whose only pod is beside the primary', () => {
    expect(adviceOn([...NODES, ...cloudNativePg('ba'), cluster()])).toContain('l’opérateur de la base en deux pods')
  })

  it('is not to label zones that are labelled, when a control plane that fails over keeps its zone alive', () => {
    const workers = ['a2', 'a3'].map(name => createNode(name, 'A'))
    const advice = adviceOn([...TWO_SITES, ...workers, ...webDeployment({}, ['a'])], {
      failover: 'control-plane',
      witness: 'elsewhere',
    })
    expect(advice).toContain('toutes les VM')
    expect(advice).not.toContain('label de zone')
  })
})
