/** `npm run check:kubernetes -- --cut-link`: plays each case on a kubeadm cluster of its layout. See README.md. */
import { cpSync, existsSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { requireCase } from '../command.ts'
import { Cluster } from '../kubeadm/cluster.ts'
import { Balancers } from './balancers.ts'
import { Bench } from './bench.ts'
import { CASES, firstLayoutOf, layoutAtFailureOf, operatorVersionOf, type Case } from './cases.ts'
import { differingFigures, isSimulated, realFigures, simulatedFigures, type Figures } from './compare.ts'
import { installOperator } from './database.ts'
import { ADDRESSES, API_ENDPOINT } from './layout.ts'
import { addNodes } from './nodes.ts'
import { formatRecording, readRecording, writeRecording, type Recording } from './outcome.ts'
import { checkPlacement } from './placement.ts'
import { findExtras, findOperator } from './programs.ts'
import { hashOf, settingsOf } from './settings.ts'
import { playCase } from './trial.ts'
import { brokenClaims } from './verdict.ts'

/** Below this, the programs wait for the processor, and their timeouts no longer come from the failure. */
const MIN_IDLE_PERCENT = 10

export async function checkCutLink(names: string[], options: { record?: boolean; recorded?: boolean }): Promise<void> {
  if (options.record && options.recorded) throw new Error('--record needs a real run: remove --recorded.')
  const known = CASES.map(({ name }) => name)
  for (const name of names) requireCase(name, known)
  const isForInstalledOperator = (plan: Case) => findOperator().version.startsWith(`${operatorVersionOf(plan)}.`)
  const plans =
    names.length > 0
      ? names.map(name => CASES[known.indexOf(name)])
      : CASES.filter(plan => options.recorded || isForInstalledOperator(plan))
  if (plans.length === 0) throw new Error('No case is meant for this version of CloudNativePG. Name those to try.')
  const mismatch = options.record && plans.find(plan => !isForInstalledOperator(plan))
  if (mismatch) throw new Error(`Recording ${mismatch.name} needs CloudNativePG ${operatorVersionOf(mismatch)}.`)
  const recordings = options.recorded ? plans.map(({ name }) => readRecording(name)) : []
  if (options.recorded) recordings.forEach(report)
  else
    for (const group of groupByCluster(plans))
      await playAll(group, recording => {
        recordings.push(recording)
        if (options.record) writeRecording(recording)
        report(recording)
      })
  // The simulator runs last, because it would block the scripts that stand for the kubelets.
  for (const recording of recordings) if (isSimulated(recording.plan)) printComparison(recording)
}

function report(recording: Recording): void {
  const broken = brokenClaims(recording)
  console.log(`${recording.plan.name}: ${broken.length > 0 ? 'contradicts the talk' : 'as the talk says'}`)
  for (const claim of broken) console.log(`  not true: ${claim}`)
  console.log(formatRecording(recording))
  if (broken.length > 0) process.exitCode = 1
}

function printComparison(recording: Recording): void {
  const [real, simulated] = [realFigures(recording), simulatedFigures(recording)]
  const differing = differingFigures(real, simulated)
  console.log(`${recording.plan.name}: ${differing.length > 0 ? `differs in ${differing.join(', ')}` : 'matches'}`)
  const names = Object.keys(real) as (keyof Figures)[]
  console.table(Object.fromEntries(names.map(name => [name, { real: real[name], simulator: simulated[name] }])))
}

/** Cases that follow each other share a cluster if they can. */
function groupByCluster(plans: readonly Case[]): Case[][] {
  const groups: Case[][] = []
  for (const [index, plan] of plans.entries()) {
    const previous = plans[index - 1]
    if (previous && layoutAtFailureOf(previous) === firstLayoutOf(plan)) groups.at(-1)!.push(plan)
    else groups.push([plan])
  }
  return groups
}

async function playAll(plans: readonly Case[], onRecording: (recording: Recording) => void): Promise<void> {
  const { postgresFolder, manifest, versions, ...extras } = findExtras()
  const balancers = new Balancers()
  const start = async (hosts: Cluster['hosts']) => {
    balancers.install(hosts)
    await balancers.use(settingsOf('files'))
  }
  const ownEntryPoint = { endpoint: API_ENDPOINT, start }
  const logFolder = mkdtempSync(join(tmpdir(), 'cut-link-logs-'))
  console.log(`Creating the cluster, which takes about two minutes. Each case copies the logs to ${logFolder}.`)
  await Cluster.use({ initHost: 'm1', addresses: ADDRESSES, ownEntryPoint, extras }, async cluster => {
    const bench = new Bench(cluster, balancers, firstLayoutOf(plans[0]))
    await addNodes(bench, postgresFolder)
    await installOperator(bench, manifest, versions.postgresql)
    await checkPlacement(bench, settingsOf(plans[0].layout ? 'two-sites' : 'files'))
    for (const plan of plans) {
      console.log(`${plan.name}: running, with a failure of ${plan.seconds} s.`)
      const settingsHash = hashOf(plan)
      const outcome = await playCase(bench, plan).finally(() => saveLogs(cluster, logFolder))
      const idlePercent = Math.min(outcome.machine.idlePercent, outcome.recovery?.idlePercent ?? 100)
      if (idlePercent < MIN_IDLE_PERCENT)
        throw new Error(`${plan.name} has no verdict: the machine was only ${idlePercent} % idle. Run it alone.`)
      onRecording({ plan, versions: { ...cluster.versions, ...versions }, settingsHash, ...outcome })
    }
  })
}

/** The hosts' disks are removed when the check ends. */
function saveLogs({ hosts }: Cluster, folder: string): void {
  for (const host of Object.values(hosts))
    if (existsSync(host.path('/var/log'))) cpSync(host.path('/var/log'), join(folder, host.name), { recursive: true })
}
