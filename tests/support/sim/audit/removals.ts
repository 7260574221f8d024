/** Dumps from which the tests remove one object, to see whether a verdict then turns safe. */
import { auditCluster } from '../../../../sim/audit/audit.ts'
import { createWorkload } from '../../../../sim/audit/example.ts'
import { isSafe } from '../../../../sim/audit/model/outcomes.ts'
import { CASES, readArchive, type Item } from './cases.ts'
import {
  endpoints,
  extend,
  NODES,
  replaceInJson,
  service,
  setupOf,
  statefulSet,
  webDeployment,
  withLabels,
  withVariables,
} from './cluster.ts'

type NamedDump = readonly [name: string, items: Item[]]

const ANSWERS = { etcd: 'stacked', loadBalancer: 'redundant', storageSurvives: true } as const

/** Whether each application is safe without each site. Empty if the dump lacks nodes, or all its Services. */
export function verdictsOf(items: object[]): Map<string, boolean> {
  const setup = setupOf(items, ANSWERS)
  const { zones } = auditCluster(setup)
  const { absentNodes, missing } = setup.cluster
  const lines = zones.flatMap(({ zone, applications }) =>
    applications.map(line => [`${line.namespace}/${line.name} without ${zone}`, isSafe(line)] as const),
  )
  return new Map(absentNodes.length === 0 && !missing?.kinds.includes('services') ? lines : [])
}

export function listGreener(items: Item[], removals: Iterable<Item>): string[] {
  const before = verdictsOf(items)
  return [...removals].flatMap(removed =>
    [...verdictsOf(items.filter(item => item !== removed))]
      .filter(([name, isGreen]) => isGreen && before.get(name) === false)
      .map(([name]) => `${name}, and without ${removed.kind} ${removed.metadata.name}`),
  )
}

/** Nothing refers to a pod or to a route, and a label that repeats a name is no reference. */
export function listReferenced(items: readonly Item[]): Item[] {
  const texts = items.map(item =>
    JSON.stringify(item, (key, value: unknown) => (/labels|selector/i.test(key) ? undefined : value)),
  )
  return items.filter(({ kind, metadata: { name } }, i) => {
    if (/^(?:Pod|Secret|Ingress|\w*Route)$/.test(kind)) return false
    const reference =
      kind === 'Service'
        ? `(?://|@|"value":"|"(?:service|backendRefs)":\\[?\\{"name":")${name}[.:"/]`
        : `"${name}(?:"|-\\w+")`
    return texts.some((text, other) => other !== i && new RegExp(reference).test(text))
  })
}

export const CASE_DUMPS = Object.entries(CASES).flatMap(([name, { check, items }]): NamedDump[] =>
  check.incomplete && !check.outcomes ? [] : [[name, items]],
)
export const REPORTED_DUMPS = Object.entries(readArchive('reported-cases') as Record<string, { items: Item[] }>).map(
  ([name, { items }]): NamedDump => [name, items],
)

const namespace = 'production'
const run = (command: string) => ({ exec: { command: ['sh', '-c', command] } })
const ingress = (url: string) => ({
  kind: 'Ingress',
  metadata: { namespace, name: 'web', annotations: { 'nginx.ingress.kubernetes.io/auth-url': url } },
  spec: { ingressClassName: 'alb', defaultBackend: { service: { name: 'web' } } },
})

/** The ways in which `web` names a Service. It runs on `a` if it only needs that Service in order to start. */
const REFERENCES: Record<string, (name: string) => object[]> = {
  'a bare word': name => webDeployment(withVariables({ STORE: name }), ['b']),
  'an argument': name => webDeployment({ containers: [{ args: ['web', '--store', name] }] }, ['b']),
  'a URL': name => webDeployment(withVariables({ STORE: `acme://${name}` }), ['b']),
  'a host': name => webDeployment(withVariables({ DB_HOST: name }), ['b']),
  'an optional host': name => webDeployment(withVariables({ SMTP_HOST: name }), ['b']),
  'a probe': name => webDeployment({ containers: [{ readinessProbe: run(`pg_isready -h ${name}`) }] }, ['b']),
  'a start hook': name =>
    webDeployment({ containers: [{ lifecycle: { postStart: run(`curl http://${name}`) } }] }, ['a']),
  'an init command': name => webDeployment({ initContainers: [run(`nc -z ${name} 5432`).exec] }, ['a']),
  'a registry': name => webDeployment({ containers: [{ image: `${name}.production.svc:5000/web` }] }, ['a']),
  'an auth-url': name => [...webDeployment({}, ['b']), ingress(`http://${name}.production.svc/auth`)],
  'a file': name => [
    ...webDeployment({ volumes: [{ configMap: { name: 'web' } }] }, ['b']),
    { kind: 'ConfigMap', metadata: { namespace, name: 'web' }, data: { file: `host: ${name}` } },
  ],
}

const [SET, LEADER, ...FOLLOWERS] = statefulSet('db', 'abb', 'acme')
/** What is behind that Service, which the loss of A affects: its objects, and more of the Service's spec. */
const PROVIDERS: Record<string, [object[], object?]> = {
  'a set that stops': [statefulSet('db', 'a', 'acme')],
  'a store without a disk': [createWorkload('Deployment', 'db', ['a'], { containers: [{ image: 'postgres' }] })],
  'a leader': [[SET, withLabels(LEADER, { role: 'master' }), ...FOLLOWERS], { selector: { role: 'master' } }],
  'pods that stay listed': [createWorkload('Deployment', 'db', ['a', 'b']), { publishNotReadyAddresses: true }],
}

const API = [service('kubernetes', {}, { clusterIP: '198.51.100.1' }, 'default')]
const endpointsOf = (name: string) => [
  endpoints('kubernetes', [], 'default'),
  endpoints(name, ['db-0']),
  endpoints('web', ['web-0']),
]
const alias = service('alias', {}, { externalName: 'orders.production.svc.cluster.local' })

/** The provider's Service, the name by which it is called, and what else is exported. */
const EXPORTS: Record<string, [name: string, called: string, others: object[]]> = {
  'its own name': ['db', 'db', []],
  'its name and a suffix': ['db-rw', 'db-rw', []],
  'another name': ['orders', 'orders', []],
  'another name, with Endpoints': ['orders', 'orders', endpointsOf('orders')],
  'an alias': ['orders', 'alias', [alias]],
  'an alias, with Endpoints': ['orders', 'alias', [alias, ...endpointsOf('orders')]],
}

/**
 * A removed Service leaves no trace if all of these hold: it is only named by a bare word, that word is the name of no
 * workload, and the dump has no Endpoints of that name. `STORE=orders` then reads exactly like `STORE=memory`.
 */
const leavesNoTrace = (how: string, exported: string) =>
  ['a bare word', 'an argument'].includes(how) && /^another name$|^an alias/.test(exported)

export const listRemovable = (items: readonly Item[]) =>
  items.filter(({ kind }) => /^(?:Service|ConfigMap|Endpoints)$/.test(kind))

const withProviders = (title: string, name: string, others: object[]) =>
  Object.entries(PROVIDERS).map(([what, [provider, spec]]): NamedDump => {
    const services = [service(name, { app: 'db' }, { clusterIP: IP, ...spec }), service('web', { app: 'web' })]
    return [`${what}, ${title}`, [...NODES, ...API, ...provider, ...services, ...others] as Item[]]
  })

const callersWhere = (hasTrace: boolean) =>
  Object.entries(REFERENCES).flatMap(([how, callerOf]) =>
    Object.entries(EXPORTS)
      .filter(([exported]) => leavesNoTrace(how, exported) !== hasTrace)
      .flatMap(([exported, [name, called, others]]) =>
        withProviders(`by ${exported} in ${how}`, name, [...callerOf(called), ...others]),
      ),
  )

const IP = '198.51.100.9'
export const CALLERS_BY_IP = [
  ...withProviders('by its IP in a variable', 'orders', webDeployment(withVariables({ STORE: IP }), ['b'])),
  ...withProviders('by its IP in a volume', 'orders', webDeployment({ volumes: [{ nfs: { server: IP } }] }, ['b'])),
]

/** The alias is in the caller's namespace, and leads out of it. */
export const CALLERS_FROM_AFAR = withProviders('by an alias in another namespace', 'orders', [
  ...replaceInJson(REFERENCES['a URL']('alias'), namespace, 'shop'),
  extend(alias, 'metadata', { namespace: 'shop' }),
  ...endpointsOf('orders'),
])

export const CALLERS = [...callersWhere(true), ...CALLERS_BY_IP, ...CALLERS_FROM_AFAR]
export const UNTRACEABLE_CALLERS = callersWhere(false)
