import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { createNode } from '../example.ts'
import { DUMP_COMMANDS } from './dump-command.ts'
import { SCHEMAS } from './objects.ts'
import { readDump } from './read-dump.ts'

/** What kubectl calls the kinds whose name is not their plural. */
const RESOURCES: Record<string, string> = {
  Namespace: 'ns',
  Service: 'svc',
  ConfigMap: 'cm',
  Deployment: 'deploy',
  StatefulSet: 'sts',
  DaemonSet: 'ds',
  PersistentVolume: 'pv',
  PersistentVolumeClaim: 'pvc',
  Endpoints: 'ep',
  Ingress: 'ingresses',
  IngressClass: 'ingressclasses',
  Route: 'routes.route.openshift.io',
  IngressRoute: 'ingressroutes.traefik.io',
  Middleware: 'middlewares.traefik.io',
  TraefikService: 'traefikservices.traefik.io',
  IPAddressPool: 'ipaddresspools.metallb.io',
  L2Advertisement: 'l2advertisements.metallb.io',
  BGPAdvertisement: 'bgpadvertisements.metallb.io',
  Replica: 'replicas.longhorn.io',
  Setting: 'settings.longhorn.io',
  Cluster: 'clusters.postgresql.cnpg.io',
  Pooler: 'poolers.postgresql.cnpg.io',
  KafkaTopic: 'kafkatopics.kafka.strimzi.io',
}
const resourceOf = (kind: string) =>
  RESOURCES[kind] ?? `${kind.toLowerCase()}s${/^Gateway$|Route$/.test(kind) ? '.gateway.networking.k8s.io' : ''}`

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')

/** Runs the command on a kubectl that has these resources, and returns those that it is asked to get. */
function listExported(installed: readonly string[]): string[] {
  const kubectl = `kubectl() { if [ "$1" = get ]; then printf %s "$2"; else printf '%s\\n' ${installed.join(' ')}; fi; }`
  return execFileSync('sh', ['-c', `${kubectl}\n${DUMP_COMMANDS['bash, zsh']}`], { encoding: 'utf8' }).split(',')
}

it('lists every kind that the audit reads, except Secret', () => {
  const withoutSchema = ['read-dump.ts', 'replication-settings.ts'].flatMap(file =>
    [...read(file).matchAll(/\bkind === '([A-Z]\w+)'/g)].map(([, kind]) => kind),
  )
  const kinds = [...Object.keys(SCHEMAS), ...withoutSchema, 'Endpoints']
  const exported = listExported(kinds.map(resourceOf))
  expect(kinds.filter(kind => !exported.includes(resourceOf(kind)))).toEqual(['Secret'])
})

it('asks only for the built-in kinds on a cluster without operators', () => {
  expect(listExported(['nodes', 'secrets']).filter(name => !/^[a-z]+$/.test(name))).toEqual([])
})

it('adds the kinds that are installed, but not those of other projects that have the same name', () => {
  const wanted = ['clusters.postgresql.cnpg.io', 'tlsroutes.gateway.networking.k8s.io', 'routes.route.openshift.io']
  const others = [
    'clusters.cluster.x-k8s.io',
    'gateways.networking.istio.io',
    'nodes.longhorn.io',
    'routes.serving.knative.dev',
    'sealedsecrets.bitnami.com',
  ]
  expect(listExported([...others, ...wanted])).toEqual([...wanted, ...listExported([])])
})

it('gives a dump that the audit refuses, if kubectl was refused a kind', () => {
  const kubectl = `kubectl() { [ "$1" = get ] && echo '${JSON.stringify(createNode('a', 'A'))}'; return 1; }`
  const dump = execFileSync('sh', ['-c', `${kubectl}\n${DUMP_COMMANDS['bash, zsh']}`], { encoding: 'utf8' })
  expect(() => readDump(dump)).toThrow('refuse un type')
})

it('is in the guide, piped into the audit', () => {
  expect(read('../../../docs/orateurs/chez-vous.md')).toContain(
    `${DUMP_COMMANDS['bash, zsh']} | npm run --silent sim -- audit -\n`,
  )
})
