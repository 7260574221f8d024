/** What the name of a variable, an option, an annotation or a ConfigMap suggests. */
import { anyOf, guess, nameThat } from './guess.ts'

const TELEMETRY = anyOf(
  '(?<![a-z])otel',
  'otlp',
  'jaeger',
  'zipkin',
  'tracing',
  'telemetry',
  'statsd',
  'sentry',
  '(?<![a-z])fluent',
  'syslog',
)
/** Sentry or Jaeger need their own database, as in `SENTRY_POSTGRES_HOST`. */
const NO_STORE_AFTER = `(?!.*[_.-]${anyOf('db', 'database', 'postgres(?:ql)?', 'mysql', 'redis', 'storage')}[_.-])`
const HOST_FILTER = anyOf('no_proxy', '(?<![a-z])cors(?![ei])', 'allowed', 'trusted')
/** nginx's `proxy_pass` is an address. */
const CREDENTIAL = anyOf('(?<!proxy.|cgi.|wsgi.|grpc.|com)pass(?:word|wd)?', 'secret', 'token')

/** Its hosts are not needed in order to serve: telemetry, allowed callers, images, passwords. */
export const IGNORED_SETTING = guess(
  nameThat({
    contains: [anyOf(TELEMETRY, HOST_FILTER) + NO_STORE_AFTER, 'advertise(?!r|ment)', 'related_image'],
    endsWith: [CREDENTIAL, 'origins?', 'image'],
  }),
  {
    matches: ['OTEL_EXPORTER_OTLP_ENDPOINT', 'NO_PROXY', 'ALLOWED_HOSTS', 'DB_PASSWORD'],
    spares: ['TOKEN_URL', 'PROXY_PASS', 'FASTCGI_PASS', 'HOTEL_URL', 'CONFLUENT_BROKERS', 'SENTRY_DB_HOST'],
  },
)

const MESSAGING = anyOf('smtp', 'mail', 'webhook', 'notif', 'alertmanager')
const IMAGE_SCANNER = `(?<![a-z])${anyOf('trivy', 'clair', 'scanner')}(?![a-z])`

/** A program may do without its host. */
export const OPTIONAL_SETTING = guess(
  nameThat({
    contains: [MESSAGING, IMAGE_SCANNER + NO_STORE_AFTER, 'backup', 'metric', 'trace', '^apm_', '_apm_'],
  }),
  {
    matches: ['SMTP_HOST', 'BACKUP_URL', 'ELASTIC_APM_SERVER_URL', 'TRIVY_ADAPTER_URL', 'CLAIR_URL', '--scanner-url'],
    spares: ['DB_HOST', 'SCANNER_REDIS_URL', 'CLAIR_DB_HOST', 'ECLAIR_URL'],
  },
)

const ADDRESS = anyOf('host', 'host_?name', 'addr', 'address', 'url', 'uri', 'endpoint', 'dsn', 'data.?source')
const SERVER = anyOf('server', 'service', 'service_name', 'svc', 'broker', 'node', 'upstream', 'target')
const FIRST_CONTACT = anyOf('bootstrap', 'seed', 'peer', 'connect', 'join', 'contact.?point')
/** After another word, a backend is a kind of driver. */
const BACKEND_ALONE = '^-*backend'
const PLURAL = anyOf('s', 'es')
const WHICH_SERVER = anyOf('_?[0-9]+', '_ro', '_rw', '_primary', '_master')

/** Even a bare word in it is a host. */
export const ADDRESS_SETTING = guess(
  nameThat({
    endsWith: [`${anyOf(ADDRESS, SERVER, FIRST_CONTACT, BACKEND_ALONE)}${PLURAL}?${WHICH_SERVER}?`],
    equals: ['-h'],
  }),
  {
    matches: ['PGHOST', 'DB_HOST_RO', 'KAFKA_BROKERS', '--join', '-h'],
    spares: ['CACHE', 'SESSION_BACKEND'],
  },
)

const IDENTITY = anyOf('name', 'user', 'id', 'key', 'prefix', 'group', 'role', 'label')
const VARIANT = anyOf('type', 'kind', 'class', 'mode', 'scheme', 'protocol')
const DRIVER = anyOf('driver', 'vendor', 'dialect', 'engine', 'adapter', 'client', 'provider')
/** `DB` alone may be a host, but `POSTGRES_DB` names a database. */
const DATA_SET = anyOf('[a-z].?database', '[a-z].?db', 'schema', 'bucket', 'topic', 'queue')
const INSTALLATION = anyOf('namespace', 'set', 'app', 'env', 'release', 'instance', 'component')

/** In it, `postgres` is a user or a driver, even beside a Service of that name. */
export const WORD_SETTING = guess(
  nameThat({ endsWith: [`${anyOf(IDENTITY, VARIANT, DRIVER, DATA_SET, INSTALLATION)}s?`] }),
  {
    matches: ['DB_USER', 'DB_DRIVER', 'POSTGRES_DB'],
    spares: ['DB', 'CACHE'],
  },
)

/** If its value is hidden, that may be an address. */
export const HIDDEN_ADDRESS_VARIABLE = guess(
  nameThat({
    contains: ['host', 'addr', 'server', 'url', 'uri', 'dsn', 'endpoint', 'connection', 'database', '^db_', '_db_'],
    endsWith: ['_db'],
    equals: ['db'],
  }),
  {
    matches: ['DATABASE_URL', 'DB_PASSWORD'],
    spares: ['API_KEY'],
  },
)

/** In a file, what a monitoring system watches, which is not what it needs. */
export const WATCHED_SECTION = guess(
  nameThat({ contains: ['scrape(?!r)'], endsWith: ['probes?'], equals: ['static_configs', 'monitors'] }),
  {
    matches: ['scrape_configs', 'monitors'],
    spares: ['storage', 'scraper'],
  },
)

/** It holds certificates, and no address. */
export const CERTIFICATE_CONFIG_MAP = guess(/-ca\.crt$|(?:^|-)ca-(?:root|bundle|certs?)\b/, {
  matches: ['kube-root-ca.crt', 'istio-ca-root-cert', 'trusted-ca-bundle'],
  spares: ['web', 'africa-root'],
})

/** The program elects its leader through the API. */
export const LEADER_ELECTION = guess(/leader.?elect(?:ion)?(?![\w-]*[= ]false)/i, {
  matches: ['--leader-elect', 'ENABLE_LEADER_ELECTION=true'],
  spares: ['--leader-elect=false'],
})

const WATCH_OPTION = `--${anyOf('source', 'resource', 'watch')}s?`
const API_KIND = `${anyOf('ingress', 'service', 'pod', 'node', 'crd')}${PLURAL}?`
const END_OF_VALUE = '(?![a-z0-9_./:-])'

/** The program says what it reads in the API, or how to reach it. */
export const API_OPTION = guess(
  nameThat({
    contains: ['--kube-?config', '--kubelet-', '--watch-?namespace', `${WATCH_OPTION}[= ]${API_KIND}${END_OF_VALUE}`],
  }),
  {
    matches: ['--kubeconfig=/config', '--source=ingress'],
    spares: ['--source=service.example.com'],
  },
)

/** A proxy asks its host about each request. */
export const AUTHENTICATION_ANNOTATION = guess(/auth-url$|forward-?auth/, {
  matches: ['nginx.ingress.kubernetes.io/auth-url'],
  spares: ['nginx.ingress.kubernetes.io/auth-signin'],
})

const SIDE_ROUTE = anyOf('mirror', 'default-backend', 'redirect', 'alias', 'vhost')
const FOR_OTHER_TOOLS = anyOf('last-applied', 'link', 'monitor', 'homepage', 'external-dns')

/** No request waits for its host. */
export const PASSIVE_ANNOTATION = guess(nameThat({ contains: [SIDE_ROUTE, FOR_OTHER_TOOLS] }), {
  matches: ['nginx.ingress.kubernetes.io/mirror-target'],
  spares: ['nginx.ingress.kubernetes.io/configuration-snippet'],
})

/** Its last label may be a namespace, with digits and hyphens. */
const DOMAIN_NAME = '(?:[a-z0-9-]{1,63}[.]){1,8}[a-z][a-z0-9-]{1,62}'
const IP_ADDRESS = '(?:[0-9]{1,3}[.]){3}[0-9]{1,3}'
const HOST = anyOf(DOMAIN_NAME, IP_ADDRESS)
const BEFORE_HOST = anyOf(
  '://',
  '@',
  '/dev/tcp/',
  ' -h ',
  'host[= ]',
  'nslookup ',
  ' nc (?:-[a-z0-9]+ (?:[0-9]+ )?){0,4}',
)

/** A host that a command calls. A dot is not enough, since the name of a file has one too. */
export const CALLED_HOST = guess(new RegExp(`(?<=${BEFORE_HOST})${HOST}|(?<=[ ="'])${HOST}(?=:[0-9])`, 'gi'), {
  matches: ['curl https://example.com/ready', 'until nc -z -w 2 db.example.com 5432', 'wait-for 192.0.2.1:5432'],
  spares: ['python manage.py migrate', 'chown 1000:1000 /data', 'sh ping.sh 5'],
})

/** A container's command that waits for something before it starts the program. */
export const WAITING_COMMAND = guess(nameThat({ contains: ['until ', 'while ! ', 'wait-for', ' -wait '] }), {
  matches: ['sh -c until nc -z db 5432; do sleep 1; done; exec web', './wait-for-it.sh db:5432 -- web'],
  spares: ['web --upstream=https://example.com'],
})

/** The pod itself, its node or the API, which no new pod is without. */
export const LOCAL_HOST = guess(/^(?:127\.|0\.0\.0\.0|169\.254\.|localhost\b|kubernetes\.default\b)/, {
  matches: ['127.0.0.1', 'kubernetes.default.svc'],
  spares: ['192.0.2.1'],
})
