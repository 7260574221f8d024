/** Runs the kubectl commands that the files print, and checks where the scheduler then puts the pods. */
import type { Cluster } from '../kubeadm/cluster.ts'
import { waitFor } from '../wait.ts'
import { OBSERVER, siteOf, WORKERS } from './layout.ts'
import { settingsOf, type Settings } from './settings.ts'

const waitForSites = (cluster: Cluster, label: string, expected: string) =>
  waitFor(`the pods of ${label} to be on ${expected}`, async () => {
    const nodes = await cluster.kubectl(`get pods -A -l ${label} -o jsonpath={..spec.nodeName}`, OBSERVER)
    return nodes.split(' ').map(siteOf).sort().join('') === expected
  })

export async function applySettings(cluster: Cluster, { commands, shop }: Settings): Promise<void> {
  // The commands go through the API's VIP, which is away for a moment after a load balancer restarts.
  await waitFor('the commands of the files', async () => {
    // kubectl refuses to add a taint twice.
    await cluster.kubectl(`patch node c1 -p 'spec: { taints: [] }'`, OBSERVER)
    return cluster.hosts.lb.run(commands)
  })
  cluster.hosts.lb.write('/root/boutique.yaml', shop)
  await cluster.kubectl('apply -f boutique.yaml', OBSERVER)
  await waitFor('the shop', () => cluster.kubectl('rollout status deployment boutique --timeout 20s', OBSERVER))
}

/** Spreads the pods that an earlier case may have moved, and makes the operator open new connections. */
export async function replacePods(cluster: Cluster): Promise<void> {
  await waitFor('every Node to be Ready', async () => {
    const taints = await cluster.kubectl('get nodes -o jsonpath={..spec.taints[*].key}', OBSERVER)
    return !/unreachable|not-ready/.test(taints)
  })
  await cluster.kubectl('delete pods -A -l pod-template-hash', OBSERVER)
  await waitForSites(cluster, 'k8s-app=kube-dns', 'AB')
  await waitForSites(cluster, 'app=boutique', 'AABB')
}

export async function checkPlacement(cluster: Cluster): Promise<void> {
  const kubectl = (args: string) => cluster.kubectl(args, OBSERVER)
  const setCordonOfB = async (verb: 'cordon' | 'uncordon') => {
    await kubectl(`${verb} ${WORKERS.B.join(' ')}`)
    await waitFor('the taints of B', async () => {
      const keys = await kubectl(`get nodes ${WORKERS.B.join(' ')} -o jsonpath={..spec.taints[*].key}`)
      return keys.split(' ').filter(Boolean).length === (verb === 'cordon' ? WORKERS.B.length : 0)
    })
  }
  await waitFor('the Nodes', () => kubectl('wait nodes --all --for condition=Ready'))
  await setCordonOfB('uncordon')
  await applySettings(cluster, settingsOf('files'))
  await waitForSites(cluster, 'k8s-app=kube-dns', 'AB')
  await waitForSites(cluster, 'app.kubernetes.io/name=cloudnative-pg', 'AB')
  console.log('CoreDNS and the operator each have a pod on A and one on B.')

  await setCordonOfB('cordon')
  await kubectl('delete pods -l app=boutique')
  await waitForSites(cluster, 'app=boutique', 'AAAA')
  await setCordonOfB('uncordon')
  await kubectl('rollout restart deployment boutique')
  await waitForSites(cluster, 'app=boutique', 'AABB')
  console.log('A restart of the Deployment spreads its pods again.')
}
