/**
 * Derives alternatives to a multi-cluster or edge configuration, which the lab page simulates beside the original: one
 * stretched cluster or one per site, less frequent replication, or another failover mechanism.
 */
import type { FleetDescription } from '../../../sim/ui/fleet.ts'
import type { ComparisonVariant } from '../renderer.ts'
import { variantOf } from '../variant.ts'

export function variantsOf(description: FleetDescription): readonly ComparisonVariant<FleetDescription>[] {
  const { clusters, data, sites } = description
  // An edge setup has machines but no Kubernetes cluster.
  if (clusters.length === 0) return edgeVariants(description)
  // A part is the share of a cluster on one site, with its number of control planes (`voters`).
  const parts = clusters.flatMap(c => c.parts)
  const hasClusterPerSite = clusters.length > 1
  const [firstPart] = parts
  const shape: Partial<FleetDescription> = hasClusterPerSite
    ? {
        clusters: [{ name: 'étiré', parts: parts.map(p => ({ ...p, voters: p === firstPart ? 2 : 1 })) }],
        hub: description.hub && { ...description.hub, manages: ['étiré'] },
        data: { ...data, mode: 'sync', failover: 'operator' },
      }
    : {
        clusters: parts.map(p => ({ name: p.site, parts: [{ ...p, voters: 3 }] })),
        hub: description.hub && { ...description.hub, manages: parts.map(p => p.site) },
        data: { ...data, mode: 'async', every: 1_000_000, failover: 'person' },
      }
  const title = hasClusterPerSite ? 'Sur un cluster étiré' : 'Sur un cluster par site'
  const otherShape = variantOf(description, 'shape', title, shape)
  if (sites.length === 0 || data.mode !== 'async') return [otherShape]
  const withRarerCopies = { data: { ...data, every: 10 * (data.every ?? 500_000) } }
  return [otherShape, variantOf(description, 'copy', 'Copie dix fois plus rare', withRarerCopies)]
}

const EDGE_VARIANT_TITLES = {
  probe: 'Qui se sondent seulement',
  fencing: 'Qui s’éteignent l’un l’autre',
  arbiter: 'Avec un arbitre',
} as const

/**
 * One variant per other way for a replica to take over: after a timeout ('probe'), after powering off the primary
 * ('fencing'), or with a third machine's vote ('arbiter'). `data.copies` names the replicas' sites.
 */
function edgeVariants(description: FleetDescription): readonly ComparisonVariant<FleetDescription>[] {
  const { data, sites } = description
  const machines = sites.filter(s => s.name === data.primary || data.copies.includes(s.name))
  return (['probe', 'fencing', 'arbiter'] as const)
    .filter(kind => kind !== data.failover)
    .map(failover => {
      const { primary, copies, every, silence } = data
      const arbiter = failover === 'arbiter' ? { arbiter: 'arbitre' } : {}
      return variantOf(description, failover, EDGE_VARIANT_TITLES[failover], {
        sites: failover === 'arbiter' ? [...machines, { name: 'arbitre' }] : machines,
        links: [],
        data: {
          primary,
          copies,
          silence,
          ...(every === undefined ? {} : { every }),
          mode: failover === 'probe' ? ('async' as const) : ('sync' as const),
          failover,
          ...arbiter,
        },
      })
    })
}
