/** Follows the recovery runbook of the summary sheet, block by block, on a real kubeadm cluster. */
import assert from 'node:assert/strict'
import { DETOURS } from './detours.ts'
import { Drill } from './drill.ts'
import { FAILURES, type FailureName } from './failures.ts'
import type { SummaryRun } from './record.ts'
import { RECOVERY, stopSiteA, type Detour } from './recovery.ts'

export function checkRunbook(name: FailureName): Promise<SummaryRun> {
  const { beforeLoss, ...steps }: Detour = DETOURS[name] ?? {}
  return Drill.use(FAILURES[name], async drill => {
    await beforeLoss?.(drill)
    await drill.loseSiteA()
    const findings = name === 'survivor-behind-no-bump' ? await recoverWithoutBump(drill) : await recover(drill, steps)
    return { versions: drill.cluster.versions, findings, blocks: drill.runbook.usedBlocks }
  })
}

async function recover(drill: Drill, steps: Omit<Detour, 'beforeLoss'>): Promise<object> {
  for (const step of Object.values({ ...RECOVERY, ...steps })) await step(drill)
  // Site A comes back with its network, before anyone has stopped it: the worst case of the last step.
  const findings = await drill.judge()
  assert.equal(findings.oldSite, 'serves the old cluster')
  await stopSiteA(drill)
  await drill.checkWithoutFirstHost()
  return findings
}

/** The control: it shows that the other cases' watcher is current because of the bump. */
async function recoverWithoutBump(drill: Drill): Promise<object> {
  for (const step of [RECOVERY.look, RECOVERY.fence, RECOVERY.copy]) await step(drill)
  const terminal = await drill.runbook.terminalOn('m3')
  await terminal.runAll(drill.runbook.blocks.guards.replace(/--bump-revision \d+ --mark-compacted/, ''))
  for (const step of [RECOVERY.restore, RECOVERY.kubectl]) await step(drill)
  assert.ok(!(await drill.isWatcherCurrent()), 'The watcher caught up without the bump that the sheet makes.')
  return { watcher: 'stale' }
}
