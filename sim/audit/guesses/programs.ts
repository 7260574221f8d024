/** What the name, the ports and the programs of a container suggest, when its image is that of a database. */
import { anyOf, guess, nameThat } from './guess.ts'

/** A client, or a service that comes with a database and keeps no data. */
export const TOOL_PROGRAM = guess(
  nameThat({
    endsWith: [
      `${anyOf('cruise.?control', 'exporter', 'mirror.?maker.?2?', 'kafka.?connect')}(?:_run)?`,
      ...['(?:^|pg|mysql|mongo|db)[_-]?dump(?:all)?', '-cli', 'pg_?bench', '-benchmark'],
    ],
    equals: [
      ...[
        'psql',
        'pg_isready',
        'pg_receivewal',
        'vacuumdb',
        'mysqladmin',
        'mongosh',
        'sqlcmd',
        'cqlsh',
        'cypher-shell',
      ],
      ...['mysql', 'mariadb', 'mongo', 'clickhouse-client', 'etcdctl', 'zkcli', 'rabbitmq(?:ctl|admin)', 'mc'],
      ...['pg_basebackup', 'pg_restore', 'mongo(?:export|import|restore)', 'nodetool'],
      ...['connect-(?:distributed|standalone)', 'kafka-(?:console|consumer|producer|topics|verifiable).*'],
    ],
  }),
  {
    matches: ['cruise_control_run', 'solr-exporter', 'kafka_mirror_maker_2_run', 'pg-dump', 'redis-cli'],
    spares: ['exporter-db', 'kafka_run', 'mysqld'],
  },
)

/** The name of a container that may only run a client. */
export const CLIENT_NAME = guess(/(?:^|-)(?:client|tools?|toolbox|backup|dump|purge|cleanup|cron|migrat(?:e|ions?))$/, {
  matches: ['kafka-client', 'backup'],
  spares: ['backup-db'],
})

/** `connect` is a whole word or follows `kafka`, so that `franceconnect` is not taken for Kafka Connect. */
const KAFKA_TOOL_NAME = anyOf('cruise-?control', 'mirror-?maker-?2?', String.raw`(?:\b|kafka)connect`)
const KAFKA_TOOL = String.raw`kafka\S* .*${KAFKA_TOOL_NAME}`
const EXPORTER = String.raw`${anyOf('kafka', 'solr')}\S* .*exporter`

/** An image, then the name of a container that runs one of its tools, whatever the command. */
export const TOOL_CONTAINER = guess(new RegExp(`${anyOf(KAFKA_TOOL, EXPORTER)}$`), {
  matches: ['kafka:4 cruise-control', 'solr solr-prometheus-exporter'],
  spares: ['postgres france-connect', 'kafka:4 kafka'],
})

/** A server that is not named after its image, or what may start one. */
export const SERVER_PROGRAM = guess(
  nameThat({
    contains: ['entrypoint', 'start', 'launch', 'server', 'sentinel', 'foreground', 'mysqld_safe', 'pg_ctl'],
    endsWith: ['(?:^|-)(?:db|database|pg)'],
    equals: [
      ...[
        'mysqld',
        'mariadbd',
        'mongod',
        'arangod',
        'yugabyted',
        'run-(?:postgresql|mysqld|mongod|redis)',
        'kafka_run',
      ],
      ...['run', 'postmaster', 'patroni', 'sqlservr', 'influxd', 'service', 'supervisord'],
      ...['su', 'sudo', 'gosu', 'su-exec', 'runuser', 'setpriv', 'tini', 'dumb-init', 'numactl'],
    ],
  }),
  {
    matches: ['mongod', 'docker-entrypoint', 'kafka-server-start', 'run-postgresql', 'orders-db'],
    spares: ['pg_dump', 'mysqldump', 'vacuumdb', 'kafka_exporter_run'],
  },
)

/** It keeps a container alive, or helps a script, and starts no other program. */
export const SHELL_UTILITY = guess(
  /^(?:sleep|tail|cat|true|:|echo|trap|wait|set|export|exit|cd|date|mkdir|mv|rm|gzip|for|find|curl)$/,
  { matches: ['sleep', 'tail'], spares: ['postgres', 'bash'] },
)

/** The usual port of a database or of a message broker. */
export const SERVER_PORT = guess(
  /^(?:1433|1521|2181|2379|3306|5432|5672|5984|2?6379|7687|8086|8123|8983|9000|9042|9092|9200|26257|27017)$/,
  { matches: ['5432', '9092'], spares: ['9090', '8083'] },
)
