/** Where each host is. The names and addresses are the examples of `public/reglages`. */
export type Site = 'A' | 'B' | 'C'

export const CONTROL_PLANES: Record<Site, string> = { A: 'm1', B: 'm2', C: 'm3' }
export const BALANCERS = { A: 'lb-a', B: 'lb-b' } as const
export const WORKERS: Record<Site, readonly string[]> = { A: ['a1', 'a2'], B: ['b1', 'b2'], C: ['c1'] }
export const ALL_WORKERS = Object.values(WORKERS).flat()
export const ADDRESSES: Record<string, number> = {
  'lb-a': 11,
  'lb-b': 12,
  'a1': 21,
  'a2': 22,
  'b1': 31,
  'b2': 32,
  'c1': 41,
}
export const VIPS = { api: '192.0.2.100', shop: '192.0.2.101' } as const
export const API_ENDPOINT = `${VIPS.api}:6443`
export const API_SERVICE_ADDRESS = '10.96.0.1'
export const DNS_SERVICE_ADDRESS = '10.96.0.10'
export const DATABASE_SERVICE = 'base-rw'
export const FIRST_PRIMARY = 'base-1'
export const VOLUMES_FOLDER = '/var/lib/volumes'
/** C keeps the majority in every case, so the check reads and writes through its API server. */
export const OBSERVER = { server: CONTROL_PLANES.C }

export const addressOf = (worker: string) => `192.0.2.${ADDRESSES[worker]}`
/** The first three bytes of the addresses of a worker's pods. */
export const podSubnetOf = (worker: string) => `10.244.${ADDRESSES[worker]}`
export const livenessLogOf = (pod: string) => `/var/log/${pod}-liveness.jsonl`

export const hostsOf = (site: Site) => [
  CONTROL_PLANES[site],
  ...WORKERS[site],
  ...(site === 'C' ? [] : [BALANCERS[site]]),
]

/** A worker's name starts with its site. */
export const siteOf = (node: string) =>
  (Object.entries(CONTROL_PLANES).find(([, name]) => name === node)?.[0] ?? node[0].toUpperCase()) as Site
