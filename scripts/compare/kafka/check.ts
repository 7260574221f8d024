/** `npm run check:kafka`: compares the simulator with real Kafka. See docs/verification.md. */
import process from 'node:process'
import { parseArgs } from 'node:util'
import { PROJECT_ROOT, toError } from '../../../sim/catalogue/files.ts'
import { challengeScenarios } from '../../../sim/catalogue/challenge-scenarios.ts'
import { scenarios } from '../../../sim/catalogue/index.ts'
import { loadScenarioFile } from '../../../sim/catalogue/load.ts'
import { saveRun } from '../summary/record.ts'
import { parseJobs, playWithRetries, runCheck, runQueue, userPath } from '../command.ts'
import { compareWithSimulator } from './compare.ts'
import { prepareDistribution } from './distribution.ts'
import { planChallenge, planScenario, type Plan } from './plan.ts'
import { generatePlan } from './random-plan.ts'
import { playReal } from './real.ts'
import { listRecordings, readRecording, writeRecording, type Recording } from './recordings.ts'
import { checkSheet } from './sheet.ts'

const USAGE = `usage: npm run check:kafka -- [NAME…] [options]
  NAME         a Kafka scenario, a scenario file, random-SEED or a recording (default: every Kafka scenario)
  --summary    run the Kafka blocks of docs/fiche.md instead
  --record     save what Kafka did, for npm test
  --recorded   compare with the saved runs (default: all); needs no Java
  --jobs N     clusters running at once (default 4)`

const FLAG = { type: 'boolean' } as const
const OPTIONS = { summary: FLAG, record: FLAG, recorded: FLAG, help: FLAG, jobs: { type: 'string' } } as const
const MAX_JOBS = 8
const kafkaScenarios = [...scenarios, ...challengeScenarios].filter(({ world }) => world === 'kafka')

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: OPTIONS })
  if (values.help) return console.log(USAGE)
  const jobs = parseJobs(values.jobs ?? '4', MAX_JOBS)
  if (values.recorded && (values.record || values.summary))
    throw new Error('--record and --summary need a real run: remove --recorded.')
  if (values.summary) {
    const run = await checkSheet(await prepareDistribution())
    return values.record ? saveRun('kafka', run) : undefined
  }
  const known = values.recorded ? listRecordings() : kafkaScenarios.map(({ id }) => id)
  const names = positionals.length > 0 ? positionals : known
  const recordings = values.recorded ? names.map(readRecording) : await playAll(names, jobs, values.record)
  const results = recordings.flatMap(printComparison)
  console.log(`${results.filter(Boolean).length} of ${results.length} topics match the simulator.`)
  process.exitCode = recordings.length === names.length && results.every(Boolean) ? 0 : 1
}

async function createPlan(name: string): Promise<Plan> {
  const scenario = kafkaScenarios.find(({ id }) => id === name)
  if (scenario) return challengeScenarios.includes(scenario) ? planChallenge(scenario) : planScenario(scenario)
  if (/^random-\d{1,9}$/.test(name)) return generatePlan(Number(name.slice('random-'.length)))
  if (!/\.(ya?ml|json)$/.test(name)) return readRecording(name).plan
  const file = await loadScenarioFile(userPath(name))
  if (!file.ok) throw toError(file, PROJECT_ROOT)
  return planScenario(file.scenario)
}

/** The simulator runs only before and after the real runs, because it would delay their steps. */
async function playAll(names: readonly string[], jobs: number, shouldRecord = false): Promise<Recording[]> {
  const plans = await Promise.all(names.map(createPlan))
  const kafka = await prepareDistribution()
  const recordings: Recording[] = []
  await runQueue(plans, jobs, async plan => {
    const notice = `playing ${plan.endAt} s on Kafka ${kafka.version}.`
    const recording = await playWithRetries(plan.name, notice, () => playReal(plan, kafka))
    if (recording) recordings.push(recording)
    if (recording && shouldRecord) writeRecording(recording)
  })
  return recordings
}

/** Returns whether each topic matches. */
function printComparison(recording: Recording): boolean[] {
  return Object.entries(compareWithSimulator(recording)).map(([topic, differences]) => {
    console.log(`${recording.plan.name} ${topic}: ${differences.length > 0 ? 'differs' : 'matches'}`)
    for (const { kind, text } of differences) console.log(`  [${kind}] ${text}`)
    return differences.length === 0
  })
}

runCheck(main)
