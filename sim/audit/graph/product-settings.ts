/** Gives a workload the replication settings of its pods, its operator's resources and its clients. */
import type { Dump } from '../input/dump.ts'
import { hasAllEndpoints } from '../input/locator.ts'
import type { Matcher } from '../model/product.ts'
import type { Link, ReplicationSetting, Workload } from '../model/types.ts'
import { INSTANCE } from '../products/products.ts'
import { CLUSTER_INSTANCES, SETTING_RULES } from '../products/setting-rules.ts'
import { matches } from '../products/traits.ts'
import type { ImportedWorkload, Inventory } from './services.ts'

const CLIENT_SETTINGS = new Set(
  Object.values(SETTING_RULES)
    .flat()
    .flatMap(rule => (rule.isSetByClients ? rule.name : [])),
)

const ownedBy = (kind: string, name: string) => ({ kind, name, of: [{ $owner: new RegExp(`^${kind}$`) }] as Matcher })

/** The objects in which operators keep settings that could change a safe verdict. An owner or a label names each. */
const OPERATOR_RESOURCES: readonly ReturnType<typeof ownedBy>[] = [
  { kind: 'Cluster', name: 'clusters.postgresql.cnpg.io', of: [{ $kind: /^Cluster$/ }] },
  { kind: 'Kafka', name: 'kafkas.kafka.strimzi.io', of: [{ 'strimzi.io/kind': /^Kafka$/ }] },
  ownedBy('postgresql', 'postgresqls.acid.zalan.do'),
  ownedBy('PostgresCluster', 'postgresclusters'),
  ownedBy('MongoDBCommunity', 'mongodbcommunity'),
  ownedBy('PerconaServerMongoDB', 'perconaservermongodbs'),
  ownedBy('PerconaXtraDBCluster', 'perconaxtradbclusters'),
  ownedBy('RedisFailover', 'redisfailovers'),
]

const PATRONI: Matcher = [{ application: /^(?:spilo|patroni)$/ }, { $image: /^patroni$/m }]

/** By position of workload, one list for each object that has settings. */
export function gatherProductSettings({ dump, imported }: Inventory, links: readonly (readonly Link[])[]) {
  const sources = imported.map(each => ownSettingsOf(dump, each))
  for (const [client, { settings }] of imported.entries()) {
    const demands = settings.flatMap(each => each.replicationSettings).filter(({ name }) => CLIENT_SETTINGS.has(name))
    if (demands.length === 0) continue
    const named = links[client].filter(link => link.isCertain || link.isMentioned || link.lacksService)
    for (const server of named.flatMap(link => link.backends)) sources[server].push(demands)
  }
  return sources
}

/** Only the Cluster of CloudNativePG shows all that its writes wait for. Each such setting has `sync` in its name. */
export function isAsynchronous(dump: Dump, { namespace, membership }: Workload, settings: ReplicationSetting[]) {
  const isClusterRead =
    membership?.product.promotedBy === 'operator' &&
    dump.Cluster.has(`${namespace}/${membership.installation}`) &&
    settings.some(({ name }) => name === CLUSTER_INSTANCES)
  return isClusterRead && settings.every(({ name, value }) => value === 0 || !/sync/i.test(name))
}

/** The resource that holds the settings of a product's operator, if the dump lacks it. */
export function findAbsentResource(dump: Dump, imported: ImportedWorkload): string | undefined {
  const { membership, traits } = imported.workload
  const resource = OPERATOR_RESOURCES.find(({ of }) => membership && matches(of, traits))
  if (!matches(PATRONI, traits))
    return resource && !hasObject(dump, imported, resource.kind) ? resource.name : undefined
  if (!hasUnseenPatroniSettings(dump, imported)) return undefined
  return resource?.name ?? (hasAllEndpoints(dump) ? undefined : 'endpoints')
}

/** Patroni also runs without an operator, and may keep its settings outside the cluster: no object need hold them. */
export function hasUnseenPatroniSettings(dump: Dump, imported: ImportedWorkload): boolean {
  const { membership, traits } = imported.workload
  if (!membership || !matches(PATRONI, traits)) return false
  const hasConfig = ['Endpoints', 'ConfigMap'].some(kind => hasObject(dump, imported, kind, '-config'))
  return !hasConfig && !hasObject(dump, imported, 'postgresql')
}

/** The resources that a workload names, and of which the dump has no object at all. */
export function listAbsentOperatorKinds({ uids }: Dump, workloads: readonly Workload[]): string[] {
  const named = OPERATOR_RESOURCES.filter(({ name }) => workloads.some(each => each.absentResource === name))
  const hasKind = (kind: string) => [...uids.keys()].some(key => key.startsWith(`${kind}/`))
  return named.filter(({ kind }) => !hasKind(kind)).map(({ name }) => name)
}

const hasObject = ({ uids }: Dump, imported: ImportedWorkload, kind: string, suffix = '') =>
  resourceNamesOf(imported).some(name => uids.has(`${kind}/${imported.namespace}/${name}${suffix}`))

function resourceNamesOf({ workload: { name, membership, traits }, controller }: ImportedWorkload): string[] {
  const owner = controller?.metadata.ownerReferences.at(0)?.name
  // An instance label may be that of a release, which other installations share.
  const instance = membership?.product.groupBy?.includes(INSTANCE) ? traits[INSTANCE] : undefined
  return [...new Set([membership?.installation, name, owner, instance])].filter(each => each !== undefined)
}

const ownSettingsOf = (dump: Dump, imported: ImportedWorkload): (readonly ReplicationSetting[])[] => [
  ...imported.settings.map(each => each.replicationSettings),
  ...resourceNamesOf(imported).flatMap(name => dump.resourceSettings.get(`${imported.namespace}/${name}`) ?? []),
]
