/** What the name of a workload, an image, a label, a class or a driver suggests. */
import { anyOf, guess } from './guess.ts'

/** A program that others keep their data in. */
export const DATA_STORE = guess(
  /^(?:postgres(?:ql)?(?:-repmgr)?|postgis|timescaledb|mysql(?:-server)?|mariadb|mongo(?:db)?|redis|valkey|minio|clickhouse(?:-server)?|cassandra|cockroach|influxdb|couchdb|weaviate|.*-db)$/m,
  {
    matches: ['postgres', 'harbor-db'],
    spares: ['postgres-exporter'],
  },
)

const DATABASE_NAME = anyOf(
  ...['postgres(?:ql)?', 'postgis', 'pgvector', 'pgvecto-rs', 'pgautoupgrade', 'paradedb', 'citus', 'spilo'],
  ...['mysql', 'mariadb', 'percona', 'mssql', 'azure-sql-edge', 'oracle', 'db2', 'firebird'],
  ...['cockroach(?:db)?', 'yugabyte', 'timescaledb', 'clickhouse', 'influxdb', 'questdb'],
  ...['mongo(?:db)?', 'couchdb', 'couchbase', 'cassandra', 'scylla(?:db)?', 'rethinkdb', 'surrealdb'],
  ...['neo4j', 'arangodb', 'elasticsearch', 'opensearch', 'solr', 'meilisearch', 'typesense', 'qdrant'],
  ...['etcd', 'zookeeper', 'kafka', 'rabbitmq', 'minio', 'redis', 'valkey'],
)
const VENDOR = anyOf('bitnami', 'cp', 'crunchy', 'edb', 'supabase', 'vchord', 'percona(?:-server|-distribution)?')
const EDITION = anyOf(
  ...['server', 'community', 'enterprise', 'advanced', 'extended', 'free', 'xe', 'oss', 'atlas-local'],
  ...['ha', 'galera', 'xtradb-cluster', 'gis', 'postgis', 'pgvector', 'stack', 'management', 'fips'],
)
const SYSTEM = anyOf('linux', 'alpine', 'fedora', '(?:rhel|centos|ubi|el)\\d*', 'c\\d+s')
const VERSION = '[\\d.]+'

/**
 * The image of a database or of a message broker, whose name may include a vendor, a version, an edition or a system.
 * Unlike `DATA_STORE`, it is not used to guess which workloads call each other.
 */
export const VENDOR_DATABASE = guess(
  new RegExp(`^(?:${VENDOR}-)?${DATABASE_NAME}(?:${VERSION})?(?:[-_]${anyOf(VERSION, EDITION, SYSTEM)})*$`, 'm'),
  {
    matches: ['postgresql-16', 'mysql-80-c9s', 'percona-server-mongodb', 'mongodb-community-server', 'timescaledb-ha'],
    spares: ['postgres-operator', 'postgrest', 'mysql-router', 'mssql-tools', 'mongo-express', 'kafka-ui'],
  },
)

/** An image that is named after its edition: only the folder before it names the program. */
export const GENERIC_IMAGE = guess(/^(?:server|free|express|enterprise)$/, {
  matches: ['server', 'free'],
  spares: ['metrics-server'],
})

/** A store that usually holds nothing that cannot be computed again. */
export const CACHE_IMAGE = guess(/^(?!.*-db$).*(?:redis|valkey)/, {
  matches: ['redis', 'redis-7', 'valkey'],
  spares: ['postgres', 'redis-db'],
})

/** A container that only serves the one beside it. */
export const SIDECAR_NAME = guess(/exporter|metrics|proxy|agent|sidecar|sentinel|backup|reload|fluent|busybox/, {
  matches: ['jmx-exporter', 'istio-proxy'],
  spares: ['kafka'],
})

/** A pooler or a proxy that is made for a database, or named after one. */
export const DATABASE_PROXY = guess(
  /(?:^|-)(?:pg-?bouncer|pgpool2?|pgcat|pgdog|odyssey|pooler|proxysql|maxscale|mongos|twemproxy|nutcracker|predixy|(?:db|database|pg|postgres(?:ql)?|mysql|mariadb|redis|valkey|sentinel)(?:-ha|-cluster)?-?(?:haproxy|proxy|router))(?:-(?:r[wo]?|repl))?$/m,
  {
    matches: ['crunchy-pgbouncer', 'orders-pooler-ro', 'mysqlrouter', 'argocd-redis-ha-haproxy'],
    spares: ['pgbouncer-exporter', 'oauth2-proxy', 'cloud-sql-proxy'],
  },
)

/** What the name of a database adds to that of its application. */
export const STORE_SUFFIX = guess(/-(?:db|database|pg|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|redis)$/, {
  matches: ['wiki-db', 'shop-postgresql'],
  spares: ['db-admin'],
})

/** A program from which a CSI driver may take secrets. */
export const SECRET_STORE = guess(/^(?:vault(?:-enterprise)?|openbao)$/m, {
  matches: ['vault', 'openbao'],
  spares: ['vault-k8s', 'vaultwarden'],
})

/** A CSI driver that fetches secrets before the pod starts. */
export const SECRET_DRIVER = guess(/^secrets-store\.|^csi\.vso\./, {
  matches: ['secrets-store.csi.k8s.io', 'csi.vso.hashicorp.com'],
  spares: ['nfs.csi.k8s.io'],
})

/** A file system that a node mounts without attaching it, for dumps that have no CSIDriver. */
export const UNATTACHED_DRIVER = guess(
  /^(?:nfs|smb)\.csi\.k8s\.io$|^efs\.csi\.aws\.com$|^file\.csi\.azure\.com$|^filestore\.csi\./,
  {
    matches: ['nfs.csi.k8s.io', 'efs.csi.aws.com'],
    spares: ['ebs.csi.aws.com'],
  },
)

/** The container that attaches the volumes of a CSI driver to a new node. */
export const ATTACHER_CONTAINER = guess(/^(?:csi-)?attacher$/m, {
  matches: ['csi-attacher', 'attacher'],
  spares: ['csi-provisioner'],
})

/** A part of a driver's name that tells it from no other. */
export const GENERIC_DRIVER_WORD = guess(/^(?:csi|driver|storage|k8s|io|com|org|net|)$/, {
  matches: ['csi', 'driver'],
  spares: ['longhorn', 'rbd'],
})

/** A webhook that adds containers to pods. */
export const INJECTOR_NAME = guess(/(?:^|-)injector$/, {
  matches: ['vault-agent-injector'],
  spares: ['cert-manager-cainjector'],
})

/** It may receive traffic for others. */
export const PROXY_NAME = guess(/ingress|gateway|proxy|router/, {
  matches: ['acme-ingress', 'router-default'],
  spares: ['web'],
})

/** An ingress controller that also has route kinds of its own, which the audit does not read. */
export const PROXY_WITH_OWN_ROUTES = guess(/traefik|istio|envoy|contour|kong/, {
  matches: ['rke2-traefik', 'istio-ingressgateway'],
  spares: ['ingress-nginx'],
})

/** A class that a cloud's load balancer serves, or the network plugin of each node. */
export const MANAGED_CLASS = guess(/^(?:alb\b|gce\b|gke-|azure-a|amazon-|cilium$)/, {
  matches: ['alb', 'gce-internal', 'cilium'],
  spares: ['nginx', 'albi'],
})

/** A controller, whatever else the dump shows. */
export const OPERATOR_NAME = guess(/-(?:operator|controller-manager)$/, {
  matches: ['postgres-operator'],
  spares: ['operator-portal'],
})

/** A controller, unless something calls it. */
export const CONTROLLER_NAME = guess(/(?:^|-)(?:controller|operator|controller-manager|cainjector)$/, {
  matches: ['argocd-application-controller', 'operator'],
  spares: ['controller-ui'],
})

/** A platform component that does its work through the API. */
export const API_CLIENT_NAME = guess(/controller|operator|manager|metrics|csi-|provisioner|injector|deployer|argocd/, {
  matches: ['metrics-server', 'csi-attacher'],
  spares: ['grafana'],
})

/** It holds the platform rather than applications. */
export const PLATFORM_NAMESPACE = guess(
  /^(?:kube|openshift|cattle|calico|tigera)-|-system$|^(?:argocd|cert-manager|ingress-nginx|kyverno|monitoring|rook-ceph|traefik|velero)$/,
  {
    matches: ['kube-system', 'longhorn-system', 'monitoring'],
    spares: ['production', 'kubeflow'],
  },
)

/** A part of a name that only tells members apart. */
export const MEMBER_WORD = guess(/^(?:\d+[a-z]?|[a-z]\d*|(?:zone|az|dc|rack|site|node|member)\d*[a-z]?)$/, {
  matches: ['0', 'b', 'zone', 'az2', 'rack1'],
  spares: ['orders'],
})

/** Workloads that differ by it do not stand in for each other. */
export const PART_WORD = guess(/\b(?:primary|master|read|secondary|slave|replicas|(?:shard|rs)-?\d+)\b/g, {
  matches: ['db-primary', 'db-shard-1'],
  spares: ['db-reader'],
})

/** A member that votes or promotes, and holds no data. */
export const TIEBREAKER_WORD = guess(
  /(?:^|[-_])(witness|arbiter|arbitrator|tie-?breaker|sentinel|monitor)(?:-?\d+)?$/i,
  {
    matches: ['db-witness', 'pgd-node-witness', 'arbiter', 'db-sentinel-1'],
    spares: ['witness-db', 'monitoring'],
  },
)

/** Its value is the role of a pod. */
export const ROLE_LABEL = guess(/(?:role|component|type)$/i, {
  matches: ['kubedb.com/role', 'redis_setup_type', 'REPMGR_NODE_TYPE'],
  spares: ['app.kubernetes.io/name'],
})

/** A pooler of the primary. */
export const PRIMARY_POOLER = guess(/^(?!.*\b(?:ro|read(?:-?only)?|replicas?)\b).*\b(?:rw|write[rs]?|primary)\b/, {
  matches: ['orders-pooler-rw', 'orders-rw-pooler'],
  spares: ['orders-pooler', 'primary-pooler-ro', 'reads'],
})

/** What a chart adds to the name of an installation for each role. */
export const ROLE_SUFFIX = guess(/-(?:controller|broker|master|data|node|arbiter|hidden)$/, {
  matches: ['bus-broker', 'logs-master'],
  spares: ['master-data-api'],
})

/** Its value is the shard of a pod. */
export const SHARD_LABEL = guess(/shard(?:-?(?:id|name))?$/i, {
  matches: ['shard', 'example.com/shard-name'],
  spares: ['shard-count'],
})

/** It differs between pods, but stays with each. */
export const FIXED_LABEL = guess(
  /hash|revision|version|zone|rack|shard|index|ordinal|(?:pod|node|broker|member).?(?:id|name)/i,
  {
    matches: ['statefulset.kubernetes.io/pod-name', 'controller-revision-hash'],
    spares: ['role'],
  },
)

/** The value of a label that marks the members that do not lead. */
export const FOLLOWER_VALUE = guess(/replica|slave|standby|secondary|follower|passive|^read|^ro$|^false$/i, {
  matches: ['replica', 'standby', 'false'],
  spares: ['master', 'true'],
})

/** A label, as `key=value`, that marks the member that the others copy. */
export const PRIMARY_LABEL = guess(/master|primary|leader|active|write|=rw$/i, {
  matches: ['role=master', 'vault-active=true'],
  spares: ['track=canary'],
})
