/** As k3s ships them, CoreDNS and Traefik have one pod each. Both are on site A, which is lost. */
import { expect, it } from 'vitest'
import { lineOnThreeSites, PINNED_TO_A, served } from '../../../tests/support/sim/audit/cluster.ts'

const dns = (spec = {}) => served('coredns', 'a', spec, 'kube-system')
const traefik = (nodes: string) => served('traefik', nodes, {}, 'kube-system')
const published = (nodes: string) => [
  ...served('web', nodes),
  {
    kind: 'Ingress',
    metadata: { namespace: 'production', name: 'web' },
    spec: { ingressClassName: 'traefik', defaultBackend: { service: { name: 'web' } } },
  },
]
const evictedLate = {
  tolerations: [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 900 },
  ],
}

it.each([
  ['an ingress', 'traefik', [dns(), traefik('a'), published('abc')]],
  ['what it publishes', 'web', [dns(), traefik('a'), published('abc')]],
  ['an application that loses its only pod', 'web', [dns(), traefik('abc'), published('a')]],
])('%s, which comes back with the DNS, need not do without it', (_, name, objects) => {
  const { outcome, summary } = lineOnThreeSites(name, ...objects)
  expect([outcome, summary]).toEqual(['recovers', expect.not.stringContaining('DNS')])
})

it.each([
  ['is never out', [dns(), traefik('abc'), published('abc')]],
  ['is back long before the DNS', [dns(evictedLate), traefik('a'), published('abc')]],
  ['is back, unlike the DNS', [dns(PINNED_TO_A), traefik('abc'), published('a')]],
  ['is back, while the return of the DNS is in doubt', [dns({ schedulerName: 'own' }), traefik('abc'), published('a')]],
])('an application that %s keeps its doubt', (_, objects) => {
  expect(lineOnThreeSites('web', ...objects).caveats).toContain('dns')
})
