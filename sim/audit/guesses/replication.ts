/** What the settings of a program suggest about its copies. A group captures the value. */
import { anyOf, guess } from './guess.ts'

/** The drives of a range of pods, over which each object is striped. */
export const DRIVE_RANGE = guess(/:\/\/[\w.-]{0,80}\{\d{1,4}\.{3}\d{1,4}\}\S{0,200}/, {
  matches: ['http://store-{0...7}.store/export-{0...1}'],
  spares: ['http://store-0.store/export', '/data{1...4}'],
})

/** How many drives of a stripe may be lost. */
export const PARITY = guess(/STORAGE_CLASS_STANDARD\W{1,40}EC:(\d+)/, {
  matches: ['MINIO_STORAGE_CLASS_STANDARD=EC:6'],
  spares: ['MINIO_STORAGE_CLASS_RRS=EC:1'],
})

/** The number of copies. That of an internal topic says nothing of the other topics, unless it is 1. */
export const COPY_COUNT = guess(
  /(?:(?<!(?:topic|log|storage|max|maximum).)replication.?factor|replication.?factor(?=\W{1,40}1\b)|pool.default.size)\W{1,40}(\d)\b/i,
  {
    matches: ['default.replication.factor=3', '--replicationFactor=2', 'offsets.topic.replication.factor=1'],
    spares: ['offsets.topic.replication.factor=3'],
  },
)

/** The number of copies beside the first. */
export const REPLICA_COUNT = guess(/number.of.replicas\W{1,40}(\d)\b/i, {
  matches: ['index.number_of_replicas: 0'],
  spares: ['replicas: 3'],
})

/** The number of copies that a write needs. */
export const MINIMUM_COPIES = guess(/min.insync.replicas\W{1,40}(\d)\b/i, {
  matches: ['min.insync.replicas=2', 'KAFKA_CFG_MIN_INSYNC_REPLICAS=3'],
  spares: ['transaction.state.log.min.isr=2'],
})

/** Only a classic queue has a single copy. */
export const QUEUE_TYPE = guess(/default_queue_type\W{1,40}(classic|quorum|stream)/, {
  matches: ['default_queue_type = quorum'],
  spares: ['queue_leader_locator = balanced'],
})

/** Each member has its own share of the data. */
export const SHARDING = guess(/shard|slots|hash.?ring|cluster-enabled\W+yes|(?:redis|valkey).cluster/i, {
  matches: ['--shards=3', 'cluster-enabled yes'],
  spares: ['cluster-enabled no'],
})

/** A store whose clients choose how many copies it keeps of their data. */
export const REPLICATED_STORE = guess(/kafka|bootstrap.?servers|elasticsearch|opensearch|cassandra|rabbitmq/i, {
  matches: ['KAFKA_BROKERS=bus', 'bootstrap.servers=bus:9092'],
  spares: ['-bootstrap-expect=3'],
})

/** Some first pod has a leading role. It may be one of several masters, or belong to another program. */
export const LEADING_POD = guess(/(?:master|primary|replicaof|slaveof).{0,80}-0\b/i, {
  matches: ['--masters=db-0.db:7100, db-1.db:7100', 'CACHE=redis-master-0'],
  spares: ['--primary=db'],
})

const PRIMARY_KEY = `${anyOf('master', 'primary', 'replicaof', 'slaveof')}(?:.?${anyOf('host', 'hostname', 'addr', 'address', 'url')})?`
const BEFORE_HOST = `[=: "']{1,40}(?:[a-z]{1,20}://)?`

/** A setting whose only value is the first pod of a set, which is captured. */
export const FIXED_PRIMARY = guess(
  new RegExp(`${PRIMARY_KEY}${BEFORE_HOST}([a-z0-9-]{1,63})-0(?![\\w-]|.*\\1-[1-9])`, 'i'),
  {
    matches: ['--primary=db-0.db', 'replicaof db-0.db 6379', 'MASTER_HOST=db-0'],
    spares: ['--primary=db', '--master=db-0, db-1', 'initial_master_nodes: db-0', 'SEED=db-master-0'],
  },
)

/** Without such a word, a master may only coordinate members that each have their own data. */
export const COPYING_WORD = guess(/primary|replica|slave|standby/i, {
  matches: ['REPLICATION_MODE=slave'],
  spares: ['--master=db-0'],
})

const PROTOCOL = '(?<![a-z])(?:raft|paxos)(?![a-z])'
const START_OF_KEY = `(?:^[ \\t"[<]{0,40}|[ =]-)[\\w.-]{0,80}`
const MODE_KEY = `${anyOf('storage', 'store', 'backend', 'mode', 'type', 'protocol', 'consensus')}[=: "']{1,40}`

/** The members agree on one log, for which a majority is enough. The word proves nothing in a host or a path. */
export const CONSENSUS = guess(new RegExp(`${anyOf(START_OF_KEY, MODE_KEY)}${PROTOCOL}`, 'im'), {
  matches: ['raft', '--raft-addr=:4002', 'storage "raft" {'],
  spares: ['draft', 'VAULT_ADDR=http://vault-raft:8200', '--dir=/data/raft'],
})

/** A setting turns the consensus off. */
export const NO_CONSENSUS = guess(
  /(?:raft|paxos)(?:[\W_]{1,40}enabled?)?[=: "']{1,40}(?:false|no|off|disabled|0)(?![\w.])|(?:no|disable).(?:raft|paxos)|(?:raft|paxos).disable/i,
  {
    matches: ['RAFT_ENABLED=false', 'raft:\n  enabled: false', '--no-raft'],
    spares: ['--raft=0.0.0.0:4002', '--raft-non-voter=false'],
  },
)

/** A way to find the other members. */
export const PEER_DISCOVERY = guess(
  /(?<![a-z])(?:join|peers?|seeds?|gossip|serf|p2p|quorum|memberlist|raft|paxos|replication(?:factor)?)(?![a-z])/i,
  {
    matches: ['--join=db', 'SEEDS=db'],
    spares: ['--joint'],
  },
)

/** The program forms a cluster, or names a second member. */
export const CLUSTER_SETTING = guess(
  /bootstrap(?!.?servers?|\.\w)|(?<![a-z.])cluster(?:ing)?(?!.?(?:local|domain))|[a-z]-(?:1\.[a-z]|\{0\.\.)/i,
  {
    matches: ['-bootstrap-expect=3', 'CLUSTER_NAME=db', 'db-1.db'],
    spares: ['BOOTSTRAP_SERVERS=bus', '--domain=cluster.local'],
  },
)

/** It lists every voter, those outside the cluster included. */
export const VOTER_LIST_VARIABLE = guess(
  /^(?:ETCD_INITIAL_CLUSTER|ZOO(?:KEEPER)?_SERVERS|\w*QUORUM_VOTERS|\w*CLUSTER_ADDRESS)$/,
  {
    matches: ['ETCD_INITIAL_CLUSTER', 'KAFKA_CFG_CONTROLLER_QUORUM_VOTERS'],
    spares: ['ETCD_INITIAL_CLUSTER_STATE'],
  },
)

const VOTES = anyOf('quorum', 'voters?', 'voting', 'learner', 'failover')
const ACKNOWLEDGEMENTS = anyOf('isr', 'insync', 'synchronous', 'semi.sync', 'write.concern', 'required.acks')
const COPY_DEMAND = `${anyOf('sync', 'min', 'minimum', 'required')}.${anyOf('replicas', 'standbys', 'copies')}`

/** A key that no rule knows, and that may change what a write or a failover needs. Its words are joined by dots. */
export const REPLICATION_KEY = guess(new RegExp(`\\b${anyOf(VOTES, ACKNOWLEDGEMENTS, COPY_DEMAND)}\\b`), {
  matches: ['write.quorum', 'remote.log.topic.min.isr', 'num.synchronous.replicas', 'auto.failover'],
  spares: ['sync.limit', 'disruption.budget'],
})

const TIMING = anyOf('timeout', 'ms', 'seconds', 'interval', 'period', 'lag', 'wait$')
const CONNECTION = anyOf('port', 'listen', 'ssl', 'tls', 'sasl', 'auth', 'servers', 'threads')
const SIZING = anyOf('limit', 'bytes', 'autoscaling', 'hpa')
/** The audit counts these voters from the pods. */
const COUNTED = anyOf('quorum.voters', 'voting.only', 'non.voting')
const NO_MEMBER_NEEDED = anyOf('synchronous.commit', 'quorum.reads', 'quorum.queue', 'auto.join')

/** Such a key all the same, but it does not change how many members must be left. */
export const TUNING_KEY = guess(new RegExp(`\\b${anyOf(TIMING, CONNECTION, SIZING, COUNTED, NO_MEMBER_NEEDED)}\\b`), {
  matches: ['failover.timeout', 'quorum.listen.on.all.ips', 'controller.quorum.voters', 'synchronous.commit'],
  spares: ['write.quorum'],
})
