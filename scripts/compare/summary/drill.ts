/** A disaster on a real kubeadm cluster, and the verdict on its recovery. The recovery itself is the caller's job. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { Cluster, KUBELET_SETTING } from '../kubeadm/cluster.ts'
import { MANIFESTS, podLog } from '../kubeadm/kubelet.ts'
import { listConfigMaps, Watcher } from '../kubeadm/watcher.ts'
import { waitFor } from '../wait.ts'
import { lostHosts, Runbook, type Failure } from './runbook.ts'

/** Numbers of ConfigMaps. The last ones move the revision further than a recovering cluster does by itself. */
const WRITES = { 'before-backup': 10, 'after-backup': 50, 'unreplicated': 300 }
const SECRET = 'kept'
/** Enough for HAProxy's round robin to reach every server twice. */
const READS = 12

export class Drill {
  readonly cluster: Cluster
  readonly failure: Failure
  readonly runbook: Runbook
  private readonly watcher: Watcher

  private constructor(cluster: Cluster, failure: Failure) {
    this.cluster = cluster
    this.failure = failure
    this.runbook = new Runbook(cluster, failure)
    this.watcher = new Watcher(cluster)
  }

  static use<T>(failure: Failure, task: (drill: Drill) => Promise<T>): Promise<T> {
    return Cluster.use(failure, async cluster => {
      const drill = new Drill(cluster, failure)
      await drill.loseSiteA()
      return task(drill)
    })
  }

  async powerOnSiteA(): Promise<void> {
    for (const name of this.failure.siteA) if (!this.cluster.hosts[name].isOn) await this.cluster.powerOn(name)
  }

  async isWatcherCurrent(): Promise<boolean> {
    await waitFor('a write through HAProxy', () => this.cluster.kubectl(`create configmap recovered-${Date.now()}`))
    const target = this.watcher.completedWatches + 2
    await waitFor('the watcher to reconnect', () => this.watcher.completedWatches >= target)
    return this.watcher.isCurrent()
  }

  /**
   * Checks the recovered cluster, before and after site A's return, and returns what it found.
   *
   * @throws Error that says which promise of the sheet does not hold
   */
  async judge() {
    await this.checkControlPlanes()
    assert.ok(await this.isWatcherCurrent(), 'The watcher keeps a stale cache: the revision was not bumped.')
    await this.powerOnSiteA()
    const oldSite = await this.waitForOldSite()
    await this.checkControlPlanes()
    const { names } = await listConfigMaps(this.cluster)
    for (let i = 0; i < READS; i++)
      assert.deepEqual((await listConfigMaps(this.cluster)).names, names, 'HAProxy mixes two clusters.')
    assert.ok(await this.watcher.isCurrent(), 'The return of site A changed the data.')

    const count = (prefix: string) => names.filter(name => name.startsWith(prefix)).length
    const hasSurvivor = this.failure.finalHosts.includes('m3')
    assert.equal(count('before-backup'), WRITES['before-backup'], 'Writes made before the backup are lost.')
    assert.equal(
      count('after-backup'),
      hasSurvivor ? WRITES['after-backup'] : 0,
      'Wrong number of writes after the backup.',
    )
    const kubeletConfig = await this.cluster.kubectl('-n kube-system get configmap kubelet-config -o yaml')
    assert.ok(kubeletConfig.includes(KUBELET_SETTING), 'The configuration of the kubelets was reset.')
    return { keptAfterBackup: `${count('after-backup')} of ${WRITES['after-backup']}`, watcher: 'current', oldSite }
  }

  /** The last test, since it breaks the cluster: the hosts that joined must serve without the first one. */
  async checkWithoutFirstHost(): Promise<void> {
    this.cluster.hosts[this.failure.finalHosts[0]].powerOff()
    await waitFor('a write without the first host', () => this.cluster.kubectl(`create configmap last-${Date.now()}`))
  }

  private async loseSiteA(): Promise<void> {
    const { cluster, failure } = this
    await cluster.kubectl(`create secret generic drill --from-literal value=${SECRET}`)
    assert.match(await cluster.etcdctl('m3', 'get /registry/secrets/default/drill'), /k8s:enc:/)
    await this.write('before-backup', 'm1')
    await this.runbook.run('backup', 'm1')
    await this.write('after-backup', 'm1')
    // A read through m3 proves that it has applied every write.
    await waitFor('m3 and the watcher', () => this.watcher.isCurrent('m3'))
    if (failure.isSurvivorBehind) {
      cluster.hosts.m3.setLink(false)
      await waitFor('site A to go on alone', () => cluster.kubectl('get configmaps', { server: 'm1' }))
      await this.write('unreplicated', 'm1')
      await waitFor('the watcher', () => this.watcher.isCurrent('m1'))
    }
    for (const name of lostHosts(failure)) cluster.hosts[name].powerOff()
    if (failure.isSurvivorBehind) cluster.hosts.m3.setLink(true)
    for (const name of failure.finalHosts) if (name !== 'm3') await cluster.powerOn(name)
  }

  private async write(prefix: keyof typeof WRITES, server: string): Promise<void> {
    const configMap = (i: number) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `${prefix}-${i}` } })
    const items = Array.from({ length: WRITES[prefix] }, (_, i) => configMap(i))
    await this.cluster.kubectl('create --validate=false -f -', {
      server,
      input: { apiVersion: 'v1', kind: 'List', items },
    })
  }

  private async checkControlPlanes(): Promise<void> {
    const { cluster } = this
    const { finalHosts } = this.failure
    for (const server of finalHosts) {
      const host = cluster.hosts[server]
      assert.ok(existsSync(host.path(`${MANIFESTS}/etcd.yaml`)), `${server} is not a control plane.`)
      assert.doesNotMatch(
        await host.run(`cat ${MANIFESTS}/*`),
        /force-new-cluster/,
        `${server} kept --force-new-cluster.`,
      )
      await cluster.waitForApi(server)
      const secret = await cluster.kubectl('get secret drill -o jsonpath={.data.value}', { server })
      assert.equal(atob(secret), SECRET, `${server} cannot read the Secret.`)
    }
    const members = (await cluster.etcdctl(finalHosts[0], 'member list')).split('\n').map(line => line.split(', '))
    const voters = members.map(([, , name, , , isLearner]) => (isLearner === 'false' ? name : 'a learner')).sort()
    assert.deepEqual(voters, finalHosts, `The members of etcd are ${voters.join(', ')}.`)
    await waitFor(
      `HAProxy to use ${finalHosts.join(', ')} only`,
      async () => (await cluster.balancedHosts()).join() === finalHosts.join(),
      60_000,
    )
  }

  /** Waits until each old control plane has done what it will do, and says what that is. */
  private async waitForOldSite(): Promise<string> {
    const fates = new Set<string>()
    for (const server of this.failure.siteA) {
      const host = this.cluster.hosts[server]
      await waitFor(`the old ${server} to start`, async () => {
        if (!existsSync(host.path(`${MANIFESTS}/etcd.yaml`))) return fates.add('stopped by hand')
        if (host.read(podLog(host, 'etcd')).includes('permanently removed')) return fates.add('etcd exits')
        await this.cluster.kubectl('get --raw /readyz', { server })
        return fates.add('serves the old cluster')
      })
    }
    return [...fates].join(', ')
  }
}
