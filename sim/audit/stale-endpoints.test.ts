/** Site A is lost. Without the API, its pods stay behind their Services. Verdicts are model-labelled. */
import { expect, it } from 'vitest'
import {
  controlPlanes,
  service,
  setupOf,
  staticPod,
  withLabels,
  withVariables,
  WORKERS,
} from '../../tests/support/sim/audit/cluster.ts'
import { animateLoss } from './animation.ts'
import { auditCluster, auditSite } from './audit.ts'
import { createWorkload } from './example.ts'
import { keepNamespaces } from './summary.ts'

const dns = (nodes: string) => createWorkload('Deployment', 'coredns', [...nodes], {}, { namespace: 'kube-system' })
const prices = (nodes: string, name = 'prices') => [
  ...createWorkload('Deployment', name, [...nodes], {}, { namespace: 'back', labels: { tier: 'prices' } }),
  service('prices', { tier: 'prices' }, {}, 'back'),
]
const caller = (name: string, host: string) => [
  ...createWorkload('Deployment', name, ['b'], withVariables({ API_URL: `http://${host}` })),
  service(name, { app: name }),
]
const WEB = caller('web', 'prices.back.svc')
const clusterOf = (objects: object[], votes = 'AAB') =>
  setupOf([...controlPlanes(votes), ...WORKERS, staticPod('haproxy', 'cp2'), ...objects.flat()])
const webOf = (objects: object[], votes?: string) =>
  auditSite(clusterOf(objects, votes), 'A').applications.find(({ name }) => name === 'web')!

const GATED_WEB = [
  ...createWorkload('Deployment', 'web', ['b']),
  service('web', { app: 'web' }),
  ...createWorkload('Deployment', 'ingress-nginx-controller', ['b']),
  {
    kind: 'Ingress',
    metadata: {
      namespace: 'production',
      name: 'web',
      annotations: { 'nginx.ingress.kubernetes.io/auth-url': 'http://prices.back.svc/auth' },
    },
    spec: { defaultBackend: { service: { name: 'web' } } },
  },
]

it.each([
  ['the DNS', 'coredns', [dns('ab'), prices('b'), WEB]],
  ['a Deployment', 'prices', [dns('b'), prices('ab'), WEB]],
  ['one Deployment per site', 'north', [prices('a', 'north'), prices('b', 'south'), WEB]],
  ['what its provider calls', 'cart', [prices('ab'), caller('cart', 'prices.back.svc'), caller('web', 'cart')]],
  ['its authentication', 'prices', [prices('ab'), GATED_WEB]],
])('doubts a caller, only without the API, if the half-lost Service is that of %s', (_, name, objects) => {
  expect(webOf(objects)).toMatchObject({ outcome: 'conditional', cause: 'dependency', dependsOn: [{ name }] })
  expect(webOf(objects, 'ABC').outcome).toBe('serving')
})

it('trusts a Service that has no pod on the lost site', () => {
  expect(webOf([dns('b'), prices('bb'), WEB]).outcome).toBe('serving')
})

it('trusts a Service that selects only the surviving pod', () => {
  const [controller, lost, kept] = prices('ab')
  const selected = [withLabels(kept, { zone: 'north' }), service('prices', { zone: 'north' }, {}, 'back')]
  expect(webOf([controller, lost, selected, WEB]).outcome).toBe('serving')
})

it('trusts a Service that keeps each call on its node', () => {
  const local = service('prices', { tier: 'prices' }, { internalTrafficPolicy: 'Local' }, 'back')
  expect(webOf([prices('ab'), local, WEB]).outcome).toBe('serving')
})

it('still stops the caller of a Service that loses all its pods', () => {
  expect(webOf([dns('ab'), prices('aa'), WEB]).outcome).toBe('manual')
})

it('keeps both causes in the report of the caller’s namespace', () => {
  const { zones } = keepNamespaces(auditCluster(clusterOf([dns('ab'), prices('ab'), WEB])), ['production'])
  expect(zones[0].applications.map(({ name }) => name).sort()).toEqual(['coredns', 'prices', 'web'])
})

it('keeps the verdict and the scene of a caller that is half lost itself', () => {
  const web = createWorkload('Deployment', 'web', ['a', 'b'], withVariables({ API_URL: 'http://prices.back.svc' }))
  const objects = [dns('ab'), prices('b'), web]
  const line = webOf(objects)
  expect(line).toMatchObject({ outcome: 'degraded', cause: 'api', caveats: [], dependsOn: [{ name: 'coredns' }] })
  expect(animateLoss(clusterOf(objects), 'A', line).world).toBe('platform')
})
