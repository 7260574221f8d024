/** Reads and chooses what a cluster leaves to chance: its leaders, and the API server to which a pod connects. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { API_SERVICE_ADDRESS, siteOfWorker, type Site } from './layout.ts'
import type { Leaders } from './outcome.ts'

export async function readLeaders(bench: Bench): Promise<Leaders> {
  const status = await bench.cluster.etcdctl(bench.layout.observed, 'endpoint status -w json')
  // Identifiers are too large for JSON.parse.
  const leaderId = BigInt(/"leader":(\d+)/.exec(status)![1])
  const leader = (await readMembers(bench)).find(({ id }) => BigInt(`0x${id}`) === leaderId)!
  return {
    etcd: bench.layout.siteOf(leader.name),
    controllers: await readControllersSite(bench),
    operator: (await readOperator(bench))?.site ?? null,
  }
}

export async function moveEtcdLeader(bench: Bench, site: Site): Promise<void> {
  const [name] = bench.layout.controlPlanesOf(site)
  const members = await readMembers(bench)
  const endpoints = members.map(({ clientUrl }) => clientUrl).join()
  const { id } = members.find(member => member.name === name)!
  await waitFor(`${name} to lead etcd`, () => bench.cluster.etcdctl(name, `--endpoints ${endpoints} move-leader ${id}`))
}

export function moveControllers(bench: Bench, site: Site): Promise<void> {
  return waitFor(`the controllers of ${site}`, async () => {
    if ((await readControllersSite(bench)) === site) return true
    for (const name of bench.layout.controlPlanes)
      if (bench.layout.siteOf(name) !== site) await bench.hosts[name].run('pkill -f ^kube-controller-manager || true')
  })
}

export function moveOperator(bench: Bench, site: Site): Promise<void> {
  return waitFor(`the operator to lead from ${site}`, async () => {
    await bench.kubectl('-n cnpg-system wait pods --all --for condition=Ready --timeout 10s')
    const leader = await readOperator(bench)
    if (leader && leader.site !== site) await bench.kubectl(`-n cnpg-system delete pod ${leader.pod}`)
    return leader?.site === site
  })
}

/** Chooses the API server for the next connections of these workers' pods. With null, kube-proxy draws it again. */
export async function chooseApiServer(bench: Bench, workers: readonly string[], site: Site | null): Promise<void> {
  const server = site && bench.hosts[bench.layout.controlPlanesOf(site)[0]].address
  const rule = server ? `ip daddr ${API_SERVICE_ADDRESS} tcp dport 443 dnat to ${server}:6443` : ''
  for (const name of workers)
    await bench.hosts[name].run(`nft 'add table ip chosen-api; flush table ip chosen-api; table ip chosen-api {
      chain prerouting {
        type nat hook prerouting priority -110
        ${rule}
      }
    }'`)
}

async function readMembers(bench: Bench) {
  const rows = (await bench.cluster.etcdctl(bench.layout.observed, 'member list'))
    .split('\n')
    .map(row => row.split(', '))
  return rows.map(([id, , name, , clientUrl]) => ({ id, name, clientUrl }))
}

const readHolder = async (bench: Bench, lease: string) =>
  (await bench.kubectl(`get lease ${lease} -o jsonpath={..holderIdentity}`)).split('_')[0]

const readControllersSite = async (bench: Bench) =>
  bench.layout.siteOf(await readHolder(bench, '-n kube-system kube-controller-manager'))

/** Null between two leaders. */
async function readOperator(bench: Bench) {
  const pod = await readHolder(bench, '-n cnpg-system')
  if (!pod) return null
  const node = await bench.kubectl(`-n cnpg-system get pod ${pod} -o jsonpath={.spec.nodeName}`)
  return { pod, site: siteOfWorker(node) }
}
