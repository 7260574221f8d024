/**
 * Before 1.35.11, 1.36.7 and 1.37.3, kube-proxy can miss its Node's zone at start-up, and then ignores
 * `PreferSameZone` until it restarts.
 */
import type { Host } from '../hosts/host.ts'
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import { podSubnetOf, siteOfWorker, WORKERS } from './layout.ts'

const SHOP_ENDPOINT = /goto endpoint-\w+-default\/boutique\/tcp\/__(\d+\.\d+\.\d+)\./g
const RESTART_LIMIT_MS = 30_000

export const PROXY_CONFIG_FILE = '/etc/kube-proxy.yaml'

export function startProxy(host: Host): void {
  host.start(['kube-proxy', '--config', PROXY_CONFIG_FILE], '/var/log/kube-proxy.log')
}

/**
 * Restarts each kube-proxy that has missed its zone.
 *
 * @throws Error if one still sends the shop's traffic to the other site
 */
export async function requireSameZoneRules({ hosts }: Pick<Cluster, 'hosts'>): Promise<void> {
  for (const worker of [...WORKERS.A, ...WORKERS.B]) {
    const host = hosts[worker]
    if (await staysInZone(host)) continue
    console.log(`kube-proxy on ${worker} has missed its zone: restarting it.`)
    await host.run('pkill -KILL -x kube-proxy; sleep 1')
    startProxy(host)
    await waitFor(`kube-proxy on ${worker} to follow PreferSameZone`, () => staysInZone(host), RESTART_LIMIT_MS)
  }
}

async function staysInZone(worker: Host): Promise<boolean> {
  const rules = await worker.run('nft list table ip kube-proxy')
  const subnets = [...rules.matchAll(SHOP_ENDPOINT)].map(([, subnet]) => subnet)
  if (subnets.length === 0) throw new Error(`Cannot find the shop's endpoints in kube-proxy's rules on ${worker.name}.`)
  const ownSubnets = WORKERS[siteOfWorker(worker.name)].map(podSubnetOf)
  return subnets.every(subnet => ownSubnets.includes(subnet))
}
