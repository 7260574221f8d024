/** A lost address is a lost way in. The workers `a`, `b` and `c` are on the sites A, B and C, and A is lost. */
import { describe, expect, it } from 'vitest'
import {
  controlPlanes,
  extend,
  NOT_READY,
  served,
  setupOf,
  staticPod,
  WHOLE_EXPORT,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createNode, createWorkload } from './example.ts'
import type { Answers } from './model/types.ts'
import { formatReport } from './wording/text-report.ts'

type Objects = (object | object[])[]

const [A, B, C, FLOATING] = ['192.0.2.1', '192.0.2.2', '192.0.2.3', '198.51.100.1']
const [EXTERNAL_A, SHARED] = ['203.0.113.1', '203.0.113.9']

const worker = (name: string, ...addresses: string[]) =>
  extend(createNode(name, name.toUpperCase()), 'status', { addresses: addresses.map(address => ({ address })) })

const CLUSTER = [
  ...controlPlanes('ABC'),
  staticPod('haproxy', 'cp2'),
  worker('a', A, EXTERNAL_A, SHARED, '2001:db8::1', 'a.example.org'),
  worker('b', B, SHARED, '2001:db8::2'),
  worker('c', C),
  ...WHOLE_EXPORT,
]

const setupWith = (objects: Objects, answers?: Answers) => setupOf([...CLUSTER, ...objects.flat()], answers)
const lineOf = (name: string, objects: Objects, answers?: Answers) =>
  auditSite(setupWith(objects, answers), 'A').applications.find(line => line.name === name)!

const object = (kind: string, name: string, spec: object, status = {}) => ({
  kind,
  metadata: { namespace: 'production', name },
  spec,
  status,
})
const publishing = (...addresses: string[]) => ({
  loadBalancer: { ingress: addresses.map(each => (/^[\d.]+$|:/.test(each) ? { ip: each } : { hostname: each })) },
})

/** A Deployment, and its Service of type LoadBalancer. */
function balanced(name: string, nodes: string, addresses: string[], spec = {}, podSpec = {}) {
  const objects = served(name, nodes, podSpec, 'production', { type: 'LoadBalancer', ...spec })
  return objects.with(-1, extend(objects.at(-1)!, 'status', publishing(...addresses)))
}
const daemon = (name: string, nodes: string, options = {}) =>
  createWorkload('DaemonSet', name, [...nodes], { containers: [{ image: name }] }, options)
const serviceLb = (nodes: string) =>
  daemon('svclb', nodes, { labels: { 'svccontroller.k3s.cattle.io/svcname': 'traefik' } })
const inZones = (sites: string) => ({ key: 'topology.kubernetes.io/zone', operator: 'In', values: [...sites] })
const advertisement = (sites: string, kind = 'L2Advertisement', spec = {}) =>
  object(kind, sites, { nodeSelectors: [{ matchExpressions: [inZones(sites)] }], ...spec })
const ingress = (status = {}) =>
  object('Ingress', 'web', { ingressClassName: 'traefik', defaultBackend: { service: { name: 'web' } } }, status)

const web = served('web', 'abc')
const LOCAL = { externalTrafficPolicy: 'Local' }

describe('the addresses of a Service', () => {
  it.each<[string, string[], string]>([
    ['the internal address of a lost node', [A], 'conditional'],
    ['its external address', [EXTERNAL_A], 'conditional'],
    ['its IPv6 address, spelt otherwise', ['2001:DB8:0::1'], 'conditional'],
    ['its host name', ['A.example.org.'], 'conditional'],
    ['its name', ['a'], 'conditional'],
    ['both families of one node', [A, '2001:db8::1'], 'conditional'],
    ['a node of each site', [A, B, C], 'serving'],
    ['a node of another site', [B], 'serving'],
    ['an address that two sites share', [SHARED], 'serving'],
    ['a lost node and a floating address', [A, FLOATING], 'serving'],
    ['an address of no node', [FLOATING], 'serving'],
    ['the host name of a cloud', ['lb.cloud.example'], 'serving'],
    ['nothing yet', [], 'serving'],
  ])('with %s (%j) give "%s", to it and to what it publishes', (_, addresses, outcome) => {
    const objects = [web, ingress(), balanced('traefik', 'abc', addresses)]
    expect(['traefik', 'web'].map(name => lineOf(name, objects).outcome)).toEqual([outcome, outcome])
  })

  it.each([
    ['ServiceLB', serviceLb('abc')],
    ['kube-vip', daemon('kube-vip', 'abc')],
    ['MetalLB', daemon('speaker', 'abc')],
  ])('die with their node, although %s runs on every site', (_, announcer) => {
    expect(lineOf('web', [web, ingress(), balanced('traefik', 'abc', [EXTERNAL_A]), announcer])).toMatchObject({
      outcome: 'conditional',
      caveats: ['node-address'],
      summary: expect.stringContaining('Service production/traefik'),
    })
  })

  it('do not follow the only pod to another node', () => {
    const objects = [web, ingress(), balanced('traefik', 'a', [A], LOCAL), serviceLb('abc')]
    expect(lineOf('web', objects)).toMatchObject({ outcome: 'conditional', caveats: ['node-address'] })
  })

  it.each([
    [[], [A], 'conditional'],
    [[A], [FLOATING], 'serving'],
    [[FLOATING], [A], 'serving'],
  ])('%j, with the external IPs %j, give "%s"', (addresses, externalIPs, outcome) => {
    expect(lineOf('web', [balanced('web', 'abc', addresses, { externalIPs })]).outcome).toBe(outcome)
  })

  it('do not count a node that is already down', () => {
    const down = extend(worker('c', C), 'status', NOT_READY.status)
    expect(lineOf('web', [down, balanced('web', 'ab', [A, C])]).caveats).toEqual(['node-address'])
  })

  it('come back with their VM', () => {
    const line = lineOf('web', [balanced('web', 'abc', [A])], { failover: 'all', witness: 'elsewhere' })
    expect(line).toMatchObject({ outcome: 'recovers', outageSeconds: expect.any(Number) })
  })

  it('do not concern a caller inside the cluster', () => {
    const caller = served('shop', 'abc', withVariables({ WEB_URL: 'http://web' }))
    expect(lineOf('shop', [caller, balanced('web', 'abc', [A])]).outcome).toBe('serving')
  })

  it.each([
    [[A, B, C], 1],
    [[A, FLOATING], 1],
    [[A], 0],
    [[SHARED], 0],
    [[FLOATING], 0],
  ])('%j make the report say %i time that clients must use another', (addresses, count) => {
    const objects = [web, ingress(), balanced('traefik', 'abc', addresses), balanced('mail', 'abc', addresses)]
    const text = formatReport(auditCluster(setupWith(objects)), [], true)
    expect(text.match(/les clients savent en utiliser une autre/g) ?? []).toHaveLength(count)
  })
})

describe.each<[string, (addresses: string[]) => object[]]>([
  ['an Ingress', addresses => [ingress(publishing(...addresses))]],
  [
    'a Gateway',
    addresses => [
      object('Gateway', 'web', { gatewayClassName: 'traefik' }, { addresses: addresses.map(value => ({ value })) }),
      object('HTTPRoute', 'web', { parentRefs: [{ name: 'web' }], rules: [{ backendRefs: [{ name: 'web' }] }] }),
    ],
  ],
])('the status of %s', (_, routeAt) => {
  it.each([
    [[A], 'conditional'],
    [['a.example.org'], 'conditional'],
    [[A, B], 'serving'],
    [[FLOATING], 'serving'],
  ])('with %j gives "%s" if its proxy listens on the nodes', (addresses, outcome) => {
    expect(lineOf('web', [web, daemon('traefik', 'abc'), routeAt(addresses)]).outcome).toBe(outcome)
  })

  it('yields to the addresses of the Service of its proxy', () => {
    expect(lineOf('web', [web, balanced('traefik', 'abc', [FLOATING]), routeAt([A])]).outcome).toBe('serving')
  })
})

describe('an ingress whose routes the dump does not show', () => {
  const gateway = (address: string, nodes = 'abc', spec = {}) =>
    balanced('istio-ingressgateway', nodes, [address], spec)

  it.each<[string, string[], Objects]>([
    ['is announced from the lost site', ['ingress'], [gateway(FLOATING), daemon('speaker', 'abc'), advertisement('A')]],
    ['has its speakers on the lost site', ['ingress'], [gateway(FLOATING), daemon('speaker', 'a')]],
    ['has the address of a lost node', ['ingress'], [gateway(A)]],
    ['keeps no pod beside a speaker', ['ingress'], [gateway(FLOATING, 'ac', LOCAL), daemon('speaker', 'ab')]],
    ['keeps its address', [], [gateway(FLOATING), daemon('speaker', 'abc'), advertisement('AB')]],
  ])('and that %s raises the doubts %j on an application', (_, caveats, objects) => {
    expect(lineOf('web', [web, ...objects]).caveats).toEqual(caveats)
  })

  it('passes the loss of its address to what a Service that the dump lacks may publish', () => {
    const proxy = balanced('ingress-nginx-controller', 'abc', [A])
    const route = extend(ingress(), 'spec', { ingressClassName: 'nginx' })
    expect(lineOf('web', [createWorkload('Deployment', 'web', [...'abc']), proxy, route]).caveats).toContain(
      'node-address',
    )
  })
})

describe('the policy Local', () => {
  const pods = (nodes: string, podSpec = {}) => balanced('web', nodes, [FLOATING], LOCAL, podSpec)
  const speakers = daemon('speaker', 'ab')
  const onAnnouncingSites = {
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [inZones('AB')] }] },
      },
    },
  }
  const kubeVip = createWorkload('DaemonSet', 'kube-vip', ['cp0', 'cp1'], { containers: [{ image: 'kube-vip' }] })
  const tainted = extend(worker('c', C), 'spec', { taints: [{ key: 'gpu', effect: 'NoSchedule' }] })

  it.each<[string, Objects]>([
    ['MetalLB in layer 2', [pods('ac'), speakers, advertisement('ABC')]],
    ['MetalLB with BGP', [pods('ac'), speakers, advertisement('ABC', 'BGPAdvertisement')]],
    ['MetalLB without advertisements', [pods('ac'), speakers]],
    ['kube-vip', [pods('ac'), daemon('kube-vip', 'ab')]],
    ['the addresses of nodes', [balanced('web', 'ac', [A, B], LOCAL)]],
    ['a pod that may move away from the speakers', [pods('a'), speakers]],
  ])('raises a doubt with %s', (_, objects) => expect(lineOf('web', objects).caveats).toEqual(['local-policy']))

  it.each<[string, string, Objects]>([
    ['a pod is left beside a speaker', 'serving', [pods('abc'), speakers]],
    ['every node has a speaker', 'recovers', [pods('a'), daemon('speaker', 'abc')]],
    ['an affinity keeps the new pod beside a speaker', 'recovers', [pods('a', onAnnouncingSites), speakers]],
    ['a taint does', 'recovers', [pods('a'), speakers, tainted]],
    ['the load balancer is outside the cluster', 'serving', [pods('ac')]],
    ['kube-vip only runs on the control planes', 'serving', [pods('ac'), kubeVip]],
  ])('raises none if %s, which gives "%s"', (_, outcome, objects) => {
    expect(lineOf('web', objects).outcome).toBe(outcome)
  })

  it('does not count on a plain advertisement whose nodes have no pod', () => {
    const named = advertisement('C', 'L2Advertisement', { interfaces: ['eth1'] })
    const objects = [pods('ac'), daemon('speaker', 'abc'), advertisement('AB'), named]
    expect(lineOf('web', objects).caveats).toEqual(['interfaces'])
  })
})
