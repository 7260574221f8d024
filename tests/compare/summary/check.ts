/** `check:kubernetes -- --summary`: runs the blocks of the summary sheet on real programs, one case at a time. */
import { requireCase } from '../command.ts'
import { requireKubeadmEtcd } from '../kubeadm/cluster.ts'
import { checkKubernetesSnippets } from './check-kubernetes.ts'
import { checkRunbook } from './check-runbook.ts'
import { FAILURES, type FailureName } from './failures.ts'
import { runManualDrill } from './manual.ts'
import { saveRun } from './record.ts'

/** The case for the kubectl commands of the first page. */
const SNIPPETS = 'snippets'
const MAX_MINUTES = 480

export async function checkSummary(names: readonly string[] = [], options: { record?: boolean } = {}): Promise<void> {
  const cases = [SNIPPETS, ...Object.keys(FAILURES)]
  for (const name of names) requireCase(name, cases)
  const selected = names.length > 0 ? names : cases
  if (selected.some(name => name !== SNIPPETS)) requireKubeadmEtcd()
  for (const name of selected) {
    console.log(`${name}: creating the cluster, which takes a few minutes.`)
    const run = await (name === SNIPPETS ? checkKubernetesSnippets() : checkRunbook(name as FailureName))
    console.log(`${name}: as the sheet says, on ${JSON.stringify(run.versions)}: ${JSON.stringify(run.findings)}`)
    if (options.record) saveRun(name, run)
  }
}

export function checkSummaryByHand(names: readonly string[], folder: string, minutes: string): Promise<void> {
  if (names.length > 1) throw new Error('--manual takes one case.')
  const [name = 'survivor-joined'] = names
  requireCase(name, Object.keys(FAILURES))
  if (!(Number(minutes) > 0 && Number(minutes) <= MAX_MINUTES))
    throw new Error(`--minutes takes a number above 0, up to ${MAX_MINUTES}, not "${minutes}".`)
  requireKubeadmEtcd()
  return runManualDrill(name as FailureName, folder, Number(minutes))
}
