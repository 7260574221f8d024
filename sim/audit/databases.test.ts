/** A single pod on site A, behind a Service. Verdicts are model-labelled. */
import { describe, expect, it } from 'vitest'
import { auditWithoutSiteA, NODES, service, setupOf } from '../../tests/support/sim/audit/cluster.ts'
import { remedyOf } from './advice.ts'
import { auditCluster } from './audit.ts'
import { CAUSES } from './causes.ts'
import { createVolume, createWorkload, mountClaim } from './example.ts'
import { formatReport } from './text-report.ts'
import type { Answers } from './types.ts'

const EMPTY_DIR = { volumes: [{ emptyDir: {} }] }
const single = (containers: object[], storage: object = EMPTY_DIR, kind = 'Deployment') => [
  ...createWorkload(kind, 'db', ['a'], { ...storage, containers }),
  service('db', { app: 'db' }),
]
const lineOf = (objects: object[]) => auditWithoutSiteA(objects).applications.find(({ name }) => name === 'db')!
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
  const { remedy } = CAUSES['one-site']
  const FAILOVER = { failover: 'all', witness: 'elsewhere', storageSurvives: true } as const
  const withVolume = (image: string, kind: string) => [
    ...single([{ image }], mountClaim('data'), kind),
    ...createVolume('data'),
  ]

  it('is given for a stateless program', () => {
    expect(formatReport(reportOf(single([{ image: 'web' }])), [])).toContain(remedy)
  })

  it.each<[string, object[], Answers?]>([
    ['without a volume', single([{ image: 'postgres' }])],
    ['without a Service', single([{ image: 'postgres' }]).slice(0, -1)],
    ['that is a cache', single([{ image: 'redis' }])],
    ['whose VM restarts', withVolume('mysql-80', 'Deployment'), FAILOVER],
    ['that is an unknown StatefulSet', withVolume('acme', 'StatefulSet'), FAILOVER],
  ])('is never given for a database %s', (_, objects, answers) => {
    const report = reportOf(objects, answers)
    const zone = report.zones.find(each => each.zone === 'A')!
    const line = zone.applications.find(({ name }) => name === 'db')!
    expect(line.cause).toBe('lone-database')
    expect(remedyOf(zone, 3, line)!.remedy).not.toBe(remedy)
    expect(formatReport(report, [])).not.toContain(remedy)
  })
})
