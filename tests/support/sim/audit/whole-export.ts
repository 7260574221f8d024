/** Draws a small cluster as the documented command would export it, with one namespace for each role. */
import { createVolume, createWorkload, mountClaim } from '../../../../sim/audit/example.ts'
import { createRandom, randomInt, streamOf } from '../../../../sim/kernel/random.ts'
import type { Item } from './cases.ts'
import { endpoints, extend, NODES, PINNED_TO_A, served, service, statefulSet, withVariables } from './cluster.ts'

export const namespaceWithItsCertificate = (name: string) => [
  { kind: 'Namespace', metadata: { name, labels: { team: name } } },
  { kind: 'ConfigMap', metadata: { namespace: name, name: 'kube-root-ca.crt' } },
]

const object = (kind: string, key: string, fields: object = {}) => {
  const [name, namespace] = key.split('/').toReversed()
  return { kind, metadata: { namespace, name }, ...fields }
}

const LOGIN = 'http://portal.login.svc/check'
const web = [{ name: 'web' }]

/** The ways in which `web` is published. */
const ROUTES: readonly object[][] = [
  [
    object('Ingress', 'production/web', { spec: { ingressClassName: 'outer', defaultBackend: { service: web[0] } } }),
    { kind: 'IngressClass', metadata: { name: 'outer', labels: { 'app.kubernetes.io/instance': 'edge' } } },
  ],
  [
    object('IngressRoute', 'production/web', {
      spec: { routes: [{ services: web, middlewares: [{ name: 'check' }] }] },
    }),
    object('Middleware', 'production/check', { spec: { forwardAuth: { address: LOGIN } } }),
  ],
  [
    object('HTTPRoute', 'production/web', { spec: { parentRefs: web, rules: [{ backendRefs: web }] } }),
    object('Gateway', 'production/web', {
      spec: { gatewayClassName: 'traefik', listeners: [{ name: 'http', protocol: 'HTTP' }] },
      status: { listeners: [{ name: 'http', attachedRoutes: 1 }] },
    }),
  ],
]

/** The ways in which `web` names what it calls: its pods' spec, then other objects. */
const CALLS: readonly [object, ...object[]][] = [
  [withVariables({ DB_HOST: 'db' })],
  [withVariables({ LOGIN_URL: LOGIN })],
  [withVariables({ DB_HOST: 'orders' }), service('orders', {}), endpoints('orders', ['db-0'])],
  [
    { containers: [{ envFrom: [{ configMapRef: web[0] }] }] },
    object('ConfigMap', 'production/web', { data: { LOGIN_URL: LOGIN } }),
  ],
]

const WEBHOOK = object('ValidatingWebhookConfiguration', 'policy', {
  webhooks: [
    {
      clientConfig: { service: { namespace: 'login', name: 'portal' } },
      rules: [{ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchLabels: { team: 'production' } },
    },
  ],
})

const installed = (name: string, labels = {}, spec = {}) =>
  createWorkload('Deployment', name, ['a', 'b'], spec, { namespace: 'edge', labels })
const speakers = createWorkload('DaemonSet', 'metallb-speaker', ['a', 'b'], {}, { namespace: 'edge' })
const pool = object('IPAddressPool', 'edge/public')
const leftoverWebhook = (kind: string, resource: string) =>
  object(kind, `old-${resource}`, {
    webhooks: [
      {
        clientConfig: { service: { namespace: 'deleted', name: 'webhook' } },
        rules: [{ apiGroups: ['*'], operations: ['CREATE'], resources: [resource] }],
      },
    ],
  })
const optional = { name: 'overrides', key: 'url', optional: true }

/** What a cluster may have without using it. Nothing can be added to the export of any of these. */
export const UNUSED: Readonly<Record<string, object[]>> = {
  'an ingress controller': [...installed('rke2-ingress-nginx-controller'), object('IngressClass', 'nginx')],
  'a Middleware': [object('Middleware', 'edge/spare', { spec: { compress: {} } })],
  'a TraefikService': [object('TraefikService', 'edge/spare', { spec: { weighted: { services: web } } })],
  'a route to the dashboard of Traefik': [
    object('Middleware', 'edge/password', { spec: { basicAuth: {} } }),
    object('IngressRoute', 'edge/dashboard', {
      spec: {
        routes: [{ services: [{ name: 'api@internal', kind: 'TraefikService' }], middlewares: [{ name: 'password' }] }],
      },
    }),
  ],
  'a Gateway': [
    object('Gateway', 'edge/spare', {
      spec: { gatewayClassName: 'traefik', listeners: [{ name: 'http', protocol: 'HTTP' }] },
      status: { listeners: [{ name: 'http', attachedRoutes: 0 }] },
    }),
  ],
  'a pool of MetalLB': [pool],
  'speakers and a pool': [...speakers, pool],
  'an advertisement that selects no pool': [
    object('L2Advertisement', 'edge/spare', { spec: { ipAddressPoolSelectors: [{ matchLabels: { use: 'none' } }] } }),
  ],
  'an old annotation of MetalLB': [
    extend(service('old', { app: 'old' }), 'metadata', { annotations: { 'metallb.universe.tf/address-pool': 'old' } }),
  ],
  'the webhook of a deleted namespace': [leftoverWebhook('ValidatingWebhookConfiguration', 'widgets')],
  'the webhook on pods of a deleted namespace': [leftoverWebhook('MutatingWebhookConfiguration', 'pods')],
  'the volume of a deleted namespace': [
    object('PersistentVolume', 'old', {
      spec: { claimRef: { namespace: 'deleted', name: 'data' } },
      status: { phase: 'Bound' },
    }),
  ],
  'an empty namespace': namespaceWithItsCertificate('spare'),
  'an optional ConfigMap': installed('tool', {}, { containers: [{ envFrom: [{ configMapRef: optional }] }] }),
  'a Patroni that keeps its settings elsewhere': statefulSet('ledger', 'ab', 'patroni'),
  'a Spilo without its operator': statefulSet('stock', 'ab', 'spilo-17', { application: 'spilo' }),
  'a pod that waits for a claim': [object('Pod', 'production/waiting', { spec: mountClaim('never-made') })],
  'a claim that lost its volume': [
    object('PersistentVolumeClaim', 'production/lost', { spec: { volumeName: 'gone' }, status: { phase: 'Lost' } }),
  ],
}

const toWeb = { defaultBackend: { service: web[0] } }
const gatewayRoute = (kind: string, name: string, parent: object, rule = {}) =>
  object(kind, `production/${name}`, { spec: { parentRefs: [parent], rules: [{ backendRefs: web, ...rule }] } })
const traefikRoute = (name: string, rule: object, spec = {}) =>
  object('IngressRoute', `production/${name}`, { spec: { routes: [{ services: web, ...rule }], ...spec } })
const annotated = (target: object, annotations: object) => extend(target, 'metadata', { annotations })
const gone = { name: 'gone' }

/** Objects that name one that was deleted. Each has the name by which the doubt on `web` calls it, if it raises one. */
export const LEFTOVERS: Readonly<Record<string, { objects: object[]; absent?: string }>> = {
  'an HTTPRoute of a Gateway': { objects: [gatewayRoute('HTTPRoute', 'old', gone)], absent: 'Gateway production/gone' },
  'a TCPRoute of a Gateway in a deleted namespace': {
    objects: [gatewayRoute('TCPRoute', 'old', { ...gone, namespace: 'deleted' })],
    absent: 'Gateway deleted/gone',
  },
  'an Ingress with a Middleware': {
    objects: [
      annotated(object('Ingress', 'production/guarded', { spec: toWeb }), {
        'traefik.ingress.kubernetes.io/router.middlewares': 'production-gone@kubernetescrd',
      }),
    ],
    absent: 'Middleware production-gone@kubernetescrd',
  },
  'an IngressRoute with a Middleware': {
    objects: [traefikRoute('guarded', { middlewares: [gone] })],
    absent: 'Middleware production/gone',
  },
  'an IngressRoute to a TraefikService': {
    objects: [traefikRoute('split', { services: [{ ...gone, kind: 'TraefikService' }] })],
    absent: 'TraefikService production/gone',
  },
  'an IngressRoute with a parent': {
    objects: [traefikRoute('child', {}, { parentRefs: [gone] })],
    absent: 'IngressRoute production/gone',
  },
  'a Service of a pool': {
    objects: [
      ...speakers,
      annotated(service('outer', { app: 'web' }, { type: 'LoadBalancer' }), { 'metallb.io/address-pool': 'gone' }),
    ],
    absent: 'IPAddressPool gone',
  },
  'the Endpoints of a Service': { objects: [endpoints('gone', ['web-0'])], absent: 'Service production/gone' },
  'an advertisement of a pool': {
    objects: [object('L2Advertisement', 'edge/old', { spec: { ipAddressPools: ['older'] } })],
  },
  'an Ingress of a class': {
    objects: [
      ...installed('haproxy-ingress', { 'app.kubernetes.io/name': 'haproxy-ingress' }),
      ...installed('kong', { 'app.kubernetes.io/name': 'kong' }),
      object('Ingress', 'production/classed', { spec: { ...toWeb, ingressClassName: 'gone' } }),
    ],
  },
  'an Ingress to a Service': {
    objects: [object('Ingress', 'edge/old', { spec: { defaultBackend: { service: gone } } })],
  },
  'a chain of a Middleware, which no route uses': {
    objects: [object('Middleware', 'edge/chain', { spec: { chain: { middlewares: [gone] } } })],
  },
}

/** About a quarter of the `LEFTOVERS`, by name. */
export function drawLeftovers(seed: number): string[] {
  const random = streamOf(createRandom(seed), 'leftovers')
  return Object.keys(LEFTOVERS).filter(() => randomInt(random, 4) === 0)
}

/** The whole export of a cluster with only its DNS and `web`, and so with few kinds of object. */
export const BARE_EXPORT = [
  ...NODES,
  ...['default', 'kube-system', 'production', 'edge'].flatMap(namespaceWithItsCertificate),
  service('kubernetes', {}, {}, 'default'),
  endpoints('kubernetes', [], 'default'),
  ...served('coredns', 'ab', {}, 'kube-system'),
  ...served('web', 'ab', {}, 'production', { type: 'NodePort' }),
] as Item[]

/** About a third of what is `UNUSED`, by name. */
export function drawUnused(seed: number): string[] {
  const random = streamOf(createRandom(seed), 'unused')
  return Object.keys(UNUSED).filter(() => randomInt(random, 3) === 0)
}

export function createWholeExport(seed: number): Item[] {
  const random = streamOf(createRandom(seed), 'export')
  const draw = <T>(choices: readonly T[]) => choices[randomInt(random, choices.length)]
  const placed = (name: string, namespace: string, labels = {}) => {
    const [nodes, spec] = draw([['a', PINNED_TO_A] as const, ['a', {}] as const, ['ab', {}] as const])
    return [
      ...createWorkload('Deployment', name, [...nodes], spec, { namespace, labels }),
      service(name, { app: name }, {}, namespace),
      endpoints(name, [`${name}-0`], namespace),
    ]
  }
  const [spec, ...settings] = draw(CALLS)
  return [
    ...NODES,
    ...['default', 'kube-system', 'production', 'login', 'edge'].flatMap(namespaceWithItsCertificate),
    service('kubernetes', {}, {}, 'default'),
    endpoints('kubernetes', [], 'default'),
    ...placed('coredns', 'kube-system'),
    ...createWorkload('DaemonSet', 'agent', ['a', 'b'], {}, { namespace: 'kube-system' }),
    ...placed('traefik', 'edge', { 'app.kubernetes.io/instance': 'edge' }),
    ...placed('ingress-nginx-controller', 'edge'),
    ...placed('portal', 'login'),
    ...statefulSet('db', draw(['a', 'b', 'ab']), 'postgres'),
    service('db', { app: 'db' }),
    ...createWorkload('Deployment', 'files', ['a'], mountClaim('files')),
    ...createVolume('files', draw([['A'], ['A', 'B']])),
    ...served('web', draw(['a', 'b', 'ab']), spec),
    ...settings,
    // Successive seeds take each route in turn.
    ...ROUTES[seed % ROUTES.length],
    ...draw([[], [WEBHOOK]]),
  ] as Item[]
}
