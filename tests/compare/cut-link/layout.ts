/** Where each host is. The names and addresses are the examples of `public/reglages`. */
export type Site = 'A' | 'B' | 'C'

export const BALANCERS = { A: 'lb-a', B: 'lb-b' } as const
export const WORKERS: Record<Site, readonly string[]> = { A: ['a1', 'a2'], B: ['b1', 'b2'], C: ['c1'] }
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
export const VOLUMES_FOLDER = '/var/lib/volumes'

export const addressOf = (worker: string) => `192.0.2.${ADDRESSES[worker]}`
/** The first three bytes of the addresses of a worker's pods. */
export const podSubnetOf = (worker: string) => `10.244.${ADDRESSES[worker]}`
export const livenessLogOf = (pod: string) => `/var/log/${pod}-liveness.jsonl`

export class Layout {
  /** The control plane through which the check reads and writes. It keeps the majority when a link is cut. */
  readonly observed: string
  private readonly sitesByControlPlane: Readonly<Record<string, Site>>

  constructor(sitesByControlPlane: Record<string, Site>, observed: string) {
    this.sitesByControlPlane = sitesByControlPlane
    this.observed = observed
  }

  get controlPlanes(): string[] {
    return Object.keys(this.sitesByControlPlane)
  }

  get sites(): Site[] {
    return this.controlPlanesOf('C').length > 0 ? ['A', 'B', 'C'] : ['A', 'B']
  }

  get workers(): string[] {
    return this.sites.flatMap(site => WORKERS[site])
  }

  /** The site that has etcd's majority or, on three zones, the one by which customers enter. */
  get primarySite(): Site {
    return this.controlPlanesOf('B').length > this.controlPlanes.length / 2 ? 'B' : 'A'
  }

  controlPlanesOf(site: Site): string[] {
    return this.controlPlanes.filter(name => this.siteOf(name) === site)
  }

  hostsOf(site: Site): string[] {
    return [...this.controlPlanesOf(site), ...WORKERS[site], ...(site === 'C' ? [] : [BALANCERS[site]])]
  }

  siteOf(node: string): Site {
    return this.sitesByControlPlane[node] ?? siteOfWorker(node)
  }
}

export const LAYOUTS = {
  '1/1/1': new Layout({ m1: 'A', m2: 'B', m3: 'C' }, 'm3'),
  '2/1': new Layout({ m1: 'A', m2: 'A', m3: 'B' }, 'm1'),
  /** What the recovery guide makes of a 2/1. */
  '0/3': new Layout({ m3: 'B', m4: 'B', m5: 'B' }, 'm3'),
}

/** A worker's name starts with its site. */
export const siteOfWorker = (name: string) => name[0].toUpperCase() as Site
