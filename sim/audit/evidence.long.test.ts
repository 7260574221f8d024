/** Tests the verdicts that rest on no known product: files, annotations, leader labels, controllers and peers. */
import { describe, expect, it } from 'vitest'
import { listFixes } from './advice.ts'
import { auditCluster, auditSite } from './audit.ts'
import { extend, NODES, service, setupOf, statefulSet, withLabels, withVariables } from './cluster-test-support.ts'
import { createNode, createWorkload } from './example.ts'
import { collectObjects } from './input/read-dump.ts'
import { replayLoss } from './replay.ts'
import { listHeadlines } from './summary.ts'
import { formatReport } from './text-report.ts'
import type { Answers } from './types.ts'

const PINNED = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const NO_API = { etcd: ['A'] }
const SECRET = 'hunter2'

const objectsOf = (objects: object[][]) => [...NODES, createNode('c', 'C'), ...objects.flat()]
const setupWith = (objects: object[][], answers?: Answers) => setupOf(objectsOf(objects), answers)
const outcomesOf = (objects: object[][], answers?: Answers) =>
  Object.fromEntries(auditSite(setupWith(objects, answers), 'A').workloads.map(({ name, outcome }) => [name, outcome]))
const app = (name: string, nodes: string, spec = {}) => [
  ...createWorkload('Deployment', name, [...nodes], spec),
  service(name, { app: name }),
]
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
  function store(nodes: string, image = 'unknown') {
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
    ['that keeps data', statefulSet('wifi-controller', 'b', 'x'), 'serving'],
  ])('a workload %s', (_, objects, outcome) => {
    expect(Object.values(outcomesOf([objects], NO_API))).toEqual([outcome])
  })

  it('an application that others call keeps serving, whatever its name', () => {
    const objects = [app('door-controller', 'b'), app('web', 'b', withVariables({ HOST: 'door-controller' }))]
    expect(outcomesOf(objects, NO_API)).toEqual({ 'door-controller': 'serving', 'web': 'serving' })
  })

  it('the replay of a controller does not show served customers', () => {
    const setup = setupWith([app('sync-controller', 'b')], NO_API)
    expect(replayLoss(setup, 'A', setup.cluster.workloads[0]).world).toBe('members')
  })
})

describe('an unknown StatefulSet', () => {
  const running = (nodes: string, args: string) => statefulSet('db', nodes, 'x', {}, { args: [args] })

  it.each([
    ['abc', '--join=db', 'serving'],
    ['abcabc', 'http://db-{0...5}.db/data', 'serving'],
    ['aab', '--join=db', 'conditional'],
    ['aabc', '--join=db', 'conditional'],
    ['abc', '--domain=cluster.local', 'conditional'],
    ['abc', '--join=db --shards=3', 'conditional'],
    ['abc', '--join=db --shards=3 --replication-factor=3', 'serving'],
    ['abc', '--join=db --replication-factor=1', 'conditional'],
    ['abc', '--replication --primary=db-0.db', 'conditional'],
    ['bac', '--replication --primary=db-0.db', 'serving'],
  ])('on %s with %s is %s', (nodes, args, outcome) => {
    expect(outcomesOf([running(nodes, args)]).db).toBe(outcome)
  })

  it('passes on three sites, and the report names it with its assumption', () => {
    const report = auditCluster(setupWith([running('abc', '--join=db')]))
    expect(report.survives).toBe(true)
    expect(report.notes.filter(note => note.includes('production/db'))).toHaveLength(1)
  })

  it('gets other advice than another kind of doubt', () => {
    const report = auditCluster(setupWith([running('abc', ''), statefulSet('mq', 'abbcc', 'rabbitmq')]))
    expect(listFixes(report).map(fix => fix.names)).toEqual(['production/db', 'production/mq'])
  })
})

it('counts a stopped platform component beside the applications, and names every row above the advice', () => {
  const agent = createWorkload('StatefulSet', 'agent', ['a'], {}, { namespace: 'kube-system' })
  const report = auditCluster(setupWith([agent, app('lost', 'a', PINNED), app('kept', 'bc')]))
  expect(listHeadlines(report)[0]).toMatch(/1 application et 1 composant/)
  const [table] = formatReport(report, []).split(listFixes(report)[0].remedy!)
  for (const name of ['kube-system/agent', 'production/lost', 'production/kept']) expect(table).toContain(name)
})
