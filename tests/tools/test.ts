/**
 * `npm test`: the quick tests, and a short visit of the built talk. `--rest` runs lint, types and the slow tests
 * instead; with `--reuse-talk`, they open the talk that `npm test` has just built.
 * Editorial checks of the talk only warn, so that speakers can edit it freely; with `--long` they must pass.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { countPassedTests, stepLine } from './report.ts'
import { runSteps, type Step } from './steps.ts'

interface Command extends Step {
  readonly name: string
  readonly line: string
  /** It cannot fail the suite, and its output comes last. */
  readonly isAdvisory?: boolean
  /** Its output is shown as it comes. That of the others is shown only if they fail. */
  readonly runsAlone?: boolean
}

const script = (name: string): Command => ({ name, line: `npm run ${name}` })

const [lint, typecheck, buildTalk, buildFixture] = ['lint', 'typecheck', 'build:talk', 'build:fixture'].map(script)

const vitest = (name: string, options: string): Command => ({
  name,
  line: `vitest run --configLoader=native ${options}`,
})

// Each Vitest worker loads and optimizes the simulator again, so a project shares the cores with other steps instead
// of taking them all.
const unitTests = vitest('unit tests', '--project unit --maxWorkers=50%')
const componentTests = vitest('component tests', '--project dom --maxWorkers=50%')
const browserTests = vitest('browser tests', '--project e2e --project talk')

/** The longest step starts first, beside a build that fills the compile cache. */
const QUICK_SUITE: Command[] = [unitTests, buildTalk, componentTests, { ...browserTests, needs: [buildTalk] }]

/** Browsers come late, since a busy machine adds to their work. The warnings use the time that they spend waiting. */
const restSuite = (builds: Command[]): Command[] => [
  unitTests,
  lint,
  typecheck,
  ...builds,
  componentTests,
  { ...browserTests, needs: builds },
  { name: 'editorial warnings', line: 'npm run --silent test:warnings -- --maxWorkers=50%', isAdvisory: true },
]

const LONG_PREPARATION = [typecheck, buildTalk, buildFixture, lint]
const LONG_TESTS = ['test:built', 'test:editorial', 'explore'].map(name => ({ ...script(name), runsAlone: true }))

const { values } = parseArgs({
  options: { 'long': { type: 'boolean' }, 'rest': { type: 'boolean' }, 'reuse-talk': { type: 'boolean' } },
})
const steps = values.rest ? restSuite(values['reuse-talk'] ? [buildFixture] : [buildTalk, buildFixture]) : QUICK_SUITE
const env = {
  ...process.env,
  // The compilers and the simulator allocate many short-lived objects. More room for them means fewer collections.
  NODE_OPTIONS: `--max-semi-space-size=128 ${process.env.NODE_OPTIONS ?? ''}`,
  // Spares each step from compiling the same files again.
  NODE_COMPILE_CACHE: resolve('node_modules/.cache/compiled'),
  DECK_TESTS: values.long ? 'long' : values.rest ? 'rest' : 'quick',
}
let warnings = ''
let passedTestCount = 0

async function runCommand({ name, line, isAdvisory, runsAlone }: Command): Promise<boolean> {
  const startedAt = performance.now()
  const child = spawn(line, { shell: true, env, stdio: runsAlone ? 'inherit' : 'pipe' })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', text => (output += text))
  const [code] = await once(child, 'close')
  if (isAdvisory) {
    warnings = output
    return true
  }
  const hasPassed = code === 0
  if (!hasPassed) console.log(output)
  const testCount = countPassedTests(output)
  passedTestCount += testCount
  console.log(stepLine({ name, hasPassed, testCount, ms: performance.now() - startedAt }))
  return hasPassed
}

console.log('Each step prints a line when it ends. Some take several minutes.')
const concurrency = availableParallelism()
// The long suite runs unattended, so one run must report every failure.
const failed = values.long
  ? [
      ...(await runSteps(LONG_PREPARATION, runCommand, { concurrency, stopsAtFailure: false })),
      ...(await runSteps(LONG_TESTS, runCommand, { concurrency: 1, stopsAtFailure: false })),
    ]
  : await runSteps(steps, runCommand, { concurrency, stopsAtFailure: true })
for (const { line } of failed) console.error(`“${line}” failed.`)
if (failed.length > 0) process.exitCode = 1
else process.stdout.write(warnings)
console.log(
  stepLine({ name: 'total', hasPassed: failed.length === 0, testCount: passedTestCount, ms: performance.now() }),
)
