/** A tired reader: the wrong terminal, no variables, Ctrl+C, steps pasted twice or out of order. */
import assert from 'node:assert/strict'
import { Terminal } from '../hosts/terminal.ts'
import { SHARED_PATH } from '../kubeadm/cluster.ts'
import { MANIFESTS } from '../kubeadm/kubelet.ts'
import { waitFor } from '../wait.ts'
import type { Drill } from './drill.ts'
import { RECOVERY, type Detour } from './recovery.ts'
import { printed, STEPS } from './runbook.ts'

const REMEDIES = ['relancer', 'ranger', 'oublier m4', 'ceder keepalived.yaml']
const HAS_QUORUM = /STOP : etcd semble avoir son quorum/

export const MISTAKES: Detour = {
  async look(drill) {
    const { runbook } = drill
    await expectNoChange(drill, async () => {
      await pasteWithoutVariables(drill)
      await runbook.withVariables({ MOI: 'm3.example' }, () =>
        runbook.expectStop('copy', 'm3', /STOP : .*absent de IP/),
      )
      await runbook.withVariables({ MOI: 'm4' }, () => runbook.expectStop('look', 'm3', /STOP : m4 n’a pas l’adresse/))
      await runbook.withVariables({ PREMIER: 'm4' }, () => runbook.expectStop('look', 'm4', /STOP : PREMIER/))
      await runbook.expectStop('copy', 'm4', /STOP : ce bloc n’est pas pour m4/)
      await runbook.expectStop('survivor', 'm3', /STOP : étape 3 à faire sur m3/)
      await runbook.expectStop('restore', 'm3', /STOP : il reste un survivant/)
      await runbook.expectStop('return', 'm3', /^$/)
      await RECOVERY.look(drill)
    })
  },

  async copy(drill) {
    const { runbook, cluster } = drill
    const { m3 } = cluster.hosts
    const oldEtcd = await m3.run('pgrep -x etcd')
    await runbook.interrupt('copy', 'm3', /J’attends l’arrêt[^]*\.\./)
    await runbook.type('relancer', 'm3')
    await waitFor('a new etcd', () => m3.run(`pgrep -x etcd | grep -vx ${oldEtcd} && curl -f 127.0.0.1:2381/metrics`))
    await runbook.interrupt('copy', 'm3', /J’attends le journal/)
    assert.equal(await m3.run('pgrep -cx etcd || true'), '0', 'Ctrl+C left an etcd on the copy.')
    await RECOVERY.copy(drill)
  },

  async restore(drill) {
    const { runbook, cluster } = drill
    const original = await drill.hashData('m3')
    await cluster.hosts.m3.run(`touch --date '2 days ago' ${SHARED_PATH}/m3.db`)
    await runbook.expectStop('survivor', 'm3', /STOP : étape 3 à faire sur m3/)
    await RECOVERY.copy(drill)
    await interruptWithoutData(drill)
    await RECOVERY.restore(drill)
    const kept = await cluster.hosts.m3.run('ls -d /var/lib/reprise/*/member')
    const hashes = await Promise.all(kept.split('\n').map(folder => drill.hashData('m3', folder)))
    assert.ok(hashes.includes(original), 'The original data was not kept.')
    await runbook.expectStop('survivor', 'm3', /STOP|arret\/etcd.yaml/)
  },

  async kubectl(drill) {
    const { runbook } = drill
    await runbook.withVariables({ TEMOIN: 'secret/other' }, () => runbook.expectStop('kubectl', 'm3', /NotFound/))
    await RECOVERY.kubectl(drill)
    await runbook.expectStop('copy', 'm3', HAS_QUORUM)
    await runbook.expectStop('verify', 'm3', /STOP : votants/)
  },

  async join(drill) {
    const { runbook, cluster } = drill
    await runbook.interrupt('join', 'm4', /Announced new etcd member/)
    await waitFor('m4 to register', () => cluster.kubectl('get node m4'))
    assert.match(await runbook.type('oublier m4', 'm3'), /removed[^]*OK$/)
    await RECOVERY.join(drill)
    await runbook.expectStop('join', 'm4', /STOP : m4 est déjà membre/)
    await RECOVERY.kubectl(drill)
    await cluster.kubectl('get nodes m3 m4 m5')
    await runbook.expectStop('return', 'm4', /^$/, await Terminal.open(cluster.hosts.m4))
  },
}

/** Ctrl+C at the worst moment: the old data has left, and the new has not arrived. No empty etcd may start. */
async function interruptWithoutData({ runbook, cluster }: Drill): Promise<void> {
  const { m3 } = cluster.hosts
  const terminal = await runbook.terminalOn('m3')
  const slowMove = '[[ $* = *neuf/member* ]] && echo moving && sleep 60; exec /bin/mv "$@"'
  m3.write('/opt/scripts/mv', `#!/bin/bash\n${slowMove}\n`, 0o755)
  await terminal.run('hash -r')
  await runbook.interrupt('survivor', 'm3', /moving/)
  await terminal.run('rm -f /opt/scripts/mv; hash -r')
  assert.match(await runbook.type('relancer', 'm3'), /No such file/)
  assert.equal(await m3.run(`ls ${MANIFESTS}`), '', 'relancer started etcd without data.')
}

/** Step 7 is meant for a console that has nothing loaded, so it is tried later, on a recovered host. */
async function pasteWithoutVariables({ runbook, cluster }: Drill): Promise<void> {
  const terminal = await Terminal.open(cluster.hosts.m3)
  const refusal = /command not found|parameter null or not set/
  for (const tools of ['', `${runbook.blocks.functions}\n${runbook.blocks.guards}`]) {
    await terminal.runAll(tools)
    for (const step of STEPS.filter(name => name !== 'return'))
      await runbook.expectStop(step, 'm3', step === 'backup' && tools ? /absent de FICHIERS/ : refusal, terminal)
    for (const remedy of REMEDIES) assert.match(await terminal.run(printed(remedy)), refusal)
  }
}

async function expectNoChange({ cluster }: Drill, task: () => Promise<void>): Promise<void> {
  const state = () => cluster.hosts.m3.run(`ls /; find /etc /root /var/lib /mnt | sort; pgrep -x etcd`)
  const before = await state()
  await task()
  assert.equal(await state(), before, 'A block that stopped, or only looked, changed m3.')
}
