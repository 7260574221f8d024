/** Finds the CloudNativePG Poolers that lead to the replicas only. */
import * as v from 'valibot'
import type { Dump } from '../input/dump.ts'
import type { Link, Workload } from '../types.ts'

const POOLER = v.object({
  apiVersion: v.optional(v.pipe(v.string(), v.startsWith('postgresql.cnpg.io/'))),
  spec: v.object({ type: v.nullish(v.picklist(['rw', 'ro', 'r']), 'rw') }),
})

/** Undefined for an unreadable Pooler, or that of another project. */
export function readPoolerType(pooler: object): string | undefined {
  const { success, output } = v.safeParse(POOLER, pooler)
  return success ? output.spec.type : undefined
}

/** The type is not on the pods: without its object, a Pooler may be read-only, whatever its name. */
export function findPooledReplicas(dump: Dump, { namespace, traits }: Workload, all: readonly Workload[]): Link[] {
  const name = traits['cnpg.io/poolerName']
  if (!name) return []
  const type = dump.poolerTypes.get(`${namespace}/${name}`)
  if (type && type !== 'ro') return []
  const isItsDatabase = (other: Workload) =>
    other.namespace === namespace && other.membership && other.traits['cnpg.io/cluster'] === traits['cnpg.io/cluster']
  const backends = [...all.keys()].filter(i => isItsDatabase(all[i]))
  const pods = backends.flatMap(i => all[i].pods.filter(pod => !pod.isPrimary).map(pod => pod.name))
  return pods.length > 0 ? [{ backends, pods, followsReplicas: true, isCertain: type === 'ro' }] : []
}
