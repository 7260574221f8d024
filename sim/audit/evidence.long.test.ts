/** Tests the verdicts that rest on no known product: files, annotations, leader labels, controllers and peers. */
import { describe, expect, it } from 'vitest'
import { listFixes } from './wording/advice.ts'
import { auditCluster, auditSite } from './audit.ts'
import {
  extend,
  NODES,
  service,
  setupOf,
  statefulSet,
  withLabels,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { createNode, createWorkload } from './example.ts'
import { collectObjects } from './input/read-dump.ts'
import { animateLoss } from './scenes/animation.ts'
import { listHeadlines } from './wording/summary.ts'
import { listCells, tableOf } from './wording/table.ts'
import { formatReport } from './wording/text-report.ts'
import type { Answers } from './model/types.ts'

const PINNED = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const NO_API = { etcd: ['A'] }
const ACCOUNT = { serviceAccountName: 'own' }
const SECRET = 'hunter2'

const objectsOf = (objects: object[][]) => [...NODES, createNode('c', 'C'), ...objects.flat()]
const setupWith = (objects: object[][], answers?: Answers) => setupOf(objectsOf(objects), answers)
const outcomesOf = (objects: object[][], answers?: Answers) =>
  Object.fromEntries(auditSite(setupWith(objects, answers), 'A').workloads.map(({ name, outcome }) => [name, outcome]))
const app = (name: string, nodes: string, spec = {}) => [
  ...createWorkload('Deployment', name, [...nodes], spec),
  service(name, { app: name }),
]
const withArguments = (...args: string[]) => ({ containers: [{ args }] })
const mounting = (file: string) => [
  ...app('web', 'bc', { volumes: [{ name: 'config', configMap: { name: 'config' } }] }),
  { kind: 'ConfigMap', metadata: { namespace: 'production', name: 'config' }, data: { file } },
]
const ingress = (backend: string, host: string, annotations = {}) => [
  {
    kind: 'Ingress',
    metadata: { namespace: 'production', name: `${backend}-${host}`, annotations },
    spec: { rules: [{ host, http: { paths: [{ backend: { service: { name: backend } } }] } }] },
  },
]
const SSO = [...app('sso', 'a', PINNED), ...ingress('sso', 'sso.example.com')]

describe('a mounted file', () => {
  it.each([
    ['storage:\n  s3:\n    regionendpoint: http://sso.production.svc:9000', true],
    ['Database:\n  Host: sso', true],
    ['servers:\n- sso', true],
    ['{"db": {"host": "sso"}}', true],
    ['[database]\nhost = sso', true],
    ['<host>sso</host>', true],
    ['location / {\n  proxy_pass http://sso:80;\n}', true],
    ['issuer: https://sso.example.com/realm', true],
    ['# host: sso\nname: sso\ntitle: the sso page', false],
    ['tracing:\n  endpoint: sso:4317', false],
    ['backup:\n  s3:\n    endpoint: sso:80', false],
    ['tracing:\n  enabled: true\nendpoint: sso:80', true],
    ['scrape_configs:\n- job_name: x\n  static_configs:\n  - targets: [sso:80]', false],
  ])('%j names a Service: %s', (file, isNamed) => {
    const { workloads } = setupWith([mounting(file), SSO]).cluster
    expect(workloads[0].links?.map(link => link.isCertain)).toEqual(isNamed ? [false] : [])
  })

  it.each([
    ['stops', SSO, 'conditional'],
    ['is in doubt', [...statefulSet('sso', 'abb', 'rabbitmq'), service('sso', { app: 'sso' })], 'conditional'],
    ['returns', app('sso', 'a'), 'recovers'],
    ['holds', app('sso', 'b'), 'serving'],
  ])('that names what %s', (_, provider, outcome) => {
    expect(outcomesOf([mounting('host: sso'), provider]).web).toBe(outcome)
  })
})

it.each([
  [{ 'x/auth-url': 'http://sso.production.svc/auth' }, 'down'],
  [{ 'x/auth-url': 'https://sso.example.com/auth' }, 'down'],
  [{ 'x/configuration-snippet': 'proxy_pass http://sso.production.svc;' }, 'conditional'],
  [{ 'x/mirror-target': 'http://sso.production.svc' }, 'serving'],
])('an Ingress annotated with %j leaves its application %s, and spares its callers', (annotations, web) => {
  const objects = [app('web', 'bc'), ingress('web', 'web.example.com', annotations), SSO]
  const caller = app('caller', 'b', withVariables({ HOST: 'web' }))
  expect(outcomesOf([...objects, caller])).toMatchObject({ web, caller: 'serving' })
})

it('keeps no value of a file or of an annotation', () => {
  const url = `http://${SECRET}@sso.production.svc/${SECRET}`
  const objects = [mounting(`url: ${url}\nhost: ${SECRET}-0.sso`), ingress('web', 'web', { 'auth-url': url }), SSO]
  const kept = Object.values(collectObjects(objectsOf(objects))).map(kind => [...kind])
  expect(JSON.stringify(kept)).not.toContain(SECRET)
})

describe('a Service that selects a leader', () => {
  /** The first pod leads. */
  function store(nodes: string, image = 'rqlite') {
    const [controller, ...rest] = statefulSet('db', nodes, image)
    return [
      extend(controller, 'metadata', { ownerReferences: [{ kind: 'AcmeCluster', name: 'db' }] }),
      ...rest.map((each, i) => (i < nodes.length ? withLabels(each, { role: i === 0 ? 'master' : 'replica' }) : each)),
      service('db', { app: 'db', role: 'master' }),
      service('db-read', { app: 'db', role: 'replica' }),
      ...app('web', 'bc', withVariables({ HOST: 'db' })),
    ]
  }

  it.each<[string, object[][], Answers, string, string]>([
    ['follows it with an operator', [store('abc'), app('acme-operator', 'b')], {}, 'recovers', 'recovers'],
    ['is empty without an API', [store('abc'), app('acme-operator', 'b')], NO_API, 'manual', 'manual'],
    ['is empty without its operator', [store('abc'), app('acme-operator', 'a', PINNED)], {}, 'manual', 'manual'],
    ['is a doubt if no operator is its own', [store('abc'), app('x-operator', 'b')], {}, 'conditional', 'conditional'],
    ['proves nothing of an unknown program', [store('bac', 'x')], {}, 'conditional', 'conditional'],
    ['holds if only a replica is lost', [store('bac')], {}, 'serving', 'serving'],
    ['of a known product stops its own clients', [store('abc', 'etcd')], NO_API, 'conditional', 'manual'],
  ])('%s', (_, objects, answers, db, web) => {
    expect(outcomesOf(objects, answers)).toMatchObject({ db, web })
  })

  it('waits for an operator that is lost too', () => {
    const { workloads } = auditSite(setupWith([store('abc'), app('acme-operator', 'a')]), 'A')
    const outageOf = (name: string) => workloads.find(report => report.name === name)!.outageSeconds
    expect(outageOf('acme-operator')).toBeGreaterThan(300)
    expect(outageOf('web')).toBe(outageOf('acme-operator'))
  })
})

describe('without the API', () => {
  const electing = (flag: string) => app('sync', 'ab', { containers: [{ args: [flag] }] })

  it.each([
    ['named as a controller', app('sync-controller', 'b'), 'manual'],
    ['that elects its leader', electing('--leader-elect'), 'manual'],
    ['that elects none', electing('--leader-elect=false'), 'degraded'],
    ['that is published', [...app('tour-operator', 'b'), ...ingress('tour-operator', 'tours')], 'conditional'],
    ['that says what it reads there', app('sync', 'b', withArguments('--source=ingress')), 'manual'],
    ['that reads something else', app('sync', 'b', withArguments('--source=service.example.com')), 'serving'],
    [
      'of the system that nothing calls',
      createWorkload('Deployment', 'x-metrics', ['b'], {}, { namespace: 'kube-system' }),
      'manual',
    ],
    ['with its own token', app('sync', 'b', ACCOUNT), 'conditional'],
    ['that turns its token down', app('sync', 'b', { ...ACCOUNT, automountServiceAccountToken: false }), 'serving'],
    ['with a token and a route', [...app('web', 'b', ACCOUNT), ...ingress('web', 'web')], 'serving'],
    [
      'with a token and a load balancer',
      [
        ...createWorkload('Deployment', 'web', ['b'], ACCOUNT),
        service('web', { app: 'web' }, { type: 'LoadBalancer' }),
      ],
      'serving',
    ],
    ['that keeps data', statefulSet('wifi-controller', 'b', 'x'), 'serving'],
  ])('a workload %s', (_, objects, outcome) => {
    expect(Object.values(outcomesOf([objects], NO_API))).toEqual([outcome])
  })

  it('an application that others call keeps serving, whatever its name', () => {
    const objects = [app('door-controller', 'b'), app('web', 'b', withVariables({ HOST: 'door-controller' }))]
    expect(outcomesOf(objects, NO_API)).toEqual({ 'door-controller': 'serving', 'web': 'serving' })
  })

  it('the animation of a controller does not show served customers', () => {
    const setup = setupWith([app('sync-controller', 'b')], NO_API)
    expect(animateLoss(setup, 'A', setup.cluster.workloads[0]).world).toBe('members')
  })
})

describe('an unknown StatefulSet', () => {
  const running = (nodes: string, args: string) => statefulSet('db', nodes, 'x', {}, { args: [args] })

  it.each([
    ['abc', '--join=db', 'conditional'],
    ['abc', '--raft-addr=:4002', 'conditional'],
    ['abcabc', 'http://db-{0...5}.db/data', 'conditional'],
    ['abcabcab', 'http://db-{0...7}.db/data-{0...1}', 'conditional'],
    ['abcabcab', 'MINIO_STORAGE_CLASS_STANDARD=EC:6 http://db-{0...7}.db/data-{0...1}', 'serving'],
    ['abc', 'http://db-{0...2}.db/data-{1...5}', 'conditional'],
    ['abcab', '--join=db --replication-factor=3', 'conditional'],
    ['aab', '--join=db', 'conditional'],
    ['aabc', '--join=db', 'conditional'],
    ['abc', '--domain=cluster.local', 'conditional'],
    ['abc', '--join=db --shards=3', 'conditional'],
    ['abc', '--join=db --shards=3 --replication-factor=3', 'serving'],
    ['abc', '--join=db --replication-factor=1', 'conditional'],
    ['abc', '--replication --primary=db-0.db', 'conditional'],
    ['abc', '--masters=db-0.db:7100,db-1.db:7100,db-2.db:7100', 'conditional'],
    ['bac', '--replication --primary=db-0.db', 'conditional'],
  ])('on %s with %s is %s', (nodes, args, outcome) => {
    expect(outcomesOf([running(nodes, args)]).db).toBe(outcome)
  })

  it.each([
    ['abc', 2, 'vmstorage', 'serving'],
    ['abc', 1, 'vmstorage', 'conditional'],
    ['abcabc', 2, 'vmstorage', 'conditional'],
    ['abc', 2, 'x', 'conditional'],
  ])('on %s, written %i times by vminsert, %s is %s', (nodes, factor, image, outcome) => {
    const spec = {
      containers: [{ image: 'vminsert', args: ['--storageNode=db:8400', `--replicationFactor=${factor}`] }],
    }
    const store = [...statefulSet('db', nodes, image), service('db', { app: 'db' })]
    const client = createWorkload('Deployment', 'writer', ['b'], spec)
    expect(outcomesOf([store, client])).toEqual({ db: outcome, writer: outcome })
  })

  it.each([
    ['no sign of peers', {}, { outcome: 'degraded', cause: 'stateless-set', caveats: [] }],
    ['peers', withArguments('--join=cache'), { outcome: 'conditional' }],
    ['hidden settings', { volumes: [{ secret: {} }] }, { outcome: 'conditional' }],
  ])('without a volume, with %s', (_, spec, verdict) => {
    const setup = setupOf([...NODES, ...createWorkload('StatefulSet', 'cache', ['a', 'b'], spec)])
    expect(auditSite(setup, 'A').applications).toMatchObject([verdict])
  })

  it('is a doubt on three sites, and the report names it with its assumption', () => {
    const report = auditCluster(setupWith([running('abc', '--join=db')]))
    expect(report.survives).toBe(false)
    expect(report.notes.filter(note => note.includes('production/db'))).toHaveLength(1)
  })

  it('gets other advice than another kind of doubt', () => {
    const report = auditCluster(setupWith([running('abc', ''), statefulSet('mq', 'abbcc', 'rabbitmq')]))
    // The last step, a backup, is about no application.
    expect(listFixes(report).map(fix => fix.names)).toEqual(['production/db', 'production/mq', ''])
  })
})

it.each([
  ['rabbitmq', {}, 'conditional'],
  ['rabbitmq', { ARGS: 'default_queue_type = quorum' }, 'conditional'],
  ['rabbitmq', { ARGS: 'default_queue_type = classic' }, 'conditional'],
  ['kafka', { OFFSETS_TOPIC_REPLICATION_FACTOR: '3' }, 'conditional'],
  ['kafka', { DEFAULT_REPLICATION_FACTOR: '3', MIN_INSYNC_REPLICAS: '2' }, 'conditional'],
  ['kafka', { DEFAULT_REPLICATION_FACTOR: '3', MIN_INSYNC_REPLICAS: '3' }, 'conditional'],
  ['kafka', { DEFAULT_REPLICATION_FACTOR: '1' }, 'conditional'],
])('%s on three sites with %j is %s, and so is its caller', (name, variables, bus) => {
  const labels = { 'app.kubernetes.io/name': name, 'app.kubernetes.io/component': 'controller-eligible' }
  const objects = [
    ...statefulSet('bus', 'abc', 'x', labels, withVariables(variables).containers[0]),
    service('bus', { app: 'bus' }),
  ]
  expect(outcomesOf([objects, app('web', 'bc', withVariables({ HOST: 'bus' }))])).toEqual({ bus, web: bus })
})

describe('a ConfigMap that was not exported', () => {
  const store = [...statefulSet('db', 'a', 'postgres'), service('db', { app: 'db' })]
  const inShop = (name: string, spec: object) => createWorkload('Deployment', name, ['b'], spec, { namespace: 'shop' })
  const web = inShop('web', { containers: [{ envFrom: [{ configMapRef: { name: 'web' } }] }] })
  const neighbour = inShop('other', withVariables({ HOST: 'db.production' }))
  const configMap = (name: string) => [{ kind: 'ConfigMap', metadata: { namespace: 'shop', name } }]

  it.each<[string, object[][], string, boolean]>([
    ['may name what a neighbour calls', [neighbour], 'conditional', true],
    ['is not replaced by another', [neighbour, configMap('unrelated')], 'conditional', true],
    ['may name a Service that no neighbour calls', [], 'conditional', true],
    ['raises nothing once exported', [neighbour, configMap('web')], 'serving', false],
  ])('%s', (_, objects, outcome, isNoted) => {
    const { zones, missing } = auditCluster(setupWith([store, web, ...objects]))
    expect(zones[0].applications.find(({ name }) => name === 'web')?.outcome).toBe(outcome)
    expect(missing?.kinds.includes('configmaps') ?? false).toBe(isNoted)
  })
})

describe('the words of the report', () => {
  const lineOf = (objects: object[][], name: string, answers?: Answers) =>
    auditSite(setupWith(objects, answers), 'A').applications.find(line => line.name === name)!
  const unsure = [...statefulSet('sso', 'ab', 'x'), service('sso', { app: 'sso' })]
  const calling = (host: string, name = 'web', nodes = 'bc') => app(name, nodes, withVariables({ HOST: host }))

  it.each([
    [[calling('sso'), unsure], /^dépend de sso, qui risque/],
    [[mounting('host: sso'), unsure], /^dépend peut-être de sso, qui risque/],
    [[mounting('host: sso'), calling('db', 'sso'), app('db', 'a', PINNED)], /^dépend peut-être de sso, qui s’arrête/],
  ])('tell a doubt on the link from a doubt on the provider (%#)', (objects, summary) => {
    expect(lineOf(objects, 'web').summary).toMatch(summary)
  })

  it('name a stop that the provider itself inherits', () => {
    const provider = [...statefulSet('sso', 'ab', 'x', {}, { args: ['--db=db:5432'] }), service('sso', { app: 'sso' })]
    expect(lineOf([mounting('host: sso'), provider, app('db', 'a', PINNED)], 'web').summary).toMatch(/qui s’arrête/)
  })

  it('do not say that pods serve while what they call is in doubt', () => {
    const { outcome, reason } = lineOf([calling('sso', 'web', 'ab'), unsure], 'web', NO_API)
    expect(outcome).toBe('degraded')
    expect(reason).not.toMatch(/continue de servir/i)
  })

  it('name the cause in the row of a group', () => {
    const labels = { release: 'shop' }
    const web = createWorkload('Deployment', 'web', ['b'], withVariables({ HOST: 'db' }), { labels })
    const db = [...statefulSet('db', 'a', 'x', labels), service('db', { app: 'db' })]
    expect(listCells(auditSite(setupWith([web, db]), 'A'))).toMatchObject([
      { summary: expect.stringMatching(/^db\s: reste à l’arrêt, 1 volume/) },
    ])
  })

  it('count the outages of the platform too, and keep an outage apart from what holds', () => {
    const agent = createWorkload('Deployment', 'agent', ['a'], {}, { namespace: 'kube-system' })
    const report = auditCluster(setupWith([agent, app('lone', 'a'), app('kept', 'bc')]))
    expect(listHeadlines(report).join()).toContain('2 coupures')
    expect(tableOf(report)).toMatchObject({
      interrupted: [[{ name: 'lone' }, {}, {}]],
      holding: [[{ name: 'kept' }, {}, {}]],
    })
  })
})

it('names a stopped platform component beside the applications, and names each affected row above the advice', () => {
  const agent = createWorkload('StatefulSet', 'agent', ['a'], {}, { namespace: 'kube-system' })
  const report = auditCluster(setupWith([agent, app('lost', 'a', PINNED), app('kept', 'bc')]))
  expect(listHeadlines(report)[0]).toMatch(/production\/lost et kube-system\/agent/)
  const [table] = formatReport(report, []).split(listFixes(report)[0].advice!)
  for (const name of ['kube-system/agent', 'production/lost']) expect(table).toContain(name)
})
