/** A store on three sites is safe on a fact about its own data, and on nothing else. Verdicts are model-labelled. */
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { extend, NODES, replaceInJson, service, setupOf, withLabels } from '../../tests/support/sim/audit/cluster.ts'
import { adviceOf } from './wording/advice.ts'
import { auditSite } from './audit.ts'
import { CAVEATS } from './wording/caveats.ts'
import { createNode, createVolume, createWorkload, mountClaim } from './example.ts'

const RELEASE = { 'app.kubernetes.io/instance': 'shop' }
const ROLES = 'KAFKA_PROCESS_ROLES=broker,controller'
const COPIES = 'KAFKA_DEFAULT_REPLICATION_FACTOR=3 KAFKA_MIN_INSYNC_REPLICAS=2'

/** A container, from its image followed by its variables and its arguments. */
function running(line: string, ...mounts: string[]) {
  const [image, ...words] = line.split(' ')
  const variables = words.filter(word => /^\w.*=/.test(word))
  return {
    image,
    env: variables.map(word => word.split('=')).map(([name, value]) => ({ name, value })),
    args: words.filter(word => !variables.includes(word)),
    volumeMounts: mounts.map(name => ({ name })),
  }
}

function store(containers: object[], { name = 'db', nodes = 'bac', file = '', initContainers = [] as object[] } = {}) {
  const volumesOf = (i: number) => [
    { name: 'data', persistentVolumeClaim: { claimName: `${name}-${i}` } },
    { name: 'file', configMap: { name } },
  ]
  const spec = (i: number) => ({ containers, initContainers, volumes: volumesOf(i) })
  return [
    ...createWorkload('StatefulSet', name, [...nodes], spec, { labels: RELEASE }),
    ...[...nodes].flatMap((node, i) => createVolume(`${name}-${i}`, [node.toUpperCase()])),
    { kind: 'ConfigMap', metadata: { namespace: 'production', name }, data: { file } },
    service(name, { app: name }),
  ]
}
const client = (line: string, i = 0) =>
  createWorkload('Deployment', `client${i}`, ['b'], { containers: [running(`${line} HOST=db`)] }, { labels: RELEASE })
const zoneOf = (objects: object[]) => auditSite(setupOf([...NODES, createNode('c', 'C'), ...objects]), 'A')
const lineOf = (objects: object[], name = 'db') =>
  zoneOf(objects).applications.find(line => line.workloads?.includes(name))!

describe.each([
  ['semitechnologies/weaviate RAFT_JOIN=db-0,db-1,db-2', 'REPLICATION_MINIMUM_FACTOR=3'],
  ['minio http://db-{0...2}.db/data{0...1}', 'MINIO_STORAGE_CLASS_STANDARD=EC:2'],
  ['mongo', '--replSet rs0'],
  ['redis', '--replicaof db-0.db 6379'],
  ['mysql', 'MYSQL_MASTER_HOST=db-0.db'],
  ['mimir', '-ingester.ring.replication-factor=3'],
  ['acme --raft-addr=:7000', 'ACME_REPLICATION_FACTOR=3'],
])('%s with %s', (program, fact) => {
  it('is safe if the setting is its own, even beside a sidecar', () => {
    const own = `${program} ${fact}`
    const pods = [[running(own)], [running('jmx-exporter'), running(own)], [running('tool'), running(own, 'data')]]
    expect(pods.map(pod => lineOf(store(pod)).outcome)).toEqual(pods.map(() => 'serving'))
  })

  it('is conditional without it, or if it is that of a client or a sidecar', () => {
    const dumps = [
      store([running(program)]),
      [...store([running(program)]), ...client(`tool ${fact}`)],
      store([running(program), running(`exporter ${fact}`)]),
      store([running(`tool ${fact}`), running(program)]),
      store([running(program, 'data'), running('tool', 'file')], { file: fact }),
    ]
    expect(dumps.map(dump => lineOf(dump).outcome)).toEqual(dumps.map(() => 'conditional'))
  })
})

it.each([
  ['hashicorp/consul:1.20 agent -server', 'serving'],
  ['registry.test:5000/rqlite/rqlite@sha256:00', 'serving'],
  ['openbao', 'serving'],
  ['rqlite -raft-non-voter=true', 'conditional'],
  ['consul-exporter --raft', 'conditional'],
  ['dgraph --raft idx=1', 'conditional'],
  ['weaviate REPLICATION_FACTOR=3', 'conditional'],
  ['acme CONSENSUS=paxos', 'conditional'],
  ['acme METADATA_REPLICATION_FACTOR=3', 'conditional'],
  ['acme NUMBER_OF_REPLICAS=3', 'conditional'],
  ['acme REPLICATION_FACTOR=3 WRITE_QUORUM=3', 'conditional'],
  ['acme REPLICATION_FACTOR=3 MIN_INSYNC_REPLICAS=3', 'conditional'],
  [`apache/kafka:4.1.0 ${ROLES} ${COPIES}`, 'conditional'],
  ['elasticsearch node.roles=master,data index.number_of_replicas=1', 'conditional'],
  ['rabbitmq -rabbit default_queue_type quorum', 'conditional'],
  ['acme DEFAULT_REPLICATION_FACTOR=3', 'conditional'],
  ['qdrant QDRANT__STORAGE__COLLECTION__REPLICATION_FACTOR=3', 'conditional'],
  ['acme REPLICATION_FACTOR=3 LOG_REPLICATION_FACTOR=auto', 'conditional'],
  ['loki -common.replication-factor=2', 'conditional'],
  ['cassandra allocate_tokens_for_local_replication_factor=3', 'conditional'],
  ['redis --replicaof db-0.db 6379 --min-replicas-to-write 2', 'conditional'],
  [`kafka ${ROLES} KAFKA_CONFLUENT_BALANCER_REPLICATION_FACTOR=3`, 'conditional'],
])('%s is %s', (line, outcome) => {
  expect(lineOf(store([running(line)])).outcome).toBe(outcome)
})

it.each([
  ['common:\n  replication_factor: 3', 'serving'],
  ['metadata:\n  replication_factor: 3', 'conditional'],
  ['[raft]\nreplication-factor = 3', 'conditional'],
  ['{"meta": {"replication_factor": 3}}', 'conditional'],
])('an unknown program whose file has %j is %s', (file, outcome) => {
  expect(lineOf(store([running('acme')], { file })).outcome).toBe(outcome)
})

it('reads the file that an init container prepares, but not its arguments', () => {
  const initContainers = [running('tool --create --replication-factor 3', 'file')]
  const outcomeWith = (file: string) => lineOf(store([running('acme')], { initContainers, file })).outcome
  expect(['replication.factor=3', ''].map(outcomeWith)).toEqual(['serving', 'conditional'])
})

it.each(['consul', 'etcd', 'zookeeper', 'redis-sentinel'])('%s as a sidecar proves nothing', sidecar => {
  expect(lineOf(store([running(sidecar), running('weaviate')])).outcome).toBe('conditional')
})

it.each([`apache/kafka:4.1.0 ${ROLES}`, 'registry.test:5000/cp-kafka@sha256:00', 'cp-server', `acme ${ROLES}`])(
  'checks the internal topics of %s without a label',
  program => {
    expect(lineOf(store([running(`${program} ${COPIES} KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=2`)]))).toMatchObject({
      kind: 'Kafka',
      name: 'db',
      outcome: 'conditional',
      summary: expect.stringContaining('offsets.topic.replication.factor'),
    })
  },
)

it.each(['kafka-exporter', 'kafka-ui', 'cp-kafka-connect'])('does not take %s for Kafka', image => {
  expect(lineOf(store([running(image)])).kind).toBe('StatefulSet')
})

it.each([
  [['vminsert -replicationFactor=2'], 'serving'],
  [['vminsert -replicationFactor=2', 'vmselect'], 'serving'],
  [['vminsert', 'vmselect -replicationFactor=2'], 'conditional'],
  [['vminsert -replicationFactor=2', 'vminsert'], 'conditional'],
  [['tool -replicationFactor=2'], 'conditional'],
])('vmstorage behind %j is %s', (clients, outcome) => {
  expect(lineOf([...store([running('vmstorage')]), ...clients.flatMap(client)]).outcome).toBe(outcome)
})

it.each(['weaviate', 'postgresql-16', 'acme RAFT_JOIN=db', `kafka ${ROLES}`])(
  '%s may hold data without a claim',
  line => {
    const spec = { containers: [running(line)], volumes: [{ emptyDir: {} }] }
    expect(lineOf(createWorkload('StatefulSet', 'db', [...'abc'], spec)).outcome).toBe('conditional')
  },
)

it.each([
  ['postgres', [{ emptyDir: {} }], 'a', 'conditional'],
  ['mariadb', [], 'a', 'conditional'],
  ['mongo', [], 'a', 'conditional'],
  ['minio', [{ emptyDir: {} }], 'a', 'conditional'],
  ['postgres', [], 'b', 'serving'],
  ['redis', [{ emptyDir: {} }], 'a', 'recovers'],
  ['postgres-exporter', [], 'a', 'recovers'],
])('a single %s with the volumes %j, on %s, is %s', (image, volumes, node, outcome) => {
  const workload = createWorkload('Deployment', 'db', [node], { containers: [running(image)], volumes })
  const line = lineOf([...workload, service('db', { app: 'db' })])
  expect(line.outcome).toBe(outcome)
  expect(line.summary.includes(CAVEATS['ephemeral-data'].short)).toBe(outcome === 'conditional')
})

it('says that the writes of a Redis stop with its fixed primary', () => {
  expect(lineOf(store([running('redis --replicaof db-0.db 6379')], { nodes: 'abc' }))).toMatchObject({
    outcome: 'conditional',
    summary: expect.stringMatching(/primaire.*écritures/),
    assumption: undefined,
  })
})

it('follows a fixed primary in another StatefulSet', () => {
  const replicas = store([running('redis REDIS_MASTER_HOST=db-master-0.db')], { name: 'db-replicas', nodes: 'abc' })
  const outcomeWith = (nodes: string) =>
    lineOf([...replicas, ...store([running('redis')], { name: 'db-master', nodes })], 'db-replicas').outcome
  expect(['a', 'b'].map(outcomeWith)).toEqual(['conditional', 'serving'])
})

it.each([
  ['postgres-groups-merged', 'b', 'ventes', 'conditional'],
  ['vault-sealed-but-ready', 'b', 'coffre', 'down'],
  ['controller-shares-by-ordinal', 'a', 'livraison-controller', 'degraded'],
  ['daemonset-holds-data', 'a', 'photos', 'conditional'],
  ['kafka-default-is-not-a-topic', 'a', 'journal', 'conditional'],
  ['vault-audit-volume-is-no-quorum', 'a', 'coffre', 'conditional'],
  ['shell-function-taken-for-setting', 'a', 'sessions', 'recovers'],
  ['parity-without-scheme', 'a', 'seaux', 'serving'],
  ['gateway-outlives-its-storage', 'a', 'photos', 'down'],
  ['node-logs-taken-for-data', 'a', 'tarifs', 'conditional'],
  ['scanner-stops-its-registry', 'a', 'depot-core', 'conditional'],
  ['lone-primaries-taken-for-shards', 'a', 'paie-postgresql', 'serving'],
  ['data-in-a-folder-named-log', 'a', 'tarifs', 'conditional'],
])('the reported dump %s, without %s, leaves %s %s', (dump, site, name, outcome) => {
  const archive = readFileSync(new URL('reported-cases.json.br', import.meta.url))
  const dumps = JSON.parse(brotliDecompressSync(archive).toString()) as Record<string, object>
  const { applications } = auditSite(setupOf([dumps[dump]], { etcd: 'managed' }), site)
  expect(applications.find(line => line.name === name)?.outcome).toBe(outcome)
})

it.each([
  ['acme', 'conditional'],
  ['other', 'serving'],
])('when a neighbour that runs %s is lost, the primary of the unknown program acme is %s', (program, outcome) => {
  const [controller, first, ...rest] = store([running('acme')], { nodes: 'bb' })
  const neighbour = replaceInJson(store([running(program)], { name: 'orders', nodes: 'aa' }), 'shop', 'sales')
  expect(lineOf([controller, withLabels(first, { role: 'primary' }), ...rest, ...neighbour]).outcome).toBe(outcome)
})

it.each([
  ['shop', 'sales', 'postgres', 'serving'],
  ['shop', 'sales', 'postgres REPLICATION_MODE=slave', 'serving'],
  ['', '', 'postgres', 'serving'],
  ['shop', 'shop', 'postgres', 'conditional'],
  ['', '', 'postgres REPLICATION_MODE=slave', 'conditional'],
  ['shop', 'sales', 'postgres --shard=1', 'conditional'],
])('a lone primary of the release "%s", beside a lost one of "%s" that runs %s, is %s', (own, other, line, outcome) => {
  function primary(name: string, node: string, release: string) {
    const [controller, pod, ...rest] = store([running(line)], { name, nodes: node })
    return [controller, withLabels(pod, { 'role': 'master', 'app.kubernetes.io/instance': release }), ...rest]
  }
  expect(lineOf([...primary('db', 'b', own), ...primary('orders', 'a', other)]).outcome).toBe(outcome)
})

it.each([
  [[3, 3], 'db', 'serving'],
  [[3, 1], 'db', 'conditional'],
  [[3, undefined], 'db', 'conditional'],
  [[3], 'other', 'conditional'],
])('with topics of %j copies in the cluster %s, Kafka is %s', (counts, cluster, outcome) => {
  const topics = counts.map(replicas => ({
    apiVersion: 'kafka.strimzi.io/v1beta2',
    kind: 'KafkaTopic',
    metadata: { namespace: 'production', labels: { 'strimzi.io/cluster': cluster } },
    spec: replicas && { replicas },
  }))
  expect(lineOf([...store([running(`kafka ${ROLES} ${COPIES}`)]), ...topics]).outcome).toBe(outcome)
})

it.each([
  ['spilo', { 'spilo-role': 'master' }, 1, 'serving'],
  ['spilo', { 'spilo-role': 'master' }, 2, 'conditional'],
  ['spilo', { 'spilo-role': 'master' }, 3, 'conditional'],
  ['redis --replicaof db-0.db 6379', { role: 'master' }, 2, 'conditional'],
  ['mongo --replSet rs0', { role: 'primary' }, 2, 'conditional'],
  ['mariadb-galera', { role: 'primary' }, 3, 'serving'],
  ['vault', { 'vault-active': 'true' }, 2, 'conditional'],
  ['vault', { 'vault-sealed': 'false' }, 3, 'serving'],
  ['openbao', { 'openbao-sealed': 'true' }, 1, 'down'],
])('%s with %j on %i pods is %s', (line, labels, count, outcome) => {
  const [controller, ...rest] = store([running(line)])
  const labelled = rest.map((each, i) => (i < count ? withLabels(each, labels) : each))
  expect(lineOf([controller, ...labelled]).outcome).toBe(outcome)
})

it.each([
  ['data', '', 'ab', 'down'],
  ['audit', '', 'ab', 'conditional'],
  ['audit', 'storage "raft" {', 'ab', 'down'],
  ['data', '{"storage": {"consul": {}}}', 'ab', 'conditional'],
  ['data', 'storage "s3" {}\nha_storage "raft" {}', 'ab', 'down'],
  ['data', 'storage "file" {', 'abc', 'conditional'],
])('Vault with the claim %s and the file %j, on %s, is %s', (claim, file, nodes, outcome) => {
  const objects = replaceInJson(store([running('vault')], { nodes, file }), 'claimName":"', `claimName":"${claim}-`)
  const volumes = [...nodes].flatMap((node, i) => createVolume(`${claim}-db-${i}`, [node.toUpperCase()]))
  expect(lineOf([...objects, ...volumes]).outcome).toBe(outcome)
})

describe('with folders of the nodes', () => {
  function workload(kind: string, paths: string[], containers: object[] = [running('acme', ...paths)], nodes = 'abc') {
    const volumes = paths.map(path => ({ name: path, hostPath: { path } }))
    return [service('db', { app: 'db' }), ...createWorkload(kind, 'db', [...nodes], { containers, volumes })]
  }

  it.each(['DaemonSet', 'Deployment'])('a %s needs a proof if it writes there, behind a Service', kind => {
    const needingProof = [
      workload(kind, ['/srv/db']),
      workload(kind, ['/var/lib/db', '/etc/localtime', '/dev', '/var/log/db']),
      workload(kind, ['/srv/db', '/var/log'], [running('acme', '/srv/db'), running('fluent-bit', '/var/log')]),
    ]
    const safe = [
      workload(kind, ['/srv/db']).slice(1),
      workload(kind, ['/srv/db'], [running('acme REPLICATION_FACTOR=3', '/srv/db')]),
      workload(kind, ['/srv/db'], [{ volumeMounts: [{ name: '/srv/db', readOnly: true }] }]),
      workload(kind, ['/usr/share/zoneinfo', '/var/lib/rook/ceph/log', '/var/lib/rook/ceph/crash']),
    ]
    expect(needingProof.map(each => lineOf(each).outcome)).toEqual(needingProof.map(() => 'conditional'))
    expect(safe.map(each => lineOf(each).outcome)).toEqual(safe.map(() => 'serving'))
  })

  describe.each([
    ['Deployment', 'abc'],
    ['Deployment', 'ab'],
    ['Deployment', 'a'],
    ['StatefulSet', 'aab'],
    ['DaemonSet', 'abc'],
  ])('a %s on %s', (kind, nodes) => {
    it.each([
      '/data/logs',
      '/data/kafka/log',
      '/log',
      '/srv/crash',
      '/tmp',
      '/usr/share/nginx/html',
      '/data/kubelet',
      '/var/lib/docker-registry',
      '/var/lib/rook/mon-a/data',
      '/srv/rook/exporter',
      '/run-data',
    ])('is asked about %s, and about no majority', path => {
      const line = lineOf(workload(kind, [path], undefined, nodes))
      expect(line).toMatchObject({
        outcome: 'conditional',
        summary: expect.stringContaining(path),
        reason: expect.stringContaining(path),
      })
      expect(line.caveats).not.toContain('quorum')
    })
  })

  it.each([
    '/ /etc/localtime /var/log/db /dev/shm',
    '/usr/share/zoneinfo/Europe/Paris /usr/share/ca-certificates',
    '/var/lib/kubelet/pods /var/lib/k0s/kubelet',
    '/var/lib/rook/exporter /var/lib/rook/rook-ceph/log /var/lib/rook/rook-ceph/crash',
  ])('a lone pod that mounts %s returns by itself', paths => {
    expect(lineOf(workload('Deployment', paths.split(' '), undefined, 'a')).outcome).toBe('recovers')
  })

  it.each(['acme --join=db', 'etcd', 'cassandra'])('%s is asked about its quorum first', line => {
    const objects = workload('Deployment', ['/data/logs'], [running(line, '/data/logs')], 'ab')
    expect(lineOf(objects)).toMatchObject({
      caveats: expect.arrayContaining(['quorum']),
      reason: expect.stringContaining('/data/logs'),
    })
    expect(adviceOf(zoneOf(objects), 3, lineOf(objects))?.advice).toBe(CAVEATS.quorum.check)
  })

  it('names the folder of a known product that restarts on another node', () => {
    const objects = workload('Deployment', ['/data/kafka/log'], [running(`kafka ${ROLES}`, '/data/kafka/log')], 'a')
    expect(lineOf(objects)).toMatchObject({
      kind: 'Kafka',
      outcome: 'conditional',
      reason: expect.stringContaining('/data/kafka/log'),
    })
  })

  it('names the folder of a PersistentVolume', () => {
    const [claim, volume] = createVolume('files')
    const objects = [
      ...createWorkload('Deployment', 'db', [...'abc'], mountClaim('files')),
      service('db', { app: 'db' }),
      claim,
      extend(volume, 'spec', { accessModes: ['ReadWriteMany'], hostPath: { path: '/mnt/files' } }),
    ]
    expect(lineOf(objects).summary).toContain('/mnt/files')
  })

  it('passes the doubt on to the clients, and prints no control character of a path', () => {
    const objects = [...workload('Deployment', ['/data/\u001B[2Jlogs']), ...client('web')]
    expect(lineOf(objects, 'client0').outcome).toBe('conditional')
    expect(lineOf(objects).summary).toContain('/data/\uFFFD[2Jlogs')
  })

  it.each(['/opt/docker/app/data', '/opt/containers/db'])('does not take %s for the folder of a node agent', path => {
    expect(lineOf(workload('DaemonSet', [path])).outcome).toBe('conditional')
  })

  it.each([
    '/var/lib/calico /var/run/calico',
    '/opt/cni/bin',
    '/var/lib/vector /var/log/',
    '/var/lib/docker/containers',
    '/var/lib/agent /proc',
    '/mnt/volumes /var/lib/kubelet/plugins',
  ])('the node agent that mounts %s stays safe behind a Service', paths => {
    expect(lineOf(workload('DaemonSet', paths.split(' '))).outcome).toBe('serving')
  })
})
