/** Draws a small cluster as the documented command would export it, with one namespace for each role. */
import { createVolume, createWorkload, mountClaim } from '../../../../sim/audit/example.ts'
import { createRandom, randomInt, streamOf } from '../../../../sim/kernel/random.ts'
import type { Item } from './cases.ts'
import { endpoints, NODES, PINNED_TO_A, served, service, statefulSet, withVariables } from './cluster.ts'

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
