/**
 * The replicated products that the audit recognises, from what their charts and operators put on a pod. To add one, add
 * an entry here and a row in `products.test.ts`. The first entry that matches wins.
 */
import type { Cause } from './causes.ts'
import type { Caveat } from './caveats.ts'

/**
 * A pod's labels, and under keys that no label can have: its workload's `$namespace`, `$kind`, `$name` and `$owner`
 * kind; each `$image`, `$container` and `$volume` type, one per line; and the variables of `KEPT_VARIABLES`.
 */
export type Traits = Readonly<Record<string, string>>

/** Alternatives, in each of which every pattern must match. A missing trait is the empty string. */
export type Matcher = readonly Readonly<Record<string, RegExp>>[]

export interface Product {
  readonly name: string
  /** The repository and the path in which the labels were read. */
  readonly source: string
  readonly members: Matcher
  /** The traits whose values name one installation in a namespace. By default, each workload is one. */
  readonly groupBy?: readonly string[]
  /** The members of which a majority must run, and the French for one and for several. */
  readonly voters?: Matcher
  readonly voterNouns?: readonly [string, string]
  readonly quorumCause?: Cause
  /** The members that hold data. */
  readonly copies?: Matcher
  readonly copyNouns?: readonly [string, string]
  readonly primary?: Matcher
  /**
   * What promotes a replica. `voters`: they do nothing else, so the primary can outlive their majority. `operator`: a
   * workload that needs the API. `api`: the members, whose primary steps down when it cannot renew its lock in the API.
   */
  readonly promotedBy?: 'voters' | 'operator' | 'api'
  readonly operator?: Matcher
  /** A setting that the dump does not show, and that matters once any copy is lost, or once most are. */
  readonly ifAnyCopyLost?: Caveat
  readonly ifMostCopiesLost?: Caveat
  /** The CSI drivers of the volumes that it serves. */
  readonly csiDriver?: RegExp
  readonly world?: 'kafka' | 'elasticsearch'
}

const NAME = 'app.kubernetes.io/name'
const INSTANCE = 'app.kubernetes.io/instance'
const COMPONENT = 'app.kubernetes.io/component'
const ALL: Matcher = [{}]
const STATEFUL = { $kind: /^StatefulSet$/ }

const KAFKA = {
  name: 'Kafka',
  voterNouns: ['contrôleur', 'contrôleurs'],
  quorumCause: 'kafka-quorum',
  copyNouns: ['broker', 'brokers'],
  ifAnyCopyLost: 'min-isr',
  world: 'kafka',
} as const

const SEARCH_ENGINE = {
  voterNouns: ['master', 'masters'],
  quorumCause: 'elastic-quorum',
  copyNouns: ['nœud de données', 'nœuds de données'],
  ifAnyCopyLost: 'awareness',
  world: 'elasticsearch',
} as const

const searchEngineCharts = (name: string, pattern: RegExp, repository: string): Product[] => [
  {
    ...SEARCH_ENGINE,
    name,
    source: `${repository}, templates/statefulset.yaml`,
    members: [{ ...STATEFUL, '$container': pattern, '$cluster.name': /./, '$node.roles': /./ }],
    groupBy: ['$cluster.name'],
    voters: [{ '$node.roles': /master|cluster_manager/ }],
    copies: [{ '$node.roles': /data/ }],
  },
  {
    ...SEARCH_ENGINE,
    name,
    source: `bitnami/charts, bitnami/${name.toLowerCase()}/templates`,
    members: [{ ...STATEFUL, [NAME]: pattern, [COMPONENT]: /^(?:master|data)$/ }],
    groupBy: [INSTANCE],
    voters: [{ [COMPONENT]: /master/ }],
    copies: [{ [COMPONENT]: /data/ }],
  },
]

const POSTGRESQL = {
  name: 'PostgreSQL',
  copies: ALL,
  copyNouns: ['instance', 'instances'],
  ifMostCopiesLost: 'synchronous',
} as const

const MONGODB = { name: 'MongoDB', voters: ALL, ifMostCopiesLost: 'synchronous' } as const

export const PRODUCTS: readonly Product[] = [
  {
    ...KAFKA,
    source: 'strimzi/strimzi-kafka-operator, operator-common/…/model/Labels.java',
    members: [{ 'strimzi.io/kind': /^Kafka$/, 'strimzi.io/name': /-(?:kafka|zookeeper)$/ }],
    groupBy: ['strimzi.io/cluster'],
    voters: [{ 'strimzi.io/controller-role': /true/ }, { 'strimzi.io/name': /-zookeeper$/ }],
    copies: [{ 'strimzi.io/name': /-kafka$/, 'strimzi.io/broker-role': /^(?:true)?$/ }],
  },
  {
    ...KAFKA,
    source: 'bitnami/charts, bitnami/kafka/templates',
    members: [{ ...STATEFUL, [NAME]: /^kafka$/ }],
    groupBy: [INSTANCE],
    voters: [{ [COMPONENT]: /^controller-eligible$/ }],
    // The chart's controllers are brokers too, unless a value that no label shows says otherwise.
    copies: ALL,
  },
  {
    name: 'ZooKeeper',
    source: 'bitnami/charts, bitnami/zookeeper/templates/statefulset.yaml',
    members: [
      { ...STATEFUL, [COMPONENT]: /^zookeeper$/ },
      { ...STATEFUL, $image: /^(?:cp-)?zookeeper$/m },
    ],
    voters: ALL,
  },
  {
    ...SEARCH_ENGINE,
    name: 'Elasticsearch',
    source: 'elastic/cloud-on-k8s, pkg/controller/elasticsearch/label/label.go',
    members: [{ 'elasticsearch.k8s.elastic.co/cluster-name': /./, 'elasticsearch.k8s.elastic.co/node-master': /./ }],
    groupBy: ['elasticsearch.k8s.elastic.co/cluster-name'],
    voters: [{ 'elasticsearch.k8s.elastic.co/node-master': /true/ }],
    copies: ['', '_hot', '_warm', '_cold', '_content'].map(tier => ({
      [`elasticsearch.k8s.elastic.co/node-data${tier}`]: /true/,
    })),
  },
  {
    ...SEARCH_ENGINE,
    name: 'OpenSearch',
    source: 'opensearch-project/opensearch-k8s-operator, pkg/builders',
    members: ['opster.io', 'opensearch.org'].map(domain => ({ ...STATEFUL, [`${domain}/opensearch-cluster`]: /./ })),
    groupBy: ['opster.io/opensearch-cluster', 'opensearch.org/opensearch-cluster'],
    voters: [{ 'opensearch.role': /master|cluster_manager/ }],
    copies: [{ '$node.roles': /data|^$/ }],
  },
  ...searchEngineCharts('Elasticsearch', /^elasticsearch$/m, 'elastic/helm-charts'),
  ...searchEngineCharts('OpenSearch', /^opensearch$/m, 'opensearch-project/helm-charts'),
  {
    ...POSTGRESQL,
    source: 'cloudnative-pg/cloudnative-pg, pkg/utils/labels_annotations.go',
    members: [{ 'cnpg.io/cluster': /./, '$kind': /^Cluster$/ }],
    groupBy: ['cnpg.io/cluster'],
    primary: [{ 'cnpg.io/instanceRole': /^primary$/ }, { role: /^primary$/ }],
    promotedBy: 'operator',
    operator: [{ [NAME]: /^cloudnative-pg$/ }, { $name: /^cnpg-controller-manager$/ }],
  },
  {
    ...POSTGRESQL,
    source: 'zalando/postgres-operator, manifests/configmap.yaml; patroni/patroni, kubernetes/patroni_k8s.yaml',
    members: [{ ...STATEFUL, application: /^(?:spilo|patroni)$/ }],
    groupBy: ['cluster-name'],
    primary: [{ 'spilo-role': /^(?:master|primary)$/ }, { role: /^(?:master|primary)$/ }],
    promotedBy: 'api',
  },
  {
    ...POSTGRESQL,
    source: 'CrunchyData/postgres-operator, internal/naming/labels.go',
    members: [{ ...STATEFUL, 'postgres-operator.crunchydata.com/instance': /./ }],
    groupBy: ['postgres-operator.crunchydata.com/cluster'],
    primary: [{ 'postgres-operator.crunchydata.com/role': /^(?:master|primary)$/ }],
    promotedBy: 'api',
  },
  {
    name: 'Galera',
    source: 'bitnami/charts, bitnami/mariadb-galera; percona/percona-xtradb-cluster-operator, pkg/naming/labels.go',
    members: [
      { ...STATEFUL, [NAME]: /^mariadb-galera$/ },
      { ...STATEFUL, [NAME]: /^percona-xtradb-cluster$/, [COMPONENT]: /^pxc$/ },
    ],
    voters: ALL,
  },
  {
    ...MONGODB,
    source: 'bitnami/charts, bitnami/mongodb; percona/percona-server-mongodb-operator, pkg/naming/labels.go',
    members: [
      { ...STATEFUL, [NAME]: /^mongodb$/, [COMPONENT]: /^(?:mongodb|arbiter|hidden)$/ },
      { ...STATEFUL, [NAME]: /^percona-server-mongodb$/, [COMPONENT]: /^(?:mongod|cfg|arbiter|hidden)$/ },
    ],
    groupBy: [INSTANCE, 'app.kubernetes.io/replset'],
    copies: [{ [COMPONENT]: /^(?!arbiter|hidden)/ }],
  },
  {
    ...MONGODB,
    source: 'mongodb/mongodb-kubernetes-operator, controllers/construct/mongodbstatefulset.go',
    members: [{ ...STATEFUL, $container: /^mongodb-agent$/m }],
    groupBy: ['app'],
    copies: [{ $name: /(?<!-arb)$/ }],
  },
  {
    name: 'RabbitMQ',
    source: 'rabbitmq/cluster-operator, internal/metadata/label.go; bitnami/charts, bitnami/rabbitmq',
    members: [
      { ...STATEFUL, [COMPONENT]: /^rabbitmq$/ },
      { ...STATEFUL, [NAME]: /^rabbitmq$/ },
      { ...STATEFUL, $image: /^rabbitmq$/m },
    ],
    voters: ALL,
    copies: ALL,
    ifAnyCopyLost: 'queues',
  },
  {
    name: 'Redis Sentinel',
    source:
      'bitnami/charts, bitnami/redis/templates/sentinel; spotahome/redis-operator, operator/redisfailover/service',
    members: [{ ...STATEFUL, $container: /^sentinel$/m }, { 'app.kubernetes.io/part-of': /^redis-failover$/ }],
    groupBy: [INSTANCE, 'redisfailovers.databases.spotahome.com/name'],
    voters: [{ $container: /^sentinel$/m }],
    voterNouns: ['sentinelle', 'sentinelles'],
    copies: [{ $container: /^(?:redis|valkey)$/m }],
    primary: [{ isMaster: /true/ }, { 'redisfailovers-role': /^master$/ }],
    promotedBy: 'voters',
  },
  {
    name: 'Vault',
    source: 'hashicorp/vault-helm, templates/server-statefulset.yaml',
    // Without a volume, Vault keeps its data in another system and has no quorum of its own.
    members: [
      { ...STATEFUL, [NAME]: /^(?:vault|openbao)$/, $volume: /persistentVolumeClaim/ },
      { ...STATEFUL, $image: /^vault(?:-enterprise)?$/m, $container: /^vault$/m, $volume: /persistentVolumeClaim/ },
    ],
    voters: ALL,
  },
  {
    name: 'etcd',
    source: 'bitnami/charts, bitnami/etcd/templates/statefulset.yaml',
    members: [
      { ...STATEFUL, [COMPONENT]: /^etcd$/ },
      { ...STATEFUL, [NAME]: /^etcd$/ },
      { ...STATEFUL, $image: /^etcd$/m },
    ],
    voters: ALL,
  },
  {
    name: 'Ceph',
    source: 'rook/rook, pkg/operator/ceph/cluster/mon and osd',
    members: [{ app: /^rook-ceph-(?:mon|osd)$/, mon_canary: /^$/ }],
    groupBy: ['$namespace'],
    voters: [{ app: /mon$/ }],
    voterNouns: ['moniteur', 'moniteurs'],
    copies: [{ app: /osd$/ }],
    copyNouns: ['OSD', 'OSD'],
    ifAnyCopyLost: 'storage',
    // Rook prefixes the driver with a namespace. Without a prefix, the Ceph cluster is outside Kubernetes.
    csiDriver: /\.(?:rbd|cephfs|nfs)\.csi\.ceph\.com$/,
  },
  {
    name: 'Longhorn',
    source: 'longhorn/longhorn, chart/templates',
    members: [{ app: /^longhorn-manager$/ }],
    copies: ALL,
    copyNouns: ['nœud de stockage', 'nœuds de stockage'],
    csiDriver: /^driver\.longhorn\.io$/,
  },
  {
    // Its replicas are independent: with neither voters nor copies, only the count of pods matters.
    name: 'Prometheus',
    source: 'prometheus-operator/prometheus-operator, Documentation/platform/high-availability.md',
    members: [{ $owner: /^(?:Prometheus|Alertmanager)$/ }, { [NAME]: /^(?:prometheus|alertmanager)$/ }],
  },
]
