/** Detects a kube-proxy that missed its Node's zone at start-up, and so ignores `PreferSameZone` until it restarts. */
import type { Cluster } from '../kubeadm/cluster.ts'
import { podSubnetOf, siteOfWorker, WORKERS } from './layout.ts'

const SHOP_ENDPOINT = /goto endpoint-\w+-default\/boutique\/tcp\/__(\d+\.\d+\.\d+)\./g

export async function requireSameZoneRules({ hosts }: Pick<Cluster, 'hosts'>): Promise<void> {
  for (const worker of [...WORKERS.A, ...WORKERS.B]) {
    const rules = await hosts[worker].run('nft list table ip kube-proxy')
    const subnets = [...rules.matchAll(SHOP_ENDPOINT)].map(([, subnet]) => subnet)
    if (subnets.length === 0) throw new Error(`Cannot find the shop's endpoints in kube-proxy's rules on ${worker}.`)
    const ownSubnets = WORKERS[siteOfWorker(worker)].map(podSubnetOf)
    if (subnets.some(subnet => !ownSubnets.includes(subnet)))
      throw new Error(
        `kube-proxy on ${worker} ignores PreferSameZone. Before 1.35.11, 1.36.7 and 1.37.3, it can miss its zone at start-up. Run the case again.`,
      )
  }
}
