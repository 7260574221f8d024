/** The steps of the guide, as an operator who makes no mistake follows them. */
import assert from 'node:assert/strict'
import type { Host } from '../hosts/host.ts'
import type { Terminal } from '../hosts/terminal.ts'
import { SHARED_PATH } from '../kubeadm/cluster.ts'
import { BALANCER_FILE, balancerConfig, VIP_ADDRESS } from '../kubeadm/entry-point.ts'
import { waitFor } from '../wait.ts'
import type { Drill } from './drill.ts'
import { lostHosts } from './failures.ts'
import { QUESTION } from './operator.ts'

/** Where the script leaves the survivors' copies, the keys and the join token. */
export const EXCHANGE = `${SHARED_PATH}/reprise-en-cours`
export const TOKEN_FILE = `${EXCHANGE}/invitation/jeton.txt`

/** In the guide's order. A case replaces the ones in which something goes wrong. */
export const STEPS = {
  /** Step 1. */
  async look({ operator, failure }: Drill) {
    for (const host of failure.finalHosts) await operator.run('regarder', host)
  },

  /** Step 2. The operator edits HAProxy's file by hand. */
  async balance({ operator, failure, cluster }: Drill) {
    if (failure.entryPoint === 'vip') return
    const isStatic = failure.entryPoint === 'vip-and-haproxy'
    const config = balancerConfig(
      failure.finalHosts.map(name => cluster.hosts[name]),
      failure.entryPoint,
    )
    for (const name of isStatic ? failure.survivors : ['lb']) {
      cluster.hosts[name].write(BALANCER_FILE, config)
      await operator.run('aiguiller', name)
    }
  },

  /** Step 3. */
  async copy({ operator, failure, cluster }: Drill) {
    for (const host of failure.survivors) {
      const isLogRefused = (await operator.run('copier', host)).includes('journal plus court que la base')
      assert.equal(
        isLogRefused,
        failure.m3 === 'short-log',
        `The log of ${host} was ${isLogRefused ? 'not ' : ''}replayed.`,
      )
      await expectNoStaticPod(cluster.hosts[host])
    }
  },

  /** Step 4. */
  async restore({ operator, failure }: Drill) {
    const output = await operator.run(failure.survivors.length > 0 ? 'repartir' : 'restaurer', failure.finalHosts[0])
    assert.match(output, /^Suite : .*volume[^]*rouvrir/m, 'Step 5 can erase a volume, so the warning must come first.')
  },

  /** Step 5. */
  async reopen({ operator, failure, cluster }: Drill) {
    const [host] = failure.finalHosts
    const output = await operator.run('rouvrir', host)
    const [beforeQuestion] = output.split(QUESTION)
    assert.doesNotMatch(beforeQuestion, /delete node/, 'Step 5 deleted a Node without asking.')
    const lostNodes = `get nodes --ignore-not-found ${lostHosts(failure).join(' ')}`
    assert.equal(await cluster.kubectl(lostNodes, { server: host }), '', 'Step 5 left the Node of a lost machine.')
    const readable = await cluster.hosts[host].run(`find ${SHARED_PATH}/*/ /var/log/reprise.log -type f -perm /077`)
    assert.equal(readable, '', 'Other users can read keys, data or the join token.')
  },

  /** Step 6. */
  async join({ operator, failure }: Drill) {
    for (const host of failure.finalHosts.slice(1)) await operator.run('rejoindre', host)
  },

  async verify(drill: Drill) {
    const { operator, failure } = drill
    for (const host of failure.finalHosts) {
      const others = failure.entryPoint ? failure.finalHosts.filter(name => name !== host) : []
      const terminals = await Promise.all(others.map(name => yieldVip(drill, name)))
      await operator.run('verifier', host)
      for (const terminal of terminals) await terminal.interrupt()
    }
  },

  async finish({ operator, failure, cluster }: Drill) {
    const host = cluster.hosts[failure.finalHosts[0]]
    const [, tokenId] = /--token (\w+)/.exec(await host.run(`cat ${TOKEN_FILE}`))!
    const hasToken = async () => (await cluster.kubectl('-n kube-system get secrets -o name')).includes(tokenId)
    assert.ok(await hasToken(), 'The join token is not in the cluster.')
    await operator.run('terminer', host.name)
    assert.ok(!(await hasToken()), 'The join token is still valid.')
    await host.run(`test ! -e ${EXCHANGE}`)
    await operator.run('sauvegarder', host.name)
    assert.match(host.read('/var/log/reprise.log'), /^\+ etcdutl snapshot restore [^]*^\+ etcdctl .* snapshot save/m)
  },
}

/** The steps that a case plays otherwise, and what it does while site A is still up. */
export type Detour = Partial<typeof STEPS> & { beforeLoss?(drill: Drill): Promise<void> }

/** Step 7. Each host boots away from the others, so that its kubelet reaches no API. */
export async function stopSiteA(drill: Drill): Promise<void> {
  const { operator, failure, cluster } = drill
  drill.powerOffSiteA()
  for (const name of failure.siteA) {
    const host = cluster.hosts[name]
    await cluster.powerOn(name, { isConnected: false })
    await waitForStaticPods(host)
    if (failure.entryPoint) await waitFor('the VIP', () => host.run(`ip address show to ${VIP_ADDRESS}`))
    await operator.run('neutraliser', name)
    await expectNoStaticPod(host)
    if (failure.entryPoint) {
      await host.run(`ip address add ${VIP_ADDRESS} dev eth0`)
      await operator.expectStop('neutraliser', name, /porte encore 192.0.2.100/)
    }
    host.powerOff()
  }
}

export const waitForStaticPods = (host: Host) =>
  waitFor(`the pods of ${host.name}`, () => host.run('pgrep -x etcd; pgrep kube-controller; pgrep kube-scheduler'))

export async function expectNoStaticPod(host: Host): Promise<void> {
  const left = await host.run(`pgrep -l '^(etcd$|kube-|keepalived)' || true; ip address show to ${VIP_ADDRESS}`)
  assert.equal(left, '', `The step said OK, but ${host.name} still has:\n${left}`)
}

/** The host gives up the VIP until Ctrl+C is pressed in the terminal that is returned. */
export function yieldVip({ operator }: Drill, host: string): Promise<Terminal> {
  return operator.start('ceder keepalived.yaml', host, /Ctrl\+C/)
}
