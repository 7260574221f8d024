/**
 * Finds the plugins of a CloudNativePG Cluster. Its operator loads them all before each reconciliation, so before a
 * failover (cloudnative-pg/cloudnative-pg, internal/controller/cluster_controller.go).
 */
import * as v from 'valibot'
import { groupBy } from '../group-by.ts'
import type { Dump } from '../input/dump.ts'
import type { Link } from '../types.ts'
import type { Backends, ImportedWorkload } from './services.ts'

const PLUGIN_LABEL = 'cnpg.io/pluginName'
const BARMAN = { name: 'barman-cloud.cloudnative-pg.io', sidecar: 'plugin-barman-cloud' }

const plugin = v.object({ name: v.string(), enabled: v.nullish(v.boolean(), true) })
const CLUSTER = v.object({
  apiVersion: v.optional(v.pipe(v.string(), v.startsWith('postgresql.cnpg.io/'))),
  spec: v.object({
    plugins: v.nullish(v.array(plugin), []),
    externalClusters: v.nullish(v.array(v.object({ plugin: v.nullish(plugin) })), []),
  }),
})

/** Undefined for an unreadable Cluster, or that of another project. */
export function readPluginNames(cluster: object): string[] | undefined {
  const { success, output } = v.safeParse(CLUSTER, cluster)
  if (!success) return undefined
  const { plugins, externalClusters } = output.spec
  return [...plugins, ...externalClusters.map(each => each.plugin)].flatMap(each => (each?.enabled ? each.name : []))
}

/** Without the Cluster object, any installed plugin may be enabled, and a sidecar shows that Barman's is. */
export function findPlugins(dump: Dump, { workload, pods }: ImportedWorkload, backends: Backends): Link[] | undefined {
  if (workload.membership?.product.promotedBy !== 'operator') return undefined
  const services = groupBy(dump.Service.keys(), key => dump.Service.get(key)!.metadata.labels[PLUGIN_LABEL])
  const declared = dump.plugins.get(`${workload.namespace}/${workload.membership.installation}`)
  const containers = pods.flatMap(({ spec }) => [...spec.containers, ...spec.initContainers])
  const enabled = declared ?? (containers.some(({ name }) => name === BARMAN.sidecar) ? [BARMAN.name] : [])
  return [...new Set(declared ?? [...enabled, ...services.keys()])].filter(Boolean).flatMap(name => {
    // Each operator only uses the Service of its own namespace, and the dump does not tell which has this Cluster.
    const installs = services.get(name)?.map(key => backends.get(key) ?? []) ?? [[]]
    return installs.map(each => ({ backends: each, isCertain: enabled.includes(name) && installs.length === 1 }))
  })
}
