/** `npm run check:kubernetes`: compares the simulator with a real control plane. See METHOD.md. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { checkCutLink } from '../cut-link/check.ts'
import { checkHaproxy } from '../cut-link/haproxy.ts'
import { measureLostZone } from '../kubeadm/lost-zone.ts'
import { checkSummary, checkSummaryByHand } from '../summary/check.ts'
import { parseJobs, parseSeeds, playWithRetries, requireCase, runCheck, runQueue, userPath } from '../command.ts'
import { compareWithSimulator } from './replay.ts'
import { kubernetesScenarios, planMachines, planScenario, type Plan } from './plan.ts'
import { generatePlan } from './random-plan.ts'
import { playReal } from './real/run.ts'
import { readVersions } from './real/sandbox.ts'
import { formatRecording, listRecordings, readRecording, writeRecording, type Recording } from './recordings.ts'

const USAGE = `usage: npm run check:kubernetes -- [SCENARIO…] [options]
  --random 1..20   play the random clusters of these seeds
  --record         save the real outcomes in tests/compare/kubernetes/recorded
  --recorded       compare with the saved outcomes; needs no Kubernetes
  --dump DIR       save kubectl's listing of each cluster before the failure, and the real outcome
  --jobs N         control planes running at once (default 4)

       npm run check:kubernetes -- --summary [CASE…] [--record]
  runs the blocks of docs/fiche.md, and public/reprise.sh on kubeadm clusters, as root
  --manual DIR     lose site A, then let you follow docs/reprise.md with the commands written in DIR
  --minutes N      how long --manual waits for you (default 60)
  --prepare FILE   with --manual, a bash script that each control plane runs before the backup

       npm run check:kubernetes -- --lost-zone [--record]
  times the loss of one kubeadm control plane out of three, as root

       npm run check:kubernetes -- --cut-link [CASE…] [--record | --recorded]
  cuts links between two or three sites, with and without the files of public/reglages, as root

       npm run check:kubernetes -- --haproxy [--record]
  starts haproxy.cfg for each site, and with a missing or wrong site, as root`

const OPTIONS = {
  'random': { type: 'string' },
  'record': { type: 'boolean' },
  'recorded': { type: 'boolean' },
  'dump': { type: 'string' },
  'jobs': { type: 'string', default: '4' },
  'summary': { type: 'boolean' },
  'manual': { type: 'string' },
  'minutes': { type: 'string', default: '60' },
  'prepare': { type: 'string' },
  'lost-zone': { type: 'boolean' },
  'cut-link': { type: 'boolean' },
  'haproxy': { type: 'boolean' },
  'help': { type: 'boolean', short: 'h' },
} as const

const MAX_JOBS = 32
const MAX_SEEDS = 1_000

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: OPTIONS })
  if (values.help) return console.log(USAGE)
  if (values.manual) return checkSummaryByHand(positionals, { ...values, manual: values.manual })
  if (values.summary) return checkSummary(positionals, values)
  if (values['lost-zone']) return measureLostZone(values)
  if (values['cut-link']) return checkCutLink(positionals, values)
  if (values.haproxy) return checkHaproxy(values)
  const jobs = parseJobs(values.jobs, MAX_JOBS)
  if (values.recorded && (values.record || values.dump))
    throw new Error('--record and --dump need a real run: remove --recorded.')
  const seeds = values.random === undefined ? [] : parseSeeds('--random', values.random, MAX_SEEDS)
  const names = selectNames([...positionals, ...seeds.map(seed => `random-${seed}`)], values.recorded)
  const recordings = values.recorded ? names.map(readRecording) : await playAll(names, { ...values, jobs })
  let matchingCount = 0
  for (const recording of recordings) if (await printComparison(recording)) matchingCount++
  console.log(`${matchingCount} of ${names.length} clusters match the simulator.`)
  process.exitCode = matchingCount === names.length ? 0 : 1
  if (!values.recorded && !values.random && positionals.length === 0) await checkSummary(['snippets'])
}

/** The simulator runs only before and after the real runs, because it would block the scripted kubelets. */
async function playAll(names: readonly string[], options: { jobs: number; record?: boolean; dump?: string }) {
  const versions = readVersions()
  const dumpFolder = options.dump && userPath(options.dump)
  if (dumpFolder) mkdirSync(dumpFolder, { recursive: true })
  const plans = await Promise.all(names.map(createPlan))
  const queue = await Promise.all(plans.map(async plan => ({ plan, machines: await planMachines(plan) })))
  const recordings: Recording[] = []

  process.setMaxListeners(3 * MAX_JOBS)
  await runQueue(queue, options.jobs, async ({ plan, machines }) => {
    const notice = 'running on the real control plane, which takes several minutes.'
    const result = await playWithRetries(plan.name, notice, () => playReal(plan, machines))
    if (!result) return
    const recording = { versions, plan, ...result.outcome }
    recordings.push(recording)
    if (options.record) writeRecording(recording)
    if (dumpFolder) {
      writeFileSync(join(dumpFolder, `${plan.name}.cluster.json`), result.dump)
      writeFileSync(join(dumpFolder, `${plan.name}.outcome.json`), formatRecording(recording))
    }
  })
  return recordings
}

function selectNames(requested: string[], fromRecordings = false): string[] {
  const knownNames = fromRecordings ? listRecordings() : kubernetesScenarios.map(({ id }) => id)
  for (const name of requested) if (fromRecordings || !/^random-\d{1,9}$/.test(name)) requireCase(name, knownNames)
  return requested.length > 0 ? requested : knownNames
}

async function createPlan(name: string): Promise<Plan> {
  const scenario = kubernetesScenarios.find(({ id }) => id === name)
  return scenario ? planScenario(scenario) : generatePlan(Number(name.slice('random-'.length)))
}

async function printComparison(recording: Recording): Promise<boolean> {
  const { plan, versions, changes } = recording
  const differences = await compareWithSimulator(recording)
  const sizeText = `${plan.description.workloads!.length} workloads, ${changes.filter(([at]) => at >= 0).length} changes`
  console.log(
    `${plan.name}: ${differences.length > 0 ? 'differs from' : 'matches'} Kubernetes ${versions.kubernetes} (${sizeText})`,
  )
  for (const { label, real, simulated } of differences)
    console.log(`  ${label}\n    real:      ${real}\n    simulator: ${simulated}`)
  return differences.length === 0
}

runCheck(main)
