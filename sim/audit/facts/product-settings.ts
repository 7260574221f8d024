/** Gives a workload the replication settings of its pods, its operator's resources and its clients. */
import { INSTANCE } from './products.ts'
import { CLUSTER_INSTANCES, SETTING_RULES } from '../rules/setting-rules.ts'
import type { Link, ReplicationSetting, Workload } from '../types.ts'
import type { Dump } from '../input/objects.ts'
import type { ImportedWorkload } from '../graph/services.ts'

const CLIENT_SETTINGS = new Set(
  Object.values(SETTING_RULES)
    .flat()
    .flatMap(rule => (rule.isSetByClients ? rule.name : [])),
)

/** By position of workload, one list for each object that has settings. */
export function gatherProductSettings(
  dump: Dump,
  imported: readonly ImportedWorkload[],
  links: readonly (readonly Link[])[],
) {
  const sources = imported.map(each => ownSettingsOf(dump, each))
  for (const [client, { settings }] of imported.entries()) {
    const demands = settings.flatMap(each => each.replicationSettings).filter(({ name }) => CLIENT_SETTINGS.has(name))
    if (demands.length === 0) continue
    const named = links[client].filter(link => link.isCertain || link.isMentioned)
    for (const server of named.flatMap(link => link.backends)) sources[server].push(demands)
  }
  return sources
}

/** Only the Cluster of CloudNativePG shows all that its writes wait for. Each such setting has `sync` in its name. */
export function isAsynchronous(
  dump: Dump,
  { namespace, membership }: Workload,
  settings: readonly ReplicationSetting[],
): boolean {
  const isClusterRead =
    membership?.product.promotedBy === 'operator' &&
    dump.plugins.has(`${namespace}/${membership.installation}`) &&
    settings.some(({ name }) => name === CLUSTER_INSTANCES)
  return isClusterRead && settings.every(({ name, value }) => value === 0 || !/sync/i.test(name))
}

function ownSettingsOf(
  dump: Dump,
  { workload, settings, controller }: ImportedWorkload,
): (readonly ReplicationSetting[])[] {
  const { namespace, name, membership, traits } = workload
  const owner = controller?.metadata.ownerReferences.at(0)?.name
  // An instance label may be that of a release, which other installations share.
  const instance = membership?.product.groupBy?.includes(INSTANCE) ? traits[INSTANCE] : undefined
  const names = [...new Set([membership?.installation, name, owner, instance])].filter(Boolean)
  return [
    ...settings.map(each => each.replicationSettings),
    ...names.flatMap(each => dump.resourceSettings.get(`${namespace}/${each}`) ?? []),
  ]
}
