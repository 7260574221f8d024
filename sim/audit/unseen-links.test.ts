/** Links that no variable with the name of a Service shows. The provider stops with A, and `web` runs everywhere. */
import { describe, expect, it } from 'vitest'
import {
  endpoints,
  extend,
  lineOnThreeSites,
  PINNED_TO_A,
  replaceInJson,
  served,
  service,
  statefulSet,
  withLabels,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { createWorkload } from './example.ts'

const namespace = 'production'
const outcomeOfWeb = (...objects: (object | object[])[]) => lineOnThreeSites('web', ...objects).outcome
const calling = (variables: Record<string, string>) => served('web', 'abc', withVariables(variables))

describe('a store in another namespace', () => {
  const store = replaceInJson(
    [...statefulSet('db', 'a', 'postgres'), service('db', { app: 'db' })],
    namespace,
    'stores',
  )
  const hiding = (name: string) =>
    served('web', 'abc', { containers: [{ env: [{ name, valueFrom: { secretKeyRef: { name: 's' } } }] }] })
  const caller = (name: string) => served(name, 'b', withVariables({ DB_HOST: 'db' }), 'stores')

  it.each([
    ['DATABASE_URL', 'conditional'],
    ['PGHOST', 'conditional'],
    ['ConnectionStrings__Default', 'conditional'],
    ['DB_PASSWORD', 'serving'],
    ['REDIS_URL', 'serving'],
    ['SLACK_WEBHOOK_URL', 'serving'],
  ])('gives a hidden %s the verdict "%s"', (name, outcome) => {
    expect(outcomeOfWeb(store, hiding(name))).toBe(outcome)
  })

  it.each([
    ['web-config', 'conditional'],
    ['web-tls', 'serving'],
  ])('gives the files of the Secret %s "%s"', (secretName, outcome) => {
    expect(outcomeOfWeb(store, served('web', 'abc', { volumes: [{ secret: { secretName } }] }))).toBe(outcome)
  })

  it('is left to its own namespace only if each namespace has a store and a caller', () => {
    const neighbour = replaceInJson(replaceInJson(hiding('DATABASE_URL'), 'web', 'wiki'), namespace, 'stores')
    const own = [...statefulSet('sql', 'b', 'postgres'), service('sql', { app: 'sql' })]
    const withOthers = (...others: object[][]) => outcomeOfWeb(store, hiding('DATABASE_URL'), ...others)
    expect([withOthers(own), withOthers(neighbour), withOthers(own, neighbour)]).toEqual([
      'conditional',
      'conditional',
      'serving',
    ])
  })

  it("may be a vendor's database", () => {
    expect(outcomeOfWeb(replaceInJson(store, 'postgres', 'mssql-server'), hiding('DATABASE_URL'))).toBe('conditional')
  })

  it('may be named by a whole Secret', () => {
    const web = served('web', 'abc', { containers: [{ envFrom: [{ secretRef: { name: 's' } }] }] })
    expect(outcomeOfWeb(store, web)).toBe('conditional')
  })

  it.each([
    ['billing', 'serving'],
    ['postgres-exporter', 'conditional'],
  ])('that %s calls gives "%s"', (name, outcome) => {
    expect(outcomeOfWeb(store, caller(name), hiding('DATABASE_URL'))).toBe(outcome)
  })
})

describe('a Service without a selector', () => {
  const [set, pod, ...volume] = statefulSet('db', 'a', 'acme')
  const db = [set, extend(pod, 'status', { podIP: '203.0.113.7', podIPs: [{ ip: '2001:db8::7' }] }), ...volume]
  const objects = [...calling({ DB_HOST: 'orders' }), service('orders', {})]
  const byIp = (ip: string) => ({ ...endpoints('orders', []), subsets: [{ addresses: [{ ip }] }] })
  const slice = {
    kind: 'EndpointSlice',
    metadata: { namespace, name: 'orders-1', labels: { 'kubernetes.io/service-name': 'orders' } },
    endpoints: [{ addresses: ['203.0.113.7'] }],
  }

  it.each([
    ['a pod', 'down', endpoints('orders', ['db-0'])],
    ['the address of a pod', 'down', byIp('203.0.113.7')],
    ['that address in an EndpointSlice', 'down', slice],
    ['its second address', 'down', { ...slice, endpoints: [{ addresses: ['2001:db8::7'] }] }],
    ['a lost node', 'conditional', byIp('192.0.2.1')],
    ['a node that is left', 'serving', byIp('192.0.2.2')],
    ['an outside server', 'serving', byIp('198.51.100.1')],
  ])('that lists %s gives "%s"', (_, outcome, list) => {
    expect(outcomeOfWeb(objects, db, list)).toBe(outcome)
  })

  it.each([
    [['api-0', 'api-1'], 'conditional'],
    [['api-1'], 'serving'],
  ])('keeps %s listed, which gives "%s"', (pods, outcome) => {
    expect(outcomeOfWeb(objects, served('api', 'abc'), endpoints('orders', pods))).toBe(outcome)
  })
})

describe('a Service that selects a part of a set', () => {
  it.each([
    [0, 'recovers'],
    [1, 'serving'],
  ])('follows its primary, pod %i, and gives "%s"', (primary, outcome) => {
    const labels = { 'app.kubernetes.io/managed-by': 'acme-operator' }
    const [set, ...pods] = createWorkload('StatefulSet', 'cache', [...'abc'], {}, { labels })
    const cache = [set, ...pods.map((pod, i) => withLabels(pod, { role: i === primary ? 'master' : 'replica' }))]
    const objects = [...cache, service('cache', { role: 'master' }), ...served('acme-operator', 'b')]
    expect(lineOnThreeSites('cache', objects).outcome).toBe('degraded')
    expect(outcomeOfWeb(objects, calling({ CACHE_HOST: 'cache' }))).toBe(outcome)
  })

  it('passes on the outage of the member of one site', () => {
    const members = [...'abc'].flatMap(site =>
      createWorkload('Deployment', `api-${site}`, [site], {}, { labels: { set: 'api' } }),
    )
    const services = [service('api', { set: 'api' }), service('first', { app: 'api-a' })]
    expect(outcomeOfWeb(members, services, calling({ API_HOST: 'api' }))).toBe('serving')
    expect(outcomeOfWeb(members, services, calling({ API_HOST: 'first' }))).toBe('recovers')
  })
})

const ingress = (ingressClassName: string, annotations = {}) => ({
  kind: 'Ingress',
  metadata: { namespace, name: 'web', annotations },
  spec: { ingressClassName, defaultBackend: { service: { name: 'web' } } },
})

describe('authentication in front of a route', () => {
  const ADDRESS = 'http://portal.login.svc/check'
  const objects = [...served('web', 'abc'), ...served('portal', 'a', PINNED_TO_A, 'login')]
  const traefik = (...args: string[]) => served('traefik', 'abc', { containers: [{ args }] }, 'traefik')
  const using = (name: string, provider = 'kubernetescrd') =>
    ingress('traefik', { 'traefik.ingress.kubernetes.io/router.middlewares': `${name}@${provider}` })
  const middleware = (name: string, spec: object) => ({
    kind: 'Middleware',
    metadata: { namespace: 'login', name },
    spec,
  })
  const check = middleware('check', { forwardAuth: { address: ADDRESS } })
  const route = { services: [{ name: 'web' }], middlewares: [{ name: 'check', namespace: 'login' }] }

  it.each<[string, string, object[]]>([
    ['a Middleware', 'down', [using('login-check'), check]],
    [
      'a chain',
      'down',
      [using('login-all'), check, middleware('all', { chain: { middlewares: [{ name: 'check' }, { name: 'all' }] } })],
    ],
    [
      'an IngressRoute',
      'down',
      [{ kind: 'IngressRoute', metadata: { namespace, name: 'web' }, spec: { routes: [route] } }, check],
    ],
    ['a Middleware that calls nothing', 'serving', [using('login-check'), middleware('check', { compress: {} })]],
    ['a Middleware that the dump lacks', 'conditional', [using('login-check')]],
    ['a redirection that the dump lacks', 'conditional', [using('login-redirect')]],
    ['a redirection of another provider', 'serving', [using('redirect', 'file')]],
  ])('with %s gives "%s"', (_, outcome, others) => {
    expect(outcomeOfWeb(objects, traefik(), others)).toBe(outcome)
  })

  it('may be on an entry point', () => {
    const proxy = traefik('--entrypoints.websecure.http.middlewares=login-check@kubernetescrd')
    expect(outcomeOfWeb(objects, proxy, check, ingress('traefik'))).toBe('conditional')
  })

  it.each([
    ['true', 'down'],
    ['false', 'serving'],
  ])('for every Ingress, if enabled is %s, gives "%s"', (isEnabled, outcome) => {
    const proxy = served(
      'ingress-nginx-controller',
      'abc',
      { containers: [{ args: ['--configmap=edge/nginx'] }] },
      'edge',
    )
    const settings = {
      kind: 'ConfigMap',
      metadata: { namespace: 'edge', name: 'nginx' },
      data: { 'global-auth-url': ADDRESS },
    }
    const published = ingress('nginx', { 'nginx.ingress.kubernetes.io/enable-global-auth': isEnabled })
    expect(outcomeOfWeb(objects, proxy, settings, published)).toBe(outcome)
  })
})

describe('the address of a LoadBalancer', () => {
  const speakers = (nodes: string, spec = {}) =>
    createWorkload('DaemonSet', 'speaker', [...nodes], spec, { namespace: 'metallb-system' })
  const web = (spec = {}) => served('web', 'abc', {}, namespace, { type: 'LoadBalancer', ...spec })
  const proxy = served('traefik', 'abc', {}, 'traefik', { type: 'LoadBalancer' })
  const from = (site: string) => ({
    kind: 'L2Advertisement',
    metadata: { namespace: 'metallb-system', name: site },
    spec: { nodeSelectors: [{ matchLabels: { 'topology.kubernetes.io/zone': site } }] },
  })

  it.each<[string, string, (object | object[])[]]>([
    ['no speaker left', 'down', [web(), speakers('a', PINNED_TO_A)]],
    [
      'no speaker left for its ingress',
      'down',
      [served('web', 'abc'), proxy, ingress('traefik'), speakers('a', PINNED_TO_A)],
    ],
    ['another class', 'serving', [web({ loadBalancerClass: 'example.org/lb' }), speakers('a', PINNED_TO_A)]],
    ['speakers everywhere', 'serving', [web(), speakers('abc')]],
    ['an advertisement from the lost site', 'down', [web(), speakers('abc'), from('A')]],
    ['one from each of two sites', 'serving', [web(), speakers('abc'), from('A'), from('B')]],
  ])('with %s gives "%s"', (_, outcome, objects) => {
    expect(outcomeOfWeb(...objects)).toBe(outcome)
  })
})

describe('the pod network', () => {
  const agent = createWorkload(
    'DaemonSet',
    'calico-node',
    [...'abc'],
    { hostNetwork: true, ...withVariables({ FELIX_TYPHAK8SSERVICENAME: 'typha' }) },
    { namespace: 'kube-system' },
  )
  const typha = (spec = {}) => served('typha', 'a', { hostNetwork: true, ...spec }, 'kube-system')

  it('is needed by a new pod, unless it uses that of its node', () => {
    expect(lineOnThreeSites('web', agent, typha(PINNED_TO_A), served('web', 'a'))).toMatchObject({
      outcome: 'down',
      cause: 'start',
    })
    expect(outcomeOfWeb(agent, typha(PINNED_TO_A), served('web', 'a', { hostNetwork: true }))).toBe('recovers')
    expect(outcomeOfWeb(agent, typha(PINNED_TO_A), served('web', 'b'))).toBe('serving')
  })

  it('returns without the DNS, which waits for it', () => {
    expect(
      lineOnThreeSites('coredns', served('web', 'b'), agent, typha(), served('coredns', 'a', {}, 'kube-system'))
        .outcome,
    ).toBe('recovers')
  })
})

describe('the address of a node', () => {
  const api = served('api', 'a', PINNED_TO_A, namespace, { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] })

  it.each<[Record<string, string>, string]>([
    [{ DB_URL: 'postgres://192.0.2.1:5432/shop' }, 'conditional'],
    [{ DB_HOST: 'a' }, 'conditional'],
    [{ DB_HOST: '192.0.2.2' }, 'serving'],
    [{ BROKERS: '192.0.2.1:9092,192.0.2.2:9092' }, 'serving'],
    [{ KUBERNETES_SERVICE_HOST: '192.0.2.1' }, 'serving'],
    [{ API_URL: 'http://192.0.2.2:30080' }, 'down'],
    [{ API_HOST: '192.0.2.2', API_PORT: '30080' }, 'down'],
  ])('in %j gives "%s"', (variables, outcome) => {
    expect(outcomeOfWeb(api, calling(variables))).toBe(outcome)
  })

  it.each([
    ['postgres://[2001:DB8::1]:5432/shop', 'conditional'],
    ['2001:db8::1', 'conditional'],
    ['[2001:db8::1]:9092,[2001:db8::2]:9092', 'serving'],
    ['http://[2001:db8::2]:30080', 'down'],
    ['2001:db8::99', 'serving'],
  ])('in IPv6, as %s, gives "%s"', (address, outcome) => {
    expect(outcomeOfWeb(api, calling({ DB_HOST: address }))).toBe(outcome)
  })

  it.each([
    [['192.0.2.1'], 'conditional'],
    [['192.0.2.1', '192.0.2.2'], 'serving'],
    [['192.0.2.1', '198.51.100.1'], 'serving'],
  ])('among the external IPs %j gives "%s"', (externalIPs, outcome) => {
    expect(outcomeOfWeb(served('web', 'abc', {}, namespace, { externalIPs }))).toBe(outcome)
  })

  it('is reported by the name of its node', () => {
    expect(lineOnThreeSites('web', calling({ DB_HOST: '192.0.2.1' })).summary).toBe('passe par un nœud perdu (a)')
  })
})
