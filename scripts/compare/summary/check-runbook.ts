/** Follows the recovery runbook of the summary sheet, block by block, on a real kubeadm cluster. */
import assert from 'node:assert/strict'
import { Drill } from './drill.ts'
import type { SummaryRun } from './record.ts'
import { FAILURES, type BlockName } from './runbook.ts'

export function checkRunbook(name: string): Promise<SummaryRun> {
  return Drill.use(FAILURES[name], async drill => {
    const findings = await recover(drill, (block, host) => {
      console.log(`${name}: runbook-${block} on ${host}`)
      return drill.runbook.run(block, host)
    })
    return { versions: drill.cluster.versions, findings, blocks: drill.runbook.usedBlocks }
  })
}

async function recover(drill: Drill, run: (block: BlockName, host: string) => Promise<void>): Promise<object> {
  const { finalHosts, siteA, path, isSurvivorBehind } = drill.failure
  const [first, ...others] = finalHosts
  if (first === 'm3') await run('decide', first)
  await run('fence', 'lb')
  for (const block of [...path, 'kubectl'] as const) await run(block, first)
  if (isSurvivorBehind && !path.includes('bump')) {
    assert.ok(!(await drill.isWatcherCurrent()), 'The watcher caught up without the bump that the sheet requires.')
    return { watcher: 'stale' }
  }
  await run('invite', first)
  for (const host of others) await run('join', host)
  await run('verify', first)

  // Site A comes back with its network, before anyone has stopped it: the worst case of the last step.
  const findings = await drill.judge()
  assert.equal(
    findings.oldSite,
    path.includes('bump') || path.includes('restore') ? 'serves the old cluster' : 'etcd exits',
  )
  for (const host of siteA) await run('return', host)
  await drill.checkWithoutFirstHost()
  return findings
}
