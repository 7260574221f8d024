/** `npm run check:kubernetes -- --cut-link`: plays each case on one kubeadm cluster over three zones. See README.md. */
import process from 'node:process'
import { requireCase } from '../command.ts'
import { Cluster } from '../kubeadm/cluster.ts'
import { Balancers } from './balancers.ts'
import { CASES, type Case } from './cases.ts'
import { differingFigures, isSimulated, realFigures, simulatedFigures, type Figures } from './compare.ts'
import { installOperator } from './database.ts'
import { ADDRESSES, API_ENDPOINT, CONTROL_PLANES } from './layout.ts'
import { addNodes } from './nodes.ts'
import { formatRecording, readRecording, writeRecording, type Recording } from './outcome.ts'
import { checkPlacement } from './placement.ts'
import { findExtras } from './programs.ts'
import { hashOf, settingsOf } from './settings.ts'
import { playCase } from './trial.ts'
import { brokenClaims } from './verdict.ts'

export async function checkCutLink(names: string[], options: { record?: boolean; recorded?: boolean }): Promise<void> {
  if (options.record && options.recorded) throw new Error('--record needs a real run: remove --recorded.')
  const known = CASES.map(({ name }) => name)
  for (const name of names) requireCase(name, known)
  const plans = names.length > 0 ? names.map(name => CASES[known.indexOf(name)]) : CASES
  const recordings = options.recorded ? plans.map(({ name }) => readRecording(name)) : []
  if (options.recorded) recordings.forEach(report)
  else
    await playAll(plans, recording => {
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

async function playAll(plans: readonly Case[], onRecording: (recording: Recording) => void): Promise<void> {
  const { postgresFolder, manifest, versions, ...extras } = findExtras()
  const balancers = new Balancers()
  const start = async (hosts: Cluster['hosts']) => {
    balancers.install(hosts)
    await balancers.use(settingsOf('files'))
  }
  const ownEntryPoint = { endpoint: API_ENDPOINT, start }
  console.log('Creating the cluster, which takes about two minutes.')
  await Cluster.use({ initHost: CONTROL_PLANES.A, addresses: ADDRESSES, ownEntryPoint, extras }, async cluster => {
    await addNodes(cluster, postgresFolder)
    await installOperator(cluster, manifest, versions.postgresql)
    await checkPlacement(cluster)
    for (const plan of plans) {
      console.log(`${plan.name}: running, with a failure of ${plan.seconds} s.`)
      const settingsHash = hashOf(plan.variant)
      const outcome = await playCase({ cluster, balancers }, plan)
      onRecording({ plan, versions: { ...cluster.versions, ...versions }, settingsHash, ...outcome })
    }
  })
}
