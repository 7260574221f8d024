/** What goes wrong in each case, where the runbook must stop, and the printed remedy that the reader then applies. */
import assert from 'node:assert/strict'
import { existsSync, rmSync, truncateSync } from 'node:fs'
import { DEFAULT_DATA_FOLDER, ENCRYPTION_FILE, SHARED_PATH } from '../kubeadm/cluster.ts'
import { MANIFESTS, startKubelet } from '../kubeadm/kubelet.ts'
import { waitFor } from '../wait.ts'
import { checkBalancerFiles } from './balancer-files.ts'
import type { Drill } from './drill.ts'
import type { FailureName } from './failures.ts'
import { FALSE_ALARMS } from './false-alarms.ts'
import { MISTAKES } from './mistakes.ts'
import { RECOVERY, yieldVip, type Detour } from './recovery.ts'

const WITHOUT_VIP = { FICHIERS: ENCRYPTION_FILE }

export const DETOURS: Partial<Record<FailureName, Detour>> = {
  'survivor-init': MISTAKES,
  'false-alarms': FALSE_ALARMS,
  'survivor-joined': {
    async fence(drill) {
      await checkBalancerFiles(drill)
      await RECOVERY.fence(drill)
    },
  },

  'unapplied-log': {
    async restore(drill) {
      await RECOVERY.restore(drill)
      startKubelet(drill.cluster.hosts.m3)
    },
  },

  'linked-folder': {
    look: lookWithDefaultFolder,
    async copy(drill) {
      await RECOVERY.copy(drill)
      const before = await drill.hashData('m3')
      await RECOVERY.copy(drill)
      assert.equal(await drill.hashData('m3'), before, 'Step 3 worked on the original data.')
    },
  },

  'three-two': {
    async look(drill) {
      const { runbook, cluster } = drill
      await runbook.withVariables({ SURVIVANTS: 'm3' }, async () => {
        await runbook.expectStop('copy', 'm3', new RegExp(`STOP : le membre ${cluster.hosts.m4.address}`))
        await runbook.expectStop('look', 'm4', /STOP : m4 n’est pas neuf/)
      })
      const revisionOn = async (host: string) => Number(/révision (\d+)/.exec(await runbook.run('look', host))![1])
      assert.ok((await revisionOn('m3')) < (await revisionOn('m4')), 'Step 1 does not show that m3 is behind.')
      await runbook.run('look', 'm5')
    },
    async copy({ runbook }) {
      await runbook.run('copy', 'm3')
      await runbook.expectStop('survivor', 'm3', /STOP : étape 3 à faire sur m4/)
      await runbook.run('copy', 'm4')
    },
  },

  'vip': {
    async look(drill) {
      const { runbook } = drill
      await runbook.withVariables(WITHOUT_VIP, () => runbook.expectStop('copy', 'm3', /STOP : .*keepalived.yaml/))
      await RECOVERY.look(drill)
    },
    /** m5 has lost its VIP pod: the last block must not pass there. */
    async verify(drill) {
      const { runbook, cluster } = drill
      const manifest = `${MANIFESTS}/keepalived.yaml`
      const { m3, m5 } = cluster.hosts
      rmSync(m5.path(manifest))
      const terminals = [await yieldVip(drill, 'm3'), await yieldVip(drill, 'm4')]
      await runbook.interrupt('verify', 'm5', /point d’entrée.*\s+\.{5}/)
      for (const terminal of terminals) await terminal.interrupt()
      assert.ok(existsSync(m3.path(manifest)), 'After Ctrl+C, ceder did not put the manifest back.')
      m5.write(manifest, m3.read(manifest))
      await RECOVERY.verify(drill)
    },
  },

  /** Before it is lost for good, m3 is a survivor that is worth less than the backup. */
  'backup-init': {
    async beforeLoss({ runbook, cluster }) {
      const { m1, m2, m3 } = cluster.hosts
      const asSurvivor = {
        SURVIVANTS: 'm3',
        PERDUS: `"${m1.address} ${m2.address}"`,
        PREMIER: 'm3',
        IP: `([m3]=${m3.address})`,
        DEPOT: `${SHARED_PATH}/later`,
      }
      await runbook.withVariables(asSurvivor, async () => {
        m3.setLink(false)
        await waitFor('a write without m3', () => cluster.etcdctl('m1', 'put later 1'))
        await waitFor('HAProxy to drop m3', async () => !(await cluster.balancedHosts()).includes('m3'))
        await m1.run(`mkdir ${asSurvivor.DEPOT}`)
        await runbook.run('backup', 'm1')
        await runbook.expectStop('look', 'm3', /STOP : base plus ancienne que la sauvegarde/)
        m3.powerOff()
        truncateSync(m3.path(`${DEFAULT_DATA_FOLDER}/member/snap/db`), 100)
        await m3.powerOn()
        m3.setLink(false)
        await runbook.expectStop('look', 'm3', /STOP : base illisible/)
      })
    },
  },

  'backup-custom-folder': { look: lookWithDefaultFolder },

  'backup-vip': {
    beforeLoss: ({ runbook }) =>
      runbook.withVariables(WITHOUT_VIP, () => runbook.expectStop('backup', 'm1', /STOP : .*keepalived.yaml/)),
  },

  /** The last generation is damaged, then kubeadm is interrupted. */
  'backup-three-zero': {
    async beforeLoss({ runbook, cluster }) {
      const generation = await cluster.hosts.m1.run(`readlink -f ${SHARED_PATH}/derniere`)
      await runbook.run('backup', 'm2')
      await cluster.hosts.m1.run(`truncate --size=-4096 ${SHARED_PATH}/derniere/etcd.db`)
      runbook.variables = { ...runbook.variables, SAUVEGARDE: generation }
    },
    async restore(drill) {
      const { runbook, cluster } = drill
      const last = { SAUVEGARDE: '$DEPOT/derniere' }
      await runbook.withVariables(last, () => runbook.expectStop('restore', 'm4', /sha256/))
      await runbook.interrupt('restore', 'm4', /\[control-plane-check\]/)
      await runbook.expectStop('restore', 'm4', /STOP : m4 n’est pas neuf/)
      await runbook.type('ranger', 'm4')
      assert.match(await cluster.hosts.m4.run('ls /var/lib/reprise/*/member/snap'), /^db$/m, 'ranger kept no data.')
      await RECOVERY.restore(drill)
      await waitFor('etcd', () => cluster.etcdctl('m4', 'endpoint health'))
      await runbook.expectStop('restore', 'm4', /STOP : etcd semble avoir son quorum/)
      await runbook.expectStop('join', 'm4', /STOP : m4 est déjà membre/)
    },
  },
}

/** The reader has left `D` as printed. */
async function lookWithDefaultFolder(drill: Drill): Promise<void> {
  const { runbook, failure } = drill
  const reason = new RegExp(`STOP : D .*${failure.dataFolder}`)
  await runbook.withVariables({ D: DEFAULT_DATA_FOLDER }, async () => {
    for (const step of ['look', failure.survivors.length > 0 ? 'copy' : 'restore'] as const)
      await runbook.expectStop(step, failure.finalHosts[0], reason)
  })
  await RECOVERY.look(drill)
}
