/** What stands between a request and `web`, which runs on every site. Site A is lost. */
import { describe, expect, it } from 'vitest'
import {
  extend,
  lineOnThreeSites,
  NODES,
  PINNED_TO_A,
  served,
  service,
  setupOf,
  withLabels,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster } from './audit.ts'
import { createNode, createWorkload } from './example.ts'
import { animateLoss } from './scenes/animation.ts'
import { formatReport } from './wording/text-report.ts'

type Objects = (object | object[])[]

const object = (kind: string, name: string, spec: object = {}, namespace = 'production') => ({
  kind,
  metadata: { namespace, name },
  spec,
})
const web = [{ name: 'web' }]
const published = [...served('web', 'abc'), ...served('traefik', 'abc', {}, 'traefik')]
const route = (rule: object, spec = {}) =>
  object('IngressRoute', 'web', { routes: [{ services: web, ...rule }], ...spec })
const gatewayRoute = (rule: object) =>
  object('HTTPRoute', 'web', { parentRefs: web, rules: [{ backendRefs: web, ...rule }] })
const gateway = (listener = {}) => object('Gateway', 'web', { gatewayClassName: 'traefik', listeners: [listener] })
const ingress = (spec = {}) =>
  object('Ingress', 'web', { ingressClassName: 'traefik', defaultBackend: { service: web[0] }, ...spec })
const checked = { middlewares: [{ name: 'check' }] }
const throughSplit = { services: [{ name: 'split', kind: 'TraefikService' }] }

describe('a service that Traefik calls first, and that stops', () => {
  const portal = served('portal', 'a', PINNED_TO_A, 'login')
  const asking = (address: string) => object('Middleware', 'check', { forwardAuth: { address } })
  const check = asking('http://portal.login.svc')
  const byName = (match: string) => [
    route(checked),
    asking('https://login.example.org/verify'),
    object('IngressRoute', 'portal', { routes: [{ match, services: [{ name: 'portal' }] }] }, 'login'),
  ]
  const child = route({}, { parentRefs: [{ name: 'door' }] })
  const annotated = (target: object, name: string, value: string) =>
    extend(target, 'metadata', { annotations: { [`traefik.ingress.kubernetes.io/${name}.middlewares`]: value } })
  const limit = (...endpoints: string[]) => object('Middleware', 'check', { rateLimit: { redis: { endpoints } } })

  it.each<[string, string, Objects]>([
    ['its public name', 'down', byName('Host(`login.example.org`) && PathPrefix(`/`)')],
    ['one of its names', 'down', byName('Host(`a.example.org`) || Host(`b.example.org`, "Login.example.org")')],
    ['a pattern of names', 'conditional', byName('HostRegexp(`^.+\\.example\\.org$`)')],
    ['another name', 'serving', byName('Host(`wiki.example.org`) && !Host(`login.example.org`)')],
    ['a parent route', 'down', [child, check, object('IngressRoute', 'door', { routes: [checked] })]],
    ['one rule of a parent', 'conditional', [child, check, object('IngressRoute', 'door', { routes: [checked, {}] })]],
    ['a parent that the dump lacks', 'conditional', [child]],
    ['the service of a rule', 'down', [route({ services: [{ ...web[0], ...checked }] }), check]],
    [
      'a route to a TraefikService',
      'down',
      [
        route({ ...throughSplit, ...checked }),
        check,
        object('TraefikService', 'split', { weighted: { services: web } }),
      ],
    ],
    ['a TraefikService that the dump lacks', 'conditional', [route({ ...throughSplit, ...checked }), check]],
    ['safe naming', 'down', [annotated(ingress(), 'router', 'production_check@kubernetescrd'), check]],
    [
      'an annotation of the Service',
      'down',
      [ingress(), annotated(service('web', { app: 'web' }), 'service', 'production-check@kubernetescrd'), check],
    ],
    ['a rate limit', 'down', [route(checked), limit('portal.login.svc:6379')]],
    ['one server of a rate limit', 'conditional', [route(checked), limit('portal.login:6379', '198.51.100.1:6379')]],
  ])('is found through %s, which gives "%s"', (_, outcome, objects) => {
    expect(lineOnThreeSites('web', published, portal, ...objects).outcome).toBe(outcome)
  })
})

const speakers = (...args: string[]) =>
  createWorkload('DaemonSet', 'speaker', [...'abc'], { containers: [{ args }] }, { namespace: 'metallb-system' })
const advertisement = (name: string, sites: string, spec = {}, kind = 'L2Advertisement') => {
  const nodeSelectors = [...sites].map(site => ({ matchLabels: { 'topology.kubernetes.io/zone': site } }))
  return object(kind, name, { nodeSelectors, ...spec }, 'metallb-system')
}
const balanced = (metadata = {}, spec = {}, name = 'web') =>
  extend(service(name, { app: 'web' }, { type: 'LoadBalancer', ...spec }), 'metadata', metadata)

describe('a field that the audit does not know', () => {
  const announced = [speakers(), balanced()]

  it.each<[string, Objects]>([
    ['Middleware production/check (spec.tap)', [route(checked), object('Middleware', 'check', { tap: {} })]],
    [
      'Middleware production/check (spec.inFlightReq2)',
      [route(checked), object('Middleware', 'check', { compress: {}, inFlightReq2: { store: 'x' } })],
    ],
    ['Middleware secured@file', [route({ middlewares: [{ name: 'secured@file' }] })]],
    ['IngressRoute production/web (spec.routes.guard)', [route({ guard: 'x' })]],
    [
      'TraefikService production/split (spec.weighted.guard)',
      [route(throughSplit), object('TraefikService', 'split', { weighted: { services: web, guard: 1 } })],
    ],
    [
      'HTTPRoute production/web (spec.rules.filters.externalAuth)',
      [gateway(), gatewayRoute({ filters: [{ externalAuth: {} }] })],
    ],
    [
      'HTTPRoute production/web (spec.rules.filters.extensionRef.kind)',
      [gateway(), gatewayRoute({ filters: [{ extensionRef: { kind: 'Guard', name: 'x' } }] })],
    ],
    ['Gateway production/web (spec.listeners.filters)', [gateway({ filters: { requests: [] } }), gatewayRoute({})]],
    ['Ingress production/web (spec.guard)', [ingress({ guard: true })]],
    ['Route production/web (spec.guard)', [object('Route', 'web', { to: web[0], guard: true })]],
    ['Service production/web (spec.topologyKeys)', [service('web', { app: 'web' }, { topologyKeys: ['zone'] })]],
    ['L2Advertisement metallb-system/all (spec.guard)', [...announced, advertisement('all', '', { guard: 1 })]],
  ])('raises one doubt, which names %s', (field, objects) => {
    expect(lineOnThreeSites('web', published, ...objects)).toMatchObject({
      outcome: 'conditional',
      caveats: ['unknown-field'],
      summary: expect.stringContaining(field),
    })
  })

  it.each<[string, Objects]>([
    ['is harmless', [route({ ...checked, priority: 2 }), object('Middleware', 'check', { headers: { any: 1 } })]],
    ['is empty', [speakers(), balanced(), advertisement('all', '', { interfaces: [], peers: null })]],
    ['is in an object that no request goes through', [route({}), object('Middleware', 'check', { tap: {} })]],
    [
      'only adds to another advertisement',
      [speakers(), balanced(), advertisement('all', ''), advertisement('more', '', { guard: 1 })],
    ],
  ])('raises none if it %s', (_, objects) => {
    expect(lineOnThreeSites('web', published, ...objects).outcome).toBe('serving')
  })

  it('is no doubt for a caller inside the cluster', () => {
    const caller = served('shop', 'abc', withVariables({ WEB_URL: 'http://web' }))
    expect(lineOnThreeSites('shop', published, caller, route({ guard: 'x' })).outcome).toBe('serving')
  })
})

describe("MetalLB's advertisements", () => {
  const pods = (nodes = 'abc') => createWorkload('Deployment', 'web', [...nodes])
  const inPool = (prefix: string, pool: string) =>
    balanced({ annotations: { [`${prefix}/ip-allocated-from-pool`]: pool } })
  const perSite = (specOf: (site: string) => object) => [...'AB'].map(site => advertisement(site, site, specOf(site)))
  const byName = perSite(site => ({ ipAddressPools: [site] }))
  const byService = perSite(site => ({ serviceSelectors: [{ matchLabels: { site } }] }))
  const byPool = perSite(site => ({ ipAddressPoolSelectors: [{ matchLabels: { site } }] }))
  const pools = [...'AB'].map(site =>
    extend(object('IPAddressPool', site, {}, 'metallb-system'), 'metadata', { labels: { site } }),
  )
  const [ofA, ofB] = [...'AB'].map(site => balanced({ labels: { site } }, {}, `web-${site}`))

  it.each<[string, string, Objects]>([
    ['a pool of the lost site', 'down', [inPool('metallb.io', 'A'), byName]],
    ['that pool under the former annotation', 'down', [inPool('metallb.universe.tf', 'A'), byName]],
    ['a pool of another site', 'serving', [inPool('metallb.io', 'B'), byName, pools]],
    ['an unknown pool', 'conditional', [balanced(), byName]],
    ['a Service selected for the lost site', 'down', [ofA, byService]],
    ['a Service selected for another site', 'serving', [ofB, byService]],
    ['one Service for each site', 'conditional', [ofA, ofB, byService]],
    ['a Service that none selects', 'conditional', [balanced(), byService]],
    ['a pool selected for the lost site', 'down', [inPool('metallb.io', 'A'), byPool, pools]],
    ['a pool selected for another site', 'serving', [inPool('metallb.io', 'B'), byPool, pools]],
    ['pools that the dump lacks', 'conditional', [inPool('metallb.io', 'B'), byPool]],
  ])('with %s give "%s"', (_, outcome, objects) => {
    expect(lineOnThreeSites('web', pods(), speakers(), ...objects).outcome).toBe(outcome)
  })

  it('are blamed for their restriction, instead of the speakers', () => {
    const line = lineOnThreeSites('web', pods(), speakers(), ofA, byService)
    expect(line).toMatchObject({ cause: 'announcement', dependsOn: [] })
    expect(line.summary).toContain('L2Advertisement metallb-system/A')
  })

  it('are not animated by the scene in which any running pod serves its customers', () => {
    const setup = setupOf([...NODES, createNode('c', 'C'), ...pods(), ...speakers(), ofA, ...byService])
    expect(animateLoss(setup, 'A', { namespace: 'production', kind: 'Deployment', name: 'web' }).world).toBe('members')
  })

  it.each([
    [[], 'down'],
    [['--ignore-exclude-lb'], 'serving'],
    [['--ignore-exclude-lb=false'], 'down'],
  ])('skip an excluded node, which with %j gives "%s"', (args, outcome) => {
    const excluded = withLabels(createNode('b', 'B'), { 'node.kubernetes.io/exclude-from-external-load-balancers': '' })
    const objects = [pods(), speakers(...args), balanced(), advertisement('two', 'AB'), excluded]
    expect(lineOnThreeSites('web', ...objects).outcome).toBe(outcome)
  })

  it.each([
    ['Local', 'conditional'],
    ['Cluster', 'serving'],
  ])('from a site without its pods, with the policy %s, give "%s"', (externalTrafficPolicy, outcome) => {
    const objects = [pods('ac'), speakers(), balanced({}, { externalTrafficPolicy }), advertisement('two', 'AB')]
    expect(lineOnThreeSites('web', ...objects).outcome).toBe(outcome)
  })
})

describe.each([
  ['L2Advertisement', 'interfaces', /Vérifiez.*ont l’interface/g],
  ['BGPAdvertisement', 'peers', /Vérifiez.*session BGP/g],
])('a %s with %s', (kind, field, advice) => {
  const naming = (sites: string) => advertisement('named', sites, { [field]: ['x'] }, kind)
  const lineWith = (...objects: object[]) => lineOnThreeSites('web', published, speakers(), balanced(), objects)

  it('raises one doubt, which names it', () => {
    expect(lineWith(naming(''))).toMatchObject({
      outcome: 'conditional',
      caveats: [field],
      summary: expect.stringContaining(`${kind} metallb-system/named (spec.${field})`),
    })
  })

  it.each<[string, string, object[]]>([
    ['selects only the lost site', 'down', [naming('A')]],
    ['selects only other sites', 'serving', [naming('BC')]],
    ['takes over from the lost site', 'conditional', [naming('B'), advertisement('plain', 'A')]],
    ['only adds to another one', 'serving', [naming(''), advertisement('plain', 'B')]],
  ])('that %s gives "%s"', (_, outcome, objects) => expect(lineWith(...objects).outcome).toBe(outcome))

  it('says once what to check, for all the applications behind the ingress', () => {
    const proxy = served('traefik', 'abc', {}, 'traefik', { type: 'LoadBalancer' })
    const objects = [...NODES, createNode('c', 'C'), ...served('web', 'abc'), ...proxy, ingress(), ...speakers()]
    expect(formatReport(auditCluster(setupOf([...objects, naming('')])), [], true).match(advice)).toHaveLength(1)
  })
})

describe("MetalLB's speakers", () => {
  const fromPod = (name: string) => ({ name, valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } })
  const [node, address] = [fromPod('METALLB_NODE_NAME'), fromPod('METALLB_ML_BIND_ADDR')]
  const labels = { name: 'METALLB_ML_LABELS', value: 'app=metallb' }
  const lineWith = (container: object, ...objects: object[]) =>
    lineOnThreeSites(
      'web',
      createWorkload('Deployment', 'web', [...'bc']),
      createWorkload('DaemonSet', 'speaker', [...'abc'], { containers: [container] }, { namespace: 'metallb-system' }),
      balanced(),
      objects,
    )

  it.each<[string, string[], object]>([
    ['both variables of memberlist', [], { env: [node, address, labels] }],
    ['both of its options', [], { env: [node], args: ['--ml-bindaddr=0.0.0.0', '--ml-labels', 'app=metallb'] }],
    ['variables that come from a Secret', [], { env: [node], envFrom: [{ secretRef: { name: 'speaker' } }] }],
    ['neither variable', ['memberlist'], { env: [node] }],
    ['only the address', ['memberlist'], { env: [node, address] }],
    ['empty labels', ['memberlist'], { env: [node, address, { ...labels, value: '' }] }],
    ['only the option for their node', ['memberlist'], { args: ['--node-name=a'] }],
  ])('in layer 2 with %s raise the doubts %j', (_, caveats, container) => {
    expect(lineWith(container, advertisement('all', '')).caveats).toEqual(caveats)
  })

  it.each<[string, string, object[]]>([
    ['BGP alone', 'serving', [advertisement('all', '', {}, 'BGPAdvertisement')]],
    ['layer 2 on other sites', 'serving', [advertisement('others', 'BC')]],
    ['no advertisement, as in 0.12', 'conditional', []],
    ['local pods elsewhere', 'serving', [advertisement('all', ''), balanced({}, { externalTrafficPolicy: 'Local' })]],
  ])('without memberlist, and with %s, give "%s"', (_, outcome, objects) => {
    expect(lineWith({ env: [node] }, ...objects).outcome).toBe(outcome)
  })
})

describe("k3s's ServiceLB", () => {
  function serviceLb(nodes: string, name = 'traefik', program = 'k3s') {
    const prefix = `svccontroller.${program}.cattle.io`
    const labels = { [`${prefix}/svcname`]: name, [`${prefix}/svcnamespace`]: 'traefik' }
    const spec = nodes === 'a' ? PINNED_TO_A : {}
    return createWorkload('DaemonSet', `svclb-${name}`, [...nodes], spec, { namespace: 'kube-system', labels })
  }
  function proxy(nodes = 'abc', spec = {}, addresses = ['192.0.2.1']) {
    const objects = served('traefik', nodes, {}, 'traefik', { type: 'LoadBalancer', ...spec })
    const status = { loadBalancer: { ingress: addresses.map(ip => ({ ip })) } }
    return objects.with(-1, extend(objects.at(-1)!, 'status', status))
  }
  const onTwoSites = proxy('abc', {}, ['192.0.2.1', '192.0.2.2'])
  const kubeVip = createWorkload('DaemonSet', 'kube-vip', [...'abc'], { containers: [{ image: 'kube-vip' }] })
  const lineWith = (...objects: Objects) => lineOnThreeSites('web', served('web', 'abc'), ingress(), ...objects)

  it.each<[string, string, Objects]>([
    ['on the lost site', 'down', [proxy(), serviceLb('a')]],
    ['on the lost site, in RKE2', 'down', [proxy(), serviceLb('a', 'traefik', 'rke2')]],
    ['on two sites', 'serving', [onTwoSites, serviceLb('ab')]],
    ['on the lost site for another Service', 'serving', [onTwoSites, serviceLb('ab'), serviceLb('a', 'other')]],
    ['elsewhere for another Service', 'down', [proxy(), serviceLb('a'), serviceLb('abc', 'other')]],
    [
      'away from the pods, with the policy Local',
      'conditional',
      [proxy('ac', { externalTrafficPolicy: 'Local' }), serviceLb('ab')],
    ],
    ['beside kube-vip', 'down', [proxy(), serviceLb('a'), kubeVip]],
    [
      'beside MetalLB, which gave the address',
      'serving',
      [proxy('abc', {}, ['198.51.100.1']), serviceLb('a'), speakers()],
    ],
  ])('%s gives "%s"', (_, outcome, objects) => expect(lineWith(...objects).outcome).toBe(outcome))
})
