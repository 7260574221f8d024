/** `npm run check:kafka`: compares the simulator with real Kafka. See METHOD.md. */
import process from 'node:process'
import { parseArgs } from 'node:util'
import { PROJECT_ROOT, toError } from '../../../sim/catalogue/files.ts'
import { challengeScenarios } from '../../../sim/catalogue/challenge-scenarios.ts'
import { scenarios } from '../../../sim/catalogue/index.ts'
import { loadScenarioFile } from '../../../sim/catalogue/load.ts'
import { saveRun } from '../summary/record.ts'
import { parseJobs, runCheck, userPath } from '../command.ts'
import { prepareDistribution } from './distribution.ts'
import { planChallenge, planScenario, type Plan } from './plan.ts'
import { generatePlan } from './random-plan.ts'
import { playReal } from './real.ts'
import { listRecordings, readRecording, writeRecording } from './recordings.ts'
import { playInRounds } from './rounds.ts'
import { checkSheet } from './sheet.ts'
import { planSlides } from './slides.ts'
import { exitCodeOf, formatJudgement, judge, MAX_RUNS, VERDICTS } from './verdict.ts'

const USAGE = `usage: npm run check:kafka -- [NAME…] [options]
  NAME         a Kafka scenario, a scenario file, random-SEED or a recording (default: every Kafka scenario)
  --slides     the Kafka scenarios that the slides show, as they show them
  --runs N     play each case at least N times (default 1)
  --summary    run the Kafka blocks of docs/fiche.md instead
  --record     save what Kafka did, for the tests
  --recorded   compare with the saved runs (default: all); needs no Java
  --jobs N     clusters running at once (default 4)
Exit code: 0 if Kafka matches or only varies, 1 if it differs or cannot be run, 2 if inconclusive.`

const FLAG = { type: 'boolean' } as const
const TEXT = { type: 'string' } as const
const OPTIONS = { slides: FLAG, summary: FLAG, record: FLAG, recorded: FLAG, help: FLAG, jobs: TEXT, runs: TEXT }
const MAX_JOBS = 8
const kafkaScenarios = [...scenarios, ...challengeScenarios].filter(({ world }) => world === 'kafka')

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: OPTIONS })
  if (values.help) return console.log(USAGE)
  const jobs = parseJobs(values.jobs ?? '4', MAX_JOBS)
  const minRuns = Number(values.runs ?? 1)
  if (!Number.isInteger(minRuns) || minRuns < 1 || minRuns > MAX_RUNS)
    throw new Error(`--runs takes a number from 1 to ${MAX_RUNS}, not "${values.runs}".`)
  if (values.recorded && (values.record || values.summary || values.runs))
    throw new Error('--record, --runs and --summary need a real run: remove --recorded.')
  if (values.summary) {
    const run = await checkSheet(await prepareDistribution())
    return values.record ? saveRun('kafka', run) : undefined
  }
  const known = values.recorded ? listRecordings() : kafkaScenarios.map(({ id }) => id)
  const slides = values.slides ? await planSlides() : []
  const names = values.slides || positionals.length > 0 ? positionals : known
  const { recordings, hasFailed } = values.recorded
    ? { recordings: [...slides.map(({ name }) => name), ...names].map(readRecording), hasFailed: false }
    : await playAll([...slides, ...(await Promise.all(names.map(createPlan)))], { jobs, minRuns }, values.record)
  const judgements = recordings.flatMap(judge)
  for (const judgement of judgements) console.log(formatJudgement(judgement))
  const counts = VERDICTS.map(verdict => `${verdict}: ${judgements.filter(j => j.verdict === verdict).length}`)
  console.log(`Of ${judgements.length} topics, ${counts.join(', ')}.`)
  process.exitCode = hasFailed ? 1 : exitCodeOf(judgements)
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

async function playAll(plans: readonly Plan[], limits: { jobs: number; minRuns: number }, shouldRecord = false) {
  const kafka = await prepareDistribution()
  return playInRounds(plans, {
    ...limits,
    version: kafka.version,
    play: plan => playReal(plan, kafka),
    save: shouldRecord ? writeRecording : undefined,
  })
}

runCheck(main)
