/** The API is down, or seems so, but the runbook's assumptions do not hold. Then site A is lost with etcd full. */
import assert from 'node:assert/strict'
import { SHARED_PATH } from '../kubeadm/cluster.ts'
import { MANIFESTS } from '../kubeadm/kubelet.ts'
import { waitFor } from '../wait.ts'
import type { Drill } from './drill.ts'
import { RECOVERY, type Detour } from './recovery.ts'
import { printed } from './runbook.ts'

const MANIFEST = `${MANIFESTS}/etcd.yaml`

export const FALSE_ALARMS: Detour = {
  async beforeLoss(drill) {
    const { runbook, cluster } = drill
    const { m3 } = cluster.hosts
    await runbook.expectStop('look', 'm3', /STOP : etcd semble avoir son quorum/)

    const manifest = m3.read(MANIFEST)
    m3.write(MANIFEST, manifest.replace('- etcd\n', '- "false"\n'))
    await waitFor('etcd to stop on m3', () => m3.run('pgrep -x etcd > /dev/null || echo stopped'))
    await runbook.expectStop('look', 'm3', /STOP : 192.0.2.1 répond/)

    // A quota below the database's size raises the alarm at the next write.
    m3.write(MANIFEST, manifest.replace('- etcd\n', '- etcd\n    - --quota-backend-bytes=4096\n'))
    await waitFor('the alarm', async () => {
      await cluster.etcdctl('m3', 'put full 1 || true')
      return (await cluster.etcdctl('m3', 'alarm list')).includes('NOSPACE')
    })
    await restartWith(drill, manifest)
    await runbook.expectStop('look', 'm3', /ALARM NOSPACE\nSTOP/)
  },

  async look({ runbook, cluster }) {
    await runbook.expectStop('copy', 'm3', /ALARM NOSPACE\nSTOP/)
    await cluster.hosts.m4.run(`mount -t tmpfs -o size=64k tmpfs /var/lib`)
    await runbook.expectStop('look', 'm4', /STOP : il faut \d+ Mo libres dans \/var\/lib/)
    await cluster.hosts.m4.run('umount /var/lib')
    await runbook.withVariables({ DEPOT: `${SHARED_PATH}/other` }, () =>
      runbook.expectStop('look', 'm4', /STOP : .*other/),
    )
    await runbook.run('look', 'm4')
  },

  async copy({ runbook }) {
    const block = runbook.blocks.copy.replace(printed('regarder &&'), '')
    assert.match(await (await runbook.terminalOn('m3')).run(block), /\nOK$/)
  },

  async restore(drill) {
    await RECOVERY.restore(drill)
    await waitFor('etcd', () => drill.cluster.etcdctl('m3', 'member list'))
    assert.match(await drill.runbook.type('etcdctl defrag && etcdctl alarm disarm', 'm3'), /NOSPACE/)
  },
}

async function restartWith({ cluster }: Drill, manifest: string): Promise<void> {
  cluster.hosts.m3.write(MANIFEST, manifest)
  await waitFor('the usual quota', () => cluster.hosts.m3.run('pgrep -ax etcd | grep -v quota'))
  await waitFor('etcd', () => cluster.etcdctl('m3', 'member list'))
}
