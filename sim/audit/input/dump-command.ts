/** The command that exports every kind that the audit reads. The page, the help and the guide all print it. */

/** By kind, what `kubectl get` calls it. Every cluster has these. Secrets are left out on purpose. */
export const BUILT_IN_RESOURCES = {
  Node: 'nodes',
  Namespace: 'ns',
  Pod: 'pods',
  Service: 'svc',
  Endpoints: 'ep',
  ConfigMap: 'cm',
  Deployment: 'deploy',
  StatefulSet: 'sts',
  DaemonSet: 'ds',
  PersistentVolume: 'pv',
  PersistentVolumeClaim: 'pvc',
  CSIDriver: 'csidrivers',
  Ingress: 'ingresses',
  IngressClass: 'ingressclasses',
  ValidatingWebhookConfiguration: 'validatingwebhookconfigurations',
  MutatingWebhookConfiguration: 'mutatingwebhookconfigurations',
}

/** By kind, how its name starts in `kubectl api-resources`, with enough of the group to exclude other projects. */
export const OPTIONAL_RESOURCES = {
  Gateway: 'gateways.gateway.networking',
  HTTPRoute: 'httproutes.gateway',
  GRPCRoute: 'grpcroutes.gateway',
  TLSRoute: 'tlsroutes.gateway',
  TCPRoute: 'tcproutes.gateway',
  UDPRoute: 'udproutes.gateway',
  Route: 'routes.route.openshift',
  Replica: 'replicas.longhorn',
  Setting: 'settings.longhorn',
  Cluster: 'clusters.postgresql.cnpg',
  Pooler: 'poolers.postgresql.cnpg',
  postgresql: 'postgresqls.acid',
  PostgresCluster: 'postgresclusters',
  Kafka: 'kafkas.kafka.strimzi',
  KafkaTopic: 'kafkatopics.kafka.strimzi',
  Elasticsearch: 'elasticsearches',
  OpenSearchCluster: 'opensearchclusters',
  RabbitmqCluster: 'rabbitmqclusters',
  Queue: 'queues.rabbitmq',
  Policy: 'policies.rabbitmq',
  MongoDBCommunity: 'mongodbcommunity',
  PerconaServerMongoDB: 'perconaservermongodbs',
  PerconaXtraDBCluster: 'perconaxtradbclusters',
  RedisFailover: 'redisfailovers',
}

const BUILT_IN = Object.values(BUILT_IN_RESOURCES).join()
const OPTIONAL = `'^(${Object.values(OPTIONAL_RESOURCES).join('|')})\\.'`
/** `kubectl get` exports nothing if one kind is not installed. Any user may ask which ones are. */
const INSTALLED = 'kubectl api-resources -o name'

/** By shell. */
export const DUMP_COMMANDS = {
  'bash, zsh': `kubectl get "$(${INSTALLED} | grep -E ${OPTIONAL} | tr '\\n' ,)${BUILT_IN}" -A -o json`,
  'PowerShell': `kubectl get ((@(${INSTALLED}) -match ${OPTIONAL}) + '${BUILT_IN}' -join ',') -A -o json`,
}
