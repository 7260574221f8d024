/** The command that exports every kind that the audit reads. The page, the help and the guide all print it. */

/** Every cluster has these. Secrets are left out on purpose. */
const BUILT_IN =
  'nodes,ns,pods,svc,ep,endpointslices,cm,deploy,sts,ds,pv,pvc,csidrivers,ingresses,ingressclasses,validatingwebhookconfigurations,mutatingwebhookconfigurations'

/** By product, how its names start in `kubectl api-resources`, with enough of the group to exclude other projects. */
const OPTIONAL_RESOURCES = {
  gatewayApi: ['gateways.gateway.networking', ...['http', 'grpc', 'tls', 'tcp', 'udp'].map(p => `${p}routes.gateway`)],
  openShift: ['routes.route.openshift'],
  traefik: ['ingressroutes.traefik', 'middlewares.traefik', 'traefikservices.traefik'],
  metalLb: ['ipaddresspools.metallb', 'l2advertisements.metallb', 'bgpadvertisements.metallb'],
  longhorn: ['replicas.longhorn', 'settings.longhorn'],
  postgreSql: ['clusters.postgresql.cnpg', 'poolers.postgresql.cnpg', 'postgresqls.acid', 'postgresclusters'],
  kafka: ['kafkas.kafka.strimzi', 'kafkatopics.kafka.strimzi'],
  searchEngines: ['elasticsearches', 'opensearchclusters'],
  rabbitMq: ['rabbitmqclusters', 'queues.rabbitmq', 'policies.rabbitmq'],
  mongoDb: ['mongodbcommunity', 'perconaservermongodbs'],
  galera: ['perconaxtradbclusters'],
  redis: ['redisfailovers'],
}

const OPTIONAL = `'^(${Object.values(OPTIONAL_RESOURCES).flat().join('|')})\\.'`
/** `kubectl get` exports nothing if one kind is not installed. Any user may ask which ones are. */
const INSTALLED = 'kubectl api-resources -o name'

/** kubectl exports the other kinds if it is refused one. This line then tells that kind from one without objects. */
const FAILURE = `'error: kubectl'`

/** By shell. */
export const DUMP_COMMANDS = {
  'bash, zsh': `(kubectl get "$(${INSTALLED} | grep -E ${OPTIONAL} | tr '\\n' ,)${BUILT_IN}" -A -o json || echo ${FAILURE})`,
  'PowerShell': `& { kubectl get ((@(${INSTALLED}) -match ${OPTIONAL}) + '${BUILT_IN}' -join ',') -A -o json; if ($LASTEXITCODE) { ${FAILURE} } }`,
}
