/**
 * The API is down, or seems so, but the script's assumptions do not hold. Then site A is lost while etcd is full, and
 * m3 serves its metrics on an unusual address.
 */
import assert from 'node:assert/strict'
import { SHARED_PATH } from '../kubeadm/cluster.ts'
import { MANIFESTS } from '../kubeadm/kubelet.ts'
import { waitFor } from '../wait.ts'
import { STEPS, type Detour } from './steps.ts'

const MANIFEST = `${MANIFESTS}/etcd.yaml`

export const FALSE_ALARMS: Detour = {
  async beforeLoss({ operator, cluster }) {
    const { m3 } = cluster.hosts
    await operator.expectStop('regarder', 'm3', /etcd a son quorum/)

    const manifest = m3.read(MANIFEST)
    m3.write(MANIFEST, manifest.replace('- etcd\n', '- "false"\n'))
    await waitFor('etcd to stop on m3', () => m3.run('pgrep -x etcd > /dev/null || echo stopped'))
    await operator.expectStop('regarder', 'm3', /192.0.2.1 répond/)

    // A quota below the database's size raises the alarm at the next write.
    m3.write(MANIFEST, manifest.replace('- etcd\n', '- etcd\n    - --quota-backend-bytes=4096\n'))
    await waitFor('the alarm', async () => {
      await cluster.etcdctl('m3', 'put full 1 || true')
      return (await cluster.etcdctl('m3', 'alarm list')).includes('NOSPACE')
    })
    m3.write(MANIFEST, manifest.replace('http://127.0.0.1:2381', `http://${m3.address}:2381`))
    await waitFor('the usual quota', () => m3.run('pgrep -ax etcd | grep -v quota'))
    await waitFor('etcd', () => cluster.etcdctl('m3', 'member list'))
    await operator.expectStop('regarder', 'm3', /alarme NOSPACE.\nSTOP : etcd a son quorum/)
  },

  async look(drill) {
    const { operator, cluster } = drill
    const { m3, m4 } = cluster.hosts
    await m3.run('pkill -STOP -x etcd')
    await operator.expectStop('regarder', 'm3', /ne dit pas s’il a son quorum.\nDernière ligne : .*timed out/)
    m3.resumeServices()
    await m4.run(`mount -t tmpfs -o size=64k tmpfs /var/lib`)
    await operator.expectStop('regarder', 'm4', /il faut \d+ Mo libres dans \/var\/lib/)
    await m4.run('umount /var/lib')
    await operator.expectStop('regarder', 'm4', /other n’existe pas/, { settings: { DEPOT: `${SHARED_PATH}/other` } })
    await m4.run('mkdir -m 777 /open')
    await operator.expectStop('regarder', 'm4', /peuvent écrire/, { settings: { DEPOT: '/open' } })
    await STEPS.look(drill)
  },

  async reopen(drill) {
    const output = await drill.operator.expectStop('rouvrir', 'm3', /NOSPACE/)
    const remedy = output.match(/^etcdctl .*/gm)!.join(' && ')
    assert.match(await drill.operator.shell(remedy, 'm3'), /NOSPACE/)
    await STEPS.reopen(drill)
  },
}
