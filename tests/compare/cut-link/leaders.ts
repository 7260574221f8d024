/** Reads and chooses what a cluster leaves to chance: its leaders, and the API server to which a pod connects. */
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import { API_SERVICE_ADDRESS, CONTROL_PLANES, OBSERVER, siteOf, type Site } from './layout.ts'
import type { Leaders } from './outcome.ts'

export async function readLeaders(cluster: Cluster): Promise<Leaders> {
  const status = await cluster.etcdctl(OBSERVER.server, 'endpoint status -w json')
  // Identifiers are too large for JSON.parse.
  const leaderId = BigInt(/"leader":(\d+)/.exec(status)![1])
  const leader = (await readMembers(cluster)).find(({ id }) => BigInt(`0x${id}`) === leaderId)!
  return {
    etcd: siteOf(leader.name),
    controllers: await readControllersSite(cluster),
    operator: (await readOperator(cluster))?.site ?? null,
  }
}

export async function moveEtcdLeader(cluster: Cluster, site: Site): Promise<void> {
  const name = CONTROL_PLANES[site]
  const members = await readMembers(cluster)
  const endpoints = members.map(({ clientUrl }) => clientUrl).join()
  const { id } = members.find(member => member.name === name)!
  await waitFor(`${name} to lead etcd`, () => cluster.etcdctl(name, `--endpoints ${endpoints} move-leader ${id}`))
}

export function moveControllers(cluster: Cluster, site: Site): Promise<void> {
  return waitFor(`the controllers of ${site}`, async () => {
    if ((await readControllersSite(cluster)) === site) return true
    for (const name of cluster.members)
      if (siteOf(name) !== site) await cluster.hosts[name].run('pkill -f ^kube-controller-manager || true')
  })
}

export function moveOperator(cluster: Cluster, site: Site): Promise<void> {
  return waitFor(`the operator to lead from ${site}`, async () => {
    await cluster.kubectl('-n cnpg-system wait pods --all --for condition=Ready --timeout 10s', OBSERVER)
    const leader = await readOperator(cluster)
    if (leader && leader.site !== site) await cluster.kubectl(`-n cnpg-system delete pod ${leader.pod}`, OBSERVER)
    return leader?.site === site
  })
}

/** Chooses the API server for the next connections of these workers' pods. With null, kube-proxy draws it again. */
export async function chooseApiServer(cluster: Cluster, workers: readonly string[], site: Site | null): Promise<void> {
  const server = site && cluster.hosts[CONTROL_PLANES[site]].address
  const rule = server ? `ip daddr ${API_SERVICE_ADDRESS} tcp dport 443 dnat to ${server}:6443` : ''
  for (const name of workers)
    await cluster.hosts[name].run(`nft 'add table ip chosen-api; flush table ip chosen-api; table ip chosen-api {
      chain prerouting {
        type nat hook prerouting priority -110
        ${rule}
      }
    }'`)
}

async function readMembers(cluster: Cluster) {
  const rows = (await cluster.etcdctl(OBSERVER.server, 'member list')).split('\n').map(row => row.split(', '))
  return rows.map(([id, , name, , clientUrl]) => ({ id, name, clientUrl }))
}

const readHolder = async (cluster: Cluster, lease: string) =>
  (await cluster.kubectl(`get lease ${lease} -o jsonpath={..holderIdentity}`, OBSERVER)).split('_')[0]

const readControllersSite = async (cluster: Cluster) =>
  siteOf(await readHolder(cluster, '-n kube-system kube-controller-manager'))

/** Null between two leaders. */
async function readOperator(cluster: Cluster) {
  const pod = await readHolder(cluster, '-n cnpg-system')
  if (!pod) return null
  const node = await cluster.kubectl(`-n cnpg-system get pod ${pod} -o jsonpath={.spec.nodeName}`, OBSERVER)
  return { pod, site: siteOf(node) }
}
