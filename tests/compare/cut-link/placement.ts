/** Runs the kubectl commands that the files print, and checks where the scheduler then puts the pods. */
import { waitFor } from '../wait.ts'
import type { Bench } from './bench.ts'
import { WORKERS } from './layout.ts'
import type { Settings } from './settings.ts'

const SPREAD_PODS = [
  { deployment: 'boutique', label: 'app=boutique', sites: 'AABB' },
  { deployment: 'coredns -n kube-system', label: 'k8s-app=kube-dns', sites: 'AB' },
  { deployment: 'cnpg-controller-manager -n cnpg-system', label: 'app.kubernetes.io/name=cloudnative-pg', sites: 'AB' },
]

const waitForSites = (bench: Bench, label: string, expected: string) =>
  waitFor(`the pods of ${label} to be on ${expected}`, async () => {
    const nodes = await bench.kubectl(`get pods -A -l ${label} -o jsonpath={..spec.nodeName}`)
    return (
      nodes
        .split(' ')
        .map(node => bench.layout.siteOf(node))
        .sort()
        .join('') === expected
    )
  })

export async function applySettings(bench: Bench, { commands, shop }: Settings): Promise<void> {
  // The commands go through the API's VIP, which is away for a moment after a load balancer restarts.
  await waitFor('the commands of the files', async () => {
    // kubectl refuses to add a taint twice.
    if (bench.layout.sites.includes('C')) await bench.kubectl(`patch node c1 -p 'spec: { taints: [] }'`)
    return bench.hosts.lb.run(commands)
  })
  bench.hosts.lb.write('/root/boutique.yaml', shop)
  await bench.kubectl('apply -f boutique.yaml')
  await waitFor('the shop', () => bench.kubectl('rollout status deployment boutique --timeout 20s'))
}

/** Spreads the pods that an earlier case may have moved, and makes the operator open new connections. */
export async function replacePods(bench: Bench): Promise<void> {
  await waitFor('every Node to be Ready', async () => {
    const taints = await bench.kubectl('get nodes -o jsonpath={..spec.taints[*].key}')
    return !/unreachable|not-ready/.test(taints)
  })
  await bench.kubectl('delete pods -A -l pod-template-hash')
  await waitForSites(bench, 'k8s-app=kube-dns', 'AB')
  await waitForSites(bench, 'app=boutique', 'AABB')
}

export async function checkPlacement(bench: Bench, settings: Settings): Promise<void> {
  const setCordonOfB = async (verb: 'cordon' | 'uncordon') => {
    await bench.kubectl(`${verb} ${WORKERS.B.join(' ')}`)
    await waitFor('the taints of B', async () => {
      const keys = await bench.kubectl(`get nodes ${WORKERS.B.join(' ')} -o jsonpath={..spec.taints[*].key}`)
      return keys.split(' ').filter(Boolean).length === (verb === 'cordon' ? WORKERS.B.length : 0)
    })
  }
  await waitFor('the Nodes', () => bench.kubectl('wait nodes --all --for condition=Ready'))
  await setCordonOfB('uncordon')
  await applySettings(bench, settings)
  for (const { label, sites } of SPREAD_PODS) await waitForSites(bench, label, sites)
  console.log('CoreDNS and the operator each have a pod on A and one on B.')

  await setCordonOfB('cordon')
  await bench.kubectl('delete pods -l app=boutique')
  await waitForSites(bench, 'app=boutique', 'AAAA')
  await setCordonOfB('uncordon')
  await rebalance(bench)
  console.log('A restart of a Deployment spreads its pods again.')
}

/** What boutique.yaml says to do after a repair. */
export async function rebalance(bench: Bench): Promise<void> {
  for (const { deployment, label, sites } of SPREAD_PODS) {
    await bench.kubectl(`rollout restart deployment ${deployment}`)
    await waitFor(deployment, () => bench.kubectl(`rollout status deployment ${deployment} --timeout 20s`))
    await waitForSites(bench, label, sites)
  }
}
