/** Tests that a lost pod returns only if what it needs in order to start is up. Site A is lost. */
import { expect, it } from 'vitest'
import { extend, NODES, service, setupOf, statefulSet, withVariables } from '../../tests/support/sim/audit/cluster.ts'
import { auditSite } from './audit.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import { listCells } from './wording/table.ts'

const PINNED = { nodeSelector: { 'topology.kubernetes.io/zone': 'A' } }
const AGENT = { containers: [{ name: 'web' }, { name: 'agent' }] }
const metadata = (name: string) => ({ namespace: 'production', name })

const audit = (objects: object[][]) =>
  auditSite(setupOf([...NODES, createNode('c', 'C'), ...objects.flat()], { storageSurvives: true }), 'A')
const app = (name: string, nodes: string, spec = {}) => [
  ...createWorkload('Deployment', name, [...nodes], spec),
  service(name, { app: name }, { ports: [{ nodePort: name === 'registry' ? 30_500 : undefined }] }),
]
const vault = (nodes: string) => [
  ...statefulSet('vault', nodes, 'vault', {}, { name: 'vault' }),
  service('vault', { app: 'vault' }),
]
const waitingFor = (host: string) => ({ initContainers: withVariables({ HOST: host }).containers })
const encodedAgent = {
  initContainers: withVariables({
    CONFIG: btoa(JSON.stringify({ auth: { role: 'web' }, vault: { address: 'http://vault.production.svc:8200' } })),
  }).containers,
}
const pulling = (host: string, imagePullPolicy = 'Always') => ({
  containers: [{ image: `${host}/web:1`, imagePullPolicy }],
})
const published = [
  {
    kind: 'Ingress',
    metadata: metadata('registry'),
    spec: {
      rules: [{ host: 'images.example.com', http: { paths: [{ backend: { service: { name: 'registry' } } }] } }],
    },
  },
]
const webhook = (name: string, target: string, failurePolicy = 'Fail') => [
  {
    kind: 'MutatingWebhookConfiguration',
    metadata: { name },
    webhooks: [
      {
        failurePolicy,
        clientConfig: { service: metadata(name) },
        rules: [{ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] }],
        objectSelector: { matchLabels: { app: target } },
      },
    ],
  },
]
const [plain, ...plainRest] = app('web', 'a', { containers: [{ name: 'web' }] })
const injected = [plain, ...plainRest.map((each, i) => (i === 0 ? extend(each, 'spec', AGENT) : each))]
const mountingSecrets = app('web', 'a', { volumes: [{ csi: { driver: 'secrets-store.csi.k8s.io' } }] })
const [claim, volume] = createVolume('files')
const attached = [
  ...app('web', 'a', mountClaim('files')),
  claim,
  extend(volume, 'spec', { accessModes: ['ReadWriteMany'], csi: { driver: 'csi.acme.com' } }),
]
const attacher = (name: string, nodes: string, spec = {}) =>
  app(name, nodes, { ...spec, containers: [{ name: 'csi-attacher' }] })
const mounting = (source: object) => app('web', 'a', { volumes: [source] })
const ledger = (nodes: string) => app('ledger', nodes, nodes === 'a' ? PINNED : {})
const backOffice = JSON.parse(JSON.stringify(ledger('b')).replaceAll('production', 'back-office')) as object[]
const exec = (line: string) => ({ exec: { command: ['sh', '-c', line] } })
const PING = exec('pg_isready -h ledger')
const webWith = (container: object, nodes = 'a') => app('web', nodes, { containers: [container] })
const webAfter = (line: string, spec = {}) => app('web', 'a', { ...spec, initContainers: [exec(line).exec] })
const runningScript = [
  ...webAfter('/scripts/wait.sh', { volumes: [{ configMap: { name: 'scripts' } }] }),
  {
    kind: 'ConfigMap',
    metadata: metadata('scripts'),
    data: { 'wait.sh': 'until nc -z ledger 5432; do sleep 1; done' },
  },
]
const named = (kind: string, name: string) => [{ kind, metadata: metadata(name) }]

it.each<[string, object[][], string]>([
  ['an agent whose server stops', [app('web', 'a', encodedAgent), vault('aab')], 'down'],
  ['an agent whose server holds', [app('web', 'a', encodedAgent), vault('abc')], 'recovers'],
  ['an agent, if no pod is lost', [app('web', 'bc', encodedAgent), vault('aab')], 'serving'],
  ['an agent, if most pods are left', [app('web', 'abc', encodedAgent), vault('aab')], 'serving'],
  ['an agent, if few pods are left', [app('web', 'aab', encodedAgent), vault('aab')], 'degraded'],
  ['an init container whose Service returns', [app('web', 'a', waitingFor('api')), app('api', 'a')], 'recovers'],
  ['its startup probe', [webWith({ startupProbe: PING }), ledger('a')], 'down'],
  ['a startup probe whose Service holds', [webWith({ startupProbe: PING }), ledger('b')], 'recovers'],
  ['a startup probe, if no pod is lost', [webWith({ startupProbe: PING }, 'b'), ledger('a')], 'serving'],
  ['a liveness probe, if no pod is lost', [webWith({ livenessProbe: PING }, 'b'), ledger('a')], 'conditional'],
  ['a probe of another host', [webWith({ readinessProbe: { tcpSocket: { host: 'ledger' } } }), ledger('a')], 'down'],
  ['a probe of itself', [webWith({ readinessProbe: exec('curl http://127.0.0.1:80') }), ledger('a')], 'recovers'],
  ['its start hook', [webWith({ lifecycle: { postStart: PING } }), ledger('a')], 'down'],
  ['nothing but a stop hook', [webWith({ lifecycle: { preStop: PING } }), ledger('a')], 'recovers'],
  ['a socket opened by Bash', [webAfter('echo >/dev/tcp/ledger/5432'), ledger('a')], 'down'],
  ['a mounted script', [runningScript, ledger('a')], 'conditional'],
  ['a host outside the cluster', [webAfter('nc -z db.example.com 5432')], 'conditional'],
  ['such a host after options', [webAfter('until nc -z -w 2 db.example.com 5432; do sleep 1; done')], 'conditional'],
  ['the lookup of such a host', [webAfter('nslookup db.example.com')], 'conditional'],
  ['such a host by its IP', [webAfter('wait-for 192.0.2.1:5432')], 'conditional'],
  ['nothing but files', [webAfter('python manage.py migrate; chown 1000:1000 /data; sh ping.sh 5')], 'recovers'],
  ['such a host before its program', [webWith(exec('wait-for db.example.com:5432 -- web').exec)], 'conditional'],
  ['a Service in a namespace with a hyphen', [webAfter('curl http://ledger.back-office'), backOffice], 'recovers'],
  ['a Service without pods', [webAfter('pg_isready -h legacy'), [service('legacy', {})]], 'conditional'],
  [
    'an alias of an outside host',
    [webAfter('nc -z legacy 5432'), [service('legacy', {}, { externalName: 'db.example.com' })]],
    'conditional',
  ],
  ['an image that is never pulled', [webWith({ imagePullPolicy: 'Never' })], 'conditional'],
  ['such an image, if no pod is lost', [webWith({ imagePullPolicy: 'Never' }, 'b')], 'serving'],
  ['a chain', [app('web', 'a', waitingFor('api')), app('api', 'a', encodedAgent), vault('aab')], 'down'],
  ['a chain that holds', [app('web', 'a', waitingFor('api')), app('api', 'a', encodedAgent), vault('abc')], 'recovers'],
  ['a cycle', [app('web', 'a', waitingFor('api')), app('api', 'a', waitingFor('web'))], 'conditional'],
  [
    'a cycle with a survivor',
    [app('web', 'a', pulling('localhost:30500')), app('registry', 'ab', pulling('localhost:30500'))],
    'recovers',
  ],
  [
    'a registry that stops',
    [app('web', 'a', pulling('images.example.com')), app('registry', 'a', PINNED), published],
    'down',
  ],
  [
    'a registry behind a lost ingress',
    [app('web', 'a', pulling('images.example.com')), app('registry', 'b'), published, app('traefik', 'a', PINNED)],
    'down',
  ],
  ['a registry on a node port', [app('web', 'a', pulling('localhost:30500')), app('registry', 'a', PINNED)], 'down'],
  [
    'an image that a node may have',
    [app('web', 'a', pulling('registry.production.svc:5000', 'IfNotPresent')), app('registry', 'a', PINNED)],
    'conditional',
  ],
  ['a registry that returns', [app('web', 'a', pulling('localhost:30500')), app('registry', 'a')], 'recovers'],
  [
    'a registry that holds its own image',
    [app('web', 'a', pulling('localhost:30500')), app('registry', 'a', pulling('localhost:30500'))],
    'conditional',
  ],
  [
    'a registry outside',
    [app('web', 'a', pulling('other.example.com')), app('registry', 'a', PINNED), published],
    'recovers',
  ],
  [
    'a webhook whose pods run without their store',
    [app('web', 'a'), app('policy', 'bc', withVariables({ HOST: 'vault' })), vault('aab'), webhook('policy', 'web')],
    'down',
  ],
  [
    'a webhook that cannot start',
    [app('web', 'a'), app('policy', 'a', encodedAgent), vault('aab'), webhook('policy', 'web')],
    'down',
  ],
  ['a webhook that keeps a pod', [app('web', 'a'), app('policy', 'ab'), webhook('policy', 'web')], 'recovers'],
  ['an injector that fails open', [injected, app('mesh', 'a'), webhook('mesh', 'web', 'Ignore')], 'conditional'],
  ['an injector that keeps a pod', [injected, app('mesh', 'ab'), webhook('mesh', 'web', 'Ignore')], 'recovers'],
  ['an injector without its configuration', [injected, app('agent-injector', 'a')], 'conditional'],
  ['an injector that added nothing', [[plain, ...plainRest], app('agent-injector', 'a')], 'recovers'],
  ['a driver whose secrets stop', [mountingSecrets, vault('aab')], 'conditional'],
  ['a driver whose secrets hold', [mountingSecrets, vault('abc')], 'recovers'],
  ['a lost attacher', [attached, attacher('acme-csi', 'a', PINNED)], 'conditional'],
  [
    'the attacher of another driver',
    [attached, attacher('acme-csi', 'b'), attacher('other-csi', 'a', PINNED)],
    'recovers',
  ],
  [
    'a deleted ConfigMap',
    [mounting({ configMap: { name: 'gone' } }), named('ConfigMap', 'kube-root-ca.crt')],
    'conditional',
  ],
  [
    'an optional ConfigMap',
    [mounting({ configMap: { name: 'gone', optional: true } }), named('ConfigMap', 'kube-root-ca.crt')],
    'recovers',
  ],
  ['a deleted Secret', [mounting({ secret: { secretName: 'gone' } }), named('Secret', 'other')], 'conditional'],
  ['a Secret that exists', [mounting({ secret: { secretName: 'key' } }), named('Secret', 'key')], 'recovers'],
  ['a Secret, if none is exported', [mounting({ secret: { secretName: 'key' } })], 'recovers'],
])('judges a lost pod that needs %s', (_, objects, outcome) => {
  expect(audit(objects).applications.find(({ name }) => name === 'web')?.outcome).toBe(outcome)
})

it('stops the callers of what cannot start, and blames the first failure', () => {
  const zone = audit([app('front', 'bc', withVariables({ HOST: 'web' })), app('web', 'a', encodedAgent), vault('aab')])
  expect(listCells(zone).map(({ name, outcome, origin }) => [name, outcome, origin?.name])).toEqual([
    ['front', 'down', 'vault'],
    ['web', 'down', 'vault'],
    ['vault', 'down', undefined],
  ])
})
