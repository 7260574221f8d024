/**
 * Descriptions shared by the fleet scenarios: one cluster per site, a stretched cluster, and edge pairs. The figures
 * are illustrative: each site gets five requests per second, half of them writes, and can serve twenty.
 */
import type { FleetDescription } from '../../worlds/fleet/description.ts'

const REQUEST_INTERVAL = 200_000
const MAX_REQUESTS_PER_SECOND = 20

/** `every`: µs between requests. `writes: 2` makes every second request a write. */
const usersOfBothSites = [
  { name: 'clients A', to: 'A', every: REQUEST_INTERVAL, writes: 2 },
  { name: 'clients B', to: 'B', every: REQUEST_INTERVAL, writes: 2 },
] as const

/** One cluster per site. The hub manages only A at first. B's replica lags A's database by one second. */
export const twoClusters = {
  sites: [{ name: 'A' }, { name: 'B' }, { name: 'Hub' }],
  links: [],
  clusters: ['A', 'B'].map(site => ({ name: site, parts: [{ site, voters: 3, capacity: MAX_REQUESTS_PER_SECOND }] })),
  hub: { site: 'Hub', manages: ['A'] },
  users: usersOfBothSites,
  // `silence`: the failure detection timeout, µs.
  data: { primary: 'A', copies: ['B'], mode: 'async', every: 1_000_000, failover: 'person', silence: 1_000_000 },
} satisfies FleetDescription

/** One cluster, two voters on A and one on B; each write is on both sites before it is acknowledged. */
export const stretched = {
  sites: [{ name: 'A' }, { name: 'B' }],
  links: [],
  clusters: [
    {
      name: 'étiré',
      parts: [
        { site: 'A', voters: 2, capacity: MAX_REQUESTS_PER_SECOND },
        { site: 'B', voters: 1, capacity: MAX_REQUESTS_PER_SECOND },
      ],
    },
  ],
  users: usersOfBothSites,
  data: { primary: 'A', copies: ['B'], mode: 'sync', failover: 'operator', silence: 1_000_000 },
} satisfies FleetDescription

/** Two machines in a shop, each serving one cash register. */
const edge = {
  sites: [{ name: 'n1' }, { name: 'n2' }],
  links: [],
  clusters: [],
  users: [
    { name: 'caisse 1', to: 'n1', every: REQUEST_INTERVAL, writes: 2 },
    { name: 'caisse 2', to: 'n2', every: REQUEST_INTERVAL, writes: 2 },
  ],
} satisfies Partial<FleetDescription>

export const edgeProbe = {
  ...edge,
  data: { primary: 'n1', copies: ['n2'], mode: 'async', every: 500_000, failover: 'probe', silence: 1_000_000 },
} satisfies FleetDescription
export const edgeFencing = {
  ...edge,
  data: { primary: 'n1', copies: ['n2'], mode: 'sync', failover: 'fencing', silence: 1_000_000 },
} satisfies FleetDescription
export const edgeArbiter = {
  ...edge,
  sites: [...edge.sites, { name: 'arbitre' }],
  data: { primary: 'n1', copies: ['n2'], mode: 'sync', failover: 'arbiter', silence: 1_000_000, arbiter: 'arbitre' },
} satisfies FleetDescription
