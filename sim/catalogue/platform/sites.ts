/** Building blocks shared by the platform scenarios. Traffic figures are illustrative. */
import type { PlatformDescription } from '../../worlds/platform/description.ts'

export const MINUTE = 60_000_000
export const HOUR = 60 * MINUTE

/** From a caption at 25 s to just after the Lease renewals at 30 s, so that detection takes the whole grace period. */
export const UNTIL_AFTER_LEASE_RENEWAL = 5_050_000

/** Two sites with one host each, able to serve 500 requests per second. */
export const shopHosts = {
  sites: [{ name: 'A' }, { name: 'B' }],
  hosts: [
    { name: 'esx-a', site: 'A', capacity: 500 },
    { name: 'esx-b', site: 'B', capacity: 500 },
  ],
} satisfies Partial<PlatformDescription>

/** Stretched storage needs a witness on a third site. */
export const shopHostsWithWitness = {
  sites: [...shopHosts.sites, { name: 'C' }],
  hosts: shopHosts.hosts,
  storage: { witness: 'C', preferred: 'A' },
} satisfies Partial<PlatformDescription>

/** A shop with three pods and a kubectl client on B. Each scenario adds its own control planes. */
export const threePodShop = {
  workloads: [{ name: 'boutique', kind: 'deployment', replicas: 3, on: ['n1', 'n2', 'n3'] }],
  service: { name: 'boutique', rate: 300, workload: 'boutique', capacity: 200 },
  clients: [{ name: 'kubectl', site: 'B' }],
  // All kubelets renew their Lease at the same instant.
  settings: { leaseSpread: 0 },
} satisfies Partial<PlatformDescription>

export const threeWorkers = [
  { name: 'n1', host: 'esx-a', role: 'node' },
  { name: 'n2', host: 'esx-b', role: 'node' },
  { name: 'n3', host: 'esx-b', role: 'node' },
] as const

/** Starts the clock at 10:52:30: A is lost at 10:53, before the 11:00 release. */
export const morningSettings = { ...threePodShop.settings, startsAt: 10 * HOUR + 52.5 * MINUTE }
