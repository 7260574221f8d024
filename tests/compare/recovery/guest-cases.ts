/** The cases that need a real kubelet, containerd and kubeadm's preflight checks. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../hosts/host.ts'
import { GUEST_KUBEADM_OPTIONS } from '../kubeadm/guests.ts'
import { MANIFESTS } from '../kubeadm/kubelet.ts'
import { waitFor } from '../wait.ts'
import type { Drill } from './drill.ts'
import { CONTROL_PLANE_ROLE, customiseNode, expectCustomisedNode } from './second-survivor.ts'
import { expectNoStaticPod, STEPS, waitForStaticPods, type Detour } from './steps.ts'

const KUBEADM = `--cri-socket unix:///run/containerd/containerd.sock ${GUEST_KUBEADM_OPTIONS}`
/** Longer than the controller-manager needs to take its lease (60 s), then delete the pods of a deleted Node (60 s). */
const DUPLICATE_WATCH_SECONDS = 150

/** Each pod's process is recognised by how long it sleeps. It ignores SIGTERM. */
const [ADDED_PROCESS, DATABASE_PROCESS] = ['sleep 1d', 'sleep 2d']
const podSpec = (command: string) => ({
  containers: [{ name: 'main', image: 'sleep:local', imagePullPolicy: 'Never', command: command.split(' ') }],
})
const findProcess = (host: Host, command: string) => host.run(`pgrep -fx '${command}' || true`)

/**
 * m3 reboots during the outage, with one more static pod, which declares its UID. It is then in the state of a machine
 * of A at step 7, so that step is played on it, and undone. From then on, it has ctr but no crictl.
 */
export const REBOOTED: Detour = {
  async look(drill) {
    const { operator, cluster } = drill
    const { m3 } = cluster.hosts
    const metadata = { name: 'added', uid: '00000000-0000-4000-8000-000000000001' }
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: podSpec(ADDED_PROCESS) }
    await m3.run('systemctl stop kubelet; sync')
    m3.write(`${MANIFESTS}/added.yaml`, JSON.stringify(pod, null, 2))
    m3.powerOff()
    await m3.powerOn({ isConnected: false })
    await waitForStaticPods(m3)
    await waitFor('the added pod', () => findProcess(m3, ADDED_PROCESS))
    const [, wayBack] = /Retour en arrière : (.*)/.exec(await operator.run('neutraliser', 'm3'))!
    await expectNoStaticPod(m3)
    assert.equal(await findProcess(m3, ADDED_PROCESS), '', 'Step 7 left a static pod running.')

    await m3.run(`rm /usr/bin/crictl; ${wayBack}`)
    m3.setLink(true)
    await waitForStaticPods(m3)
    await drill.waitForNoLeader('m3')
    await STEPS.look(drill)
  },
  async copy(drill) {
    const { operator, cluster } = drill
    const { m3 } = cluster.hosts
    await waitFor('the added pod', () => findProcess(m3, ADDED_PROCESS))
    await operator.interrupt('copier', 'm3', /J’attends l’arrêt/)
    await m3.run('systemctl stop containerd')
    await operator.expectStop('copier', 'm3', /des pods tournent, mais le runtime/)
    await m3.run('systemctl start containerd')
    await STEPS.copy(drill)
    assert.equal(await findProcess(m3, ADDED_PROCESS), '', 'Step 3 left a static pod running.')
  },
}

/** Each fault of a new machine, its repair, and what step 1 says in between. */
const FAULTS = [
  ['mv /usr/bin/kubelet /root/', 'mv /root/kubelet /usr/bin/', /le programme kubelet manque/],
  ['systemctl stop containerd', 'systemctl start containerd', /le runtime de conteneurs ne répond pas/],
  ['sysctl net.ipv4.ip_forward=0', 'sysctl net.ipv4.ip_forward=1', /ip_forward[^]*kubeadm refuse cette machine/],
] as const

export const UNPREPARED_MACHINES: Detour = {
  async look(drill) {
    const { operator, cluster } = drill
    for (const [fault, repair, reason] of FAULTS) {
      await cluster.hosts.m4.run(fault)
      await operator.expectStop('regarder', 'm4', reason)
      await cluster.hosts.m4.run(repair)
    }
    await STEPS.look(drill)
  },
  /** Step 2 is forgotten at first. */
  async balance(drill) {
    await drill.operator.expectStop('restaurer', 'm4', /revoyez l’étape 2/)
    await drill.operator.run('ranger', 'm4')
    await STEPS.balance(drill)
  },
  restore: drill => runWithOptions(drill, 'restaurer', 'm4'),
}

/** m4 runs the only pod of a StatefulSet, which m3 could also host. */
export const TWO_SURVIVORS: Detour = {
  async beforeLoss(drill) {
    const { cluster } = drill
    await customiseNode(drill)
    const labels = { app: 'db' }
    const template = { metadata: { labels }, spec: podSpec(DATABASE_PROCESS) }
    const spec = { selector: { matchLabels: labels }, template }
    const input = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }
    await cluster.kubectl('create -f -', { server: 'm1', input })
    await waitFor('db-0 on m4', () => findProcess(cluster.hosts.m4, DATABASE_PROCESS))
    await cluster.kubectl(`taint node m3 ${CONTROL_PLANE_ROLE}-`, { server: 'm3' })
  },
  async join(drill) {
    const { operator, cluster } = drill
    // On the controller-manager's clock, which may be slower than ours.
    await watchDatabase(drill, cluster.hosts.m3.run(`sleep ${DUPLICATE_WATCH_SECONDS}`))
    assert.deepEqual(await findDatabaseHosts(drill), ['m4'], 'db-0 did not keep running on m4.')
    await watchDatabase(drill, runWithOptions(drill, 'rejoindre', 'm4'))
    await watchDatabase(drill, operator.run('rejoindre', 'm5'))
    await cluster.kubectl('wait node m4 --for condition=Ready --timeout 4m')
    await waitFor('db-0 to run again', async () => (await findDatabaseHosts(drill)).length === 1)
    await expectCustomisedNode(drill)
  },
}

async function runWithOptions({ operator, cluster }: Drill, step: string, name: string): Promise<void> {
  const host = cluster.hosts[name]
  await operator.run(step, name, { settings: { KUBEADM } })
  assert.match(host.read(`${MANIFESTS}/kube-scheduler.yaml`), /periodSeconds: 30/, 'kubeadm applied no patch.')
}

/** Looks at the processes, since the API would show one pod even if two ran. */
async function findDatabaseHosts({ cluster, failure }: Drill): Promise<string[]> {
  const found = await Promise.all(failure.survivors.map(name => findProcess(cluster.hosts[name], DATABASE_PROCESS)))
  return failure.survivors.flatMap((name, i) => found[i].match(/\d+/g)?.map(() => name) ?? [])
}

/** @throws Error if db-0 runs twice before `task` ends */
async function watchDatabase(drill: Drill, task: Promise<unknown>): Promise<void> {
  const end = task.then(() => true)
  while (!(await Promise.race([end, sleep(5_000, false)])))
    assert.ok((await findDatabaseHosts(drill)).length <= 1, 'db-0 runs twice.')
}
