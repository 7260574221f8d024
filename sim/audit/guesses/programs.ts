/** What the name, the ports and the programs of a container suggest, when its image is that of a database. */
import { anyOf, nameThat } from './guess.ts'

/** A client, or a service that comes with a database and keeps no data. */
export const TOOL_PROGRAM = nameThat({
  endsWith: [
    `${anyOf('cruise.?control', 'exporter', 'mirror.?maker.?2?', 'kafka.?connect')}(?:_run)?`,
    ...['(?:^|pg|mysql|mongo|db)[_-]?dump(?:all)?', '-cli', 'pg_?bench', '-benchmark'],
  ],
  equals: [
    ...['psql', 'pg_isready', 'pg_receivewal', 'vacuumdb', 'mysqladmin', 'mongosh', 'sqlcmd', 'cqlsh', 'cypher-shell'],
    ...['mysql', 'mariadb', 'mongo', 'clickhouse-client', 'etcdctl', 'zkcli', 'rabbitmq(?:ctl|admin)', 'mc'],
    ...['pg_basebackup', 'pg_restore', 'mongo(?:export|import|restore)', 'nodetool'],
    ...['connect-(?:distributed|standalone)', 'kafka-(?:console|consumer|producer|topics|verifiable).*'],
  ],
})

/** The name of a container that may only run a client. */
export const CLIENT_NAME = /(?:^|-)(?:client|tools?|toolbox|backup|dump|purge|cleanup|cron|migrat(?:e|ions?))$/

/** `connect` is a whole word or follows `kafka`, so that `franceconnect` is not taken for Kafka Connect. */
const KAFKA_TOOL_NAME = anyOf('cruise-?control', 'mirror-?maker-?2?', String.raw`(?:\b|kafka)connect`)
const KAFKA_TOOL = String.raw`kafka\S* .*${KAFKA_TOOL_NAME}`
const EXPORTER = String.raw`${anyOf('kafka', 'solr')}\S* .*exporter`

/** An image, then the name of a container that runs one of its tools, whatever the command. */
export const TOOL_CONTAINER = new RegExp(`${anyOf(KAFKA_TOOL, EXPORTER)}$`)

/** A server that is not named after its image, or what may start one. */
export const SERVER_PROGRAM = nameThat({
  contains: ['entrypoint', 'start', 'launch', 'server', 'sentinel', 'foreground', 'mysqld_safe', 'pg_ctl'],
  endsWith: ['(?:^|-)(?:db|database|pg)'],
  equals: [
    ...['mysqld', 'mariadbd', 'mongod', 'arangod', 'yugabyted', 'run-(?:postgresql|mysqld|mongod|redis)', 'kafka_run'],
    ...['run', 'postmaster', 'patroni', 'sqlservr', 'influxd', 'service', 'supervisord'],
    ...['su', 'sudo', 'gosu', 'su-exec', 'runuser', 'setpriv', 'tini', 'dumb-init', 'numactl'],
  ],
})

/** It keeps a container alive, or helps a script, and starts no other program. */
export const SHELL_UTILITY =
  /^(?:sleep|tail|cat|true|:|echo|trap|wait|set|export|exit|cd|date|mkdir|mv|rm|gzip|for|find|curl)$/

/** The usual port of a database or of a message broker. */
export const SERVER_PORT =
  /^(?:1433|1521|2181|2379|3306|5432|5672|5984|2?6379|7687|8086|8123|8983|9000|9042|9092|9200|26257|27017)$/
