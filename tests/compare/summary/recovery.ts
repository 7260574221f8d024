/** The steps of the runbook, as a reader who makes no mistake follows them. */
import assert from 'node:assert/strict'
import { Terminal } from '../hosts/terminal.ts'
import { BALANCER_FILE, balancerConfig } from '../kubeadm/entry-point.ts'
import type { Drill } from './drill.ts'
import { printed } from './runbook.ts'

/** In the runbook's order. A case replaces the ones in which something goes wrong. */
export const RECOVERY = {
  /** Step 1. */
  async look({ runbook, failure }: Drill) {
    for (const host of failure.finalHosts) await runbook.run('look', host)
  },

  /** Step 2. The reader edits HAProxy's file by hand. */
  async fence({ runbook, failure, cluster }: Drill) {
    if (failure.entryPoint === 'vip') return
    const isStatic = failure.entryPoint === 'vip-and-haproxy'
    const config = balancerConfig(
      failure.finalHosts.map(name => cluster.hosts[name]),
      failure.entryPoint,
    )
    for (const name of isStatic ? failure.survivors : ['lb']) {
      cluster.hosts[name].write(BALANCER_FILE, config)
      await runbook.run('fence', name)
    }
  },

  /** Step 3. */
  async copy({ runbook, failure }: Drill) {
    for (const host of failure.survivors) {
      const isLogRefused = (await runbook.run('copy', host)).includes('Journal inutilisable')
      assert.equal(
        isLogRefused,
        failure.m3 === 'short-log',
        `The log of ${host} was ${isLogRefused ? 'not ' : ''}replayed.`,
      )
    }
  },

  /** Step 4. */
  async restore({ runbook, failure }: Drill) {
    await runbook.run(failure.survivors.length > 0 ? 'survivor' : 'restore', failure.finalHosts[0])
  },

  /** Step 5. */
  async kubectl({ runbook, failure }: Drill) {
    const [host] = failure.finalHosts
    await runbook.run('kubectl', host)
    const modes = await (await runbook.terminalOn(host)).run('stat -c %a $DEPOT/join.{tar,txt}')
    assert.deepEqual(modes.split(/\s+/), ['600', '600'], 'Other users can read the keys or the join token.')
  },

  /** Step 6. */
  async join({ runbook, failure }: Drill) {
    for (const host of failure.finalHosts.slice(1)) await runbook.run('join', host)
  },

  async verify(drill: Drill) {
    const { runbook, failure } = drill
    for (const host of failure.finalHosts) {
      const others = failure.entryPoint ? failure.finalHosts.filter(name => name !== host) : []
      const terminals = await Promise.all(others.map(name => yieldVip(drill, name)))
      await runbook.run('verify', host)
      for (const terminal of terminals) await terminal.interrupt()
    }
    await runbook.run('backup', failure.finalHosts[0])
  },
}

/** The steps that a case plays otherwise, and what it does while site A is still up. */
export type Detour = Partial<typeof RECOVERY> & { beforeLoss?(drill: Drill): Promise<void> }

/** Step 7, typed on each console without the tools. */
export async function stopSiteA({ runbook, failure, cluster }: Drill): Promise<void> {
  for (const name of failure.siteA) await runbook.run('return', name, await Terminal.open(cluster.hosts[name]))
}

/** The host gives up the VIP until Ctrl+C is pressed in the terminal that is returned. */
export async function yieldVip({ runbook }: Drill, host: string): Promise<Terminal> {
  const terminal = await runbook.terminalOn(host)
  terminal.paste(printed('ceder keepalived.yaml'))
  await terminal.waitForText(/Ctrl\+C/)
  return terminal
}
