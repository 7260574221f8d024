/** Clusters shared by the Elasticsearch scenarios. RTT is 0.5 ms inside a site and 5 ms between sites. */
import type { ElasticDescription } from '../../worlds/elasticsearch/description.ts'

const LOGS_INDEX = { name: 'logs', shards: 1, replicas: 1 } as const

/** Zones A and B each have one master-eligible node and two data nodes. The tiebreaker in C is not started. */
export const twoZones = {
  sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
  links: [],
  nodes: [
    { name: 'es-a', site: 'A', roles: ['master'] },
    { name: 'a1', site: 'A', roles: ['data'] },
    { name: 'a2', site: 'A', roles: ['data'] },
    { name: 'es-b', site: 'B', roles: ['master'] },
    { name: 'b1', site: 'B', roles: ['data'] },
    { name: 'b2', site: 'B', roles: ['data'] },
    { name: 'tb', site: 'C', roles: ['master', 'voting_only'], startAt: null },
  ],
  indices: [LOGS_INDEX],
  clients: [{ name: 'cB', site: 'B', nodes: ['b1', 'b2'] }],
  settings: { awareness: true, forcedZones: ['A', 'B'] },
} satisfies ElasticDescription

/** A cluster with master-eligible data nodes on A and B, and a client on each site. */
export function twoSiteCluster(countOnA: number, countOnB: number): ElasticDescription {
  const nodeNames = (site: string, count: number) =>
    Array.from({ length: count }, (_, i) => `es-${site.toLowerCase()}${i + 1}`)
  const [onA, onB] = [nodeNames('A', countOnA), nodeNames('B', countOnB)]
  return {
    sites: [{ name: 'A' }, { name: 'B' }],
    links: [],
    nodes: [
      ...onA.map(name => ({ name, site: 'A', roles: ['master', 'data'] as const })),
      ...onB.map(name => ({ name, site: 'B', roles: ['master', 'data'] as const })),
    ],
    indices: [LOGS_INDEX],
    clients: [
      { name: 'cA', site: 'A', nodes: onA, timeout: 10_000_000 },
      { name: 'cB', site: 'B', nodes: onB, timeout: 10_000_000 },
    ],
    settings: { awareness: true },
  }
}
