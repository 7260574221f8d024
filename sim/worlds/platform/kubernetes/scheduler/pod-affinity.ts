/** The InterPodAffinity filter. Terminating pods count, even those stuck on a lost node. */
import type { PodSpec, TopologyTerm } from '../pod-spec.ts'
import type { Filter } from './rejections.ts'
import type { NodeInfo, Snapshot } from './snapshot.ts'

/** The values of a topology key at which selected pods run. */
type OccupiedDomains = readonly [topologyKey: string, values: ReadonlySet<string | undefined>]

export function createPodAffinityFilter(snapshot: Snapshot, workload: number, spec: PodSpec): Filter {
  if (spec.podAffinity.length + spec.podAntiAffinity.length + spec.existingAntiAffinity.length === 0) return () => null
  const requiredDomains = findOccupiedDomains(snapshot, spec.podAffinity)
  const forbiddenDomains = findOccupiedDomains(snapshot, spec.podAntiAffinity)
  const forbiddenByOthers = findOccupiedDomains(snapshot, spec.existingAntiAffinity)
  // Pods with an affinity to themselves could never start, so the first one may go to any domain.
  const isFirstOfGroup =
    requiredDomains.every(([, values]) => values.size === 0) &&
    spec.podAffinity.every(term => term.workloads.includes(workload))
  return node => {
    const hasAffinity = isFirstOfGroup
      ? requiredDomains.every(([topologyKey]) => node.spec.labels.has(topologyKey))
      : requiredDomains.every(domains => containsNode(domains, node))
    if (!hasAffinity) return 'pod-affinity'
    if (forbiddenDomains.some(domains => containsNode(domains, node))) return 'pod-anti-affinity'
    return forbiddenByOthers.some(domains => containsNode(domains, node)) ? 'existing-anti-affinity' : null
  }
}

const containsNode = ([topologyKey, values]: OccupiedDomains, node: NodeInfo) =>
  values.has(node.spec.labels.get(topologyKey))

function findOccupiedDomains(snapshot: Snapshot, terms: readonly TopologyTerm[]): OccupiedDomains[] {
  const byKey = new Map<string, Set<string | undefined>>()
  for (const { topologyKey, workloads } of terms) {
    const values = byKey.get(topologyKey) ?? new Set()
    for (const node of snapshot.nodesOfPods(workloads)) values.add(node.spec.labels.get(topologyKey))
    // A node without the label belongs to no domain.
    values.delete(undefined)
    byKey.set(topologyKey, values)
  }
  return [...byKey]
}
