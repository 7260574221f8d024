/** A single pod on site A, behind a Service. Verdicts are model-labelled. */
import { describe, expect, it } from 'vitest'
import {
  auditWithoutSiteA,
  NODES,
  NOT_READY,
  replaceInJson,
  service,
  setupOf,
} from '../../tests/support/sim/audit/cluster.ts'
import { adviceOf } from './wording/advice.ts'
import { auditCluster } from './audit.ts'
import { CAUSES } from './wording/causes.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'
import { formatReport } from './wording/text-report.ts'
import type { Answers } from './model/types.ts'

const EMPTY_DIR = { volumes: [{ emptyDir: {} }] }
const single = (containers: object[], storage: object = EMPTY_DIR, kind = 'Deployment') => [
  ...createWorkload(kind, 'db', ['a'], { ...storage, containers }),
  service('db', { app: 'db' }),
]
const lineOf = (objects: object[], answers?: Answers) =>
  auditWithoutSiteA(objects, answers).applications.find(({ name }) => name === 'db')!
const reportOf = (objects: object[], answers?: Answers) => auditCluster(setupOf([...NODES, ...objects], answers))
const RESTARTS_EMPTY = { outcome: 'conditional', caveats: expect.arrayContaining(['ephemeral-data']) }

it.each([
  'registry.example:5000/rhel9/postgresql-16:1',
  'sclorg/mysql-80-c9s',
  'rhel8/mariadb-1011@sha256:0a',
  'pgvector/pgvector:pg17',
  'percona/percona-distribution-postgresql',
  'percona/percona-server',
  'mongodb/mongodb-community-server',
  'mysql/community-server:8.4',
  'mssql/server:2022-latest',
  'database/free',
  'neo4j',
  'rabbitmq:4',
])('doubts %s without a volume', image => expect(lineOf(single([{ image }]))).toMatchObject(RESTARTS_EMPTY))

it('knows SQL Server by its port when a mirror has dropped its folder', () => {
  expect(lineOf(single([{ image: 'server', ports: [{ containerPort: 1433 }] }]))).toMatchObject(RESTARTS_EMPTY)
})

it.each(['rhel9/redis-7', 'acme/server', 'postgrest', 'mongo-express', 'mysql-client'])(
  'lets %s restart without a volume',
  image => expect(lineOf(single([{ image }])).outcome).toBe('recovers'),
)

it.each(['linkerd-proxy', 'vector'])('finds a database behind the sidecar %s', name => {
  const containers = [name, 'postgresql-15'].map(image => ({ name: image, image }))
  expect(lineOf(single(containers))).toMatchObject(RESTARTS_EMPTY)
})

it('does not take a backup sidecar for a database', () => {
  expect(lineOf(single([{ image: 'web' }, { name: 'backup', image: 'postgres' }])).outcome).toBe('recovers')
})

const shell = (script: string) => ['/bin/sh', '-ec', script]
const WEB = { name: 'web', image: 'web' }
const CRUISE_CONTROL = { image: 'strimzi/kafka', args: ['/opt/cruise-control/cruise_control_run.sh'] }

it.each<[string, object[], string?]>([
  ['Cruise Control', [{ ...CRUISE_CONTROL, ports: [{ containerPort: 9090 }] }]],
  ['Kafka Exporter', [{ name: 'bus-kafka-exporter', image: 'strimzi/kafka' }]],
  ['Kafka Connect', [{ image: 'kafka', command: ['bin/connect-distributed.sh', 'connect.properties'] }]],
  ['Solr’s exporter', [{ image: 'solr', command: ['/opt/solr/bin/solr-exporter'] }]],
  ['an idle client', [{ image: 'postgres', command: ['sleep', 'infinity'] }]],
  ['a loop of queries', [{ image: 'mysql', command: shell('while true; do mysql -h mysql < a.sql 2>&1; done') }]],
  ['a client of etcd', [{ image: 'etcd', command: shell('etcdctl defrag && sleep 1d') }]],
  ['a client that waits for a signal', [{ image: 'kafka', command: shell('trap : TERM; sleep 9d & wait') }]],
  ['a client with a script of its own', [{ name: 'kafka-client', image: 'kafka', command: ['/loop.sh'] }]],
  ['a loop of copies', [{ image: 'postgres', command: shell('for i in a b; do pg_dump $i | pg_restore; done') }]],
  ['a client behind a wrapper', [{ image: 'mongo', command: shell('nice -n 9 mongoexport &> log') }]],
  ['a sidecar that copies the files', [WEB, { image: 'postgres', command: ['pg_basebackup', '-h', 'postgres'] }]],
  ['a script with comments', [{ image: 'postgres', command: shell('#!/bin/sh\n# Daily\npg_dump # All tables') }]],
  ['a sidecar that uploads', [WEB, { image: 'postgres', command: shell('pg_dump > a 2>&1 && aws s3 cp a s3://b') }]],
  ['a Job', [{ image: 'postgres' }], 'Job'],
  ['a client sidecar', [WEB, { image: 'postgres', command: shell('while sleep 9; do pg_dump -U postgres; done') }]],
  ['a sidecar with a script of its own', [WEB, { name: 'purge', image: 'postgres', command: ['/purge.sh'] }]],
  ['a cache sidecar', [WEB, { image: 'redis', ports: [{ containerPort: 6379 }] }]],
])('does not take %s for a database', (_, containers, kind) => {
  expect(lineOf(single(containers, EMPTY_DIR, kind))).toMatchObject({ outcome: 'recovers', cause: 'one-site' })
})

it.each<[string, object[]]>([
  ['a broker', [{ image: 'strimzi/kafka', args: ['/opt/kafka/kafka_run.sh'] }]],
  ['options only', [WEB, { image: 'postgres', args: ['-c', 'archive_command=cp a b; pg_dump'] }]],
  ['an unknown script', [{ image: 'postgres', command: shell('sleep 5; /opt/go.sh') }]],
  ['a client before it', [{ image: 'postgres', command: shell('psql -h old; exec postgres') }]],
  ['a client after it', [{ image: 'postgres', command: shell('/opt/go.sh & psql -f a.sql; wait') }]],
  ['a client, then an unknown script', [{ image: 'postgres', command: shell('pg_isready -h old; exec /opt/go.sh') }]],
  ['a wrapper', [{ name: 'tools', image: 'postgres', command: ['env', 'TZ=UTC', 'postgres'] }]],
  ['a wrapper and a client', [WEB, { image: 'postgres', command: shell('nohup postgres & psql -f a.sql; wait') }]],
  ['another user and a client', [WEB, { image: 'mysql', command: shell('runuser -u db mysqld & mysql; wait') }]],
  ['a background job before it', [{ image: 'postgres', command: shell('sleep 5&postgres') }]],
  ['a script that also names a dump', [{ image: 'postgres', command: ['/restore-from-dump.sh'] }]],
  ['a script that also names a tool', [{ image: 'postgres', command: ['/start-with-exporter.sh'] }]],
  ['a quoted #', [{ image: 'postgres', command: shell('echo "boot #1"; exec postgres') }]],
  ['a background script and a client', [WEB, { image: 'mongo', command: shell('/opt/go.sh & mongosh a.js; wait') }]],
  ['a name that ends like a tool’s', [{ name: 'kafka-franceconnect', image: 'kafka' }]],
  ['the name of another program’s tool', [{ name: 'shop-connect', image: 'solr' }]],
  [
    'a start hook',
    [{ image: 'mysql', command: ['sleep', '1d'], lifecycle: { postStart: { exec: { command: ['/opt/go.sh'] } } } }],
  ],
  ['an init script', [{ image: 'mysql', command: shell('/etc/init.d/mysql start && tail -f /dev/null') }]],
  ['a piped script', [{ image: 'postgres', command: shell('cat /opt/go.sh | bash') }]],
  ['only the name of a tool', [{ name: 'postgres-dump', image: 'postgres' }]],
  ['its usual port', [{ image: 'postgres', command: ['sleep', '1d'], ports: [{ containerPort: 5432 }] }]],
  ['an application before it', [WEB, { name: 'store', image: 'postgres' }]],
  ['a script, beside an application', [WEB, { name: 'store', image: 'postgres', command: ['/opt/go.sh'] }]],
])('still sees a database with %s', (_, containers) => expect(lineOf(single(containers))).toMatchObject(RESTARTS_EMPTY))

it('judges a set of tools as it does with any other image', () => {
  const connect = (image: string) => {
    const containers = [{ image, args: ['/opt/kafka/kafka_connect_run.sh'] }]
    return lineOf([createNode('c', 'C'), ...createWorkload('StrimziPodSet', 'db', ['a', 'b', 'c'], { containers })])
  }
  expect(connect('strimzi/kafka')).toEqual(connect('acme'))
})

it('does not say that a database in a folder of the node has no disk', () => {
  const { caveats } = lineOf(single([{ image: 'postgres' }], { volumes: [{ hostPath: { path: '/srv/db' } }] }))
  expect(caveats).toContain('local-disk')
  expect(caveats).not.toContain('ephemeral-data')
})

it('says that an emptyDir does not come back, since an unknown program may keep files there', () => {
  const objects = single([{ image: 'registry:3' }])
  expect(lineOf(objects).outcome).toBe('recovers')
  expect(formatReport(reportOf(objects), [])).toContain('emptyDir')
})

describe('the advice to add a pod', () => {
  const { advice } = CAUSES['one-site']
  const FAILOVER = { failover: 'all', witness: 'elsewhere', storageSurvives: true } as const
  const withVolume = (image: string, kind: string) => [
    ...single([{ image }], mountClaim('data'), kind),
    ...createVolume('data'),
  ]

  const SECOND_NODE = createNode('a2', 'A')
  const onVolume = (name: string, nodes: string[], kind = 'Deployment') =>
    createWorkload(kind, name, nodes, mountClaim('data'))
  const unreadyOnSecondNode = (object: { spec?: { nodeName?: string } }) =>
    object.spec?.nodeName === 'a2' ? { ...object, ...NOT_READY } : object
  const NFS_VOLUME = replaceInJson(createVolume('data'), '"accessModes"', '"nfs":{"server":"nas"},"accessModes"')

  it('is given for a stateless program', () => {
    expect(formatReport(reportOf(single([{ image: 'web' }])), [])).toContain(advice)
  })

  it.each<[string, object[]]>([
    [
      'several pods of a database',
      createWorkload('Deployment', 'db', ['a', 'a'], { containers: [{ image: 'redis' }] }),
    ],
    ['a ReadWriteMany volume', replaceInJson(withVolume('gitea', 'Deployment'), 'ReadWriteOnce', 'ReadWriteMany')],
  ])('is given for %s', (_, objects) => {
    expect(auditWithoutSiteA(objects, FAILOVER).applications).toMatchObject([{ cause: 'one-site' }])
  })

  it.each([
    ['its own pods', onVolume('db', ['a', 'a2'])],
    ['its own pods, two of which share a node', onVolume('db', ['a', 'a', 'a2'])],
  ])('is given if a ReadWriteOnce volume is already mounted on several nodes by %s', (_, objects) => {
    const line = lineOf([SECOND_NODE, ...objects, ...NFS_VOLUME], { storageSurvives: true })
    expect(line).toMatchObject({ outcome: 'recovers', cause: 'one-site' })
  })

  it('leaves room for a shared volume when another application mounts it on another site', () => {
    const objects = [...onVolume('db', ['a']), ...onVolume('worker', ['b']), ...NFS_VOLUME]
    const report = formatReport(reportOf(objects, { storageSurvives: true }), [])
    expect(report).not.toMatch(/nœud porte les données|répliquez/i)
    expect(report).toContain('partager un volume')
  })

  it.each<[string, object[], Answers?]>([
    ['without a volume', single([{ image: 'postgres' }])],
    ['without a Service', single([{ image: 'postgres' }]).slice(0, -1)],
    ['that is a cache', single([{ image: 'redis' }])],
    ['whose VM restarts', withVolume('mysql-80', 'Deployment'), FAILOVER],
    ['that is an unknown StatefulSet', withVolume('acme', 'StatefulSet'), FAILOVER],
    ['that is any program on a ReadWriteOnce volume', withVolume('gitea', 'Deployment'), FAILOVER],
    [
      'whose pods share a ReadWriteOnce volume',
      [...createWorkload('Deployment', 'db', ['a', 'a'], mountClaim('data')), ...createVolume('data')],
      FAILOVER,
    ],
    [
      'whose other pod still waits for the volume on another node',
      [SECOND_NODE, ...onVolume('db', ['a', 'a', 'a2']).map(unreadyOnSecondNode), ...NFS_VOLUME],
      { storageSurvives: true },
    ],
    ...['Job', 'Deployment'].map((kind): [string, object[], Answers] => [
      `whose volume a ${kind} of another node mounts too`,
      [SECOND_NODE, ...onVolume('db', ['a']), ...onVolume('backup', ['a2'], kind), ...NFS_VOLUME],
      { storageSurvives: true },
    ]),
  ])('is never given for a database %s', (_, objects, answers) => {
    const report = reportOf(objects, answers)
    const zone = report.zones.find(each => each.zone === 'A')!
    const line = zone.applications.find(({ name }) => name === 'db')!
    expect(line.cause).toBe(line.caveats.includes('ephemeral-data') ? 'lost-data' : 'lone-database')
    expect(adviceOf(zone, 3, line)!.advice).not.toBe(advice)
    expect(formatReport(report, [])).not.toContain(advice)
  })
})
