/** What the settings of a program suggest about its copies. None is a proof. A group captures the value. */
import { anyOf, guess } from './guess.ts'

/** Each member has its own share of the data. */
export const SHARDING = guess(/shard|slots|hash.?ring|cluster-enabled\W+yes|(?:redis|valkey).cluster/i, {
  matches: ['--shards=3', 'cluster-enabled yes'],
  spares: ['cluster-enabled no'],
})

/** A store whose clients choose how many copies it keeps of their data. */
export const REPLICATED_STORE = guess(
  /kafka|bootstrap.?servers|broker|:9092|elasticsearch|opensearch|cassandra|scylla|rabbitmq/i,
  {
    matches: ['KAFKA_BROKERS=bus', 'bootstrap.servers=bus:9092'],
    spares: ['-bootstrap-expect=3'],
  },
)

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

/** A way to find the other members. */
export const PEER_DISCOVERY = guess(
  /(?<![a-z])(?:join|masters?|primary|replicaof|slaveof|peers?|seeds?|gossip|serf|p2p|quorum|memberlist|raft|paxos|replication(?:factor)?)(?![a-z])/i,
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
const COUNTED = anyOf(
  'quorum.voters',
  'voting.only',
  'non.voting',
  '(?<!non.|min.|minimum.)voters?.(?:count|replicas?)',
)
const NO_MEMBER_NEEDED = anyOf('synchronous.commit', 'quorum.reads', 'quorum.queue', 'auto.join')

/** Such a key all the same, but it does not change how many members must be left. */
export const TUNING_KEY = guess(new RegExp(`\\b${anyOf(TIMING, CONNECTION, SIZING, COUNTED, NO_MEMBER_NEEDED)}\\b`), {
  matches: ['failover.timeout', 'quorum.listen.on.all.ips', 'controller.quorum.voters', 'synchronous.commit'],
  spares: ['write.quorum', 'non.voter.count', 'min.voter.count'],
})

/** The name of a rule of `setting-rules.ts` with which writes wait for other members. */
export const DEMAND_SETTING = guess(/min.(?:insync|isr|replicas|slaves)|^synchronous|\.(?:topic|log)\./, {
  matches: ['min-replicas-to-write', 'offsets.topic.replication.factor'],
  spares: ['default.replication.factor', 'min_quorum'],
})
