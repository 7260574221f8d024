import { describe, expect, it } from 'vitest'
import {
  auditWebWithoutSiteA,
  cloudNativePg,
  NODES,
  replaceInJson,
  service,
  setupOf,
  statefulSet,
  withLabels,
  withVariables,
} from '../../tests/support/sim/audit/cluster.ts'
import { listFixes } from './wording/advice.ts'
import { auditCluster } from './audit.ts'
import { CAUSES } from './wording/causes.ts'
import { createWorkload } from './example.ts'

const web = (variables: Record<string, string>) => createWorkload('Deployment', 'web', ['b'], withVariables(variables))
const outcomeOf = (objects: object[], variables: Record<string, string> = { DB_HOST: 'db-ro' }) =>
  auditWebWithoutSiteA([...objects, ...web(variables)]).outcome

/** In every layout, the first pod is the primary. */
const labelled = (labels: object, key: string, primary: string, replica: string) => (nodes: string) => [
  ...statefulSet('db', nodes, 'store', labels).map((object, i) =>
    i >= 1 && i <= nodes.length ? withLabels(object, { [key]: i === 1 ? primary : replica }) : object,
  ),
  service('db-ro', { app: 'db', [key]: replica }),
]
const cnpg = (nodes: string) => [
  ...cloudNativePg(nodes),
  service('db-rw', { 'cnpg.io/cluster': 'db', 'cnpg.io/instanceRole': 'primary' }),
  service('db-ro', { 'cnpg.io/cluster': 'db', 'cnpg.io/instanceRole': 'replica' }),
]
const resource = (kind: string, name: string, spec: object) => ({
  apiVersion: 'postgresql.cnpg.io/v1',
  kind,
  metadata: { namespace: 'production', name },
  spec,
})
const crunchyLabels = (role: string) => ({
  'postgres-operator.crunchydata.com/cluster': 'db',
  'postgres-operator.crunchydata.com/role': role,
})
const crunchy = (nodes: string) => [
  ...[...nodes].flatMap((node, i) =>
    statefulSet(`db-${'xyz'[i]}`, node, 'store', {
      ...crunchyLabels(i === 0 ? 'master' : 'replica'),
      'postgres-operator.crunchydata.com/instance': 'xyz'[i],
    }),
  ),
  service('db-ro', crunchyLabels('replica')),
]
const mariadb = (nodes: string) => [
  ...statefulSet('db', nodes, 'mariadb').map((object, i) =>
    i === 1 ? withLabels(object, { 'statefulset.kubernetes.io/pod-name': 'db-0' }) : object,
  ),
  service('db-primary', { 'app': 'db', 'statefulset.kubernetes.io/pod-name': 'db-0' }),
  service('db-secondary', {}),
  service('db-ro', {}, { externalName: 'db-secondary.production.svc' }),
]

describe.each([
  ['CloudNativePG', cnpg],
  ['Zalando', labelled({ 'application': 'spilo', 'cluster-name': 'db' }, 'spilo-role', 'master', 'replica')],
  ['Crunchy and Percona', crunchy],
  ['MOCO', labelled({}, 'moco.cybozu.com/role', 'primary', 'replica')],
  ['Opstree’s Redis', labelled({}, 'redis-role', 'master', 'slave')],
  ['mariadb-operator', mariadb],
])('the Service of the replicas of %s', (_, database) => {
  it.each([
    ['its only replica is lost', 'ba'],
    ['all its replicas are lost', 'baa'],
    ['its last replica is promoted', 'aab'],
  ])('stops its clients when %s', (_, nodes) => {
    expect(outcomeOf(database(nodes))).toBe('down')
  })

  it.each(['bab', 'abb'])('keeps a replica on %s', nodes => {
    expect(outcomeOf(database(nodes))).toMatch(/serving|recovers|conditional/)
  })
})

it('stops the clients of replicas that have their own StatefulSet, as in Bitnami’s charts', () => {
  const part = (name: string, node: string) => statefulSet(name, node, 'postgresql', { component: name })
  expect(outcomeOf([...part('primary', 'b'), ...part('read', 'a'), service('db-ro', { component: 'read' })])).toBe(
    'down',
  )
})

it.each<[Record<string, string>, string]>([
  [{ DB_HOST: 'db-rw' }, 'conditional'],
  [{ DB_HOST: 'db-rw', DB_READ_HOST: 'db-ro' }, 'down'],
  [{ DB_HOST: 'db-ro:5432,db-rw:5432' }, 'conditional'],
])('without a replica, a client with %j is %s', (variables, outcome) => {
  expect(outcomeOf(cnpg('ba'), variables)).toBe(outcome)
})

it.each(['pool-ro', 'pool-rw'])('doubts the replicas behind the Pooler %s, which the dump lacks', name => {
  const labels = { 'cnpg.io/cluster': 'db', 'cnpg.io/poolerName': name }
  const pooler = createWorkload('Deployment', 'web', ['b'], { containers: [{ image: 'pgbouncer' }] }, { labels })
  const { reason, outcome } = auditWebWithoutSiteA([...cnpg('ab'), ...pooler])
  expect([outcome, reason.includes('réplicas')]).toEqual(['conditional', true])
})

it.each([
  ['reads', { type: 'ro' }, 'baa', 'down'],
  ['reads', { type: 'ro' }, 'ab', 'down'],
  ['pool-rw', { type: 'ro' }, 'baa', 'down'],
  ['reads', { type: 'ro' }, 'bab', 'serving'],
  ['reads', { type: 'r' }, 'baa', 'serving'],
  ['pool', {}, 'baa', 'serving'],
  ['pool', null, 'baa', 'conditional'],
  ['pool', null, 'bab', 'serving'],
  ['pool-rw', null, 'baa', 'conditional'],
])('a client of the Pooler %s, exported as %j, with instances on %s, is %s', (name, spec, nodes, outcome) => {
  const labels = { 'cnpg.io/cluster': 'db', 'cnpg.io/poolerName': name }
  const objects = [
    ...cnpg(nodes),
    resource('Cluster', 'db', { instances: nodes.length }),
    ...(spec ? [resource('Pooler', name, spec)] : []),
    ...createWorkload('Deployment', name, ['b'], { containers: [{ image: 'pgbouncer' }] }, { labels }),
    service(name, labels),
  ]
  expect(outcomeOf(objects, { DB_HOST: name })).toBe(outcome)
})

it.each([
  ['db', 'baa', 'bab', 'down'],
  ['other', 'baa', 'bab', 'serving'],
  ['db', 'bab', 'baa', 'serving'],
  ['other', 'bab', 'baa', 'down'],
])('a read-only Pooler of %s, with db on %s and other on %s, is %s', (cluster, dbNodes, otherNodes, outcome) => {
  const other = replaceInJson(cloudNativePg(otherNodes), '"db', '"other')
  const labels = { 'cnpg.io/cluster': cluster, 'cnpg.io/poolerName': 'pool' }
  const pooler = createWorkload('Deployment', 'web', ['b'], { containers: [{ image: 'pgbouncer' }] }, { labels })
  const objects = [
    ...cloudNativePg(dbNodes),
    ...other,
    ...pooler,
    resource('Cluster', cluster, {}),
    resource('Pooler', 'pool', { type: 'ro' }),
  ]
  expect(auditWebWithoutSiteA(objects).outcome).toBe(outcome)
})

it('advises reading through another Service', () => {
  const report = auditCluster(setupOf([...NODES, ...cnpg('ab'), ...web({ DB_HOST: 'db-ro' })]))
  expect(listFixes(report)[0]).toMatchObject({ advice: CAUSES['no-replica'].advice, names: 'production/web' })
})
