/** Other spellings, proxies and settings of the kinds in `kinds.test.ts`, as operators write them. */
import { describe, expect, it } from 'vitest'
import { CASES } from '../../tests/support/sim/audit/cases.ts'
import {
  auditWithoutSiteA,
  endpoints,
  extend,
  NODES,
  replaceInJson,
  service,
  setupOf,
  statefulSet,
  webDeployment,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload } from './example.ts'

const namespace = 'production'
const ROUTER_LABEL = 'ingresscontroller.operator.openshift.io/deployment-ingresscontroller'
const lineOf = (objects: object[], name = 'web') =>
  auditWithoutSiteA(objects).applications.find(line => line.name === name)!

describe('a caller of a database that stops', () => {
  const database = [
    ...statefulSet('db', 'a', 'acme'),
    service('db', { app: 'db' }),
    endpoints('kubernetes', [], 'default'),
  ]
  const outcomeWith = (spec: object, ...others: object[]) =>
    lineOf([...database, ...webDeployment(spec, ['b']), ...others]).outcome
  const outcomeWithFile = (file: string) =>
    outcomeWith(
      { volumes: [{ configMap: { name: 'web' } }] },
      { kind: 'ConfigMap', metadata: { namespace, name: 'web' }, data: { file } },
    )

  it.each<Record<string, string>>([
    { URL: 'jdbc:mysql://address=(host=db)(port=3306)/shop' },
    { URL: 'jdbc:postgresql://pg.example.org:5432,db:5432/shop' },
    { OPTIONS: 'SERVER=DB.PRODUCTION.SVC.CLUSTER.LOCAL.' },
    { OPTIONS: '-Xmx1g -Dstore.host=db' },
    { OPTIONS: '--peers=a=http://db:2380' },
    { PART: 'd', URL: 'acme://$(PART)b:5432' },
    { URL: 'acme://$(DB_PORT_5432_TCP_ADDR)' },
    { URL: 'dns:///db:50051' },
  ])('stops with the variables %j', variables => expect(outcomeWith(withVariables(variables))).toBe('down'))

  it.each(['psql -hdb', 'sqlcmd -Sdb,1433', '-Dkey=db', `${'padding '.repeat(20_000)}store=db`])(
    'is in doubt with the options of row %#',
    OPTIONS => expect(outcomeWith(withVariables({ OPTIONS }))).toBe('conditional'),
  )

  it('is in doubt with an address at the end of a long file', () => {
    expect(outcomeWithFile(`${'size: 1\n'.repeat(20_000)}host: db`)).toBe('conditional')
  })

  it.each<Record<string, string>>([{ RABBITMQ_VHOST: 'shop' }, { KEEP_HOST: 'true' }, { DIGEST: 'sha256:1234abcd' }])(
    'calls no absent Service by %j',
    variables => expect(outcomeWith(withVariables(variables))).toBe('serving'),
  )

  it.each(['[ -z standalone ]', 'http://store-{0...3}', 'http://web-0:2380', 'http://cp0:9100'])(
    'is not in doubt, in another namespace, with %s',
    script => {
      const web = createWorkload(
        'Deployment',
        'web',
        ['b'],
        { containers: [{ args: ['sh', '-c', script] }] },
        { namespace: 'shop' },
      )
      expect(lineOf([...database, ...web]).outcome).toBe('serving')
    },
  )

  it.each(['sqlite:///db', 'jdbc:h2:mem:db', 'file:db', 's3://db', 'jdbc:oracle:thin:@ora.example.org:1521:db'])(
    'does not call it by %s',
    URL => expect(outcomeWith(withVariables({ URL }))).toBe('serving'),
  )

  it.each([
    '{"password":"x","hosts":["other","db"]}',
    'hosts:\n  - db',
    'database = { host = "db", port = 5432 }',
    '<source><host>db</host></source>',
    '<property name="host" value="db"/>',
    '<property>\n  <name>store.host</name>\n  <value>db</value>\n</property>',
    "define('DB_HOST', 'db');",
    '$host = "db";',
    'dsn: "label=a # b host=db"',
  ])('is in doubt with the file %j', file => expect(outcomeWithFile(file)).toBe('conditional'))

  it.each([
    '<!--\n<host>db</host>\n-->',
    '{"tracing":{"url":"http://db"}}',
    '{"user":"db","name":"db"}',
    'host: pg.example.org # not the db',
    'upstream app {\n}\nproxy_pass http://app;',
    'proxy_set_header Host $host;',
  ])('does not call it by the file %j', file => expect(outcomeWithFile(file)).toBe('serving'))
})

describe('an application whose proxy stops', () => {
  const web = [...webDeployment({}, ['b']), service('web', { app: 'web' })]
  const metadata = { namespace, name: 'web' }
  const proxy = (name: string, spec = {}) =>
    createWorkload(
      'Deployment',
      name,
      ['a'],
      { nodeSelector: { 'topology.kubernetes.io/zone': 'A' }, ...spec },
      { namespace: 'edge' },
    )
  const front = (spec: object) => [...proxy('front'), service('front', { app: 'front' }, spec, 'edge')]
  const ingressTo = (name: string, ingressClassName: string) => ({
    kind: 'Ingress',
    metadata,
    spec: { ingressClassName, defaultBackend: { service: { name } } },
  })

  it.each([
    ['external IPs', front({ externalIPs: ['192.0.2.1'] })],
    ['the network of its node', proxy('front', { hostNetwork: true })],
  ])('is in doubt if that proxy only has %s', (_, objects) => {
    expect(lineOf([...objects, ...web, ingressTo('web', 'public')]).outcome).toBe('conditional')
  })

  it.each(['apisix', 'emissary', 'gloo-envoy-wrapper', 'cloudflared'])(
    'is in doubt if it is %s, whose routes are not read',
    image => {
      const other = [
        ...createWorkload('Deployment', 'other', ['b']),
        service('other', { app: 'other' }),
        ingressTo('other', 'alb'),
      ]
      expect(lineOf([...proxy('front', { containers: [{ image }] }), ...web, ...other]).caveats).toEqual(['ingress'])
    },
  )

  it('is in doubt if its route attaches to a ListenerSet', () => {
    const gateway = { kind: 'Gateway', metadata, spec: { gatewayClassName: 'acme' } }
    const spec = { parentRefs: [{ kind: 'ListenerSet', name: 'more' }], rules: [{ backendRefs: [{ name: 'web' }] }] }
    const objects = [...front({ type: 'LoadBalancer' }), ...web, gateway]
    expect(lineOf([...objects, { kind: 'HTTPRoute', metadata, spec }]).outcome).toBe('conditional')
  })

  it('is in doubt if the dump has routes of another proxy, and no Ingress', () => {
    const other = [...createWorkload('Deployment', 'other', ['b']), service('other', { app: 'other' })]
    const router = createWorkload('Deployment', 'router-default', ['b'], {}, { labels: { [ROUTER_LABEL]: 'default' } })
    const route = {
      kind: 'Route',
      metadata,
      spec: { to: { name: 'other' } },
      status: { ingress: [{ routerName: 'default' }] },
    }
    expect(lineOf([...proxy('ingress-nginx-controller'), ...web, ...other, ...router, route]).caveats).toEqual([
      'ingress',
    ])
  })

  it('is in doubt if a route of another namespace leads to a Service that the dump lacks', () => {
    const route = { ...ingressTo('alias', 'nginx'), metadata: { namespace: 'edge', name: 'web' } }
    const other = [
      ...createWorkload('Deployment', 'other', ['b']),
      service('other', { app: 'other' }),
      ingressTo('other', 'alb'),
    ]
    expect(lineOf([...proxy('ingress-nginx-controller'), ...web, ...other, route]).outcome).toBe('conditional')
  })

  it('stops if it is an alternate backend of a Route', () => {
    const route = { kind: 'Route', metadata, spec: { to: { name: 'other' }, alternateBackends: [{ name: 'web' }] } }
    expect(lineOf([...proxy('router-default'), ...web, service('other', { app: 'other' }), route]).outcome).toBe('down')
  })
})

it('doubts a lost admission controller if the dump only has the other kind of webhook', () => {
  const kyverno = createWorkload(
    'Deployment',
    'kyverno',
    ['a'],
    { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } },
    { namespace: 'kyverno' },
  )
  const other = { kind: 'MutatingWebhookConfiguration', metadata: { name: 'other' }, webhooks: [{ clientConfig: {} }] }
  expect(lineOf([...kyverno, other, ...webDeployment({}, ['a'])]).caveats).toEqual(['webhook'])
})

it('names the Endpoints that may hold the settings of a Patroni, if none was exported', () => {
  const members = [createNode('c', 'C'), ...statefulSet('db', 'abc', 'patroni')]
  expect(lineOf(members, 'db').summary).toContain('exportez endpoints')
  expect(lineOf([...members, endpoints('db-config', [])], 'db').outcome).toBe('recovers')
})

it.each([
  ['/data2', {}, 'conditional'],
  ['/prometheus', {}, 'conditional'],
  ['/var/jenkins_home', {}, 'conditional'],
  ['/var/spool/postfix', {}, 'conditional'],
  ['/srv', { DATA_DIRS: '/other,/srv' }, 'conditional'],
  ['/srv', { DATABASE_URL: 'sqlite:////srv/shop.db' }, 'conditional'],
  ['/srv', { REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY: '/srv' }, 'conditional'],
  ['/srv', { KAFKA_LOG_DIRS: '/srv' }, 'conditional'],
  ['/srv', { UPLOAD_DIR: '/srv' }, 'conditional'],
  ['/srv', { LOG_DIR: '/srv', DATABASE_URL: 'postgres://pg.example.org/srv' }, 'recovers'],
  ['/etc/podmetadata', {}, 'recovers'],
  ['/var/lib/istio/data', {}, 'recovers'],
  ['/var/lib/php/sessions', {}, 'recovers'],
])('an emptyDir on %s with the variables %j leaves its workload %s', (mountPath, variables, outcome) => {
  const spec = withVariables(variables, { image: 'acme', volumeMounts: [{ name: 'files', mountPath }] })
  expect(lineOf(webDeployment({ ...spec, volumes: [{ name: 'files', emptyDir: {} }] }, ['a'])).outcome).toBe(outcome)
})

it.each<[string, (id: string) => object]>([
  ['a range of pods', id => extend(createNode(id, 'A'), 'spec', { podCIDR: '10.244.0.0/24' })],
  ['a certificate', uid => ({ kind: 'ConfigMap', metadata: { namespace, name: 'kube-root-ca.crt', uid } })],
  [
    'the name of a certificate',
    id => ({ kind: 'ConfigMap', metadata: { namespace: id, name: 'kube-root-ca.crt' }, data: { 'ca.crt': id } }),
  ],
  ['the Service of the API', clusterIP => service('kubernetes', {}, { clusterIP }, 'default')],
  ['kube-system', uid => ({ kind: 'Namespace', metadata: { name: 'kube-system', uid } })],
  [
    'the name of a DaemonSet',
    uid =>
      extend(webDeployment()[1], 'metadata', { name: uid, ownerReferences: [{ kind: 'DaemonSet', name: 'cni', uid }] }),
  ],
])('refuses two clusters that only share %s', (_, objectOf) => {
  expect(() => setupOf([...NODES, objectOf('x'), objectOf('y')])).toThrow('plusieurs clusters')
  expect(() => setupOf([...NODES, objectOf('x'), objectOf('x')])).not.toThrow()
})

describe('a case with another setting', () => {
  function auditCase(name: string, from: string, to: string) {
    const { check, items } = CASES[name]
    expect(JSON.stringify(items)).toContain(from)
    const setup = setupOf(replaceInJson(items, from, to), { etcd: check.etcd, loadBalancer: 'redundant' })
    const { applications, workloads } = auditSite(setup, check.site!)
    const [application, workload] = [applications, workloads].map(lines =>
      lines.find(line => line.name === check.application)!,
    )
    return { ...application, outageSeconds: workload.outageSeconds }
  }

  it.each([0, 30, 1800])('Longhorn waits for a grace period of %i s', seconds => {
    const { outageSeconds } = auditCase(
      'longhorn-waits-for-the-grace-period',
      'PeriodSeconds":600',
      `PeriodSeconds":${seconds}`,
    )
    expect(outageSeconds! - seconds).toBeGreaterThanOrEqual(340)
    expect(outageSeconds! - seconds).toBeLessThanOrEqual(420)
  })

  it.each(['do-nothing', 'delete-deployment-pod'])('Longhorn leaves the pod of a StatefulSet with %s', policy => {
    const line = auditCase('longhorn-waits-for-the-grace-period', 'delete-both-statefulset-and-deployment-pod', policy)
    expect(line.outcome).toBe('manual')
  })

  it.each(['{"enabled":true}', '{"requestTimeout":1000}'])(
    'an isolated primary stops with the isolationCheck %s',
    check => {
      expect(auditCase('isolation-check-turned-off', '{"enabled":false}', check).outcome).toBe('manual')
    },
  )

  it.each([
    ['"required"', false],
    ['null', false],
    ['"preferred"', true],
  ])('the report names the dataDurability %s: %s', (value, isNamed) => {
    expect(auditCase('preferred-durability', '"preferred"', value).reason.includes('dataDurability à')).toBe(isNamed)
  })
})

it.each([
  ['a', '/scratch', createVolume('web-0-work', ['A']), 'recovers'],
  ['a', '/data', createVolume('web-0-work', ['A']), 'conditional'],
  ['b', '/data', createVolume('web-0-work', ['B']), 'serving'],
  ['b', '/scratch', createVolume('web-0-work'), 'conditional'],
  ['b', '/scratch', [], 'unknown'],
])('a pod on %s with an ephemeral volume on %s (%#)', (node, mountPath, volume, outcome) => {
  const spec = {
    containers: [{ volumeMounts: [{ name: 'work', mountPath }] }],
    volumes: [{ name: 'work', ephemeral: {} }],
  }
  expect(lineOf([...webDeployment(spec, [node]), ...volume]).outcome).toBe(outcome)
})
